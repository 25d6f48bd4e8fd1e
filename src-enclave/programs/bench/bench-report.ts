// The types of the benchmark's results, and the median that summarises repeated runs.

import type { GpuProvider } from '../../ml/engine/gpu-probe-result.ts';
import { arithmeticSchema, type Arithmetic, type Integers } from '../../common/schemas/results/run-plan.ts';

export type ComputeModeResult = {
  /** The median time of one step. */
  readonly seconds: number;
  /** Our time divided by the fastest peer's time, run by run: `ratio` is the median and `bestRatio` the minimum. Null without a peer. */
  readonly ratio: number | null;
  readonly bestRatio: number | null;
  readonly tokensPerSecond: number;
  readonly peakBytes: number;
};

export type PeerName = `${'PyTorch' | 'torch.compile'}${'' | ' in bfloat16'}` | 'ONNX Runtime';
type PeerResult = { readonly name: PeerName; readonly seconds: number; readonly peakBytes: number };

/**
 * The result of one case. The main figures are for float32 on the CPU unless another arithmetic was requested, and `others` holds the
 * remaining compute modes. `peerSeconds` and `peerPeakBytes` belong to the fastest peer.
 */
export type CaseResult = ComputeModeResult & {
  readonly name: string;
  readonly way: 'float32' | ComputeMode;
  readonly peers: readonly PeerResult[];
  readonly peerSeconds: number | null;
  /** The maximum `ratio` that meets the target. */
  readonly target: number;
  readonly peerPeakBytes: number | null;
  /** The throughput of a step's matrix products, counted as if no attention tile were skipped. It is 0 for inference cases. */
  readonly gflops: number;
  readonly others: readonly (ComputeModeResult & { readonly way: 'float32' | ComputeMode })[];
};

/** A compute mode other than float32 on the CPU: frozen layers in integer arithmetic, or the whole model on a GPU. */
export type ComputeMode = Integers | GpuProvider;

export const isOnCpu = (way: 'float32' | ComputeMode): way is Arithmetic => arithmeticSchema.safeParse(way).success;

export type BenchReport = {
  readonly machine: { readonly processor: string; readonly threads: number; readonly onnxRuntime: string };
  /** The throughput that ONNX Runtime reaches on this machine when it multiplies 1024 × 1024 matrices. */
  readonly gemmGflops: number;
  readonly runs: number;
  readonly results: readonly CaseResult[];
  /** The test accuracy on the built-in sample after training in each compute mode. Absent unless it was requested. */
  readonly accuracy?: Readonly<Partial<Record<'float32' | ComputeMode, number>>>;
};

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? NaN;
  return sorted.length % 2 === 1 ? upper : (upper + (sorted[middle - 1] ?? NaN)) / 2;
}
