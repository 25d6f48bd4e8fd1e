// Derives the verdict on a run from its metrics, once for the terminal, the report and the app: whether there are enough test rows, whether
// the model learned anything, and whether federation helped. The functions are pure, and the wording is in words/finding-messages.ts.

import { besideTrivial } from './generation-metrics.ts';
import { minCasesForVerdict, rareFinding, withConfusion } from './case-figures.ts';
import {
  areTooFewForVerdict,
  differenceOf,
  intervalOf,
  isSignificant,
  isAurocAboveChance,
  pairedDifference,
  type Difference,
  type MeasuredShare,
} from './confidence-intervals.ts';
import type { CaseFigures, ComparedMeasure, Confusion, Metrics } from './metrics.ts';
import { isBelowConstant, isInflated, leadInAuroc, type Lead } from './fair-comparison.ts';

/** Perplexities that differ by less than this fraction count as equal. */
const perplexityTolerance = 0.01;
/** With fewer rows than this, all of them may get the same predicted label by chance. */
const minRowsForConstantPrediction = 10;

type Measured = Pick<
  Metrics,
  | 'accuracy'
  | 'microF1'
  | 'microF1Interval'
  | 'examples'
  | 'commonest'
  | 'besideShared'
  | 'finding'
  | 'auroc'
  | 'designEffect'
>;

/** Returns the accuracy with its number of rows, or null if the metrics have none, as for text generation. */
export function accuracyOf(metrics: Measured | null | undefined): MeasuredShare | null {
  if (metrics?.accuracy === undefined) return null;
  const { accuracy, examples, designEffect } = metrics;
  return { share: accuracy, examples, ...(designEffect !== undefined && { designEffect }) };
}

/** Returns the micro-F1 if a text can have several labels, and otherwise the accuracy. */
export function shareOf(metrics: Measured | null | undefined): MeasuredShare | null {
  return metrics?.microF1 === undefined ? accuracyOf(metrics) : { share: metrics.microF1, examples: metrics.examples };
}

/**
 * True if the metrics are not significantly better than always predicting the most common label. For a rare positive label, true if the
 * sensitivity is not significantly above the false positive rate. False if this cannot be judged: for text generation, and for runs from
 * versions that did not record the baseline.
 */
export function isGuessing(metrics: Measured | null | undefined): boolean {
  const finding = rareFinding(metrics);
  if (finding !== null) {
    const { found, cases, falseAlarms, others, designEffects } = finding;
    const [ofCases, ofOthers] = [found / Math.max(1, cases), falseAlarms / others];
    return (
      differenceOf(
        { share: ofCases, examples: cases, designEffect: designEffects?.sensitivity },
        { share: ofOthers, examples: others, designEffect: designEffects?.specificity },
      ).low <= 0
    );
  }
  if (metrics?.microF1Interval !== undefined) return metrics.microF1Interval.low <= (metrics.commonest ?? 0);
  const measured = accuracyOf(metrics);
  if (measured === null || metrics?.commonest === undefined) return false;
  return intervalOf(measured).low <= metrics.commonest;
}

/** A comparison of the federated model (`together`) with a local-only model (`alone`). It is paired if the run recorded that. */
export type Comparison = {
  /** The metric that is compared. If absent, it is accuracy. */
  readonly measure?: ComparedMeasure;
  readonly together: MeasuredShare;
  readonly alone: MeasuredShare;
  readonly difference: Difference;
  /** Set if the test rows were weighted by each hospital's own label frequencies. */
  readonly isOnOwnLabels?: true;
};

/** Returns the lead in AUROC if one of the local-only models in `mean` has no usable threshold, and null otherwise. */
function leadWithoutThreshold(shared: Measured, local: Measured, mean: Measured): Lead | null {
  const { paired, lowestScore, onOwnLabels } = mean.besideShared ?? {};
  if (onOwnLabels?.measure === 'accuracy') return null;
  return paired && isInflated(paired, shared, lowestScore)
    ? leadInAuroc(shared, local, local.besideShared?.pairedAuroc)
    : null;
}

/**
 * Compares the federated model with a local-only model. Returns null if either has neither accuracy nor micro-F1.
 * @param mean For one hospital of a simulation, the mean of all hospitals, so that all are compared by the same measure.
 */
