// What the numbers of a run show, decided once for the terminal, the report and the app: whether there are enough test rows to say
// anything, whether the model learned anything at all, and what joining brought. Pure; the words are in finding-words.ts.

import { fewCases, rareFinding, withConfusion } from './case-figures.ts';
import {
  areTooFewToTell,
  differenceOf,
  intervalOf,
  isClear,
  isClearArea,
  pairedDifference,
  type Difference,
  type MeasuredShare,
} from './certainty.ts';
import type { CaseFigures, Confusion, Measure, Metrics, Paired } from './metrics.ts';

/** Smaller differences of perplexities are none. */
const clearShare = 0.01;
/** Fewer rows may all get one label by chance. */
const fewestAlike = 10;

type Measured = Pick<
  Metrics,
  'accuracy' | 'microF1' | 'microF1Interval' | 'examples' | 'commonest' | 'besideShared' | 'finding'
>;

/** A share of some metrics, or null where they have no accuracy (generation). */
export function accuracyOf(metrics: Measured | null | undefined): MeasuredShare | null {
  return metrics?.accuracy === undefined ? null : { share: metrics.accuracy, examples: metrics.examples };
}

/** Accuracy, or micro-F1 where a text may have several labels. */
export function shareOf(metrics: Measured | null | undefined): MeasuredShare | null {
  return metrics?.microF1 === undefined ? accuracyOf(metrics) : { share: metrics.microF1, examples: metrics.examples };
}

/**
 * Whether these metrics show no more than always giving the commonest answer of the same rows would; of a rare finding, whether its
 * cases raise the alarm no more often than other rows. False where that is not known:
 * text generation, and runs of versions that did not write it down.
 */
export function isGuessing(metrics: Measured | null | undefined): boolean {
  const finding = rareFinding(metrics);
  if (finding !== null) {
    const { found, cases, falseAlarms, others } = finding;
    const [ofCases, ofOthers] = [found / Math.max(1, cases), falseAlarms / others];
    return differenceOf({ share: ofCases, examples: cases }, { share: ofOthers, examples: others }).low <= 0;
  }
  if (metrics?.microF1Interval !== undefined) return metrics.microF1Interval.low <= (metrics.commonest ?? 0);
  const measured = accuracyOf(metrics);
  if (measured === null || metrics?.commonest === undefined) return false;
  return intervalOf(measured).low <= metrics.commonest;
}

/** The shared model beside one that was trained alone, both on the same rows where that was written down. */
export type Comparison = {
  /** What the shares are; absent: accuracy. */
  readonly measure?: Measure;
  readonly together: MeasuredShare;
  readonly alone: MeasuredShare;
  readonly difference: Difference;
};

/** Null where one of them has no accuracy. */
export function compareWithAlone(
  shared: Measured | null | undefined,
  local: Measured | null | undefined,
): Comparison | null {
  const [together, alone] = [shareOf(shared), shareOf(local)];
  if (together === null || alone === null) return null;
  if (local?.besideShared === undefined) return { together, alone, difference: differenceOf(together, alone) };
  const { onlyThis, onlyShared, paired } = local.besideShared;
  if (paired !== undefined) {
    const { measure, score, ...difference } = paired;
    const of = (share: number): MeasuredShare => ({ share, examples: alone.examples });
    return { measure, together: of(score + difference.difference), alone: of(score), difference };
  }
  const pairs = { onlyFirst: onlyShared, onlySecond: onlyThis, examples: alone.examples };
  const difference = pairedDifference(pairs, alone.share);
  return { together: { share: alone.share + difference.difference, examples: alone.examples }, alone, difference };
}

/** What a comparison may be said to show. */
export function verdictOn({ together, alone, difference }: Comparison): 'few' | 'better' | 'same' | 'worse' {
  if (areTooFewToTell(Math.min(together.examples, alone.examples))) return 'few';
  if (!isClear(difference)) return 'same';
  return difference.difference > 0 ? 'better' : 'worse';
}

