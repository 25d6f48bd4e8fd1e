// Turns a trained model's predictions into the values of a dataset's table, for every task.

import { assertNever } from '../../../common/base/expect.ts';
import { cellOf } from '../../../data/forms/in-form.ts';
import { findColumn } from '../../../data/readers/column-names.ts';
import {
  reviewBelow,
  type Extracted,
  type Field,
  type FieldValue,
  type Form,
} from '../../../common/schemas/tasks/fields/form.ts';
import { entryOf, typedValue } from '../../../common/schemas/tasks/fields/typed-value.ts';
import type { PredictionDetails } from '../../../data/registry/table/stored-predictions.ts';
import type { Answer, Case } from '../../../ml/tasks/task-kind.ts';
import { chunkRowsOf, identityOf } from '../predict/predict-file.ts';
import { predictTexts, type Prediction } from '../predict/predict-texts.ts';
import type { Predictor } from '../predict/predictor.ts';
import { notesOn } from '../predict/table-lines.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { labelsValue, spansValue } from '../../../data/registry/table/table-values.ts';

/** `isConfident` is the model's own claim, which counts only once it has been checked on the test set. */
export type Guess = {
  readonly value: FieldValue;
  readonly isConfident: boolean;
  readonly confidence?: number;
  readonly probability?: number;
};

export type RowPredictor = {
  /** Anything that changes whenever the predictions would. */
  readonly identity: unknown;
  readonly chunkRows: number;
  /** The labels in the order of their probabilities. */
  readonly labels?: readonly string[];
  /** The decision threshold of a binary classifier. */
  readonly threshold?: number | undefined;
  /** Returns the values of each row, or null if the model cannot read it. `onDetails` receives the details of every row, in order. */
  readonly predict: (
    rows: readonly Case[],
    signal: AbortSignal,
    onDetails?: (details: PredictionDetails) => void,
  ) => Promise<readonly (readonly Guess[] | null)[]>;
};

const rounded = (probability: number): number => Number(probability.toFixed(6));

/** A study's form may have other fields, units or options than the dataset's. */
const placeIn = (fields: readonly Field[], field: Field): number =>
  fields.findIndex(({ name }) => findColumn([field.name], name) !== undefined);

function guessFor(field: Field, fields: readonly Field[], extracted: readonly Extracted[], text: string): Guess {
  const at = placeIn(fields, field);
  const [own, found] = [fields[at], extracted[at]];
  if (own === undefined || found === undefined) return { value: null, isConfident: false };
  const entry =
    own.type === field.type && field.type !== 'number' ? entryOf(found.value) : cellOf(own, field, found.value);
  const value = typedValue(field, entry, text);
  if (value === undefined) return { value: null, isConfident: false };
  return { value, isConfident: found.review === null, probability: rounded(found.confidence) };
}

/** A set is as certain as its least certain part. */
function guessOfSet(value: string, probabilities: readonly number[]): Guess {
  const least = probabilities.reduce((lowest, probability) => Math.min(lowest, probability), 1);
  return { value, isConfident: least >= reviewBelow, ...(probabilities.length > 0 && { probability: rounded(least) }) };
}

function guessesIn(answer: Answer, text: string, model: Predictor, form: Form | undefined): readonly Guess[] {
  const nameOf = (label: number): string => model.labels[label] ?? '';
  switch (answer.kind) {
    case 'label': {
      const confidence = rounded(answer.probabilities[answer.label] ?? 0);
      return [{ ...guessOfSet(nameOf(answer.label), [confidence]), ...(model.decision && { confidence }) }];
    }
    case 'labels': {
      const decided = answer.probabilities.map((share, label) => (answer.labels.includes(label) ? share : 1 - share));
      return [guessOfSet(labelsValue(answer.labels.map(nameOf)), decided)];
    }
    case 'spans': {
      const probabilities = answer.spans.map(({ probability }) => probability);
      return [guessOfSet(spansValue(text, answer.spans), probabilities)];
    }
    case 'fields':
      return (form?.fields ?? []).map((field) => guessFor(field, model.form?.fields ?? [], answer.fields, text));
    case 'written':
      return [{ value: answer.answer, isConfident: false }];
    default:
      return assertNever(answer);
  }
}

function locate(passage: string, { text, pair }: Case): PredictionDetails['passage'] {
  const isInPair = pair !== null && pair.includes(passage);
  const whole = isInPair ? pair : text;
  const start = whole.indexOf(passage);
  if (passage === '' || start < 0) return undefined;
  return { field: isInPair ? 'second' : 'first', start, end: start + passage.length, textLength: whole.length };
}

/** Returns the passages of several labels, or that of a single label's rival. */
function passagesOf(prediction: Prediction, { labels }: Predictor): PredictionDetails['passages'] {
  if (prediction.kind !== 'label' && prediction.kind !== 'labels') return undefined;
  const found =
    prediction.kind === 'label'
      ? prediction.rival && [prediction.rival]
      : prediction.passages?.map((text, at) => ({ text, label: prediction.labels[at] ?? -1 }));
  return found?.flatMap(({ text, label }) => {
    const place = locate(text, prediction.read);
    return place ? { ...place, label: labels[label] ?? '' } : [];
  });
}

function detailsOf(prediction: Prediction, model: Predictor, form: Form | undefined): PredictionDetails {
  return {
    notes: notesOn(prediction),
    ...('probabilities' in prediction && { probabilities: prediction.probabilities.map(rounded) }),
    ...(prediction.kind === 'label' && { passage: locate(prediction.passage.text, prediction.read) }),
    passages: passagesOf(prediction, model),
    ...(prediction.kind === 'spans' && {
      spans: prediction.spans.map(({ start, end, label }) => ({ start, end, label })),
    }),
    ...(prediction.kind === 'fields' && {
      form: {
        fields: (form?.fields ?? []).map((field) => {
          const { quote = null, review = null } = prediction.fields[placeIn(model.form?.fields ?? [], field)] ?? {};
          return { quote, review };
        }),
        textLength: prediction.read.text.length,
      },
    }),
    ...(prediction.kind === 'written' && { checked: prediction.checked }),
  };
}

/** @param form The dataset's form. @throws Failure option-invalid for a patient-level model. */
export function rowPredictor(model: Predictor, form: Form | undefined): RowPredictor {
  if (model.patientLevel) throw failureFor('option-invalid', 'patientModelInTable');
  return {
    identity: identityOf(model),
    chunkRows: chunkRowsOf(model),
    labels: model.labels,
    threshold: model.decision?.finding?.threshold,
    predict: async (rows, signal, onDetails) => {
      // Stored rows are already redacted.
      const predictions = await predictTexts({ ...model, masking: null, findsPassages: true }, rows, signal);
      for (const prediction of predictions) onDetails?.(detailsOf(prediction, model, form));
      return predictions.map((one) => {
        if (!('read' in one)) return null;
        const { text, isTruncated, unlikeTraining } = one.read;
        const guesses = guessesIn(one, text, model, form);
        return isTruncated || unlikeTraining ? guesses.map((guess) => ({ ...guess, isConfident: false })) : guesses;
      });
    },
  };
}
