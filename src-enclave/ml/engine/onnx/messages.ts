// The messages between the thread that drives training and the worker thread that blocks in ONNX Runtime. Float arrays backed by
// SharedArrayBuffers are passed without a copy.

import type { GpuProvider } from '../../../common/options/gpu-providers.ts';
import type { LeafInput } from './emitted-program.ts';
import type { MaxQuantisedValue } from './integer-products.ts';

type OutputSlot = { readonly name: string; readonly onnxName: string; readonly shape: readonly number[] };
/** Where a gradient is written: `offset` floats into the shared gradient array. */
type GradientSlot = {
  readonly onnxName: string;
  readonly shape: readonly number[];
  readonly offset: number;
  readonly length: number;
};
type ParameterSlot = { readonly offset: number; readonly length: number };

export type WorkerRequest =
  | { readonly kind: 'weight'; readonly name: string; readonly values: Float32Array | Int8Array | Uint8Array }
  | {
      readonly kind: 'compile';
      readonly program: number;
      readonly model: Uint8Array;
      readonly memory: MemorySetting;
      readonly weightFolder: string | null;
      /** The names of previously sent weights that become session constants. Each name also serves as the external file name. */
      readonly constantWeights: readonly string[];
      readonly leaves: readonly LeafInput[];
      readonly parameters: Readonly<Record<string, ParameterSlot>>;
      readonly outputs: readonly OutputSlot[];
      readonly gradients: readonly GradientSlot[];
      readonly gradientLength: number;
    }
  | {
      readonly kind: 'run';
      readonly program: number;
      readonly inputs: ReadonlyMap<string, Float32Array | Int32Array>;
      readonly parameters: Float32Array;
      readonly dropout: { readonly seed: number; readonly step: number };
      readonly targets?: ReadonlyMap<string, Float32Array>;
    }
  | { readonly kind: 'release'; readonly program: number }
  | { readonly kind: 'largest-step' };

export type WorkerAnswer =
  | { readonly kind: 'done' }
  | { readonly kind: 'largest-step'; readonly step: MaxQuantisedValue }
  | { readonly kind: 'ran'; readonly outputs: ReadonlyMap<string, Float32Array>; readonly gradients: Float32Array };

export type WorkerOptions = {
  readonly threads: number;
  readonly sleepAfterMs: number;
  readonly provider: Provider;
};

/** An ONNX Runtime execution provider. */
export type Provider = 'cpu' | GpuProvider;

/**
 * With `speed`, one session serves all batch shapes, and keeps a memory arena and its own pre-packed weights. `medium` is the same, but all
 * sessions share one copy of the weights. With `low`, each shape has its own session, which releases its memory after every run, because an
 * arena for each shape would take gigabytes. Results with `speed` may differ from the others in the last bits.
 */
export type MemorySetting = 'speed' | 'medium' | 'low';

/** Returns a session's `executionProviders`. The CPU runs any operators that the GPU provider lacks. */
export function executionProvidersOf(provider: Provider) {
  if (provider === 'cpu') return ['cpu'];
  const [name = provider, adapter] = provider.split(':');
  // WebGPU refuses the option `deviceId` (js/node/src/session_options_helper.cc).
  return [adapter === undefined ? name : { name, deviceId: Number(adapter) }, 'cpu'];
}
