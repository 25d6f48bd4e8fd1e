// Reads `--meanings` and decides which descriptions a model starts from (training/head-first/description-start.ts).
// `train`, `simulate` and `study` all set the initial adapter here, so a server needs to know only which labels are described.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../ml/model/model-definition.ts';
import { acceptsDescriptions } from '../../common/schemas/dp/noise-costs.ts';
import { notesModel } from '../../common/options/built-in-models.ts';
import { isEncoder } from '../../ml/model/config.ts';
import { samples } from '../../common/schemas/datasets/samples.ts';
import { describableLabels, descriptionsOf, type Descriptions } from '../../common/schemas/dp/descriptions.ts';
import { clearLabel } from '../../common/schemas/dp/fixed-label.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import type { RunPlan } from '../../common/schemas/results/run-plan.ts';
import { linearStageOf, type Recipe } from '../../common/schemas/recipe.ts';
import { maxDenseLabels } from '../../common/wire/linear-sums.ts';
import { hasTwoClasses } from '../../common/schemas/tasks/index.ts';
import { describeHead } from '../../ml/training/head-first/described-head.ts';
import { hasLinearHead, isLinearProbe } from '../../ml/training/head-first/frozen-model.ts';
import { withPlainSession } from '../../federation/local/open-model.ts';
import { headScaleOf, logitsPerSpread } from '../../ml/training/head-first/description-start.ts';
import { keywordSumBytes } from '../../ml/recipe/linear-size.ts';

/** Parses `--meanings "yes=has it; no=has not"`. @throws Failure option-invalid. */
export function meaningsOf(text: string, labels: readonly string[]): Record<string, string> {
  const parts = text.split(';').filter((part) => part.trim() !== '');
  return Object.fromEntries(
    parts.map((part) => {
      const [label = '', ...rest] = part.split('=');
      const meaning = rest.join('=').trim();
      if (labels.includes(label.trim()) && meaning !== '') return [label.trim(), meaning];
      throw failureFor('option-invalid', 'descriptionsMalformed', {
        part: part.trim(),
        labels: labels.join(', ') || sentence('failures.labelsUnspecified'),
      });
    }),
  );
}

type Start = {
  readonly checkpoint: Checkpoint;
  readonly definition: ModelDefinition;
  readonly recipe: Recipe;
  /** The parameters that training starts from. They are changed in place. */
  readonly initial: Float32Array;
  /** The recipe of the run or study that is resumed or repeated, which keeps the start that it had. */
  readonly earlier?: Recipe | undefined;
};

type Described = {
  /** The labels whose descriptions were used. */
  readonly labels: string[];
  /** The descriptions as a run's plan records them. */
  readonly planned: { readonly descriptions?: Descriptions };
  /** The recipe to train this head with. */
  readonly recipe: Recipe;
};

/**
 * Keywords need a linear stage to correct them, or DP-SGD, whose head learns beside them. The server of a split model never sees a text, so
 * it has them only if the hospitals send words.
 */
const canReadKeywords = (recipe: Recipe): boolean =>
  recipe.split ? recipe.split.linear?.words === true : (recipe.privacy ?? linearStageOf(recipe)) !== undefined;

function withKeywords(recipe: Recipe, keywords: string[]): Recipe {
  const { split, federation, labels } = recipe;
  const linear = federation?.linear;
  const maxBytes = (linear?.maxBytes ?? 0) + keywordSumBytes(keywords, labels.length);
  return {
    ...recipe,
    keywords,
    ...(split?.linear && { split: { ...split, linear: { ...split.linear, keywords } } }),
    ...(linear && { federation: { ...federation, linear: { ...linear, maxBytes } } }),
  };
}

/** Sets the initial head. Returns null if this model and task can use none of the descriptions. */
export async function startFromDescriptions(
  meanings: Descriptions,
  { checkpoint, definition, recipe, initial, earlier }: Start,
): Promise<Described | null> {
  const { task, labels, dpSgd, privacy } = recipe;
  const fitsModel = isEncoder(definition.config) && (privacy ? isLinearProbe(definition) : hasLinearHead(definition));
  const run = { task, adapter: definition.adapterConfig.kind, labels: labels.length };
  if (!fitsModel || !acceptsDescriptions(run, privacy !== undefined)) return null;
  const usable = describableLabels(task, labels);
  const used = Object.entries(meanings).filter(([label]) => usable.includes(label));
  if (used.length === 0) return null;
  const byIndex = new Map(used.map(([label, description]) => [labels.indexOf(label), description]));
  const isOneOfTwo = hasTwoClasses({ task, labels }) && used.length === 1;
  const schedule = dpSgd && isOneOfTwo ? { ...dpSgd, fixedLabel: byIndex.has(0) ? 1 : 0 } : null;
  const describedLabels = labels.filter((_, index) => byIndex.has(index));
  const described = { ...recipe, describedLabels, ...(schedule && { dpSgd: schedule }) };
  const hasKeywords = earlier ? earlier.keywords !== undefined : canReadKeywords(recipe);
  const favoursLists = recipe.statements !== undefined && privacy !== undefined;
  const scale = logitsPerSpread[headScaleOf(described)];
  await withPlainSession(checkpoint, definition, (session) =>
    describeHead(session, checkpoint.tokenizer(), byIndex, initial, scale, favoursLists),
  );
  clearLabel(initial, schedule?.fixedLabel);
  const keywords = describedLabels.map((label) => meanings[label] ?? '');
  return {
    labels: describedLabels,
    planned: { descriptions: Object.fromEntries(used) },
    recipe: hasKeywords && recipe.keywords === undefined ? withKeywords(described, keywords) : described,
  };
}

type Chosen = Pick<TrainOptions, 'meanings' | 'data' | 'dataset' | 'task' | 'epsilon' | 'from' | 'model'>;

/** Without differential privacy, only the encoder for notes starts from the sample's descriptions. */
function sampleDescriptions({ data, dataset, task, epsilon, from, model }: Chosen): Descriptions {
  const isLetters = data === null && dataset === null && task === samples.letters.task;
  return isLetters && (epsilon !== null || model === notesModel) && from === null ? samples.letters.meanings : {};
}

/**
 * Applies the `--meanings` of a run, or else the descriptions of its sample.
 * @param saved The plan of the run that is resumed or repeated, which keeps the head that it began with.
 * @throws Failure option-invalid if `--meanings` cannot be used. A study also shows them in its terms, but a run has no other use for them.
 */
export async function startRunFromDescriptions(
  options: Chosen,
  saved: RunPlan | null,
  given: Start,
): Promise<Described | null> {
  const start = { ...given, earlier: saved?.recipe };
  if (options.meanings === null)
    return await startFromDescriptions(saved ? (descriptionsOf(saved) ?? {}) : sampleDescriptions(options), start);
  const described = await startFromDescriptions(meaningsOf(options.meanings, start.recipe.labels), start);
  if (described !== null) return described;
  throw failureFor('option-invalid', 'descriptionsUnusable', { limit: maxDenseLabels });
}
