// Pad books on disk, and records under them.

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, truncateSync, writeSync } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { burnPadBook, createPadBook, inspectPadBook, PadBook } from '../../../src-enclave/security/channel/pad-book.ts';
import { PadReader, PadWriter } from '../../../src-enclave/security/channel/pad-records.ts';
import { RecordReader, RecordWriter } from '../../../src-enclave/security/channel/records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { expectOwnerOnly } from '../../support/file-modes.ts';

const created = new Date('2026-11-27T12:00:00Z');
const refusal = (code: string): unknown => expect.objectContaining({ code });

async function made(halfBytes = 20_000) {
  const root = temporaryFolder();
  const folders = { a: join(root, 'a'), b: join(root, 'b') };
  await createPadBook(folders, halfBytes, created);
  return folders;
}

async function openBoth(folders: { readonly a: string; readonly b: string }) {
  const sizes = { block: 256, window: 8192 };
  const [a, b] = [await PadBook.open(folders.a, sizes), await PadBook.open(folders.b, sizes)];
  onTestFinished(async () => {
    for (const book of [a, b]) await book.close().catch(() => undefined);
  });
  await a.marks.adopt(await b.marks.announce());
  await b.marks.adopt(await a.marks.announce());
  const base = randomBytes(32);
  return {
    a,
    b,
    writer: new PadWriter(a, new RecordWriter('client', base)),
    outer: new RecordReader('server', base),
    reader: new PadReader(b, new RecordReader('server', base)),
  };
}

/** Until the test ends, a write through a file handle takes at most 300 bytes. */
async function shortenWrites(): Promise<void> {
  type Write = (bytes: Uint8Array, offset: number, length: number, at: number | null) => Promise<unknown>;
  const file = await open(import.meta.filename);
  const prototype: { write: Write } = Object.getPrototypeOf(file);
  await file.close();
  const spy = vi.spyOn(prototype, 'write').mockImplementation(function (this: FileHandle, bytes, offset, length, at) {
    return Promise.resolve({ bytesWritten: writeSync(this.fd, bytes, offset, Math.min(length, 300), at) });
  });
  onTestFinished(() => spy.mockRestore());
}

describe('a pad book', () => {
  it('is filled and erased completely if the disk takes only part of each write', async () => {
    await shortenWrites();
    const { a, b } = await made(1000);
    const pad = readFileSync(join(a, 'pad.bin'));
    expect([pad.length, pad.includes(Buffer.alloc(16))]).toEqual([2000, false]);
    const book = await PadBook.open(b);
    await book.eraseSkipped(400);
    expect(await book.take('receive', 400, 500)).toEqual(pad.subarray(400, 900));
    await book.close();
    expect(readFileSync(join(b, 'pad.bin'))).toEqual(pad.fill(0, 0, 900));
  });

  it('refuses to hand out erased bytes again, even without its usage marks', async () => {
    const { a } = await made(1000);
    const book = await PadBook.open(a);
    await book.take('send', 0, 100);
    await expect(book.take('send', 0, 100)).rejects.toEqual(refusal('pad-reused'));
    await book.close();
  });

  it('erases exactly the skipped bytes, also after a gap of more than one mebibyte', async () => {
    const { b } = await made(2e6);
    const book = await PadBook.open(b);
    await book.eraseSkipped(1_100_000);
    await book.eraseSkipped(1_200_000);
    await book.close();
    const pad = readFileSync(join(b, 'pad.bin'));
    expect(pad.subarray(0, 1_200_000).some(Boolean)).toBe(false);
    expect(pad.subarray(1_200_000, 1_200_032).some(Boolean)).toBe(true);
  });

  it('has the same random bytes on both sides, readable only by the owner', async () => {
    const { a, b } = await made(1000);
    const [one, two] = [readFileSync(join(a, 'pad.bin')), readFileSync(join(b, 'pad.bin'))];
    expect(one.length).toBe(2000);
    expect(one.equals(two)).toBe(true);
    expectOwnerOnly(join(a, 'pad.bin'));
    expect(await inspectPadBook(a)).toMatchObject({ side: 'a', halfBytes: 1000, createdAt: created.toISOString() });
    expect((await inspectPadBook(b)).id).toBe((await inspectPadBook(a)).id);
  });

  it('does not overwrite an existing book, and is refused if it is truncated', async () => {
    const folders = await made(1000);
    await expect(createPadBook(folders, 1000, created)).rejects.toEqual(refusal('run-exists'));
    truncateSync(join(folders.a, 'pad.bin'), 1999);
    await expect(PadBook.open(folders.a)).rejects.toEqual(refusal('run-invalid'));
    await expect(inspectPadBook(temporaryFolder())).rejects.toEqual(refusal('run-missing'));
  });

  it('is used by one program at a time', async () => {
    const { a } = await made(1000);
    const book = await PadBook.open(a);
    await expect(PadBook.open(a)).rejects.toEqual(refusal('data-folder-in-use'));
    await book.close();
    await (await PadBook.open(a)).close();
  });

  it('is deleted when it is burned', async () => {
    const { a } = await made(1000);
    await burnPadBook(a);
    expect(existsSync(a)).toBe(false);
  });
});