/** It learned with noise that hides people; a model that was trained alone, beside it, never did. */
type Noisy = { readonly isNoisy?: true };

/** What is said with any verdict, each where there is one. `cases`: of a rare finding, which they are the headline of. */
type Beside = Pick<Metrics, 'folds' | 'unread'> & {
  readonly cases?: CaseFigures;
  readonly baseline?: { readonly paired: Paired; readonly examples: number };
  readonly movedToFind?: number;
  /** Where a text may have several labels: their F1 is the headline then. */
  readonly labelled?: Metrics;
  /** Where answers were written, which are the headline then; `alone`: ROUGE-1 of a model that was trained alone. */
  readonly written?: { readonly metrics: Metrics; readonly alone: number | null };
};

export type Finding = Verdict & Beside;

type Verdict =
  | { readonly kind: 'none' }
  /** Too few test rows, or cases, for any verdict. */
  | { readonly kind: 'few'; readonly measured: MeasuredShare }
  /**
   * No better than always giving the commonest answer: whatever else the run shows, this is said first. `ranked`: of pairs of a row with
   * an answer and one without it, the share that it tells apart all the same; null: no more than by chance.
   */
  | ({
      readonly kind: 'guessing';
      readonly measured: MeasuredShare;
      readonly commonest: number;
      readonly ranked: number | null;
      /** The label that it gave to every row. */
      readonly only?: string;
    } & Noisy)
  | ({ readonly kind: 'gain' | 'noGain' | 'worse' } & Comparison & Noisy)
  | { readonly kind: 'measured'; readonly measured: MeasuredShare }
  /** Of a model that writes, beside one that was trained alone where there was one, and beside what it was before training. */
  | ({
      readonly kind: 'perplexity' | 'worsePerplexity';
      readonly perplexity: number;
      readonly alone: number | null;
      readonly before: NonNullable<Metrics['besideUntrained']> | null;
      readonly examples: number;
    } & Noisy)
  /** It writes no better than before it was trained. */
  | ({
      readonly kind: 'unlearned';
      readonly perplexity: number;
      readonly untrained: number;
      readonly examples: number;
    } & Noisy);

/** Whatever else it shows, the model learned nothing. Right on more rows than the commonest answer, it may have learned something. */
export function hasLearnedNothing(finding: Finding): boolean {
  if (finding.kind !== 'guessing') return finding.kind === 'unlearned';
  const { ranked, measured, commonest, cases } = finding;
  if (cases === undefined) return ranked === null && measured.share <= commonest;
  return ranked === null && cases.found * cases.others <= cases.falseAlarms * cases.cases;
}

/** There were enough rows to see that it learned something. */
export function showsLearning(finding: Finding): boolean {
  if (finding.kind === 'guessing') return finding.ranked !== null;
  if ('perplexity' in finding) return finding.kind !== 'unlearned' && !areTooFewToTell(finding.examples);
  return finding.kind !== 'few' && finding.kind !== 'none';
}

/** It came to its end, and is no success. */
export function isNoSuccess({ kind }: Pick<Finding, 'kind'>): boolean {
  return kind === 'guessing' || kind === 'unlearned' || kind === 'worse' || kind === 'worsePerplexity';
}

/** The metrics of a result, as its event and its summary have them. */
type RunMetrics = {
  readonly [Field in 'federated' | 'localOnly' | 'test']?:
    (Metrics & { readonly confusion?: Confusion | null }) | null | undefined;
} & {
  /** Share of the commonest answer among training rows: stands in where metrics of an older version lack that of their own. */
  readonly guessing?: number | null;
  /** Noise that hid people while it learned; nothing: none did. */
  readonly hiding?: object | null | undefined;
};

