// A tiny random model does not overfit reliably. These tests invert its held-out losses, so that every round is worse than the one before.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { readStudyFiles } from '../../src-enclave/federation/server/study-files.ts';
import { describeFullTerms } from '../../src-enclave/programs/cli/study/describe-terms.ts';
import { runHere } from '../support/cli-here.ts';
import { writeEveryTask } from '../support/combinations.ts';
import { wordsOf } from '../support/command-words.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { removeFolder, temporaryFolder } from '../support/temporary-folder.ts';
import { ModelSession } from '../../src-enclave/ml/training/model-session.ts';

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

async function writeInputs(folder: string): Promise<void> {
  await writeEveryTask(folder);
  const rows = range(0, 36).map((row) => ({
    text: `${row % 2 === 0 ? 'cough' : 'fever'}\n- for ${10 + row} days`,
    spans: row % 2 === 0 ? [{ start: 0, end: row === 0 ? 11 : 5, label: 'cough' }] : [],
    answer: 'Treat the cough.',
  }));
  writeFileSync(join(folder, 'rows.jsonl'), rows.map((row) => JSON.stringify(row)).join('\n'));
  for (const [name, validation] of Object.entries({ split: range(24, 30), unvalidated: [] }))
    writeFileSync(
      join(folder, `${name}.json`),
      JSON.stringify({ train: range(0, 24), val: validation, test: range(30, 36) }),
    );
}

const folder = mkdtempSync(join(tmpdir(), 'cloister-test-'));
beforeAll(() => writeInputs(folder));
afterAll(() => removeFolder(folder));

beforeEach(() => {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with the session that its replacement was called on.
  const { predictor } = ModelSession.prototype;
  const spy = vi.spyOn(ModelSession.prototype, 'predictor').mockImplementation(function (this: ModelSession, ...given) {
    const predict = predictor.apply(this, given);
    return async (texts, batchSize) => {
      const predicted = await predict(texts, batchSize);
      return { ...predicted, rowLosses: predicted.rowLosses.map((loss) => 10 - loss) };
    };
  });
  return () => spy.mockRestore();
});

const data = '--data rows.jsonl --text text --confirm-reading';
const recipe = '--rounds 3 --epochs 1 --batch 8 --learning-rate 0.01 --threads 1';
const generation = '--task generation --model ./decoder';
const entities = '--task spans --model ./encoder --labels cough';
const modes = [
  '--mode steps --no-secure-aggregation',
  '--mode steps --secure-aggregation',
  '--mode rounds --no-secure-aggregation',
  '--mode rounds --secure-aggregation',
];

let runs = 0;
async function simulate(flags: string, interruptAt?: Parameters<typeof runHere>[2]) {
  const out = `run-${runs++}`;
  const line = `simulate --hospitals 3 --partition iid --answers 0 ${data} ${recipe} ${flags} --out ${out}`;
  const first = await runHere(wordsOf(line), folder, interruptAt);
  expect(first.exitCode, first.stderr).toBe(interruptAt ? 130 : 0);
  const { events } = interruptAt ? await runHere(['simulate', '--resume', out], folder) : first;
  const result = events.find((event) => event.kind === 'result');
  return { events, result, read: (file: string) => readFileSync(join(folder, out, file)) };
}

const trainingLosses = (events: readonly RunEvent[]) =>
  events.flatMap((event) => (event.kind === 'round' ? event.loss : []));

async function expectBestRoundKept(mode: string): Promise<void> {
  const flags = `${generation} --answer answer --no-local ${mode} --split`;
  const chosen = await simulate(`${flags} split.json`);
  const last = await simulate(`${flags} unvalidated.json`);
  expect(trainingLosses(chosen.events)).toEqual(trainingLosses(last.events));
  // Without a validation set, each round is evaluated on the test set.
  const testLosses = last.events.flatMap((event) => (event.kind === 'evaluation' ? event.metrics.loss : []));
  expect(chosen.result?.federated).toMatchObject({ keptRound: 1, loss: testLosses[1] });
  expect(last.result?.federated).not.toHaveProperty('keptRound');
  expect(chosen.read('report.html').toString()).toContain('The model of round 1 was kept');

  const resumed = await simulate(`${flags} split.json`, (event) => event.kind === 'round' && event.round === 2);
  expect(trainingLosses(resumed.events).at(-1)).toBe(trainingLosses(chosen.events).at(-1));
  expect(resumed.result?.federated).toEqual(chosen.result?.federated);
}

it.each(['--method split', ...modes.slice(0, 1)])('a simulation with %s keeps its best round', expectBestRoundKept);
it.each(modes.slice(1))('a simulation with %s keeps its best round', { tags: ['release'] }, expectBestRoundKept);

it('gives the baselines of a simulation their best epoch', async () => {
  const flags = `${generation} --answer answer --mode rounds --compare --split`;
  const chosen = await simulate(`${flags} split.json`);
  const last = await simulate(`${flags} unvalidated.json`);
  for (const baseline of ['localOnly', 'centralised'] as const)
    expect(chosen.result?.[baseline]?.loss).toBeLessThan(last.result?.[baseline]?.loss ?? 0);
});

it('keeps the last round under differential privacy', async () => {
  const { result, read } = await simulate(
    `${generation} --answer answer --no-local --mode rounds --epsilon 8 --split split.json`,
  );
  expect(result?.federated).not.toHaveProperty('keptRound');
  expect(read('plan.json').toString()).not.toContain('keepsBestRound');
});

const studyModes = ['--cut 1 --spf 0.5', ...modes.toReversed(), '--cut 1'];
const studies = [
  ...studyModes.map((mode) => [`${generation} ${mode}`, '--answer answer', 1] as const),
  [`${entities} --mode steps --frozen-layers 1`, '--label spans', 3] as const,
];

async function expectKeptRoundTold(flags: string, column: string, keptRound: number): Promise<void> {
  const own = temporaryFolder();
  await writeInputs(own);
  const joining = wordsOf(`${data} ${column} --split split.json`);
  const { view, events } = await runStudyHere({
    folder: own,
    study: wordsOf(`${flags} ${recipe} --licence none`).map((word) => (word.startsWith('./') ? join(own, word) : word)),
    hospitals: { ash: joining, birch: joining, cedar: joining },
  });
  expect(view.keptRound).toBe(keptRound);
  for (const told of events.values()) {
    expect(told.findLast((event) => event.kind === 'evaluation')).toMatchObject({
      split: 'test',
      metrics: { keptRound },
    });
    expect(told).not.toContainEqual(expect.objectContaining({ code: 'linear-stage-abandoned' }));
    expect(JSON.stringify(told).includes('1 training row has an entity that continues')).toBe(flags.includes(entities));
  }
  const terms = describeFullTerms(readStudyFiles(join(own, 'study')).terms)
    .join(' ')
    .replaceAll(/\s+/g, ' ');
  expect(terms).toContain('unless an earlier one is clearly better');
  expect(terms.includes('the model’s total loss on it')).toBe(!flags.includes('--cut'));
}

it.each(studies.slice(0, 2))('a study with %s tells everybody the kept round', expectKeptRoundTold);
it.each(studies.slice(2))('a study with %s tells everybody the kept round', { tags: ['release'] }, expectKeptRoundTold);
