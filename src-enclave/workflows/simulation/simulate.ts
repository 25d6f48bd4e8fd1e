// Implements `cloister simulate`, which runs a SIMULATED federation of virtual hospitals on this machine. It trains the federated model,
// then the local-only models and, with --compare, a centralised model. The caller decides where the server and the hospitals run.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import { serialExecutor } from '../../ml/engine/serial-executor.ts';
import type { OpenEngine } from '../runs/compute/run-engine.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import { startingOptions } from '../runs/plan/chosen-options.ts';
import { localOnlyTestRows, quickCheckRows } from '../runs/evaluation/evaluated-rows.ts';
import { readOnce } from '../runs/centralised.ts';
import type { Trained } from '../runs/evaluation/run-evaluator.ts';
import { reportLinearModel } from '../runs/linear-result.ts';
import { asLearned } from '../../ml/training/head-first/learned.ts';
import { unpackModel, keptRoundIn } from '../../ml/training/linear/published-model.ts';
import { prepareRun } from '../runs/prepare-run.ts';
import { withinBudget } from '../runs/plan/round-budget.ts';
import { RunContext } from '../runs/run-context.ts';
import { deltasOfRun } from '../runs/folder/server-files.ts';
import { initialTensorsOf } from '../runs/plan/sent-adapter.ts';
import { earlyWarning } from '../runs/plan/run-warnings.ts';
import { evaluationBatch, evenlySpread, type Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import { localOnlyBaselines, centralisedBaseline, mayCompare } from './comparisons.ts';
import { worseThanLocalOnly } from './early-comparison.ts';
import { meanMetrics } from './mean-metrics.ts';
import { evaluationEvent } from './measured.ts';
import type { RunRounds, SimulationParts } from './simulation-parts.ts';
import { withResolved } from '../../ml/recipe/stored.ts';
import { describeTrainingMode } from '../../reports/describe-training-mode.ts';
import { wordColumns } from '../../ml/model/adapters/word-file.ts';
import { linearForm } from '../../common/options/reading.ts';
import { onFrozenModel } from '../runs/evaluation/linear-comparison.ts';
import type { Predicted } from '../../ml/training/evaluation/paired.ts';
import { expectComparable, localOnlyLimit, scoresForComparison } from './compared-run.ts';
import { linearStageOf } from '../../common/schemas/recipe.ts';

class Simulation {
  readonly #context: RunContext;
  readonly #options: SimulateOptions;
  readonly #localOnlyRows: number;
  /** The federated model's predictions on the test rows that the local-only models are evaluated on. */
  #sharedPredictions: Predicted = { said: [] };

  constructor(context: RunContext, options: SimulateOptions) {
    this.#context = context;
    this.#options = options;
    this.#localOnlyRows = localOnlyLimit(options);
  }

  /** Unpacks the shared tensors. After a linear stage they form a complete model, with a word-count head and a decision rule. */
  #trainedOf(shared: NamedTensors): Trained {
    const { definition, plan, frozen } = this.#context.prepared;
    const model = unpackModel(shared, wordColumns(plan.recipe));
    if (linearForm(plan.recipe))
      return { parameters: flatParameters(definition.layout, model.adapter), words: model.words, decision: null };
    if (frozen === null || !model.isComplete) return { parameters: flatParameters(definition.layout, shared) };
    const linear = model.linear && onFrozenModel(frozen, model.linear, this.#context);
    return { ...asLearned(frozen, model, this.#context), fineTuning: model.fineTuning, linear };
  }

  /** Reports a round's evaluation. Returns true if early warnings are due, which is after the first of several rounds. */
  async *#reportShared(
    evaluation: Evaluation,
    round: number,
    split: 'validation' | 'test',
  ): AsyncGenerator<RunEvent, boolean, void> {
    yield* this.#context.emit(evaluationEvent('federated', null, round, split, evaluation));
    return round === 1 && round < this.#options.rounds;
  }

  /**
   * Evaluates the shared model after a round; round 0 is before any training. It uses the validation set so that the test set stays unseen
   * until the end, and uses the test set only if there is no validation set.
   */
  async *#evaluateShared(trained: Trained, round: number): AsyncGenerator<RunEvent, void, void> {
    const split = this.#context.prepared.texts.validation.length > 0 ? 'validation' : 'test';
    const { evaluation } = await this.#context.judge(trained, split, Infinity, trained.decision);
    if (!(yield* this.#reportShared(evaluation, round, split))) return;
    // In training in rounds, the first round has already fine-tuned the linear model.
    if (trained.logits && this.#options.together === 'steps')
      yield* reportLinearModel(this.#context, trained, evaluation.metrics, split);
    yield* this.#context.evaluateEarly(evaluation.metrics, trained.parameters);
    const worse = worseThanLocalOnly(evaluation.metrics, await this.#context.folder.events());
    if (worse !== null) yield* this.#context.emit({ kind: 'warning', ...worse });
  }

  /** Works like `#evaluateShared` for a generative model that the server has evaluated. */
  async *#reportServerEvaluation(evaluation: Evaluation, round: number): AsyncGenerator<RunEvent, void, void> {
    if (!(yield* this.#reportShared(evaluation, round, 'validation'))) return;
    const before = (await this.#context.folder.events()).find((event) => event.kind === 'evaluation');
    const [trained, untrained] = [evaluation.metrics.perplexity, before?.metrics.perplexity];
    if (trained === undefined || untrained === undefined) return;
    const warning = earlyWarning({ ...evaluation.metrics, besideUntrained: { trained, untrained } });
    if (warning !== null) yield* this.#context.emit({ kind: 'warning', ...warning });
  }

  #untrained(): Trained {
    const { initial: parameters, frozen, plan } = this.#context.prepared;
    if (frozen === null || linearStageOf(plan.recipe) === undefined) return { parameters };
    return { parameters, logits: (texts) => frozen.logitsAt(parameters, texts, this.#context) };
  }

  /** Finishes a round by evaluating its shared adapter and journalling that. */
  async *#followRound(shared: NamedTensors, round: number): AsyncGenerator<RunEvent, void, void> {
    const { state } = this.#context;
    if (state.serverEvaluation) yield* this.#reportServerEvaluation(state.serverEvaluation, round);
    else yield* this.#evaluateShared(this.#trainedOf(shared), round);
    state.unfollowedRound = null;
    state.serverEvaluation = null;
    await this.#context.journal();
    await this.#context.pausePoint();
  }

  /** Evaluates the final shared model on the test set, unless that has already been done. */
  async *#testShared(trained: Trained, keptRound: number | undefined): AsyncGenerator<RunEvent, void, void> {
    const { state } = this.#context;
    if (state.results.federated) return;
    // The server's code is loaded only here, so that it does not delay the app's start.
    const discarded =
      trained.fineTuning === 'discarded'
        ? await (await import('./discarded-adapter.ts')).discardedAdapter(this.#context)
        : undefined;
    const tested = await this.#context.test({ ...trained, discarded });
    const { evaluation, said, probabilities } = tested;
    this.#sharedPredictions = {
      said: evenlySpread(said, this.#localOnlyRows),
      probabilities: evenlySpread(probabilities, this.#localOnlyRows),
    };
    const round = this.#options.rounds;
    const metrics = { ...evaluation.metrics, ...(keptRound && { keptRound }) };
    const scores = scoresForComparison(this.#context, this.#options, tested);
    yield* this.#context.emit(evaluationEvent('federated', null, round, 'test', { ...evaluation, metrics, ...scores }));
    state.results.federated = metrics;
    state.progress = null;
    await this.#context.journal();
    await this.#context.pausePoint();
  }

  /** Runs all remaining rounds and returns the final shared model. */
  async *federated(runRounds: RunRounds): AsyncGenerator<RunEvent, Trained, void> {
    const { prepared, state } = this.#context;
    const { federation } = prepared.recipe;
    // Hospitals that fit a head together use the run's engine to compute the frozen model's outputs for their texts.
    if (
      (federation?.mode === 'rounds' ? federation.linear : federation?.steps?.head) &&
      (state.shared?.round ?? 0) === 0
    )
      yield* readOnce(this.#context, Object.values(prepared.texts).flat());
    if (state.shared === null) {
      if (!linearForm(prepared.plan.recipe)) yield* this.#evaluateShared(this.#untrained(), 0);
      const adapter = initialTensorsOf(prepared.definition, prepared.initial, prepared.recipe);
      state.shared = { round: 0, adapter: deltasOfRun(this.#context.folder.path).attach(adapter) };
      await this.#context.journal();
      await this.#context.pausePoint();
    }
    if (state.unfollowedRound !== null) yield* this.#followRound(state.shared.adapter, state.unfollowedRound);
    yield* runRounds(this.#context, this.#options, (shared, round) => this.#followRound(shared, round));
    const trained = this.#trainedOf(state.shared.adapter);
    yield* this.#testShared(trained, keptRoundIn(state.shared.adapter));
    return trained;
  }

  /** Returns the federated model's predictions on the test rows that the local-only models are evaluated on. */
  async sharedAnswers(together: Trained): Promise<Parameters<typeof localOnlyBaselines>[2]> {
    const { prepared, state } = this.#context;
    // The predictions are not journalled, so a run that resumed after its test must compute them again.
    if (this.#sharedPredictions.said.length === 0 && prepared.labels.length > 0)
      this.#sharedPredictions = await this.#context.judge(together, 'test', this.#localOnlyRows, state.decision);
    return {
      labels: prepared.labels,
      texts: evenlySpread(prepared.texts.test, this.#localOnlyRows),
      ...this.#sharedPredictions,
      metrics: expectDefined(state.results.federated, 'federated metrics'),
    };
  }
}

/** Returns a sentence for each default protection that gave way. */
function protectionNotes({ gaveWay, demoDefaults }: SimulateOptions): readonly string[] {
  const whyInRounds = gaveWay?.together;
  return [
    ...(whyInRounds === undefined ? [] : [`The hospitals train in rounds: ${whyInRounds}`]),
    ...(demoDefaults?.notes ?? []),
  ];
}

const sharedEngine =
  (open: OpenEngine): OpenEngine =>
  async (...choices) => {
    const engine = await open(...choices);
    return { ...engine, executor: serialExecutor(engine.executor) };
  };

/** Runs a simulated federation and writes a run folder. The last event is `result`. */
export async function* simulate(
  given: SimulateOptions,
  signal: AbortSignal,
  {
    pausePoint = async () => undefined,
    onHeartbeat,
    runRounds,
    approveTerms,
    datasets = null,
    openEngine,
    onReading,
  }: SimulationParts,
): AsyncGenerator<RunEvent, void, void> {
  const { options: asked, resumed } = await startingOptions(given);
  // Shielded hospitals borrow the engine of this process, which owns the accelerators.
  const open = asked.shielding !== null && openEngine ? sharedEngine(openEngine) : openEngine;
  const ready = await prepareRun(asked, datasets, open, { signal, onReading });
  await expectComparable(ready, asked);
  const whole = { prepared: ready, options: withResolved(asked, ready.recipe) };
  // A resumed run keeps its plan, so the time budget applies only to a new run.
  const { prepared, options, warnings } =
    resumed === null
      ? await withinBudget(
          whole,
          { evaluation: evaluationBatch, glance: quickCheckRows, alone: localOnlyTestRows },
          signal,
        )
      : { ...whole, warnings: [] };
  const context = await RunContext.open(prepared, options, resumed, { signal, pausePoint, onHeartbeat });
  try {
    yield* context.start(warnings);
    const finished = await context.finishedResult();
    if (finished) return yield finished;
    if (resumed !== null) await (await import('../../migrations/simulation.ts')).migrateSimulation(context, options);
    const isLinearOnly = ready.recipe.federation?.mode === 'steps' && ready.recipe.federation.linear?.isFinal;
    if (ready.proposal !== null)
      yield* context.emit({
        kind: 'status',
        message: describeTrainingMode(ready.proposal, options.line, isLinearOnly),
      });
    for (const message of protectionNotes(asked)) yield* context.emit({ kind: 'status', message });
    if (approveTerms && context.state.shared === null) yield* approveTerms(context, options);
    const simulation = new Simulation(context, options);
    const trained = yield* simulation.federated(runRounds);
    if (yield* mayCompare(context, options)) {
      if (options.local) yield* localOnlyBaselines(context, options, await simulation.sharedAnswers(trained));
      if (options.compare) yield* centralisedBaseline(context, options);
    }
    if (prepared.heldOutFile) {
      // The predictions are not journalled, so they are computed again.
      const predicted = await context.judge(trained, 'test', Infinity, context.state.decision);
      yield* prepared.heldOutFile.save({ ...predicted, texts: prepared.texts.test });
    }
    const { federated, localOnly, centralised } = context.state.results;
    yield* context.finish(trained, {
      federated: expectDefined(federated, 'federated metrics'),
      ...(localOnly.length > 0 ? { localOnly: meanMetrics(localOnly) } : {}),
      ...(centralised ? { centralised } : {}),
    });
  } finally {
    await context.close();
  }
}
