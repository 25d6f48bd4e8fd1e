// Loads TensorFlow.js: the native library if it was asked for, otherwise the WebAssembly backend that ships with Cloister. Both have
// the same operators and share process-wide state, so the first one loaded stays in use.

import { createRequire } from 'node:module';
import {
  isTfjsNodeRequested,
  tfjsNodeFolder,
  tfjsNodePackage,
  tfjsNodeRequire,
} from '../../../common/base/tfjs-node.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';

export type TensorLibrary = typeof import('@tensorflow/tfjs-core');
export type TensorBackend = 'native' | 'wasm';
export type LoadedLibrary = { readonly tf: TensorLibrary; readonly name: string; readonly backend: TensorBackend };

type Wanted = { readonly backend: TensorBackend | null; readonly threads: number };

/** Supplies two node:util functions that tfjs-node 4.22 calls. Node 23 removed one, and the other prints a deprecation warning. */
function bridgeUtil(require: NodeJS.Require): void {
  const util: Record<string, unknown> = require('node:util');
  util['isArray'] = Array.isArray;
  util['isNullOrUndefined'] ??= (value: unknown) => value === null || value === undefined;
}

function loadNative(threads: number): LoadedLibrary {
  const require = tfjsNodeRequire();
  bridgeUtil(require);
  process.env['TF_CPP_MIN_LOG_LEVEL'] ??= '2';
  process.env['TF_NUM_INTRAOP_THREADS'] ??= String(threads);
  const tf: TensorLibrary & { readonly version: Readonly<Record<string, string>> } = require(tfjsNodePackage);
  return { tf, name: `tfjs-node ${tf.version['tfjs-node']}`, backend: 'native' };
}

async function loadWasm(): Promise<LoadedLibrary> {
  const require = createRequire(import.meta.url);
  const tf: TensorLibrary = require('@tensorflow/tfjs-core');
  const wasm: { readonly version_wasm: string } = require('@tensorflow/tfjs-backend-wasm');
  if (!(await tf.setBackend('wasm'))) throw new Error('WebAssembly is not available');
  return { tf, name: `tfjs-backend-wasm ${wasm.version_wasm}`, backend: 'wasm' };
}

/** Returns the first line of an error from loading the library. It can be shown, because loading reads no records. */
const causeOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).replace(/[.\s]*(?:\n.*)?$/s, '');

/** Returns why the native library cannot be loaded, or null if it can. */
export function nativeLoadProblem(): string | null {
  try {
    loadNative(1);
    return null;
  } catch (error) {
    return causeOf(error);
  }
}

/**
 * Loads a backend. WebAssembly never replaces a native library that was asked for. `threads` applies only to the native library's first use.
 * @throws Failure engine-failed, with the cause and instructions for installing what is missing.
 */
export async function loadLibrary({ backend, threads }: Wanted): Promise<LoadedLibrary> {
  const isNative = backend === null ? isTfjsNodeRequested() : backend === 'native';
  try {
    return isNative ? loadNative(threads) : await loadWasm();
  } catch (error) {
    if (isNative)
      throw failureFor(
        'engine-failed',
        'tfjsNodeUnloadable',
        { cause: causeOf(error), folder: tfjsNodeFolder() },
        { cause: error },
      );
    throw failureFor('engine-failed', 'tfjsMissing', {}, { cause: error });
  }
}
