// A real study with secure aggregation, shielding and one-time pads at once.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { longLetters } from '../support/long-letters.ts';
import { killInTraining, runRealStudy } from '../support/real-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

it('gives everyone the same complete model although a hospital is killed in fine-tuning', async () => {
  const folder = temporaryFolder();
  await cliHere(['model', 'add', await writeTinyModel(join(folder, 'tiny'))], folder, join(folder, 'store'));
  const letters = longLetters(150).map((row) => `${JSON.stringify(row)}\n`);
  const names = ['ash', 'birch', 'cedar'];
  for (const name of names) writeFileSync(join(folder, `${name}.jsonl`), letters.splice(0, 50).join(''));
  const own = '--text letter --label fell --threads 1 --shielded'.split(' ');
  const terms = '--task classification --labels no,yes --model tiny --licence MIT --rounds 2 --epochs 1';
  const { onJoin, hasResumed } = killInTraining('birch');
  const { saved } = await runRealStudy({
    folder,
    study: `${terms} --together steps --secure-aggregation`.split(' '),
    hospitals: Object.fromEntries(names.map((name) => [name, ['--data', `${name}.jsonl`, ...own]])),
    padBytes: 100e6,
    onJoin,
  });
  expect(hasResumed()).toBe(true);
  const filesOf = (adapter = ''): readonly string[] =>
    ['adapter_model', 'word_head'].map((file) => readFileSync(join(folder, adapter, `${file}.safetensors`), 'base64'));
  for (const name of names) expect(filesOf(`${name}/SIMULATED-adapter`), name).toEqual(filesOf(saved.at(-1)));
});
