// Estimates the accuracy that differential privacy will cost, before a run starts or a study is agreed to. It interpolates between measured
// runs with and without DP-SGD (tests/bench/private-accuracy.ts). Runs are compared by their signal: the
// number of people in a sum divided by the noise multiplier of one Gaussian mechanism with the same ε, so twice as many people tolerate
// twice the noise.

import type { modeOf, RunPlan } from '../results/run-plan.ts';
import type { Recipe } from '../recipe.ts';
import { minShownCount } from '../study/count-terms.ts';
import { hasPair, specOf, type Task, labelsWholeTexts, hasTwoClasses } from '../tasks/index.ts';
import { sentence, type Sentence } from '../../i18n/sentence.ts';
import { maxDenseLabels } from '../../wire/linear-sums.ts';
import { fallbackDelta } from './dp-plan.ts';
import { gaussianNoise } from './gaussian-noise.ts';

const measuredEpsilons = [1, 3, 8];

/**
 * The accuracies in per cent on adverse drug effects, CodiEsp cancer, Symptom2Disease and RQE. `plain` is one run without differential
 * privacy, and `noisy` has the means of three runs at each of `measuredEpsilons`.
 */
const measured = [
  { isPair: false, labels: 2, people: 1000, commonest: 60, plain: 83, noisy: [68.8, 71.3, 73.7] },
  { isPair: false, labels: 2, people: 500, commonest: 73.8, plain: 90.4, noisy: [73.1, 79.6, 81.3] },
  { isPair: false, labels: 24, people: 698, commonest: 4.3, plain: 96.5, noisy: [45.5, 73.7, 84] },
  { isPair: true, labels: 2, people: 800, commonest: 54.1, plain: 98.8, noisy: [72.5, 80.3, 81.8] },
] as const;

/** The minimum useful signal. Below it, runs ended near the majority-class baseline or lost half of their accuracy. */
const minSignal = 200;
/**
 * The minimum signal for one label: the number of people who have it, times `signalOf`. Below it, the measured binary tasks
 * found few or no positives.
 */
const minPositiveSignal = 50;

export type NoisyRun = {
  readonly epsilon: number;
  readonly task: Task;
  readonly labels: number;
  readonly adapter: string;
  /** True for a generative model with `--question`, which takes no descriptions and to which the measured costs do not apply. */
  readonly isAsked?: boolean;
  readonly mode: ReturnType<typeof modeOf>;
  readonly hospitals: number;
};

/**
 * Returns one person's signal-to-noise ratio: the inverse of the Gaussian noise multiplier for this ε, reduced if several hospitals add
 * noise.
 */
function signalOf({ epsilon, mode, hospitals }: NoisyRun): number {
  const factors = {
    central: 1,
    split: 1,
    // The shares make up the full noise even if one of them is missing (`noiseShare`), so each of two hospitals adds all of it.
    steps: Math.sqrt(hospitals / Math.max(1, hospitals - 1)),
    // Each hospital adds the full noise, which explains an exponent of 0.5. The rest stands for the accuracy lost to non-IID data.
    rounds: hospitals ** 0.85,
  };
  return 1 / (gaussianNoise(epsilon, fallbackDelta) * factors[mode]);
}

/**
 * Returns the accuracy loss in percentage points, interpolated in the logarithm of the signal. Above the largest measured signal, the loss
 * stays at the value measured there.
 */
function costOn({ people, commonest, plain, noisy }: (typeof measured)[number], signal: number): number {
  const places = measuredEpsilons.map((epsilon) => Math.log(people / gaussianNoise(epsilon, fallbackDelta)));
  const from = Math.log(signal) < (places[1] ?? 0) ? 0 : 1;
  const [left = 0, right = 1] = places.slice(from);
  const [low = 0, high = 0] = noisy.slice(from);
  const share = Math.min(1, (Math.log(signal) - left) / (right - left));
  return plain - Math.max(commonest, low + share * (high - low));
}

/**
 * Estimates the accuracy loss in percentage points from the most similar measured datasets. Returns null for a task or an adapter that was
 * not measured.
 */
export function noiseCost(run: NoisyRun, people: number): number | null {
  if (run.isAsked || run.adapter !== 'head' || specOf(run.task).target.kind !== 'class') return null;
  const alike = measured.filter(({ isPair }) => isPair === hasPair(run.task));
  const distance = ({ labels }: (typeof measured)[number]): number =>
    Math.abs(Math.log(labels / Math.max(2, run.labels)));
  const nearest = alike.filter((set) => distance(set) === Math.min(...alike.map(distance)));
  const signal = people * signalOf(run);
  return Math.round(nearest.reduce((sum, set) => sum + costOn(set, signal), 0) / nearest.length);
}

