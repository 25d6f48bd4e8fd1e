// Messages between two processes with different versions of V8, as CBOR in a string. V8's own format will not do: a newer V8
// writes a version of it that an older one refuses. Carries JSON values, bytes, `undefined` and every number.

import { decode, encode } from 'cborg';

/** In the environment of a process whose messages are packed. */
export const packedMark = 'CLOISTER_PACKED_MESSAGES';

/** Keys keep their order, which cborg would sort. */
export const packMessage = (message: unknown): string =>
  Buffer.from(encode(message, { mapSorter: () => 0 })).toString('base64');

/** Undefined for what is no packed message: the receiver's schema refuses that. */
export function unpackMessage(packed: unknown): unknown {
  try {
    return typeof packed === 'string' ? decode(new Uint8Array(Buffer.from(packed, 'base64'))) : undefined;
  } catch {
    return undefined;
  }
}
