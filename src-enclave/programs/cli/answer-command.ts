// Implements `cloister answer`, which keeps an adapter loaded so that another program can request predictions. Each line of standard input
// is a JSON list of texts, and gets one line of output with a prediction for each text. The package's `loadAdapter` is its client
// (docs/reference/api.md).

import { answerSchema } from '../../common/options/run-options.ts';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { Failure } from '../../common/base/failure.ts';
import { givenSpans } from '../../workflows/runs/predict/found-spans.ts';
import { predictTexts, type Prediction } from '../../workflows/runs/predict/predict-texts.ts';
import { expectTexts, openPredictor, type Predictor } from '../../workflows/runs/predict/predictor.ts';
import type { Case } from '../../ml/tasks/task-kind.ts';
import type { Invocation } from './invocation.ts';
import { parseOnMachine } from './parse-options.ts';
import { filledValues } from '../../workflows/runs/fields/form-lines.ts';

const casesSchema = z.array(
  z.union([
    z.string().transform((text) => ({ text, pair: null })),
    z.strictObject({ text: z.string(), pair: z.string().nullable().default(null) }),
  ]),
);

function casesIn(line: string): readonly Case[] {
  try {
    return casesSchema.parse(JSON.parse(line));
  } catch {
    // The parser's error is not attached as the cause, because its message quotes the input text.
    throw new Failure(
      'data-invalid',
      'Each input line must be a JSON array of texts, such as ["Fever since Monday."], or of {"text", "pair"} objects.',
    );
  }
}

/** Converts a prediction to its JSON output form, in which labels are given by name instead of by index. */
export function plainPrediction(prediction: Prediction, labels: readonly string[]) {
  if (!('read' in prediction)) return prediction;
  const { isTruncated, unlikeTraining } = prediction.read;
  const notes = { isTruncated, ...(unlikeTraining && { unlikeTraining }) };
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
    case 'written':
      return { kind: prediction.kind, answer: prediction.answer, ...notes };
  }
}

async function replyTo(line: string, model: Predictor): Promise<object> {
  try {
    const cases = casesIn(line);
    for (const { pair } of cases) expectTexts(model, pair !== null, '"pair"');
    const predictions = (await predictTexts(model, cases)).map((one) => plainPrediction(one, model.labels));
    return { kind: 'predictions', predictions };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { kind: 'refused', code: error.code, message: error.message };
  }
}

export async function runAnswer({ given, context }: Invocation): Promise<void> {
  await context.confine?.({ named: given });
  const model = await openPredictor({ ...parseOnMachine(answerSchema, given, context), engine: 'auto' });
  const write = (value: object): boolean => context.stdout.write(`${JSON.stringify(value)}\n`);
  try {
    write({ kind: 'ready', task: model.task, labels: model.labels });
    for await (const line of createInterface({ input: process.stdin, crlfDelay: Infinity }))
      if (line.trim() !== '') write(await replyTo(line, model));
  } finally {
    await model.dispose();
  }
}
