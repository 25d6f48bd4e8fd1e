// Where the graphics processor or integers are tried (host/trials.ts): in a process of its own, without any data.

import { fasterIntegers } from '../engine/choose-arithmetic.ts';
import { openParentPort } from './enclave-port.ts';

const [what, storeRoot = '', threads] = process.argv.slice(2);
const port = openParentPort();
port?.onClose(() => process.exit(0));
if (what === 'integers') port?.send({ integers: await fasterIntegers(storeRoot) });
else {
  const { fasterGraphics } = await import('../runs/measure-graphics.ts');
  port?.send({ graphics: await fasterGraphics(storeRoot, Math.max(1, Number(threads) || 1)) });
}
