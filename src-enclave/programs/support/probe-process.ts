// The entry point of the process that probes the GPU or confinement (host/probes.ts). It runs on its own, without any patient data.

import { confine } from '../../security/confinement/confine.ts';
import { openParentPort } from '../../common/base/enclave-port.ts';
import { gpuProviderSchema } from '../../common/options/gpu-providers.ts';

const [what, storeRoot = '', threads, provider] = process.argv.slice(2);
const port = openParentPort();
port?.onClose(() => process.exit(0));
if (what === 'confinement') port?.send(await confine({}));
else {
  // A driver must work within the same limits as in a run.
  await confine({ own: [storeRoot] });
  const { measureGpu } = await import('../../workflows/runs/compute/measure-gpu.ts');
  port?.send(await measureGpu(gpuProviderSchema.parse(provider), storeRoot, Math.max(1, Number(threads) || 1)));
}
