// Implements `cloister answer`, which keeps an adapter loaded so that another program can request predictions. Each line of standard input
// is a JSON list of texts, and gets one line of output with a prediction for each text. The package's `loadAdapter` is its client
// (docs/api.md). With a text as its argument, it predicts only that.

import { answerSchema } from '../../../common/options/run-options.ts';
import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import { givenSpans } from '../../../workflows/runs/predict/found-spans.ts';
import { predictTexts, type Prediction } from '../../../workflows/runs/predict/predict-texts.ts';
import { expectTexts, openPredictor, type Predictor } from '../../../workflows/runs/predict/predictor.ts';
import type { Case } from '../../../ml/tasks/task-kind.ts';
import { maximumLineBytes } from '../../../data/readers/limits.ts';
import { limitedLines } from '../input-lines.ts';
import type { Invocation } from '../invocation.ts';
import { parseOnMachine } from './parse-options.ts';
import { filledValues } from '../../../workflows/runs/fields/form-lines.ts';
import {
  joinNotes,
  notesOfParts,
  notesOfPassage,
  withVisibleBoundaries,
} from '../../../common/schemas/datasets/patient-notes.ts';
import { formatPercent } from '../../../reports/format.ts';
import { expectUsable } from '../../../ml/model/adapters/unusable-mark.ts';

const casesSchema = z.array(
  z.union([
    z.string().transform((text) => ({ text, pair: null })),
    z.strictObject({ text: z.string(), pair: z.string().nullable().default(null) }),
    z
      .strictObject({ notes: z.array(z.string()) })
      .transform(({ notes }) => ({ text: joinNotes(notes), pair: null, notes })),
  ]),
);

type GivenCase = Case & { readonly notes?: readonly string[] };

/** A line that passes the limit is null. @throws Failure data-invalid. */
function casesIn(line: string | null): readonly GivenCase[] {
  if (line === null)
    throw new Failure(
      'data-invalid',
      'The input line is too long: the limit is 16 MiB. Send fewer or shorter texts in each line.',
    );
  try {
    return casesSchema.parse(JSON.parse(line));
  } catch {
    // The parser's error is not attached as the cause, because its message quotes the input text.
    throw new Failure(
      'data-invalid',
      'Each input line must be a JSON array of texts, such as ["Fever since Monday."], or of {"text", "pair"} or {"notes"} objects.',
    );
  }
}

/** Converts a prediction to its JSON output form, in which labels are given by name instead of by index. */
export function plainPrediction(prediction: Prediction, labels: readonly string[]) {
  if (!('read' in prediction)) return prediction;
  const { isTruncated, unlikeTraining, isUnredactable } = prediction.read;
  const notes = { isTruncated, ...(unlikeTraining && { unlikeTraining }), ...(isUnredactable && { isUnredactable }) };
  const byLabel = (values: readonly number[]) =>
    Object.fromEntries(labels.map((label, index) => [label, values[index] ?? 0]));
  switch (prediction.kind) {
    case 'label': {
      const { kind, label, probabilities, passage } = prediction;
      return {
        kind,
        label: labels[label] ?? '',
        probabilities: byLabel(probabilities),
        passage: passage.text,
        ...notes,
      };
    }
    case 'labels': {
      const given = prediction.labels.map((label) => labels[label] ?? '');
      return { kind: prediction.kind, labels: given, probabilities: byLabel(prediction.probabilities), ...notes };
    }
    case 'spans':
      return { kind: prediction.kind, spans: givenSpans(prediction), ...notes };
    case 'fields': {
      const values = filledValues(prediction.fields, prediction.read);
      return {
        kind: prediction.kind,
        fields: Object.fromEntries(values.map((value, at) => [labels[at] ?? '', value])),
        ...notes,
      };
    }
    case 'written': {
      const { kind, answer, unfinished, isRedrafted, checked } = prediction;
      return {
        kind,
        answer,
        ...(unfinished && { unfinished }),
        ...(isRedrafted && { isRedrafted }),
        ...checked,
        ...notes,
      };
    }
  }
}

/** Returns the passage of a patient's notes in printable form, with the indices of the notes that it comes from. */
function evidenceIn(notes: GivenCase['notes'], prediction: Prediction): object {
  if (notes === undefined || prediction.kind !== 'label') return {};
  const { read, passage } = prediction;
  return {
    passage: withVisibleBoundaries(passage.text),
    passageNotes: notesOfPassage(read.text, passage, notesOfParts(notes)),
  };
}

async function replyTo(line: string | null, model: Predictor): Promise<object> {
  try {
    const cases = casesIn(line);
    for (const { pair } of cases) expectTexts(model, pair !== null, '"pair"');
    if (!model.patientLevel && cases.some(({ notes }) => notes !== undefined))
      throw new Failure(
        'option-invalid',
        '"notes" needs an adapter that was trained with --patient-level. Pass single texts.',
      );
    const predictions = (await predictTexts(model, cases)).map((one, at) => ({
      ...plainPrediction(one, model.labels),
      ...evidenceIn(cases[at]?.notes, one),
    }));
    return { kind: 'predictions', predictions };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { kind: 'refused', code: error.code, message: error.message };
  }
}

/** @throws Failure data-invalid, option-invalid. */
async function answerText(text: string, model: Predictor, { print }: Invocation): Promise<void> {
  expectTexts(model, false, '"pair" on standard input');
  const [predicted] = await predictTexts(model, [{ text, pair: null }]);
  if (predicted === undefined || !('read' in predicted))
    throw new Failure(
      'data-invalid',
      predicted?.kind === 'too-long' ? 'The text is too long for this model.' : 'The text is empty.',
    );
  const prediction = plainPrediction(predicted, model.labels);
  const { isTruncated, unlikeTraining } = predicted.read;
  const unlike = unlikeTraining === 'language' ? 'in another language than' : 'unlike';
  print({ prediction }, [
    prediction.kind === 'label'
      ? `${prediction.label} (probability ${formatPercent(prediction.probabilities[prediction.label] ?? 0)})`
      : JSON.stringify(prediction),
    ...(isTruncated ? ['note: Only the start of the text was read.'] : []),
    ...(unlikeTraining ? [`note: The text is ${unlike} the training texts, so the prediction may be unreliable.`] : []),
  ]);
}

export async function runAnswer(asked: Invocation, text?: string): Promise<void> {
  const { given, context } = asked;
  const options = parseOnMachine(answerSchema, given, context);
  if (!options.allowUnusable) expectUsable(options.adapter);
  await context.confine?.({ named: given });
  const model = await openPredictor({ ...options, engine: 'auto' });
  const write = (value: object): boolean => context.stdout.write(`${JSON.stringify(value)}\n`);
  try {
    if (text !== undefined) return await answerText(text, model, asked);
    write({ kind: 'ready', task: model.task, labels: model.labels });
    for await (const line of limitedLines(process.stdin, maximumLineBytes))
      if (line?.trim() !== '') write(await replyTo(line, model));
  } finally {
    await model.dispose();
  }
}
