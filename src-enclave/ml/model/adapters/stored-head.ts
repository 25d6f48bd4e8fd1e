// Works out which head a saved adapter has, from cloister.json if present and otherwise from PEFT's conventions for sequence
// classification.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { NamedTensor, NamedTensors } from '../../../common/base/named-tensors.ts';
import { isEncoder, type ModelConfig } from '../config.ts';
import type { ClassificationHead } from '../heads/classification-head.ts';
import { needsEntityScript } from '../heads/window-head.ts';
import type { HeadConfig, ModelDefinition } from '../model-definition.ts';
import { tagCount } from '../objectives/token-tags.ts';
import type { WeightStore } from '../weights/weight-store.ts';
import { hasLabelSets, type Task, generatesText } from '../../../common/schemas/tasks/index.ts';

type StoredFacts = {
  readonly task: Task;
  readonly pooling: ClassificationHead['pooling'] | null;
  readonly labels: readonly string[];
  readonly tagger?: 'window' | undefined;
  readonly extractor?: 'generative' | undefined;
};

/** Returns the pooling that the family's ForSequenceClassification class uses in transformers. */
export function publishedPooling(config: ModelConfig): ClassificationHead['pooling'] {
  if (!isEncoder(config)) return 'last';
  return config.classifier === null ? 'pooler' : 'own';
}

/** @throws Failure adapter-invalid, adapter-mismatch. */
export function headOf(
  config: ModelConfig,
  tensors: NamedTensors,
  sidecar: StoredFacts | null,
  type: string | null,
): HeadConfig {
  const weight = [...tensors].find(([name]) =>
    /^base_model\.(?:model\.)?(?:classifier|score)\.(?:out_proj\.)?weight$/.test(name),
  )?.[1];
  if (!weight) {
    if (type === 'SEQ_CLS' || (sidecar && !generatesText(sidecar))) throw failureFor('adapter-invalid', 'headMissing');
    return { kind: 'languageModel' };
  }
  if ((type === 'TOKEN_CLS' || type === needsEntityScript) && sidecar === null)
    throw failureFor('adapter-invalid', 'headLabelsMissing');
  const isRead = isEncoder(config);
  const pooling = sidecar?.pooling ?? publishedPooling(config);
  const classes = weight.shape[0] ?? 0;
  const named = sidecar?.labels.length ?? classes;
  if (classes < 1 || classes !== (pooling === 'tokens' ? tagCount(named) : named))
    throw failureFor('adapter-invalid', 'headOutputsDiffer', { outputs: classes, labels: sidecar?.labels.length ?? 0 });
  const isThere = ['mean', 'first', 'tokens'].includes(pooling) ? isRead : pooling === publishedPooling(config);
  if (!isThere) throw failureFor('adapter-mismatch', 'headPoolingUnsupported', { pooling });
  return {
    kind: 'classification',
    pooling,
    classes,
    module: isRead ? 'classifier' : 'score',
    dropout: isRead ? config.hiddenDropout : 0,
    ...(pooling === 'tokens' && sidecar?.tagger && { readsNeighbours: true }),
    ...(sidecar && hasLabelSets(sidecar.task) && { isMultiLabel: true }),
  };
}

/**
 * Fills in the tensors of a family's own classifier that the adapter file lacks, using the base model's. PEFT saves only the modules listed
 * in `modules_to_save` and leaves the others unchanged.
 * @throws Failure adapter-invalid if neither has a required tensor.
 */
export function withHeadOfBase(
  tensors: NamedTensors,
  { head, parameters, headParameterNames }: ModelDefinition,
  weights: WeightStore | null,
): NamedTensors {
  if (head.kind !== 'classification' || head.pooling !== 'own') return tensors;
  const missing = parameters.filter(({ name }) => headParameterNames.has(name) && !tensors.has(name));
  const added = missing.map(({ name, shape }): [string, NamedTensor] => {
    const own = name.replace(/^base_model\.(?:model\.)?/, '');
    if (weights?.tensors.has(own)) return [name, { shape, values: weights.read(own) }];
    throw failureFor('adapter-invalid', 'headLayerMissing', { layer: own });
  });
  return new Map([...tensors, ...added]);
}
