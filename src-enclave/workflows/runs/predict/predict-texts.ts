// Runs a trained model on new texts. Files and typed input both use this code. Texts and passages are patient data, so they are returned to
// the caller and sent nowhere else.

import { setImmediate as turn } from 'node:timers/promises';
import { expectDefined } from '../../../common/base/expect.ts';
import { Failure, throwIfCancelled } from '../../../common/base/failure.ts';
import type { Masked } from '../../../data/identifiers/redact-text.ts';
import type { OwnIdentifier } from '../../../data/readers/own-identifiers.ts';
import { defaultBatchSize } from '../../../common/options/default-hyperparameters.ts';
import { isGenerative, generatesText } from '../../../common/schemas/tasks/index.ts';
import { planEvaluation } from '../../../ml/training/batching/batches.ts';
import { startBeyond } from '../../../ml/training/batching/long-text.ts';
import { generationBatchSize } from '../../../ml/training/generation/drafts.ts';
import { predictResponses } from '../../../ml/tasks/generation/predict.ts';
import { encodeExamples, kindOf } from '../../../ml/tasks/index.ts';
import type { Answer, Case, ReadCase } from '../../../ml/tasks/task-kind.ts';
import { checkIfRestated } from './check-if-restated.ts';
import { otherLanguageTest } from './model-languages.ts';
import type { Predictor } from './predictor.ts';
import { unlikenessOf } from './text-profile.ts';
import { quotablePrediction, unredactableTest } from './withheld-quotes.ts';
import { noteSeparator } from '../../../common/schemas/datasets/patient-notes.ts';

/** `own` lists the identifiers in the other cells of the text's row. */
export type NewCase = Case & { readonly own?: readonly OwnIdentifier[] };

type Read = ReadCase & { readonly kind: 'read' };
type Unanswered = { readonly kind: 'empty' } | { readonly kind: 'too-long' };

export type Prediction = Unanswered | (Answer & { readonly read: ReadCase });

/** Redacts each of a patient's notes separately, as in training. A classifier does not need the edits. */
function maskNotes(joined: string, mask: (text: string) => Masked): Masked {
  const notes = joined.split(noteSeparator).map((note) => mask(note).text);
  return { text: notes.join(noteSeparator), edits: [] };
}

function readCase(
  model: Predictor,
  given: Case,
  mask: (text: string) => Masked,
  isOtherLanguage: (text: string) => boolean,
): Read | Unanswered {
  const { checkpoint } = model;
  if (given.text.trim() === '' || given.pair?.trim() === '') return { kind: 'empty' };
  // A text that is far too long is refused before it is redacted or tokenised whole.
  const isHuge = (text: string): boolean => startBeyond(model.maxTokens, text, checkpoint.tokenizer()) !== null;
  if (model.whole === true && (isHuge(given.text) || isHuge(given.pair ?? ''))) return { kind: 'too-long' };
  const { text, edits } = model.patientLevel ? maskNotes(given.text, mask) : mask(given.text);
  const pair = given.pair === null ? null : mask(given.pair).text;
  const example = { row: 0, first: text, second: pair, label: null, answer: null };
  try {
    const { texts, truncated } = encodeExamples([example], checkpoint.tokenizer(), checkpoint.config, model);
    // A generative model would invent a response if it saw only part of the question.
    const isInParts = isGenerative(model.task) && texts[0]?.windows !== undefined;
    if ((truncated > 0 && model.whole === true) || isInParts) return { kind: 'too-long' };
    const encoded = expectDefined(texts[0], 'text');
    const unlikeTraining = isOtherLanguage(text) ? 'language' : unlikenessOf(model.profile, encoded);
    return { kind: 'read', text, pair, edits, encoded, isTruncated: truncated > 0, unlikeTraining };
  } catch (error) {
    if (error instanceof Failure && error.code === 'data-invalid') return { kind: 'too-long' };
    throw error;
  }
}

/**
 * Redacts and encodes the cases. It yields to the event loop after each, so that the engine can be given the next batch of earlier cases.
 */
export async function readCases(model: Predictor, cases: readonly NewCase[]): Promise<readonly (Read | Unanswered)[]> {
  const { masking } = model;
  // The redaction module is imported lazily, because its lists of names and terms are slow to load.
  const masks = masking === null ? null : await import('../../../data/identifiers/default-redaction.ts');
  const isOtherLanguage = await otherLanguageTest(
    model.languages,
    cases.map(({ text }) => text),
  );
  const isUnredactable = masking === null ? null : await unredactableTest(cases);
  const all: (Read | Unanswered)[] = [];
  for (const given of cases) {
    const mask = (text: string): Masked =>
      (masking && masks?.editedAs(masking, text, given.own)) ?? { text, edits: [] };
    const read = readCase(model, given, mask, isOtherLanguage);
    all.push(read.kind === 'read' && isUnredactable?.(given) ? { ...read, isUnredactable: true } : read);
    await turn();
  }
  return all;
}

/**
 * The number of long texts that are predicted together. Their windows are batched separately, so only the last few batches are not full.
 */
const longTextsPerBatch = 128;

function batchesOf(read: readonly Read[], size: number): readonly (readonly Read[])[] {
  const lengths = read.map(({ encoded }) => encoded.ids.length);
  return planEvaluation(lengths, size).map((indices) => indices.map((index) => expectDefined(read[index], 'case')));
}

async function withCheck(model: Predictor, { text }: ReadCase, said?: Answer): Promise<Answer | undefined> {
  const checked = said?.kind === 'written' && (await checkIfRestated(model, said.answer, text));
  return checked ? { ...said, checked } : said;
}

/** Returns one prediction per case, in order. The same list of cases gives bit-identical results. @throws Failure cancelled. */
export async function answerCases(
  model: Predictor,
  all: readonly (Read | Unanswered)[],
  signal?: AbortSignal,
): Promise<readonly Prediction[]> {
  const read = all.filter((one) => one.kind === 'read');
  const short = read.filter(({ encoded }) => encoded.windows === undefined);
  const long = read.filter(({ encoded }) => encoded.windows !== undefined);
  const answers = new Map<ReadCase, Answer | undefined>();
  const { predict = predictResponses } = kindOf(model.task);
  const together = generatesText(model) ? generationBatchSize : defaultBatchSize(model.task);
  for (const batch of [...batchesOf(short, together), ...batchesOf(long, longTextsPerBatch)]) {
    throwIfCancelled(signal);
    const answered = await predict(model, batch, signal);
    for (const [row, one] of batch.entries()) answers.set(one, await withCheck(model, one, answered[row]));
  }
  return all.map((one) =>
    one.kind === 'read' ? quotablePrediction(expectDefined(answers.get(one), 'answer'), one) : one,
  );
}

/** Redacts, encodes and predicts the cases, with the same guarantees and failures as `answerCases`. */
export async function predictTexts(
  model: Predictor,
  cases: readonly Case[],
  signal?: AbortSignal,
): Promise<readonly Prediction[]> {
  return await answerCases(model, await readCases(model, cases), signal);
}
