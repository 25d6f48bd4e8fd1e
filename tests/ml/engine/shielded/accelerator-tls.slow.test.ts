import { once } from 'node:events';
import type { Server } from 'node:net';
import { createServer, type TLSSocket } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { acceleratorIdentity } from '../../../../src-enclave/ml/engine/shielded/accelerator-identity.ts';
import { listenAsAccelerator } from '../../../../src-enclave/ml/engine/shielded/accelerator-server.ts';
import { Accelerator } from '../../../../src-enclave/ml/engine/shielded/accelerator.ts';
import { relayRemoteAccelerators } from '../../../../src-enclave/workflows/host/accelerator-host.ts';
import { alteredWire, flipBit } from '../../../support/altered-wire.ts';
import { ringProduct, wordsOf } from '../../../support/multipliers.ts';

const identity = acceleratorIdentity();
const pin = `#${identity.fingerprint}`;
const matrix = { values: new Int8Array(16 * 32).map((_, i) => (i % 255) - 127), inner: 16, outer: 32 };
/** These rows span several TLS records. */
const rows = Int32Array.from({ length: 700 * 16 }, (_, i) => Math.imul(i, 0x9e_37_79_b9));

/** Returns a server's port, and closes the server after the test. */
function portOf(server: Server): number {
  onTestFinished(() => void server.close());
  const bound = server.address();
  return typeof bound === 'object' ? (bound?.port ?? 0) : 0;
}

const encryptedPort = async (): Promise<number> => portOf(await listenAsAccelerator('127.0.0.1:0', 1, { identity }));

async function falseAccelerator(serve: (socket: TLSSocket) => void): Promise<Server> {
  const server = createServer(identity, (socket) => serve(socket.on('error', () => {})));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

async function productAt(address: string): Promise<Uint8Array> {
  const accelerator = new Accelerator(address);
  onTestFinished(async () => await accelerator.dispose());
  const answer = new Uint8Array(2 * rows.byteLength);
  await Promise.all([accelerator.load(0, matrix), accelerator.multiply(0, new Uint8Array(rows.buffer), answer)]);
  return answer;
}

it('an accelerator multiplies through a relay, and the network shows none of its products', async () => {
  const overheard: Buffer[] = [];
  const wire = await alteredWire(await encryptedPort(), (piece) => overheard.push(piece));
  onTestFinished(wire.close);
  const relay = await relayRemoteAccelerators({ addresses: [wire.address + pin.toUpperCase()], stop: async () => {} });
  onTestFinished(relay.stop);
  const answer = await productAt(relay.addresses[0] ?? '');
  expect(wordsOf(answer)).toEqual(ringProduct(rows, matrix));
  const traffic = Buffer.concat(overheard);
  expect(traffic.length).toBeGreaterThan(answer.length);
  expect(traffic.indexOf(answer.subarray(0, 16))).toBe(-1);
});

it('a server with another key receives nothing', async () => {
  const received: unknown[] = [];
  const server = await falseAccelerator((socket) => socket.on('data', (piece) => received.push(piece)));
  const address = `127.0.0.1:${portOf(server)}#${acceleratorIdentity().fingerprint}`;
  await expect(productAt(address)).rejects.toThrow('does not match the fingerprint');
  await once(server.close(), 'close');
  expect(received).toEqual([]);
});

it('neither side falls back to an unencrypted connection', async () => {
  const plainPort = portOf(await listenAsAccelerator('127.0.0.1:0', 1));
  for (const address of [`127.0.0.1:${plainPort}${pin}`, `127.0.0.1:${await encryptedPort()}`])
    await expect(productAt(address)).rejects.toThrow('must end in # and a fingerprint');
});

it('a changed bit ends the connection', async () => {
  const wire = await alteredWire(await encryptedPort(), (piece) => {
    if (piece.length > 8000) flipBit(piece);
  });
  onTestFinished(wire.close);
  await expect(productAt(wire.address + pin)).rejects.toMatchObject({ code: 'accelerator-failed' });
});

it('an invalid frame within a longer TLS record ends the connection', async () => {
  const server = await falseAccelerator((socket) => socket.resume().write(Buffer.alloc(1000, 0xff)));
  await expect(productAt(`127.0.0.1:${portOf(server)}${pin}`)).rejects.toMatchObject({ code: 'accelerator-wrong' });
});
