// A split generative model with SPF. The server evaluates the rounds, and the deltas are stored only where they are needed.

import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { peekJournal } from '../../src-enclave/common/base/journal.ts';
import { resolveRunOptions, simulateSchema } from '../../src-enclave/common/options/run-options.ts';
import { referencesIn } from '../../src-enclave/federation/shared/sparse-deltas.ts';
import { layOutParameters, flatParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { OnnxExecutor } from '../../src-enclave/ml/engine/onnx/onnx-executor.ts';
import { loadAdapter } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { openStoredRun } from '../../src-enclave/workflows/runs/folder/stored-run.ts';
import { expectDeltaRoom } from '../../src-enclave/workflows/runs/plan/sent-adapter.ts';
import { decodeRunState } from '../../src-enclave/workflows/runs/folder/run-state.ts';
import { roundsOnProcesses } from '../../src-enclave/workflows/simulation/process-rounds.ts';
import { simulate } from '../../src-enclave/workflows/simulation/simulate.ts';
import { simulateHere } from '../support/simulate-here.ts';
import { folderDigests, recordedEvents } from '../support/cli-runs.ts';
import { writeEveryTask } from '../support/combinations.ts';
import { wordsOf } from '../support/command-words.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { removeFolder } from '../support/temporary-folder.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-test-'));
const choices = {
  model: join(folder, 'decoder'),
  data: join(folder, 'rows.jsonl'),
  task: 'generation',
  text: 'text',
  answer: 'answer',
  method: 'split',
  states: 'fp32',
  arithmetic: 'float32',
  partition: 'iid',
  cut: 1,
  spf: 0.5,
  hospitals: 2,
  rounds: 3,
  epochs: 1,
  batch: 8,
  answers: 0,
  threads: 1,
};

function optionsWith(more: Readonly<Record<string, unknown>>) {
  const given = { ...choices, local: false, confirmReading: true, ...more };
  const surroundings = { cores: 1, storeRoot: join(folder, 'store/models'), given: Object.keys(given) };
  return resolveRunOptions('simulate', simulateSchema.parse(given), surroundings);
}

/** Runs a simulation on separate processes, as the command line does. It stops early if `onRound` returns true. */
async function onProcesses(
  more: Readonly<Record<string, unknown>>,
  onRound = (_round: number) => false,
): Promise<void> {
  for await (const event of simulate(optionsWith(more), new AbortController().signal, { runRounds: roundsOnProcesses }))
    if (event.kind === 'round' && onRound(event.round)) return;
}

const journalOf = async (run: string) =>
  decodeRunState(expectDefined(await peekJournal(join(folder, run), 'state'), 'entry').bytes);
const deltasOf = (run: string) => folderDigests(join(folder, run, 'adapter'))['/sparse_deltas.safetensors'];
const evaluationsOf = (run: string) => recordedEvents(join(folder, run)).filter(({ kind }) => kind === 'evaluation');

async function storedParameters(run: string) {
  const stored = await openStoredRun(join(folder, run), optionsWith({ resume: join(folder, run) }));
  onTestFinished(async () => await stored.dispose());
  return stored;
}

/** For each round, how many of the engines that this process has used were open at its end. */
const openEngines: number[] = [];
beforeAll(async () => {
  await writeEveryTask(folder);
  const rows = Array.from({ length: 40 }, (_, row) => ({
    text: `cough for ${10 + row} days`,
    answer: 'Treat the cough.',
  }));
  writeFileSync(choices.data, rows.map((row) => JSON.stringify(row)).join('\n'));
  const [used, closed] = [vi.spyOn(OnnxExecutor.prototype, 'compile'), vi.spyOn(OnnxExecutor.prototype, 'dispose')];
  await onProcesses({ out: join(folder, 'whole') }, () => {
    openEngines.push(new Set(used.mock.contexts.filter((engine) => !closed.mock.contexts.includes(engine))).size);
    return false;
  });
  vi.restoreAllMocks();
});
afterAll(() => removeFolder(folder));

it('closes its own engine while the server trains', () => {
  expect(openEngines).toEqual([0, 0, 0]);
});

it('reports the same evaluations in one process', async () => {
  for await (const event of simulateHere(optionsWith({ out: join(folder, 'here') }), new AbortController().signal))
    expect(event.kind).toBeDefined();
  expect(evaluationsOf('here').map(({ round }) => round)).toEqual([0, 1, 2, 3, 3]);
  expect(evaluationsOf('here')).toEqual(evaluationsOf('whole'));
});

it('leaves the deltas only in its adapter, which the app then opens', async () => {
  const run = join(folder, 'whole');
  expect(existsSync(join(run, 'federation/server/sparse-deltas'))).toBe(false);
  expect((await journalOf('whole')).shared).toBeNull();
  const { round, parameters, definition, checkpoint } = await storedParameters('whole');
  const saved = loadAdapter(join(run, 'adapter'), checkpoint.config, checkpoint.weights);
  expect(round).toBe(3);
  expect(parameters).toEqual(flatParameters(definition.layout, saved.parameters));
});

it(
  'opens an interrupted run with the server’s deltas, and resumes it to the same result',
  { tags: ['release'] },
  async () => {
    const run = join(folder, 'stopped');
    await onProcesses({ out: run }, (round) => round === 1);
    const { shared, serverEvaluation } = await journalOf('stopped');
    expect(referencesIn(expectDefined(shared, 'adapter').adapter).size).toBeGreaterThan(0);
    expect(serverEvaluation).toEqual({ metrics: evaluationsOf('whole')[1]?.['metrics'], confusion: null });
    const { round, parameters } = await storedParameters('stopped');
    expect(round).toBe(1);
    expect(parameters.at(-1)).not.toBe(0);
    await onProcesses({ resume: run });
    expect(deltasOf('stopped')).toBe(deltasOf('whole'));
    expect(evaluationsOf('stopped').at(-1)).toEqual(evaluationsOf('whole').at(-1));
  },
);

it('is refused at once if the disk cannot hold the server’s checkpoints', async () => {
  const definition = {
    layout: layOutParameters([['q.delta', [1e7, 1e7]]]),
    sparseParameterNames: new Set(['q.delta']),
  };
  await expect(expectDeltaRoom(definition, { split: {}, rounds: 2 }, folder)).rejects.toMatchObject({
    code: 'disk-full',
    message: expect.stringContaining('Training with SPF needs 2800.0 TB'),
  });
});

it('pools the scores of the trivial response baselines in a real study', async () => {
  const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);
  writeFileSync(
    join(folder, 'split.json'),
    JSON.stringify({ train: range(0, 24), val: range(24, 30), test: range(30, 40) }),
  );
  const joining = wordsOf('--data rows.jsonl --text text --answer answer --split split.json --confirm-reading');
  const terms = '--task generation --cut 1 --spf 0.5 --rounds 1 --epochs 1 --results pooled --licence none';
  const study = ['--model', choices.model, ...wordsOf(terms)];
  const { view } = await runStudyHere({ folder, study, hospitals: { ash: joining, birch: joining } });
  // Every reference is the same, and shares one word with its input.
  expect(view.counts?.[0]?.pooled?.model).toMatchObject({
    answers: 20,
    rouge1Interval: { low: expect.any(Number) },
    trivialResponses: { copy: { rouge1: expect.closeTo(2 / 7, 5) }, commonest: { rouge1: 1 } },
  });
});
