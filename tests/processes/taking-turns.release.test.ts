// Real studies in rounds with a linear stage: hospitals that are never online together, and a hospital with its own ε.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { longLetters } from '../support/long-letters.ts';
import { runRealStudy } from '../support/real-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

async function studyOf(flags: Readonly<Record<string, string>>, takesTurns: boolean) {
  const folder = temporaryFolder();
  await cliHere(['model', 'add', await writeTinyModel(join(folder, 'tiny'))], folder, join(folder, 'store'));
  const letters = longLetters(150).map((row) => `${JSON.stringify(row)}\n`);
  const hospitals = Object.entries(flags).map(([name, own]) => {
    writeFileSync(join(folder, `${name}.jsonl`), letters.splice(0, 50).join(''));
    return [name, `--data ${name}.jsonl --text letter --label fell --threads 1 ${own}`.trim().split(' ')] as const;
  });
  const printed: Record<string, string[]> = {};
  const { saved } = await runRealStudy({
    folder,
    takesTurns: takesTurns ? 'killed' : undefined,
    study: '--task classification --labels no,yes --model tiny --licence MIT --rounds 2'.split(' '),
    hospitals: Object.fromEntries(hospitals),
    onJoin: (name, child) => {
      const visits = (printed[name] ??= []);
      visits.push('');
      child.stdout?.on('data', (lines: string) => visits.push(`${visits.pop()}${lines}`));
    },
  });
  const adapters = [saved.at(-1) ?? '', ...hospitals.map(([name]) => `${name}/SIMULATED-adapter`)];
  return { printed, haveWords: adapters.every((one) => existsSync(join(folder, one, 'word_head.safetensors'))) };
}

it('fits the linear stage without a hospital that uses its own ε, and gives it the whole model', async () => {
  const { printed, haveWords } = await studyOf({ ash: '', birch: '', cedar: '--epsilon 3' }, false);
  expect(haveWords).toBe(true);
  expect(Object.values(printed).map((visits) => visits.join().includes('to fit the linear models'))).toEqual([
    true,
    true,
    false,
  ]);
});

it('fits the linear stage although the hospitals are never online together', { timeout: 900_000 }, async () => {
  const { printed, haveWords } = await studyOf({ ash: '', birch: '' }, true);
  expect(haveWords).toBe(true);
  expect(printed['ash']?.length).toBeGreaterThan(5);
  expect(printed['ash']?.length).toBeLessThanOrEqual(16);
});
