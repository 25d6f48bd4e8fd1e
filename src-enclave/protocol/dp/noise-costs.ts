// What noise has cost in accuracy where it was measured (tests/bench/private-accuracy.ts, docs/privacy.md): said before a run starts.

type Measured = {
  readonly people: number;
  readonly answers: number;
  readonly costs: readonly (readonly [epsilon: number, cost: number])[];
};

const measured: readonly Measured[] = [
  {
    people: 3000,
    answers: 2,
    costs: [
      [8, 0.01],
      [3, 0.019],
      [1, 0.036],
    ],
  },
  {
    people: 716,
    answers: 24,
    costs: [
      [8, 0.2],
      [3, 0.259],
      [1, 0.491],
    ],
  },
];

/** The one whose logarithm is nearest. */
function nearest<Item>(items: readonly Item[], valueOf: (item: Item) => number, wanted: number): Item | undefined {
  const distance = (item: Item): number => Math.abs(Math.log(valueOf(item) / wanted));
  return items.toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Of measured noise: the data that it was measured on, its ε, and the share of answers that were right without it and wrong with it. */
export type NoiseCost = {
  readonly people: number;
  readonly answers: number;
  readonly epsilon: number;
  readonly cost: number;
};

/**
 * On the data that was most like this.
 * @param answers Labels of the task; 0 where text is written, which nobody has measured: null.
 */
export function noiseCostOf(epsilon: number, people: number, answers: number): NoiseCost | null {
  const like = answers === 0 ? undefined : nearest(measured, (one) => one.people / one.answers, people / answers);
  const found = like && nearest(like.costs, ([value]) => value, epsilon);
  if (like === undefined || found === undefined) return null;
  return { people: like.people, answers: like.answers, epsilon: found[0], cost: found[1] };
}
