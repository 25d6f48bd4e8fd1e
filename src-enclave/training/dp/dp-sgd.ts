// One step of training in which no person counts for more than a bounded part, under noise that hides it (Abadi et al. 2016,
// arXiv 1607.00133). Who takes part is drawn anew for each step, each person independently of the others: the accountants of
// src-enclave/privacy count on it.

import { expectDefined } from '../../base/expect.ts';
import { sha256Hex } from '../../base/digest.ts';
import { bytesOf } from '../../model/weights/float-buffer.ts';
import { addNoise, secretDraws } from '../../privacy/noise.ts';
import { fittingTexts, longestOf } from '../batching/step-memory.ts';
import type { EncodedText } from '../batching/encode.ts';
import { addScaled } from '../batching/window-steps.ts';
import { FrozenModel, isLinearProbe } from '../head-first/frozen-model.ts';
import type { ModelSession } from '../model-session.ts';

type Sampling = {
  readonly sampleRate: number;
  readonly clipNorm: number;
  /** Secret, see noise.ts. */
  readonly key: Uint8Array;
};

export type DpSgdOptions = Sampling & {
  /** Deviation of the noise as a multiple of `clipNorm`. */
  readonly noiseMultiplier: number;
  readonly steps: number;
};

/** Nothing in it has noise. */
type ClippedSum = {
  /** Valid until the next call. */
  readonly sum: Float32Array;
  readonly people: number;
  /** Summed over people. */
  readonly loss: number;
  readonly tokens: number;
};

type StepGradients = { readonly gradients: Float32Array; readonly loss: number; readonly tokens: number };

/** The texts of each. */
type People = readonly (readonly EncodedText[])[];

const textsAtOnce = 16;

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
function groupsOf(people: People, atOnce: (texts: readonly EncodedText[]) => number): readonly People[] {
  const groups: (readonly EncodedText[])[][] = [];
  let taken = Infinity;
  for (const texts of people.toSorted((a, b) => longestOf(a) - longestOf(b))) {
    if (taken + texts.length > atOnce(texts)) {
      groups.push([]);
      taken = 0;
    }
    groups.at(-1)?.push(texts);
    taken += texts.length;
  }
  return groups;
}

/**
 * The sum of clipped gradients over a Poisson sample of people: one person more changes it by at most `clipNorm`. So there is no
 * dropout, whose masks go by a text's place in its batch.
 */
export class ClippedSums {
  readonly #texts: readonly EncodedText[];
  readonly #people: readonly (readonly number[])[];
  readonly #sampling: Sampling;
  #sum = new Float32Array();
  #frozen: FrozenModel | null = null;

  constructor(texts: readonly EncodedText[], sampling: Sampling) {
    this.#texts = texts;
    this.#people = textsByPerson(texts);
    this.#sampling = sampling;
  }

  get expectedPeople(): number {
    return this.#sampling.sampleRate * this.#people.length;
  }

  /** @param name Of this step among all that are drawn with the key. */
  async of(session: ModelSession, name: string, parameters: Float32Array, signal?: AbortSignal): Promise<ClippedSum> {
    if (this.#sum.length !== parameters.length) this.#sum = new Float32Array(parameters.length);
    const sum = this.#sum.fill(0);
    const chosen = this.#choose(name);
    const loss = isLinearProbe(session.definition)
      ? await this.#addOfHead(session, chosen, parameters, signal)
      : await this.#addOfAdapter(session, chosen, parameters, signal);
    return { sum, people: chosen.length, loss, tokens: chosen.flat().reduce((all, { ids }) => all + ids.length, 0) };
  }

  /** Each text is read once, and all of them at the first step: how long a step takes then says nothing of who was drawn. */
  async #addOfHead(session: ModelSession, people: People, parameters: Float32Array, signal?: AbortSignal) {
    if (this.#frozen?.session !== session) this.#frozen = new FrozenModel(session, parameters);
    await this.#frozen.read(this.#texts, { signal });
    return this.#frozen.addClippedGradients(people, this.#sampling.clipNorm, parameters, this.#sum);
  }

  async #addOfAdapter(session: ModelSession, people: People, parameters: Float32Array, signal?: AbortSignal) {
    const atOnce = (texts: readonly EncodedText[]): number =>
      Math.min(textsAtOnce, fittingTexts(session.definition, texts));
    let loss = 0;
    for (const group of groupsOf(people, atOnce)) {
      const texts = group.flat();
      const result = await session.stepByPerson(
        texts,
        group.flatMap((own, person) => own.map(() => person)),
        { batchSize: Math.max(texts.length, atOnce(texts)), clipNorm: this.#sampling.clipNorm },
        parameters,
        signal,
      );
      addScaled(this.#sum, result.gradients);
      loss += result.loss;
    }
    return loss;
  }

  #choose(name: string): People {
    const { uniform } = secretDraws(this.#sampling.key, `people ${name}`);
    const chosen: EncodedText[][] = [];
    for (const places of this.#people) {
      if (uniform() >= this.#sampling.sampleRate) continue;
      const left = [...places];
      const own: EncodedText[] = [];
      while (own.length < mostTexts && left.length > 0) {
        const [place] = left.splice(Math.floor(uniform() * left.length), 1);
        own.push(expectDefined(this.#texts[expectDefined(place, 'place')], 'text'));
      }
      chosen.push(own);
    }
    return chosen;
  }
}

/** Of whoever adds all the noise alone. */
export class DpSgdGradients {
  readonly #sums: ClippedSums;
  readonly #privacy: DpSgdOptions;

  constructor(texts: readonly EncodedText[], privacy: DpSgdOptions) {
    this.#sums = new ClippedSums(texts, privacy);
    this.#privacy = privacy;
  }

  /** The noisy mean gradient at these parameters, valid until the next call; the loss is the mean over who took part, without noise. */
  async of(...asked: Parameters<ClippedSums['of']>): Promise<StepGradients> {
    const { key, noiseMultiplier, clipNorm } = this.#privacy;
    const { sum, people, loss, tokens } = await this.#sums.of(...asked);
    // Another sum gets other noise, whatever made it another: the difference of two answers then tells nothing.
    const { normal } = secretDraws(key, `noise ${asked[1]} ${sha256Hex(bytesOf(sum))}`);
    addNoise(sum, { deviation: noiseMultiplier * clipNorm, people: this.#sums.expectedPeople }, normal);
    return { gradients: sum, loss: people === 0 ? 0 : loss / people, tokens };
  }
}
