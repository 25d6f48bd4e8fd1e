// Tells whether CUDA is set up on this computer. Only then do confined processes get the extra rights and settings that it needs.

import { existsSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

/** The variables that locate NVIDIA's libraries and choose a card. */
export const cudaVariables = ['LD_LIBRARY_PATH', 'CUDA_VISIBLE_DEVICES', 'CUDA_DEVICE_ORDER'] as const;

/** True if NVIDIA's driver is loaded on Linux, or is passed into WSL2. */
export const hasNvidiaDriver = (): boolean =>
  process.platform === 'linux' && ['/dev/nvidiactl', '/usr/lib/wsl/lib/libcuda.so.1'].some((path) => existsSync(path));

/** Returns the size of ONNX Runtime's CUDA provider. It is 0 if the file is missing, or is the placeholder of bin/before-install.js. */
export function cudaProviderBytes(): number {
  try {
    const runtime = dirname(createRequire(import.meta.url).resolve('onnxruntime-node/package.json'));
    return statSync(join(runtime, 'bin/napi-v6/linux', process.arch, 'libonnxruntime_providers_cuda.so')).size;
  } catch {
    return 0;
  }
}

export const isCudaSetUp = (): boolean => hasNvidiaDriver() && cudaProviderBytes() > 0;
