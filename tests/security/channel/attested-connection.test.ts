// Sealed messages after the handshake: both modes, re-attestation, and what ends a connection.

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import {
  AttestedConnection,
  type ConnectionOptions,
} from '../../../src-enclave/security/channel/attested-connection.ts';
import { ChannelError } from '../../../src-enclave/security/channel/errors.ts';
import { createPadBook, PadBook } from '../../../src-enclave/security/channel/pad-book.ts';
import { memoryTransport, type Transport } from '../../../src-enclave/security/channel/transport.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { connected } from './parties.ts';

const refusal = (code: string): unknown => expect.objectContaining({ code });
const plain: ConnectionOptions = { pad: null, reattest: null, makeEvidence: null };

type Ends = { readonly client: AttestedConnection<string>; readonly server: AttestedConnection<string> };

async function both(
  client: ConnectionOptions = plain,
  server: ConnectionOptions = plain,
  wrap: (pipe: Transport) => Transport = (pipe) => pipe,
): Promise<Ends> {
  const sessions = await connected();
  const pipes = memoryTransport();
  const { signal } = new AbortController();
  const [one, two] = await Promise.all([
    AttestedConnection.open(wrap(pipes.client), sessions.client, client, signal),
    AttestedConnection.open(pipes.server, sessions.server, server, signal),
  ]);
  onTestFinished(() => {
    one.close();
    two.close();
  });
  return { client: one, server: two };
}

async function padBooks(
  halfBytes: number,
): Promise<{ readonly a: PadBook; readonly b: PadBook; readonly folders: { a: string; b: string } }> {
  const root = temporaryFolder();
  const folders = { a: join(root, 'a'), b: join(root, 'b') };
  await createPadBook(folders, halfBytes, new Date('2026-11-27T12:00:00Z'));
  const sizes = { block: 256, window: 4096 };
  const books = { a: await PadBook.open(folders.a, sizes), b: await PadBook.open(folders.b, sizes) };
  onTestFinished(async () => {
    for (const book of [books.a, books.b]) await book.close().catch(() => undefined);
  });
  return { ...books, folders };
}

describe('an attested connection', () => {
  it('carries messages both ways, in order', async () => {
    const { client, server } = await both();
    const messages = Array.from({ length: 20 }, (_, index) => Buffer.from(`message ${index}`));
    await Promise.all(messages.map(async (message) => await client.send(message)));
    for (const message of messages) expect(await server.receive()).toEqual(message);
    await server.send(Buffer.from('back'));
    expect(await client.receive()).toEqual(Buffer.from('back'));
  });

  it.each<[string, string, (bytes: Uint8Array) => readonly Uint8Array[]]>([
    [
      'altered',
      'record-forged',
      (bytes) => [bytes.map((byte, index) => (index === bytes.length - 1 ? byte ^ 1 : byte))],
    ],
    ['repeated', 'record-replayed', (bytes) => [bytes, bytes]],
    ['left out', 'record-missing', () => []],
  ])('ends when a record is %s', async (_, code, trouble) => {
    let sent = 0;
    const { client, server } = await both(plain, plain, (pipe) => ({
      ...pipe,
      send: async (bytes) => {
        for (const passed of ++sent === 1 ? trouble(bytes) : [bytes]) await pipe.send(passed);
      },
    }));
    await client.send(Buffer.from('one'));
    await client.send(Buffer.from('two')).catch(() => undefined);
    const received = async (): Promise<void> => {
      for (;;) await server.receive();
    };
    await expect(received()).rejects.toEqual(refusal(code));
    await expect(server.send(Buffer.from('three'))).rejects.toEqual(refusal(code));
  });

  it('periodically requests fresh evidence, with new report data each time', async () => {
    const answered: Uint8Array[] = [];
    const asked: Uint8Array[] = [];
    const seen = new Promise<void>((resolve) => {
      const verify = async (evidence: Uint8Array, reportData: Uint8Array): Promise<void> => {
        asked.push(reportData);
        expect(evidence).toEqual(reportData);
        if (asked.length === 2) resolve();
        await Promise.resolve();
      };
      void both(
        { ...plain, reattest: { verify, everyMs: 10, withinMs: 5000 } },
        {
          ...plain,
          makeEvidence: async (reportData) => {
            answered.push(reportData);
            return await Promise.resolve(reportData);
          },
        },
      );
    });
    await seen;
    expect(answered.slice(0, 2)).toEqual(asked.slice(0, 2));
    expect(asked[0]).not.toEqual(asked[1]);
    expect(asked[0]).toHaveLength(64);
  });

  it('closes with the verification error if re-attestation fails', async () => {
    const bad = new ChannelError('evidence-forged');
    const verify = async (): Promise<void> => await Promise.reject(bad);
    const { client } = await both(
      { ...plain, reattest: { verify, everyMs: 5, withinMs: 5000 } },
      { ...plain, makeEvidence: async () => await Promise.resolve(new Uint8Array(4)) },
    );
    await expect(client.receive()).rejects.toBe(bad);
  });

  it('closes if fresh evidence does not arrive in time', async () => {
    const never = new Promise<Uint8Array>(() => {});
    const { client } = await both(
      { ...plain, reattest: { verify: async () => await Promise.resolve(), everyMs: 5, withinMs: 20 } },
      { ...plain, makeEvidence: async () => await never },
    );
    await expect(client.receive()).rejects.toEqual(refusal('evidence-late'));
  });

  it('stays open during a slow verification, even if another check is requested meanwhile', async () => {
    let verified = 0;
    const verify = async (): Promise<void> => {
      if (verified === 0) await client.checkNow();
      await new Promise((resolve) => setTimeout(resolve, 30));
      verified++;
    };
    const { client, server } = await both(
      { ...plain, reattest: { verify, everyMs: 60_000, withinMs: 400 } },
      { ...plain, makeEvidence: async () => await Promise.resolve(new Uint8Array(4)) },
    );
    await client.checkNow();
    await new Promise((resolve) => setTimeout(resolve, 500));
    await client.send(Buffer.from('still here'));
    expect(await server.receive()).toEqual(Buffer.from('still here'));
    await client.checkNow();
    await expect.poll(() => verified).toBe(2);
  });

  it('is closed by a side that cannot provide evidence but is asked for it', async () => {
    const { client, server } = await both({
      ...plain,
      reattest: { verify: async () => await Promise.resolve(), everyMs: 5, withinMs: 5000 },
    });
    await expect(server.receive()).rejects.toEqual(refusal('message-unexpected'));
    await expect(client.receive()).rejects.toBeDefined();
  });
});

