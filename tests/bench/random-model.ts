// Writes a Llama model of a given shape with random weights in GGUF's Q4_K, for benchmarks of time and memory.

import { randomFillSync } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { ggufPieces, type GgufTensorContent } from '../support/gguf-writer.ts';

type ModelShape = Readonly<Record<'hidden' | 'inner' | 'layers' | 'heads' | 'keyValueHeads' | 'vocabulary', number>> & {
  readonly isTied: boolean;
};

const headDim = 128;
/** This header gives the random values of a Q4_K block a mean of 0 and a standard deviation of 0.02. */
const blockHead = [0x75, 0x08, 0x2d, 0x14, ...Array<number>(8).fill(0xa0), 0, 0, 0, 0];
const bytesOf = (values: number): number => (values / 256) * 144;

export function writeRandomModel(
  path: string,
  { hidden, inner, layers, heads, keyValueHeads, vocabulary, isTied }: ModelShape,
): void {
  const blocks = randomFillSync(new Uint8Array(bytesOf(Math.max(vocabulary, inner) * hidden)));
  for (let at = 0; at < blocks.length; at += bytesOf(256)) blocks.set(blockHead, at);
  const matrix = (rows: number, columns: number): GgufTensorContent => ({
    typeId: 12,
    dimensions: [columns, rows],
    bytes: blocks.subarray(0, bytesOf(rows * columns)),
  });
  const ones = { typeId: 0, dimensions: [hidden], bytes: new Uint8Array(new Float32Array(hidden).fill(1).buffer) };
  const ofLayer = Object.entries({
    attn_norm: ones,
    attn_q: matrix(hidden, hidden),
    attn_k: matrix(keyValueHeads * headDim, hidden),
    attn_v: matrix(keyValueHeads * headDim, hidden),
    attn_output: matrix(hidden, hidden),
    ffn_norm: ones,
    ffn_gate: matrix(inner, hidden),
    ffn_up: matrix(inner, hidden),
    ffn_down: matrix(hidden, inner),
  });
  const metadata = {
    'general.architecture': 'llama',
    'llama.embedding_length': hidden,
    'llama.feed_forward_length': inner,
    'llama.block_count': layers,
    'llama.attention.head_count': heads,
    'llama.attention.head_count_kv': keyValueHeads,
    'llama.context_length': 131_072,
  };
  const inLayers = Array.from({ length: layers }, (_, layer) =>
    ofLayer.map(([name, tensor]) => [`blk.${layer}.${name}.weight`, tensor] as const),
  );
  const tensors = {
    'token_embd.weight': matrix(vocabulary, hidden),
    'output_norm.weight': ones,
    ...(isTied ? {} : { 'output.weight': matrix(vocabulary, hidden) }),
    ...Object.fromEntries(inLayers.flat()),
  };
  for (const piece of ggufPieces(metadata, tensors)) appendFileSync(path, piece);
}
