// Turns a file of new texts into a table of predictions, for `cloister predict` and the app. Rows are streamed in chunks, each of which is
// written to disk before the next is predicted. Chunk boundaries depend only on the rows, so a resumed table is identical to an
// uninterrupted one.

import { basename } from 'node:path';
import { sha256Hex, sha256OfJson } from '../../../common/base/digest.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { asFailure, throwIfCancelled } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { prefetchOne } from '../../../common/base/prefetch.ts';
import {
  unsureBelow,
  type PredictionProgress,
  type PredictionSummary,
} from '../../../common/schemas/results/predictions.ts';
import { wordTensors } from '../../../ml/model/adapters/word-file.ts';
import { readingOf } from '../../../common/options/reading.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { hasOffsets, isGenerative, responds } from '../../../common/schemas/tasks/index.ts';
import {
  charactersOf,
  labelIn,
  nameOf,
  newRows,
  screenSource,
  surveyRows,
  type NewSource,
  type Survey,
} from './new-rows.ts';
import type { Case } from '../../../ml/tasks/task-kind.ts';
import { absentLabel } from '../../../ml/training/attribution/denial.ts';
import { answerCases, readCases, type Prediction } from './predict-texts.ts';
import { expectTexts, type Predictor } from './predictor.ts';
import { containsLines } from './saved-lines.ts';
import { tableWriter, type OutputFormat, type TableWriter } from './table-formats.ts';
import { countSpans } from './span-lines.ts';
import { notesOn, tableFor, type TableOptions } from './table-lines.ts';
import { addText, noTexts, shiftFrom } from './text-profile.ts';
import { openTable, type Counted, type TablePlace, type UnfinishedTable } from './unfinished-table.ts';
import type { FileControls } from '../plain-file.ts';
import { countLabels } from './label-lines.ts';
import { countValues } from '../fields/form-lines.ts';
import { patientNotes, patientWriter } from '../fields/patient-table.ts';
import { generationBatchSize } from '../../../ml/training/generation/drafts.ts';

/** The size limits of a chunk, which bound the work lost in an interruption: a few seconds with the built-in model. */
const maxChunkRows = 128;
const maxChunkCharacters = 64_000;

/**
 * The revision of the chunks and columns. Change it only if an unfinished table must not be continued for a reason
 * that `modelToResume` would miss, such as different predictions for a few unusual rows.
 */
const tableRevision = '0.1.0';

type TableRequest = TableOptions & {
  readonly format: OutputFormat;
  /** The limit on responses, if the user set one. */
  readonly maxNewTokens?: number | null;
};

type PredictionJob = TableRequest & NewSource & { readonly model: Predictor; readonly survey: Survey };

function expectRoom(lines: number, { format, language }: TableRequest): void {
  const { maxLines } = tableWriter(format, language);
  if (lines >= maxLines) throw failureFor('option-invalid', 'excelRows', { limit: maxLines - 1 });
}

/**
 * Validates the whole file without writing anything. @throws Failure cancelled, or another code if the file or its columns are unusable.
 */
export async function planPrediction(
  model: Predictor,
  request: TableRequest & NewSource,
  { refusals, ...controls }: FileControls = {},
): Promise<PredictionJob> {
  expectTexts(model, request.columns.pair !== null, '--pair');
  if (request.hasSources && (!responds(model.task) || model.profile?.restatesInput === false))
    throw failureFor('option-invalid', 'sourcesUnsupported');
  if (model.form !== undefined && request.columns.label !== null)
    throw failureFor('option-invalid', 'formWithoutTruth');
  const isIdOfPatient = Boolean(model.patientLevel) || Boolean(request.patients);
  const screened = await screenSource(request, isIdOfPatient, { ...controls, refusals });
  const survey = await surveyRows({ ...request, screened, hasOrigins: Boolean(request.patients) }, model, controls);
  if (request.patients && survey.firstWithoutId !== null)
    throw failureFor('data-invalid', 'rowWithoutId', { row: String(survey.firstWithoutId), name: nameOf(request) });
  expectRoom(survey.rows, request);
  const merging =
    model.form && request.patients
      ? patientNotes(model.form, request.patients, survey.origins, request.columns.id)
      : [];
  return { ...request, screened, model, survey: { ...survey, notes: [...survey.notes, ...merging] } };
}

/** Returns the job for a source without rows, whose table has only its header. */
export function emptyPrediction(model: Predictor, request: TableRequest & NewSource): PredictionJob {
  const survey = { rows: 0, characters: 0, sha256: '', notes: [], firstWithoutId: null, origins: new Map() };
  return { ...request, model, survey };
}

/** Returns everything about a model that determines its predictions. */
export function identityOf(model: Predictor): readonly unknown[] {
  const { task, labels, masking, decision, checkpoint, parameters, session } = model;
  const { words } = session.definition;
  const ofWords = words ? [...wordTensors(words).values()].map(({ values }) => values) : [];
  const adapter = [parameters, ...ofWords].map((values) =>
    sha256Hex(new Uint8Array(values.buffer, values.byteOffset, values.byteLength)),
  );
  const base = [checkpoint.sha256(), checkpoint.weightFormat];
  const reading = [task, labels, readingOf(model), masking, decision];
  return [base, adapter, reading];
}

