// Encodes the results of models on one hospital's test set as integers whose sum over hospitals gives the results on the pooled test set.
// The layout depends only on the terms. For each model compared, it holds some sums, three counts per label, score histograms, the
// counts of any JSON fields and subgroups that the terms list, and the sums of unit-counts.ts and trivial-counts.ts.

import { sumBy } from '../../common/base/sums.ts';
import { labelsOf } from '../../ml/model/objectives/objective.ts';
import type { Metrics } from '../../common/schemas/results/metrics.ts';
import { isSmallCount, type Subgroups } from '../../common/schemas/study/count-terms.ts';
import { contenders, type Contender, countsLinearStage } from '../../common/schemas/study/counts.ts';
import { decodeTerms, type StudyRecipe, type StudyTerms } from '../../common/schemas/study/study.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import type { Judgement } from '../../ml/training/evaluation/evaluation.ts';
import { encodeFieldCounts, fieldCountsLength } from './field-counts.ts';
import type { Histogram } from '../../common/schemas/results/auroc.ts';
import { binOf, groupedScores } from './score-histogram.ts';
import { formCounts, formCountsLength, formFiguresOf } from './form-counts.ts';
import { subgroupCounts, subgroupCountsLength } from './subgroup-counts.ts';
import { generationMetricNames, trivialSums, trivialSumsLength } from './trivial-counts.ts';
import { unitCounts, unitCountsLength, type UnitRows } from './unit-counts.ts';
import { matchesByPatient } from '../../ml/training/evaluation/label-metrics.ts';

export type Counted = Pick<StudyRecipe, 'task' | 'labels' | 'form'> & {
  readonly jsonFields?: readonly string[] | undefined;
  readonly subgroups?: Subgroups | undefined;
  readonly hasLinearStage?: boolean;
  readonly countsUnits?: boolean | undefined;
  readonly trivialResponses?: boolean | undefined;
};

export const contendersOf = ({ hasLinearStage }: Counted): readonly Contender[] =>
  contenders.filter((name) => hasLinearStage === true || name !== 'linear');

/** Returns the parts of the terms that determine the layout. */
export function countedIn(terms: StudyTerms): Counted {
  const { task, labels, form } = terms.recipe;
  const { counts, linear } = decodeTerms(terms);
  return {
    task,
    labels,
    form,
    jsonFields: counts?.jsonFields,
    subgroups: counts?.subgroups,
    hasLinearStage: countsLinearStage(linear),
    countsUnits: counts?.countsUnits,
    trivialResponses: counts?.trivialResponses,
  };
}

/**
 * `rightSquared`, `rightByAll` and `allSquared` are sums over texts of right², right · all and all², where `right` counts correct
 * predictions and `all` is predicted plus true labels. They are needed for the variance of micro-F1.
 */
const sumNames = [
  'rows',
  'loss',
  'lossRows',
  'brier',
  'rightSquared',
  'rightByAll',
  'allSquared',
  'answers',
  ...generationMetricNames,
] as const;
type SumName = (typeof sumNames)[number];

/**
 * Each sum takes two 32-bit integers: its integer part, and its fraction in units of 2⁻¹⁸. The fractions of 10,000 hospitals add up without
 * overflow.
 */
const unitsInOne = 2 ** 18;
const wordsOfSum = (sum: number): number[] => [Math.floor(sum), Math.round((sum % 1) * unitsInOne)];
const [minBins, maxBins, binsInAll] = [64, 4096, 65_536];

function layoutOf(counted: Counted) {
  const { task, form, jsonFields = [], subgroups = [], countsUnits, trivialResponses } = counted;
  const labels = counted.labels.length;
  const { kind } = specOf(task).target;
  const isBinary = kind === 'class' && labels === 2;
  /** The labels that have a histogram. */
  const scored = isBinary
    ? [1]
    : kind === 'class' || kind === 'labels'
      ? Array.from({ length: labels }, (_, at) => at)
      : [];
  const bins = Math.max(minBins, Math.min(maxBins, Math.floor(binsInAll / Math.max(1, scored.length))));
  const byLabel = 2 * sumNames.length;
  const histograms = byLabel + 3 * labels + formCountsLength(form);
  const byField = histograms + 2 * bins * scored.length;
  const bySubgroup = byField + fieldCountsLength(jsonFields);
  const units = bySubgroup + subgroupCountsLength(subgroups);
  const trivial = units + (countsUnits ? unitCountsLength(scored.length) : 0);
  const length = trivial + (trivialResponses ? 2 * trivialSumsLength : 0);
  return { isBinary, scored, bins, byLabel, histograms, byField, bySubgroup, units, trivial, length };
}

