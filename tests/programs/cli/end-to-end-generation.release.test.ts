// From questions and answers in a file to an adapter that answers: train, evaluate and generate as a person types them.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { goldenJson } from '../../support/golden.ts';
import { cliHere } from '../../support/cli-here.ts';
import { resultOf, runCli } from '../../support/cli-process.ts';
import { writeRandomModel } from '../../support/random-model.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { tinyQwen2 } from '../../support/tiny-chats.ts';
import { builtProgram } from '../../support/built-programs.ts';

const answer = 'Rest and drink water.';

it('learns one response, and generates it', async () => {
  const folder = temporaryFolder();
  await writeRandomModel(join(folder, 'tiny'), tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const words = ['fever', 'a cough', 'back pain', 'a cold', 'a headache', 'the flu', 'nausea', 'a sore throat'];
  const rows = words.flatMap((word) => [`What helps against ${word}?`, `I have ${word}. What now?`]);
  const lines = rows.map((question) => JSON.stringify({ question, answer }));
  writeFileSync(join(folder, 'data.jsonl'), lines.join('\n'));

  const data = '--data data.jsonl --task generation --text question --answer answer --threads 1'.split(' ');
  const training = '--model tiny --targets all --rank 8 --epochs 30 --learning-rate 0.02 --out run'.split(' ');
  const { besideUntrained } = resultOf(await runCli(['train', ...data, ...training], { folder })).test ?? {};

  const { test: published } = resultOf(
    await runCli(['evaluate', ...data, '--model', 'tiny', '--part', 'test'], { folder }),
  );
  expect(published).toMatchObject({ exactMatch: 0 });
  expect(published?.perplexity).toBeCloseTo(besideUntrained?.untrained ?? Number.NaN, 1);

  const { test } = resultOf(await runCli(['evaluate', ...data, '--adapter', 'run', '--part', 'all'], { folder }));
  expect(test).toMatchObject({ examples: 16, answers: 16, exactMatch: 1, rougeL: 1 });

  const flags = ['--adapter', 'run', '--max-new-tokens', '32', '--threads', '1'];
  const written = spawnSync(
    process.execPath,
    [builtProgram('cloister'), 'generate', 'What helps against fever?', ...flags],
    {
      cwd: folder,
      env: { ...process.env, CLOISTER_HOME: join(folder, 'store') },
      encoding: 'utf8',
    },
  );
  expect(written.stderr).toBe('');
  expect(written.stdout).toBe(`${answer}\n`);

  const tooLong = JSON.stringify({ question: 'I have a cough. '.repeat(100) });
  writeFileSync(join(folder, 'new.jsonl'), [...lines, tooLong].join('\n'));
  const predict = 'predict --adapter run --data new.jsonl --text question --out answers.csv --threads 1'.split(' ');
  expect((await cliHere(predict, folder, join(folder, 'store'))).exitCode).toBe(0);
  const refused = '17,,not answered: longer than the model can read';
  // So few rows leave no text profile, so a response is checked unless its input only asks.
  const marked = '"not supported by the input: drink (not in the input), water (not in the input)"';
  const answered = rows.map((question, row) => `${row + 1},${answer},${question.startsWith('I have') ? marked : ''}`);
  const table = ['\uFEFFrow,answer,note', ...answered, refused, ''];
  expect(readFileSync(join(folder, 'answers.csv'), 'utf8')).toBe(table.join('\r\n'));
});
