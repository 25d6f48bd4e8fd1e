// Where an accelerator process starts: told where to listen, and with how many threads. It ends with whoever started it, and
// holds no code that could read data: the engine's exact products and a socket.

import { listenAsAccelerator } from '../engine/shielded/accelerator-server.ts';
import { openParentPort } from '../base/enclave-port.ts';

const [address, threads] = process.argv.slice(2);
const port = openParentPort();
port?.onClose(() => process.exit(0));
try {
  if (address === undefined) throw new TypeError('an address is needed');
  await listenAsAccelerator(address, Math.max(1, Number(threads) || 1));
  port?.send('listening');
} catch (error) {
  port?.send(error instanceof Error ? error.message : String(error));
}
