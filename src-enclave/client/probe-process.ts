// The entry point of the process that probes the GPU, integer arithmetic or confinement (host/probes.ts). It runs on its own, without any
// patient data.

import { confine } from '../confinement/confine.ts';
import { fasterIntegers } from '../engine/choose-arithmetic.ts';
import { openParentPort } from '../base/enclave-port.ts';

const [what, storeRoot = '', threads] = process.argv.slice(2);
const port = openParentPort();
port?.onClose(() => process.exit(0));
if (what === 'confinement') port?.send(await confine({}));
else if (what === 'integers') port?.send({ integers: await fasterIntegers(storeRoot) });
else {
  const { fasterGpu } = await import('../runs/compute/measure-gpu.ts');
  port?.send({ graphics: await fasterGpu(storeRoot, Math.max(1, Number(threads) || 1)) });
}
