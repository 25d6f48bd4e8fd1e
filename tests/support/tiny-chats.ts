// A decoder with random weights in `tiny`, and `rows.jsonl`: made-up conversations in ShareGPT's form, each with a plain text.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { goldenJson } from './golden.ts';
import { writeRandomModel } from './random-model.ts';

export const tinyQwen2 = {
  model_type: 'qwen2',
  vocab_size: 1280,
  hidden_size: 32,
  num_hidden_layers: 2,
  num_attention_heads: 4,
  num_key_value_heads: 2,
  intermediate_size: 64,
  tie_word_embeddings: true,
  max_position_embeddings: 256,
};
export const [first, last] = ['Rest.', 'Take 5 mg.'];

export async function writeChats(folder: string): Promise<void> {
  await writeRandomModel(join(folder, 'tiny'), tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const rows = Array.from({ length: 30 }, (_, row) => {
    const said = [`Dr. Miller saw bed ${10 + row}.`, first, 'And then?', last];
    const conversations = said.map((value, turn) => ({ from: turn % 2 === 0 ? 'human' : 'gpt', value }));
    return JSON.stringify({ conversations, text: `Bed ${row} is well. `.repeat(1 + (row % 9)) });
  });
  writeFileSync(join(folder, 'rows.jsonl'), rows.join('\n'));
}
