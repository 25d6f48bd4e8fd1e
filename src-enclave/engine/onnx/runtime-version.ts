// Disables ONNX Runtime's telemetry and reads its version. Import this module before anything that loads the runtime.

import { createRequire } from 'node:module';

// Unless this is set before the library loads, it stores a device ID and a usage database in the home folder and reports to
// mobile.events.data.microsoft.com (seen with strace for onnxruntime-node 1.30.0 on Linux).
process.env['ORT_DISABLE_TELEMETRY'] = '1';

/** Returns the runtime's version without loading the runtime. */
export function onnxRuntimeVersion(): string {
  const { version }: { version: string } = createRequire(import.meta.url)('onnxruntime-node/package.json');
  return version;
}
