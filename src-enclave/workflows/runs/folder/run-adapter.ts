// Saves a run's adapter as a folder in PEFT's layout. This is the final adapter, or that of the last completed round if the run is
// unfinished.

import { productVersion } from '../../../common/base/assets.ts';
import { flatParameters, viewParameters } from '../../../ml/engine/parameter-layout.ts';
import { saveAdapter } from '../../../ml/model/adapters/adapter-files.ts';
import { hasEmbeddings, provenanceOf } from '../../../ml/model/adapters/revealing-files.ts';
import type { Lineage } from '../../../common/schemas/results/provenance.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import type { Decoding } from '../../../common/schemas/results/generation-metrics.ts';
import type { Masking } from '../../../common/schemas/datasets/masking.ts';
import { readingOf, type Reading } from '../../../common/options/reading.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { trainedDecoding } from '../../../common/options/decoding.ts';
import { maskingOfStudy } from '../../../common/schemas/study/model-inputs.ts';
import type { StudyTerms } from '../../../common/schemas/study/study.ts';
import type { CompleteModel } from '../../../ml/training/linear/fit-linear.ts';
import type { ModelSession } from '../../../ml/training/model-session.ts';
import { hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import { listsTerms } from '../../../ml/model/heads/word-head.ts';

type TrainedModel = {
  readonly definition: ModelDefinition;
  readonly session: ModelSession;
  readonly baseModel: string;
  /** As in `saveAdapter`. */
  readonly omitsPlaceholder?: boolean;
};

export type AdapterOrigin = TrainedModel &
  Pick<AdapterFacts, 'decoding'> & { readonly plan: RunPlan; readonly lineage: Lineage };

type AdapterFacts = Reading & {
  readonly task: Task;
  readonly labels: readonly string[];
  readonly modelSha256: string;
  readonly isSimulated: boolean;
  /** Null only for a virtual hospital's copy of the adapter, which is covered by the simulation's provenance record. */
  readonly lineage: Lineage | null;
  readonly masking?: Masking | undefined;
  readonly splitsByHash?: true | undefined;
  readonly decoding?: Decoding | undefined;
};

/** @throws Failure disk-full, no-permission. */
export async function saveRunAdapter(
  folder: string,
  { plan, lineage, decoding, ...model }: AdapterOrigin,
  parameters: Float32Array,
  decision: Decision | null = null,
): Promise<void> {
  const facts = {
    ...plan.recipe,
    masking: plan.data.masking,
    splitsByHash: plan.data.splitsByHash,
    lineage,
    decoding,
    modelSha256: plan.model.sha256,
    isSimulated: plan.command === 'simulate',
  };
  await saveTrainedAdapter(folder, model, facts, parameters, decision);
}

/** Returns what every copy of a study's model records from the terms. */
export const factsOfTerms = (terms: StudyTerms): Omit<AdapterFacts, 'lineage'> => ({
  ...terms.recipe,
  modelSha256: terms.model.sha256,
  isSimulated: terms.isSimulated,
  masking: maskingOfStudy(terms),
  decoding: trainedDecoding(terms.recipe),
});

/**
 * Saves the model that a study published: its adapter, plus the word-count head and decision rule if it has them.
 * @throws Failure disk-full, no-permission.
 */
export async function savePublishedModel(
  folder: string,
  { definition, ...model }: TrainedModel,
  facts: AdapterFacts,
  { adapter, words, decision }: CompleteModel,
): Promise<void> {
  const trained = { ...model, definition: definition.withWords(words) };
  await saveTrainedAdapter(folder, trained, facts, flatParameters(definition.layout, adapter), decision);
}

/** @throws Failure disk-full, no-permission. */
export async function saveTrainedAdapter(
  folder: string,
  { definition, session, baseModel, omitsPlaceholder = false }: TrainedModel,
  { task, labels, modelSha256, isSimulated, masking, splitsByHash, decoding, lineage, ...reading }: AdapterFacts,
  parameters: Float32Array,
  decision: Decision | null = null,
): Promise<void> {
  const { head, layout } = definition;
  const contents = {
    isGenerative: head.kind === 'languageModel',
    hasEmbeddings: hasEmbeddings(layout.entries.map(({ name }) => name)),
    hasWords: listsTerms(definition.words),
  };
  await saveAdapter(folder, {
    definition,
    parameters: viewParameters(layout, parameters),
    prefixTable: await session.prefixTable(parameters),
    baseModel,
    omitsPlaceholder,
    decision,
    sidecar: {
      // `saveAdapter` raises the schema as far as the settings require.
      schema: 1,
      task,
      adapter: definition.adapterConfig.kind,
      pooling: head.kind === 'classification' ? head.pooling : null,
      ...(hasLabelSets(task) && { problem_type: 'multi_label_classification' }),
      labels: [...labels],
      ...readingOf(reading),
      ...(decoding !== undefined && decoding !== 'plain' && { decoding }),
      ...(definition.words && { words: true }),
      baseModelSha256: modelSha256,
      masking: masking ?? null,
      ...(splitsByHash && { splitsByHash }),
      ...(isSimulated ? { simulated: true } : {}),
      ...(lineage && { provenance: { ...provenanceOf(lineage, contents), release: productVersion() } }),
    },
  });
}
