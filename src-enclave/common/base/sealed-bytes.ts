// The format of a secret in a run's or study's folder: a magic number, the ID of the folder key, a random salt, the content under
// AES-256-GCM, and the tag. The salt and the file's name determine the file's own key, so a renamed file cannot be opened.

import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import { z } from 'zod';
import { freeWhole } from './collect-garbage.ts';

const keySchema = z.strictObject({ id: z.hex().length(64), secret: z.hex().length(64) });
/** `former` holds the keys that the folder had before the stored data's key was replaced. They only decrypt. */
export const folderKeySchema = keySchema.extend({ former: z.array(keySchema).exactOptional() });
export type FolderKey = z.infer<typeof folderKeySchema>;

/** Returns the key, or the former one that has this ID. */
export const keyWithId = (key: FolderKey, id: string): FolderKey | undefined =>
  [key, ...(key.former ?? [])].find((one) => one.id === id);

const magic = Buffer.from('CLFOLD01', 'latin1');
const saltOffset = magic.length + 32;
const headerBytes = saltOffset + 32;
const tagBytes = 16;
/** A checkpoint can take gigabytes, so it is encrypted and decrypted in pieces. */
const pieceBytes = 1 << 22;
/** Content up to this size is encrypted once and written in one call. */
const maxJoinedBytes = 1 << 25;
/** A constant nonce is safe because each key encrypts only one content. */
const nonce = Buffer.alloc(12);

/** The number of leading bytes that `isSealed` needs. */
export const magicBytes = magic.length;

export const isSealed = (bytes: Uint8Array): boolean => magic.equals(bytes.subarray(0, magic.length));

export const keyIdOf = (sealed: Uint8Array): string =>
  Buffer.from(sealed.subarray(magic.length, saltOffset)).toString('hex');

const fileKeyOf = ({ secret }: FolderKey, header: Uint8Array, name: string): Buffer =>
  Buffer.from(hkdfSync('sha256', Buffer.from(secret, 'hex'), header, name, 32));

/** Parts that can be iterated several times with the same result. */
export type Content = Iterable<Uint8Array> & {
  readonly sizeBytes: number;
  /** Frees the memory at once. Left to the garbage collector, a checkpoint after every step triples the number of full collections. */
  readonly release?: () => void;
};

export const plainContent = (parts: readonly Uint8Array[]): Content => ({
  sizeBytes: parts.reduce((total, part) => total + part.length, 0),
  [Symbol.iterator]: () => parts.values(),
});

/** Encrypts content. Large content is encrypted while it is iterated, without a copy of the whole, and must not change in the meantime. */
export function sealedContent(key: FolderKey, name: string, plain: Content): Content {
  const header = Buffer.concat([magic, Buffer.from(key.id, 'hex'), randomBytes(headerBytes - saltOffset)]);
  const sealed: Content = {
    sizeBytes: headerBytes + plain.sizeBytes + tagBytes,
    *[Symbol.iterator]() {
      const cipher = createCipheriv('aes-256-gcm', fileKeyOf(key, header, name), nonce);
      yield header;
      for (const part of plain)
        for (let at = 0; at < part.length; at += pieceBytes) yield cipher.update(part.subarray(at, at + pieceBytes));
      yield Buffer.concat([cipher.final(), cipher.getAuthTag()]);
    },
  };
  if (plain.sizeBytes > maxJoinedBytes) return sealed;
  const pieces = [...sealed];
  const joined = Buffer.concat(pieces);
  for (const piece of pieces) freeWhole(piece);
  return Object.assign(plainContent([joined]), { release: () => freeWhole(joined) });
}

/** Overwrites the start of `bytes` with their decrypted content, and returns its length. Returns null if they are damaged. */
export function unsealInPlace(key: FolderKey, name: string, bytes: Uint8Array): number | null {
  if (bytes.length < headerBytes + tagBytes) return null;
  const decipher = createDecipheriv('aes-256-gcm', fileKeyOf(key, bytes.subarray(0, headerBytes), name), nonce);
  decipher.setAuthTag(bytes.subarray(-tagBytes));
  const body = bytes.subarray(headerBytes, -tagBytes);
  for (let at = 0; at < body.length; at += pieceBytes)
    bytes.set(decipher.update(body.subarray(at, at + pieceBytes)), at);
  try {
    decipher.final();
    return body.length;
  } catch {
    return null;
  }
}
