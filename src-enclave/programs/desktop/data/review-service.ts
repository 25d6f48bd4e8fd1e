// Handles the app's calls for labelling a dataset, for its table and for reviewing its labels. Every call checks the dataset's permission
// and withdrawals, and reads the rows again if they have changed or the process has restarted, so that work resumes with the next key press.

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
import type { Detectors } from '../../../workflows/runs/word-detectors.ts';
import { askQuestion } from '../../../data/registry/questions/ask-question.ts';
import {
  finishRedactions,
  planRedaction,
  redactEverywhere,
  wordsAt,
} from '../../../data/registry/questions/redact-everywhere.ts';
import { createDatasetChanges } from './dataset-changes.ts';
import { LabellingSession } from './labelling-session.ts';
import { keepValues } from '../../../data/registry/table/keep-values.ts';
import type { LabellingProgress } from '../../../common/schemas/datasets/labelling.ts';

const keepCountedMs = 60_000;

type ReviewServiceOptions = ReviewOptions & {
  readonly vault: DataVault;
  readonly detectors?: Pick<Detectors, 'open'>;
  readonly onProgress: (progress: LabellingProgress & { readonly dataset: string }) => void;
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

export function createReviewService({ vault, onProgress, onChanged, detectors, ...options }: ReviewServiceOptions) {
  // Labelling has its own queue, so that a key press does not wait for a long call on the table.
  const [inTurn, inLabellingTurn] = [createSerialQueue(), createSerialQueue()];
  let session: LabellingSession | null = null;
  let review: LabelReview | null = null;
  let view: TableView | null = null;
  /** The home page counts the tables shortly before one is opened, so the rows of the largest are kept for a moment. */
  let counted: TableView | null = null;
  let countedTimer: NodeJS.Timeout | undefined;
  // Datasets are counted one after the other, so that the rows of at most two are in memory.
  const countsInTurn = createSerialQueue();
  const endSession = async (): Promise<void> => {
    const ending = session;
    session = null;
    await ending?.end();
  };
  const endReview = async (): Promise<void> => {
    const ending = review;
    review = null;
    changes.forgetAddition();
    await ending?.end();
  };
  const endLabelling = async (): Promise<void> => await inLabellingTurn(endSession);
  const forgetCounted = (): void => void (counted = null);
  const endReviewing = async (): Promise<void> => {
    view = counted = null;
    await endReview();
  };
  const changes = createDatasetChanges({ ...options, vault, detectors, inTurn, endLabelling, endReviewing, onChanged });
  /** Opens the vault and runs `work`. If that fails, as it does when the permission has ended, `end` drops the texts from memory. */
  const orEnd = async <Result>(end: () => Promise<void>, work: () => Result | Promise<Result>): Promise<Result> => {
    await vault.state();
    try {
      return await work();
    } catch (error) {
      await end();
      throw error;
    }
  };
  const sessionFor = async (dataset: string, row?: number): Promise<LabellingSession> => {
    const kept = await orEnd(endSession, () => (session?.isFor(dataset, row) === true ? session : null));
    if (kept !== null) return kept;
    await endSession();
    const report = (progress: LabellingProgress): void => onProgress({ ...progress, dataset });
    session = await LabellingSession.open(dataset, { ...options, data: vault.expectOpen(), onProgress: report }, row);
    return session;
  };
  const sessionAfter = async (
    { dataset, row }: { readonly dataset: string; readonly row?: number },
    act: (current: LabellingSession) => void | Promise<void>,
  ) =>
    await inLabellingTurn(async () => {
      await act(await sessionFor(dataset, row));
      return (await sessionFor(dataset)).view();
    });
  const newView = (dataset: string, version: number | null): TableView =>
    new TableView(new DatasetTable(vault.expectOpen(), dataset, options.nowMs, version));
  const viewOf = async (dataset: string, version: number | null = null): Promise<TableView> =>
    await orEnd(endReviewing, async () => {
      if (view?.shows(dataset, version)) return view;
      const hasRedacted = await finishRedactions(vault.expectOpen(), dataset, options.nowMs());
      if (hasRedacted) onChanged();
      view = !hasRedacted && counted?.shows(dataset, version) ? counted : newView(dataset, version);
      counted = null;
      return view;
    });
  const countToReview = async (dataset: string): Promise<number> =>
    await countsInTurn(async () => {
      const fresh = counted?.shows(dataset, null) ? counted : newView(dataset, null);
      if (fresh.table.card.contentBytes >= (counted?.table.card.contentBytes ?? 0)) {
        counted = fresh;
        clearTimeout(countedTimer);
        countedTimer = setTimeout(forgetCounted, keepCountedMs).unref();
      }
      return await fresh.countToReview();
    });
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
    const kept = await orEnd(endReviewing, () =>
      review?.list.isCurrent(dataset, options.nowMs()) === true ? review : null,
    );
    if (kept !== null) return kept;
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
      return await current.view();
    });
  const labelling: Handlers<EnclaveContract>['labelling'] = {
    show: (asked) => sessionAfter(asked, (current) => current.refresh()),
    answer: (asked) => sessionAfter(asked, (current) => current.answer(asked)),
    undo: (asked) => sessionAfter(asked, (current) => current.undo()),
    describe: (asked) => sessionAfter(asked, (current) => current.describe(asked.description)),
    choose: ({ dataset, row }) => sessionAfter({ dataset }, (current) => current.choose(row)),
    ranked: ({ dataset, page }) => inLabellingTurn(async () => (await sessionFor(dataset)).ranked(page)),
    keep: ({ dataset }) =>
      inLabellingTurn(async () => {
        const { version } = await keepValues(vault.expectOpen(), dataset, options.nowMs());
        onChanged();
        return { version };
      }),
    close: async () => {
      await endLabelling();
      onChanged();
    },
  };
  const reviewHandlers: Handlers<EnclaveContract>['labels'] = {
    ...changes.handlers,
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
    ask: ({ dataset, question, path }) =>
      viewing({ dataset }, ({ table }) =>
        askQuestion(table, question, { path, openDetector: detectors?.open }, options.nowMs()).finally(onChanged),
      ),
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
    showSample: ({ dataset }) => reviewing(dataset, (current) => current.view()),
    answerSample: ({ dataset, ...answer }) => sampleAfter(dataset, (current) => current.answer(answer)),
    undoSample: ({ dataset }) => sampleAfter(dataset, (current) => current.undo()),
    finishSample: ({ dataset }) => reviewing(dataset, (current) => current.finishSample()),
    ofVersion: ({ dataset, version }) => {
      const table = new DatasetTable(vault.expectOpen(), dataset, options.nowMs, version);
      return { card: table.card, summary: table.summary() };
    },
    export: (request) => viewing(request, ({ table }) => saveTable(table, request)),
    close: async () => {
      await inTurn(endReviewing);
      // Listing the datasets hashes all their labels, so corrections are announced once here rather than one by one.
      onChanged();
    },
  };
  const end = async (): Promise<void> => void (await Promise.all([endLabelling(), inTurn(endReviewing)]));
  return { handlers: { labelling, labels: reviewHandlers }, countToReview, forgetCounted, end };
}
