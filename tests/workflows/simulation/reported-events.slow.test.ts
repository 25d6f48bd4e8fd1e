// What a simulation reports of its server's and its hospitals' work, besides steps and rounds.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { SimulateOptions } from '../../../src-enclave/common/options/run-options.ts';
import { parseSimulateOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { MemoryPlacement } from '../../../src-enclave/programs/simulation/memory-placement.ts';
import type { VirtualHospital } from '../../../src-enclave/workflows/simulation/placement.ts';
import { simulate } from '../../../src-enclave/workflows/simulation/simulate.ts';
import type { RunRounds } from '../../../src-enclave/workflows/simulation/simulation-parts.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { inFolder } from '../../support/cli-here.ts';
import { recordedEvents } from '../../support/cli-runs.ts';
import { collect } from '../../support/collect.ts';
import { flagsOf } from '../../support/combinations.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

/** The last hospital gets only gradients of zero, and so returns the adapter unchanged. */
class WithIdleHospital extends MemoryPlacement {
  override startHospital(name: string, hospital: VirtualHospital) {
    const compute: VirtualHospital['compute'] = async (request) => {
      const answer = await hospital.compute(request);
      if (answer.kind === 'ran' && name === 'hospital-3') answer.gradients.fill(0);
      return answer;
    };
    return super.startHospital(name, { ...hospital, compute });
  }
}

/** The second hospital is first heard after its fifth step, like one that replays its journal late after a resume. */
class WithLateHospital extends MemoryPlacement {
  override startHospital(name: string, hospital: VirtualHospital) {
    const held: Parameters<VirtualHospital['onEvent']>[] = [];
    let isHeard = name !== 'hospital-2';
    const onEvent: VirtualHospital['onEvent'] = (event, atMs) => {
      held.push([event, atMs]);
      isHeard ||= event.kind === 'step' && event.step >= 5;
      if (isHeard) for (const told of held.splice(0)) hospital.onEvent(...told);
    };
    return super.startHospital(name, { ...hospital, onEvent });
  }
}

/** @param unchecked Options that bypass the flags, because a rate that the user sets is never lowered. */
async function simulation(line: string, unchecked: Partial<SimulateOptions> = {}, Placement = MemoryPlacement) {
  const folder = temporaryFolder();
  const data = writeSmallData(folder, { train: 24, validation: 4, test: 4 }).join(' ');
  await writeTinyModel(join(folder, 'tiny'));
  const flags = flagsOf(`${data} --model ./tiny --max-tokens 16 --partition iid --rounds 1 --out run ${line}`);
  const given = { ...flags, local: false, secureAggregation: false };
  const options = { ...parseSimulateOptions(given, { cores: 1, storeRoot: folder }), ...unchecked };
  const runRounds: RunRounds = (context, ...rest) => new Placement(context).rounds(...rest);
  const events = await inFolder(folder, () => collect(simulate(options, new AbortController().signal, { runRounds })));
  return { events, recorded: recordedEvents(join(folder, 'run')) };
}

it('warns of the outliers that its server finds', async () => {
  const line = '--hospitals 3 --together rounds --aggregate mean --epochs 1 --learning-rate 0.002';
  const { recorded } = await simulation(line, {}, WithIdleHospital);
  const outliers = recorded.filter(({ code }) => code === 'contribution-stands-out');
  expect(outliers).toMatchObject([{ note: { args: { round: 1, hospital: 'hospital-3' } } }]);
});

it('warns once of a restart of synchronous training, before its next step', async () => {
  const tooFast = { learningRate: 10, headLearningRate: 10, open: [], restarts: 1 };
  const { recorded } = await simulation('--hospitals 2 --together steps --batch 8 --epochs 36', tooFast);
  const restarts = recorded.flatMap(({ code }, at) => (code === 'begun-again' ? at : []));
  expect(restarts.map((at) => [recorded[at - 1]?.['step'], recorded[at + 1]?.['step']])).toEqual([[100, 101]]);
});

it('reports synchronous steps in order, although one hospital is heard late', async () => {
  const line = '--hospitals 2 --together steps --batch 8 --epochs 3 --learning-rate 0.002';
  const { recorded } = await simulation(line, {}, WithLateHospital);
  const steps = recorded.filter(({ kind }) => kind === 'step').map(({ step }) => step);
  expect(steps.slice(0, 6)).toEqual([1, 1, 2, 2, 3, 3]);
});

it('shows the progress of the hidden states of all hospitals, without storing it', async () => {
  const { events, recorded } = await simulation('--hospitals 2 --method split --cut 1 --epochs 1');
  const progress = events.filter((event) => event.kind === 'states' && event.hospital !== null);
  const shares = progress.flatMap((event) => (event.kind === 'states' ? event.doneBytes / event.totalBytes : []));
  expect(shares).toContain(0.5);
  expect(shares.at(-1)).toBe(1);
  expect(recorded.filter(({ kind }) => kind === 'states')).toEqual([]);
});
