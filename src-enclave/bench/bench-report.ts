// What the benchmark found, and how its numbers are summed up.

import type { GpuProvider } from '../engine/gpu-probe-result.ts';
import { arithmeticSchema, type Arithmetic, type Integers } from '../protocol/results/run-events.ts';

export type WayResult = {
  /** Median. */
  readonly seconds: number;
  /** Of ours to the fastest peer's, pair by pair: the median and the smallest. */
  readonly ratio: number | null;
  readonly bestRatio: number | null;
  readonly tokensPerSecond: number;
  readonly peakBytes: number;
};

export type PeerName = 'PyTorch' | 'torch.compile' | 'ONNX Runtime';
type PeerResult = { readonly name: PeerName; readonly seconds: number; readonly peakBytes: number };

/** In float32 on the CPU unless another arithmetic was asked for, and `others`. `peer…` are of the fastest peer. */
export type CaseResult = WayResult & {
  readonly name: string;
  readonly way: 'float32' | Way;
  readonly peers: readonly PeerResult[];
  readonly peerSeconds: number | null;
  /** Largest ratio that is wanted. */
  readonly target: number;
  readonly peerPeakBytes: number | null;
  /** Of a step's products, as if no tile of attention were empty; 0 for reading. */
  readonly gflops: number;
  readonly others: readonly (WayResult & { readonly way: 'float32' | Way })[];
};

/** Frozen layers in integers, or all on a GPU. */
export type Way = Integers | GpuProvider;

export const isOnProcessor = (way: 'float32' | Way): way is Arithmetic => arithmeticSchema.safeParse(way).success;

export type BenchReport = {
  readonly machine: { readonly processor: string; readonly threads: number; readonly onnxRuntime: string };
  /** What ONNX Runtime reaches here on products of 1024 × 1024 matrices. */
  readonly gemmGflops: number;
  readonly runs: number;
  readonly results: readonly CaseResult[];
  /** Test accuracy of the embedded sample, trained in each way; absent where it was not asked for. */
  readonly accuracy?: Readonly<Partial<Record<'float32' | Way, number>>>;
};

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? NaN;
  return sorted.length % 2 === 1 ? upper : (upper + (sorted[middle - 1] ?? NaN)) / 2;
}
