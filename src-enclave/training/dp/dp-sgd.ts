// One step of training in which no person counts for more than a bounded part, under noise that hides it (Abadi et al. 2016,
// arXiv 1607.00133). Who takes part is drawn anew for each step, each person independently of the others: the accountants of
// src-enclave/privacy count on it.

import { expectDefined } from '../../base/expect.ts';
import { sha256Hex } from '../../base/digest.ts';
import { bytesOf } from '../../model/weights/float-buffer.ts';
import { addNoise, secretDraws } from '../../privacy/noise.ts';
import { fittingTexts, longestOf } from '../generation/answer-memory.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { ModelSession } from '../model-session.ts';

export type PersonalPrivacy = {
  /** Deviation of the noise as a multiple of `mostLength`. */
  readonly noiseMultiplier: number;
  readonly sampleRate: number;
  readonly steps: number;
  readonly mostLength: number;
  /** Secret, see noise.ts. */
  readonly key: Uint8Array;
};

type StepGradients = { readonly gradients: Float32Array; readonly loss: number; readonly tokens: number };

/** Of each person in one step; more would make the step long, and change little. */
const mostTexts = 4;

/** Places of texts by person; a text without one is a person by itself. */
export function textsByPerson(texts: readonly Pick<EncodedText, 'person'>[]): readonly (readonly number[])[] {
  const people = new Map<string | number, number[]>();
  for (const [place, { person }] of texts.entries()) {
    const key = person ?? place;
    const own = people.get(key);
    if (own) own.push(place);
    else people.set(key, [place]);
  }
  return [...people.values()];
}

/** Groups of people whose texts fit into one call of the engine, those with short texts together. */
function groupsOf(
  people: readonly (readonly EncodedText[])[],
  atOnce: (tokens: number) => number,
): readonly (readonly (readonly EncodedText[])[])[] {
  const groups: (readonly EncodedText[])[][] = [];
  let taken = Infinity;
  for (const texts of people.toSorted((a, b) => longestOf(a) - longestOf(b))) {
    if (taken + texts.length > atOnce(longestOf(texts))) {
      groups.push([]);
      taken = 0;
    }
    groups.at(-1)?.push(texts);
    taken += texts.length;
  }
  return groups;
}

export class PersonalGradients {
  readonly #texts: readonly EncodedText[];
  readonly #people: readonly (readonly number[])[];
  readonly #privacy: PersonalPrivacy;
  readonly #sum: Float32Array;

  constructor(texts: readonly EncodedText[], privacy: PersonalPrivacy, parameters: number) {
    this.#texts = texts;
    this.#people = textsByPerson(texts);
    this.#privacy = privacy;
    this.#sum = new Float32Array(parameters);
  }

  /**
   * The noisy mean gradient at these parameters, valid until the next call; the loss is the mean over who took part, without noise.
   * @param name Of this step among all that are drawn with the key.
   */
  async of(
    session: ModelSession,
    name: string,
    parameters: Float32Array,
    { batchSize, dropout }: { readonly batchSize: number; readonly dropout: { seed: number; step: number } },
    signal?: AbortSignal,
  ): Promise<StepGradients> {
    const { key, sampleRate, noiseMultiplier, mostLength } = this.#privacy;
    const sum = this.#sum.fill(0);
    const chosen = this.#choose(name, Math.min(mostTexts, batchSize));
    let [loss, tokens] = [0, 0];
    const atOnce = (length: number): number => Math.min(batchSize, fittingTexts(session.definition, length));
    for (const [part, group] of groupsOf(chosen, atOnce).entries()) {
      const texts = group.flat();
      const result = await session.stepByPerson(
        texts,
        group.flatMap((own, person) => own.map(() => person)),
        { batchSize: Math.max(texts.length, atOnce(longestOf(texts))), mostLength },
        parameters,
        { ...dropout, step: dropout.step + part },
        signal,
      );
      for (let i = 0; i < sum.length; i++) sum[i] = (sum[i] ?? 0) + (result.gradients[i] ?? 0);
      loss += result.loss;
      tokens += result.tokens;
    }
    // Another sum gets other noise, whatever made it another: the difference of two answers then tells nothing.
    const { normal } = secretDraws(key, `noise ${name} ${sha256Hex(bytesOf(sum))}`);
    addNoise(sum, { deviation: noiseMultiplier * mostLength, people: sampleRate * this.#people.length }, normal);
    return { gradients: sum, loss: chosen.length === 0 ? 0 : loss / chosen.length, tokens };
  }

  #choose(name: string, most: number): readonly (readonly EncodedText[])[] {
    const { uniform } = secretDraws(this.#privacy.key, `people ${name}`);
    const chosen: EncodedText[][] = [];
    for (const places of this.#people) {
      if (uniform() >= this.#privacy.sampleRate) continue;
      const left = [...places];
      const own: EncodedText[] = [];
      while (own.length < most && left.length > 0) {
        const [place] = left.splice(Math.floor(uniform() * left.length), 1);
        own.push(expectDefined(this.#texts[expectDefined(place, 'place')], 'text'));
      }
      chosen.push(own);
    }
    return chosen;
  }
}
