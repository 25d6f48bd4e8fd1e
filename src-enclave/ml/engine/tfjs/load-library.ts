// Loads TensorFlow.js: the native library if it has been installed, otherwise the WebAssembly backend that ships with Cloister. Both have
// the same operators and share process-wide state, so the first one loaded stays in use.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';

export type TensorLibrary = typeof import('@tensorflow/tfjs-core');
export type TensorBackend = 'native' | 'wasm';
export type LoadedLibrary = { readonly tf: TensorLibrary; readonly name: string; readonly backend: TensorBackend };

const howToGetNative =
  'Install @tensorflow/tfjs-node 4.22.0 in any folder with install scripts enabled, and set CLOISTER_TFJS_NODE to that folder.';

type Wanted = { readonly backend: TensorBackend | null; readonly threads: number };

/** Restores two node:util functions that tfjs-node 4.22 calls and that Node 23 removed. */
function bridgeUtil(require: NodeJS.Require): void {
  const util: Record<string, unknown> = require('node:util');
  util['isArray'] ??= Array.isArray;
  util['isNullOrUndefined'] ??= (value: unknown) => value === null || value === undefined;
}

function loadNative(threads: number): LoadedLibrary {
  const folder = process.env['CLOISTER_TFJS_NODE'];
  const require = createRequire(folder === undefined ? import.meta.url : join(folder, 'package.json'));
  bridgeUtil(require);
  process.env['TF_CPP_MIN_LOG_LEVEL'] ??= '2';
  process.env['TF_NUM_INTRAOP_THREADS'] ??= String(threads);
  const tf: TensorLibrary & { readonly version: Readonly<Record<string, string>> } = require('@tensorflow/tfjs-node');
  return { tf, name: `tfjs-node ${tf.version['tfjs-node']}`, backend: 'native' };
}

async function loadWasm(): Promise<LoadedLibrary> {
  const require = createRequire(import.meta.url);
  const tf: TensorLibrary = require('@tensorflow/tfjs-core');
  const wasm: { readonly version_wasm: string } = require('@tensorflow/tfjs-backend-wasm');
  if (!(await tf.setBackend('wasm'))) throw new Error('WebAssembly is not available');
  return { tf, name: `tfjs-backend-wasm ${wasm.version_wasm}`, backend: 'wasm' };
}

/**
 * Loads the requested backend, or the fastest available one. `threads` applies only to the first load of the native library.
 * @throws Failure engine-failed, with instructions for installing what is missing.
 */
export async function loadLibrary({ backend, threads }: Wanted): Promise<LoadedLibrary> {
  let nativeError: unknown;
  if (backend !== 'wasm') {
    try {
      return loadNative(threads);
    } catch (error) {
      if (backend === 'native')
        throw new Failure('engine-failed', `Native TensorFlow cannot be loaded. ${howToGetNative}`, { cause: error });
      nativeError = error;
    }
  }
  try {
    return await loadWasm();
  } catch (error) {
    const message = `TensorFlow.js is not installed. Run npm install with optional packages, or use native TensorFlow. ${howToGetNative}`;
    throw new Failure('engine-failed', message, { cause: nativeError ?? error });
  }
}
