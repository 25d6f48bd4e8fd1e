// Predicts a text that the user typed and attributes the prediction to words. The text is not stored.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { wordLogits } from '../../../ml/model/heads/word-head.ts';
import type { FilledForm } from '../../../common/schemas/results/filled-form.ts';
import type { DecidingWords, TryItResult } from '../../../common/schemas/results/tried-models.ts';
import { givenSpans } from '../../../workflows/runs/predict/found-spans.ts';
import { answerCases, readCases, type Prediction } from '../../../workflows/runs/predict/predict-texts.ts';
import { expectTexts, type Predictor } from '../../../workflows/runs/predict/predictor.ts';
import { contrastOf, tokenAttributions } from '../../../ml/training/attribution/attribution.ts';
import { wordsIn } from '../../../ml/training/attribution/text-words.ts';
import { cutIntoWindows } from '../../../ml/training/batching/cut-windows.ts';
import { windowsOf } from '../../../ml/training/batching/windows.ts';
import type { Case } from '../../../ml/tasks/task-kind.ts';
import { thresholdOf } from '../../../ml/tasks/multi-label/decision.ts';
import type { OpenedModel } from './opened-models.ts';
import { textRange } from '../../../ml/model/asked-model.ts';

async function predicted(model: Predictor, given: Case): Promise<Extract<Prediction, { read: unknown }>> {
  expectTexts(model, given.pair !== null, 'the second text');
  const read = expectDefined((await readCases(model, [given]))[0], 'case');
  const prediction = expectDefined((await answerCases(model, [read]))[0], 'prediction');
  if (prediction.kind === 'empty') throw failureFor('option-invalid', 'textEmpty');
  if (prediction.kind === 'too-long') throw failureFor('data-invalid', 'textTooLong', { limit: model.maxTokens });
  // The user has typed this text, so the screen may show it even if it could not be redacted.
  return read.kind === 'read' ? { ...prediction, read } : prediction;
}

/** Pairs each extracted value with its field. The quotations refer to the text as the model read it, which may be redacted. */
export function filledForm({ form }: Predictor, { read, fields }: Extract<Prediction, { kind: 'fields' }>): FilledForm {
  const values = expectDefined(form, 'form').fields.map((field, at) => {
    const { value, confidence, quote, review } = expectDefined(fields[at], 'value');
    return { field, value, confidence, quote, review };
  });
  return { text: read.text, values };
}

type Labelled = Extract<Prediction, { kind: 'label' }>;

/** @throws Failure option-invalid, data-invalid. */
export async function tryCase(model: OpenedModel, given: Case): Promise<TryItResult> {
  const adapter = await predicted(model, given);
  // Only a generative model is compared with its base model, because an untrained classifier's output is random.
  const base =
    adapter.kind === 'written'
      ? await predicted({ ...model, parameters: model.initial, maxNewTokens: undefined }, given)
      : null;
  const { encoded, isTruncated, unlikeTraining, isUnredactable } = adapter.read;
  const { finding = null } = model.decision ?? {};
  return {
    labels: [...model.labels],
    adapter: 'probabilities' in adapter ? [...adapter.probabilities] : [],
    said: adapter.kind === 'label' ? (model.labels[adapter.label] ?? null) : null,
    answers:
      base?.kind === 'written' && adapter.kind === 'written'
        ? { base: base.answer, adapter: adapter.answer, checked: adapter.checked, isRedrafted: adapter.isRedrafted }
        : null,
    passage: adapter.kind === 'label' && encoded.windows !== undefined ? adapter.passage.text : '',
    ...(finding && { finding: { label: model.labels[finding.label] ?? '', threshold: finding.threshold } }),
    ...(adapter.kind === 'labels' && {
      thresholds: model.labels.map((_, label) => thresholdOf(model.decision, label)),
    }),
    ...(adapter.kind === 'spans' && { spans: [...givenSpans(adapter)] }),
    ...(adapter.kind === 'fields' && { filled: filledForm(model, adapter) }),
    tokens: encoded.ids.length,
    isTruncated,
    ...(unlikeTraining && { unlikeTraining }),
    ...(isUnredactable && { isUnredactable }),
  };
}

/**
 * Returns the texts of the window that determined the prediction. For a pair, these are the shorter text and a passage of the longer one.
 */
function textsOfPassage({ read: { text, pair, encoded }, passage }: Labelled): readonly string[] {
  if (encoded.windows === undefined) return pair === null ? [text] : [text, pair];
  if (pair === null) return [passage.text];
  return text.length <= pair.length ? [text, passage.text] : [passage.text, pair];
}

/**
 * Attributes a prediction to the words of the passage that determined it. Returns null if attribution is not possible: the model does not
 * predict a single label, its adapter uses prompt tuning, or a long text has no such passage.
 */
export async function wordsOfCase(model: OpenedModel, given: Case): Promise<DecidingWords | null> {
  const { parameters, labels, session, checkpoint } = model;
  if (labels.length < 2) return null;
  const prediction = await predicted(model, given);
  if (prediction.kind !== 'label') return null;
  const { read, label, probabilities, passage } = prediction;
  if (passage.text === '' && read.encoded.windows !== undefined) return null;
  const tokenizer = checkpoint.tokenizer();
  const windows = windowsOf(read.encoded);
  const window = expectDefined(windows[passage.window], 'window');
  const contrast = contrastOf(Float32Array.from(probabilities, (share, index) => (index === label ? 2 : share)));
  const range = textRange(tokenizer, model, window.ids.length);
  const shares = (await tokenAttributions(session, tokenizer, window, contrast, parameters, range))?.subarray(...range);
  if (shares === undefined) return null;
  const { wording } =
    cutIntoWindows({ first: read.text, second: read.pair }, tokenizer, checkpoint.config, model).windows[
      passage.window
    ] ?? {};
  const found = wordsIn(
    wording === undefined ? textsOfPassage(prediction) : [wording],
    Array.from(window.ids).slice(...range),
    tokenizer,
  );
  const head = session.definition.words;
  /** Returns the word head's margin for the passage with one word left out (none if null), weighted as in `decidingPassage`. */
  const countedLead = (without: object | null): number => {
    if (head === null) return 0;
    const left = found.map((words) => words.flatMap((word) => (word === without ? [] : [word.text])).join(' '));
    const lead = wordLogits(head, left).reduce((sum, logit, own) => sum + logit * (contrast[own] ?? 0), 0);
    return lead / Math.sqrt(windows.length);
  };
  const counted = countedLead(null);
  const texts = found.map((words) =>
    words.map((word) => ({
      text: word.text,
      share: shares.subarray(word.from, word.to).reduce((sum, share) => sum + share, counted - countedLead(word)),
    })),
  );
  const largest = Math.max(Number.MIN_VALUE, ...texts.flat().map(({ share }) => Math.abs(share)));
  return {
    answer: expectDefined(labels[contrast.indexOf(1)], 'answer'),
    against: expectDefined(labels[contrast.indexOf(-1)], 'other answer'),
    texts: texts.map((words) => words.map((word) => ({ ...word, share: word.share / largest }))),
  };
}
