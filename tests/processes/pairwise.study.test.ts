// Trains every pair of settings that the table of combinations allows, with tiny models and all hospitals in this process.
// pairwise-studies.release.test.ts adds the transports.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseSimulateOptions, parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { isSecure } from '../../src-enclave/common/wire/aggregation-rule.ts';
import { readRunPlan } from '../../src-enclave/workflows/runs/folder/read-plan.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf, type CliEnd } from '../support/cli-process.ts';
import {
  adapters,
  coveringArray,
  dataFlags,
  flagsOf,
  refusalBy,
  tasks,
  toggles,
  writeEveryTask,
} from '../support/combinations.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';
import { wordsOf } from '../support/command-words.ts';

cacheAssertions();

let folder = '';
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-pairs-'));
  await writeEveryTask(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const isLinear = (line: string): boolean => line.includes('minilm-med');
const isSecureLine = (line: string): boolean => /--secure-aggregation|steps.*--epsilon/.test(line);

function commandOf(line: string): string {
  const common = `${dataFlags(line)} --answers 0 --engine onnx ${isLinear(line) ? '' : '--epochs 1'}`;
  if (line.startsWith('train')) return `${line} ${common}`;
  const security = isSecureLine(line) ? '' : '--no-secure-aggregation';
  return `${line} ${common} ${security} --hospitals 3 --partition iid --no-local ${isLinear(line) ? '' : '--rounds 2'}`;
}

function isAllowed(line: string): boolean {
  const isCentralised = line.startsWith('train');
  if (isCentralised && line.includes('--secure-aggregation')) return false;
  const parse = isCentralised ? parseTrainOptions : parseSimulateOptions;
  return !refusalBy(() => parse(flagsOf(commandOf(line)), { cores: 1, storeRoot: '' }));
}

const modes = ['train', 'simulate --together steps', 'simulate --together rounds', 'simulate --method split'];
const lines = coveringArray([modes, tasks, adapters, ...toggles], isAllowed);

const run = async (line: string, out: string, interruptAt?: Parameters<typeof runHere>[2]): Promise<CliEnd> =>
  await runHere([...wordsOf(commandOf(line)), '--out', out], folder, interruptAt);
const lossOf = (end: CliEnd): number => (resultOf(end).federated ?? resultOf(end).test)?.loss ?? Number.NaN;
const stepLosses = ({ events }: CliEnd) => events.flatMap((event) => (event.kind === 'step' ? [event.loss] : []));

async function expectToTrain(line: string): Promise<void> {
  const out = `run-${lines.indexOf(line)}`;
  const end = await run(line, out);
  expect(lossOf(end)).toBeGreaterThanOrEqual(0);
  const minSteps = isLinear(line) || line.includes('--adapter head') ? 0 : 1;
  expect(stepLosses(end).length).toBeGreaterThanOrEqual(minSteps);
  const { shielding, privacy, recipe } = await readRunPlan(join(folder, out));
  const used = {
    '--shielded': shielding,
    '--epsilon': privacy,
    '--frozen-layers': recipe.frozenLayers,
    '--method split': recipe.split,
    '--together steps': recipe.federation?.mode === 'steps',
  };
  for (const [flag, value] of Object.entries(used)) expect(Boolean(value), flag).toBe(line.includes(flag));
  expect(isSecure(recipe.federation?.aggregation ?? 'fedavg')).toBe(isSecureLine(line));
}

// The first lines cover the most pairs, and every mode, adapter and protection.
it.each(lines.slice(0, 13))('%s', expectToTrain);
it.each(lines.slice(13))('%s', { tags: ['release'] }, expectToTrain);

it('shields synchronous training with frozen layers exactly, and resumes it', async () => {
  const line = `simulate --together steps ${tasks[0]} --frozen-layers 1 --secure-aggregation --batch 12 --no-words`;
  const plain = stepLosses(await run(`${line} --weights int8`, 'plain'));
  const whole = await run(`${line} --shielded`, 'whole');
  expect(plain.length).toBeGreaterThan(1);
  expect(stepLosses(whole)).toEqual(plain.map((loss): unknown => expect.closeTo(loss ?? Number.NaN, 3)));

  const stopped = await run(`${line} --shielded`, 'resumed', ({ kind }) => kind === 'step');
  expect(stopped.exitCode).toBe(130);
  const resumed = await runHere(['simulate', '--resume', 'resumed', '--threads', '1'], folder);
  expect(stepLosses(resumed).at(-1)).toBe(stepLosses(whole).at(-1));
  const saved = (name: string): Buffer => readFileSync(join(folder, `${name}/adapter/adapter_model.safetensors`));
  expect(saved('resumed').equals(saved('whole'))).toBe(true);
});

it.each(['train --cut 1', 'simulate --frozen-layers 1'])(
  'saves the P-tuning v2 model that it tested: %s',
  async (start) => {
    const line = `${start} ${tasks[0]} --adapter prefix --no-words`;
    const out = `prefix-${wordsOf(start)[0]}`;
    const tested = lossOf(await run(line, out));
    const evaluated = await runHere(wordsOf(`evaluate --adapter ${out} ${tasks[0]} ${dataFlags(line)}`), folder);
    expect(lossOf(evaluated)).toBeCloseTo(tested, 4);
  },
);
