// Benchmarks our training step and our inference against their peers (PyTorch, ONNX Runtime) on this machine. The sides take turns step by
// step, so that background load affects them equally.

import { spawnSync } from 'node:child_process';
import { cpus, loadavg } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import { expectDefined } from '../../common/base/expect.ts';
import { Failure } from '../../common/base/failure.ts';
import { ownModule, sourceOptions } from '../../common/base/source-program.ts';
import type { GpuProvider } from '../../ml/engine/gpu-probe-result.ts';
import type { MemorySetting } from '../../ml/engine/onnx/messages.ts';
import { onnxRuntimeVersion } from '../../ml/engine/onnx/runtime-version.ts';
import { arithmeticSchema, type Arithmetic } from '../../common/schemas/results/run-plan.ts';
import { benchCases, type BenchCase } from './bench-cases.ts';
import { median, type BenchReport, type CaseResult, type PeerName, type ComputeMode } from './bench-report.ts';
import { gemmAnswer, infoAnswer, LineProcess, stepAnswer } from './line-process.ts';
import { lettersOfLaps } from './reading-case.ts';
import { assetPath } from '../../common/base/assets.ts';

type BenchOptions = {
  /**
   * `encoder` is the path of the built-in encoder. `languageModel` is the path of a Llama model for the other cases, or null to skip them.
   */
  readonly encoder: string;
  readonly languageModel: string | null;
  readonly python: string;
  readonly runs: number;
  readonly threads: number;
  /** Null to use the same memory setting as training does. */
  readonly memory: MemorySetting | null;
  readonly only: string;
  /** The arithmetic to measure. Null to measure all of them. */
  readonly arithmetic: Arithmetic | null;
  /** True to include torch.compile as a peer. */
  readonly compiles: boolean;
  /** A GPU provider to measure in addition to the CPU, or null for none. */
  readonly graphics: GpuProvider | null;
  /** Trains on the sample in the given compute mode and returns the test accuracy. Null to skip that measurement. */
  readonly accuracy: ((way: 'float32' | ComputeMode) => Promise<number>) | null;
};

/** How far the first loss may differ from PyTorch's in each compute mode. Integers shift the loss, and so does a peer's bfloat16. */
const toleranceOf = (way: 'float32' | ComputeMode): number => (way === 'float32' ? 1e-3 : way === 'int8' ? 0.3 : 1e-2);

/** For a language model with at least this many tokens per text, one warm-up step is enough. */
const longTokens = 1024;
/**
 * The pause after a peer's step, so that its threads do not compete with the next measurement. PyTorch's threads spin for 200 ms before
 * they sleep (KMP_DEFAULT_BLOCKTIME in LLVM's openmp/runtime/src/kmp.h).
 */
const peerSleepsAfterMs = 300;

function computeModesOf({ arithmetic, graphics }: BenchOptions): readonly ('float32' | ComputeMode)[] {
  return [...(arithmetic === null ? arithmeticSchema.options : [arithmetic]), ...(graphics === null ? [] : [graphics])];
}

const peerScript = join(dirname(assetPath()), 'src-enclave/programs/bench/pytorch_peer.py');

/** Returns the peers whose packages are installed in the chosen Python, in each precision for which the processor has instructions. */
function installedPeers({ python, compiles }: BenchOptions): readonly PeerName[] {
  const has = (...names: readonly string[]): boolean =>
    spawnSync(python, [
      '-c',
      'import importlib.util, sys; sys.exit(not all(map(importlib.util.find_spec, sys.argv[1:])))',
      ...names,
    ]).status === 0;
  if (!has('torch', 'transformers', 'peft')) return [];
  const modes = ['PyTorch', ...(compiles ? ['torch.compile' as const] : [])] as const;
  const hasBfloat16 = spawnSync(python, [peerScript, '--has-bfloat16']).status === 0;
  return [
    ...modes,
    ...(hasBfloat16 ? modes.map((mode) => `${mode} in bfloat16` as const) : []),
    ...(has('onnx', 'onnxruntime') ? ['ONNX Runtime' as const] : []),
  ];
}

function startEngine(): LineProcess {
  const program = ownModule(import.meta.url, './engine-process.ts', 'bench-engine');
  return new LineProcess(process.execPath, [...sourceOptions, fileURLToPath(program)]);
}

const loaded = z.object({ operations: z.number().default(0), trainable: z.number() });

