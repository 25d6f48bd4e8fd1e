import { copyFileSync, cpSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseSimulateOptions } from '../../src-enclave/cli/parse-options.ts';
import { planSchema, type RunEvent } from '../../src-enclave/protocol/results/run-events.ts';
import { pairFlags, writeSmallData } from '../support/cli-data.ts';
import { runHere } from '../support/cli-here.ts';
import { refusalOf, resultOf, runCli } from '../support/cli-process.ts';
import { adapterDigest } from '../support/cli-runs.ts';
import { asOfFormerSample } from '../support/former-sample.ts';
import { inFloat32 } from '../support/in-float32.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

let folder = '';
const at = (...names: readonly string[]): string => join(folder, ...names);
const json = (...names: readonly string[]): unknown => JSON.parse(readFileSync(at(...names), 'utf8'));
const run = async (line: string) => await runHere(line.split(' '), folder);
const quick = '--model tiny --max-tokens 16 --threads 1';

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-samples-'));
  await inFloat32(at('store'));
  await writeTinyModel(at('tiny'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('--sample', () => {
  const file = { data: 'own.csv', task: 'classification', text: 'note', label: 'ward' };
  it.each([
    [{}, 'pair', 'dirichlet'],
    [{ sample: 'answers' }, 'generation', 'dirichlet'],
    [{ sample: 'letters' }, 'classification', 'hospital'],
    [{ sample: 'letters', hospitals: '3' }, 'classification', 'dirichlet'],
    [{ sample: 'letters', partition: 'iid' }, 'classification', 'iid'],
    [{ sample: 'letters', partition: 'dirichlet:0.5' }, 'classification', 'dirichlet'],
    [{ sample: 'letters', task: 'pair' }, 'pair', 'dirichlet'],
    [{ sample: 'letters', ...file }, 'classification', 'dirichlet'],
  ])('%j is the task %s with the partition %s', (flags, task, kind) => {
    expect(parseSimulateOptions(flags, { cores: 1, storeRoot: 'store' })).toMatchObject({ task, partition: { kind } });
  });

  it('letters stay with their hospitals, and their adapter is measured on them', async () => {
    const trained = resultOf(
      await run(`simulate --sample letters ${quick} --rounds 1 --batch 64 --no-local --out letters`),
    );
    const { data, federation } = planSchema.parse(json('letters', 'plan.json'));
    expect(data).toMatchObject({ name: 'sample-letters.csv', fields: { text: 'letter', label: 'thrombosis' } });
    expect(federation?.partition).toBe('hospital');
    expect(federation?.hospitals.map(({ labelCounts }) => labelCounts[1])).toEqual([15, 19, 11, 6]);
    const measured = resultOf(await run('evaluate --adapter letters/adapter --model tiny --threads 1'));
    expect(measured.test).toMatchObject({ examples: 176, accuracy: trained.federated?.accuracy });
    const refusal = refusalOf(await run('simulate --resume letters --data other.csv'), 'option-invalid');
    expect(refusal).toContain('started on a built-in sample');
  });
});

describe('a run on the former sample', () => {
  beforeAll(async () => {
    writeSmallData(folder, { train: 48, validation: 4, test: 8 });
    renameSync(at('data.csv'), at('rqe.csv'));
    copyFileSync(at('split.json'), at('rqe.split.json'));
    const line = `train ${pairFlags('rqe.csv').join(' ')} --split split.json ${quick} --epochs 8 --batch 4`;
    resultOf(await run(`${line} --out calm`));
    const stopAt = {
      signal: 'SIGKILL',
      event: (event: RunEvent) => event.kind === 'step' && event.step === 21,
    } as const;
    await runCli(`${line} --out stopped`.split(' '), { folder, stopAt });
    for (const name of ['calm', 'stopped']) asOfFormerSample(at(name));
  });

  it('tells its result again where it had finished', async () => {
    expect(resultOf(await run('train --resume calm')).test?.examples).toBe(8);
  });

  it('says which file it needs where it was interrupted, and does not take the pairs of today', async () => {
    const message = refusalOf(await run('train --resume stopped --sample letters'), 'sample-gone');
    expect(message).toMatch(/started on rqe\.csv.*with --data/);
  });

  it.each(['--data rqe.csv', `${pairFlags('rqe.csv').join(' ')} --split split.json`])(
    'ends as if nothing had happened with %s',
    async (flags) => {
      const copy = `copy-${flags.length}`;
      cpSync(at('stopped'), at(copy), { recursive: true });
      expect(resultOf(await run(`train --resume ${copy} ${flags}`)).resumed).toBe(true);
      expect(adapterDigest(at(copy))).toBe(adapterDigest(at('calm')));
    },
  );
});
