// Trains the baselines that a simulated federation is compared with: a local-only model for each hospital, and a centralised model on all
// rows. Both train as `cloister train` would on their rows. `numbersInSimulation` has the exceptions.

import { expectDefined } from '../../common/base/expect.ts';
import type { RunEvent, Setting } from '../../common/schemas/results/run-events.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import { numbersInSimulation } from '../../federation/local/local-only.ts';
import { remarks } from '../../common/i18n/en/findings.ts';
import { localOnlyLimit, scoresForComparison } from './compared-run.ts';
import { trainingHospitals } from '../runs/plan/planned-steps.ts';
import { trainCentralised, trainExtractor, localTuning, readOnce, tuningSettings } from '../runs/centralised.ts';
import type { RunContext } from '../runs/run-context.ts';
import type { EvaluatedRows } from '../runs/evaluation/run-evaluator.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { evenlySpread } from '../../ml/training/evaluation/evaluation.ts';
import { besideShared } from '../../ml/training/evaluation/paired.ts';
import { Trainer } from '../../ml/training/trainer.ts';
import { evaluationEvent } from './measured.ts';
import type { TimedStep } from '../../ml/training/resumable-training.ts';
import { linearForm } from '../../common/options/reading.ts';
import { withPositiveLabel } from '../../common/schemas/results/case-figures.ts';
import { planTuning } from '../../ml/training/linear/tuning-plan.ts';
import { gainOnOwnLabels } from './own-labels.ts';
import { validationShare } from '../../federation/local/linear-sums.ts';

type Party = {
  readonly setting: Setting;
  readonly hospital: string | null;
  readonly stream: number;
  readonly train: readonly EncodedText[];
  readonly validation: readonly EncodedText[];
  /** The maximum number of test rows to evaluate this baseline model on. */
  readonly limit: number;
  /** The number of initial steps that are not reported, because the events of round 1 already contain them. */
  readonly alreadyReportedSteps: number;
};

async function* trainAndTest(
  context: RunContext,
  options: SimulateOptions,
  { setting, hospital, stream, limit, alreadyReportedSteps, ...rows }: Party,
): AsyncGenerator<RunEvent, EvaluatedRows, void> {
  const { plan, recipe, initial, texts } = context.prepared;
  const form = linearForm(plan.recipe);
  if (form !== undefined) return await context.testOther(yield* trainExtractor(context, form, rows.train), limit);
  const name = hospital === null ? setting : `${setting} ${hospital}`;
  const toEvent = (step: TimedStep): RunEvent | null =>
    step.step <= alreadyReportedSteps ? null : { kind: 'step', setting, hospital, round: null, ...step };
  const { numbers, isTuningAsked } = numbersInSimulation(options, plan);
  const title = hospital === null ? 'Centralised model' : `Local-only model of ${hospital}`;
  const tune = localTuning(context, { name, title, stream, numbers, toEvent });
  const settings = tuningSettings(context, 'local-only', isTuningAsked);
  if (plan.recipe.headFirst === null) {
    // If the federation keeps its last checkpoint, so do its baselines.
    const parameters = yield* tune({
      plan: planTuning(settings, null),
      train: rows.train,
      validation: recipe.keepsBestRound ? rows.validation : [],
      start: initial,
    });
    return await context.testOther({ parameters }, limit);
  }
  yield* readOnce(context, [...rows.train, ...rows.validation, ...evenlySpread(texts.test, limit)]);
  const learned = yield* trainCentralised(context, { ...rows, tune, settings });
  return await context.testOther(learned, limit);
}

/** Both comparisons train without differential privacy. If the dataset has a privacy budget, they are skipped with a warning. */
export async function* mayCompare(
  context: RunContext,
  { local, compare }: Pick<SimulateOptions, 'local' | 'compare'>,
): AsyncGenerator<RunEvent, boolean, void> {
  if (!(local || compare) || (await context.prepared.registered?.hasBudget()) !== true) return true;
  const code = 'comparisons-skipped';
  yield* context.emit({ kind: 'warning', code, message: remarks[code] });
  return false;
}

/** Trains and tests the remaining local-only models. @param shared The federated model's predictions on the same test rows. */
export async function* localOnlyBaselines(
  context: RunContext,
  options: SimulateOptions,
  shared: Parameters<typeof besideShared>[1],
): AsyncGenerator<RunEvent, void, void> {
  const { prepared, state } = context;
  const { plan } = prepared;
  const { hospitals } = expectDefined(plan.federation, 'federation');
  // A local-only model repeats the steps of round 1, unless the run uses differential privacy or a linear stage.
  const isRepeated = trainingHospitals(plan) !== null && !plan.privacy && !plan.recipe.headFirst;
  for (const [stream, [hospital, train]] of [...expectDefined(prepared.hospitals, 'hospitals')].entries()) {
    if (stream < state.results.localOnly.length) continue;
    const alreadyReportedSteps = isRepeated ? options.epochs * Trainer.stepsPerEpoch(train.length, options.batch) : 0;
    const party = {
      setting: 'localOnly',
      hospital,
      stream,
      train,
      validation: prepared.recipe.keepsBestRound
        ? validationShare(prepared.texts.validation, stream, hospitals.length)
        : [],
      limit: localOnlyLimit(options),
      alreadyReportedSteps,
    } as const;
    const { evaluation, ...own } = yield* trainAndTest(context, options, party);
    const { besideShared: beside } = besideShared(own, shared);
    const onOwnLabels = gainOnOwnLabels(shared, own, expectDefined(hospitals[stream], 'hospital'), hospitals);
    const metrics = {
      ...withPositiveLabel(evaluation.metrics, shared.metrics.finding?.label),
      ...(beside && { besideShared: { ...beside, ...(onOwnLabels && { onOwnLabels }) } }),
    };
    const scores = scoresForComparison(context, options, { evaluation, ...own });
    yield* context.emit(evaluationEvent('localOnly', hospital, null, 'test', { ...evaluation, metrics, ...scores }));
    state.results.localOnly.push(metrics);
    state.progress = null;
    await context.journal();
    await context.pausePoint();
  }
}

export async function* centralisedBaseline(
  context: RunContext,
  options: SimulateOptions,
): AsyncGenerator<RunEvent, void, void> {
  const { prepared, state } = context;
  if (state.results.centralised) return;
  const { train, validation } = prepared.texts;
  const party = {
    setting: 'centralised',
    hospital: null,
    stream: 0,
    limit: Infinity,
    alreadyReportedSteps: 0,
  } as const;
  const { evaluation } = yield* trainAndTest(context, options, { ...party, train, validation });
  yield* context.emit(evaluationEvent('centralised', null, null, 'test', evaluation));
  state.results.centralised = evaluation.metrics;
  state.progress = null;
  await context.journal();
}
