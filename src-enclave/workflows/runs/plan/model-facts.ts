// Defines the model that options or a recipe describe, and collects the facts about it that `resolveRecipe` needs.

import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { isEncoder } from '../../../ml/model/config.ts';
import type { HeadConfig, ModelDefinition } from '../../../ml/model/model-definition.ts';
import { generalModel, isClinicalClassifier } from '../../../common/options/built-in-models.ts';
import { supports } from '../../../common/schemas/tasks/index.ts';
import type { ModelFacts, RecipeOptions } from '../../../ml/recipe/facts.ts';
import { askedFrozenLayers, statedSettings } from '../../../ml/recipe/recipe.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { hasLinearHead } from '../../../ml/training/head-first/frozen-model.ts';
import { planHeadSteps } from '../../../ml/training/head-first/head-plan.ts';
import { defineModel, expectCut, initialParameters, openNamedModel } from '../run-model.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { createExecutor, type Computing } from '../../../ml/engine/choose-engine.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { withSession } from '../../../federation/local/open-model.ts';
import { withQuestion } from '../../../ml/model/asked-model.ts';
import { measureSharedDirection } from '../../../ml/training/dp/shared-direction.ts';
import { savingsOf } from '../../../common/wire/step-compression.ts';

type Shape = ReturnType<typeof statedSettings> | Recipe;
type Layout = Pick<Recipe, 'frozenLayers' | 'split'> & { readonly labels: readonly string[] };

/** @param published The classifier to continue from. @throws Failure option-invalid. */
export function defineRecipeModel(
  checkpoint: Checkpoint,
  recipe: Shape & Layout,
  published?: HeadConfig,
): ModelDefinition {
  const { task, labels, sparse, split, frozenLayers } = recipe;
  expectCut(split?.cut ?? frozenLayers, checkpoint.config.layers);
  const base = { task, classes: labels.length, sparse, split, frozenLayers, published };
  return defineModel(checkpoint, recipe, { ...('keywords' in recipe && recipe), ...base });
}

/** @throws Failure option-invalid if the options leave no layer to train. */
export function expectAskedLayers(options: Omit<RecipeOptions, 'classes' | 'reading'>, layers: number): void {
  if ((options.frozenLayers ?? 0) >= layers)
    throw failureFor('option-invalid', 'frozenLayersTooMany', { limit: layers - 1 });
  expectCut(options.federation?.split?.cut ?? askedFrozenLayers(options) ?? 0, layers);
}

/** Defines the model as the options state it, before the recipe is resolved. @throws Failure option-invalid. */
export function defineAskedModel(
  checkpoint: Checkpoint,
  options: Omit<RecipeOptions, 'reading'>,
  published?: HeadConfig,
): ModelDefinition {
  const frozenLayers = askedFrozenLayers(options) ?? 0;
  const layout = { labels: options.classes, frozenLayers, split: options.federation?.split ?? undefined };
  return defineRecipeModel(checkpoint, { ...statedSettings(options), ...layout }, published);
}

/**
 * Measures the settings for head-only steps. The learning rate is rounded to a power of two, and the built-in model lies close to a
 * rounding boundary. It is therefore always measured in float32 on the stored weights, so that a run's arithmetic cannot change the recipe.
 */
async function measureHeadSteps(
  { storeRoot, model, task, seed, question, epsilon }: RecipeOptions,
  asked: ModelDefinition,
  engine: Computing['engine'],
): Promise<Pick<ModelFacts, 'headSteps' | 'sharedDirection'>> {
  // A distilled encoder has nearly the general one's vectors, but its measurement can fall on the other side of that boundary.
  const stored = await openNamedModel(storeRoot, isClinicalClassifier(model, task) ? generalModel : model);
  try {
    const initial = initialParameters(asked, seed, stored);
    const computing = { engine: engine === 'tfjs' ? engine : 'onnx', arithmetic: 'float32' } as const;
    const executor = createExecutor(computing, weightSource(stored.weights), 1);
    return await withSession(asked, executor, async (session) => {
      const headSteps = await planHeadSteps(session, initial);
      if (typeof question !== 'string' || epsilon === null) return { headSteps };
      const tokenizer = withQuestion(stored.tokenizer(), { question });
      return { headSteps, sharedDirection: await measureSharedDirection(session, tokenizer, initial) };
    });
  } finally {
    stored.close();
  }
}

/** @param asked The result of `defineAskedModel`. @param engine The engine that works on this computer. */
export async function modelFactsOf(
  checkpoint: Checkpoint,
  options: RecipeOptions,
  asked: ModelDefinition,
  engine: Computing['engine'] = 'onnx',
): Promise<ModelFacts> {
  const { task, epsilon, federation } = options;
  const { config, head } = asked;
  // Without a question, a decoder's last position says little about the label, so it keeps its adapter under DP-SGD.
  const suitsHeadAlone = isEncoder(config) || (typeof options.question === 'string' && options.adapter === 'head');
  const mayTakeHeadSteps =
    epsilon === null ? federation !== null && federation.together !== 'rounds' && options.headFirst : suitsHeadAlone;
  const isMeasured = mayTakeHeadSteps && supports(task, 'head-first') && hasLinearHead(asked);
  const layoutWith = (frozenLayers: number) =>
    defineRecipeModel(checkpoint, { ...statedSettings(options), labels: options.classes, frozenLayers }).layout;
  return {
    hiddenSize: config.hiddenSize,
    hasLinearHead: hasLinearHead(asked),
    headTensors: [...asked.headParameterNames],
    hasPublishedHead: head.kind === 'classification' && head.isPublished === true,
    ...(isMeasured ? await measureHeadSteps(options, asked, engine) : { headSteps: null }),
    adapterBytes: (frozenLayers) => layoutWith(frozenLayers).length * Float32Array.BYTES_PER_ELEMENT,
    savings: (frozenLayers) => savingsOf(layoutWith(frozenLayers).entries),
  };
}
