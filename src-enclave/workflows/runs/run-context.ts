// The context of a new or resumed run: its prepared inputs, its folder and its state. Events are written to the folder before anything else
// sees them.

import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { privacySummaryOf, type PrivacySpend } from '../../common/schemas/dp/dp-plan.ts';
import type { Metrics, RunEvent, RunResult, Task } from '../../common/schemas/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../../common/options/run-options.ts';
import { viewParameters } from '../../ml/engine/parameter-layout.ts';
import { sentencePoolingOf } from '../../ml/model/heads/classification-head.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { Trainer, type TrainerOptions, type TrainerSnapshot } from '../../ml/training/trainer.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { generatesText } from '../../common/schemas/tasks/index.ts';
import type { Decision } from '../../common/schemas/results/decision.ts';
import { withUntrainedPerplexity } from './evaluation/perplexity-comparison.ts';
import { environment } from './folder/environment.ts';
import { MemoryWatch } from './compute/memory-watch.ts';
import { isByPerson, accountingParty } from './plan/plan-dp-sgd.ts';
import { languageWarnings } from './plan/language-warning.ts';
import { writeLanguages } from './predict/model-languages.ts';
import { profileOf, writeProfile } from './predict/text-profile.ts';
import type { PreparedRun } from './prepare/prepared-run.ts';
import { linearFolder } from './folder/folder-around.ts';
import { saveRunAdapter } from './folder/run-adapter.ts';
import { RunFolder } from './folder/run-folder.ts';
import { RunEvaluator, type EvaluatedRows, type Split, type Trained } from './evaluation/run-evaluator.ts';
import { rareLabelWarnings } from './plan/rare-label-warning.ts';
import { initialRunState, type RunState } from './folder/run-state.ts';
import {
  earlyWarning,
  fewCasesWarnings,
  longRunWarnings,
  remaskedWarning,
  retiredRecipeWarnings,
  warningsOf,
  type RunWarning,
} from './plan/run-warnings.ts';
import { FallbackWatch } from './compute/fallback-warning.ts';
import { leakageWarnings } from './evaluation/leakage-result.ts';
import { journalPace, trainResumably, type Next, type TimedStep } from '../../ml/training/resumable-training.ts';
import { deleteNoiseKeys } from '../../data/registry/run-secrets.ts';
import { withParents, type Lineage, withFineTuning } from '../../common/schemas/results/provenance.ts';
import { testRunStudy } from '../../common/schemas/results/test-run.ts';
import { isMarkedAsTestRun, readLineage } from './provenance/read-lineage.ts';
import { trainingOfRun } from './provenance/trainings.ts';
import { privacySpent } from '../../federation/local/site-noise.ts';
import type { AfterStep } from '../../ml/training/safeguards.ts';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';
import { writeMemorisation } from '../../ml/model/adapters/memorisation-file.ts';
import { testMemorisation } from '../../ml/training/evaluation/memorisation.ts';
import { engineThreads } from '../../ml/engine/engine-threads.ts';
import { writeUnusableMark } from '../../ml/model/adapters/unusable-mark.ts';
import { isUnusable } from '../../common/schemas/results/unusable-model.ts';

/** The maximum number of steps between journal entries. A crash can cost this much work, but never changes the result. */
export const journalEvery = 10;

type Options = SimulateOptions | TrainOptions;

/** Awaited wherever a run may pause, with everything so far journalled. It resolves when the run should continue. */
export type PausePoint = () => Promise<void>;

/** One training within a run. `name` identifies it in the journal. `session` defaults to the run's own session. */
type RunTraining = {
  readonly name: string;
  readonly session?: ModelSession;
  /** Returns the privacy budget used after `steps` DP-SGD steps. Absent if the training does not use differential privacy. */
  readonly privacySpentAfter?: ((steps: number) => PrivacySpend) | undefined;
};

/** The number of instalments in which a training is charged to the privacy budget, which sets how precisely a budget can stop it. */
const budgetInstalments = 10;

