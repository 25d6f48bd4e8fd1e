// Handles the app's calls for a dataset's table and for reviewing its labels, one at a time. Every call checks the dataset's permission and
// withdrawals, and reads the rows again if they have changed or the process has restarted.

import { constants, copyFile, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { savingFailure, underFreeName } from '../../../workflows/host/save-place.ts';
import type { LabelExport } from '../../../common/ipc/label-calls.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { LabelList } from '../../../data/registry/label-list.ts';
import { DatasetTable } from '../../../data/registry/table/dataset-table.ts';
import { exportTable } from '../../../workflows/runs/table/export-table.ts';
import type { DataVault } from './data-vault.ts';
import { TableView } from './table-view.ts';
import { LabelReview, type ReviewOptions } from './label-review.ts';
import { earlierValues, restoreValues } from '../../../data/registry/versions/restore-values.ts';
import { namesListPath } from '../../../common/schemas/datasets/consent-reading.ts';
import { type AdditionPlan, planAddition } from '../../../data/registry/additions/plan-addition.ts';
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';
import { askQuestion } from '../../../data/registry/questions/ask-question.ts';
import { valueColumnsOf } from '../../../data/registry/questions/column-values.ts';
import {
  finishRedactions,
  planRedaction,
  redactEverywhere,
  wordsAt,
} from '../../../data/registry/questions/redact-everywhere.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { listFiles } from '../../../data/registry/additions/dataset-files.ts';
import { planFileRemoval, removeFile } from '../../../data/registry/additions/remove-file.ts';
import { eraseLetters } from '../../../data/registry/erasure/erase-letters.ts';
import { planErasure } from '../../../data/registry/erasure/plan-erasure.ts';
import { commitAddition } from '../../../data/registry/additions/store-addition.ts';

type LabelServiceOptions = ReviewOptions & {
  readonly vault: DataVault;
  readonly detectors?: Pick<Detectors, 'open'>;
  /** Ends the labelling session, whose copy of the labels a correction would outdate. */
  readonly endLabelling: () => Promise<void>;
  readonly onChanged: () => void;
};

/** @throws Failure disk-full, no-permission, and those of `exportTable`. */
async function saveTable(table: DatasetTable, { folder, ...request }: LabelExport & { readonly folder: string }) {
  const { dataset, version, format } = request;
  let working: string | null = null;
  try {
    working = await mkdtemp(join(folder, '.table-'));
    const { file } = await exportTable(table, request, working);
    const name = [
      `${dataset}${version === undefined ? '' : `-v${version}`}-${format === 'redcap' ? 'redcap' : 'table'}`,
      format === 'xlsx' ? '.xlsx' : '.csv',
    ] as const;
    return await underFreeName(folder, name, async (path) => await copyFile(file, path, constants.COPYFILE_EXCL));
  } catch (error) {
    throw savingFailure(error);
  } finally {
    if (working !== null) await rm(working, { recursive: true, force: true });
  }
}

export function createLabelService({ vault, endLabelling, onChanged, detectors, ...options }: LabelServiceOptions) {
  const inTurn = createSerialQueue();
  let review: LabelReview | null = null;
  let view: TableView | null = null;
  let addition: AdditionPlan | null = null;
  const endReview = async (): Promise<void> => {
    const ending = review;
    review = null;
    addition = null;
    await ending?.end();
  };
  const end = async (): Promise<void> => {
    view = null;
    await endReview();
  };
  const viewOf = async (dataset: string, version: number | null = null): Promise<TableView> => {
    await vault.state();
    try {
      if (view?.table.card.dataset !== dataset || view.table.version !== version || !view.table.isCurrent()) {
        if (await finishRedactions(vault.expectOpen(), dataset, options.nowMs())) onChanged();
        view = new TableView(new DatasetTable(vault.expectOpen(), dataset, options.nowMs, version));
      }
      return view;
    } catch (error) {
      await end();
      throw error;
    }
  };
  const viewing = async <Result>(
    { dataset, version }: Pick<LabelExport, 'dataset' | 'version'>,
    act: (current: TableView) => Result | Promise<Result>,
  ) => await inTurn(async () => await act(await viewOf(dataset, version)));
  /** The labelling session and the list of labels hold copies of the values, so both end before one changes. */
  const changing = async <Result>(dataset: string, act: (current: TableView) => Promise<Result>) =>
    await viewing({ dataset }, async (current) => {
      await endLabelling();
      await endReview();
      return await act(current);
    });
  const reviewOf = async (dataset: string): Promise<LabelReview> => {
    await vault.state();
    try {
      if (review?.list.isCurrent(dataset, options.nowMs()) === true) return review;
    } catch (error) {
      // The permission has ended, so the texts are dropped from memory.
      await end();
      throw error;
    }
    await endReview();
    const data = vault.expectOpen();
    review = new LabelReview(data, await LabelList.open(data, dataset, options.nowMs()), options);
    // Check again, because somebody may have been withdrawn while the rows were loading.
    return await reviewOf(dataset);
  };
  const reviewing = async <Result>(dataset: string, act: (current: LabelReview) => Result | Promise<Result>) =>
    await inTurn(async () => await act(await reviewOf(dataset)));
  const sampleAfter = async (dataset: string, act: (current: LabelReview) => void) =>
    await reviewing(dataset, async (current) => {
      act(current);
      return await current.showSample();
    });
  const handlers: Handlers<EnclaveContract>['labels'] = {
    summary: (asked) => viewing(asked, ({ table }) => table.summary()),
    page: (asked) => viewing(asked, (current) => current.page(asked.filter, asked.page)),
    queue: (asked) => viewing(asked, (current) => current.queue(asked.filter)),
    text: (asked) => viewing(asked, (current) => current.text(asked.row)),
    correct: (asked) => changing(asked.dataset, (current) => current.correct(asked, options.nowMs())),
    draft: (asked) => viewing(asked, (current) => current.draft(asked.row, asked.value)),
    undo: ({ dataset, row }) => changing(dataset, (current) => current.undo(row)),
    planRedaction: (asked) =>
      viewing(asked, async ({ table }) => {
        const words = wordsAt(await table.get(asked.row), asked);
        return await planRedaction(table.data, asked.dataset, words, options.nowMs());
      }),
    redact: (asked) =>
      changing(asked.dataset, async ({ table }) => {
        const words = wordsAt(await table.get(asked.row), asked);
        await redactEverywhere(table.data, asked.dataset, words, options.nowMs()).finally(onChanged);
      }),
    valueColumns: async ({ dataset, path }) => await valueColumnsOf(vault.expectOpen(), dataset, path, options.nowMs()),
    ask: ({ dataset, question, path }) =>
      viewing({ dataset }, ({ table }) =>
        askQuestion(table, question, { path, openDetector: detectors?.open }, options.nowMs()).finally(onChanged),
      ),
    planAddition: ({ dataset, path, tablePath, ...choices }) =>
      inTurn(async () => {
        addition = null;
        if (namesListPath(choices.consent)) throw failureFor('option-invalid', 'consentListPath');
        addition = await planAddition(vault.expectOpen(), dataset, path, options.nowMs(), {
          ...choices,
          join: { fileTable: tablePath },
          openDetector: detectors?.open,
        });
        return addition.summary;
      }),
    add: ({ dataset, replacesTexts }) =>
      inTurn(async () => {
        if (addition?.card.dataset !== dataset) throw failureFor('import-missing', 'importMissing');
        await endLabelling();
        const { signed } = await commitAddition(vault.expectOpen(), addition, options.nowMs(), replacesTexts);
        addition = null;
        onChanged();
        return signed?.certificate.id ?? null;
      }),
    files: ({ dataset }) => listFiles(vault.expectOpen(), dataset),
    planFileRemoval: ({ dataset, file }) =>
      inTurn(async () => (await planFileRemoval(vault.expectOpen(), dataset, file, options.nowMs())).summary),
    removeFile: ({ dataset, file, dropsRefusals }) =>
      inTurn(async () => {
        await endLabelling();
        const data = vault.expectOpen();
        const signed = await removeFile(
          data,
          await planFileRemoval(data, dataset, file, options.nowMs(), dropsRefusals),
          options.nowMs(),
        );
        onChanged();
        return signed?.certificate.id ?? null;
      }),
    planErasure: (asked) => inTurn(async () => (await planErasure(vault.expectOpen(), asked, options.nowMs())).summary),
    erase: (asked) =>
      inTurn(async () => {
        // The texts are dropped from memory too.
        await endLabelling();
        await end();
        const data = vault.expectOpen();
        const plan = await planErasure(data, asked, options.nowMs());
        return (await eraseLetters(data, plan, options.nowMs()).finally(onChanged))?.certificate.id ?? null;
      }),
    decide: ({ dataset, ...decision }) =>
      inTurn(async () => {
        await endLabelling();
        const { list } = await reviewOf(dataset);
        if (list.has(decision.row) || decision.resolves) return await list.decide(decision, options.nowMs());
        const { row, labels, by } = decision;
        await (await viewOf(dataset)).correct({ row, by, value: { labels } }, options.nowMs());
      }),
    mistakes: ({ dataset, batch }) => reviewing(dataset, (current) => current.mistakes(batch)),
    agreement: ({ dataset }) => reviewing(dataset, (current) => current.agreement()),
    drawSample: ({ dataset, by, rows }) => reviewing(dataset, (current) => current.drawSample(by, rows)),
    showSample: ({ dataset }) => reviewing(dataset, (current) => current.showSample()),
    answerSample: ({ dataset, ...answer }) => sampleAfter(dataset, (current) => current.answerSample(answer)),
    undoSample: ({ dataset }) => sampleAfter(dataset, (current) => current.undoSample()),
    finishSample: ({ dataset }) => reviewing(dataset, (current) => current.finishSample()),
    ofVersion: ({ dataset, version }) => {
      const table = new DatasetTable(vault.expectOpen(), dataset, options.nowMs, version);
      return { card: table.card, summary: table.summary() };
    },
    earlier: ({ dataset }) => inTurn(async () => await earlierValues(vault.expectOpen(), dataset, options.nowMs())),
    restore: ({ dataset }) =>
      inTurn(async () => {
        await endLabelling();
        return await restoreValues(vault.expectOpen(), dataset, options.nowMs()).finally(onChanged);
      }),
    export: (request) => viewing(request, ({ table }) => saveTable(table, request)),
    close: async () => {
      await inTurn(end);
      // Listing the datasets hashes all their labels, so corrections are announced once here rather than one by one.
      onChanged();
    },
  };
  return { handlers, end: async () => await inTurn(end) };
}
