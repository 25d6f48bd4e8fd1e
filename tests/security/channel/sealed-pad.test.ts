// The sealed side of a pad book, which a server's operator can neither read nor change, and the shelf of a hospital's books.

import { cpSync, existsSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { burnPadBook, createPadBook, PadBook } from '../../../src-enclave/security/channel/pad-book.ts';
import { booksIn, openNextBook } from '../../../src-enclave/security/channel/pad-shelf.ts';
import { sealedPieceBytes } from '../../../src-enclave/security/channel/sealed-pad.ts';
import { issuedBook, owner, serverSide } from '../../support/issued-pads.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('the server’s encrypted side of a pad book', () => {
  // The halves meet within a piece, and the last piece is short.
  const halfBytes = 600_001;
  const pieceWithTag = sealedPieceBytes + 16;

  async function sealedSide(change: (bytes: Buffer) => Buffer = (bytes) => bytes, otherKey?: string) {
    const { id, folder, file } = await issuedBook(halfBytes);
    writeFileSync(file, change(readFileSync(file)));
    const key = otherKey ?? readFileSync(join(folder, 'server.key'), 'hex');
    const side = await serverSide(file, { book: id, key }, temporaryFolder());
    onTestFinished(side.close);
    return { side, pad: readFileSync(join(folder, 'pad.bin')), stored: readFileSync(file), key };
  }

  it('gives the hospital’s pads in both directions, and stores neither them nor their key', async () => {
    const { side, pad, stored, key } = await sealedSide();
    expect(
      pad.equals(Buffer.concat([await side.take('receive', 0, halfBytes), await side.take('send', 0, halfBytes)])),
    ).toBe(true);
    expect(await side.take('receive', 65_530, 12)).toEqual(pad.subarray(65_530, 65_542));
    const samples = [0, halfBytes, 2 * halfBytes - 16].map((at) => pad.subarray(at, at + 16));
    expect([...samples, Buffer.from(key, 'hex'), key].filter((secret) => stored.includes(secret))).toEqual([]);
  });

  it.each<[string, (bytes: Buffer) => Buffer]>([
    ['truncated', (bytes) => bytes.subarray(0, -1)],
    [
      'issued to another hospital by editing it',
      (bytes) => bytes.fill('elm', bytes.indexOf('"ash"') + 1, bytes.indexOf('"ash"') + 4),
    ],
  ])('does not open if it is %s', async (_, change) => {
    await expect(sealedSide(change)).rejects.toMatchObject({ code: 'pad-damaged' });
  });

  it('does not open with another key', async () => {
    await expect(sealedSide(undefined, '00'.repeat(32))).rejects.toMatchObject({ code: 'pad-damaged' });
  });

  it.each<[string, (bytes: Buffer) => void]>([
    ['has a changed bit', (bytes) => bytes.writeUInt8(bytes.readUInt8(600 + pieceWithTag) ^ 1, 600 + pieceWithTag)],
    ['repeats an earlier piece', (bytes) => bytes.copy(bytes, 512 + pieceWithTag, 512, 512 + pieceWithTag)],
  ])('gives no pad from a piece that %s', async (_, change) => {
    const { side, pad } = await sealedSide((bytes) => {
      change(bytes);
      return bytes;
    });
    expect(await side.take('receive', 0, 64)).toEqual(pad.subarray(0, 64));
    await expect(side.take('receive', sealedPieceBytes, 64)).rejects.toMatchObject({ code: 'pad-damaged' });
  });
});

describe('a hospital’s folder of pad books', () => {
  const halfBytes = 1_200_000;

  it('supplies its own books, oldest first, and skips a remainder that is too small for a message', async () => {
    const shelf = temporaryFolder();
    await issuedBook(halfBytes, shelf, { ...owner, hospital: 'elm' });
    const books = [await issuedBook(halfBytes, shelf), await issuedBook(halfBytes, shelf)];
    for (const { id } of books) {
      const next = await openNextBook(shelf, owner, true);
      expect(next.book.id).toBe(id);
      await next.marks.announce();
      await next.close();
    }
    await expect(openNextBook(shelf, owner, true)).rejects.toMatchObject({ code: 'pad-empty' });
    const last = await openNextBook(shelf, owner, false);
    onTestFinished(() => last.close());
    expect(last.book.id).toBe(books[1]?.id);
  });

  it('reports a truncated book only if there is no intact one', async () => {
    const shelf = temporaryFolder();
    truncateSync(join((await issuedBook(1000, shelf)).folder, 'pad.bin'), 10);
    await expect(booksIn(shelf, owner)).rejects.toThrow(/damaged or incomplete/);
    const { folder } = await issuedBook(1000, shelf);
    expect(await booksIn(shelf, owner)).toMatchObject([{ folder }]);
  });

  it('refuses a copy, another hospital’s book, another study’s book and an empty folder', async () => {
    const shelf = temporaryFolder();
    const { folder } = await issuedBook(1000, shelf);
    await expect(booksIn(folder, { ...owner, hospital: 'elm' })).rejects.toThrow('issued for the hospital ash');
    await expect(booksIn(folder, { ...owner, termsHash: 'cd'.repeat(32) })).rejects.toThrow('issued for another study');
    await expect(booksIn(temporaryFolder(), owner)).rejects.toThrow('holds no pad book');
    cpSync(folder, join(shelf, 'copy'), { recursive: true });
    await expect(booksIn(shelf, owner)).rejects.toThrow('two copies');
  });

  it('accepts a book of schema 1, which has no server key', async () => {
    const sides = { a: join(temporaryFolder(), 'a'), b: join(temporaryFolder(), 'b') };
    await createPadBook(sides, halfBytes, new Date());
    const book = await openNextBook(sides.a, owner, true);
    onTestFinished(() => book.close());
    expect(book.serverKey).toBeUndefined();
  });

  it('deletes a book’s whole folder when the book is burned', async () => {
    const { folder } = await issuedBook(1000);
    await burnPadBook(folder);
    expect(existsSync(folder)).toBe(false);
    await expect(PadBook.open(folder)).rejects.toMatchObject({ code: 'run-missing' });
  });
});
