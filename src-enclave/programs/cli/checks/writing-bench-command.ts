// Implements `cloister bench writing`, which compares the time to generate a token with that of llama.cpp. It is loaded only when the
// command runs.

import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import { runGenerationBench, type GenerationBenchReport } from '../../bench/writing-bench.ts';
import { plural } from '../../../reports/format.ts';
import { openNamedModel } from '../../../workflows/runs/run-model.ts';
import type { Invocation } from '../invocation.ts';
import { alignColumns } from '../train/closing-table.ts';

const flagsSchema = z.object({
  model: z.string(),
  llamaBench: z.string().default('llama-bench'),
  runs: z.coerce.number().int().min(1).max(1000).default(5),
  threads: z.coerce.number().int().min(1).max(256).optional(),
});

/** @throws Failure option-invalid, model-missing, model-unsupported, engine-failed. */
export async function benchWriting({ given, context, print }: Invocation): Promise<void> {
  const parsed = flagsSchema.safeParse(given);
  if (!parsed.success)
    throw new Failure(
      'option-invalid',
      '--model must be a generative model, and --runs and --threads must be positive whole numbers. See cloister bench writing --help.',
    );
  const { model, threads = Math.min(context.cores, 2), ...options } = parsed.data;
  const { storeRoot } = context;
  const checkpoint = await openNamedModel(storeRoot, model);
  try {
    const report = await runGenerationBench(checkpoint, { ...options, threads, storeRoot }, (text) =>
      context.stderr.write(`${text}\n`),
    );
    print(report, describe(report));
  } finally {
    checkpoint.close();
  }
}

function describe(report: GenerationBenchReport): readonly string[] {
  const { machine, model, arithmetic, runs, tokens, seconds, peerSeconds, ratio, together } = report;
  const row = (name: string, way: string, time: number, share: number | null = null): string[] => [
    name,
    way,
    (1000 * time).toFixed(1),
    (1 / time).toFixed(0),
    share?.toFixed(2) ?? '',
  ];
  return [
    `${model.name} (${model.weights}), ${machine.processor}, ${plural(machine.threads, 'thread', 'threads')}`,
    '',
    ...alignColumns([
      ['Per token', 'mode', 'ms', 'tokens/s', 'ratio'],
      row('single response', arithmetic, seconds, ratio),
      ...(peerSeconds === null ? [] : [row('', 'llama.cpp', peerSeconds)]),
      row(`batch of ${together.answers} responses`, arithmetic, together.seconds),
    ]),
    '',
    `Median of ${plural(runs, 'interleaved response', 'interleaved responses')} of ${tokens} tokens each. ratio: Cloister's time divided by llama.cpp's.`,
  ];
}
