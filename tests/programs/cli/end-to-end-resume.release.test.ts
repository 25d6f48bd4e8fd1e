import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RunEvent, RunResult } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { readEvents } from '../../../src-enclave/reports/read-events.ts';
import { pairFlags, writeSmallData } from '../../support/cli-data.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf, runCli, type CliEnd } from '../../support/cli-process.ts';
import { adapterDigest, folderDigests, recordedEvents, withoutTimings } from '../../support/cli-runs.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { isSoak } from '../../support/soak.ts';

type Moment = (event: RunEvent) => boolean;

let folder = '';
let data: readonly string[] = [];
let flags: readonly string[] = [];

const run = async (...rest: readonly string[]): Promise<CliEnd> => await runHere(rest, folder);
const simulation = (out: string): readonly string[] => ['simulate', ...flags, '--out', out];

/** The moment at which the k-th event that `isCounted` picks has been printed. */
function nth(k: number, isCounted: Moment): Moment {
  let seen = 0;
  return (event) => isCounted(event) && ++seen === k;
}
const federatedStep: Moment = (event) => event.kind === 'step' && event.setting === 'federated';
const localStep: Moment = (event) => event.kind === 'step' && event.setting === 'localOnly';

async function killedAt(moment: Moment, ...command: readonly string[]): Promise<void> {
  const end = await runCli(command, { folder, stopAt: { signal: 'SIGKILL', event: moment } });
  expect(end.exitCode, 'the run ended before it could be killed').toBeNull();
}

const outcomeOf = (out: string): object => ({
  events: recordedEvents(join(folder, out)),
  adapter: adapterDigest(join(folder, out)),
});

/** Of a simulation that was stopped: what it took and exchanged before that is in the record too. */
async function expectWholeRecord({ out, resumed, seconds }: RunResult): Promise<void> {
  expect(resumed).toBe(true);
  const path = join(folder, out ?? '');
  expect(readFileSync(join(path, 'report.html'), 'utf8')).toMatch(/Stopped and resumed<\/dt>\s*<dd>yes</);
  const events = await readEvents(join(path, 'metrics.jsonl'));
  const rounds = events.filter((event) => event.kind === 'round');
  expect(rounds.reduce((sum, round) => sum + round.seconds, 0)).toBeLessThan(seconds);
  const contributed = events.filter((event) => event.kind === 'contribution');
  expect(contributed).toHaveLength(4);
  // Adapters came back, too: the last to everybody before its round is told. What came just before a kill is not written down yet.
  const backBytes = isSoak ? 0 : statSync(join(path, 'adapter/adapter_model.safetensors')).size / 2;
  for (const hospital of new Set(contributed.map((one) => one.hospital))) {
    const of = (all: readonly { readonly hospital: string; readonly bytesUp: number; readonly bytesDown: number }[]) =>
      all
        .filter((one) => one.hospital === hospital)
        .reduce((sum, one) => ({ up: sum.up + one.bytesUp, down: sum.down + one.bytesDown }), { up: 0, down: 0 });
    const [told, whole] = [of(contributed), of(rounds.flatMap(({ exchange = [] }) => exchange))];
    expect(whole.up).toBeGreaterThanOrEqual(told.up);
    expect(whole.down).toBeGreaterThanOrEqual(told.down + backBytes);
  }
  for (const { exchange, bytesUp } of rounds)
    expect(bytesUp).toBe(exchange?.reduce((sum, one) => sum + one.bytesUp, 0));
}

// 16 examples a hospital: 12 steps in a round, so a journal entry lies within each.
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-resume-'));
  const settings = '--hospitals 2 --partition iid --rounds 2 --epochs 3 --batch 4 --max-tokens 16 --threads 1';
  await writeTinyModel(join(folder, 'tiny'));
  data = [...writeSmallData(folder, { train: 32, validation: 4, test: 8 }), '--model', 'tiny'];
  // The status line about secure aggregation counts only the rounds since the last resume.
  flags = [...data, ...settings.split(' '), '--no-secure-aggregation'];
  resultOf(await run(...simulation('calm')));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('a multi-process simulation that was killed and interrupted repeatedly', () => {
  it('says how to resume, and ends with the same result as an uninterrupted one', async () => {
    const resume = ['simulate', '--resume', 'often'];
    await killedAt(
      nth(1, (event) => event.kind === 'started'),
      ...simulation('often'),
    );
    // In the training of the second hospital.
    const stopAt = { signal: 'SIGINT', event: nth(15, federatedStep) } as const;
    const stopped = isSoak
      ? await runCli(resume, { folder, stopAt })
      : await runHere(resume, folder, nth(15, federatedStep));
    expect(stopped.exitCode).toBe(130);
    expect(stopped.error).toMatchObject({ code: 'cancelled', exitCode: 130 });
    expect(stopped.error?.message).toContain('cloister simulate --resume often');
    expect(stopped.events.filter((event) => event.kind === 'result')).toEqual([]);

    if (isSoak)
      await killedAt(
        nth(1, (event) => event.kind === 'round'),
        ...resume,
      );
    // After the first hospital's contribution to the second round.
    await killedAt(nth(17, federatedStep), ...resume);
    // In the second hospital that trains alone.
    await killedAt(nth(14, localStep), ...resume);
    const result = resultOf(await run('simulate', '--resume', '--out', 'often'));
    expect(outcomeOf('often')).toEqual(outcomeOf('calm'));
    await expectWholeRecord(result);
  });

  it('can continue in one process if it has no linear stage, whose state only its server holds', async () => {
    const plain = (out: string) => [...simulation(out), '--learning-rate', '0.002', '--no-local'];
    resultOf(await run(...plain('plain')));
    await killedAt(nth(29, federatedStep), ...plain('mixed'));
    resultOf(await run('simulate', '--resume', 'mixed'));
    expect(outcomeOf('mixed')).toEqual(outcomeOf('plain'));
  });
});

