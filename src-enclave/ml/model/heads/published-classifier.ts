// Finds the classifier that a published model was trained with (transformers' ForSequenceClassification) and its label names. Also chooses
// the pooling for a new classifier.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

import type { SentencePooling } from '../../../common/options/pooling.ts';
import type { Checkpoint } from '../checkpoint.ts';
import { isEncoder } from '../config.ts';
import { publishedPooling } from '../adapters/stored-head.ts';
import { headParameters, type ClassificationHead } from './classification-head.ts';

export type PublishedClassifier = { readonly head: ClassificationHead; readonly labels: readonly string[] };

const configSchema = z.looseObject({
  architectures: z.array(z.string()).nullish(),
  id2label: z.record(z.string().regex(/^\d+$/), z.string().max(10_000)).nullish(),
  problem_type: z.string().nullish(),
});

function readConfigFields({ path, kind }: Pick<Checkpoint, 'path' | 'kind'>): z.infer<typeof configSchema> | null {
  const file = join(path, 'config.json');
  if (kind !== 'folder' || !existsSync(file)) return null;
  return configSchema.safeParse(JSON.parse(readFileSync(file, 'utf8'))).data ?? null;
}

/**
 * Returns whether an encoder was published without a head, as sentence-transformers embedding models are. Such a model was trained to
 * represent a text by the mean of its hidden states, and any pooler in it is left over from earlier training.
 */
function isPublishedForMean(checkpoint: Pick<Checkpoint, 'path' | 'kind' | 'config'>): boolean {
  const architectures = readConfigFields(checkpoint)?.architectures ?? [];
  return (
    isEncoder(checkpoint.config) && architectures.length > 0 && architectures.every((name) => name.endsWith('Model'))
  );
}

/**
 * Returns the model's published classifier. Null if it has none, if its classes are not mutually exclusive, or if it outputs a single
 * score, as rerankers do.
 */
export function publishedClassifier(checkpoint: Checkpoint): PublishedClassifier | null {
  const { config, weights } = checkpoint;
  const said = readConfigFields(checkpoint);
  if (said === null) return null;
  const { architectures, id2label, problem_type: problem } = said;
  const isClassifier = architectures?.some((name) => name.endsWith('ForSequenceClassification')) ?? false;
  if (!isClassifier || (problem ?? 'single_label_classification') !== 'single_label_classification') return null;
  const pooling = publishedPooling(config);
  const isRead = isEncoder(config);
  const module = isRead ? 'classifier' : 'score';
  const last = pooling === 'own' && isRead ? (config.classifier?.output ?? module) : module;
  const classes = weights.tensors.get(`${last}.weight`)?.shape[0] ?? 0;
  const dropout = isRead ? config.hiddenDropout : 0;
  const head: ClassificationHead = { kind: 'classification', pooling, classes, module, dropout, isPublished: true };
  const isWhole = headParameters(head, config, false).every(
    ({ name, shape }) => weights.tensors.get(name.replace('base_model.model.', ''))?.shape.join() === shape.join(),
  );
  if (classes < 2 || !isWhole) return null;
  return { head, labels: Array.from({ length: classes }, (_, id) => id2label?.[id] ?? `LABEL_${id}`) };
}

/** Returns whether the model came with any task head: for classification, scoring or token labelling. */
export function hasPublishedHead({ weights }: Pick<Checkpoint, 'weights'>): boolean {
  return ['classifier', 'classifier.out_proj', 'score'].some((module) => weights.tensors.has(`${module}.weight`));
}

/**
 * Returns the dataset's labels in the classifier's order, matching case-insensitively. A label that the dataset lacks keeps the
 * classifier's spelling. Returns null if the dataset has a label that the classifier does not know, or if two labels differ only in case.
 */
export function inOrderOfClassifier(
  found: readonly string[],
  { labels }: Pick<PublishedClassifier, 'labels'>,
): readonly string[] | null {
  const bySpelling = new Map(found.map((label) => [label.toLowerCase(), label]));
  const isOwn =
    bySpelling.size === found.length && new Set(labels.map((label) => label.toLowerCase())).size === labels.length;
  const known = new Set(labels.map((label) => label.toLowerCase()));
  if (!isOwn || [...bySpelling.keys()].some((label) => !known.has(label))) return null;
  return labels.map((label) => bySpelling.get(label.toLowerCase()) ?? label);
}

/** Returns whether an encoder was trained for mean pooling but still has a leftover pooler. */
export function prefersMeanPooling(checkpoint: Checkpoint): boolean {
  return hasPooler(checkpoint) && isPublishedForMean(checkpoint);
}

function hasPooler({ config, weights }: Checkpoint): boolean {
  const pooler = config.architecture === 'encoder' ? config.names.pooler : null;
  return pooler !== null && weights.tensors.has(`${pooler}.weight`);
}

/**
 * If `pooling` is null, `defaultPooling` chooses it. `readsMean` lets that function prefer mean pooling to a pooler that is left over in an
 * embedding model.
 */
export type PoolingChoice = { readonly pooling: SentencePooling | null; readonly readsMean: boolean };

/** Returns the pooling of an encoder that declares none. Without `readsMean`, any pooler that exists is used. */
export function defaultPooling(checkpoint: Checkpoint, readsMean: boolean): 'pooler' | 'mean' {
  return hasPooler(checkpoint) && !(readsMean && prefersMeanPooling(checkpoint)) ? 'pooler' : 'mean';
}

/** Returns a new classification head for a model. A decoder is always pooled by its last token. */
export function newClassifier(checkpoint: Checkpoint, classes: number, choice: PoolingChoice): ClassificationHead {
  const { config } = checkpoint;
  if (!isEncoder(config)) return { kind: 'classification', pooling: 'last', classes, module: 'score', dropout: 0 };
  const pooling = choice.pooling ?? defaultPooling(checkpoint, choice.readsMean);
  return { kind: 'classification', pooling, classes, module: 'classifier', dropout: config.hiddenDropout };
}
