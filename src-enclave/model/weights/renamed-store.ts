// A weight store seen under canonical names, so that the rest of the program knows one spelling per family, that of its
// model with a language head (`bert.…` and `cls.…`, `model.…` and `lm_head.weight`), and every linear as [out, in].

import { Failure } from '../../base/failure.ts';
import type { ModelConfig, OwnClassifier } from '../config.ts';
import { allocateFloats } from './float-buffer.ts';
import { quote } from './strict-json.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

export type CanonicalStore = WeightStore & {
  /** What the file's own names lack of the canonical ones: the family's prefix for a bare model, else ''. */
  readonly prefix: string;
};

/**
 * @param isAsTrained The file has its linears as transformers stores them, which for GPT-2 is [in, out].
 * @throws Failure model-corrupt when two tensors of the file get the same canonical name.
 */
export function withCanonicalNames(store: WeightStore, config: ModelConfig, isAsTrained = true): CanonicalStore {
  const isTurned = (name: string): boolean => isAsTrained && isStoredTurned(config, name);
  const prefix = prefixOf(store, config);
  const sourceNames = new Map<string, string>();
  const tensors = new Map<string, WeightInfo>();
  for (const info of store.tensors.values()) {
    const name = canonicalName(info.name, prefix, config);
    if (name === null) continue;
    if (tensors.has(name))
      throw new Failure(
        'model-corrupt',
        `The model has ${quote(name)} twice, under two spellings. Get the model again.`,
      );
    sourceNames.set(name, info.name);
    tensors.set(
      name,
      isTurned(name) ? { ...info, name, shape: info.shape.toReversed(), region: null } : { ...info, name },
    );
  }
  return {
    prefix,
    tensors,
    // A name that is not listed is passed on, for the store to say what is wrong with it.
    read: (name, shared = false) => {
      const [columns = 0, rows = 0] = tensors.get(name)?.shape ?? [];
      const values = store.read(sourceNames.get(name) ?? name, shared && !isTurned(name));
      return isTurned(name) ? turned(values, rows, columns, shared) : values;
    },
    // The rows of a turned matrix are not those that were scaled.
    int8Rows: (name) => (isTurned(name) ? null : store.int8Rows(sourceNames.get(name) ?? name)),
    groups: (name) => (isTurned(name) ? null : (store.groups?.(sourceNames.get(name) ?? name) ?? null)),
    close: () => store.close(),
  };
}

/** transformers has GPT-2's linears as [in, out]. */
export function isStoredTurned({ architecture }: ModelConfig, name: string): boolean {
  return architecture === 'gpt2' && /\.(c_attn|c_proj|c_fc)\.weight$/.test(name);
}

function prefixOf(store: WeightStore, { weightPrefix, embeddingName }: ModelConfig): string {
  return store.tensors.has(embeddingName.slice(weightPrefix.length)) ? weightPrefix : '';
}

/** Null for what is not the model's own: copies of tied weights, masks that old programs saved. */
function canonicalName(name: string, prefix: string, config: ModelConfig): string | null {
  switch (config.architecture) {
    case 'rotary': {
      // Of a model that also sees, the part that reads and writes: as transformers 4 and 5 name it.
      if (/^(model\.)?(vision_tower|multi_modal_projector)\./.test(name)) return null;
      const own = name.replace(/^language_model\./, '').replace(/^model\.language_model\./, 'model.');
      if (own === 'lm_head.weight') return config.isTied ? null : own;
      return prefix + own;
    }
    case 'gpt2':
      return name === 'lm_head.weight' || /\.attn\.(masked_)?bias$/.test(name) ? null : prefix + name;
    case 'modernbert':
      // Tied to the word embeddings.
      if (name === 'decoder.weight') return null;
      return /^(head|decoder|classifier)\./.test(name) ? name : prefix + name;
    case 'encoder': {
      // Tied to the word embeddings, and written again by some programs.
      if (/^(cls\.predictions\.decoder|lm_head\.decoder)\.(weight|bias)$/.test(name)) return null;
      if (name === 'vocab_projector.weight') return null;
      // The first BERT checkpoints have TensorFlow's names for the two parts of a LayerNorm.
      const modern = name
        .replace(/LayerNorm\.gamma$/, 'LayerNorm.weight')
        .replace(/LayerNorm\.beta$/, 'LayerNorm.bias');
      const isHead = /^(cls|lm_head|vocab_\w+)\./.test(modern) || isOfClassifier(modern, config.classifier);
      return isHead ? modern : prefix + modern;
    }
  }
}

/** A family's own classifier lies beside the model, not in it. */
function isOfClassifier(name: string, classifier: OwnClassifier | null): boolean {
  return classifier !== null && [classifier.dense, classifier.output].some((module) => name.startsWith(`${module}.`));
}

export function turned(values: Float32Array, rows: number, columns: number, isShared: boolean): Float32Array {
  const result = allocateFloats(values.length, isShared);
  for (let row = 0; row < rows; row += 1)
    for (let column = 0; column < columns; column += 1)
      result[column * rows + row] = values[row * columns + column] ?? 0;
  return result;
}