/** The metrics on test rows of the model that the run is about. */
export function mainMetrics({ federated, test, guessing }: Omit<RunMetrics, 'localOnly'>): Metrics | null {
  const given = federated ?? test ?? null;
  const metrics = given && withConfusion(given, given.confusion);
  if (metrics?.accuracy === undefined || metrics.commonest !== undefined || typeof guessing !== 'number')
    return metrics;
  return { ...metrics, commonest: guessing };
}

function findingOfWriter({ perplexity, besideUntrained, examples }: Metrics, alone: number | null): Verdict {
  if (perplexity === undefined) return { kind: 'none' };
  if (besideUntrained !== undefined && !(besideUntrained.trained < (1 - clearShare) * besideUntrained.untrained))
    return { kind: 'unlearned', perplexity: besideUntrained.trained, untrained: besideUntrained.untrained, examples };
  const isWorse = alone !== null && perplexity > (1 + clearShare) * alone && !areTooFewToTell(examples);
  const kind = isWorse ? 'worsePerplexity' : 'perplexity';
  return { kind, perplexity, alone, before: besideUntrained ?? null, examples };
}

/** Whatever labels it gives, each may still be likelier where it belongs. */
function rankedBy({ auroc, examples, microF1, commonest = 0 }: Metrics): number | null {
  if (auroc === undefined || auroc === null || microF1 !== undefined) return null;
  return isClearArea(auroc, Math.round((1 - commonest) * examples), examples) ? auroc : null;
}

function besideOf(metrics: Metrics | null, alone: RunMetrics['localOnly']): Beside {
  if (metrics === null) return {};
  const { folds, unread, baseline, finding, examples } = metrics;
  const cases = rareFinding(metrics);
  return {
    ...(cases === null ? {} : { cases }),
    ...(metrics.microF1 === undefined ? {} : { labelled: metrics }),
    ...(baseline === undefined ? {} : { baseline: { paired: baseline.paired, examples } }),
    ...(finding?.movedToFind === undefined ? {} : { movedToFind: finding.movedToFind }),
    ...(metrics.answers === undefined ? {} : { written: { metrics, alone: alone?.rouge1 ?? null } }),
    ...(folds === undefined ? {} : { folds }),
    ...(unread === undefined ? {} : { unread }),
  };
}

/** The label that it gave to all of some rows which have several; null where it gave more than one. */
export function onlyLabelOf({ mostGiven, examples, commonest }: Metrics): string | null {
  return mostGiven?.examples === examples && examples >= fewestAlike && commonest !== 1 ? mostGiven.label : null;
}

export function findingOf(run: RunMetrics): Finding {
  const found = { ...findingWithout(run), ...besideOf(mainMetrics(run), run.localOnly) };
  const hasNoise = run.hiding !== undefined && run.hiding !== null;
  if (!hasNoise || found.kind === 'none' || found.kind === 'few' || found.kind === 'measured') return found;
  return { ...found, isNoisy: true };
}

/** Whatever was trained with noise. */
function findingWithout(run: RunMetrics): Verdict {
  const metrics = mainMetrics(run);
  const measured = shareOf(metrics);
  if (metrics === null) return { kind: 'none' };
  if (measured === null) return findingOfWriter(metrics, run.localOnly?.perplexity ?? null);
  const guessing = {
    kind: 'guessing',
    measured,
    commonest: metrics.commonest ?? 0,
    ranked: rankedBy(metrics),
  } as const;
  const only = onlyLabelOf(metrics);
  if (only !== null) return { ...guessing, only };
  const hasFewCases = (rareFinding(metrics)?.cases ?? Infinity) < fewCases;
  if (hasFewCases || areTooFewToTell(measured.examples)) return { kind: 'few', measured };
  if (isGuessing(metrics)) return guessing;
  const comparison = compareWithAlone(metrics, run.localOnly);
  if (comparison === null) return { kind: 'measured', measured };
  const kinds = { few: 'noGain', same: 'noGain', better: 'gain', worse: 'worse' } as const;
  return { kind: kinds[verdictOn(comparison)], ...comparison };
}
