// Implements `cloister bench shielded`, which measures the cost of training with an untrusted accelerator on this computer. It is loaded
// only when the command runs.

import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import { startAccelerators } from '../../../workflows/host/accelerator-host.ts';
import { measureShieldedCosts, type CostKind, type CostTable } from '../../../workflows/runs/compute/shielded-costs.ts';
import { formatBytes, formatScore } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { alignColumns } from '../train/closing-table.ts';
import { parseTrainOptions } from '../train/parse-options.ts';

const stepsSchema = z.coerce.number().int().min(1).max(1000).default(5);

const names: Readonly<Record<CostKind, string>> = {
  plain: 'plain',
  ready: 'shielded, pads precomputed',
  book: 'shielded, pads on demand',
  'two-accelerators': 'shielded, two accelerators',
};

/** @throws Failure option-invalid, or any failure from loading the model. */
export async function benchShielded({ given, context, print }: Invocation): Promise<void> {
  const { steps: askedSteps, ...flags } = given;
  const steps = stepsSchema.safeParse(askedSteps);
  if (!steps.success) throw new Failure('option-invalid', '--steps must be a whole number from 1 to 1000.');
  const table = await measureShieldedCosts(parseTrainOptions(flags, context), {
    steps: steps.data,
    kinds: ['plain', 'ready', 'book', 'two-accelerators'],
    start: startAccelerators,
  });
  print(table, describe(table));
}

function describe({
  model,
  batch,
  tokens,
  steps,
  threads,
  accelerator,
  arithmetic,
  rows,
}: CostTable): readonly string[] {
  const milliseconds = (value: number): string => `${Math.round(value)} ms`;
  const cells = rows.map((row) => [
    names[row.kind],
    milliseconds(row.milliseconds),
    `${formatScore(row.ratio)} x`,
    milliseconds(row.enclaveCpuMs),
    ...(row.kind === 'plain'
      ? ['', '', '', '', '', '']
      : [
          String(row.exchanges),
          formatBytes(row.bytesOut),
          formatBytes(row.bytesIn),
          milliseconds(row.maskingMs),
          milliseconds(row.waitingMs),
          row.preparingMs === 0 ? '' : milliseconds(row.preparingMs),
        ]),
  ]);
  const heads = [
    'Mode',
    'time',
    'vs plain',
    'enclave CPU',
    'requests',
    'sent',
    'received',
    'masking',
    'waiting',
    'ahead',
  ];
  return [
    `${model}, ${batch} texts of ${tokens} tokens, median of ${steps} interleaved steps, ${threads} threads`,
    `Accelerator: ${accelerator}, a process on this computer`,
    `The plain step multiplies frozen matrices in ${arithmetic}.`,
    '',
    ...alignColumns([heads, ...cells]),
    '',
    'enclave CPU: the CPU time of the trusted process alone, which is what shielding is meant to reduce.',
    'masking: local time to quantise, apply and remove one-time pads, and verify. waiting: time spent waiting for the accelerator. ahead: time to precompute pads.',
    'This benchmark runs the accelerators on the same CPU, so the time of a step shows no speed-up.',
  ];
}
