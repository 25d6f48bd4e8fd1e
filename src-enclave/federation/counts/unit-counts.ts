// The sums that make the hospital and the patient the units of analysis (docs/results.md#read-a-studys-results). Each hospital computes its
// own exact AUROC and design effects, and sends them multiplied by a weight, so that the totals give their weighted means.

import { roundUp } from '../../common/base/round-up.ts';
import { meanOf } from '../../common/base/sums.ts';
import { aurocInterval, effectiveRows } from '../../common/schemas/results/auroc.ts';
import { caseFigures } from '../../common/schemas/results/case-figures.ts';
import { differenceBetween, intervalOf, type Estimate } from '../../common/schemas/results/confidence-intervals.ts';
import { isSmallCount, minShownCount } from '../../common/schemas/study/count-terms.ts';
import type { Figures } from '../../common/schemas/study/counts.ts';
import { labelsOf, type Targeted } from '../../ml/model/objectives/objective.ts';
import { designEffectOf, rowsByPatient, type OfPerson } from '../../ml/training/evaluation/clustering.ts';
import { isRightFor, type Judgement } from '../../ml/training/evaluation/evaluation.ts';
import { correlationOf, rankingOf, type Ranking } from '../../ml/training/evaluation/ranking.ts';

/**
 * `leaked` leaves out a small count, which `fewLeaked` marks instead. `unchecked` and `withoutIds` count hospitals. The names of sets of
 * rows stand for their number times their design effect minus 1, which is zero unless patients have several rows.
 */
const names = [
  'patients',
  'withoutIds',
  'leaked',
  'fewLeaked',
  'unchecked',
  'allRows',
  'trueFirst',
  'trueSecond',
  'saidFirst',
  'saidSecond',
  'varianceRatio',
  'variance',
  'differenceVariance',
] as const;
type Name = (typeof names)[number];

/** A number takes four digits of 18 bits, the first of which is its fraction. The digits of 10,000 hospitals add up without overflow. */
const [digits, base] = [4, 2 ** 18];

/** The named sums are followed by two for each scored label: the weight, and the AUROC times that weight. */
export const unitCountsLength = (scoredLabels: number): number => digits * (names.length + 2 * scoredLabels);

const toDigits = (value: number): number[] =>
  Array.from({ length: digits }, (_, place) => Math.floor(Math.round(value * base) / base ** place) % base);

const numberAt = (words: Uint32Array, at: number): number =>
  words.subarray(digits * at, digits * (at + 1)).reduce((total, word, place) => total + word * base ** (place - 1), 0);

/** The weight is the number of pairs. Both counts are rounded up first, so that a small one cannot be derived from the totals. */
const weightOf = ({ cases, others }: Ranking): number => roundUp(cases, minShownCount) * roundUp(others, minShownCount);

/** An exact fraction would reveal its denominator. */
const coarse = (value: number): number => Number(value.toPrecision(2));

export type UnitRows = {
  readonly texts: readonly (Targeted & OfPerson)[];
  /** The number of test rows that were left out because they overlap with training rows. Absent if that was not checked. */
  readonly leakedRows?: number | undefined;
};
type Predicted = Pick<Judgement, 'said' | 'probabilities'>;

/**
 * Returns the rows that one label would have if its patients were the harmonic mean of their range (1 to 5, 6 to 10 and so on), so that a
 * variance does not reveal their exact number.
 */
function unrevealing(ranking: Ranking, label: 'cases' | 'others'): number {
  const patients = ranking.patients[label];
  const inverses = Array.from({ length: minShownCount }, (_, less) => 1 / (roundUp(patients, minShownCount) - less));
  return ranking[label] / patients / meanOf(inverses);
}

/** Variances are in units of AUROC · (1 − AUROC). */
function variancesOf(own: Ranking, main: Ranking): Partial<Record<Name, number>> {
  const [first = 0, second = 0] = [own, main].map(
    (one) =>
      weightOf(one) ** 2 *
      coarse(one.varianceRatio / effectiveRows(one.value, unrevealing(one, 'cases'), unrevealing(one, 'others'))),
  );
  return {
    varianceRatio: weightOf(own) * coarse(own.varianceRatio),
    variance: first,
    differenceVariance: Math.max(0, first + second - 2 * coarse(correlationOf(own, main)) * Math.sqrt(first * second)),
  };
}

function designEffectsOf({ texts }: UnitRows, { said }: Predicted, isBinary: boolean): Partial<Record<Name, number>> {
  const rows = texts.map((text, row) => ({
    person: text.person,
    truth: labelsOf(text)[0],
    given: said[row],
    isRight: isRightFor(text, said[row]),
  }));
  const excess = (some: Readonly<typeof rows>): number =>
    Math.round(some.length * (designEffectOf(some, ({ isRight }) => Number(isRight)) - 1));
  const where = (side: 'truth' | 'given', label: number): number => excess(rows.filter((row) => row[side] === label));
  return {
    ...(said.length > 0 && { allRows: excess(rows) }),
    ...(isBinary && {
      trueFirst: where('truth', 0),
      trueSecond: where('truth', 1),
      saidFirst: where('given', 0),
      saidSecond: where('given', 1),
    }),
  };
}

/**
 * Encodes one model's sums.
 * @param scored The labels that have an AUROC, with null in place of a suppressed one.
 * @param main The predictions of the study's model, with which this one is compared.
 */
