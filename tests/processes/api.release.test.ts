// The package as a program imports it: the examples of docs/api.md, its refusals, and its types beside the product's own.

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, expectTypeOf, it, onTestFinished } from 'vitest';
import * as cloister from '../../api/index.js';
import type { plainPrediction } from '../../src-enclave/programs/cli/train/answer-command.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import type { Task } from '../../src-enclave/common/schemas/tasks/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../..');

it('runs the examples in the API documentation', async () => {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(root, join(cwd, 'node_modules/cloister'), 'junction');
  const rows = Array.from({ length: 160 }, (_, row) =>
    row % 2 === 0 ? `She fell on the stairs on day ${row}.,yes` : `A dry cough since day ${row}.,no`,
  );
  writeFileSync(join(cwd, 'letters.csv'), ['letter,fell', ...rows].join('\n'));
  const env = { ...process.env, CLOISTER_HOME: join(cwd, 'home') };
  const printed: string[] = [];
  for (const [, code = ''] of readFileSync(join(root, 'docs/api.md'), 'utf8').matchAll(/```js\n(.*?)```/gs)) {
    writeFileSync(join(cwd, 'example.mjs'), code);
    printed.push((await promisify(execFile)(process.execPath, ['example.mjs'], { cwd, env })).stdout);
  }
  expect(printed).toEqual([
    expect.stringMatching(/Right on 1 of \d+ rows/),
    expect.stringMatching(/^yes \{ no: .*\n160 rows are in the table\.\n1\n$/s),
    expect.stringMatching(/^Stopped\.\nTogether: 1\.\n$/),
  ]);

  const model = await cloister.loadAdapter('falls/adapter', { cwd, env, threads: 1 });
  onTestFinished(async () => await model.close());
  const asked = [model.predict([{ text: 'A cough.', pair: 'Why?' }]), model.predict(['', 'A dry cough.\nNo fever.'])];
  await expect(asked[0]).rejects.toMatchObject({ code: 'option-invalid' });
  expect(await asked[1]).toMatchObject([{ kind: 'empty' }, { kind: 'label', label: 'no' }]);
}, 600_000);

it('throws the same errors as the command line, and starts nothing if the signal is already aborted', async () => {
  const controls = { cwd: temporaryFolder(), env: { ...process.env, CLOISTER_HOME: temporaryFolder() } };
  const refusal = { name: 'CloisterError', code: 'option-invalid', message: expect.stringContaining('--max-tokens') };
  await expect(cloister.train({ maxTokens: -1 }, controls).result()).rejects.toMatchObject(refusal);
  await expect(cloister.train({ maxToken: 9 }, controls).result()).rejects.toMatchObject(refusal);
  await expect(cloister.loadAdapter('nowhere', controls)).rejects.toBeInstanceOf(cloister.CloisterError);
  const signal = AbortSignal.abort(new Error('not now'));
  await expect(cloister.simulate({}, { ...controls, signal }).result()).rejects.toThrow('not now');
});

it('declares public types that match the internal ones', () => {
  expectTypeOf<Task>().toEqualTypeOf<cloister.Task>();
  expectTypeOf<RunEvent>().toExtend<cloister.Event | cloister.RunResult>();
  expectTypeOf<ReturnType<typeof plainPrediction>>().toExtend<cloister.Prediction>();
});
