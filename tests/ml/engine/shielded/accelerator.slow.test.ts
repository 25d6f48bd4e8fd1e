import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { listenAsAccelerator } from '../../../../src-enclave/ml/engine/shielded/accelerator-server.ts';
import { encodeHead, HEAD_BYTES, type FrameKind } from '../../../../src-enclave/ml/engine/shielded/accelerator-wire.ts';
import { Accelerator } from '../../../../src-enclave/ml/engine/shielded/accelerator.ts';
import { expectDefined } from '../../../../src-enclave/common/base/expect.ts';
import { startAccelerators } from '../../../../src-enclave/workflows/host/accelerator-host.ts';
import { ringProduct, wordsOf } from '../../../support/multipliers.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const matrix = { values: new Int8Array(16 * 32).map((_, i) => (i % 255) - 127), inner: 16, outer: 32 };
const rows = Int32Array.from({ length: 3 * 16 }, (_, i) => Math.imul(i, 0x9e_37_79_b9));
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0)) await end();
});

const frame = (kind: FrameKind, bytes: Uint8Array): Buffer =>
  Buffer.concat([encodeHead({ kind, matrix: 0, inner: 0, outer: 0, byteLength: bytes.length }), bytes]);
const hello = frame('hello', Buffer.from('{"protocol":1,"name":"false"}'));

/** An accelerator that greets and then does what it likes with everything that arrives. */
async function falseAccelerator(onBytes: (socket: Socket) => void, greeting = hello): Promise<string> {
  const address = join(temporaryFolder(), 'socket');
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.write(greeting);
    socket.on('data', () => onBytes(socket));
  });
  await new Promise<void>((resolve) => server.listen(address, resolve));
  ends.push(() => server.close());
  return address;
}

describe('an accelerator process', () => {
  it('multiplies for every client, and requests fail after it has stopped', async () => {
    const host = await startAccelerators(1, 1);
    ends.push(host.stop);
    const [address = ''] = host.addresses;
    const accelerators = [new Accelerator(address), new Accelerator(address)];
    for (const accelerator of accelerators) {
      await accelerator.load(4, matrix);
      const answers = [new Uint8Array(4 * 3 * 32), new Uint8Array(4 * 3 * 32)];
      await Promise.all(answers.map((answer) => accelerator.multiply(4, new Uint8Array(rows.buffer), answer)));
      for (const answer of answers) expect(wordsOf(answer)).toEqual(ringProduct(rows, matrix));
      expect(accelerator.name).toMatch(/^(onnxruntime-node .* cpu, int8|WebAssembly cpu, int16) products$/);
    }
    await host.stop();
    await expect(accelerators[0]?.load(5, matrix)).rejects.toMatchObject({ code: 'accelerator-failed' });
  });

  it('refuses an invalid request without waiting for its 2 GB body', async () => {
    const address = join(temporaryFolder(), 'socket');
    const server = await listenAsAccelerator(address, 1);
    ends.push(() => server.close());
    const socket = connect(address);
    socket.write(encodeHead({ kind: 'multiply', matrix: 9, inner: 0, outer: 0, byteLength: 2 ** 31 }));
    const arrived: Buffer[] = [];
    socket.on('data', (piece) => arrived.push(Buffer.from(piece)));
    await once(socket, 'close');
    expect(Buffer.concat(arrived).toString('latin1')).toMatch(/not valid in this protocol\.$/);
  });

  it('that does not exist makes the first request fail', async () => {
    const accelerator = new Accelerator(join(temporaryFolder(), 'nobody'));
    await expect(accelerator.load(0, matrix)).rejects.toMatchObject({ code: 'accelerator-failed' });
  });
});

describe('a misbehaving accelerator', () => {
  it('that responds before reading the whole request does not complete the call early', async () => {
    const question = new Uint8Array(1 << 23);
    const answer = new Uint8Array(64);
    let socket: Socket | null = null;
    const address = await falseAccelerator((from) => {
      if (socket !== null) return;
      socket = from;
      from.pause();
      from.write(frame('answer', answer));
    });
    const accelerator = new Accelerator(address);
    let isDone = false;
    const asked = accelerator.multiply(0, question, answer).then(() => (isDone = true));
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect(isDone).toBe(false);
    expectDefined<Socket>(socket, 'socket').resume();
    await asked;
    await accelerator.dispose();
  });

  const cases: readonly (readonly [string, Buffer, Buffer])[] = [
    ['answers with something else', hello, frame('answer', new Uint8Array(8))],
    ['answers with too much', hello, frame('loaded', new Uint8Array(8))],
    ['sends what is no frame', hello, Buffer.alloc(HEAD_BYTES, 0xff)],
    ['refuses', hello, frame('refused', Buffer.from('no'))],
    ['speaks another protocol', frame('hello', Buffer.from('{"protocol":2}')), Buffer.alloc(0)],
  ];
  it.each(cases)('that %s is refused from then on', async (_name, greeting, answer) => {
    const address = await falseAccelerator((socket) => socket.write(answer), greeting);
    const accelerator = new Accelerator(address);
    await expect(accelerator.load(0, matrix)).rejects.toMatchObject({ code: 'accelerator-wrong' });
    await expect(accelerator.load(0, matrix)).rejects.toMatchObject({ code: 'accelerator-wrong' });
  });
});
