// Cross-validation for `train --folds`. Every row is predicted by a model that did not see it and was trained like the run's main model,
// and likewise by the word-count baseline. This tests on all positives of a rare label, of which a 10% test set would hold only a handful.

import { expectDefined } from '../../../common/base/expect.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { TrainOptions } from '../../../common/options/run-options.ts';
import { isActivelySampled } from '../../../common/schemas/datasets/dataset.ts';
import { besideWords, scoreOwnBaseline } from '../../../ml/training/evaluation/baseline.ts';
import { logOdds, thresholdOf } from '../../../ml/tasks/multi-label/decision.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import type { Evaluation, Judgement } from '../../../ml/training/evaluation/evaluation.ts';
import { foldsOf } from '../../../ml/training/evaluation/folds.ts';
import { rowsIn } from '../../../ml/training/batching/window-steps.ts';
import { trainCentralised, localTuning, tuningSettings } from '../centralised.ts';
import type { PreparedRun } from '../prepare/prepared-run.ts';
import type { RunContext } from '../run-context.ts';
import { fewCasesWarnings } from '../plan/run-warnings.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { keptFacts, type FineTuning } from '../../../common/schemas/results/kept-model.ts';
import { linearComparison } from './linear-comparison.ts';
import type { TestedRows } from './held-out-file.ts';
import { leakageMetrics } from './leakage-result.ts';
import { initialSafeguards } from '../../../ml/training/safeguards.ts';
import { kindOf } from '../../../ml/tasks/index.ts';
import { keywordComparison } from '../../../ml/training/evaluation/keyword-baseline.ts';
import { descriptionsOf } from '../../../common/schemas/dp/descriptions.ts';

/** Returns a label's threshold as log-odds: the margin that its calibrated logit needs over the others, or over 0 in a multi-label task. */
function thresholdLogOdds(decision: Decision | null, label: number): number {
  const { finding = null } = decision ?? {};
  return logOdds(label === finding?.label ? finding.threshold : thresholdOf(decision, label));
}

/**
 * Returns calibrated logits, shifted by the thresholds so that they give the same labels without a decision rule. The logits of all folds
 * can then be pooled.
 */
function comparable(
  { plan, evaluator }: PreparedRun,
  logits: readonly ArrayLike<number>[],
  texts: readonly EncodedText[],
  decision: Decision | null,
): Float32Array {
  const logitOf = expectDefined(kindOf(plan.recipe.task).logitOf, 'a task that labels whole texts');
  const { probabilities } = evaluator.judge(logits, texts, decision);
  return Float32Array.from(
    probabilities.flatMap((row) =>
      Array.from(row, (share, label) => logitOf(share) - thresholdLogOdds(decision, label)),
    ),
  );
}

function assignFolds({ texts, plan }: PreparedRun) {
  const all = [...texts.train, ...texts.validation, ...texts.test];
  return { all, folds: foldsOf(all, expectDefined(plan.folds, 'folds'), plan.recipe.seed) };
}

function splitIntoFolds({ all, folds }: ReturnType<typeof assignFolds>) {
  return [...new Set(folds)]
    .toSorted((a, b) => a - b)
    .map((fold) => ({
      train: all.filter((_, place) => folds[place] !== fold),
      test: all.filter((_, place) => folds[place] === fold),
    }));
}

/** `foldsIfFew` is the number of folds to use if `folds` is not set and the test set has too few positives. */
export type FoldedOptions = TrainOptions & { readonly foldsIfFew?: number };

/** Switches cross-validation on if `foldsIfFew` is set, the run has a linear stage, and the test set has too few positives. */
export function withFoldsIfFew(prepared: PreparedRun, { foldsIfFew: folds }: FoldedOptions): PreparedRun {
  const { plan, registered } = prepared;
  if (registered !== null && isActivelySampled(registered.card)) return prepared;
  if (folds === undefined || plan.recipe.headFirst === null || fewCasesWarnings(prepared).length === 0) return prepared;
  return { ...prepared, plan: { ...plan, folds } };
}

