// Implements `cloister bench`, which compares the speed of Cloister's training step and inference with PyTorch + PEFT and ONNX Runtime. It
// is loaded only when the command runs.

import { z } from 'zod';
import { Failure } from '../../../common/base/failure.ts';
import { formatPercent, plural } from '../../../reports/format.ts';
import { chooseGpu } from '../../../ml/engine/choose-engine.ts';
import { runBench } from '../../bench/run-bench.ts';
import { sampleAccuracy } from '../../bench/sample-accuracy.ts';
import type { BenchReport, CaseResult, ComputeModeResult } from '../../bench/bench-report.ts';
import { arithmeticSchema } from '../../../common/schemas/results/run-plan.ts';
import { namedModelPath } from '../../../workflows/runs/run-model.ts';
import type { Invocation } from '../invocation.ts';
import { alignColumns } from '../train/closing-table.ts';
import { embeddedModels } from '../../../ml/model/built-in.ts';

const flagsSchema = z.object({
  model: z.string().nullable().default(null),
  python: z.string().default('python3'),
  runs: z.coerce.number().int().min(1).max(1000).default(10),
  threads: z.coerce.number().int().min(1).max(256).optional(),
  memory: z.enum(['low', 'medium', 'speed']).nullable().default(null),
  arithmetic: arithmeticSchema.nullable().default(null),
  compile: z.boolean().default(false),
  gpu: z.boolean().default(false),
  accuracy: z.boolean().default(false),
  case: z.string().default(''),
});

/** @throws Failure option-invalid, model-missing, engine-failed. */
export async function benchSteps({ given, context, print }: Invocation): Promise<void> {
  const parsed = flagsSchema.safeParse(given);
  if (!parsed.success)
    throw new Failure(
      'option-invalid',
      '--runs and --threads must be positive whole numbers, --memory must be low, medium or speed, and --arithmetic must be float32, int16 or int8. See cloister bench --help.',
    );
  const { model, python, runs, threads = Math.min(context.cores, 2), memory, gpu, accuracy, case: only } = parsed.data;
  const report = await runBench(
    {
      encoder: embeddedModels()['minilm-med'],
      languageModel: model === null ? null : await namedModelPath(context.storeRoot, model),
      python,
      runs,
      threads,
      memory,
      only,
      arithmetic: parsed.data.arithmetic,
      compiles: parsed.data.compile,
      graphics: gpu ? await chooseGpu() : null,
      accuracy: accuracy ? async (way) => await sampleAccuracy(way, threads, context.storeRoot) : null,
    },
    (text) => context.stderr.write(`${text}\n`),
  );
  print(report, describe(report));
}

function describe({ machine, gemmGflops, runs, results, accuracy }: BenchReport): readonly string[] {
  const fixed = (value: number | null, digits: number): string => (value === null ? '–' : value.toFixed(digits));
  const gigabytes = (bytes: number | null): string => fixed(bytes === null ? null : bytes / 1e9, 2);
  const heads = ['Case', 'mode', 'seconds', 'ratio', 'best', 'target', 'tokens/s', 'GB', 'of peak'];
  const row = (name: string, way: string, result: ComputeModeResult, ...rest: readonly string[]): string[] => [
    name,
    way,
    fixed(result.seconds, 3),
    fixed(result.ratio, 2),
    fixed(result.bestRatio, 2),
    rest[0] ?? '',
    fixed(result.tokensPerSecond, 0),
    gigabytes(result.peakBytes),
    rest[1] ?? '',
  ];
  const ofPeak = ({ way, gflops }: CaseResult): string =>
    way === 'float32' && gflops > 0 ? `${Math.round((100 * gflops) / gemmGflops)} %` : '';
  const rows = results.flatMap((result) => [
    row(result.name, result.way, result, fixed(result.target, 2), ofPeak(result)),
    ...result.others.map((other) => row('', other.way, other)),
    ...result.peers.map(({ name, seconds, peakBytes }) => [
      '',
      name,
      fixed(seconds, 3),
      '',
      '',
      '',
      '',
      gigabytes(peakBytes),
      '',
    ]),
  ]);
  const trained = Object.entries(accuracy ?? {}).map(([way, share]) => `${way} ${formatPercent(share)}`);
  return [
    `${machine.processor}, ${plural(machine.threads, 'thread', 'threads')}, ONNX Runtime ${machine.onnxRuntime}: ${fixed(gemmGflops, 0)} GFLOP/s in large matrix products`,
    '',
    ...alignColumns([heads, ...rows]),
    '',
    `Median of ${plural(runs, 'interleaved step', 'interleaved steps')} each. ratio: Cloister's time divided by that of the fastest other implementation. GB: peak memory.`,
    ...(trained.length === 0 ? [] : [`Accuracy on the built-in sample: ${trained.join(', ')}.`]),
  ];
}
