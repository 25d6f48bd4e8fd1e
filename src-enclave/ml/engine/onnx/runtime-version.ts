// Sets ONNX Runtime's environment and reads its version. Import this module before anything that loads the runtime.

import { createRequire } from 'node:module';

// Unless this is set before the library loads, it stores a device ID and a usage database in the home folder and reports to
// mobile.events.data.microsoft.com (seen with strace for onnxruntime-node 1.30.0 on Linux).
process.env['ORT_DISABLE_TELEMETRY'] = '1';
// On Ampere and newer cards, CUDA rounds the inputs of float32 products to 10 bits (TF32), which fails the self-test. The Node binding
// passes no CUDA option except the device (js/node/src/session_options_helper.cc), so only this variable turns it off.
process.env['NVIDIA_TF32_OVERRIDE'] = '0';

/** Returns the runtime's version without loading the runtime. */
export function onnxRuntimeVersion(): string {
  const { version }: { version: string } = createRequire(import.meta.url)('onnxruntime-node/package.json');
  return version;
}