/** Times one case on all sides. @throws Failure engine-failed if the sides do not do the same work. */
async function measure(
  benchCase: BenchCase,
  model: string,
  options: BenchOptions,
  peerNames: readonly PeerName[],
): Promise<CaseResult> {
  const { name, shape, isReading = false } = benchCase;
  const { threads, memory, runs } = options;
  const warmUps = isReading || (benchCase.model === 'language' && shape.length >= longTokens) ? 1 : 2;
  const laps = isReading ? await lettersOfLaps(model, shape.batch, warmUps + runs) : [];
  const engines = computeModesOf(options).map((way) => ({ way, process: startEngine(), seconds: new Array<number>() }));
  const peers = peerNames
    .filter((peer) => isReading || peer !== 'ONNX Runtime')
    .map((peer) => ({
      peer,
      process: new LineProcess(options.python, [peerScript]),
      seconds: new Array<number>(),
    }));
  const expectSame = (what: string, own: number, peer: PeerName, other: number, tolerance: number): void => {
    if (!(Math.abs(own - other) <= tolerance))
      throw new Failure('engine-failed', `${name}: ${what} is ${own} in Cloister but ${other} in ${peer}.`);
  };
  try {
    const load = { op: 'load', model, threads };
    const theirCase = { ...shape, encoder: benchCase.model === 'encoder', reading: isReading };
    const [first, ...others] = await Promise.all([
      ...engines.map(({ way, process }) =>
        process.ask(loaded, { ...load, ...(memory && { memory }), case: name, way }),
      ),
      ...peers.map(({ peer, process }) => process.ask(loaded, { ...load, peer, case: theirCase })),
    ]);
    const { operations, trainable } = expectDefined(first, 'answer');
    for (const [index, { peer }] of peers.entries())
      expectSame(
        'the number of trainable parameters',
        trainable,
        peer,
        others[engines.length - 1 + index]?.trainable ?? NaN,
        0,
      );
    for (let lap = 0; lap < warmUps + runs; lap++) {
      const { letters, passages } = laps[lap] ?? {};
      const losses: (readonly ['float32' | ComputeMode, number])[] = [];
      for (const { way, process, seconds } of engines) {
        const own = await process.ask(stepAnswer, { op: 'step', letters });
        losses.push([way, own.loss]);
        if (lap >= warmUps) seconds.push(own.seconds);
      }
      // Training losses are comparable only for an untrained LoRA adapter, which equals the base model. Heads and prefixes start at random.
      const isKnown = isReading || (lap === 0 && benchCase.model === 'language' && shape.adapter === 'lora');
      for (const { peer, process, seconds } of peers) {
        const their = await process.ask(stepAnswer, { op: 'step', passages });
        await pause(peerSleepsAfterMs);
        const what = isReading ? 'the mean norm of the embeddings' : 'the loss of the first step';
        for (const [way, loss] of isKnown ? losses : [])
          expectSame(`${what} (${way})`, loss, peer, their.loss, toleranceOf(peer.endsWith('bfloat16') ? 'int8' : way));
        if (lap >= warmUps) seconds.push(their.seconds);
      }
    }
    const summed = async ({
      process,
      seconds,
    }: {
      readonly process: LineProcess;
      readonly seconds: readonly number[];
    }) => ({
      seconds: median(seconds),
      peakBytes: (await process.ask(infoAnswer, { op: 'info' })).peakRssBytes,
    });
    const [fastest] = peers.toSorted((a, b) => median(a.seconds) - median(b.seconds));
    const peerResults = await Promise.all(peers.map(async (side) => ({ name: side.peer, ...(await summed(side)) })));
    const ofFastest = peerResults.find((result) => result.name === fastest?.peer);
    const [plain, ...further] = await Promise.all(
      engines.map(async (side) => {
        const ratios = fastest?.seconds.map((their, run) => (side.seconds[run] ?? NaN) / their);
        const paces = side.seconds.map(
          (seconds, run) => (laps[warmUps + run]?.tokens ?? shape.batch * shape.length) / seconds,
        );
        return {
          way: side.way,
          ...(await summed(side)),
          ratio: ratios ? median(ratios) : null,
          bestRatio: ratios ? Math.min(...ratios) : null,
          tokensPerSecond: median(paces),
        };
      }),
    );
    const own = expectDefined(plain, 'result');
    return {
      name,
      ...own,
      peers: peerResults,
      peerSeconds: ofFastest?.seconds ?? null,
      target: benchCase.target,
      peerPeakBytes: ofFastest?.peakBytes ?? null,
      gflops: operations / own.seconds / 1e9,
      others: further,
    };
  } finally {
    for (const { process } of [...engines, ...peers]) process.stop();
  }
}

/** Runs the benchmark. `say` receives progress messages, and warnings about anything that makes the figures less reliable. */
export async function runBench(options: BenchOptions, say: (text: string) => void): Promise<BenchReport> {
  const load = loadavg()[0] ?? 0;
  if (load > 0.3 * cpus().length)
    say(
      `This computer is busy (load ${load.toFixed(1)}), so the timings are unreliable. Run the benchmark again when it is idle.`,
    );
  const peers = installedPeers(options);
  if (peers.length === 0)
    say(
      `${options.python} lacks torch, transformers or peft, so only Cloister is measured. Choose another Python with --python.`,
    );
  if (options.languageModel === null) say('Only the built-in encoder is measured. To add a Llama model, pass --model.');
  const gemmEngine = startEngine();
  const { gflops: gemmGflops } = await gemmEngine.ask(gemmAnswer, { op: 'gemm', threads: options.threads });
  gemmEngine.stop();
  const results: CaseResult[] = [];
  for (const benchCase of benchCases) {
    const model = benchCase.model === 'encoder' ? options.encoder : options.languageModel;
    if (model === null || !benchCase.name.includes(options.only)) continue;
    say(`${benchCase.name} …`);
    if (benchCase.isReading && peers.length > 0 && !peers.includes('ONNX Runtime'))
      say(
        `${options.python} lacks onnx or onnxruntime, so ONNX Runtime is not measured. Its inference may be faster than PyTorch's.`,
      );
    results.push(await measure(benchCase, model, options, peers));
  }
  const accuracy: [string, number][] = [];
  if (options.accuracy !== null)
    for (const way of computeModesOf(options)) {
      say(`Measuring accuracy on the built-in sample (${way}) …`);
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
