// Computes the gradient of one DP-SGD step (Abadi et al. 2016, arXiv 1607.00133): each person's gradient is clipped, and Gaussian noise is
// added to the sum. People are sampled independently for each step (Poisson sampling), as the accountants in src-enclave/security/privacy assume.

import { expectDefined } from '../../../common/base/expect.ts';
import { sha256Hex } from '../../../common/base/digest.ts';
import { bytesOf } from '../../model/weights/float-buffer.ts';
import { addNoise, secretDraws } from '../../../security/privacy/noise.ts';
import type { DpSchedule } from '../../../common/schemas/dp/dp-plan.ts';
import { clearLabel } from '../../../common/schemas/dp/fixed-label.ts';
import { fittingTexts, longestOf } from '../batching/step-memory.ts';
import type { EncodedText } from '../batching/encode.ts';
import { addScaled } from '../batching/window-steps.ts';
import { FrozenModel, isLinearProbe } from '../head-first/frozen-model.ts';
import type { ModelSession } from '../model-session.ts';

type Sampling = Omit<DpSchedule, 'steps'> & {
  /** The secret key for sampling and noise (privacy/noise.ts). */
  readonly key: Uint8Array;
};

export type DpSgdOptions = Sampling & {
  /** The noise's standard deviation as a multiple of `clipNorm`. */
  readonly noiseMultiplier: number;
  readonly steps: number;
};

/** The result before noise is added. None of its fields is differentially private. */
type ClippedSum = {
  /** The sum of the clipped gradients. The buffer is valid until the next call. */
  readonly sum: Float32Array;
  readonly people: number;
  /** The loss, summed over people. */
  readonly loss: number;
  readonly tokens: number;
};

type StepGradients = { readonly gradients: Float32Array; readonly loss: number; readonly tokens: number };

/** The texts of each person. */
type People = readonly (readonly EncodedText[])[];

const textsAtOnce = 16;

/** The maximum number of texts per person in one step. More would slow the step down and change little. */
const maxTextsPerPerson = 4;

/** Groups the indices of the texts by person. A text without a person counts as a person of its own. */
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

/** Groups people so that each group's texts fit into one engine call. People with texts of similar length are grouped together. */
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
 * Computes the sum of clipped gradients over a Poisson sample of people. Adding one person changes it by at most `clipNorm`. Dropout is
 * disabled to keep this bound, because its masks depend on a text's position in the batch.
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

  /** @param name Identifies this step among all steps that are sampled with the same key. */
  async of(session: ModelSession, name: string, parameters: Float32Array, signal?: AbortSignal): Promise<ClippedSum> {
    if (this.#sum.length !== parameters.length) this.#sum = new Float32Array(parameters.length);
    const sum = this.#sum.fill(0);
    const chosen = this.#choose(name);
    const loss = isLinearProbe(session.definition)
      ? await this.#addOfHead(session, chosen, parameters, signal)
      : await this.#addOfAdapter(session, chosen, parameters, signal);
    return { sum, people: chosen.length, loss, tokens: chosen.flat().reduce((all, { ids }) => all + ids.length, 0) };
  }

  /**
   * Adds the gradients of a linear probe. All texts are encoded once, at the first step, so that encoding time does not reveal who was
   * sampled.
   */
  async #addOfHead(session: ModelSession, people: People, parameters: Float32Array, signal?: AbortSignal) {
    if (this.#frozen?.session !== session) this.#frozen = new FrozenModel(session, parameters);
    await this.#frozen.read(this.#texts, { signal });
    return this.#frozen.addClippedGradients(people, this.#sampling, parameters, this.#sum);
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
      while (own.length < maxTextsPerPerson && left.length > 0) {
        const [place] = left.splice(Math.floor(uniform() * left.length), 1);
        own.push(expectDefined(this.#texts[expectDefined(place, 'place')], 'text'));
      }
      chosen.push(own);
    }
    return chosen;
  }
}

/** Computes DP-SGD gradients for a single party that adds all the noise itself. */
export class DpSgdGradients {
  readonly #sums: ClippedSums;
  readonly #privacy: DpSgdOptions;

  constructor(texts: readonly EncodedText[], privacy: DpSgdOptions) {
    this.#sums = new ClippedSums(texts, privacy);
    this.#privacy = privacy;
  }

  /**
   * Returns the noisy mean gradient at these parameters, valid until the next call. The loss is the mean over the sampled people, and has
   * no noise.
   */
  async of(...asked: Parameters<ClippedSums['of']>): Promise<StepGradients> {
    const { key, noiseMultiplier, clipNorm, fixedLabel } = this.#privacy;
    const { sum, people, loss, tokens } = await this.#sums.of(...asked);
    // The noise is derived from the secret key, the step's name and a hash of the sum. If a repeated step gives a different sum, it gets
    // independent noise, so subtracting the two results does not cancel the noise.
    const { normal } = secretDraws(key, `noise ${asked[1]} ${sha256Hex(bytesOf(sum))}`);
    addNoise(sum, { deviation: noiseMultiplier * clipNorm, people: this.#sums.expectedPeople }, normal);
    clearLabel(sum, fixedLabel);
    return { gradients: sum, loss: people === 0 ? 0 : loss / people, tokens };
  }
}