export type RunHandles = {
  readonly signal: AbortSignal;
  readonly pausePoint: PausePoint;
  /** A heartbeat that is called during long evaluations, which emit no events until they end. */
  readonly onHeartbeat?: (() => void) | undefined;
  /** Returns the key that seals the folder of a run on a file, if there is one. A registered dataset brings its own. */
  readonly folderKey?: (() => Promise<FolderKey | null>) | undefined;
};

/** @throws Failure not-permitted if the dataset's privacy budget does not allow the run. */
async function expectPrivacy({ plan, registered }: PreparedRun): Promise<void> {
  const trainings = plan.privacy && Object.entries(plan.privacy.parties);
  await registered?.expectBudget(
    trainings?.map(([name, noisy]) => privacySpent({ ...noisy, ...accountingParty(plan, name) }, noisy.steps)) ?? null,
  );
}

/** Builds the run's lineage. The parent's record is read at the start, because the parent may be gone by the time the run ends. */
function lineageOf({ plan, texts }: PreparedRun, options: Options, folder: string, run: string | undefined): Lineage {
  const training = trainingOfRun(plan, {
    run,
    isSample: options.data === null,
    unit: isByPerson(texts.train) ? 'person' : 'row',
    isTestRun: options.study === testRunStudy || isMarkedAsTestRun(folder),
  });
  return withParents(training, options.from ? readLineage(options.from) : null);
}

export class RunContext {
  readonly prepared: PreparedRun;
  readonly options: Options;
  readonly lineage: Lineage;
  readonly folder: RunFolder;
  readonly state: RunState;
  readonly signal: AbortSignal;
  readonly onHeartbeat: (() => void) | undefined;
  /** False for a run that was stopped before its first journal entry, which starts again from the beginning. */
  readonly #isResumed: boolean;
  readonly #startedMs = performance.now();
  readonly #memory: MemoryWatch;
  readonly #secondsBefore: number;
  readonly #pausePoint: PausePoint;
  readonly #evaluator: RunEvaluator;
  #pausedMs = 0;
  readonly #fallback = new FallbackWatch();
  #isRemasked = false;

  private constructor(
    prepared: PreparedRun,
    { options, lineage }: Pick<RunContext, 'options' | 'lineage'>,
    folder: RunFolder,
    state: RunState,
    isResumed: boolean,
    { signal, pausePoint, onHeartbeat }: RunHandles,
  ) {
    this.prepared = prepared;
    this.options = options;
    this.lineage = lineage;
    this.folder = folder;
    this.state = state;
    this.signal = signal;
    this.onHeartbeat = onHeartbeat;
    this.#pausePoint = pausePoint;
    this.#evaluator = new RunEvaluator(prepared, signal, onHeartbeat);
    this.#isResumed = isResumed && state.eventsBytes > 0;
    this.#secondsBefore = state.seconds;
    this.#memory = new MemoryWatch(state.peakMemoryBytes);
  }

  /** Creates a new run folder, or opens the one in `resumed`. Takes ownership of `prepared`, even if it throws. */
  static async open(
    prepared: PreparedRun,
    options: Options,
    resumed: string | null,
    handles: RunHandles,
  ): Promise<RunContext> {
    try {
      return await RunContext.#open(prepared, options, resumed, handles);
    } catch (error) {
      await prepared.dispose();
      await prepared.registered?.end('failed');
      throw error;
    }
  }

