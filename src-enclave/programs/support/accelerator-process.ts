// The entry point of an accelerator process. Its arguments give the address to listen on, and either a thread count or a remote accelerator
// to relay to. It exits with its parent, and contains no code that could read data: only the engine's exact matrix products and a socket.

import { parseHostPort } from '../../common/base/host-port.ts';
import { listenAsAccelerator } from '../../ml/engine/shielded/accelerator-server.ts';
import { sharingThreads } from '../../ml/engine/shielded/multiplier.ts';
import { openParentPort } from '../../common/base/enclave-port.ts';
import { relayAccelerator } from '../../workflows/host/accelerator-relay.ts';
import { threadsInMemory } from '../../ml/engine/engine-threads.ts';

const [address, threads, elsewhere = ''] = process.argv.slice(2);
const port = openParentPort();
port?.onClose(() => process.exit(0));
try {
  if (address === undefined) throw new TypeError('the accelerator process needs an address to listen on');
  const remote = parseHostPort(elsewhere);
  if (remote === null)
    await listenAsAccelerator(address, sharingThreads(Math.min(Number(threads) || 1, threadsInMemory())));
  else await relayAccelerator(address, remote);
  port?.send('listening');
} catch (error) {
  port?.send(error instanceof Error ? error.message : String(error));
}
