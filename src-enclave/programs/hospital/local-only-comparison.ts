// Measures what a hospital gained from joining a study. After the study, a local-only model is trained on this computer from the hospital's
// own rows, and both models are evaluated on the same test set. The local-only model is then discarded.

import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { openJournal, type Journal } from '../../common/base/journal.ts';
import { createExecutor, resolveComputing } from '../../ml/engine/choose-engine.ts';
import { flatParameters } from '../../ml/engine/parameter-layout.ts';
import { weightSource } from '../../ml/model/weights/weight-source.ts';
import { withoutDetails, withPositiveLabel } from '../../common/schemas/results/case-figures.ts';
import { asTrained, type Decision } from '../../common/schemas/results/decision.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import { linearForm, isReadWhole } from '../../common/options/reading.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import { recipeInStudy } from '../../federation/local/local-only.ts';
import { openAdapter } from '../../workflows/runs/open-adapter.ts';
import { evaluationBatch, judgeModel, type Judgement } from '../../ml/training/evaluation/evaluation.ts';
import { divergenceCheckOf } from '../../ml/training/divergence.ts';
import { revisionFor } from '../../common/wire/linear-sums.ts';
import { FrozenModel, hasLinearHead } from '../../ml/training/head-first/frozen-model.ts';
import { learnHeadFirst } from '../../ml/training/head-first/head-first.ts';
import { ModelSession } from '../../ml/training/model-session.ts';
import { besideShared } from '../../ml/training/evaluation/paired.ts';
import { expectFileUsable } from './hospital-gate.ts';
import type { HospitalModel } from './hospital-model.ts';
import { answersOf, ownDecision, type Judge } from './shared-result.ts';
import { adapterFolderIn, whileOpen, type ParentServices, type Opened } from './open-study-resources.ts';
import { fitAtSite } from '../../ml/training/fields/fit-at-site.ts';
import { planTuning, type TuningSettings } from '../../ml/training/linear/tuning-plan.ts';
import { tuningFactor } from '../../common/options/default-hyperparameters.ts';
import { startFromDescriptions } from '../../workflows/runs/label-descriptions.ts';
import { journalledTuning } from './local-only-training.ts';
import { hasLabelSets } from '../../common/schemas/tasks/index.ts';
import { withoutLeakedRows } from './independent-rows.ts';
import { engineThreads } from '../../ml/engine/engine-threads.ts';

/**
 * Trains the local-only model and evaluates it on the test set. It trains as `cloister train` would if the terms read whole texts and the
 * model has a linear head, and otherwise with the hyperparameters in the terms.
 */
async function* trainAndEvaluateLocalOnly(
  invitation: Pick<InvitationBody, 'terms' | 'hospital'>,
  model: HospitalModel,
  journal: Journal,
  signal: AbortSignal,
): AsyncGenerator<HospitalEvent, Judgement, void> {
  const { definition, train, validation, test } = model;
  const { judgeLinear } = model.evaluator;
  const form = linearForm(invitation.terms.recipe);
  if (form && judgeLinear) return await judgeLinear(await fitAtSite(form, train, { signal }), test, { signal });
  const isHeadFirst = isReadWhole(invitation.terms.recipe) && hasLinearHead(definition);
  const tune = journalledTuning(recipeInStudy(invitation, isHeadFirst), model, journal, signal);
  const terms = decodeTerms(invitation.terms);
  const settings: TuningSettings = {
    mode: 'local-only',
    isMultiLabel: hasLabelSets(terms.recipe.task),
    restarts: terms.restarts,
    divergence: divergenceCheckOf(terms.recipe),
    revision: terms.mode === 'steps' && terms.linear ? terms.linear.revision : revisionFor(model.evaluator.labels),
    tuningFactor: tuningFactor({ ...terms.recipe, model: terms.model.name }),
  };
  const initial = await model.initial();
  // The local-only model starts from the same descriptions as the study's, or the study's gain would be overstated.
  const { recipe: agreed } = invitation.terms;
  const start = { checkpoint: model.checkpoint, definition, recipe: agreed, earlier: agreed, initial };
  const described =
    terms.recipe.describedLabels && !terms.privacy
      ? await startFromDescriptions(invitation.terms.meanings ?? {}, start)
      : null;
  if (!isHeadFirst) {
    const values = yield* tune({ plan: planTuning(settings, null), train, validation, start: initial });
    const judge: Judge = (parameters, texts, decision) =>
      judgeModel(model.session(), texts, model.evaluator, parameters, evaluationBatch, signal, undefined, decision);
    const judged = await judge(values, test, await ownDecision(model, judge, values));
    return { ...judged, metrics: { ...judged.metrics, ...(await answersOf(model, values, null, { signal })) } };
  }
  const frozen = new FrozenModel(model.session(), initial);
  await frozen.read([...train, ...validation, ...test], { signal });
  const rows = { evaluator: model.evaluator, train, validation };
  const learned = yield* learnHeadFirst({
    ...rows,
    frozen,
    tune,
    settings,
    countsWords: true,
    described: described?.recipe,
    signal,
  });
  return model.evaluator.judge(await learned.logits(test), test, learned.decision);
}

