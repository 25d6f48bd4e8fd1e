// Our training step against PyTorch + PEFT on this machine, step by step in turn: other load on the machine then hits both alike.

import { spawnSync } from 'node:child_process';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import { expectDefined } from '../base/expect.ts';
import { Failure } from '../base/failure.ts';
import { sourceOptions } from '../base/source-program.ts';
import type { GpuProvider } from '../engine/gpu-probe-result.ts';
import type { MemorySetting } from '../engine/onnx/messages.ts';
import { onnxRuntimeVersion } from '../engine/onnx/runtime-version.ts';
import { arithmeticSchema } from '../protocol/results/run-events.ts';
import { benchCases, type BenchCase } from './bench-cases.ts';
import { median, type BenchReport, type CaseResult, type Way, type WayResult } from './bench-report.ts';
import { gemmAnswer, infoAnswer, LineProcess, stepAnswer } from './line-process.ts';

type BenchOptions = {
  /** Path of the embedded encoder, and of a Llama model for the other cases; null leaves those out. */
  readonly encoder: string;
  readonly languageModel: string | null;
  readonly python: string;
  readonly runs: number;
  readonly threads: number;
  /** Null: as in training. */
  readonly memory: MemorySetting | null;
  readonly only: string;
  /** Measured too. */
  readonly graphics: GpuProvider | null;
  /** Trains the sample in each way; null: no. */
  readonly accuracy: ((way: 'float32' | Way) => Promise<number>) | null;
};

/** How far the first loss may be from PyTorch's: rounding to integers moves it. */
const tolerances: Readonly<Record<'float32' | Way, number>> = {
  float32: 1e-3,
  int16: 1e-2,
  int8: 0.3,
  cuda: 1e-2,
  dml: 1e-2,
  coreml: 1e-2,
  webgpu: 1e-2,
};

const warmUpSteps = 2;
/** PyTorch's threads look for more work for 200 ms before they sleep (KMP_DEFAULT_BLOCKTIME in LLVM's openmp/runtime/src/kmp.h). */
const peerSleepsAfterMs = 300;

function waysOf({ graphics }: Pick<BenchOptions, 'graphics'>): readonly ('float32' | Way)[] {
  return [...arithmeticSchema.options, ...(graphics === null ? [] : [graphics])];
}

function hasPeer(python: string): boolean {
  return spawnSync(python, ['-c', 'import torch, transformers, peft']).status === 0;
}

function startEngine(): LineProcess {
  return new LineProcess(process.execPath, [...sourceOptions, join(import.meta.dirname, 'engine-process.ts')]);
}

