// Presents a weight store under canonical names, with every linear weight as [out, in]. The canonical names are those of the family's model
// with a language head (`bert.…` and `cls.…`, `model.…` and `lm_head.weight`), so other code needs only one spelling.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ModelConfig, OwnClassifier } from '../config.ts';
import { allocateFloats, type FloatMemory } from './float-buffer.ts';
import { copiedRows } from './row-ranges.ts';
import { quote } from './strict-json.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

export type CanonicalStore = WeightStore & {
  /** The prefix that the file's names lack: the family's prefix for a bare model, otherwise ''. */
  readonly prefix: string;
};

/**
 * @param isAsTrained True if the file stores linear weights as transformers does, which for GPT-2 is [in, out].
 * @throws Failure model-corrupt if two tensors in the file map to the same canonical name.
 */
export function withCanonicalNames(store: WeightStore, config: ModelConfig, isAsTrained = true): CanonicalStore {
  const isTurned = (name: string): boolean => isAsTrained && isStoredTransposed(config, name);
  const prefix = prefixOf(store, config);
  const sourceNames = new Map<string, string>();
  const tensors = new Map<string, WeightInfo>();
  for (const info of store.tensors.values()) {
    const name = canonicalName(info.name, prefix, config);
    if (name === null) continue;
    if (tensors.has(name)) throw failureFor('model-corrupt', 'tensorTwice', { tensor: quote(name) });
    sourceNames.set(name, info.name);
    tensors.set(
      name,
      isTurned(name) ? { ...info, name, shape: info.shape.toReversed(), region: null } : { ...info, name },
    );
  }
  return {
    prefix,
    tensors,
    // An unlisted name is passed through, so that the underlying store can report what is wrong.
    read: (name, memory = false, range) => {
      const source = sourceNames.get(name) ?? name;
      if (!isTurned(name)) return store.read(source, memory, range);
      const [columns = 0, rows = 0] = tensors.get(name)?.shape ?? [];
      return copiedRows(transposeMatrix(store.read(source), rows, columns, memory), [columns, rows], range, memory);
    },
    // The stored scales belong to the original rows, so they do not apply to a transposed matrix.
    int8Rows: (name, rows) => (isTurned(name) ? null : store.int8Rows(sourceNames.get(name) ?? name, rows)),
    groups: (name, rows) => (isTurned(name) ? null : (store.groups?.(sourceNames.get(name) ?? name, rows) ?? null)),
    close: () => store.close(),
  };
}

/** Returns whether transformers stores this tensor transposed, as [in, out]. It does so for GPT-2's linear layers. */
export function isStoredTransposed({ architecture }: ModelConfig, name: string): boolean {
  return architecture === 'gpt2' && /\.(c_attn|c_proj|c_fc)\.weight$/.test(name);
}

function prefixOf(store: WeightStore, { weightPrefix, embeddingName }: ModelConfig): string {
  return store.tensors.has(embeddingName.slice(weightPrefix.length)) ? weightPrefix : '';
}

/**
 * Returns a tensor's canonical name, or null for one to skip, such as a copy of tied weights or an attention mask that old programs saved.
 */
function canonicalName(name: string, prefix: string, config: ModelConfig): string | null {
  switch (config.architecture) {
    case 'rotary': {
      // Keep only the language part of a multimodal model, under the names that transformers 4 or 5 gives it.
      if (/^(model\.)?(vision_tower|multi_modal_projector)\./.test(name)) return null;
      const own = name.replace(/^language_model\./, '').replace(/^model\.language_model\./, 'model.');
      if (own === 'lm_head.weight') return config.isTied ? null : own;
      return prefix + own;
    }
    case 'gpt2':
      return name === 'lm_head.weight' || /\.attn\.(masked_)?bias$/.test(name) ? null : prefix + name;
    case 'modernbert':
      // This tensor is tied to the word embeddings.
      if (name === 'decoder.weight') return null;
      return /^(head|decoder|classifier)\./.test(name) ? name : prefix + name;
    case 'encoder': {
      // These duplicate tied tensors, such as the word embeddings. Some programs save them again.
      if (/^(cls\.predictions\.decoder|lm_head\.decoder)\.(weight|bias)$/.test(name)) return null;
      if (name === 'vocab_projector.weight') return null;
      // The earliest BERT checkpoints use TensorFlow's names for the two LayerNorm parameters.
      const modern = name
        .replace(/LayerNorm\.gamma$/, 'LayerNorm.weight')
        .replace(/LayerNorm\.beta$/, 'LayerNorm.bias');
      const isHead = /^(cls|lm_head|vocab_\w+)\./.test(modern) || isOfClassifier(modern, config.classifier);
      return isHead ? modern : prefix + modern;
    }
  }
}

/** Returns whether a tensor belongs to the family's own classifier, which is outside the base model and so has no prefix. */
function isOfClassifier(name: string, classifier: OwnClassifier | null): boolean {
  return classifier !== null && [classifier.dense, classifier.output].some((module) => name.startsWith(`${module}.`));
}

export function transposeMatrix(
  values: Float32Array,
  rows: number,
  columns: number,
  memory: FloatMemory,
): Float32Array {
  const result = allocateFloats(values.length, memory);
  for (let row = 0; row < rows; row += 1)
    for (let column = 0; column < columns; column += 1)
      result[column * rows + row] = values[row * columns + column] ?? 0;
  return result;
}
