// The fourth stage of preparing a run. It defines the adapter and the head, sets their first values, and plans differential privacy.

import type { Recipe } from '../../../common/schemas/recipe.ts';
import { startRunFromDescriptions } from '../label-descriptions.ts';
import { beginFrom } from '../plan/earlier-adapter.ts';
import { expectLabelMemory } from '../plan/label-memory.ts';
import { defineRecipeModel } from '../plan/model-facts.ts';
import { planPrivacy } from '../plan/plan-dp-sgd.ts';
import { expectDeltaRoom, expectSendable } from '../plan/sent-adapter.ts';
import { initialParameters } from '../run-model.ts';
import type { EncodedData } from './encode-data.ts';
import type { RunData } from './read-data.ts';
import { federationOf, type RunRequest } from './run-request.ts';
import { privateKeywords } from '../../../ml/training/head-first/description-start.ts';

export type BuiltModel = Awaited<ReturnType<typeof buildModel>>;

/** @throws Failure if the adapter is too large to send or to keep, or cannot start as the user asked. */
export async function buildModel(
  { options, checkpoint, saved }: RunRequest,
  { dataset: { labels }, published }: RunData,
  { texts, textsByHospital }: EncodedData,
  chosen: Recipe,
) {
  const definition = defineRecipeModel(checkpoint, chosen, published);
  const federation = federationOf(options);
  if (federation) expectSendable(definition, federation);
  if (federation && saved === null && options.out !== null) await expectDeltaRoom(definition, federation, options.out);
  const initial = initialParameters(definition, options.seed, checkpoint);
  const from = options.from && beginFrom(options.from, checkpoint, { definition, labels }, initial);
  expectLabelMemory(definition, [texts.validation, texts.test], chosen.headFirst);
  const described = await startRunFromDescriptions(options, saved, {
    checkpoint,
    definition,
    recipe: chosen,
    initial,
  });
  const recipe = described?.recipe ?? chosen;
  const rows = { train: texts.train, hospitals: textsByHospital, splitsByHash: options.splitsByHash === true };
  const privacy = planPrivacy(recipe, definition, rows);
  return { definition: definition.withWords(privateKeywords(recipe)), initial, from, described, recipe, privacy };
}
