// Creates the folder of a run and stops before any training.

import type { GivenFlags } from '../../src-enclave/programs/cli/invocation.ts';
import { parseSimulateOptions, parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import type { RunPlan } from '../../src-enclave/common/schemas/results/run-plan.ts';
import { train } from '../../src-enclave/workflows/runs/train.ts';
import { simulateHere } from './simulate-here.ts';

export async function planRun(command: RunPlan['command'], flags: GivenFlags, storeRoot: string): Promise<RunPlan> {
  const given = { engine: 'onnx', arithmetic: 'float32', ...flags };
  const machine = { cores: 1, storeRoot };
  const { signal } = new AbortController();
  const events =
    command === 'train'
      ? train(parseTrainOptions(given, machine), signal)
      : simulateHere(parseSimulateOptions(given, machine), signal);
  for await (const event of events) if (event.kind === 'started') return event.plan;
  throw new Error('The run did not start.');
}