describe('a connection with one-time pads', () => {
  it('consumes pad bytes for every message, and continues beyond the first granted window', async () => {
    const { a, b } = await padBooks(40_000);
    const { client, server } = await both({ ...plain, pad: a }, { ...plain, pad: b });
    const before = a.marks.left.send;
    const messages = Array.from({ length: 12 }, () => randomBytes(1000));
    const sending = Promise.all(messages.map(async (message) => await client.send(message)));
    for (const message of messages) expect(Buffer.from(await server.receive())).toEqual(message);
    await sending;
    expect(before - a.marks.left.send).toBeGreaterThanOrEqual(12 * 1032);
  });

  it('continues if one side was restored from a much older backup', async () => {
    const { a, b, folders } = await padBooks(40_000);
    const backup = { send: 0, receive: 0 };
    const first = await both({ ...plain, pad: a }, { ...plain, pad: b });
    for (let index = 0; index < 12; index++) {
      await first.client.send(randomBytes(1000));
      await first.server.receive();
    }
    first.client.close();
    for (const book of [a, b]) await book.close();
    const journal = await openJournal(folders.b, 'marks');
    await journal.write([new Uint8Array(Float64Array.of(backup.send, backup.receive).buffer)]);
    const sizes = { block: 256, window: 4096 };
    const [again, restored] = [await PadBook.open(folders.a, sizes), await PadBook.open(folders.b, sizes)];
    onTestFinished(async () => {
      for (const book of [again, restored]) await book.close();
    });
    const { client, server } = await both({ ...plain, pad: again }, { ...plain, pad: restored });
    const message = randomBytes(1000);
    await Promise.all([
      client.send(message),
      server.receive().then((got) => expect(Buffer.from(got)).toEqual(message)),
    ]);
  });

  it('carries messages both ways at once', async () => {
    const { a, b } = await padBooks(200_000);
    const { client, server } = await both({ ...plain, pad: a }, { ...plain, pad: b });
    const flow = async (from: AttestedConnection<string>, to: AttestedConnection<string>): Promise<void> => {
      for (let index = 0; index < 60; index++) await Promise.all([from.send(randomBytes(1000)), to.receive()]);
    };
    await Promise.all([flow(client, server), flow(server, client)]);
    expect(a.marks.left.send).toBeLessThan(200_000 - 60 * 1032 + 1);
  });

  it('refuses to send once the pad book is used up', async () => {
    const { a, b } = await padBooks(3000);
    const { client } = await both({ ...plain, pad: a }, { ...plain, pad: b });
    await client.send(randomBytes(2000));
    await expect(client.send(randomBytes(2000))).rejects.toEqual(refusal('pad-empty'));
    await expect(client.send(randomBytes(2000))).rejects.toEqual(refusal('pad-empty'));
  });

  it('is refused if the two sides have different pad books', async () => {
    const [one, two] = [await padBooks(3000), await padBooks(3000)];
    await expect(both({ ...plain, pad: one.a }, { ...plain, pad: two.b })).rejects.toEqual(refusal('pad-other-book'));
  });
});

describe('a message that is withheld in transit', () => {
  it('is detected through heartbeats even if nothing else is sent', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    let isHeldBack = false;
    const { client, server } = await both(plain, plain, (pipe) => ({
      ...pipe,
      send: async (bytes) => {
        if (isHeldBack) await pipe.send(bytes);
        isHeldBack = true;
      },
    }));
    await client.send(Buffer.from('held back'));
    vi.advanceTimersByTime(6000);
    await expect(server.receive()).rejects.toEqual(refusal('record-missing'));
  });
});
