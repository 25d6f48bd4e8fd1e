// Handles a study's model at one hospital: saves it as a folder, calibrates it unless the study has done so, and evaluates it on the
// hospital's test set against what the hospital would have without the study. Only counts from this evaluation leave the hospital, and only
// if the terms say so (hospital-counts.ts).

import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { whileDoing, type Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import { unpackFiles } from '../../federation/counts/model-files.ts';
import type { Tested } from '../../federation/counts/test-counts.ts';
import { hasOnlyFiniteValues, hasShapes } from '../../federation/shared/tensor-checks.ts';
import { readDecision } from '../../ml/model/adapters/decision-file.ts';
import { wordSourcesOf } from '../../ml/model/heads/word-scopes.ts';
import { plusWords } from '../../ml/model/heads/word-head.ts';
import { withoutDetails } from '../../common/schemas/results/case-figures.ts';
import { asTrained, type Decision } from '../../common/schemas/results/decision.ts';
import type { HospitalEvent, WorkEvent } from '../../common/schemas/study/hospital-events.ts';
import type { Contender } from '../../common/schemas/study/counts.ts';
import { factsOfTerms, savePublishedModel } from '../../workflows/runs/folder/run-adapter.ts';
import { withParents, type Lineage, withFineTuning } from '../../common/schemas/results/provenance.ts';
import { isByPerson } from '../../workflows/runs/plan/plan-dp-sgd.ts';
import { trainingOfStudy } from '../../workflows/runs/provenance/trainings.ts';
import { runOfStudy } from '../../workflows/runs/study-permit.ts';
import { writeLanguages } from '../../workflows/runs/predict/model-languages.ts';
import { profileOf, writeProfile, profileFileName } from '../../workflows/runs/predict/text-profile.ts';
import {
  evaluationBatch,
  judgeModel,
  type Evaluation,
  type Judgement,
} from '../../ml/training/evaluation/evaluation.ts';
import type { CompleteModel } from '../../ml/training/linear/fit-linear.ts';
import { unpackModel, type PublishedModel, fineTuningIn } from '../../ml/training/linear/published-model.ts';
import { comparedEvent, localOnlyFolder, evaluateLocalOnly, evaluateSavedAdapter } from './local-only-comparison.ts';
import { adapterShapes, type HospitalModel } from './hospital-model.ts';
import { effectivePrivacy } from './hospital-site.ts';
import { ownDecision, testShared, withMovedThreshold, type Judge } from './shared-result.ts';
import { adapterFolderIn, type Opened } from './open-study-resources.ts';
import { wordColumns } from '../../ml/model/adapters/word-file.ts';
import { linearForm } from '../../common/options/reading.ts';
import { linearComparison, onFrozenModel } from '../../workflows/runs/evaluation/linear-comparison.ts';
import { onePerPerson, swappedLabels } from '../../ml/training/evaluation/swapped-labels.ts';
import { swapWarning } from './swap-warning.ts';
import { DeltaFiles } from '../../federation/shared/sparse-deltas.ts';
import { countedRows } from './independent-rows.ts';
import { writeMemorisation } from '../../ml/model/adapters/memorisation-file.ts';
import { testMemorisation } from '../../ml/training/evaluation/memorisation.ts';
import { noKnownResponses, type KnownResponses } from '../../workflows/runs/evaluation/score-generation.ts';
import { writeUnusableMark } from '../../ml/model/adapters/unusable-mark.ts';
import { isUnusable } from '../../common/schemas/results/unusable-model.ts';
import { keywordComparison } from '../../ml/training/evaluation/keyword-baseline.ts';

type Surroundings = Parameters<typeof evaluateLocalOnly>[1] & { readonly takeTurn: () => Promise<() => void> };

type TestedResult = {
  readonly evaluation: Evaluation;
  /** Returns the results that go into the study's counts. The local-only model (`alone`) is trained only when this is called. */
  readonly contenders: () => Promise<Partial<Record<Contender, Tested | null>>>;
};

export class HospitalResult {
  readonly folder: string;
  /** Holds the downloaded SPF deltas until the study has ended. */
  readonly deltas: DeltaFiles;
  readonly #opened: Opened;
  readonly #surroundings: Surroundings;
  readonly #warnings: HospitalEvent[] = [];
  #comparison: HospitalEvent | null = null;

  constructor(opened: Opened, surroundings: Surroundings) {
    this.deltas = new DeltaFiles(opened.folder.path);
    this.#opened = opened;
    this.#surroundings = surroundings;
    this.folder = adapterFolderIn(opened.folder.path, opened.invitation.terms.isSimulated);
  }

  #begin(activity: WorkEvent['activity']): void {
    this.#surroundings.emit({ kind: 'working', activity }, Date.now());
  }

  /** Reports which text or response of one pass of the final test is being computed. */
  #reporter(activity: 'testing' | 'writingResponses'): (done: number, total: number) => void {
    return (done, total) => {
      if (done < total) this.#surroundings.emit({ kind: 'working', activity, done: done + 1, total }, Date.now());
      else this.#begin('testing');
    };
  }

  #judgeOf({ words, isComplete }: PublishedModel, onRead?: (done: number, total: number) => void): Judge {
    return async (parameters, texts, decision) => {
      const { takeTurn, signal } = this.#surroundings;
      const endTurn = await takeTurn();
      try {
        const { evaluator, session, frozen } = this.#opened.model;
        if (evaluator.judgeLinear && linearForm(this.#opened.invitation.terms.recipe))
          return await evaluator.judgeLinear(words, texts, { signal });
        if (!isComplete)
          return await judgeModel(
            session(),
            texts,
            evaluator,
            parameters,
            evaluationBatch,
            signal,
            (done) => (done === undefined ? undefined : onRead?.(done, texts.length)),
            decision,
          );
        // The vectors of the validation rows are cached from the sums that selected this model.
        const ofAdapter = await (await frozen()).logitsAt(parameters, texts, { signal, onRead });
        const logits = ofAdapter.map((row, at) => plusWords(row, words, wordSourcesOf(texts[at] ?? {})));
        return evaluator.judge(logits, texts, decision);
      } finally {
        endTurn();
      }
    };
  }

  #unpack(tensors: NamedTensors): PublishedModel & { readonly parameters: Float32Array } {
    const { model } = this.#opened;
    const { recipe } = this.#opened.invitation.terms;
    const published = unpackModel(tensors, wordColumns(recipe));
    if (linearForm(recipe) && published.words === null) throw failureFor('adapter-invalid', 'studyEndedWithoutModel');
    const adapters = [published.adapter, new Map([...published.adapter, ...(published.linear?.adapter ?? [])])];
    if (!adapters.every((one) => hasShapes(one, adapterShapes(model))) || !hasOnlyFiniteValues(tensors))
      throw adapterMismatch();
    const fineTuning = fineTuningIn(this.#opened.invitation.terms, tensors);
    return { ...published, fineTuning, parameters: flatParameters(model.definition.layout, published.adapter) };
  }

  /** Returns the warnings from the evaluations since the last call. They are for this hospital's user, and are never sent. */
  takeWarnings(): readonly HospitalEvent[] {
    return this.#warnings.splice(0);
  }

  #checkLabels({ logits }: Judgement, set: 'validation' | 'test'): void {
    const { model } = this.#opened;
    const rows = model[set].map(({ target, person }, at) => ({ target, person, logits: [logits[at] ?? []] }));
    const swapped = swappedLabels(onePerPerson(rows), model.labels.length);
    if (swapped.length > 0) this.#warnings.push(swapWarning(model.labels, swapped, set));
  }

  /** Evaluates a round's published model on this hospital's validation set. */
  async validate(tensors: NamedTensors): Promise<Evaluation> {
    this.#begin('validating');
    const published = this.#unpack(tensors);
    const { parameters, decision } = published;
    const judged = await this.#judgeOf(published)(parameters, this.#opened.model.validation, decision);
    this.#checkLabels(judged, 'validation');
    return { metrics: withoutDetails(judged.metrics), confusion: judged.confusion };
  }

  async save(tensors: NamedTensors): Promise<void> {
    await this.#save(this.#unpack(tensors));
  }

  async #lineage({ fineTuning, keptRound }: PublishedModel): Promise<Lineage | null> {
    const { invitation, job, model, folder } = this.#opened;
    const { terms, hospital, validates } = invitation;
    const { dataset, rows } = job.data;
    // A virtual hospital was assigned its rows, and does not know where they came from.
    if (rows !== null) return null;
    const { run } = await runOfStudy({ folder: folder.path, terms, hospital });
    const registered = dataset === null ? null : { dataset, run };
    const own = { registered, unit: isByPerson(model.train) ? 'person' : 'row' } as const;
    return withFineTuning(withParents(trainingOfStudy(terms, validates ? null : own), null), fineTuning, keptRound);
  }

  async #save(published: PublishedModel): Promise<void> {
    const { invitation, job, model: own } = this.#opened;
    const { definition, labels, masking, train } = own;
    const { splitsByHash } = job.data;
    const lineage = await this.#lineage(published);
    const facts = { ...factsOfTerms(invitation.terms), lineage, labels, splitsByHash, masking };
    const trained = { definition, session: own.session(), baseModel: invitation.terms.model.name };
    await savePublishedModel(this.folder, trained, facts, published);
    await writeLanguages(this.folder, own.languages, this.#isPrivate);
    // The first profile stays, because its difference from a later one would show the tokens of a patient who has withdrawn.
    if (this.#isPrivate || !existsSync(join(this.folder, profileFileName)))
      await writeProfile(this.folder, profileOf(train, this.#isPrivate, own.checkpoint.tokenizer()));
  }

  /**
   * Saves the final adapter and evaluates it on the test set. Returns null if there is nothing to evaluate. Under DP-SGD no decision rule
   * is fitted here, because a fit on the validation set would not be differentially private.
   */
  async saveAndTest(adapter: NamedTensors): Promise<TestedResult | null> {
    const { invitation, job, model } = this.#opened;
    const { counts } = invitation.terms;
    if (job.evaluatesShared) this.#begin('testing');
    if (counts?.given !== undefined) return await this.#testGiven(adapter);
    // A simulation saves the model itself. Its hospitals' copies of the deltas would all be in memory at once.
    if (!job.evaluatesShared && job.keepsRounds && invitation.terms.deltaBytes !== undefined) return null;
    const published = this.#unpack(adapter);
    const [{ parameters, decision: shared }, judge] = [published, this.#judgeOf(published, this.#reporter('testing'))];
    const isFitted = shared === null && job.evaluatesShared && !this.#isPrivate;
    const saved = readDecision(this.folder);
    const decision = isFitted ? await ownDecision(model, judge, parameters, saved) : withMovedThreshold(shared, saved);
    await this.#save({ ...published, decision });
    if (job.evaluatesShared && !invitation.validates && !this.#isPrivate)
      await writeMemorisation(
        this.folder,
        await testMemorisation(model.session(), parameters, model, { signal: this.#surroundings.signal }),
      );
    if (!job.evaluatesShared || model.test.length === 0) return null;
    const known = noKnownResponses();
    const { judgement, ...tested } = await this.#test(model, published, decision, known);
    this.#checkLabels(judgement, 'test');
    await writeUnusableMark(this.folder, isUnusable(tested.evaluation.metrics));
    const counted = countedRows(this.#opened).model;
    if (counted === model) return tested;
    const contenders = async () =>
      counted.test.length === 0 ? {} : await (await this.#test(counted, published, decision, known)).contenders();
    return { ...tested, contenders };
  }

  /** Returns the comparison with the local-only model, if the study's counts needed one. It is for this hospital's user, and is never sent. */
  get comparison(): HospitalEvent | null {
    return this.#comparison;
  }

  async #compare(model: HospitalModel, together: Judgement): Promise<Judgement> {
    const alone = await evaluateLocalOnly({ ...this.#opened, model }, this.#surroundings);
    this.#comparison = comparedEvent(together, alone, model);
    return alone;
  }

  /** Evaluates the published model on the test rows of `model`, with this hospital's decision rule. */
  async #test(
    model: HospitalModel,
    published: PublishedModel & { readonly parameters: Float32Array },
    decision: Decision | null,
    known: KnownResponses,
  ): Promise<TestedResult & { readonly judgement: Judgement }> {
    const [{ invitation }, { signal }, shared] = [this.#opened, this.#surroundings, published.decision];
    const { evaluation, judgement, baseline } = await testShared(
      model,
      this.#judgeOf(published, this.#reporter('testing')),
      { ...published, decision },
      this.#isPrivate,
      { signal, onWritten: this.#reporter('writingResponses') },
      known,
    );
    const linear = published.linear && (await this.#testLinearStage(published.linear, model));
    const metrics = {
      ...evaluation.metrics,
      ...linearComparison(judgement, linear, published.fineTuning, model),
      ...keywordComparison(judgement, invitation.terms.recipe, invitation.terms.meanings, model),
      ...(published.keptRound && { keptRound: published.keptRound }),
    };
    const decided = (by: Decision | null): Judgement =>
      model.evaluator.judge(judgement.logits, model.test, by, metrics.loss);
    const untrained = metrics.untrained && {
      ...judgement,
      metrics: { ...metrics.untrained, answers: metrics.answers },
    };
    return {
      judgement,
      evaluation: { ...evaluation, metrics },
      contenders: async () => ({
        // A form's counts always have the keyword rule as their baseline, because not every hospital can fit the linear extractor.
        model: metrics.form ? judgement : decision === null ? { ...judgement, metrics } : decided(shared),
        tuned:
          shared === null && model.labels.length > 0 && !invitation.validates && !model.evaluator.judgeLinear
            ? decided(asTrained(decision))
            : null,
        baseline: untrained ?? baseline,
        linear: linear ?? null,
        // The local-only model is skipped in a study with differential privacy, because it would be trained on the same rows without that
        // protection.
        alone:
          invitation.terms.counts?.alone && !invitation.validates && !this.#isPrivate
            ? await this.#compare(model, decision === null ? { ...judgement, metrics } : decided(asTrained(decision)))
            : null,
      }),
    };
  }

  async #testLinearStage(linear: CompleteModel, { evaluator, frozen, test }: HospitalModel): Promise<Judgement> {
    const { takeTurn, signal } = this.#surroundings;
    const endTurn = await takeTurn();
    try {
      return evaluator.judge(
        await onFrozenModel(await frozen(), linear, { signal, onRead: this.#reporter('testing') }).logits(test),
        test,
        linear.decision,
      );
    } finally {
      endTurn();
    }
  }

  /** Deletes the local-only model. Call it once that model's counts are in the sum. */
  async deleteLocalOnlyModel(): Promise<void> {
    await rm(localOnlyFolder(this.#opened.folder.path), { recursive: true, force: true });
  }

  get #isPrivate(): boolean {
    return effectivePrivacy(this.#opened.invitation.terms, this.#opened.job) !== null;
  }

  /** Saves and evaluates an external adapter exactly as it was published, with its own thresholds. */
  async #testGiven(files: NamedTensors): Promise<TestedResult> {
    const { invitation, job, model } = this.#opened;
    if (adapterHash(files) !== invitation.terms.initialAdapter) throw adapterMismatch();
    const write = async (): Promise<void> => {
      await mkdir(this.folder, { recursive: true, mode: 0o700 });
      for (const [name, bytes] of unpackFiles(files)) await writeFileAtomically(join(this.folder, name), bytes, 0o600);
    };
    await whileDoing('saving the adapter', write(), 'join again');
    const saved = { adapter: this.folder, model: invitation.terms.model.name, test: model };
    const judged = await evaluateSavedAdapter(job, saved, this.#surroundings.signal, (decision) => decision);
    this.#checkLabels(judged, 'test');
    const { metrics, confusion } = judged;
    return { evaluation: { metrics, confusion }, contenders: async () => await Promise.resolve({ model: judged }) };
  }
}

const adapterMismatch = (): Failure => failureFor('adapter-mismatch', 'sentAdapterDiffers');
