// Parses the address of an accelerator: `HOST:PORT` or the path of a local socket, followed by `#FINGERPRINT` if the connection is
// encrypted. The fingerprint is public, so an address may be stored and logged.

import { parseHostPort, type HostPort } from './host-port.ts';

export type AcceleratorAddress = {
  /** The address without its fingerprint. */
  readonly place: string;
  /** The host and port, or null if `place` is not a network address. */
  readonly remote: HostPort | null;
  /** The SHA-256 hash of the accelerator's public key in lower-case hexadecimal, or null for an unencrypted connection. */
  readonly fingerprint: string | null;
};

export function parseAcceleratorAddress(address: string): AcceleratorAddress {
  const [, place = address, fingerprint] = /^(.*)#([\da-f]{64})$/i.exec(address) ?? [];
  return { place, remote: parseHostPort(place), fingerprint: fingerprint?.toLowerCase() ?? null };
}

export const formatAcceleratorAddress = (place: string, fingerprint: string | null): string =>
  fingerprint === null ? place : `${place}#${fingerprint}`;

export const isNetworkAccelerator = (address: string): boolean => parseAcceleratorAddress(address).remote !== null;