function fingerprintOf(job: PredictionJob): string {
  const { model, survey, format, language, isTestRun = false, patients, maxNewTokens, hasSources } = job;
  return sha256OfJson([
    tableRevision,
    ...identityOf(model),
    survey.sha256,
    format,
    language,
    ...(isTestRun ? ['test run'] : []),
    ...(patients ? [patients] : []),
    ...(model.extractor ? [model.form] : []),
    ...(maxNewTokens ? [maxNewTokens] : []),
    ...(hasSources ? ['sources'] : []),
    ...((model.decoding ?? 'plain') === 'plain' ? [] : [model.decoding]),
  ]);
}

export const chunkRowsOf = ({ task, extractor }: Predictor): number =>
  isGenerative(task) ? defaultBatchSize(task) : extractor ? generationBatchSize : maxChunkRows;

export async function* piecesOf<Row extends Case>(
  rows: AsyncIterable<Row>,
  most: number,
): AsyncGenerator<Row[], void, void> {
  let [piece, characters]: [Row[], number] = [[], 0];
  for await (const row of rows) {
    characters += charactersOf(row);
    if (piece.push(row) < most && characters < maxChunkCharacters) continue;
    yield piece;
    [piece, characters] = [[], 0];
  }
  if (piece.length > 0) yield piece;
}

/** Yields each chunk with its encoded texts. `read` is null for chunks within the first `done` rows, which were predicted earlier. */
async function* readPieces(job: PredictionJob, done: number, signal: AbortSignal) {
  const { model, survey } = job;
  if (survey.rows === 0) return;
  let rows = 0;
  for await (const piece of piecesOf(newRows(job, model, { signal }), chunkRowsOf(model))) {
    rows += piece.length;
    yield { piece, read: rows <= done ? null : await readCases(model, piece) };
  }
}

/**
 * Returns the model in the arithmetic that reproduces the first saved predictions, so that a table does not mix the results of different
 * releases, computers or settings. Disposing of the result leaves the job's own model open.
 * @throws Failure run-exists if no arithmetic reproduces them.
 */
async function modelToResume(
  job: PredictionJob,
  table: UnfinishedTable,
  writer: TableWriter,
  signal: AbortSignal,
): Promise<Predictor> {
  const own = { ...job.model, dispose: async () => {} };
  const { linesOf } = tableFor(own, job);
  const absent = absentLabel(own.labels, own.decision);
  const hasStablePassage = (said: Prediction): boolean => said.kind === 'label' && said.label !== absent;
  const reproduces = async (model: Predictor): Promise<boolean> => {
    // The allowance covers the header, and the notes on rows without a prediction, which are not compared.
    let [rows, maxBytes] = [0, 1_000_000];
    for await (const { piece, read } of readPieces(job, 0, signal)) {
      rows += piece.length;
      if (read === null || rows > (table.counted?.tally.rows ?? 0)) break;
      const answers = await answerCases(model, read, signal);
      // The passage for "no" can change with rounding and between releases, so other labels are compared if there are any.
      const hasOthers = answers.some(hasStablePassage);
      const computed = answers
        .flatMap((said, at) =>
          'read' in said && (!hasOthers || hasStablePassage(said))
            ? linesOf(expectDefined(piece[at], 'row'), said).map(writer.line)
            : [],
        )
        .join('');
      maxBytes += 2 * Buffer.byteLength(computed) + 1000 * piece.length;
      if (computed === '') continue;
      return containsLines(await table.beginning(maxBytes), computed, writer);
    }
    return true;
  };
  if (table.counted === null || (await reproduces(own))) return own;
  for (const open of own.alternatives ?? []) {
    const other = { ...own, ...open() };
    let isSame = false;
    try {
      isSame = await reproduces(other);
      if (isSame) return other;
    } finally {
      if (!isSame) await other.dispose();
    }
  }
  throw failureFor('run-exists', 'predictionsDiffer');
}

const nothingCounted = (labels: readonly string[]): Counted => ({
  tally: {
    rows: 0,
    withoutText: 0,
    tooLong: 0,
    truncated: 0,
    unsure: 0,
    labels: labels.map((label) => ({ label, predicted: 0, truly: 0, right: 0 })),
    unknownLabels: 0,
  },
  sums: noTexts(),
});

