// `train`, `simulate` and a real study fit the same linear model on the same rows, and the office's copy is ready for `predict`.

import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readSidecar } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { cliHere } from '../support/cli-here.ts';
import { longLetters } from '../support/long-letters.ts';
import { runRealStudy } from '../support/real-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';

const modelFiles = ['adapter_model.safetensors', 'word_head.safetensors', 'decision.json'];
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

it.each([
  ['classification', 'fell', 'no,yes'],
  ['multi-label', 'findings', 'fall,gallstones'],
  [
    'multi-label',
    'findings',
    `fall,gallstones,${range(0, 31)
      .map((code) => `X${code}`)
      .join()}`,
  ],
])('gives one model for %s (case %#), although a hospital is killed during the sums', async (task, label, labels) => {
  const folder = temporaryFolder();
  const here = (line: string) => cliHere(wordsOf(line), folder, join(folder, 'store'));
  await here(`model add ${await writeTinyModel(join(folder, 'tiny'))}`);
  const letters = longLetters(120).map((row) => ({
    ...row,
    findings: [...(row.fell === 'yes' ? ['fall'] : []), ...(row.letter.startsWith('The') ? ['gallstones'] : [])],
  }));
  writeFileSync(join(folder, 'letters.jsonl'), letters.map((row) => `${JSON.stringify(row)}\n`).join(''));

  // Ash has only ten rows. The hospitals have similar labels, because they would otherwise train with intercepts.
  const train = range(0, 90);
  const own = { ash: train.slice(0, 10), birch: train.slice(10, 40), cedar: train.slice(40) };
  const splitFile = (name: string, rows: readonly number[], test: readonly number[]): string => {
    writeFileSync(
      join(folder, `${name}.json`),
      JSON.stringify({ train: rows, val: [], test, labels: labels.split(',') }),
    );
    return `--split ${name}.json`;
  };
  const data = `--data letters.jsonl --text letter --label ${label} --threads 1 --engine onnx`;
  const recipe = `--task ${task} --model tiny --adapter head`;
  const all = `${data} ${recipe} ${splitFile('all', train, range(90, 120))}`;
  await here(`train ${all} --out trained`);
  await here(`simulate ${all} --partition iid --no-local --out simulated`);

  let kills = 0;
  const killOnce = (hospital: string, child: ChildProcess): void =>
    void child.stdout?.on('data', (lines: string) => {
      if (hospital === 'cedar' && lines.includes('to fit the linear models') && kills++ === 0) child.kill('SIGKILL');
    });
  const { view, saved } = await runRealStudy({
    folder,
    study: wordsOf(`${recipe} --labels ${labels} --licence MIT --together steps --secure-aggregation --results pooled`),
    hospitals: Object.fromEntries(
      Object.entries(own).map(([name, rows], at) => [
        name,
        wordsOf(`${data} ${splitFile(name, rows, range(90 + 10 * at, 100 + 10 * at))}`),
      ]),
    ),
    onJoin: killOnce,
  });
  expect(kills).toBeGreaterThan(0);

  const [office = ''] = saved;
  const filesOf = (adapter: string) => modelFiles.map((name) => readFileSync(join(folder, adapter, name), 'base64'));
  for (const adapter of ['simulated/adapter', office, 'study/results/SIMULATED-final', 'ash/SIMULATED-adapter'])
    expect(filesOf(adapter), adapter).toEqual(filesOf('trained/adapter'));
  expect(existsSync(join(folder, 'trained/linear-adapter'))).toBe(false);
  expect(view.counts?.[0]?.pooled).toMatchObject({ model: { examples: 30 }, baseline: { examples: 30 } });

  const tables = [];
  for (const [at, adapter] of ['trained/adapter', office].entries()) {
    await here(`predict --adapter ${adapter} --data letters.jsonl --text letter --allow-unusable --out ${at}.csv`);
    // The office has no profile of the training texts, so its table has no notes on unusual texts.
    tables.push(readFileSync(join(folder, `${at}.csv`), 'utf8').replaceAll(/[a-z ]+ the training texts/g, ''));
  }
  expect(tables[1]).toBe(tables[0]);
  expect(readFileSync(join(folder, office, 'README.md'), 'utf8')).toContain('at least 5 people');
  for (const adapter of [office, 'ash/SIMULATED-adapter'])
    expect(readSidecar(join(folder, adapter))?.provenance, adapter).toMatchObject({
      lineage: [{ kind: 'study', datasets: [{ kind: 'hospitals' }], privacy: null, isTestRun: false }],
      revealsText: ['word_head.safetensors'],
    });
});