describe('records encrypted with a one-time pad', () => {
  it('carry payloads, and the used pad bytes are zeroed', async () => {
    const folders = await made();
    const { writer, reader } = await openBoth(folders);
    for (const length of [0, 1, 500, 3000]) {
      const payload = randomBytes(length);
      expect(Buffer.from(await reader.open(await writer.seal(payload))).equals(payload)).toBe(true);
    }
    const used = 4 * 32 + 3501;
    for (const folder of [folders.a, folders.b]) {
      const pad = readFileSync(join(folder, 'pad.bin'));
      expect(pad.subarray(0, used).every((byte) => byte === 0)).toBe(true);
      expect(pad.subarray(used).every((byte) => byte === 0)).toBe(false);
    }
  });

  it('that were lost have their pad bytes erased, on the same connection or after a restart', async () => {
    const folders = await made();
    const { a, b, writer, reader } = await openBoth(folders);
    const padOf = (folder: string, at: number) => readFileSync(join(folder, 'pad.bin')).subarray(at, at + 100);
    const isErased = (folder: string, at: number): boolean => padOf(folder, at).every((byte) => byte === 0);
    await writer.seal(randomBytes(68));
    expect(isErased(folders.b, 0)).toBe(false);
    // The keystream refuses a gap: the book alone is looked at here.
    const alone = new PadReader(b, { open: (inner) => inner });
    await alone.open(await new PadWriter(a, { seal: (inner) => inner }).seal(randomBytes(68)));
    expect(isErased(folders.b, 0)).toBe(true);
    const lostAt = 200;
    await writer.seal(randomBytes(68));
    await expect(reader.open(randomBytes(200))).rejects.toBeDefined();
    for (const book of [a, b]) await book.close();
    expect(isErased(folders.b, lostAt)).toBe(false);
    await (await PadBook.open(folders.b, { block: 256, window: 8192 })).close();
    expect(isErased(folders.b, lostAt)).toBe(true);
  });

  it('regain no used pad bytes through a restart', async () => {
    const folders = await made();
    const { a, writer } = await openBoth(folders);
    await writer.seal(randomBytes(100));
    const before = a.marks.left.send;
    await a.close();
    const again = await PadBook.open(folders.a, { block: 256, window: 8192 });
    expect(again.marks.left.send).toBeLessThanOrEqual(before);
    await again.close();
  });

  it('that were altered inside the outer record are refused, and the session closes', async () => {
    const { b, writer, outer } = await openBoth(await made());
    const inner = Uint8Array.from(outer.open(await writer.seal(Buffer.from('a secret'))));
    const base = randomBytes(32);
    // Whoever holds the outer key alone cannot make a record of the book.
    inner[14] = (inner[14] ?? 0) ^ 1;
    const reader = new PadReader(b, new RecordReader('server', base));
    const forged = new RecordWriter('client', base).seal(inner);
    await expect(reader.open(forged)).rejects.toEqual(refusal('pad-forged'));
    await expect(reader.open(forged)).rejects.toEqual(refusal('session-closed'));
  });

  it('whose outer record is forged consume no pad bytes', async () => {
    const { b, reader } = await openBoth(await made());
    const before = b.marks.left;
    await expect(reader.open(randomBytes(200))).rejects.toBeDefined();
    expect(b.marks.left).toEqual(before);
  });

  it('are refused when the book is used up, and nothing is sent in the clear instead', async () => {
    const { writer } = await openBoth(await made(100));
    await writer.seal(randomBytes(40));
    await expect(writer.seal(randomBytes(40))).rejects.toEqual(refusal('pad-empty'));
  });
});