export function compareWithLocalOnly(
  shared: Measured | null | undefined,
  local: Measured | null | undefined,
  mean?: Measured | null,
): Comparison | null {
  if (!shared || !local) return null;
  const [together, alone] = [shareOf(shared), shareOf(local)];
  if (together === null || alone === null) return null;
  if (local.besideShared === undefined) return { together, alone, difference: differenceOf(together, alone) };
  const { onlyThis, onlyShared, paired, onOwnLabels } = local.besideShared;
  const lead = leadWithoutThreshold(shared, local, mean ?? local) ?? onOwnLabels ?? paired;
  if (lead !== undefined) {
    const { measure, score, ...difference } = lead;
    const of = (share: number): MeasuredShare => ({ share, examples: alone.examples });
    return {
      measure,
      together: of(score + difference.difference),
      alone: of(score),
      difference,
      ...(lead === onOwnLabels && { isOnOwnLabels: true }),
    };
  }
  const pairs = { onlyFirst: onlyShared, onlySecond: onlyThis, examples: alone.examples };
  const difference = pairedDifference(pairs, alone.share);
  return { together: { share: alone.share + difference.difference, examples: alone.examples }, alone, difference };
}

/** Returns the conclusion that a comparison supports. `few` means too few test rows, and `same` means no significant difference. */
export function verdictOn({ together, alone, difference }: Comparison): 'few' | 'better' | 'same' | 'worse' {
  if (areTooFewForVerdict(Math.min(together.examples, alone.examples))) return 'few';
  if (!isSignificant(difference)) return 'same';
  return difference.difference > 0 ? 'better' : 'worse';
}

/** Marks a model that was trained with differential privacy. The local-only model that it is compared with never is. */
type Noisy = { readonly isNoisy?: true };

/** Optional details that accompany any verdict. `cases` holds the metrics of a rare positive label, which are then the headline. */
type FindingDetails = Pick<Metrics, 'folds' | 'unread' | 'fineTuning' | 'keptRound'> & {
  readonly cases?: CaseFigures;
  readonly leaked?: Pick<Metrics, 'examples' | 'leakage'> | undefined;
  /** Present if some patients have several test rows. */
  readonly clustered?: Pick<Metrics, 'examples' | 'patients'>;
  readonly baseline?: {
    readonly paired: Lead;
    readonly examples: number;
    /** Set if the baseline scores below a constant prediction, so that a lead over it means little. */
    readonly isTrivial?: true;
  };
  /** The comparison with the search for the descriptions' keywords. */
  readonly keywordSearch?: Lead;
  /** Set for a classifier that was trained with differential privacy. */
  readonly isUncalibrated?: true;
  readonly movedToFind?: number;
  readonly movedTo?: number;
  /** The metrics of a task with several labels per text, whose F1 score is then the headline. */
  readonly labelled?: Metrics;
  /** The metrics of generated text, which are then the headline. `alone` is the ROUGE-1 score of the local-only model. */
  readonly written?: { readonly metrics: Metrics; readonly alone: number | null };
};

export type Finding = Verdict & FindingDetails;

type Verdict =
  | { readonly kind: 'none' }
  /** There are too few test rows, or too few positives, for any verdict. */
  | { readonly kind: 'few'; readonly measured: MeasuredShare }
  /**
   * The model is no better than always predicting the most common label, which is reported before anything else. `ranked` is its AUROC if
   * that is nevertheless significantly above chance, and null otherwise.
   */
  | ({
      readonly kind: 'guessing';
      readonly measured: MeasuredShare;
      readonly commonest: number;
      readonly ranked: number | null;
      /** Present if the model predicted this one label for every row. */
      readonly only?: string;
    } & Noisy)
  | ({ readonly kind: 'gain' | 'noGain' | 'worse' } & Comparison & Noisy)
  | { readonly kind: 'measured'; readonly measured: MeasuredShare }
  /** A generative model's perplexity, compared with the local-only model (if there is one) and with the model before training. */
  | ({
      readonly kind: 'perplexity' | 'worsePerplexity';
      readonly perplexity: number;
      readonly alone: number | null;
      readonly before: NonNullable<Metrics['besideUntrained']> | null;
      readonly examples: number;
    } & Noisy)
  /** The generative model's perplexity is no better than before training. */
  | ({
      readonly kind: 'unlearned';
      readonly perplexity: number;
      readonly untrained: number;
      readonly examples: number;
    } & Noisy);

