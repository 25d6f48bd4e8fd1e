import { copyFileSync, cpSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseSimulateOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { writeUnusableMark } from '../../../src-enclave/ml/model/adapters/unusable-mark.ts';
import { optionsOf } from '../../../src-enclave/programs/desktop/runs/choice-options.ts';
import { sampleSimulation } from '../../../src-enclave/common/ipc/run-calls.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { pairFlags, writeSmallData } from '../../support/cli-data.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf, runCli } from '../../support/cli-process.ts';
import { adapterDigest } from '../../support/cli-runs.ts';
import { enclaveInTest } from '../../support/enclave-in-test.ts';
import { asOfFormerSample, simulateOnFormerLetters } from '../../support/former-sample.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { wordsOf } from '../../support/command-words.ts';

let folder = '';
const at = (...names: readonly string[]): string => join(folder, ...names);
const json = (...names: readonly string[]): unknown => JSON.parse(readFileSync(at(...names), 'utf8'));
const run = async (line: string) => await runHere(wordsOf(line), folder);
const quick = '--model tiny --max-tokens 16 --threads 1';

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-samples-'));
  await writeTinyModel(at('tiny'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('--sample', () => {
  const file = { data: 'own.csv', task: 'classification', text: 'note', label: 'ward' };
  it.each([
    [{}, 'pair', 'dirichlet'],
    [{ sample: 'answers' }, 'generation', 'dirichlet'],
    [{ sample: 'letters' }, 'classification', 'hospital'],
    [{ sample: 'notes' }, 'classification', 'hospital'],
    [{ sample: 'letters', hospitals: '3' }, 'classification', 'dirichlet'],
    [{ sample: 'letters', partition: 'iid' }, 'classification', 'iid'],
    [{ sample: 'letters', partition: 'dirichlet:0.5' }, 'classification', 'dirichlet'],
    [{ sample: 'letters', task: 'pair' }, 'pair', 'dirichlet'],
    [{ sample: 'letters', ...file }, 'classification', 'dirichlet'],
  ])('%j is the task %s with the partition %s', (flags, task, kind) => {
    expect(parseSimulateOptions(flags, { cores: 1, storeRoot: 'store' })).toMatchObject({ task, partition: { kind } });
  });

  it('letters are partitioned by hospital, and their adapter is evaluated on them', async () => {
    const trained = resultOf(
      await run(`simulate --sample letters ${quick} --rounds 1 --epochs 1 --batch 64 --no-local --out letters`),
    );
    const { data, federation } = planSchema.parse(json('letters', 'plan.json'));
    expect(data).toMatchObject({
      name: 'sample-discharge-letters.csv',
      fields: { text: 'letter', label: 'thrombosis' },
    });
    expect(federation?.partition).toBe('hospital');
    expect(federation?.hospitals.map(({ labelCounts }) => labelCounts[1])).toEqual([36, 41, 27, 18]);
    const measured = resultOf(await run('evaluate --adapter letters/adapter --model tiny --threads 1'));
    expect(measured.test).toMatchObject({ examples: 176, accuracy: trained.federated?.accuracy });
    const refusal = refusalOf(await run('simulate --resume letters --data other.csv'), 'option-invalid');
    expect(refusal).toContain('started on a built-in sample');
  });

  it('notes reach the hospitals of a study, and their adapter is evaluated on them unless another sample is named', async () => {
    const flags = `${quick} --hospitals 2 --channel pad --rounds 1 --epochs 1 --batch 64 --no-local`;
    const { federated } = resultOf(await runCli(wordsOf(`simulate --sample notes ${flags} --out notes`), { folder }));
    expect(planSchema.parse(json('notes', 'plan.json')).data.name).toBe('sample-notes.csv');
    const evaluate = 'evaluate --adapter notes/adapter --model tiny --threads 1';
    expect(resultOf(await run(evaluate)).test?.loss).toBeCloseTo(federated?.loss ?? 0, 5);
    expect(resultOf(await run(`${evaluate} --sample letters`)).test?.loss).not.toBeCloseTo(federated?.loss ?? 0, 5);
  });
});

describe('a run on the sample letters of an earlier release', () => {
  it('resumes to the same adapter, which is evaluated on those letters outside its run folder too', async () => {
    const flags = {
      sample: 'letters',
      model: at('tiny'),
      maxTokens: '16',
      hospitals: '2',
      rounds: '2',
      epochs: '1',
      batch: '64',
      arithmetic: 'float32',
      local: false,
    };
    const options = parseSimulateOptions(flags, { cores: 1, storeRoot: at('store') });
    await simulateOnFormerLetters(options, at('old-whole'), 'result');
    await simulateOnFormerLetters(options, at('old-stopped'), 'round');
    const { resumed, federated } = resultOf(await run('simulate --sample letters --resume old-stopped'));
    expect(resumed).toBe(true);
    expect(planSchema.parse(json('old-stopped', 'plan.json')).data.name).toBe('sample-letters.csv');
    expect(adapterDigest(at('old-stopped'))).toBe(adapterDigest(at('old-whole')));
    cpSync(at('old-whole', 'adapter'), at('moved'), { recursive: true });
    for (const adapter of ['old-stopped/adapter', 'moved']) {
      const { test } = resultOf(await run(`evaluate --adapter ${adapter} --model tiny --threads 1`));
      expect(test?.loss).toBeCloseTo(federated?.loss ?? 0, 4);
    }
  });

  it('resumes and is exported in the app', async () => {
    const enclave = enclaveInTest(at('app'));
    const { models, runs } = enclave.client;
    await models.add({ jobId: 'a', path: at('tiny'), title: 'tiny', name: null, isOwned: false, hub: null });
    const choice = {
      ...sampleSimulation,
      model: 'tiny',
      hospitals: 2,
      rounds: 2,
      maxTokens: 16,
      local: false,
      usesProtocol: false,
    };
    const { id } = await runs.start(choice);
    await runs.stop({ id });
    // The app's record of the run is kept, and the run itself is replaced.
    const [path, old] = [at('app', 'runs', id), at('old-app')];
    const options = optionsOf(choice, old, { cores: 1, modelsFolder: at('app', 'models') });
    if (!('hospitals' in options)) throw new TypeError('the choice is a simulation');
    await simulateOnFormerLetters(options, old, 'round');
    copyFileSync(join(path, 'app-run.json'), join(old, 'app-run.json'));
    rmSync(path, { recursive: true });
    renameSync(old, path);

    const ended = enclave.waitFor('runs.changed', ({ state }) => state === 'finished' || state === 'failed');
    await runs.resume({ id });
    const summary = await ended;
    expect(summary).toMatchObject({ state: 'finished', dataset: 'sample-letters.csv' });
    // The tiny model may have learned nothing from these letters, which would block its export.
    await writeUnusableMark(join(path, 'adapter'), false);
    const { fileName } = await runs.exportAdapter({ id, folder });
    // The former test set has 22 positives, and today's has 54.
    expect(readFileSync(at(fileName, 'README.md'), 'utf8')).toMatch(/of 22\b.*measured on the exported files/s);
    const { wrong } = await models.mistakes({ id, from: 'run' });
    expect(1 - wrong / 176).toBeCloseTo(summary.federated?.accuracy ?? 0, 6);
  });
});

describe('a run on a sample that is no longer shipped', () => {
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
    await runCli(wordsOf(`${line} --out stopped`), { folder, stopAt });
    for (const name of ['calm', 'stopped']) asOfFormerSample(at(name));
  });

  it('names the file that it needs if it was interrupted, and does not substitute a current sample', async () => {
    const message = refusalOf(await run('train --resume stopped --sample letters'), 'sample-gone');
    expect(message).toMatch(/started on rqe\.csv.*with --data/);
  });

  it.each(['--data rqe.csv', `${pairFlags('rqe.csv').join(' ')} --split split.json`])(
    'resumes to the same adapter with %s',
    async (flags) => {
      const copy = `copy-${flags.length}`;
      cpSync(at('stopped'), at(copy), { recursive: true });
      expect(resultOf(await run(`train --resume ${copy} ${flags}`)).resumed).toBe(true);
      expect(adapterDigest(at(copy))).toBe(adapterDigest(at('calm')));
    },
  );
});
