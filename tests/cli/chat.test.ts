// Conversations and plain text as a person trains on them: alone, from an earlier adapter, and between hospitals.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cliHere, runHere } from '../support/cli-here.ts';
import { refusalOf, resultOf } from '../support/cli-process.ts';
import { goldenJson } from '../support/golden.ts';
import { writeRandomModel } from '../support/random-model.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const qwen2 = {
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
const [first, last] = ['Rest.', 'Take 5 mg.'];
const computing = '--threads 1 --arithmetic float32';

async function setUp() {
  const folder = temporaryFolder();
  await writeRandomModel(join(folder, 'tiny'), qwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const rows = Array.from({ length: 30 }, (_, row) => {
    const said = [`Dr. Miller saw bed ${10 + row}.`, first, 'And then?', last];
    const conversations = said.map((value, turn) => ({ from: turn % 2 === 0 ? 'human' : 'gpt', value }));
    return JSON.stringify({ conversations, text: `Bed ${row} is well. `.repeat(1 + (row % 9)) });
  });
  writeFileSync(join(folder, 'rows.jsonl'), rows.join('\n'));
  const words = (line: string): readonly string[] => `${line} --data rows.jsonl ${computing}`.split(' ');
  return { folder, run: (line: string) => runHere(words(line), folder), words };
}

it('learns every answer of a conversation, says what it adds, and goes on from there', async () => {
  const { folder, run, words } = await setUp();
  const how = '--model tiny --targets all --epochs 12 --batch 4 --learning-rate 0.02 --system Briefly. --out one';
  const { test } = resultOf(await run(`train --task chat ${how}`));
  expect(test).toMatchObject({
    answers: 3,
    rouge1: 1,
    unsupported: { answers: 3, doses: 3 },
    untrained: { exactMatch: 0 },
  });
  expect(readFileSync(join(folder, 'one/report.html'), 'utf8')).toMatch(/Doses not in the input[^]*Briefly\./);

  const asked = await cliHere(
    ['generate', 'Dr. Miller saw bed 11.', '--adapter', 'one', '--threads', '1'],
    folder,
    join(folder, 'store'),
  );
  expect(JSON.parse(asked.lines[0] ?? '')).toMatchObject({ answer: first });
  await cliHere(words('predict --adapter one --text conversation --out answers.csv'), folder, join(folder, 'store'));
  expect(readFileSync(join(folder, 'answers.csv'), 'utf8')).toContain(`30,${last},`);

  const { shown } = resultOf(await run('evaluate --task chat --adapter one --answers 0 --show 1'));
  expect(shown).toMatchObject([{ wanted: last, written: last, unsupported: [{ kind: 'dose' }] }]);
  expect(shown?.[0]?.input).toMatch(/^system\nBriefly\.\nuser\nDr\. \[NAME\] saw bed/);

  const again = resultOf(await run('train --task chat --from one --system Briefly. --epochs 1 --out two'));
  expect(again.test?.untrained?.rouge1).toBe(1);
  expect(readFileSync(join(folder, 'two/report.html'), 'utf8')).toMatch(/Begins from[^]*one \([\da-f]{12}\)/);
  expect(refusalOf(await run('train --task chat --from one --rank 2'), 'adapter-mismatch')).toMatch(/does not fit/);
});

it.each([
  ['chat', '--together steps --aggregate secure --mask-identifiers'],
  ['pretraining', '--epsilon 8 --max-tokens 24 --rounds 1 --epochs 1'],
])('trains %s between hospitals with %s', async (task, flags) => {
  const { run } = await setUp();
  const end = await run(`simulate --task ${task} --model tiny --hospitals 3 ${flags}`);
  const { federated } = resultOf(end);
  expect(federated).toMatchObject({ answers: 3, untrained: { exactMatch: 0 } });
  expect(federated?.unread).toBeUndefined();
  expect(federated?.besideUntrained?.trained).not.toBe(federated?.besideUntrained?.untrained);
});

it.each([
  ['simulate --task chat --model tiny --method split', /split model cannot learn the task chat/],
  ['train --task pretraining --model tiny --system Briefly.', /--system does not go with the task pretraining/],
  ['train --model tiny', /looks like: --task chat --text conversation --answer completion/],
])('refuses %s', async (line, message) => {
  const { run } = await setUp();
  expect((await run(line)).error?.message).toMatch(message);
});