export function unitCounts(
  rows: UnitRows,
  { scored, isBinary }: { readonly scored: readonly (number | null)[]; readonly isBinary: boolean },
  own: Predicted,
  main: Predicted,
): number[] {
  const { texts, leakedRows } = rows;
  const rank = ({ probabilities }: Predicted, label: number | null) =>
    label === null
      ? null
      : rankingOf(
          texts.map((text, row) => ({
            person: text.person,
            score: probabilities[row]?.[label] ?? 0,
            isCase: labelsOf(text).includes(label),
          })),
        );
  const rankings = scored.map((label) => rank(own, label));
  const [[first], ofMain] = [rankings, isBinary && rank(main, 1)];
  const sums: Partial<Record<Name, number>> = {
    patients: Math.max(minShownCount, rowsByPatient(texts).length),
    withoutIds: Number(texts.every(({ person }) => person === undefined)),
    ...(leakedRows === undefined
      ? { unchecked: 1 }
      : isSmallCount(leakedRows)
        ? { fewLeaked: 1 }
        : { leaked: leakedRows }),
    ...designEffectsOf(rows, own, isBinary),
    ...(first && ofMain && variancesOf(first, ofMain)),
  };
  const areas = rankings.flatMap((one) =>
    one ? [weightOf(one), Math.round(2 * weightOf(one) * one.value) / 2] : [0, 0],
  );
  return [...names.map((name) => sums[name] ?? 0), ...areas].flatMap(toDigits);
}

function read(words: Uint32Array) {
  const areas = Array.from({ length: (words.length / digits - names.length) / 2 }, (_, label) => {
    const weight = numberAt(words, names.length + 2 * label);
    return { weight, value: Math.min(1, numberAt(words, names.length + 2 * label + 1) / weight) };
  });
  return {
    sum: (name: Name): number => numberAt(words, names.indexOf(name)),
    areas: areas.filter(({ weight }) => weight > 0),
  };
}
type Totals = ReturnType<typeof read>;

function estimateOf({ sum, areas: [area] }: Totals): Estimate | null {
  if (area === undefined || sum('variance') === 0) return null;
  return { value: area.value, ...intervalOf({ share: area.value, examples: area.weight ** 2 / sum('variance') }) };
}

function withinHospitals(own: Totals, main: Totals | null): Pick<Figures, 'withinHospitals'> {
  if (own.areas.length === 0) return {};
  const auroc = meanOf(own.areas.map(({ value }) => value));
  const [estimate, ofMain] = [estimateOf(own), main && estimateOf(main)];
  if (estimate === null) return { withinHospitals: { auroc } };
  const [first, second] = [own.sum('variance'), main?.sum('variance') ?? 0];
  const correlation = (first + second - own.sum('differenceVariance')) / (2 * Math.sqrt(first * second));
  const interval = { low: estimate.low, high: estimate.high };
  return {
    withinHospitals: { auroc, interval, ...(ofMain && { lead: differenceBetween(ofMain, estimate, correlation) }) },
  };
}

function binaryFigures({ auroc, finding, byLabel }: Figures, { sum, areas: [area] }: Totals): Partial<Figures> {
  if (finding === undefined) return {};
  const { cases, others, found, falseAlarms } = finding;
  const [positive, negative] =
    finding.label === byLabel?.[0]?.label ? (['First', 'Second'] as const) : (['Second', 'First'] as const);
  const effect = (name: Name, rows: number): number => 1 + sum(name) / Math.max(1, rows);
  const designEffects = {
    sensitivity: effect(`true${positive}`, cases),
    specificity: effect(`true${negative}`, others),
    ppv: effect(`said${positive}`, found + falseAlarms),
    npv: effect(`said${negative}`, cases + others - found - falseAlarms),
  };
  const ratio = area ? sum('varianceRatio') / area.weight : designEffects.sensitivity;
  return {
    ...(Object.values(designEffects).some((one) => one > 1) && { finding: caseFigures({ ...finding, designEffects }) }),
    ...(typeof auroc === 'number' && { aurocInterval: aurocInterval(auroc, cases, others, ratio) }),
  };
}

/**
 * Completes a model's pooled figures from the totals.
 * @param ofMain The totals of the study's model, or null if these are its figures.
 * @param isSingle True for one hospital's sums. Its exact AUROC then replaces the one from grouped scores.
 */
export function withUnits(
  grouped: Figures,
  words: Uint32Array,
  ofMain: Uint32Array | null,
  isSingle: boolean,
): Figures {
  const totals = read(words);
  const { sum } = totals;
  const within = withinHospitals(totals, ofMain && read(ofMain));
  const figures =
    isSingle && typeof grouped.auroc === 'number'
      ? { ...grouped, auroc: within.withinHospitals?.auroc ?? null }
      : grouped;
  const designEffect = 1 + sum('allRows') / figures.examples;
  const leftOut = {
    min: sum('leaked') + sum('fewLeaked'),
    max: sum('leaked') + (minShownCount - 1) * sum('fewLeaked'),
    isChecked: sum('unchecked') === 0,
  };
  return {
    ...figures,
    ...(sum('withoutIds') === 0 && { patients: Math.min(figures.examples, Math.round(sum('patients'))) }),
    ...(designEffect > 1 && (figures.form ? { form: { ...figures.form, designEffect } } : { designEffect })),
    ...(ofMain === null && { leftOut }),
    ...binaryFigures(figures, totals),
    ...(!isSingle && within),
  };
}
