// No pad byte protects two messages, whatever a server's operator does. Each seed runs many connections over real files. It ends them at
// random moments, drops messages, and rewinds or clones the server's disk. Nothing is saved when a book is closed, so closing one in the
// middle of a transfer leaves the same files as a kill.

import { cpSync, rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { createRandom, type Random } from '../../../src-enclave/common/base/random.ts';
import { AttestedConnection } from '../../../src-enclave/security/channel/attested-connection.ts';
import type { IssuedBook } from '../../../src-enclave/security/channel/issue-pad-book.ts';
import { PadBook, type OpenPad } from '../../../src-enclave/security/channel/pad-book.ts';
import type { PadRequest } from '../../../src-enclave/security/channel/pad-greeting.ts';
import { memoryTransport, type Transport } from '../../../src-enclave/security/channel/transport.ts';
import { issuedBook, serverSide, smallSizes } from '../../support/issued-pads.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { connected } from './parties.ts';
import { caseCount } from '../../support/soak.ts';

const halfBytes = 400_000;
const seeds = caseCount({ usual: 2, soak: 50 });

/** For each side, how often each byte of its sending half has protected a message. */
type Uses = Readonly<Record<'a' | 'b', Uint8Array>>;

function counted(pad: OpenPad, uses: Uses): OpenPad {
  return {
    book: pad.book,
    marks: pad.marks,
    serverKey: pad.serverKey,
    eraseSkipped: async (end) => await pad.eraseSkipped(end),
    close: async () => await pad.close(),
    take: async (direction, at, length) => {
      const bytes = await pad.take(direction, at, length);
      const own = uses[pad.book.side];
      if (direction === 'send') for (let byte = at; byte < at + length; byte++) own[byte] = (own[byte] ?? 0) + 1;
      return bytes;
    },
  };
}

/** Passes some records, and then loses the next one or all the rest. */
function lossy(pipe: Transport, random: Random): Transport {
  const [passed, lost] = [random.integer(30), random.integer(2) === 0 ? 1 : Infinity];
  let sent = 0;
  return {
    ...pipe,
    send: async (bytes) => {
      if (++sent <= passed || sent > passed + lost) await pipe.send(bytes);
    },
  };
}

/** Runs one connection in which both sides send, and returns the number of messages that arrived. Each must be intact. */
async function connectOnce(book: IssuedBook, disk: string, uses: Uses, random: Random): Promise<number> {
  const [sessions, pipes, stop] = [await connected(), memoryTransport(), new AbortController()];
  const own = counted(await PadBook.open(book.folder, smallSizes), uses);
  const opened = [own];
  const openSealed = async (request: PadRequest | null): Promise<OpenPad> => {
    const pad = counted(await serverSide(book.file, request, disk), uses);
    opened.push(pad);
    return pad;
  };
  const received: Uint8Array[] = [];
  const talk = async (side: 'client' | 'server'): Promise<void> => {
    const options = { pad: side === 'client' ? own : openSealed, reattest: null, makeEvidence: null };
    const lengths = Array.from({ length: 12 }, () => 1 + random.integer(900));
    const connection = await AttestedConnection.open(lossy(pipes[side], random), sessions[side], options, stop.signal);
    const listen = async (): Promise<void> => {
      for (;;) received.push(await connection.receive());
    };
    const speak = async (): Promise<void> => {
      for (const length of lengths) await connection.send(Buffer.alloc(length, length));
    };
    await Promise.allSettled([listen(), speak()]);
  };
  const messagesBeforeKill = random.integer(30);
  const talking = Promise.allSettled([talk('client'), talk('server')]);
  const endMs = performance.now() + 150;
  while (received.length < messagesBeforeKill && performance.now() < endMs) await pause(1);
  stop.abort();
  for (const pipe of [pipes.client, pipes.server]) pipe.close();
  await talking;
  for (const pad of opened) await pad.close();
  expect(received.filter((bytes) => !Buffer.alloc(bytes.length, bytes.length).equals(bytes))).toEqual([]);
  return received.length;
}

function copyOf(folder: string): string {
  const copy = temporaryFolder();
  cpSync(folder, copy, { recursive: true });
  return copy;
}

function restore(folder: string, copy: string): void {
  rmSync(folder, { recursive: true });
  cpSync(copy, folder, { recursive: true });
}

/** @param rewinds The sides whose files may go back to any earlier state before a connection. */
async function runFaults(seed: number, rewinds: readonly ('server' | 'hospital')[]) {
  const [book, random] = [await issuedBook(halfBytes), createRandom(seed, 'pad faults')];
  const uses = { a: new Uint8Array(halfBytes), b: new Uint8Array(halfBytes) };
  const [disks, backups] = [[temporaryFolder()], [copyOf(book.folder)]];
  const anyOf = (folders: readonly string[]): string => expectDefined(folders[random.integer(folders.length)], 'copy');
  let arrived = 0;
  for (let connection = 0; connection < 20; connection++) {
    if (rewinds.includes('hospital') && random.integer(2) === 0) restore(book.folder, anyOf(backups));
    // Every connection changes a copy, so each earlier disk remains as a clone.
    const disk = copyOf(rewinds.includes('server') ? anyOf(disks) : expectDefined(disks.at(-1), 'disk'));
    arrived += await connectOnce(book, disk, uses, random);
    disks.push(disk);
    if (rewinds.includes('hospital')) backups.push(copyOf(book.folder));
  }
  return { arrived, mostUses: Math.max(...Object.values(uses).map((half) => half.reduce((a, b) => Math.max(a, b)))) };
}

it.each(
  Array.from({ length: seeds }, (_, seed) => seed).flatMap((seed) =>
    (['server', 'hospital'] as const).map((side) => [side, seed] as const),
  ),
)('no pad byte is used twice if the %s’s files are rewound (seed %i)', async (side, seed) => {
  const { arrived, mostUses } = await runFaults(seed, [side]);
  expect(arrived).toBeGreaterThan(0);
  expect(mostUses).toBe(1);
});

it('pad bytes are reused if both sides are rewound, which is why a hospital’s book must not be backed up', async () => {
  expect((await runFaults(1, ['server', 'hospital'])).mostUses).toBeGreaterThan(1);
});
