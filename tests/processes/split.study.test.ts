// A split simulation on real processes: one hospital's hidden states, trained in the server, are the centralised training; and
// what it leaves can be used elsewhere.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { toHex } from '../../src-enclave/security/attestation/bytes.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { flatParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import { adapterHash } from '../../src-enclave/federation/shared/adapter-hash.ts';
import { loadAdapter } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { sparseName } from '../../src-enclave/ml/model/adapters/sparse.ts';
import { EngineLender } from '../../src-enclave/ml/engine/remote/engine-lender.ts';
import { openCheckpoint } from '../../src-enclave/ml/model/checkpoint.ts';
import {
  resolveRunOptions,
  simulateSchema,
  type SimulateOptions,
} from '../../src-enclave/common/options/run-options.ts';
import { simulatedMeasurement } from '../../src-enclave/federation/server/evidence/simulated.ts';
import { prepareRun } from '../../src-enclave/workflows/runs/prepare-run.ts';
import { OrderedTurns } from '../../src-enclave/workflows/simulation/ordered-turns.ts';
import { ChildProcesses } from '../../src-enclave/workflows/simulation/child-processes.ts';
import { ProcessFederation, type FaultHooks } from '../../src-enclave/workflows/simulation/process-federation.ts';
import { simulateHere } from '../support/simulate-here.ts';
import { openSimulatedStudy } from '../../src-enclave/workflows/simulation/simulated-study.ts';
import { writeSmallData } from '../support/cli-data.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf, runCli, type CliEnd } from '../support/cli-process.ts';
import { adapterDigest, recordedEvents } from '../support/cli-runs.ts';
import { withoutBaseline } from '../support/run-metrics.ts';
import { defaultPositions, makeExecutor, runOnce } from '../support/golden-models.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { adapterIn } from '../../src-enclave/ml/training/linear/published-model.ts';
import type { Placement } from '../../src-enclave/workflows/simulation/placement.ts';

let folder = '';
let data: readonly string[] = [];
let flags: readonly string[] = [];
let end: CliEnd;
/** With a rate of one's own there is no linear stage, so training begins with a random head and its adapter is always kept. */
let plain: CliEnd;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-split-'));
  data = writeSmallData(folder, { train: 24, validation: 4, test: 12 });
  const model = await writeTinyModel(join(folder, 'tiny'));
  const method = '--method split --cut 1 --spf 0.5 --states fp32 --dropout 0';
  const settings =
    '--hospitals 1 --partition iid --rounds 2 --batch 8 --max-tokens 32 --threads 1 --no-local --compare';
  flags = [...data, '--model', model, ...`${method} ${settings}`.split(' ')];
  end = await runCli(['simulate', ...flags, '--out', 'run'], { folder });
  plain = await runCli(['simulate', ...flags, '--learning-rate', '0.002', '--out', 'plain'], { folder });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('has the same loss at every step as centralised training', () => {
  const { events } = plain;
  const losses = (setting: string): readonly number[] =>
    events.flatMap((event) => (event.kind === 'step' && event.setting === setting ? [event.loss] : []));
  const [split, centralised] = [losses('federated'), losses('centralised')];
  expect(split).toHaveLength(6);
  for (const [step, loss] of split.entries()) expect(loss).toBeCloseTo(centralised[step] ?? Number.NaN, 4);
});

/** The same run in another folder. */
function optionsOf(out: string): SimulateOptions {
  const here = (name: string): string => join(folder, name);
  const files = { data: here('data.csv'), split: here('split.json'), model: here('tiny'), out: here(out) };
  const columns = { task: 'pair', text: 'chq', pair: 'faq', label: 'entails' };
  const method = { method: 'split', cut: 1, spf: 0.5, states: 'fp32', dropout: 0, hospitals: 1, partition: 'iid' };
  const training = {
    rounds: 2,
    batch: 8,
    maxTokens: 32,
    threads: 1,
    local: false,
    compare: true,
    arithmetic: 'float32',
  };
  const choices = simulateSchema.parse({ ...files, ...columns, ...method, ...training });
  return resolveRunOptions('simulate', choices, { cores: 1, storeRoot: join(folder, 'store'), given: [] });
}