/** True if the model clearly learned nothing. One that beats the baseline, even insignificantly, may have learned something. */
export function hasLearnedNothing(finding: Finding): boolean {
  if (finding.kind !== 'guessing') return finding.kind === 'unlearned';
  const { ranked, measured, commonest, cases } = finding;
  if (cases === undefined) return ranked === null && measured.share <= commonest;
  return ranked === null && cases.found * cases.others <= cases.falseAlarms * cases.cases;
}

/** True if a generative model's responses are no closer to the references than a response that needs no model. */
export const isNotUsable = ({ written }: Pick<Finding, 'written'>): boolean =>
  written !== undefined && besideTrivial(written.metrics)?.isUsable === false;

/** True if there were enough test rows to show that the model learned something. */
export function showsLearning(finding: Finding): boolean {
  if (finding.kind === 'guessing') return finding.ranked !== null;
  if ('perplexity' in finding)
    return finding.kind !== 'unlearned' && !isNotUsable(finding) && !areTooFewForVerdict(finding.examples);
  return finding.kind !== 'few' && finding.kind !== 'none';
}

/** True if the run finished, but its model did not beat the trivial baseline or was worse than the local-only model. */
export function isNoSuccess(finding: Pick<Finding, 'kind' | 'written'>): boolean {
  return ['guessing', 'unlearned', 'worse', 'worsePerplexity'].includes(finding.kind) || isNotUsable(finding);
}

/** The metrics of a run, in the form that both its result event and its summary have. */
type RunMetrics = {
  readonly [Field in 'federated' | 'localOnly' | 'test']?:
    | (Metrics & { readonly confusion?: Confusion | null })
    | null
    | undefined;
} & {
  /** The fraction of training rows with the most common label. It is a fallback for older metrics that lack `commonest`. */
  readonly guessing?: number | null;
  /** The differential privacy guarantee. Null or absent if the run did not use differential privacy. */
  readonly hiding?: object | null | undefined;
};

/** Returns the test metrics of the run's main model, or null if there are none. */
export function mainMetrics({ federated, test, guessing }: Omit<RunMetrics, 'localOnly'>): Metrics | null {
  const given = federated ?? test ?? null;
  const metrics = given && withConfusion(given, given.confusion);
  if (metrics?.accuracy === undefined || metrics.commonest !== undefined || typeof guessing !== 'number')
    return metrics;
  return { ...metrics, commonest: guessing };
}

function generationVerdict({ perplexity, besideUntrained, examples }: Metrics, alone: number | null): Verdict {
  if (perplexity === undefined) return { kind: 'none' };
  if (
    besideUntrained !== undefined &&
    !(besideUntrained.trained < (1 - perplexityTolerance) * besideUntrained.untrained)
  )
    return { kind: 'unlearned', perplexity: besideUntrained.trained, untrained: besideUntrained.untrained, examples };
  const isWorse = alone !== null && perplexity > (1 + perplexityTolerance) * alone && !areTooFewForVerdict(examples);
  const kind = isWorse ? 'worsePerplexity' : 'perplexity';
  return { kind, perplexity, alone, before: besideUntrained ?? null, examples };
}

/** Returns the AUROC if it is significantly above chance, else null. A model may rank rows well even if its predicted labels are poor. */
function significantAuroc({ auroc, examples, microF1, commonest = 0 }: Metrics): number | null {
  if (auroc === undefined || auroc === null || microF1 !== undefined) return null;
  return isAurocAboveChance(auroc, Math.round((1 - commonest) * examples), examples) ? auroc : null;
}