export const testCountsLength = (counted: Counted): number => contendersOf(counted).length * layoutOf(counted).length;

export type Tested = Pick<Judgement, 'confusion' | 'probabilities' | 'said'> & {
  readonly metrics: Partial<Metrics>;
};

type TestRows = UnitRows & {
  /** The number of items that the loss is averaged over: texts or tokens. */
  readonly lossRows: number;
};

function sumsOf(
  { metrics, said }: Tested,
  { texts, lossRows }: TestRows,
  { countsUnits }: Counted,
): Readonly<Record<SumName, number>> {
  const { loss, brier = 0, answers = 0, exactMatch = 0, rouge1 = 0, rouge2 = 0, rougeL = 0 } = metrics;
  const ofTexts = said.filter((one) => typeof one !== 'number');
  const matches = (countsUnits ? matchesByPatient(ofTexts, texts) : ofTexts).map((one) => ({
    ...one,
    all: one.given + one.wanted,
  }));
  return {
    rows: texts.length,
    loss: (loss ?? 0) * lossRows,
    lossRows: loss === undefined ? 0 : lossRows,
    brier: brier * texts.length,
    rightSquared: sumBy(matches, ({ right }) => right ** 2),
    rightByAll: sumBy(matches, ({ right, all }) => right * all),
    allSquared: sumBy(matches, ({ all }) => all ** 2),
    answers,
    exactMatch: exactMatch * answers,
    rouge1: rouge1 * answers,
    rouge2: rouge2 * answers,
    rougeL: rougeL * answers,
  };
}

type LabelCounts = readonly [cases: number, found: number, falseAlarms: number];

/** Returns the counts of each label. @param hidden These labels are counted as if no row had them. */
function labelCountsOf({ confusion, metrics }: Tested, hidden: ReadonlySet<number>): readonly LabelCounts[] {
  if (confusion === null)
    return (metrics.byLabel ?? []).map(({ cases, found, falseAlarms }, label) =>
      hidden.has(label) ? [0, 0, 0] : [cases, found, falseAlarms],
    );
  const counts = confusion.counts.map((row, label) => (hidden.has(label) ? [] : row));
  return counts.map((row, label) => {
    const found = row[label] ?? 0;
    return [sumBy(row, (count) => count), found, sumBy(counts, (other) => other[label] ?? 0) - found];
  });
}

/** Returns the labels that occur in the test rows, but so rarely that their counts fall under small-cell suppression. */
export function rareLabelsOf(tested: Tested | null | undefined): ReadonlySet<number> {
  const counts = tested ? labelCountsOf(tested, new Set()) : [];
  return new Set(counts.flatMap(([cases], label) => (isSmallCount(cases) ? label : [])));
}

type SuppressionOptions = {
  /** If true, scores are replaced by group means before they enter the histograms (`groupedScores`). */
  readonly groupsScores: boolean;
  /**
   * The labels to suppress. The rows of a suppressed class are dropped too, because their number could be derived from the other classes.
   */
  readonly hidden: ReadonlySet<number>;
  /** If true, the JSON fields that only a few references have are suppressed. */
  readonly hidesRareFields?: boolean;
};