it('gives a bit-identical adapter in one process, as the app runs it', async () => {
  for await (const event of simulateHere(optionsOf('here'), new AbortController().signal))
    expect(event.kind).toBeDefined();
  expect(adapterDigest(join(folder, 'here'))).toBe(adapterDigest(join(folder, 'run')));
  expect(recordedEvents(join(folder, 'here')).slice(0, -1)).toEqual(recordedEvents(join(folder, 'run')).slice(0, -1));
  expect(existsSync(join(folder, 'here/hidden-states/hospital-1'))).toBe(false);
});

/** Runs the study's hospitals and server, and returns its last completed round. */
async function runFederation(out: string, placement: Placement, onEvent: FaultHooks['onEvent'] = () => {}) {
  const options = optionsOf(out);
  const prepared = await prepareRun(options, null);
  onTestFinished(async () => await prepared.dispose());
  const study = await openSimulatedStudy(options.out ?? '', prepared, options, toHex(simulatedMeasurement()));
  const { signal } = new AbortController();
  const engine = new EngineLender(prepared.executor);
  const turns = new OrderedTurns(study.terms.hospitals);
  const parts = { study, placement, signal, turns, hooks: { onEvent }, data: null, engine };
  let last: { readonly round: number; readonly hash: string } | null = null;
  const already = {
    steps: new Map(),
    evaluations: new Set<string>(),
    contributions: new Set<string>(),
    restarts: new Set<string>(),
    rounds: 0,
  };
  for await (const told of new ProcessFederation(parts).run(already))
    if (told.kind === 'round-completed') last = { round: told.event.round, hash: adapterHash(adapterIn(told.adapter)) };
  return last;
}

it('fails if a hospital crashes after every start, although it reports its status', async () => {
  const starts: string[] = [];
  const placement: Placement = {
    startServer: async () => {},
    close: async () => {},
    wasKilled: () => starts.length < 100,
    startHospital(name, { onEvent }) {
      starts.push(name);
      onEvent({ kind: 'status', message: 'Reading the rows.' }, Date.now());
      return { ended: Promise.reject(new Error('The hospital crashed.')), stop: () => {} };
    },
  };
  await expect(runFederation('crashing', placement)).rejects.toThrow('The hospital crashed.');
  expect(starts.filter((name) => name === 'hospital-1')).toHaveLength(6);
});

it('continues without the rounds that ended while a hospital was away', async () => {
  const placement = new ChildProcesses();
  let isCut = false;
  const onEvent: FaultHooks['onEvent'] = (_federation, hospital, event) => {
    if (event.kind !== 'announced' || isCut) return;
    isCut = true;
    placement.process(hospital)?.cut();
  };
  const last = await runFederation('away', placement, onEvent);
  expect(isCut).toBe(true);
  const base = openCheckpoint(join(folder, 'tiny'));
  const { parameters } = loadAdapter(join(folder, 'run/adapter'), base.config);
  base.close();
  expect(last).toEqual({ round: 2, hash: adapterHash(parameters) });
});

it('sends hidden states once and keeps none of them', () => {
  const sent = end.events.flatMap((event) => (event.kind === 'contribution' ? [event.bytesUp] : []));
  // 24 texts of at most 32 tokens, 32 float32 values each.
  expect(sent[0]).toBeGreaterThan(24 * 8 * 32 * 4);
  expect(sent[1]).toBeLessThan(4096);
  expect(existsSync(join(folder, 'run/federation/server/hidden-states/hospital-1'))).toBe(false);
});