describe('a training that was killed', () => {
  it('resumes to the same result as an uninterrupted one', async () => {
    const settings = '--epochs 2 --batch 4 --max-tokens 16 --threads 1';
    const short = ['train', ...data, ...settings.split(' '), '--out'];
    const calm = resultOf(await run(...short, 'trained'));
    await killedAt(
      nth(12, (event) => event.kind === 'step'),
      ...short,
      'killed-training',
    );
    const resumed = resultOf(await run('train', '--resume', 'killed-training'));
    expect(withoutTimings(resumed)).toEqual(withoutTimings(calm));
    expect(outcomeOf('killed-training')).toEqual(outcomeOf('trained'));
  });
});

describe('a seed', () => {
  it('determines the adapter: the same seed gives the same bytes, and another seed different ones', async () => {
    const short = ['train', ...data, '--epochs', '1', '--max-tokens', '16', '--threads', '1'];
    resultOf(await run(...short, '--seed', '1', '--out', 'first'));
    resultOf(await run(...short, '--seed', '1', '--out', 'same'));
    resultOf(await run(...short, '--seed', '2', '--out', 'other'));
    expect(adapterDigest(join(folder, 'same'))).toBe(adapterDigest(join(folder, 'first')));
    expect(adapterDigest(join(folder, 'other'))).not.toBe(adapterDigest(join(folder, 'first')));
  });
});

describe('resuming', () => {
  it('a finished run prints its result again and changes nothing', async () => {
    const before = folderDigests(join(folder, 'calm'));
    const end = await run('simulate', '--resume', 'calm');
    const recorded = readFileSync(join(folder, 'calm/metrics.jsonl'), 'utf8').trimEnd().split('\n').at(-1) ?? '';
    expect(resultOf(end)).toEqual(JSON.parse(recorded));
    expect(end.events.map(({ kind }) => kind)).toEqual(['started', 'result']);
    expect(folderDigests(join(folder, 'calm'))).toEqual(before);
  });

  it.each([
    ['with another value of an option', ['simulate', '--resume', 'calm', '--rank', '4'], /--rank .*calm/],
    ['with another command', ['train', '--resume', 'calm'], /cloister simulate --resume calm/],
    ['a folder that is no run', ['simulate', '--resume', '.'], /no run to resume/],
    ['a folder that is not there', ['simulate', '--resume', 'nowhere'], /no run to resume in nowhere/],
    ['when there is no run at all', ['simulate', '--resume'], /no run to resume in runs/],
  ])('%s is refused', async (_, command, sentence) => {
    const end = await run(...command);
    expect(refusalOf(end, end.error?.code ?? 'none')).toMatch(sentence);
  });

  it.each([
    ['the data file', 'data.csv', /data file data\.csv has changed/],
    ['the split', 'split.json', /the split.* changed/],
  ])('after %s changed is refused', async (_, file, sentence) => {
    const path = join(folder, file);
    const before = readFileSync(path, 'utf8');
    try {
      writeFileSync(path, file === 'split.json' ? before.replace('"train":[31,30', '"train":[30,31') : `${before}\n`);
      expect(readFileSync(path, 'utf8')).not.toBe(before);
      const end = await run('simulate', '--resume', 'calm');
      expect(refusalOf(end, 'run-invalid')).toMatch(sentence);
    } finally {
      writeFileSync(path, before);
    }
  });

  it('finds files that were moved', async () => {
    mkdirSync(join(folder, 'moved'));
    for (const file of ['data.csv', 'split.json']) copyFileSync(join(folder, file), join(folder, 'moved', file));
    const moved = [...pairFlags('moved/data.csv'), '--split', 'moved/split.json'];
    const end = await run('simulate', '--resume', 'calm', ...moved);
    expect(resultOf(end).out).toBe('calm');
  });

  it('a run that stopped before its plan was written starts from the beginning', async () => {
    mkdirSync(join(folder, 'early'));
    writeFileSync(join(folder, 'early/options.json'), readFileSync(join(folder, 'calm/options.json')));
    resultOf(await run('simulate', '--resume', 'early'));
    expect(outcomeOf('early')).toEqual(outcomeOf('calm'));
  });

  it.each(['plan.json', 'options.json'])('a run with a damaged %s is refused', async (file) => {
    mkdirSync(join(folder, `damaged-${file}`));
    for (const name of ['options.json', 'plan.json'])
      writeFileSync(join(folder, `damaged-${file}`, name), readFileSync(join(folder, 'calm', name)));
    writeFileSync(join(folder, `damaged-${file}`, file), '{"schema":');
    const end = await run('simulate', '--resume', `damaged-${file}`);
    expect(refusalOf(end, 'run-invalid')).toContain(`${file} in damaged-${file} is damaged`);
  });
});
