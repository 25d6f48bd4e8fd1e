// The server's side of a study's pad book: one read-only file, encrypted under a key that only the hospital's side holds. The server's
// operator can therefore neither read nor change a pad. docs/output-formats.md#pad-books describes the file.

import { mkdir, open, type FileHandle } from 'node:fs/promises';
import { z } from 'zod';
import { asFailure, translatable } from '../../common/base/failure.ts';
import { takeFolder } from '../../common/base/folder-lock.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { readAt } from '../../common/base/read-at.ts';
import { writeAll } from '../../common/base/write-all.ts';
import { ChannelError, expectPeer } from './errors.ts';
import { bookSchema, journalledMarks, ownerSchema, usualSizes, type OpenPad } from './pad-book.ts';
import { PadMarks, type PadSizes } from './pad-marks.ts';
import { numberedNonce, seal, tagBytes, unseal } from '../../common/base/aes-gcm.ts';

export const sealedPadSuffix = '.cloister-pad';

const magic = Buffer.from('CLPAD001', 'latin1');
/** The header is the magic number, JSON that is padded with spaces, and a tag. */
const headerBytes = 512;
export const sealedPieceBytes = 1 << 16;
/** How long a connection waits for the same hospital's previous one to close the book. */
const closingMs = 5000;

const headerSchema = bookSchema.pick({ id: true, createdAt: true, halfBytes: true }).extend({ owner: ownerSchema });
export type SealedHeader = z.infer<typeof headerSchema>;

/** A range of a file or of a disk. */
export type FileRange = { readonly path: string; readonly start: number; readonly size: number };

/** The header has the number 0, and the pieces count from 1. A key belongs to one book, so no nonce repeats. */
const headerNonce = numberedNonce(0);
const nonceOfPiece = (piece: number): Buffer => numberedNonce(1 + piece);

const startOfPiece = (piece: number): number => headerBytes + piece * (sealedPieceBytes + tagBytes);
export const sealedFileBytes = (halfBytes: number): number =>
  headerBytes + 2 * halfBytes + tagBytes * Math.ceil((2 * halfBytes) / sealedPieceBytes);

/** Writes pad bytes to the file. @param at Their offset in the book, which must be a multiple of `sealedPieceBytes`. */
export async function writeSealedPieces(file: FileHandle, key: Uint8Array, pad: Uint8Array, at: number): Promise<void> {
  const first = at / sealedPieceBytes;
  const pieces = Array.from({ length: Math.ceil(pad.length / sealedPieceBytes) }, (_, piece) =>
    seal(key, nonceOfPiece(first + piece), pad.subarray(piece * sealedPieceBytes, (piece + 1) * sealedPieceBytes)),
  );
  await writeAll(file, Buffer.concat(pieces), startOfPiece(first));
}

export async function writeSealedHeader(file: FileHandle, key: Uint8Array, header: SealedHeader): Promise<void> {
  const text = Buffer.alloc(headerBytes - tagBytes, ' ');
  text.set(Buffer.concat([magic, Buffer.from(JSON.stringify(header))]));
  await writeAll(file, Buffer.concat([text, seal(key, headerNonce, new Uint8Array(), text)]), 0);
}

function headerIn(bytes: Buffer): SealedHeader | null {
  if (bytes.length < headerBytes || !magic.equals(bytes.subarray(0, magic.length))) return null;
  return headerSchema.safeParse(jsonOrNull(bytes.toString('utf8', magic.length, headerBytes - tagBytes))).data ?? null;
}

/** Returns what the header claims, or null if this is no sealed side. Only the key can confirm it. */
export const readSealedHeader = ({ path, start }: FileRange): SealedHeader | null =>
  headerIn(readAt(path, start, headerBytes));

/** @throws ChannelError pad-damaged. */
async function readPad(file: FileHandle, range: FileRange, key: Uint8Array, at: number, length: number) {
  const pad = Buffer.alloc(length);
  const sealed = Buffer.allocUnsafe(sealedPieceBytes + tagBytes);
  for (let done = 0; done < length;) {
    const piece = Math.floor((at + done) / sealedPieceBytes);
    const wanted = Math.min(sealed.length, range.size - startOfPiece(piece));
    const { bytesRead } = await file.read(sealed, 0, wanted, range.start + startOfPiece(piece));
    const plain = unseal(key, nonceOfPiece(piece), sealed.subarray(0, bytesRead));
    expectPeer(plain !== null, 'pad-damaged');
    done += plain.copy(pad, done, (at + done) % sealedPieceBytes);
    plain.fill(0);
  }
  return pad;
}

/**
 * Opens the server's side with the key that its hospital sent. Used bytes are not erased, and the saved marks may be rewound by the operator.
 * No byte is used twice nonetheless, because the hospital saves the ranges of both directions before they are used.
 * @param expected The header as `readSealedHeader` gave it. The file may have been replaced since.
 * @param marksFolder Holds this side's marks, which protect a hospital whose own side was restored.
 * @throws ChannelError pad-damaged; Failure data-folder-in-use, disk-full, no-permission.
 */
export async function openSealedPad(
  range: FileRange,
  expected: SealedHeader,
  key: Uint8Array,
  marksFolder: string,
  sizes: Omit<PadSizes, 'half'> = usualSizes,
): Promise<OpenPad> {
  const bytes = readAt(range.path, range.start, headerBytes);
  const isGenuine = unseal(key, headerNonce, bytes.subarray(-tagBytes), bytes.subarray(0, -tagBytes)) !== null;
  const { id, halfBytes } = expected;
  if (
    !isGenuine ||
    JSON.stringify(headerIn(bytes)) !== JSON.stringify(expected) ||
    range.size !== sealedFileBytes(halfBytes)
  )
    throw new ChannelError('pad-damaged');
  await mkdir(marksFolder, { recursive: true, mode: 0o700 });
  const lock = await takeFolder(
    marksFolder,
    translatable('Another connection is using this pad book.', 'padInUseByConnection'),
    closingMs,
  );
  try {
    const marks = await PadMarks.open(await journalledMarks(marksFolder), { half: halfBytes, ...sizes });
    const file = await open(range.path, 'r');
    return {
      book: { id, side: 'b' },
      marks,
      take: async (direction, at, length) =>
        await readPad(file, range, key, (direction === 'send' ? halfBytes : 0) + at, length),
      eraseSkipped: async () => {},
      close: async () => {
        await file.close();
        lock.release();
      },
    };
  } catch (error) {
    lock.release();
    throw asFailure(error, 'opening the pad book', 'try again');
  }
}