it('leaves an adapter that evaluates to the metrics of the run', async () => {
  const evaluated = async (run: string) =>
    resultOf(await runHere(['evaluate', '--adapter', run, ...data, '--threads', '1'], folder)).test;
  expect(await evaluated('plain')).toEqual(withoutBaseline(resultOf(plain).federated));
  // After a linear stage, a run applies the head to cached vectors in float64.
  const { loss, brier = 0, auroc, macroF1 } = expectDefined(resultOf(end).federated, 'metrics');
  expect(await evaluated('run')).toMatchObject({
    auroc,
    macroF1,
    loss: expect.closeTo(loss, 6),
    brier: expect.closeTo(brier, 6),
  });
});

const hasModules = (...names: readonly string[]): boolean =>
  spawnSync('python3', ['-c', `import ${names.join(', ')}`]).status === 0;

it('is merged into the base by assets/export/merge.py', ({ skip }) => {
  skip(!hasModules('torch', 'safetensors'), 'python3 has no torch and safetensors');
  const script = join(import.meta.dirname, '../../assets/export/merge.py');
  const ended = spawnSync('python3', [script, 'tiny', 'plain/adapter', 'merged'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(ended.stderr).toBe('');
  const [base, merged] = [openCheckpoint(join(folder, 'tiny')), openCheckpoint(join(folder, 'merged'))];
  const { definition, parameters } = loadAdapter(join(folder, 'plain/adapter'), base.config);
  const rows = expectDefined(definition.sparseRows, 'sparse rows');
  expect(rows.size).toBe(4);
  for (const [path, chosen] of rows) {
    const expected = base.weights.read(`${path}.weight`).slice();
    const delta = expectDefined(parameters.get(sparseName(definition.moduleName(path))), path);
    const width = expectDefined(delta.shape[1], 'width');
    expect(Math.max(...delta.values)).toBeGreaterThan(0);
    for (const [index, value] of delta.values.entries()) {
      const at = expectDefined(chosen[Math.floor(index / width)], 'row') * width + (index % width);
      expected[at] = (expected[at] ?? 0) + value;
    }
    expect(merged.weights.read(`${path}.weight`), path).toEqual(expected);
  }
  base.close();
  merged.close();
});

const peftScript = `
import json, sys, torch
from peft import PeftModel
from transformers import AutoModel
model = PeftModel.from_pretrained(AutoModel.from_pretrained(sys.argv[1]), sys.argv[2]).eval()
ids = torch.tensor([json.loads(sys.argv[3])])
print(json.dumps(model(ids).last_hidden_state.flatten().tolist()))
`;

it('gives the same outputs in PEFT after the merge', async ({ skip }) => {
  skip(!existsSync(join(folder, 'merged')) || !hasModules('torch', 'peft'), 'python3 has no torch and PEFT');
  const ids = [2, 40, 41, 99, 3];
  const words = ['-c', peftScript, 'merged', 'plain/adapter', JSON.stringify(ids)];
  const { stdout, stderr } = spawnSync('python3', words, { cwd: folder, encoding: 'utf8' });
  const given = z.array(z.number(), { error: stderr }).parse(JSON.parse(stdout || 'null'));
  const base = openCheckpoint(join(folder, 'tiny'));
  const { definition, parameters } = loadAdapter(join(folder, 'plain/adapter'), base.config);
  const executor = makeExecutor('onnx', base);
  const shape = { batch: 1, tokens: ids.length };
  const inputs = {
    ids: Int32Array.from(ids),
    mask: new Int32Array(ids.length).fill(1),
    typeIds: new Int32Array(ids.length),
    positions: defaultPositions(shape, 0),
  };
  const flat = flatParameters(definition.layout, parameters);
  const { outputs } = await runOnce(executor, definition.inspection(shape), inputs, flat);
  const own = expectDefined(outputs.get('last'), 'last');
  expect(given).toHaveLength(own.length);
  for (const [index, value] of given.entries()) expect(value).toBeCloseTo(own[index] ?? Number.NaN, 4);
  await executor.dispose();
  base.close();
});