  static async #open(
    prepared: PreparedRun,
    options: Options,
    resumed: string | null,
    handles: RunHandles,
  ): Promise<RunContext> {
    const path = expectDefined(resumed ?? options.out, 'folder');
    const run = await prepared.registered?.begin({
      run: expectDefined(options.run, 'run'),
      folder: resolve(path),
      isResumed: resumed !== null,
      again: options.again,
      isPrivate: Boolean(prepared.plan.privacy),
    });
    await expectPrivacy(prepared);
    const described = { options, lineage: lineageOf(prepared, options, path, run) };
    const key = prepared.registered?.folderKey() ?? (options.data === null ? null : await handles.folderKey?.());
    if (resumed !== null) {
      const { folder, state, isRemasked } = await RunFolder.resume(resumed, { ...options, ...prepared }, key);
      const context = new RunContext(prepared, described, folder, state, true, handles);
      context.#isRemasked = isRemasked;
      return context;
    }
    // Save the resolved options, so that a resumed run keeps its dataset version and computes as it began.
    const { registered, computing } = prepared;
    const dataset = registered === null ? {} : { dataset: registered.name, ...(run !== undefined && { run }) };
    const isFound = options.engine === 'auto' && computing.engine !== 'onnx' && computing.engine !== 'tfjs';
    // The arithmetic of an automatically chosen GPU is not saved, because the GPU may be gone when the run resumes. A generative task's
    // token limit is saved, because it was derived from this computer's memory.
    const { recipe } = prepared;
    const length = generatesText(recipe) ? { maxTokens: recipe.maxTokens } : {};
    const pooling = sentencePoolingOf(prepared.definition.head);
    const kept = {
      ...options,
      ...length,
      pooling,
      splitSha256: prepared.splitSha256,
      arithmetic: isFound ? options.arithmetic : computing.arithmetic,
      ...dataset,
    };
    const folder = await RunFolder.create(path, prepared.plan, kept, key);
    return new RunContext(prepared, described, folder, initialRunState(prepared.inputsSha256), false, handles);
  }

  get seconds(): number {
    return this.#secondsBefore + (performance.now() - this.#startedMs - this.#pausedMs) / 1000;
  }

  /** Emits `started` on every start. Only the first start writes it, and the initial warnings, to the run's folder. */
  async *start(warnings: readonly RunWarning[] = []): AsyncGenerator<RunEvent, void, void> {
    const event: RunEvent = {
      kind: 'started',
      startedAt: new Date().toISOString(),
      resumed: this.#isResumed,
      plan: this.prepared.plan,
      ...(this.prepared.sampleConsent && { sampleConsent: this.prepared.sampleConsent }),
    };
    if (this.state.eventsBytes > 0) {
      yield event;
      if (this.options.hasRetiredRecipe && !this.state.isFinished)
        for (const warning of retiredRecipeWarnings(this.prepared)) yield* this.emit({ kind: 'warning', ...warning });
    } else {
      yield* this.emit(event);
      const { prepared } = this;
      for (const { message } of prepared.plainFile?.facts ?? []) yield* this.emit({ kind: 'status', message });
      const leaked = leakageWarnings(prepared.leakage.inTest());
      const ofLanguage = languageWarnings({ ...prepared, model: prepared.plan.model.name, isStudy: false });
      const known = [...ofLanguage, ...warningsOf(prepared), ...fewCasesWarnings(prepared), ...leaked];
      const rare = rareLabelWarnings(prepared.plan, prepared.texts.train);
      for (const warning of [...known, ...rare, ...warnings, ...(await longRunWarnings(prepared, this.options))])
        yield* this.emit({ kind: 'warning', ...warning });
    }
    if (this.#isRemasked && !this.state.isFinished) yield* this.emit({ kind: 'warning', ...remaskedWarning });
  }

  async finishedResult(): Promise<RunResult | null> {
    if (!this.state.isFinished) return null;
    if (this.options.given.includes('predictions')) throw failureFor('option-invalid', 'finishedRunSavesNothing');
    const last = (await this.folder.events()).at(-1);
    // The folder may have been moved since the run finished.
    return last?.kind === 'result' ? { ...last, out: this.folder.path } : null;
  }

  /**
   * The one place where a run checks its permission and charges the privacy account. `emit`, `progress` and `train` call it, so their
   * callers need not. @param learning See `OpenDataset.expectPermitted`. @throws Failure not-permitted.
   */
  async permit(learning?: PrivacySpend | null): Promise<void> {
    const { registered, plainFile, plan } = this.prepared;
    await registered?.expectPermitted(learning);
    if (await plainFile?.hasLostPeople())
      throw failureFor('not-permitted', 'runWithdrawn', {
        why: sentence('failures.refusedInFile', { name: plan.data.name }),
      });
  }

  /** Writes an event to the run's folder, if the run is still permitted. @throws Failure not-permitted. */
  async record(event: RunEvent, learning?: PrivacySpend | null): Promise<void> {
    if (event.kind === 'step') this.prepared.registered?.roundBegun(event.round ?? 1);
    await this.permit(learning);
    await this.folder.append(event);
  }

  async *emit(event: RunEvent): AsyncGenerator<RunEvent, void, void> {
    await this.record(event);
    yield event;
    yield* this.#warnOfFallback();
  }

  async *#warnOfFallback(): AsyncGenerator<RunEvent, void, void> {
    const warning = this.#fallback.check(this.prepared.executor, this.options.engine);
    if (warning !== null) yield* this.emit(warning);
  }

  /** Like `emit`, for an event that is shown but not written to the folder. */
  async *progress(event: RunEvent): AsyncGenerator<RunEvent, void, void> {
    await this.permit();
    yield event;
  }

  /** Warns after the first epoch or round if the model is no better than guessing, or than it was before training. */
  async *evaluateEarly(heldOut: Metrics, parameters: Float32Array): AsyncGenerator<RunEvent, void, void> {
    const split = this.prepared.texts.validation.length > 0 ? 'validation' : 'test';
    const warning = earlyWarning(await this.besideUntrained(heldOut, parameters, split));
    if (warning !== null) yield* this.emit({ kind: 'warning', ...warning });
  }

  async journal(): Promise<void> {
    this.state.seconds = this.seconds;
    this.state.peakMemoryBytes = this.#memory.seenBytes;
    await this.folder.journal(this.state);
  }

  /** Pauses the run if a pause was requested. Call it only where everything so far is journalled. */
  async pausePoint(): Promise<void> {
    const since = performance.now();
    await this.#pausePoint();
    this.#pausedMs += performance.now() - since;
  }

  /**
   * Runs one training and returns its trainer. It resumes from the journal if this training was in progress, and otherwise begins at
   * `start`. A step whose event is null is not reported. A step and its `afterStep` work are journalled together or not at all.
   */
  async *train(
    training: RunTraining,
    texts: readonly EncodedText[],
    options: TrainerOptions,
    start: ConstructorParameters<typeof Trainer>[3],
    toEvent: (step: TimedStep) => RunEvent | null,
    afterStep?: AfterStep<RunEvent>,
  ): AsyncGenerator<RunEvent, Trainer, void> {
    const { progress } = this.state;
    const from = progress?.party === training.name ? { snapshot: progress.snapshot } : start;
    const trainer = new Trainer(training.session ?? this.prepared.session, texts, options, from);
    if (this.state.earlyStopping.shouldStop) return trainer;
    const each = Math.ceil(trainer.steps / budgetInstalments);
    const learningAfter = (done: number): PrivacySpend | null =>
      training.privacySpentAfter?.(Math.min(trainer.steps, (Math.floor(done / each) + 1) * each)) ?? null;
    // Charge the privacy budget in advance, so that steps begun before a crash are accounted for.
    await this.permit(learningAfter(0));
    const write = async (snapshot: TrainerSnapshot, next: Next): Promise<void> => {
      this.state.progress = { party: training.name, snapshot };
      await this.journal();
      if (next !== 'stop') await this.pausePoint();
    };
    const [record, permit] = [this.record.bind(this), this.permit.bind(this)];
    const warnOfFallback = this.#warnOfFallback.bind(this);
    const tell = async function* (step: TimedStep): AsyncGenerator<RunEvent, Next, void> {
      const event = toEvent(step);
      const learning = learningAfter(step.step);
      await (event ? record(event, learning) : permit(learning));
      if (event) yield event;
      yield* warnOfFallback();
      return afterStep ? yield* afterStep(trainer, step) : 'continue';
    };
    yield* trainResumably(trainer, { isDue: journalPace(journalEvery), write }, tell, this.signal);
    return trainer;
  }

  /** Adds to a generative model's metrics the comparison with the untrained model on the same split. */
  besideUntrained(metrics: Metrics, parameters: Float32Array, split: 'validation' | 'test'): Promise<Metrics> {
    const evaluate = (values: Float32Array, limit: number) => this.evaluate(values, split, limit);
    return withUntrainedPerplexity(metrics, { parameters, initial: this.prepared.initial, evaluate });
  }

  /** Evaluates on a split, or on at most `limit` evenly spaced rows of it. */
  async evaluate(parameters: Float32Array, split: 'validation' | 'test', limit = Infinity): Promise<Evaluation> {
    return (await this.judge({ parameters }, split, limit)).evaluation;
  }

  /** Like `evaluate`, but also returns the prediction for each row. */
  judge(trained: Trained, split: Split, limit = Infinity, decision: Decision | null = null): Promise<EvaluatedRows> {
    return this.#evaluator.judge(trained, split, limit, decision);
  }

  /** Tests a comparison model (local-only or centralised) with a decision rule of its own, which is not saved. */
  async testOther(trained: Trained, limit = Infinity): Promise<EvaluatedRows> {
    const judged = await this.#evaluator.judge(
      trained,
      'test',
      limit,
      await this.#evaluator.decisionOf(trained, limit),
    );
    return await this.#evaluator.withAnswers(judged, trained, false);
  }

  /**
   * Tests the run's main model with the decision rule that `finish` saves. Under DP-SGD there is no such rule, because fitting it would use
   * the held-out patients' rows without differential privacy.
   */
  async test(trained: Trained): Promise<EvaluatedRows> {
    if (this.prepared.plan.privacy === undefined) this.state.decision = await this.#evaluator.decisionOf(trained);
    const { evaluation, ...predicted } = await this.#evaluator.test(trained, this.state.decision);
    const metrics = await this.besideUntrained(evaluation.metrics, trained.parameters, 'test');
    return await this.#evaluator.withAnswers({ evaluation: { ...evaluation, metrics }, ...predicted }, trained, true);
  }

  /** Deletes the noise keys, saves the adapter, records the result, writes the report and marks the run as finished. */
  async *finish(
    { parameters, words = null }: Trained,
    results: Pick<RunResult, 'federated' | 'localOnly' | 'centralised' | 'test' | 'checkpoint'>,
  ): AsyncGenerator<RunEvent, void, void> {
    const { plan, executor, registered, definition, session, texts } = this.prepared;
    await this.permit();
    await deleteNoiseKeys(this.folder.path);
    if (plan.federation === null)
      registered?.roundTrained(1, adapterHash(viewParameters(definition.layout, parameters)));
    const adapter = join(this.folder.path, 'adapter');
    const lineage = withFineTuning(
      this.lineage,
      (results.federated ?? results.test)?.fineTuning,
      results.federated?.keptRound,
    );
    await saveRunAdapter(
      adapter,
      { ...this.prepared, lineage, definition: definition.withWords(words) },
      parameters,
      this.state.decision,
    );
    const unusable = isUnusable(results.federated ?? results.test);
    await writeUnusableMark(adapter, unusable);
    await writeProfile(adapter, profileOf(texts.train, plan.privacy !== undefined, this.prepared.tokenizer));
    await writeLanguages(adapter, this.prepared.languages, plan.privacy !== undefined);
    if (plan.privacy === undefined && definition.head.kind === 'languageModel') {
      // With a large model, this test takes minutes.
      yield { kind: 'status', message: 'Testing whether the model has memorised training texts.' };
      await writeMemorisation(adapter, await testMemorisation(session, parameters, texts, this));
    }
    await rm(join(this.folder.path, linearFolder), { recursive: true, force: true });
    const result: RunResult = {
      kind: 'result',
      command: plan.command,
      task: plan.recipe.task satisfies Task,
      ...results,
      ...(unusable && { unusable }),
      seconds: this.seconds,
      out: this.folder.path,
      ...(this.#isResumed ? { resumed: true } : {}),
      ...(plan.privacy === undefined ? {} : { hiding: privacySummaryOf(plan.privacy) }),
      peakMemoryBytes: this.#memory.peakBytes(),
      environment: environment(executor.name, engineThreads(this.options, definition.config)),
    };
    await this.folder.append(result);
    await this.folder.writeReport();
    this.state.progress = null;
    this.state.isFinished = true;
    await this.journal();
    yield result;
  }

  async close(): Promise<void> {
    this.#memory.end();
    await this.folder.close();
    await this.prepared.dispose();
    const { isFinished } = this.state;
    await this.prepared.registered?.end(isFinished ? 'done' : this.signal.aborted ? 'cancelled' : 'failed');
  }
}
