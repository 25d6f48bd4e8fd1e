// Handles test runs on the user's own data, before there is any study, approval or consent: previewing the file, starting the run, and
// importing the file afterwards. A preview or a start is refused if it cannot be written to the audit log.

import { cp, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { dataFolders } from '../../../common/base/data-root.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { logOverrides } from '../../../workflows/runs/log-overrides.ts';
import { checkFile } from '../../../workflows/runs/check-file.ts';
import { firstRows } from '../../../data/import/sample-rows.ts';
import { readOptionsOf } from '../../../data/import/read-source.ts';
import { suggestAnswers } from '../../../data/import/suggest.ts';
import { expectPlausible } from '../../../data/rows/plausibility.ts';
import { readFirst } from '../../../data/readers/read-first.ts';
import { defaultMasked } from '../../../data/identifiers/default-redaction.ts';
import type { Example } from '../../../data/rows/task-data.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { trainingChoiceSchema, testRun } from '../../../common/ipc/run-calls.ts';
import {
  importAnswerSchemas,
  type ImportAnswer,
  type ImportAnswers,
} from '../../../common/schemas/datasets/import-steps.ts';
import { OpenQuestion } from '../../../common/schemas/datasets/file-questions.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import type { TextLengths } from '../../../common/schemas/datasets/text-lengths.ts';
import {
  minGenerativeRows,
  testRunRows,
  testRunStudy,
  type KeptTestRun,
  type TestRunChoice,
  type TestRunReading,
} from '../../../common/schemas/results/test-run.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { sourceFacts } from '../../../data/registry/source-facts.ts';
import type { MeasureLengths } from '../../../workflows/runs/plan/text-lengths.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { estimateTuning, expectGenerative, generativeModels } from '../runs/estimate-tuning.ts';
import { testRunSource } from '../runs/run-files.ts';
import type { RunManager } from '../runs/run-manager.ts';
import { defaultModel } from '../../../common/options/built-in-models.ts';
import { expectFilesAllowed } from '../../../data/registry/registration-rule.ts';
import { logOnVersion } from '../../../data/registry/dataset-log.ts';

type TestRunsOptions = {
  readonly dataRoot: string;
  readonly nowMs: () => number;
  readonly runs: () => RunManager;
  readonly runFolder: (id: string) => string;
  readonly measureLengths: MeasureLengths;
  readonly openDataset: OpenDatasets;
  /**
   * Starts an import with some answers already given. With `isOwned` the import takes over the file; otherwise the file stays where it is.
   */
  readonly beginImport: (
    path: string,
    given: { readonly answers: ImportAnswers; readonly isOwned: boolean; readonly trial: string },
  ) => Promise<ImportView>;
};

/** The maximum number of rows read to measure text lengths. This is enough for an estimate, and is quick to read. */
const maxMeasuredRows = 200;

const readAs = (reading: TestRunReading): ImportAnswer<'source'> => importAnswerSchemas.source.parse(reading);

export function testRunHandlers(options: TestRunsOptions): Handlers<EnclaveContract>['trials'] {
  const { dataRoot, nowMs, runs, runFolder, measureLengths, beginImport } = options;
  const log = openAuditLog(dataFolders(dataRoot).ledger, nowMs);
  const storeRoot = dataFolders(dataRoot).models;
  const lengthsOf = async (
    path: string,
    { reading, task, text, pair, answer }: Omit<TestRunChoice, 'mayUse'>,
    model = defaultModel(task),
  ): Promise<TextLengths> => {
    const records = await readFirst(path, readOptionsOf(readAs(reading)), maxMeasuredRows);
    const answers = records.map(({ fields }) => (fields.get(answer) ?? '').trim().toLowerCase());
    const examples = records.map(({ fields }, row): Example => {
      const first = defaultMasked(fields.get(text) ?? '');
      return {
        row,
        first,
        second: pair === null ? null : (fields.get(pair) ?? ''),
        label: answers[row] === '' ? null : answers.indexOf(answers[row] ?? ''),
        answer: isGenerative(task) ? (fields.get(answer) ?? '') : null,
      };
    });
    return await measureLengths(
      { task, examples: examples.filter(({ first, label }) => first.trim() !== '' && label !== null) },
      model,
    );
  };
  return {
    look: async ({ path, reading }) => {
      const answer = readAs(reading);
      const source = await sourceFacts(path, answer);
      const rows = await firstRows(path, readOptionsOf(answer));
      const { task, fields } = suggestAnswers(source, basename(path));
      await log.append({
        action: 'rows.shown',
        role: 'researcher',
        outcome: 'done',
        ids: { kind: 'trial' },
        counts: { rows: rows.rows.length },
      });
      return { source, task: task?.task ?? 'classification', columns: fields?.columns ?? {}, rows };
    },
    generativeModels: async () => await generativeModels(storeRoot),
    estimate: async (request) => await estimateTuning(storeRoot, request),
    lengths: async ({ path, model, ...chosen }) => {
      if (model !== undefined) await expectGenerative(storeRoot, model);
      return await lengthsOf(path, chosen, model);
    },
    check: async ({ path, ...chosen }) =>
      await checkFile(path, chosen, options.openDataset.refusals).catch((error: unknown) => {
        // Only the form of a test run can ask.
        if (!(error instanceof OpenQuestion) || chosen.answers === undefined) throw error;
        return { labels: [], others: 0, examples: [], rows: 0, notes: [], question: error.question };
      }),
    start: async ({ path, isOwned, choice, confirmsReading, ...asked }) => {
      expectFilesAllowed();
      const { rowsEstimate, sizeBytes } = await sourceFacts(path, readAs(choice.reading));
      const { notes, rows } = await checkFile(path, choice, options.openDataset.refusals);
      if (isGenerative(choice.task) || asked.tuning) {
        expectTunable(asked, rows);
        await expectGenerative(storeRoot, asked.tuning?.model);
      }
      expectPlausible({ name: basename(path), notes }, confirmsReading, 'confirm this and start again');
      const trial: KeptTestRun = {
        path: isOwned ? null : path,
        fileName: basename(path),
        choice,
        testShare: testRunRows(rowsEstimate).testShare,
      };
      await log.append({
        action: 'trial.allowed',
        role: 'researcher',
        outcome: 'done',
        counts: { sizeBytes, rowsAbout: rowsEstimate, columns: choice.pair === null ? 2 : 3 },
      });
      await logOverrides(log, choice.answers ?? {});
      return { id: await runs().start({ ...testRun(asked, choice.task), trial }, isOwned ? path : null) };
    },
    onLabels: async ({ tuning, meanings, ...asked }) => {
      const { name: dataset, card } = await options.openDataset({ ...asked, study: testRunStudy, kind: 'train' });
      if (isGenerative(card.task) || tuning) await expectGenerative(storeRoot, tuning?.model);
      await logOnVersion(log, card, 'trial.allowed');
      const choice = trainingChoiceSchema.parse({
        kind: 'train',
        dataset,
        study: testRunStudy,
        model: defaultModel(card.task),
        ...tuning,
        meanings,
      });
      return { id: await runs().start({ ...choice, trial: { dataset } }) };
    },
    import: async ({ id }) => {
      const { trial } = runs().expectIdle(id);
      if (trial === undefined || 'dataset' in trial) throw failureFor('option-invalid', 'notATestRun');
      const path = testRunSource(runFolder(id), trial);
      const given = { answers: answersOf(trial, await sourceFacts(path, readAs(trial.choice.reading))), trial: id };
      if (trial.path !== null) return await beginImport(path, { ...given, isOwned: false });
      // The import gets a copy. It may be abandoned, so the test run keeps its own file until the run is deleted.
      const folder = dataFolders(dataRoot).downloads;
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const copies = await mkdtemp(join(folder, 'trial-'));
      try {
        const copy = join(copies, trial.fileName);
        await cp(path, copy, { recursive: true });
        return await beginImport(copy, { ...given, isOwned: true });
      } finally {
        await rm(copies, { recursive: true, force: true });
      }
    },
  };
}

/** @throws Failure option-invalid, data-empty. */
function expectTunable({ kind, epsilon, crossValidates }: Parameters<typeof testRun>[0], rows: number): void {
  if (kind !== 'train' || epsilon !== null || crossValidates) throw failureFor('option-invalid', 'generativeTestRun');
  if (rows < minGenerativeRows)
    throw failureFor('data-empty', 'generativeTooFew', { minimum: minGenerativeRows, rows });
}

/** Builds import answers from the choices that the user confirmed for the test run, with suggestions for the rest. */
function answersOf(
  { choice, fileName }: KeptTestRun,
  source: Parameters<typeof suggestAnswers>[0],
): Required<Pick<ImportAnswers, 'source' | 'task' | 'fields' | 'minimise'>> {
  const suggested = suggestAnswers(source, fileName);
  const learned = new Set(['text', 'pair', 'answer']);
  const chosen = new Set([choice.text, choice.pair, choice.answer]);
  const beside = Object.entries(suggested.fields?.columns ?? {}).filter(
    ([name, use]) => !learned.has(use) && !chosen.has(name),
  );
  return {
    source: readAs(choice.reading),
    task: importAnswerSchemas.task.parse({ ...suggested.task, task: choice.task }),
    fields: {
      columns: {
        [choice.text]: 'text',
        ...(choice.pair === null ? {} : { [choice.pair]: 'pair' }),
        [choice.answer]: 'answer',
        ...Object.fromEntries(beside),
      },
      ...(!chosen.has(suggested.fields?.recordId ?? '') && { recordId: suggested.fields?.recordId }),
    },
    minimise: importAnswerSchemas.minimise.parse(suggested.minimise ?? {}),
  };
}
