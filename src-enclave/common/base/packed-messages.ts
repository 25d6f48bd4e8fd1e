// Encodes messages as base64 CBOR for processes that run different versions of V8. V8's own serialisation cannot be used, because an older
// V8 rejects the format of a newer one. The encoding supports JSON values, bytes, `undefined` and all numbers.

import { decode, encode } from 'cborg';

/** The environment variable that tells a child process to use packed messages. */
export const packedMessagesVariable = 'CLOISTER_PACKED_MESSAGES';

/** Encodes a message. The custom sorter preserves the order of keys, which cborg would otherwise sort. */
export const packMessage = (message: unknown): string =>
  Buffer.from(encode(message, { mapSorter: () => 0 })).toString('base64');

/** Decodes a message. Returns undefined for invalid input, which the receiver's schema then rejects. */
export function unpackMessage(packed: unknown): unknown {
  try {
    return typeof packed === 'string' ? decode(new Uint8Array(Buffer.from(packed, 'base64'))) : undefined;
  } catch {
    return undefined;
  }
}