/** Returns the minimum number of people needed across all hospitals, to two significant digits. */
export function minPeopleNeeded(run: NoisyRun): number {
  return Number((minSignal / signalOf(run)).toPrecision(2));
}

/** Returns how many people each label needs in all hospitals together, or null if the task does not label whole texts. */
export function minPositives(run: NoisyRun): number | null {
  return labelsWholeTexts(run.task) ? Number((minPositiveSignal / signalOf(run)).toPrecision(2)) : null;
}

/** True if training can start from descriptions of the labels (`--meanings`). @param isPrivate True with differential privacy. */
export function acceptsDescriptions(
  { task, adapter, labels, isAsked }: Pick<NoisyRun, 'task' | 'adapter' | 'labels' | 'isAsked'>,
  isPrivate = true,
): boolean {
  return (
    !isAsked &&
    (isPrivate ? adapter === 'head' : labels <= maxDenseLabels) &&
    specOf(task).input === 'text' &&
    labelsWholeTexts(task)
  );
}

type LabelCount = {
  readonly label: string;
  /** Null if the count is too small for a study to show. */
  readonly positives: number | null;
};

/**
 * Returns a warning about the rarest label, or null if every label has enough positives for this noise. A rare label without a
 * description is named before one that has a description.
 */
export function rareLabelNote(run: NoisyRun, counts: readonly LabelCount[], describedLabels: readonly string[] = []) {
  const needed = minPositives(run) ?? 0;
  const rare = counts
    .filter(({ positives }) => (positives ?? 0) < needed)
    .toSorted((a, b) => (a.positives ?? 0) - (b.positives ?? 0));
  // With two classes, a description of either one is enough to separate them.
  const isBinary = hasTwoClasses({ task: run.task, labels: counts });
  const isDescribed = ({ label }: LabelCount): boolean =>
    isBinary ? describedLabels.length > 0 : describedLabels.includes(label);
  const named = rare.find((count) => !isDescribed(count)) ?? rare[0];
  if (named === undefined) return null;
  const args = { label: named.label, positives: named.positives ?? `< ${minShownCount}`, needed, epsilon: run.epsilon };
  if (isDescribed(named)) return { code: 'positives-few-described', args } as const;
  return { code: acceptsDescriptions(run) ? 'positives-few-undescribed' : 'positives-few', args } as const;
}

/**
 * Returns a sentence on the expected accuracy loss.
 * @param people The number of people, or null if it is unknown. The sentence then gives the loss for two sizes that are large enough.
 */
export function costSentence(run: NoisyRun, people: number | null): Sentence {
  const few = people ?? 2 * minPeopleNeeded(run);
  const [points, fewer] = [noiseCost(run, few), noiseCost(run, 5 * few)];
  if (points === null) return sentence('noise.notMeasured');
  return people === null
    ? sentence('noise.costBySize', { few, points, many: 5 * few, fewer })
    : sentence('noise.cost', { people, points });
}

/** Returns a sentence on how many people are needed, or null if their number is known and large enough. */
export function sizeSentence(run: NoisyRun, people: number | null): Sentence | null {
  const args = { fewest: minPeopleNeeded(run), epsilon: run.epsilon, people };
  if (people === null) {
    const positives = minPositives(run);
    return sentence(positives === null ? 'noise.needs' : 'noise.needsPositives', { ...args, positives });
  }
  return people < args.fewest ? sentence('noise.tooFew', args) : null;
}

type Trained = Pick<Recipe, 'task' | 'labels' | 'adapter' | 'question'> & {
  readonly federation?: { readonly mode: NoisyRun['mode'] } | null | undefined;
};

/** Returns the settings for these estimates, as far as a recipe determines them. */
export const noisyRecipe = (recipe: Trained, hospitals: number): Omit<NoisyRun, 'epsilon'> => ({
  task: recipe.task,
  labels: recipe.labels.length,
  adapter: recipe.adapter,
  isAsked: recipe.question !== undefined,
  mode: recipe.federation?.mode ?? 'central',
  hospitals,
});

/** Returns a plan's noise settings and its total number of people, or null if it does not use differential privacy. */
export function plannedNoise({ privacy, recipe }: RunPlan): [run: NoisyRun, people: number] | null {
  if (privacy === undefined) return null;
  const parties = Object.values(privacy.parties);
  return [
    { ...noisyRecipe(recipe, parties.length), epsilon: privacy.epsilon },
    parties.reduce((sum, { people }) => sum + people, 0),
  ];
}
