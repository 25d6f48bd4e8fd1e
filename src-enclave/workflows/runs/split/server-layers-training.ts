// Connects the trainer of a split model to a study's server: its base model, its journal and the model that it may keep.

import { Failure } from '../../../common/base/failure.ts';
import { openJournal } from '../../../common/base/journal.ts';
import { OnnxExecutor } from '../../../ml/engine/onnx/onnx-executor.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { planNoise } from '../../../security/privacy/plan-noise.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import type { CutExamples } from '../../../federation/server/hidden-states.ts';
import type { OpenServerLayers } from '../../../federation/server/serve-study.ts';
import { cutLimits } from '../../../ml/training/activations/cut-parts.ts';
import { textsSha256 } from '../../../ml/training/batching/encode.ts';
import { BackModel } from '../../../ml/training/activations/split-answers.ts';
import { unpackModel } from '../../../ml/training/linear/published-model.ts';
import { readTrainingPosition, writeTrainingPosition } from '../../../ml/training/training-position.ts';
import { recipeOfTerms } from '../../../ml/recipe/stored.ts';
import { defineModel, openNamedModel } from '../run-model.ts';
import { SplitTrainer } from '../../../federation/local/split-trainer.ts';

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
  const { split, linear, privacy } = decodeTerms(terms);
  const { dpSgd } = recipe;
  // With DP-SGD the server adds the noise once. Losses, gradient norms, token counts and evaluations would not be covered by the guarantee,
  // so they are not sent to the hospitals.
  const noise = privacy && dpSgd && { ...dpSgd, ...planNoise(dpSgd, privacy.epsilon, privacy.delta) };
  const untold = noise && { loss: 0, gradientNorm: 0, tokens: 0 };
  let open: { readonly examples: CutExamples; readonly trainer: SplitTrainer; readonly inputs: string } | null = null;

  const trainerFor = async (examples: CutExamples, initial: Float32Array) => {
    await open?.trainer.dispose();
    const training = { definition, executor, recipe: recipeOfTerms(terms), rounds, initial, examples };
    const trainer = new SplitTrainer({ ...training, privacy: noise ? { ...noise, key: examples.secret } : null });
    return { examples, trainer, inputs: await textsSha256(examples.texts) };
  };

  const limits = cutLimits(definition, recipe);
  return {
    limits,
    train: async function* (examples, round, { published, initial }, signal) {
      if (open?.examples !== examples) open = await trainerFor(examples, flatParameters(layout, initial));
      const { trainer, inputs } = open;
      const entry = await journal.read();
      const found = entry && readTrainingPosition(entry.bytes);
      const result = yield* trainer.round(
        { round, published },
        {
          saved: found && {
            snapshot: found.snapshot,
            watch: found.safeguards.watch,
            lossSince: found.lossSince ?? 0,
            isStale: found.inputs !== inputs,
          },
          every: 20,
          write: (snapshot, lossSince, watch) =>
            journal.write([
              writeTrainingPosition({ round, base: terms.initialAdapter, inputs, lossSince }, snapshot, { watch }),
            ]),
        },
        // Without a linear stage, hospitals may run an earlier release, which rejects the additional fields.
        ({ before, ahead, roundPasses, ...step }) => [
          { ...step, ...(linear && { before, ahead, roundPasses }), ...untold },
        ],
        { signal },
      );
      return { ...result, evaluation: await trainer.evaluate(result.adapter, { signal }) };
    },
    model: (published) => {
      const { adapter, words, decision } = unpackModel(published, recipe.labels.length);
      const parameters = flatParameters(layout, adapter);
      return new BackModel(definition.withWords(words), executor, split?.cut ?? 0, parameters, limits, decision);
    },
    close: async () => {
      await executor.dispose();
      checkpoint.close();
    },
  };
}