/** Adds a prediction to the totals. @param truth The index of the true label, as `labelIn` returns it. */
function count({ tally, sums }: Counted, prediction: Prediction, truth: number | null): void {
  tally.rows += 1;
  if (prediction.kind === 'empty') tally.withoutText += 1;
  if (prediction.kind === 'too-long') tally.tooLong += 1;
  if (!('read' in prediction)) return;
  addText(sums, prediction.read.encoded);
  if (prediction.read.isTruncated) tally.truncated += 1;
  if (prediction.read.unlikeTraining) tally.unlikeTraining = (tally.unlikeTraining ?? 0) + 1;
  if (prediction.read.unlikeTraining === 'language') tally.otherLanguage = (tally.otherLanguage ?? 0) + 1;
  if (prediction.kind === 'written' && prediction.unfinished) {
    const total = prediction.unfinished === 'limit' ? 'cutOff' : 'looping';
    tally[total] = (tally[total] ?? 0) + 1;
  }
  for (const note of notesOn(prediction))
    if (note === 'unsupported' || note === 'redrafted' || note === 'unredactable') tally[note] = (tally[note] ?? 0) + 1;
  if (prediction.kind !== 'label') return;
  const said = expectDefined(tally.labels[prediction.label], 'label');
  said.predicted += 1;
  if ((prediction.probabilities[prediction.label] ?? 0) < unsureBelow) tally.unsure += 1;
  if (truth === prediction.label) said.right += 1;
  if (truth === -1) tally.unknownLabels += 1;
  else if (truth !== null) expectDefined(tally.labels[truth], 'label').truly += 1;
}

/**
 * Returns a function that estimates the remaining seconds from the speed since this start. It skips the first chunk, which also compiles
 * programs.
 */
export function createPace({ rows, characters }: Pick<Survey, 'rows' | 'characters'>): (work: number) => number | null {
  let first: { readonly work: number; readonly atMs: number } | null = null;
  return (work) => {
    first ??= { work, atMs: performance.now() };
    if (work === first.work) return null;
    return ((rows + characters - work) * (performance.now() - first.atMs)) / (work - first.work) / 1000;
  };
}

export type Watching = { readonly signal: AbortSignal; readonly onProgress: (progress: PredictionProgress) => void };

async function writeTable(job: PredictionJob, place: TablePlace, { signal, onProgress }: Watching): Promise<Counted> {
  const { model, survey } = job;
  const { heads, linesOf } = tableFor(model, job);
  const plain = tableWriter(job.format, job.language);
  const writer =
    model.form && job.patients ? patientWriter(model.form, job.patients, survey.origins, plain, job.language) : plain;
  const start = writer.start + writer.line(heads);
  const table = await openTable(place, fingerprintOf(job), { ...writer, start });
  let predictor: Predictor | undefined;
  try {
    predictor = await modelToResume(job, table, writer, signal);
    const counted = table.counted ?? nothingCounted(model.labels);
    const secondsLeft = createPace(survey);
    let [rows, characters] = [0, 0];
    onProgress({ done: counted.tally.rows, of: survey.rows, secondsLeft: null });
    for await (const { piece, read } of prefetchOne(readPieces(job, counted.tally.rows, signal))) {
      rows += piece.length;
      for (const row of piece) characters += charactersOf(row);
      if (read === null) continue;
      const predictions = await answerCases(predictor, read, signal);
      const lines = piece.flatMap((row, index) => {
        const prediction = expectDefined(predictions[index], 'prediction');
        count(counted, prediction, labelIn(row.truth ?? '', model.labels));
        if (prediction.kind === 'spans') countSpans(counted.tally, row, prediction);
        if (prediction.kind === 'labels') countLabels(counted.tally, row, prediction.labels);
        if (prediction.kind === 'fields') countValues(counted.tally, prediction.fields);
        return linesOf(row, prediction).map(writer.line);
      });
      // A row may have several spans, so check an upper bound on the number of lines: one per row plus one per span.
      if (hasOffsets(model.task))
        expectRoom(
          counted.tally.labels.reduce((sum, { predicted }) => sum + predicted, rows),
          job,
        );
      await table.add(lines.join(''), counted);
      onProgress({ done: rows, of: survey.rows, secondsLeft: secondsLeft(rows + characters) });
      throwIfCancelled(signal);
    }
    if (rows !== survey.rows || characters !== survey.characters)
      throw failureFor('data-invalid', 'predictAgain', { name: nameOf(job) });
    await table.finish();
    return counted;
  } finally {
    await Promise.all([table.close(), predictor?.dispose()]);
  }
}

/**
 * Writes the table of predictions. If it fails, the lines written so far are kept.
 * @throws Failure run-exists, data-folder-in-use, disk-full, no-permission, cancelled.
 */
export async function predictFile(
  job: PredictionJob,
  place: TablePlace,
  watching: Watching,
): Promise<PredictionSummary> {
  try {
    const { tally, sums } = await writeTable(job, place, watching);
    const { model, survey } = job;
    const notes = survey.notes.filter(({ code }) => code !== 'formula-cells');
    const shift = shiftFrom(model.profile, sums);
    const languages = tally.otherLanguage === undefined ? {} : { languages: [...model.languages] };
    return { ...tally, ...languages, mostTokens: model.maxTokens, isMasked: model.masking !== null, shift, notes };
  } catch (error) {
    throw asFailure(error, `writing ${basename(place.path)}`, 'resume the prediction');
  }
}
