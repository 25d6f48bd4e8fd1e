// The wire format between an enclave and its accelerator, which may be on another machine. A frame is a header of five little-endian uint32
// values followed by a payload. The enclave sends requests, and responses arrive in the same order.

import { parseHostPort, type HostPort } from '../../../common/base/host-port.ts';

/**
 * The payloads are JSON for `hello` (the server's first frame), a matrix for `load`, rows for `multiply`, products for `answer`, nothing
 * for `loaded`, and an error message for `refused`.
 */
const frameKinds = ['hello', 'load', 'multiply', 'answer', 'loaded', 'refused'] as const;
export type FrameKind = (typeof frameKinds)[number];

export type FrameHead = {
  readonly kind: FrameKind;
  readonly matrix: number;
  /** The matrix dimensions in a `load` frame, otherwise 0. */
  readonly inner: number;
  readonly outer: number;
  readonly byteLength: number;
};

export const HEAD_BYTES = 20;
export const MAX_FRAME_BYTES = 2 ** 31;

export function encodeHead({ kind, matrix, inner, outer, byteLength }: FrameHead): Uint8Array {
  const bytes = new Uint8Array(HEAD_BYTES);
  const view = new DataView(bytes.buffer);
  for (const [index, value] of [frameKinds.indexOf(kind), matrix, inner, outer, byteLength].entries())
    view.setUint32(4 * index, value, true);
  return bytes;
}

/** Parses a frame header. Returns null if it is invalid. */
export function decodeHead(bytes: Uint8Array): FrameHead | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, HEAD_BYTES);
  const field = (index: number): number => view.getUint32(4 * index, true);
  const kind = frameKinds[field(0)];
  const byteLength = field(4);
  if (kind === undefined || byteLength > MAX_FRAME_BYTES) return null;
  return { kind, matrix: field(1), inner: field(2), outer: field(3), byteLength };
}

/** Parses an address that is either `host:port` or the path of a local socket. */
export function socketAddress(address: string): { readonly path: string } | HostPort {
  return parseHostPort(address) ?? { path: address };
}