/** @throws Failure engine-failed when both sides do not do the same work. */
async function measure(
  benchCase: BenchCase,
  model: string,
  options: BenchOptions,
  isAlone: boolean,
): Promise<CaseResult> {
  const { threads, memory, runs } = options;
  const engines = waysOf(options).map((way) => ({ way, process: startEngine(), seconds: new Array<number>() }));
  const peer = isAlone ? null : new LineProcess(options.python, [join(import.meta.dirname, 'pytorch_peer.py')]);
  const expectSame = (what: string, own: number, other: number, tolerance: number): void => {
    if (!(Math.abs(own - other) <= tolerance))
      throw new Failure('engine-failed', `${benchCase.name}: ${what} is ${own} here and ${other} in PyTorch.`);
  };
  try {
    const loaded = z.object({ operations: z.number(), trainable: z.number() });
    const answers: z.output<typeof loaded>[] = [];
    for (const { way, process: engine } of engines)
      answers.push(
        await engine.ask(loaded, {
          op: 'load',
          model,
          threads,
          ...(memory && { memory }),
          case: benchCase.name,
          way,
        }),
      );
    const { operations, trainable } = expectDefined(answers[0], 'answer');
    const other = await peer?.ask(z.object({ trainable: z.number() }), {
      op: 'load',
      model,
      threads,
      case: { ...benchCase.shape, encoder: benchCase.model === 'encoder' },
    });
    if (other) expectSame('the count of trained numbers', trainable, other.trainable, 0);
    const theirs: number[] = [];
    for (let i = 0; i < warmUpSteps + runs; i++) {
      const losses: number[] = [];
      for (const { process: engine, seconds } of engines) {
        const own = await engine.ask(stepAnswer, { op: 'step' });
        losses.push(own.loss);
        if (i >= warmUpSteps) seconds.push(own.seconds);
      }
      const answer = await peer?.ask(stepAnswer, { op: 'step' });
      if (peer) await pause(peerSleepsAfterMs);
      // An untrained LoRA adapter is the base model; heads and prefixes begin at random.
      const isKnown = i === 0 && benchCase.model === 'language' && benchCase.shape.adapter === 'lora';
      if (answer && isKnown)
        for (const [index, { way }] of engines.entries())
          expectSame(`the first loss (${way})`, losses[index] ?? Number.NaN, answer.loss, tolerances[way]);
      if (answer && i >= warmUpSteps) theirs.push(answer.seconds);
    }
    const peerMemory = await peer?.ask(infoAnswer, { op: 'info' });
    const results: (WayResult & { readonly way: 'float32' | Way })[] = [];
    for (const { way, process: engine, seconds } of engines) {
      const ratios = theirs.map((their, i) => (seconds[i] ?? NaN) / their);
      results.push({
        way,
        seconds: median(seconds),
        ratio: peer ? median(ratios) : null,
        bestRatio: peer ? Math.min(...ratios) : null,
        tokensPerSecond: (benchCase.shape.batch * benchCase.shape.length) / median(seconds),
        peakBytes: (await engine.ask(infoAnswer, { op: 'info' })).peakRssBytes,
      });
    }
    const { way: _plain, ...plain } = expectDefined(results[0], 'result');
    return {
      name: benchCase.name,
      ...plain,
      peerSeconds: peer ? median(theirs) : null,
      target: benchCase.target,
      peerPeakBytes: peerMemory?.peakRssBytes ?? null,
      gflops: operations / plain.seconds / 1e9,
      others: results.flatMap(({ way, ...result }) => (way === 'float32' ? [] : [{ way, ...result }])),
    };
  } finally {
    for (const { process: engine } of engines) engine.stop();
    peer?.stop();
  }
}

/** `say` is told what is being measured, and what makes the numbers worth less. */
export async function runBench(options: BenchOptions, say: (text: string) => void): Promise<BenchReport> {
  const load = loadavg()[0] ?? 0;
  if (load > 0.3 * cpus().length)
    say(`Other work runs here (load ${load.toFixed(1)}): the times are not reliable. Repeat when it is quiet.`);
  const isAlone = !hasPeer(options.python);
  if (isAlone)
    say(
      `${options.python} has no torch, transformers and peft: only our own steps are measured. Name one with --python.`,
    );
  if (options.languageModel === null) say('Only the built-in encoder is measured. Name a Llama model with --model.');
  const gemmEngine = startEngine();
  const { gflops: gemmGflops } = await gemmEngine.ask(gemmAnswer, { op: 'gemm', threads: options.threads });
  gemmEngine.stop();
  const results: CaseResult[] = [];
  for (const benchCase of benchCases) {
    const model = benchCase.model === 'encoder' ? options.encoder : options.languageModel;
    if (model === null || !benchCase.name.includes(options.only)) continue;
    say(`${benchCase.name} …`);
    results.push(await measure(benchCase, model, options, isAlone));
  }
  const accuracy: [string, number][] = [];
  if (options.accuracy !== null)
    for (const way of waysOf(options)) {
      say(`The embedded sample (${way}) …`);
      accuracy.push([way, await options.accuracy(way)]);
    }
  const machine = {
    processor: cpus()[0]?.model ?? 'unknown',
    threads: options.threads,
    onnxRuntime: onnxRuntimeVersion(),
  };
  const trained = options.accuracy === null ? {} : { accuracy: Object.fromEntries(accuracy) };
  return { machine, gemmGflops, runs: options.runs, results, ...trained };
}