/** Encodes a hospital's test results. The section of a model that was not tested is all zeros. */
export function testCounts(
  counted: Counted,
  { texts, lossRows, leakedRows }: TestRows,
  tested: Readonly<Partial<Record<Contender, Tested | null>>>,
  { groupsScores, hidden, hidesRareFields = false }: SuppressionOptions = { groupsScores: false, hidden: new Set() },
): Uint32Array {
  const { isBinary, scored, bins, byLabel, histograms, byField, bySubgroup, units, trivial, length } =
    layoutOf(counted);
  const kept = [...texts.entries()].filter(([, { target }]) => target.kind !== 'class' || !hidden.has(target.label));
  const rows = { texts: kept.map(([, text]) => text), lossRows: lossRows * (kept.length / texts.length), leakedRows };
  const ranked = { isBinary, scored: scored.map((label) => (hidden.has(label) ? null : label)) };
  const onKept = ({ said, probabilities }: Tested) => ({
    said: kept.flatMap(([row]) => said[row] ?? []),
    probabilities: kept.flatMap(([row]) => probabilities[row] ?? []),
  });
  const all = new Uint32Array(contendersOf(counted).length * length);
  for (const [place, name] of contendersOf(counted).entries()) {
    const one = tested[name];
    if (!one || kept.length === 0) continue;
    const words = all.subarray(place * length, (place + 1) * length);
    const sums = sumsOf(one, rows, counted);
    words.set(sumNames.flatMap((sum) => wordsOfSum(sums[sum])));
    words.set([...labelCountsOf(one, hidden).flat(), ...formCounts(one.metrics.form, hidden)], byLabel);
    words.set(encodeFieldCounts(counted.jsonFields ?? [], one.metrics.fieldCounts, hidesRareFields), byField);
    if (counted.subgroups && name === 'model')
      words.set(subgroupCounts(counted.subgroups, rows.texts, onKept(one).said), bySubgroup);
    if (counted.countsUnits) words.set(unitCounts(rows, ranked, onKept(one), onKept(tested.model ?? one)), units);
    if (counted.trivialResponses && name === 'model') words.set(trivialSums(one.metrics).flatMap(wordsOfSum), trivial);
    for (const [curve, label] of scored.entries()) {
      if (hidden.has(label)) continue;
      const exact = kept.map(([row]) => one.probabilities[row]?.[label] ?? 0);
      const scores = groupsScores ? groupedScores(exact) : exact;
      for (const [row, text] of rows.texts.entries()) {
        const start = histograms + (2 * curve + (labelsOf(text).includes(label) ? 0 : 1)) * bins;
        const at = start + binOf(scores[row] ?? 0, bins);
        words[at] = (words[at] ?? 0) + 1;
      }
    }
  }
  return all;
}

/**
 * Returns the counts for secure aggregation, with random integers in the section of each model that this hospital has not tested. Zeros
 * would reveal the total of the other hospitals, which may be a single one. Random integers make the total random, so a model's section is
 * readable only if every hospital in the sum contributes to it.
 */
export function withMissingPartsRandomised(
  counted: Counted,
  counts: Uint32Array,
  draw: (bytes: number) => Uint8Array,
): Uint32Array {
  const bytes = layoutOf(counted).length * counts.BYTES_PER_ELEMENT;
  const spoiled = counts.slice();
  for (const [place, name] of contendersOf(counted).entries())
    if (readTestCounts(counted, counts, name).sum('rows') === 0)
      new Uint8Array(spoiled.buffer).set(draw(bytes), place * bytes);
  return spoiled;
}

export type ReadCounts = {
  readonly sum: (name: SumName) => number;
  readonly byLabel: readonly { label: string; cases: number; found: number; falseAlarms: number }[];
  readonly histograms: readonly Histogram[];
  /** The counts of the JSON fields, in the layout of field-counts.ts. */
  readonly byField: readonly number[];
  readonly bySubgroup: readonly number[];
  /** The sums of unit-counts.ts. */
  readonly units: Uint32Array;
  /** The sums of trivial-counts.ts. Empty if the terms do not ask for them. */
  readonly trivial: readonly number[];
  readonly form?: Metrics['form'];
};

export function readTestCounts(counted: Counted, all: Uint32Array, contender: Contender): ReadCounts {
  const { scored, bins, byLabel, histograms, byField, bySubgroup, units, trivial, length } = layoutOf(counted);
  const from = (start: number, count: number): number[] => {
    const at = contenders.indexOf(contender) * length + start;
    return [...all.subarray(at, at + count)];
  };
  const sumAt = (start: number): number => {
    const [whole = 0, fraction = 0] = from(start, 2);
    return whole + fraction / unitsInOne;
  };
  return {
    sum: (name) => sumAt(2 * sumNames.indexOf(name)),
    byLabel: counted.labels.map((label, at) => {
      const [cases = 0, found = 0, falseAlarms = 0] = from(byLabel + 3 * at, 3);
      return { label, cases, found, falseAlarms };
    }),
    form:
      counted.form &&
      formFiguresOf(counted.form, from(byLabel + 3 * counted.labels.length, formCountsLength(counted.form))),
    histograms: scored.map((_, curve) => ({
      cases: from(histograms + 2 * curve * bins, bins),
      others: from(histograms + (2 * curve + 1) * bins, bins),
    })),
    byField: from(byField, bySubgroup - byField),
    bySubgroup: from(bySubgroup, units - bySubgroup),
    units: Uint32Array.from(from(units, trivial - units)),
    trivial: Array.from({ length: (length - trivial) / 2 }, (_, at) => sumAt(trivial + 2 * at)),
  };
}
