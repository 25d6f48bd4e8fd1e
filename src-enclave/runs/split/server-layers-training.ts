// Trains the server's layers of a split model, with one optimiser across all rounds as in centralised training. Its state is journalled, so
// a server that was stopped and restarted produces bit-identical results.

import { Failure } from '../../base/failure.ts';
import { openJournal } from '../../base/journal.ts';
import { OnnxExecutor } from '../../engine/onnx/onnx-executor.ts';
import { flatParameters, splitParameters } from '../../engine/parameter-layout.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import { planNoise } from '../../privacy/plan-noise.ts';
import type { StudyTerms } from '../../protocol/study/study.ts';
import type { CutExamples } from '../../server/hidden-states.ts';
import type { OpenServerLayers } from '../../server/serve-study.ts';
import { cutLimits } from '../../training/activations/cut-parts.ts';
import { evaluateModel } from '../../training/evaluation/evaluation.ts';
import { textsSha256 } from '../../training/batching/encode.ts';
import { batchInStudy } from '../../training/batching/fitting-batch.ts';
import { startFromHead } from '../../training/head-first/fit-head.ts';
import { FrozenModel } from '../../training/head-first/frozen-model.ts';
import { ModelSession } from '../../training/model-session.ts';
import { BackModel } from '../../training/activations/split-answers.ts';
import { Trainer, type TrainerSnapshot } from '../../training/trainer.ts';
import { readTrainingPosition, writeTrainingPosition } from '../../training/training-position.ts';
import { trainerOptions } from '../../recipe/schedule.ts';
import { evaluationBatch } from '../evaluation/evaluated-rows.ts';
import { defineModel, openNamedModel } from '../run-model.ts';
import { evaluatorOf } from '../../tasks/index.ts';
import { journalPace, trainResumably, type Next, type TimedStep } from '../../training/resumable-training.ts';

const journalEvery = 20;

type BackSurroundings = { readonly storeRoot: string; readonly threads: number; readonly folder: string };

/** @throws Failure model-missing or model-corrupt if the server does not have the model that the terms name. */
export async function openServerLayers(
  terms: StudyTerms,
  { storeRoot, threads, folder }: BackSurroundings,
): Promise<OpenServerLayers> {
  const { recipe, rounds, model } = terms;
  const checkpoint = await openNamedModel(storeRoot, model.name);
  if (checkpoint.sha256() !== model.sha256) {
    checkpoint.close();
    throw new Failure(
      'model-corrupt',
      `The model ${model.name} on this server differs from the base model in the study’s terms. Add the correct model with cloister model add.`,
    );
  }
  const definition = defineModel(checkpoint, recipe, { ...recipe, classes: recipe.labels.length });
  const { layout } = definition;
  const executor = new OnnxExecutor(weightSource(checkpoint.weights), { threads });
  const journal = await openJournal(folder, 'back-half');
  const { epochs, split, privacy, dpSgd } = recipe;
  // With DP-SGD the server adds the noise once. Losses, gradient norms, token counts and evaluations would not be covered by the guarantee,
  // so they are not sent to the hospitals.
  const noise = privacy && dpSgd && { ...dpSgd, ...planNoise(dpSgd, privacy.epsilon, privacy.delta) };
  const untold = noise && { loss: 0, gradientNorm: 0, tokens: 0 };
  let open: {
    readonly examples: CutExamples;
    readonly trainer: Trainer;
    readonly inputs: string;
    readonly session: ModelSession;
  } | null = null;

  const trainerFor = async (
    examples: CutExamples,
    before: number,
    initial: Float32Array,
    steps: number,
    signal?: AbortSignal,
  ) => {
    const { texts, states } = examples;
    const inputs = await textsSha256(texts);
    const batch = batchInStudy(terms, texts.length);
    const session = new ModelSession(definition, executor, states);
    const fitted = recipe.headFirst && startFromHead(new FrozenModel(session, initial), texts, { signal });
    const options = {
      ...trainerOptions({ ...recipe, batch, epochs: rounds * epochs }, rounds * steps),
      ...(noise && { privacy: { ...noise, key: examples.secret } }),
      ...(fitted && { roundRules: { labelOffsets: fitted.labelOffsets } }),
    };
    const entry = await journal.read();
    const found = entry === null ? null : readTrainingPosition(entry.bytes);
    const isOfRound = (step: number): boolean => step >= before && step <= before + steps;
    const none = new Float32Array(layout.length);
    // If hospitals joined or left, the optimiser keeps its moment estimates. With DP-SGD they are reset, because they would carry over
    // gradients of steps that are then repeated, which would cost privacy twice.
    const known = before === 0 || noise ? undefined : found?.snapshot;
    const { firstMoment, secondMoment } = known ?? { firstMoment: none, secondMoment: none };
    const fresh = async (): Promise<TrainerSnapshot> => {
      const parameters = fitted && before === 0 ? await fitted.parameters() : initial;
      return { step: before, lossSum: 0, parameters, firstMoment, secondMoment };
    };
    const snapshot = found?.inputs === inputs && isOfRound(found.snapshot.step) ? found.snapshot : await fresh();
    await open?.session.dispose();
    return { examples, inputs, session, trainer: new Trainer(session, texts, options, { snapshot }) };
  };

  const limits = cutLimits(definition, recipe);
  return {
    limits,
    train: async function* (examples, round, adapter, signal) {
      const rows = examples.texts.length;
      const steps = noise ? noise.steps / rounds : epochs * Trainer.stepsPerEpoch(rows, batchInStudy(terms, rows));
      const before = (round - 1) * steps;
      if (open?.examples !== examples)
        open = await trainerFor(examples, before, flatParameters(layout, adapter), steps, signal);
      const { trainer, inputs, session } = open;
      const position = { round, base: terms.initialAdapter, inputs };
      let losses = 0;
      let trained = 0;
      const write = (snapshot: TrainerSnapshot) =>
        journal.write([writeTrainingPosition(position, { ...snapshot, ...(noise && { lossSum: 0 }) })]);
      const tell = function* (step: TimedStep): Generator<TimedStep, Next, void> {
        losses += step.loss;
        trained++;
        yield { ...step, step: step.step - before, steps, ...untold };
        return step.step === before + steps ? 'stop' : 'continue';
      };
      if (trainer.snapshot().step < before + steps)
        yield* trainResumably(trainer, { isDue: journalPace(journalEvery), write }, tell, signal);
      return {
        adapter: splitParameters(layout, trainer.parameters),
        examples: examples.texts.length,
        loss: noise ? 0 : trained === 0 ? trainer.meanLoss : losses / trained,
        evaluation:
          examples.heldOut.length === 0 || noise
            ? null
            : await evaluateModel(
                session,
                examples.heldOut,
                evaluatorOf(recipe),
                trainer.parameters,
                evaluationBatch,
                signal,
              ),
      };
    },
    model: (adapter) => new BackModel(definition, executor, split?.cut ?? 0, flatParameters(layout, adapter), limits),
    close: async () => {
      await executor.dispose();
      checkpoint.close();
    },
  };
}
