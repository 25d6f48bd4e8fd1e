// Assigns rows to cross-validation folds. The folds are stratified by label, and all rows of a person are in the same fold.

import { expectDefined } from '../../../common/base/expect.ts';
import { createRandom } from '../../../common/base/random.ts';
import type { EncodedText } from '../batching/encode.ts';
import { textsByPerson } from '../dp/dp-sgd.ts';
import { countLabels } from '../collapse-detection.ts';
import { classOf } from '../../model/objectives/objective.ts';

type Dealt = Pick<EncodedText, 'target' | 'person'>;

/** Returns the fold of each text, counted from 0. */
export function foldsOf(texts: readonly Dealt[], folds: number, seed = 0): readonly number[] {
  const counts = countLabels(texts, texts.reduce((most, text) => Math.max(most, classOf(text)), 0) + 1);
  const rarest = (places: readonly number[]): number =>
    places
      .map((place) => classOf(expectDefined(texts[place], 'text')))
      .reduce((rare, label) => ((counts[label] ?? 0) < (counts[rare] ?? 0) ? label : rare));
  const people = createRandom(seed, 'folds')
    .shuffle([...textsByPerson(texts)])
    .map((places) => ({ places, label: rarest(places) }))
    .toSorted((a, b) => a.label - b.label);
  const dealt = texts.map(() => 0);
  for (const [turn, { places }] of people.entries()) for (const place of places) dealt[place] = turn % folds;
  return dealt;
}

const innerFolds = 5;

/** Returns, for each text, the logits of a model that was fitted without its fold. */
export async function outOfFold<Text extends Dealt>(
  texts: readonly Text[],
  fit: (rest: readonly Text[]) => Promise<(text: Text) => Float64Array>,
): Promise<readonly Float64Array[]> {
  const folds = foldsOf(texts, innerFolds);
  const logits: Float64Array[] = texts.map(() => new Float64Array());
  for (const fold of new Set(folds)) {
    const logitsOf = await fit(texts.filter((_, place) => folds[place] !== fold));
    for (const [place, text] of texts.entries()) if (folds[place] === fold) logits[place] = logitsOf(text);
  }
  return logits;
}