/** Runs the remaining folds and journals each one. All texts must already have gone through the run's frozen model. */
export async function* crossValidate(
  context: RunContext,
  options: TrainOptions,
  isTuningAsked: boolean,
): AsyncGenerator<RunEvent, void, void> {
  const { prepared, state, signal, onHeartbeat } = context;
  const { evaluator } = prepared;
  const folds = splitIntoFolds(assignFolds(prepared));
  const settings = tuningSettings(context, 'local-only', isTuningAsked);
  for (const [fold, { train, test }] of folds.entries()) {
    if (fold < state.folds.length) continue;
    yield {
      kind: 'status',
      message: `Cross-validation: fold ${fold + 1} of ${folds.length}.`,
      fold: { done: fold, of: folds.length },
    };
    const toEvent = (): null => (onHeartbeat?.(), null);
    const tune = localTuning(context, {
      name: `fold ${fold}`,
      title: `Fold ${fold + 1}`,
      stream: 0,
      numbers: () => options,
      toEvent,
    });
    const learned = yield* trainCentralised(context, { train, validation: [], tune, settings });
    const baseline = await scoreOwnBaseline({ train, test, evaluator }, { signal, onHeartbeat });
    const linear = learned.linear ?? (learned.isTuned ? undefined : learned);
    state.folds.push({
      linear: linear && comparable(prepared, await linear.logits(test), test, linear.decision),
      model: comparable(prepared, await learned.logits(test), test, learned.decision),
      words: comparable(prepared, baseline.logits, test, baseline.decision),
      thresholds: Float32Array.from(
        [learned, baseline, linear].flatMap((one) =>
          evaluator.labels.map((_, label) => thresholdLogOdds(one?.decision ?? null, label)),
        ),
      ),
    });
    state.progress = null;
    // The run's main model must not inherit a fold's restarts or checkpoint.
    Object.assign(state, initialSafeguards());
    await context.journal();
    await context.pausePoint();
  }
}

/** The order of the models in a fold's `thresholds`. */
const foldModels = ['model', 'words', 'linear'] as const;

/** Takes the counts from `decided`, and everything that rests on probabilities from `calibrated`, whose logits no threshold has shifted. */
function withProbabilities(decided: Judgement, calibrated: Judgement): Judgement {
  const {
    auroc,
    aurocInterval,
    brier,
    expectedCalibrationError,
    loss,
    sure,
    finding: { averagePrecision, curves } = {},
  } = calibrated.metrics;
  const { finding } = decided.metrics;
  return {
    ...decided,
    probabilities: calibrated.probabilities,
    metrics: {
      ...decided.metrics,
      auroc,
      aurocInterval,
      brier,
      expectedCalibrationError,
      loss,
      sure,
      finding: finding && { ...finding, averagePrecision, curves },
    },
  };
}

/** Returns the metrics of all folds pooled, at the threshold of the run's main model, so that they change when that threshold is moved. */
export function crossValidated(
  { prepared, state }: RunContext,
  fineTuning: FineTuning | undefined,
  discardedAdapter?: Evaluation['metrics']['discardedAdapter'],
): Evaluation & { readonly rows: TestedRows } {
  const [{ labels, evaluator }, { decision }] = [prepared, state];
  const assigned = assignFolds(prepared);
  const folds = splitIntoFolds(assigned);
  const test: readonly EncodedText[] = folds.flatMap((fold) => fold.test);
  const { finding = null } = decision ?? {};
  const rowsOf = (whose: (typeof foldModels)[number]): readonly Float32Array[] =>
    state.folds.flatMap((fold) => (fold[whose] ? rowsIn(fold[whose], labels.length) : []));
  const logits = rowsOf('model').map((row) => row.map((logit, label) => logit + thresholdLogOdds(decision, label)));
  const each = decision?.labels?.map((_, label) => ({ scale: 1, shift: 0, threshold: thresholdOf(decision, label) }));
  const asPooled = decision && {
    ...decision,
    labels: each,
    curve: undefined,
    scale: 1,
    finding: finding && { ...finding, shift: 0 },
  };
  const judge = (
    whose: (typeof foldModels)[number],
    shifted = rowsOf(whose),
    rule: Decision | null = null,
  ): Judgement => {
    const decided = evaluator.judge(shifted, test, rule);
    if (state.folds.some(({ thresholds }) => thresholds === undefined)) return decided;
    const first = foldModels.indexOf(whose) * labels.length;
    const calibrated = state.folds.flatMap(({ [whose]: own = new Float32Array(), thresholds }) =>
      rowsIn(own, labels.length).map((row) => row.map((logit, label) => logit + (thresholds?.[first + label] ?? 0))),
    );
    return withProbabilities(decided, evaluator.judge(calibrated, test, rule));
  };
  const judgement = judge('model', logits, asPooled);
  const searched = keywordComparison(judgement, prepared.plan.recipe, descriptionsOf(prepared.plan), {
    test,
    evaluator,
  });
  const metrics = { ...besideWords(judgement, judge('words'), { test, evaluator }), ...searched };
  // The linear stage is compared only if every fold has its logits.
  const linear = rowsOf('linear');
  const compared =
    linear.length === test.length
      ? linearComparison(judgement, judge('linear'), fineTuning, { test, evaluator })
      : keptFacts(fineTuning);
  const leaked = leakageMetrics(prepared.leakage.inFolds(assigned.folds), judgement, test);
  return {
    metrics: { ...metrics, ...compared, ...leaked, ...(discardedAdapter && { discardedAdapter }), folds: folds.length },
    confusion: judgement.confusion,
    rows: { ...judgement, texts: test, folds: folds.flatMap((fold, number) => fold.test.map(() => number + 1)) },
  };
}