type Surroundings = { readonly emit: (event: HospitalEvent, atMs: number) => void; readonly signal: AbortSignal };

export const localOnlyFolder = (folder: string): string => join(folder, 'alone');

/** Trains and evaluates the local-only model. Training resumes from its last step if its folder still exists. */
export async function evaluateLocalOnly(
  { invitation, folder, model }: Opened,
  { emit, signal }: Surroundings,
): Promise<Judgement> {
  emit({ kind: 'working', activity: 'trainingLocalOnly' }, Date.now());
  const own = localOnlyFolder(folder.path);
  await mkdir(own, { recursive: true, mode: 0o700 });
  const running = trainAndEvaluateLocalOnly(invitation, model, await openJournal(own, 'training'), signal);
  let next = await running.next();
  for (; next.done !== true; next = await running.next()) {
    emit(next.value, Date.now());
    await expectFileUsable(model);
  }
  await expectFileUsable(model);
  return next.value;
}

/**
 * Evaluates a saved adapter on the test set.
 * @param decided Turns the adapter's saved thresholds into the ones to use.
 */
export async function evaluateSavedAdapter(
  job: HospitalJob,
  { adapter, model, test }: { readonly adapter: string; readonly model: string; readonly test: HospitalModel },
  signal: AbortSignal,
  decided: (saved: Decision | null) => Decision | null,
): Promise<Judgement> {
  const { storeRoot, weights, engine, arithmetic = 'float32', inferenceArithmetic } = job;
  const { checkpoint, definition, parameters, decision, sidecar } = await openAdapter({
    adapter,
    model,
    weights,
    storeRoot,
  });
  try {
    const computing = await resolveComputing({ storeRoot, engine: engine ?? 'auto', arithmetic, inferenceArithmetic });
    const executor = createExecutor(computing, weightSource(checkpoint.weights), engineThreads(job, checkpoint.config));
    try {
      const session = new ModelSession(definition, executor);
      const values = flatParameters(definition.layout, parameters);
      const decoding = sidecar?.decoding ?? 'plain';
      const written = await answersOf({ ...test, decoding, session: () => session }, values, null, { signal });
      const judged = await judgeModel(
        session,
        test.test,
        test.evaluator,
        values,
        evaluationBatch,
        signal,
        undefined,
        decided(decision),
      );
      return { ...judged, metrics: { ...judged.metrics, ...written } };
    } finally {
      await executor.dispose();
    }
  } finally {
    checkpoint.close();
  }
}

export function comparedEvent(
  together: Judgement,
  alone: Judgement,
  { labels, test }: HospitalModel,
): Extract<HospitalEvent, { kind: 'compared' }> {
  const ofAlone = withPositiveLabel(withoutDetails(alone.metrics), together.metrics.finding?.label);
  const beside = besideShared(alone, { ...together, labels, texts: test });
  return { kind: 'compared', together: withoutDetails(together.metrics), alone: { ...ofAlone, ...beside } };
}

/**
 * Runs the comparison, resuming from the last step if it was stopped.
 * @throws Failure, or the signal's reason if it is stopped.
 */
export async function compareWithLocalOnly(
  asked: HospitalJob,
  { emit, signal, ...keepers }: Surroundings & ParentServices,
): Promise<void> {
  await whileOpen(asked, keepers, {
    expect: async ({ terms, validates }, folder) => {
      if (validates) throw failureFor('option-invalid', 'validatorHasNoLocalModel');
      if (decodeTerms(terms).keepsModel) throw failureFor('option-invalid', 'keptModelNotComparable');
      const isOver = (await folder.earlierEvents()).some(({ event }) => event.kind === 'finished');
      if (!isOver) throw failureFor('option-invalid', 'compareAfterEnd');
    },
    work: async (opened) => {
      const { invitation, folder, job } = opened;
      const { terms } = invitation;
      const independent = withoutLeakedRows(opened.model);
      const model = independent.test.length > 0 ? independent : opened.model;
      if (model.test.length === 0) throw failureFor('data-empty', 'compareWithoutTestSet');
      const { privacy } = decodeTerms(terms);
      const adapter = adapterFolderIn(folder.path, terms.isSimulated);
      const alone = await evaluateLocalOnly({ ...opened, model }, { emit, signal });
      // Release the first engine, because two at once would need twice the memory.
      await model.releaseEngine();
      const together = await evaluateSavedAdapter(
        job,
        { adapter, model: terms.model.name, test: model },
        signal,
        asTrained,
      );
      const compared = { ...comparedEvent(together, alone, model), ...(privacy && { hiding: privacy }) };
      const atMs = Date.now();
      await folder.append(compared, atMs);
      await rm(localOnlyFolder(folder.path), { recursive: true, force: true });
      emit(compared, atMs);
    },
  });
}
