// Computes one site's contribution to the sums from which the linear extractor is fitted. A field's loss is the negative log of the total
// probability of all candidates that have the form's value, so nobody has to mark spans. A value that its letter does not offer is left out.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import { toWide } from '../linear/sums.ts';
import { candidatesOf, withoutWords } from './candidates.ts';
import { onlyCues } from './cues.ts';
import {
  lossOf,
  placesOfValue,
  probabilitiesOf,
  scorable,
  type FieldWeights,
  type TrainingField,
} from './extractor.ts';
import { Letter } from './letter.ts';
import type { FilledForm } from '../batching/encode.ts';
import { tallyPlaces } from './rare-values.ts';
import { traitsIn } from './surroundings.ts';

/** Returns the features of a letter's candidates, without those of the words in `hidden`. */
export function featuresIn({ fields }: Form, row: FilledForm, hidden: readonly TextRange[]): readonly number[] {
  const letter = new Letter(row.text, { ...row, hidden });
  const features = new Set(traitsIn(letter));
  for (const field of fields)
    for (const group of candidatesOf(field, letter).groups) for (const one of group) features.add(one);
  return [...features];
}

type WeightedField = TrainingField & { readonly rowWeight: number };

type SmallCounts = {
  /** Is 1 for each value of the tally (./rare-values.ts) that too few people have. */
  readonly rare: Float32Array | null;
  /** A matrix [terms, fields] that is 1 for each cue (./cues.ts). */
  readonly cues: Float32Array | null;
};

export function trainingFields(
  form: Form,
  row: FilledForm,
  terms: Float32Array,
  { rare, cues }: SmallCounts,
): readonly WeightedField[] {
  const { text, values, weight = 1 } = row;
  const letter = new Letter(text, row);
  const places = tallyPlaces(form, values);
  return form.fields.map((field, at) => {
    const offered = candidatesOf(field, letter);
    const common = cues ? onlyCues(offered, terms, (term) => cues[term * form.fields.length + at] === 1) : offered;
    const candidates = rare?.[places[at] ?? -1] === 1 ? withoutWords(offered) : common;
    return {
      ...scorable(candidates, terms),
      rowWeight: weight,
      firstWord: candidates.firstWord,
      right: placesOfValue(field, candidates, values[at] ?? null),
    };
  });
}

const negligibleSlope = 1e-6;

/** Adds up the losses and gradients of rows as integers, so that the total does not depend on how the rows are divided among sites. */
export class FieldSums {
  readonly losses: Float64Array;
  readonly gradient: Float64Array;
  readonly #weights: readonly FieldWeights[];
  readonly #units: number;
  /** One row's gradient before rounding. It is all zeros between rows. */
  readonly #row: Float64Array;

  /** @param units Gradients are multiplied by this before they are rounded. */
  constructor(weights: readonly FieldWeights[], units: number) {
    const { length } = expectDefined(weights[0], 'weights').matrix;
    [this.#weights, this.#units] = [weights, units];
    [this.losses, this.gradient, this.#row] = [
      new Float64Array(weights.length),
      new Float64Array(length),
      new Float64Array(length),
    ];
  }

  add(fields: readonly WeightedField[]): void {
    for (const [at, field] of fields.entries())
      if (field.right.length > 0)
        this.losses[at] =
          (this.losses[at] ?? 0) + toWide(this.#addField(field, expectDefined(this.#weights[at], 'weights')));
  }

  #addField(field: WeightedField, weights: FieldWeights): number {
    const { groups, candidates, columns: own, right, rowWeight } = field;
    const { width, first, columns } = weights;
    const slopes = probabilitiesOf(field, weights);
    const loss = lossOf(slopes, right);
    for (const at of right) slopes[at] = (slopes[at] ?? 0) * (1 - Math.exp(loss));
    const ofGroups = new Float64Array(groups.ends.length * columns);
    for (let candidate = 0, at = 0; candidate < own.length; candidate++)
      for (const end = candidates.ends[candidate] ?? 0; at < end; at++) {
        const place = (candidates.items[at] ?? 0) * columns + (own[candidate] ?? 0);
        ofGroups[place] = (ofGroups[place] ?? 0) + (slopes[candidate] ?? 0);
      }
    const [row, bias] = [this.#row, this.#row.length - width + first];
    const touched = [bias];
    row[bias] = slopes[own.length] ?? 0;
    for (let place = 0; place < ofGroups.length; place++) {
      const slope = ofGroups[place] ?? 0;
      if (Math.abs(slope) < negligibleSlope) continue;
      const group = Math.floor(place / columns);
      for (let at = group === 0 ? 0 : (groups.ends[group - 1] ?? 0); at < (groups.ends[group] ?? 0); at++) {
        const weight = (groups.items[at] ?? 0) * width + first + (place % columns);
        if (row[weight] === 0) touched.push(weight);
        row[weight] = (row[weight] ?? 0) + slope;
      }
    }
    for (const weight of touched) {
      this.gradient[weight] = (this.gradient[weight] ?? 0) + Math.round((row[weight] ?? 0) * this.#units * rowWeight);
      row[weight] = 0;
    }
    return loss * rowWeight;
  }
}
