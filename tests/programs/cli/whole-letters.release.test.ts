// Letters whose deciding sentence stands near their end, at every door of the command line and with the built-in model.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readSafetensorsFile, floatTensors } from '../../../src-enclave/ml/model/weights/safetensors-file.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { adapterDigest } from '../../support/cli-runs.ts';
import { longLetters, writeLongLetters } from '../../support/long-letters.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

/** Finding out what suits a computer takes longer than these runs. */
const computing = ['--threads', '1', '--engine', 'onnx'];

async function place(rows: number, model: 'built-in' | 'tiny') {
  const folder = temporaryFolder();
  if (model === 'tiny') await writeTinyModel(join(folder, 'tiny'));
  const data = [...writeLongLetters(folder, longLetters(rows)), '--split', '60/15/25'];
  const run = (command: string, more = '', interruptAt?: (event: RunEvent) => boolean) =>
    runHere(
      [command, ...data, ...(model === 'tiny' ? ['--model', 'tiny'] : []), ...computing, ...more.split(' ')],
      folder,
      interruptAt,
    );
  const planOf = (out: string) => planSchema.parse(JSON.parse(readFileSync(join(folder, out, 'plan.json'), 'utf8')));
  return { folder, run, planOf };
}

describe('train', () => {
  it('detects the finding and saves a LoRA adapter, on which evaluate gives the same result', async () => {
    const { folder, run, planOf } = await place(64, 'built-in');
    const { test } = resultOf(await run('train', '--out run'));
    expect(test).toMatchObject({ auroc: 1, finding: { cases: 4, falseAlarms: 0 } });
    expect(planOf('run')).toMatchObject({ data: { truncated: 0 }, recipe: { whole: true, epochs: 1 } });
    const tensors = floatTensors(readSafetensorsFile(join(folder, 'run/adapter/adapter_model.safetensors')));
    // A trained layer has its own 8 ranks and the distillation's 16.
    expect([...tensors].filter(([name, { shape }]) => name.includes('lora_A') && shape[0] === 24)).toHaveLength(12);
    const again = resultOf(await run('evaluate', '--adapter run')).test;
    expect(again?.loss).toBeCloseTo(test?.loss ?? 0, 2);
    expect(again?.finding).toMatchObject({ found: test?.finding?.found, falseAlarms: 0 });
    expect(resultOf(await run('evaluate', '--adapter run --max-tokens 64')).test?.unread).toBeGreaterThan(0.6);
  });

  it('relies on word counts if the model is useless, and refuses an adapter whose word head is missing', async () => {
    const { folder, run } = await place(120, 'tiny');
    expect(resultOf(await run('train', '--out run')).test).toMatchObject({ auroc: 1 });
    expect(resultOf(await run('evaluate', '--adapter run')).test).toMatchObject({ auroc: 1 });
    rmSync(join(folder, 'run/adapter/word_head.safetensors'));
    expect(refusalOf(await run('evaluate', '--adapter run'), 'adapter-invalid')).toMatch(
      /word_head\.safetensors .* is missing/,
    );
  });

  it.each([
    '--no-words',
    '--max-tokens 64',
    '--epsilon 8 --person owner --epochs 1',
    '--learning-rate 0.002 --epochs 1',
  ])('saves no word head with %s', async (flags) => {
    const { folder, run } = await place(48, 'tiny');
    const { test } = resultOf(await run('train', `${flags} --out run`));
    expect(existsSync(join(folder, 'run/adapter/word_head.safetensors'))).toBe(false);
    expect(test?.unread === undefined).toBe(!flags.includes('max-tokens'));
  });

  it('tests every row once by cross-validation, and compares with the word-count baseline', async () => {
    const { run } = await place(80, 'tiny');
    const { test } = resultOf(await run('train', '--folds 4 --out run'));
    expect(test).toMatchObject({
      examples: 80,
      folds: 4,
      finding: { cases: 20 },
      baseline: { finding: { cases: 20 } },
    });
    expect(test?.auroc).toBeGreaterThan(0.95);
  });

  it.each([
    ['--epsilon 8', 'cannot be combined with --epsilon'],
    ['--learning-rate 0.001', 'the default learning rate'],
  ])('refuses folds with %s', async (flags, why) => {
    const { run } = await place(24, 'tiny');
    expect(refusalOf(await run('train', `--folds 4 ${flags}`), 'option-invalid')).toContain(why);
  });

  it.each(['--adapter prefix', '--adapter prompt', '--adapter head', '--shielded', '--cut 1'])(
    'reads whole letters with %s',
    async (flags) => {
      const { run } = await place(80, 'tiny');
      expect(resultOf(await run('train', `${flags} --epochs 1 --out run`)).test?.auroc).toBeGreaterThan(0.9);
    },
  );
});

describe('simulate', () => {
  it('fits the head by synchronous training, and detects the finding although few hospitals have positives', async () => {
    const { run, planOf } = await place(80, 'built-in');
    const { federated } = resultOf(
      await run('simulate', '--hospitals 3 --partition dirichlet:0.2 --no-local --out run'),
    );
    expect(planOf('run').recipe.federation).toMatchObject({ mode: 'steps', steps: { head: { steps: 60 } } });
    expect(federated?.auroc).toBe(1);
  });

  it('gives a bit-identical adapter if it is stopped after the linear stage, in fine-tuning or in local-only training', async () => {
    const { folder, run } = await place(60, 'tiny');
    const whole = resultOf(await run('simulate', '--hospitals 3 --out whole'));
    const stops = [
      (event: RunEvent) => event.kind === 'round' && event.round === 1,
      (event: RunEvent) => event.kind === 'step' && event.step === 2,
      (event: RunEvent) => event.kind === 'evaluation' && event.setting === 'localOnly',
    ];
    for (const [turn, stop] of stops.entries())
      expect((await run('simulate', `--hospitals 3 --out cut${turn > 0 ? ' --resume' : ''}`, stop)).exitCode).toBe(130);
    const { federated, localOnly } = resultOf(await run('simulate', '--out cut --resume'));
    expect([federated, localOnly]).toEqual([whole.federated, whole.localOnly]);
    expect(adapterDigest(join(folder, 'cut'))).toBe(adapterDigest(join(folder, 'whole')));
  });

  it.each([
    '--rounds 1',
    '--method split --rounds 1',
    '--method shielded --rounds 1',
    '--epsilon 8 --rounds 1 --epochs 1',
  ])('reads whole letters with %s', async (flags) => {
    const { run, planOf } = await place(40, 'tiny');
    const { federated } = resultOf(await run('simulate', `${flags} --hospitals 2 --no-local --out run`));
    expect(planOf('run')).toMatchObject({ data: { truncated: 0 }, recipe: { window: 128 } });
    expect(resultOf(await run('evaluate', '--adapter run')).test?.loss).toBeCloseTo(federated?.loss ?? 0, 1);
  });
});
