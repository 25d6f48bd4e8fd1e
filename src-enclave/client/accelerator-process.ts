// Where an accelerator process starts: told where to listen, and with how many threads to compute or to which other
// computer to lead. It ends with whoever started it, and
// holds no code that could read data: the engine's exact products and a socket.

import { parseHostPort } from '../base/host-port.ts';
import { listenAsAccelerator } from '../engine/shielded/accelerator-server.ts';
import { openParentPort } from '../base/enclave-port.ts';
import { relayAccelerator } from '../host/accelerator-relay.ts';

const [address, threads, elsewhere = ''] = process.argv.slice(2);
const port = openParentPort();
port?.onClose(() => process.exit(0));
try {
  if (address === undefined) throw new TypeError('an address is needed');
  const remote = parseHostPort(elsewhere);
  if (remote === null) await listenAsAccelerator(address, Math.max(1, Number(threads) || 1));
  else await relayAccelerator(address, remote);
  port?.send('listening');
} catch (error) {
  port?.send(error instanceof Error ? error.message : String(error));
}
