// The third stage of preparing a run. It chooses the arithmetic and every training setting, or takes them from the saved plan.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { dataFactsOf } from '../../../ml/recipe/facts.ts';
import { withModelTargets } from '../../../ml/recipe/model-targets.ts';
import { resolveRecipe } from '../../../ml/recipe/resolve.ts';
import { withPooling } from '../choose-pooling.ts';
import { trainingComputing } from '../compute/model-computing.ts';
import { withDefaultCut } from '../plan/choose-cut.ts';
import { defineAskedModel, modelFactsOf } from '../plan/model-facts.ts';
import type { EncodedData } from './encode-data.ts';
import type { RunData } from './read-data.ts';
import { federationOf, foldsOf, type RunRequest } from './run-request.ts';
import { withReading } from '../../../common/schemas/recipe.ts';

/** Returns the model as the user asked for it, and the options with the defaults that depend on the base model and the task. */
export function askedModel({ options, checkpoint }: RunRequest, { dataset, published }: RunData) {
  const { task, labels: classes } = dataset;
  const forTask = { ...withPooling(checkpoint, options), task, classes, federation: federationOf(options) };
  const withTargets = withModelTargets(forTask, checkpoint.config.hiddenSize);
  const isCutOpen = options.command === 'simulate' && options.cut === null;
  const settings = isCutOpen ? withDefaultCut(withTargets, checkpoint) : withTargets;
  return { settings, definition: defineAskedModel(checkpoint, settings, published) };
}

/** @throws Failure option-invalid. */
export async function chooseRecipe(
  { options, checkpoint, saved }: RunRequest,
  asked: ReturnType<typeof askedModel>,
  { reading, texts, hospitals }: EncodedData,
) {
  // An accelerator uses its own integer arithmetic, so a shielded run does not choose one here.
  const computing = await trainingComputing(
    checkpoint,
    options.shielding === null ? options : { ...options, arithmetic: 'float32' },
    options.resume.kind === 'again' ? null : saved,
  );
  const settings = { ...asked.settings, reading };
  // A run that is repeated after a withdrawal may have other labels, and another form.
  const { recipe, proposal } = saved
    ? { recipe: { ...withReading(saved.recipe, reading), labels: [...settings.classes] }, proposal: null }
    : resolveRecipe(
        settings,
        await modelFactsOf(checkpoint, settings, asked.definition, computing.engine),
        dataFactsOf(texts.train, hospitals ?? []),
      );
  if (foldsOf(options) !== null && recipe.headFirst === null) throw failureFor('option-invalid', 'foldsRefused');
  return { computing, recipe, proposal };
}
