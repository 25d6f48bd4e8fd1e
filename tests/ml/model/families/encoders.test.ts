// RoBERTa and DistilBERT against BERT, whose numbers are transformers': the same weights under their own names, with
// segments folded into the positions, must give the same logits.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import type { NamedTensor } from '../../../../src-enclave/common/base/named-tensors.ts';
import { openCheckpoint, type Checkpoint } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { writeSafetensorsFile } from '../../../../src-enclave/ml/model/weights/safetensors-file.ts';
import {
  bareLanguageModel,
  defaultPositions,
  goldenIo,
  goldenTexts,
  largestDifference,
  makeExecutor,
  openGolden,
  runOnce,
} from '../../../support/golden-models.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

type Renames = readonly (readonly [from: RegExp, to: string])[];

const families = [
  {
    name: 'roberta',
    // Two rows stand before the first position: none is id 0's, none the padding's.
    emptyPositions: 2,
    config: { model_type: 'roberta', type_vocab_size: 1, pad_token_id: 1 },
    renames: [
      [/^bert\./, 'roberta.'],
      [/^cls\.predictions\.transform\.dense/, 'lm_head.dense'],
      [/^cls\.predictions\.transform\.LayerNorm/, 'lm_head.layer_norm'],
      [/^cls\.predictions\.bias/, 'lm_head.bias'],
    ],
  },
  {
    name: 'distilbert',
    emptyPositions: 0,
    config: { model_type: 'distilbert', dim: 48, n_layers: 2, n_heads: 4 },
    renames: [
      [/^bert\.encoder/, 'distilbert.transformer'],
      [/^bert\./, 'distilbert.'],
      [/attention\.self\.query/, 'attention.q_lin'],
      [/attention\.self\.key/, 'attention.k_lin'],
      [/attention\.self\.value/, 'attention.v_lin'],
      [/attention\.output\.dense/, 'attention.out_lin'],
      [/attention\.output\.LayerNorm/, 'sa_layer_norm'],
      [/intermediate\.dense/, 'ffn.lin1'],
      [/output\.dense/, 'ffn.lin2'],
      [/output\.LayerNorm/, 'output_layer_norm'],
      [/^cls\.predictions\.transform\.dense/, 'vocab_transform'],
      [/^cls\.predictions\.transform\.LayerNorm/, 'vocab_layer_norm'],
      [/^cls\.predictions\.bias/, 'vocab_projector.bias'],
    ],
  },
] as const satisfies readonly {
  name: string;
  emptyPositions: number;
  config: Readonly<Record<string, unknown>>;
  renames: Renames;
}[];

/** Positions with the first segment's vector added, after rows that no token has. */
function foldedPositions(positions: NamedTensor, segments: NamedTensor, empty: number): NamedTensor {
  const [rows = 0, width = 0] = positions.shape;
  const values = new Float32Array((rows + empty) * width).fill(9);
  for (const [i, value] of positions.values.entries())
    values[empty * width + i] = value + (segments.values[i % width] ?? 0);
  return { shape: [rows + empty, width], values };
}

async function logitsOf(checkpoint: Checkpoint): Promise<{ logits: Float32Array; mask: Int32Array }> {
  const texts = goldenTexts(goldenIo('bert'));
  const executor = makeExecutor('onnx', checkpoint);
  const { outputs } = await runOnce(executor, bareLanguageModel(checkpoint.config).inspection(texts), {
    ids: texts.ids,
    mask: texts.mask,
    typeIds: new Int32Array(texts.ids.length),
    positions: defaultPositions(texts),
  });
  await executor.dispose();
  checkpoint.close();
  return { logits: outputs.get('logits') ?? new Float32Array(), mask: texts.mask };
}

describe.each(families)('$name', ({ emptyPositions, config, renames }) => {
  it('computes what BERT does from the same weights', async () => {
    const bert = openGolden('bert');
    const read = (name: string): NamedTensor => ({
      shape: bert.weights.tensors.get(name)?.shape ?? [],
      values: bert.weights.read(name),
    });
    const tensors = new Map<string, NamedTensor>();
    for (const name of bert.weights.tensors.keys()) {
      if (/pooler|seq_relationship|token_type/.test(name)) continue;
      const renamed = renames.reduce((text, [from, to]) => text.replace(from, to), name);
      tensors.set(renamed, read(name));
    }
    const positionName = [...tensors.keys()].find((name) => name.endsWith('position_embeddings.weight')) ?? '';
    const folded = foldedPositions(
      read('bert.embeddings.position_embeddings.weight'),
      read('bert.embeddings.token_type_embeddings.weight'),
      emptyPositions,
    );
    tensors.set(positionName, folded);
    if (config.model_type === 'roberta')
      tensors.set('roberta.embeddings.token_type_embeddings.weight', { shape: [1, 48], values: new Float32Array(48) });
    const folder = temporaryFolder();
    const { hiddenSize, layers, heads, intermediateSize } = bert.config;
    const fields = {
      hidden_size: hiddenSize,
      num_hidden_layers: layers,
      num_attention_heads: heads,
      intermediate_size: intermediateSize,
      hidden_dim: intermediateSize,
      vocab_size: bert.config.vocabSize,
      ...config,
      max_position_embeddings: folded.shape[0],
    };
    writeFileSync(join(folder, 'config.json'), JSON.stringify(fields));
    await writeSafetensorsFile(join(folder, 'model.safetensors'), tensors, {});
    const expected = await logitsOf(bert);
    const actual = await logitsOf(openCheckpoint(folder));
    expect(largestDifference(actual.logits, expected.logits, expected.mask)).toBeLessThan(1e-5);
  });
});
