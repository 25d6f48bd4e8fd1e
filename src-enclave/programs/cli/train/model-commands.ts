// Implements `cloister model list`, `suggest`, `info` and `remove`. It is loaded only when one of them runs.

import { dataFolders } from '../../../common/base/data-root.ts';
import { memoryBytes as ofComputer } from '../../../common/base/memory.ts';
import {
  partialDownloads,
  removePartial,
  type PartialDownload,
} from '../../../workflows/host/hub/partial-downloads.ts';
import type { ModelSummary } from '../../../ml/model/store/model-catalogue.ts';
import { suggestedModels, generativeModelsFor } from '../../../common/schemas/results/suggested-models.ts';
import { formatBytes, formatCount, formatDuration } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { alignColumns } from './closing-table.ts';

export type ModelAction = 'list' | 'suggest' | 'info' | 'remove';

/** @throws Failure from the model store. */
export async function runModelCommand(
  action: ModelAction,
  name: string,
  { context, print }: Invocation,
): Promise<void> {
  const { downloads } = dataFolders(context.dataRoot);
  const models = await context.commands.openModels(context.storeRoot);
  switch (action) {
    case 'list': {
      const list = await models.list();
      const partial = await partialDownloads(downloads);
      const parts = partial.map(({ repo, sizeBytes }) => ({ repo, sizeBytes }));
      const hint = list.every(({ isEmbedded }) => isEmbedded) ? [MORE_MODELS] : [];
      print({ models: list, partial: parts }, [...describeModels(list), ...partial.map(describePart), ...hint]);
      break;
    }
    case 'suggest': {
      const memoryBytes = ofComputer();
      const writing = generativeModelsFor(memoryBytes);
      const lines = [...describeSuggestions(), '', ...describeWriting(writing, memoryBytes)];
      print({ models: suggestedModels, memoryBytes, writing }, lines);
      break;
    }
    case 'info': {
      const model = await models.info(name);
      print({ model }, describeModel(model));
      break;
    }
    case 'remove':
      // A name with a slash is a hub id, which can only refer to a partial download.
      if (!(name.includes('/') && (await removePartial(downloads, name)))) await models.remove(name);
      print({ name }, `Removed ${name}.`);
      break;
  }
}

function describeModels(models: readonly ModelSummary[]): readonly string[] {
  const rows = models.map((model) => [
    model.name,
    model.modelType,
    formatCount(model.parameters),
    model.weights,
    formatBytes(model.sizeBytes),
    model.isEmbedded ? 'built in' : 'added',
  ]);
  return alignColumns([['name', 'architecture', 'parameters', 'weights', 'size', 'origin'], ...rows]);
}

const MORE_MODELS =
  'To find generative models, or models for languages other than English, run: cloister model suggest';

function describeSuggestions(): readonly string[] {
  const rows = suggestedModels.map((model) => [
    model.repo,
    model.tasks.join(', '),
    model.languages,
    formatBytes(model.downloadBytes),
    formatBytes(model.memoryBytes),
    formatDuration(model.secondsPerThousand),
  ]);
  const titles = ['model', 'for --task', 'languages', 'download', 'memory', '1,000 texts'];
  return [
    ...alignColumns([titles, ...rows]),
    'memory: needed for training. 1,000 texts: time for one CPU core to process 1,000 texts of 64 tokens once.',
    `Add one with: cloister model add ${suggestedModels[0]?.repo ?? ''}`,
  ];
}

function describeWriting(models: ReturnType<typeof generativeModelsFor>, totalBytes: number): readonly string[] {
  const rows = models.map(({ repo, memoryBytes, weights, isTried, isGated }) => [
    repo,
    formatBytes(memoryBytes),
    weights === null ? 'no' : weights === 'stored' ? 'yes' : `with --weights ${weights}`,
    isTried ? 'yes' : 'architecture only',
    isGated ? 'accept on the hub first' : 'open',
  ]);
  return [
    `Generative models (this computer has ${formatBytes(totalBytes)} of memory):`,
    ...alignColumns([['model', 'memory', 'fits', 'tested', 'licence'], ...rows]),
    'memory: estimated for training on the longest texts. Models with billions of parameters take days to train on a CPU.',
    'architecture only: tiny models of this architecture match the output of transformers, but this model itself was not tested.',
  ];
}

function describePart({ repo, sizeBytes }: PartialDownload): string {
  return `${repo} is partly downloaded (${formatBytes(sizeBytes)}). Resume with cloister model add ${repo}, or delete it with cloister model remove ${repo}`;
}

function describeOrigin({ isEmbedded, origin, hub }: ModelSummary): string {
  if (isEmbedded) return 'built in';
  return hub === null ? `added from ${origin ?? 'this computer'}` : `${hub.repo} at ${hub.revision}, ${hub.hub}`;
}

function describeModel(model: ModelSummary): readonly string[] {
  const lines = [
    ['Name', model.name],
    ['Architecture', model.modelType],
    ['Parameters', formatCount(model.parameters)],
    ['Weights', model.weights],
    ['Size', formatBytes(model.sizeBytes)],
    ['SHA-256', model.sha256],
    ['Origin', describeOrigin(model)],
    ['Path', model.path],
  ] as const;
  return lines.map(([title, value]) => `${title.padEnd(14)}${value}`);
}
