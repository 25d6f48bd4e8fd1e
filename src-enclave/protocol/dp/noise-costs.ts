// What noise is going to cost in accuracy, said before a run starts or a study is agreed to. It is read off runs of the recipe under
// noise beside `train` without any (tests/bench/private-accuracy.ts; docs/privacy.md has the table), by their signal: the people in a
// sum, over the deviation of one Gaussian noise with the same ε. Twice the people so bear twice the noise.

import type { RunPlan } from '../results/run-events.ts';
import { smallestCount } from '../study/count-terms.ts';
import { hasLabelSets, hasPair, specOf, type Task } from '../tasks/index.ts';
import { sentence, type Sentence } from '../words/sentence.ts';
import { usualDelta } from './dp-plan.ts';
import { gaussianNoise } from './gaussian-noise.ts';

const measuredEpsilons = [1, 3, 8];

/** Accuracy in %; `noisy` at each of the ε above. */
const measured = [
  { isPair: false, labels: 2, people: 1000, commonest: 60, plain: 81.1, noisy: [68.8, 73.3, 74.7] },
  { isPair: false, labels: 2, people: 500, commonest: 73.8, plain: 90, noisy: [75.5, 82.7, 82.7] },
  { isPair: false, labels: 24, people: 698, commonest: 4.3, plain: 96.8, noisy: [44.7, 75.8, 84] },
  { isPair: true, labels: 2, people: 800, commonest: 54.1, plain: 98.2, noisy: [73, 80.3, 82.1] },
] as const;

/** Below it, runs ended near the commonest answer, or lost half of their accuracy. */
const leastSignal = 200;
/** The same limit for the people who have one label. Below it, the binary tasks of docs/privacy.md found few cases or none. */
const minPositiveSignal = 50;

export type NoisyRun = {
  readonly epsilon: number;
  readonly task: Task;
  readonly labels: number;
  readonly adapter: string;
  /** Who adds the noise: one for all, each hospital a share of it, or each all of it. */
  readonly noise: 'once' | 'shares' | 'each';
  readonly hospitals: number;
};

/** Of one person. */
function signalOf({ epsilon, noise, hospitals }: NoisyRun): number {
  // In rounds the root of the hospitals is the noise's; the rest is what unlike hospitals lose there.
  const factors = { once: 1, shares: Math.sqrt(hospitals / Math.max(1, hospitals - 1)), each: hospitals ** 0.85 };
  return 1 / (gaussianNoise(epsilon, usualDelta) * factors[noise]);
}

/** In points, between the measured ones along the logarithm of the signal; no less than with the most that was measured. */
function costOn({ people, commonest, plain, noisy }: (typeof measured)[number], signal: number): number {
  const places = measuredEpsilons.map((epsilon) => Math.log(people / gaussianNoise(epsilon, usualDelta)));
  const from = Math.log(signal) < (places[1] ?? 0) ? 0 : 1;
  const [left = 0, right = 1] = places.slice(from);
  const [low = 0, high = 0] = noisy.slice(from);
  const share = Math.min(1, (Math.log(signal) - left) / (right - left));
  return plain - Math.max(commonest, low + share * (high - low));
}

/** Points of accuracy, by the measured sets that are most alike; null for a task or an adapter that was not measured. */
export function noiseCost(run: NoisyRun, people: number): number | null {
  if (run.adapter !== 'head' || specOf(run.task).target.kind !== 'class') return null;
  const alike = measured.filter(({ isPair }) => isPair === hasPair(run.task));
  const distance = ({ labels }: (typeof measured)[number]): number =>
    Math.abs(Math.log(labels / Math.max(2, run.labels)));
  const nearest = alike.filter((set) => distance(set) === Math.min(...alike.map(distance)));
  const signal = people * signalOf(run);
  return Math.round(nearest.reduce((sum, set) => sum + costOn(set, signal), 0) / nearest.length);
}

/** In all hospitals together, to two digits. */
export function fewestPeople(run: NoisyRun): number {
  return Number((leastSignal / signalOf(run)).toPrecision(2));
}

const labelsWholeTexts = (task: Task): boolean => specOf(task).target.kind === 'class' || hasLabelSets(task);

/** Returns how many people each label needs in all hospitals together, or null if the task does not label whole texts. */
export function minPositives(run: NoisyRun): number | null {
  return labelsWholeTexts(run.task) ? Number((minPositiveSignal / signalOf(run)).toPrecision(2)) : null;
}

/** True if training with differential privacy can start from descriptions of the labels (`--meanings`). */
export function acceptsDescriptions({ task, adapter }: Pick<NoisyRun, 'task' | 'adapter'>): boolean {
  return adapter === 'head' && specOf(task).input === 'text' && labelsWholeTexts(task);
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
  // Of two classes, a description of either one separates both.
  const isBinary = !hasLabelSets(run.task) && counts.length === 2;
  const isDescribed = ({ label }: LabelCount): boolean =>
    isBinary ? describedLabels.length > 0 : describedLabels.includes(label);
  const named = rare.find((count) => !isDescribed(count)) ?? rare[0];
  if (named === undefined) return null;
  const args = { label: named.label, positives: named.positives ?? `< ${smallestCount}`, needed, epsilon: run.epsilon };
  if (isDescribed(named)) return { code: 'positives-few-described', args } as const;
  return { code: acceptsDescriptions(run) ? 'positives-few-undescribed' : 'positives-few', args } as const;
}

/** @param people Null where nobody knows yet: it is then said of two sizes that can learn. */
export function costSentence(run: NoisyRun, people: number | null): Sentence {
  const few = people ?? 2 * fewestPeople(run);
  const [points, fewer] = [noiseCost(run, few), noiseCost(run, 5 * few)];
  if (points === null) return sentence('noise.notMeasured');
  return people === null
    ? sentence('noise.costBySize', { few, points, many: 5 * few, fewer })
    : sentence('noise.cost', { people, points });
}

/** Null where the people are known, and enough. */
export function sizeSentence(run: NoisyRun, people: number | null): Sentence | null {
  const args = { fewest: fewestPeople(run), epsilon: run.epsilon, people };
  if (people === null) {
    const positives = minPositives(run);
    return sentence(positives === null ? 'noise.needs' : 'noise.needsPositives', { ...args, positives });
  }
  return people < args.fewest ? sentence('noise.tooFew', args) : null;
}

/** Null for a run without noise. */
export function plannedNoise({ privacy, data, adapter, federation }: RunPlan): [run: NoisyRun, people: number] | null {
  if (privacy === undefined) return null;
  const parties = Object.values(privacy.parties);
  const noise = parties.length <= 1 ? 'once' : federation?.together === 'steps' ? 'shares' : 'each';
  const { task, labels } = data;
  return [
    { epsilon: privacy.epsilon, task, labels: labels.length, adapter: adapter.kind, noise, hospitals: parties.length },
    parties.reduce((sum, { people }) => sum + people, 0),
  ];
}
