// Implements `cloister model list`, `suggest`, `info` and `remove`. It is loaded only when one of them runs.

import { dataFolders } from '../base/data-root.ts';
import { memoryBytes as ofComputer } from '../base/memory.ts';
import { partialDownloads, removePartial, type PartialDownload } from '../host/hub/partial-downloads.ts';
import type { ModelSummary } from '../model/store/model-catalogue.ts';
import { suggestedModels, generativeModelsFor } from '../protocol/results/suggested-models.ts';
import { formatBytes, formatCount, formatDuration } from '../report/format.ts';
import type { Invocation } from './asked.ts';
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
  return alignColumns([['name', 'family', 'parameters', 'weights', 'size', 'origin'], ...rows]);
}

const MORE_MODELS = 'For languages other than English, and for written answers: cloister model suggest';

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
    'Memory of a training, and the time that one processor core takes to read 1,000 texts of 64 tokens once.',
    `Add one with: cloister model add ${suggestedModels[0]?.repo ?? ''}`,
  ];
}

function describeWriting(models: ReturnType<typeof generativeModelsFor>, totalBytes: number): readonly string[] {
  const rows = models.map(({ repo, memoryBytes, weights, isTried, isGated }) => [
    repo,
    formatBytes(memoryBytes),
    weights === null ? 'no' : weights === 'stored' ? 'yes' : `with --weights ${weights}`,
    isTried ? 'yes' : 'its family only',
    isGated ? 'accept it on the hub first' : 'open',
  ]);
  return [
    `Models that write, on this computer with its ${formatBytes(totalBytes)} of memory:`,
    ...alignColumns([['model', 'memory', 'fits', 'tried', 'licence'], ...rows]),
    'Memory of a training on the longest texts, estimated. The time grows with the size: billions of parameters take days on a CPU.',
    'Its family only: miniatures of that family give the numbers of transformers, and this model itself was not run.',
  ];
}

function describePart({ repo, sizeBytes }: PartialDownload): string {
  return `Of ${repo}, ${formatBytes(sizeBytes)} are downloaded. Go on with: cloister model add ${repo}, or: cloister model remove ${repo}`;
}

function describeOrigin({ isEmbedded, origin, hub }: ModelSummary): string {
  if (isEmbedded) return 'built in';
  return hub === null ? `added from ${origin ?? 'this computer'}` : `${hub.repo} at ${hub.revision}, ${hub.hub}`;
}

function describeModel(model: ModelSummary): readonly string[] {
  const lines = [
    ['Name', model.name],
    ['Family', model.modelType],
    ['Parameters', formatCount(model.parameters)],
    ['Weights', model.weights],
    ['Size', formatBytes(model.sizeBytes)],
    ['SHA-256', model.sha256],
    ['Origin', describeOrigin(model)],
    ['Place', model.path],
  ] as const;
  return lines.map(([title, value]) => `${title.padEnd(12)}${value}`);
}
