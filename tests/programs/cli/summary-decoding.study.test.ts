// The options or the terms choose a model's decoding, and every copy and every command follows that choice.

import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { readSidecar } from '../../../src-enclave/ml/model/adapters/adapter-files.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { wordsOf } from '../../support/command-words.ts';
import { runRealStudy } from '../../support/real-study.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeChats } from '../../support/tiny-chats.ts';

const letter = (bed: number): string => `Bed ${bed} has a cough and a fever. The night was quiet. Lunch is at noon.`;
const data = '--data summaries.jsonl --threads 1';

async function setUp() {
  const folder = temporaryFolder();
  await writeChats(folder);
  const rows = Array.from({ length: 80 }, (_, bed) => {
    const messages = [
      { role: 'user', content: letter(bed) },
      { role: 'assistant', content: 'has a cough and a fever.' },
    ];
    return JSON.stringify({ messages });
  });
  writeFileSync(join(folder, 'summaries.jsonl'), rows.join('\n'));
  return { folder, run: (line: string) => runHere(wordsOf(line), folder) };
}

it('decodes alike in the scores of a run, in evaluate, in generate and in predict, and says so in an export', async () => {
  const { folder, run } = await setUp();
  const { test } = resultOf(
    await run(`train --task chat ${data} --model tiny --epochs 1 --decoding summary --out one`),
  );
  expect(test).toMatchObject({ decoding: 'summary' });
  // Release 0.4.0 would give other responses, and refuses this schema.
  expect(readSidecar(join(folder, 'one/adapter'))).toMatchObject({ decoding: 'summary', schema: 4 });
  expect(resultOf(await run(`evaluate --task chat ${data} --adapter one`)).test).toMatchObject({
    decoding: 'summary',
    rouge1: test?.rouge1,
  });
  expect(resultOf(await run(`evaluate --task chat ${data} --adapter one --decoding plain`)).test).not.toHaveProperty(
    'decoding',
  );

  const cloister = (words: readonly string[]) =>
    cliHere([...words, ...wordsOf('--adapter one --threads 1 --max-new-tokens 12')], folder, join(folder, 'store'));
  const generated = async (...flags: readonly string[]): Promise<string> => {
    const { lines } = await cloister(['generate', letter(3), ...flags]);
    return z.object({ answer: z.string() }).parse(JSON.parse(lines[0] ?? '')).answer;
  };
  const response = await generated();
  expect(await generated('--decoding', 'summary')).toBe(response);
  expect(await generated('--decoding', 'plain')).not.toBe(response);
  writeFileSync(join(folder, 'new.csv'), `text\n${letter(17)}\n${letter(3)}\n`);
  await cloister(wordsOf('predict --data new.csv --text text --out said.csv'));
  expect(readFileSync(join(folder, 'said.csv'), 'utf8')).toContain(response);

  await cliHere(wordsOf('export one --format safetensors --out merged'), folder, join(folder, 'store'));
  expect(readFileSync(join(folder, 'merged/README.md'), 'utf8')).toContain('a penalty on repeated ones');

  // These three commands did not read the profile in release 0.4.0, so a damaged one must not stop them.
  writeFileSync(join(folder, 'one/adapter/text-profile.json'), '{');
  expect(resultOf(await run(`evaluate --task chat ${data} --adapter one`)).test?.rouge1).toBe(test?.rouge1);
  const exported = await cliHere(wordsOf('export one --format safetensors --out again'), folder, join(folder, 'store'));
  expect(exported.exitCode).toBe(0);
  const warned = await cloister(['generate', letter(3)]);
  expect(warned.exitCode).toBe(0);
  expect(JSON.stringify(warned)).toContain('text-profile.json in adapter is damaged');
});

it('decides for each response by default, also under differential privacy', async () => {
  const { run } = await setUp();
  const { test } = resultOf(await run(`train --task chat ${data} --model tiny --epochs 1 --epsilon 8 --out one`));
  expect(test).toMatchObject({ rouge1: expect.any(Number), decoding: 'drafts' });
});

it('refuses summary decoding for a model that writes no responses', async () => {
  const { run } = await setUp();
  const plain = '--data rows.jsonl --text text --threads 1';
  resultOf(await run(`train --task pretraining ${plain} --model tiny --epochs 1 --answers 0 --out one`));
  const end = await run(`evaluate --task pretraining ${plain} --adapter one --decoding summary`);
  expect(refusalOf(end, 'option-invalid')).toMatch(/Summary decoding needs a model that responds in free text/);
});

it('gives the copies of a study’s office and hospitals the decoding and the redaction of its terms', async () => {
  const { folder } = await setUp();
  let printed = '';
  const { saved } = await runRealStudy({
    folder,
    study: wordsOf(`--licence MIT --task chat --model ${join(folder, 'tiny')} --cut 1 --epochs 1 --decoding summary`),
    hospitals: { ash: wordsOf(data), birch: wordsOf(`${data} --keep-identifiers`) },
    onJoin: (name, child) => child.stdout?.on('data', (lines: string) => name === 'ash' && (printed += lines)),
  });
  expect(printed).toContain('"decoding":"summary"');
  for (const copy of [saved.at(-1) ?? '', 'ash/SIMULATED-adapter', 'birch/SIMULATED-adapter'])
    expect(readSidecar(resolve(folder, copy))).toMatchObject({ decoding: 'summary', masking: { style: 'words' } });
});