function baselineDetail(metrics: Metrics): Pick<FindingDetails, 'baseline'> {
  const { baseline, examples } = metrics;
  if (baseline === undefined) return {};
  const { paired } = baseline;
  if (paired.difference <= 0) return { baseline: { paired, examples } };
  // Predicting "yes" for every row has a higher F1 than a baseline that never does, which is no merit.
  if (onlyLabelOf(metrics) !== null) return {};
  if (!isBelowConstant(paired, metrics)) return { baseline: { paired, examples } };
  const byAuroc = isInflated(paired, metrics) ? leadInAuroc(metrics, baseline, baseline.pairedAuroc) : null;
  return { baseline: { paired: byAuroc ?? paired, examples, isTrivial: true } };
}

function keywordDetail({ keywordSearch, examples }: Metrics): Pick<FindingDetails, 'keywordSearch'> {
  if (keywordSearch === undefined) return {};
  const { paired } = keywordSearch;
  return isSignificant(paired) || !areTooFewForVerdict(examples) ? { keywordSearch: paired } : {};
}

function findingDetailsOf(metrics: Metrics | null, alone: RunMetrics['localOnly']): FindingDetails {
  if (metrics === null) return {};
  const { folds, unread, finding, examples, fineTuning, linearStage, leakage, patients = examples } = metrics;
  // Without a linear stage there was no choice, so a fine-tuned model needs no remark.
  const isObvious = fineTuning === 'kept' && linearStage === undefined;
  const cases = rareFinding(metrics);
  return {
    ...(cases === null ? {} : { cases }),
    ...(metrics.microF1 === undefined ? {} : { labelled: metrics }),
    ...baselineDetail(metrics),
    ...keywordDetail(metrics),
    ...(finding?.movedToFind === undefined ? {} : { movedToFind: finding.movedToFind }),
    ...(finding?.movedTo === undefined ? {} : { movedTo: finding.movedTo }),
    ...(metrics.answers === undefined ? {} : { written: { metrics, alone: alone?.rouge1 ?? null } }),
    ...(fineTuning === undefined || isObvious ? {} : { fineTuning }),
    ...(metrics.keptRound && { keptRound: metrics.keptRound }),
    ...(patients < examples && { clustered: { examples, patients } }),
    ...(leakage && { leaked: { examples, leakage } }),
    ...(folds === undefined ? {} : { folds }),
    ...(unread === undefined ? {} : { unread }),
  };
}

/** Returns the one label that the model predicted for every row even though their true labels differ, or null if that is not the case. */
export function onlyLabelOf({ mostGiven, examples, commonest }: Metrics): string | null {
  return mostGiven?.examples === examples && examples >= minRowsForConstantPrediction && commonest !== 1
    ? mostGiven.label
    : null;
}

export function findingOf(run: RunMetrics): Finding {
  const metrics = mainMetrics(run);
  const hasNoise = run.hiding !== undefined && run.hiding !== null;
  const found: Finding = {
    ...baseVerdict(run),
    ...findingDetailsOf(metrics, run.localOnly),
    ...(hasNoise && metrics?.auroc !== undefined && { isUncalibrated: true }),
  };
  if (!hasNoise || found.kind === 'none' || found.kind === 'few' || found.kind === 'measured') return found;
  return { ...found, isNoisy: true };
}

/** Returns the verdict without regard to whether the run used differential privacy. */
function baseVerdict(run: RunMetrics): Verdict {
  const metrics = mainMetrics(run);
  const measured = shareOf(metrics);
  if (metrics === null) return { kind: 'none' };
  if (measured === null) return generationVerdict(metrics, run.localOnly?.perplexity ?? null);
  const guessing = {
    kind: 'guessing',
    measured,
    commonest: metrics.commonest ?? 0,
    ranked: significantAuroc(metrics),
  } as const;
  const only = onlyLabelOf(metrics);
  if (only !== null) return { ...guessing, only };
  const hasFewCases = (rareFinding(metrics)?.cases ?? Infinity) < minCasesForVerdict;
  if (hasFewCases || areTooFewForVerdict(measured.examples)) return { kind: 'few', measured };
  if (isGuessing(metrics)) return guessing;
  const comparison = compareWithLocalOnly(metrics, run.localOnly);
  if (comparison === null) return { kind: 'measured', measured };
  const kinds = { few: 'noGain', same: 'noGain', better: 'gain', worse: 'worse' } as const;
  return { kind: kinds[verdictOn(comparison)], ...comparison };
}
