// Merges an adapter into the base model one tensor at a time, with the same result as PEFT's merge_and_unload. SPF is applied first, then
// LoRA (W + s·B·A; DoRA rescales each output to its trained magnitude) or IA3. Prefixes and prompts change no weights and are ignored.

import { expectDefined } from '../../common/base/expect.ts';
import { vectorNorms } from '../../ml/model/adapters/adapter.ts';
import { scaleName } from '../../ml/model/adapters/ia3.ts';
import { loraNames, selectLoraTargets, type LoraTarget } from '../../ml/model/adapters/lora.ts';
import { sparseName } from '../../ml/model/adapters/sparse.ts';
import { isEncoder } from '../../ml/model/config.ts';
import { expectedTensors } from '../../ml/model/family-tensors.ts';
import { readInPieces } from '../../ml/model/weights/row-ranges.ts';
import type { Trained } from './export-parts.ts';

export type LazyTensor = {
  readonly name: string;
  readonly shape: readonly number[];
  readonly read: () => Float32Array;
  /** Yields the same values in pieces of whole rows, for a tensor that may be too large for one array. */
  readonly pieces?: (() => Iterable<Float32Array>) | undefined;
};

type Merging = Pick<Trained, 'definition' | 'parameters' | 'checkpoint'>;

/**
 * Returns the merged tensors under their canonical names, with every linear layer as [out, in]. A decoder includes `lm_head.weight` unless
 * it is tied to the embedding table.
 */
export function mergedWeights({ definition, parameters, checkpoint }: Merging): readonly LazyTensor[] {
  const { adapterConfig: adapter, config } = definition;
  const { weights } = checkpoint;
  const targets = adapter.kind === 'lora' ? selectLoraTargets(adapter, definition.adaptable) : [];
  const trained = (name: string): Float32Array | undefined => parameters.get(name)?.values;
  const read = (name: string): Float32Array => {
    const [, path = '', part] = /^(.*)\.(\w+)$/.exec(name) ?? [];
    const module = definition.moduleName(path);
    const values = (part === 'bias' ? trained(loraNames(module).bias)?.slice() : undefined) ?? weights.read(name);
    const scales = parameters.get(scaleName(module));
    if (scales?.shape[1] === 1) scaleEach(values, scales.values, 'rows');
    if (part !== 'weight') return values;
    if (scales && scales.shape[1] !== 1) scaleEach(values, scales.values, 'columns');
    const rows = definition.sparseRows?.get(path);
    if (rows) addToRows(values, rows, expectDefined(trained(sparseName(module)), name));
    const target = targets.find(({ site }) => site.path === path);
    if (target) addLora(values, target, module, trained);
    return values;
  };
  // Only the matrices over the vocabulary can be that large. The only adapter that changes one is LoRA on the embeddings.
  const hasOwnEmbeddings = targets.some(({ site }) => site.isEmbedding);
  const unchanged = (name: string) => ({ read: () => weights.read(name), pieces: () => readInPieces(weights, name) });
  const isUnchanged = (name: string): boolean =>
    name === 'lm_head.weight' || (name === config.embeddingName && !hasOwnEmbeddings);
  const tensors = expectedTensors(config)
    .filter(({ name }) => weights.tensors.has(name))
    .map(({ name, shape }) => ({ name, shape, ...(isUnchanged(name) ? unchanged(name) : { read: () => read(name) }) }));
  const isTied = !isEncoder(config) && !tensors.some(({ name }) => name === 'lm_head.weight');
  if (!isTied || !hasOwnEmbeddings) return tensors;
  // LoRA on tied embeddings changes only the input side, so the output layer gets a copy of the original table.
  const shape = [config.vocabSize, config.hiddenSize];
  return [...tensors, { name: 'lm_head.weight', shape, ...unchanged(config.embeddingName) }];
}

function addLora(
  values: Float32Array,
  { site, rank, scale }: LoraTarget,
  module: string,
  trained: (name: string) => Float32Array | undefined,
): void {
  const { inputSize, outputSize, isEmbedding = false } = site;
  const names = loraNames(module, isEmbedding);
  const [a, b] = [expectDefined(trained(names.a), names.a), expectDefined(trained(names.b), names.b)];
  const [nextOutput, nextInput] = isEmbedding ? [1, outputSize] : [inputSize, 1];
  const change = new Float64Array(inputSize);
  for (let output = 0; output < outputSize; output++) {
    change.fill(0);
    for (let k = 0; k < rank; k++) {
      const factor = scale * (b[output * rank + k] ?? 0);
      for (let i = 0, from = k * inputSize; i < inputSize; i++)
        change[i] = (change[i] ?? 0) + factor * (a[from + i] ?? 0);
    }
    for (let i = 0, at = output * nextOutput; i < inputSize; i++, at += nextInput)
      values[at] = (values[at] ?? 0) + (change[i] ?? 0);
  }
  const wanted = trained(names.magnitudes);
  if (wanted === undefined) return;
  const of = isEmbedding ? 'columns' : 'rows';
  const factors = vectorNorms(values, outputSize, of).map((length, output) => (wanted[output] ?? 0) / length);
  scaleEach(values, factors, of);
}

function scaleEach(values: Float32Array, factors: Float32Array, of: 'rows' | 'columns'): void {
  const width = values.length / factors.length;
  for (let at = 0; at < values.length; at++)
    values[at] = (values[at] ?? 0) * (factors[of === 'rows' ? Math.floor(at / width) : at % factors.length] ?? 1);
}

function addToRows(values: Float32Array, rows: readonly number[], changes: Float32Array): void {
  const width = changes.length / rows.length;
  for (const [place, row] of rows.entries())
    for (let i = 0; i < width; i++)
      values[row * width + i] = (values[row * width + i] ?? 0) + (changes[place * width + i] ?? 0);
}
