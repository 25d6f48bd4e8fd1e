// Finds the sectors of a disk that are not encrypted, whatever they hold.

import { readFileSync } from 'node:fs';
import { headerSectors } from '../../src-enclave/programs/server/image/guest/state-header.ts';

const sectorBytes = 512;
/** For random bytes, the chi-squared statistic has a mean of 255 and a deviation of 23. Text and floating-point numbers exceed 1,000. */
const maxChiSquared = 500;

/** Returns the bytes of a state disk, after its header, that look random, and the other bytes that were written. */
export function writtenBytes(stateDisk: string): { readonly random: number; readonly plain: number } {
  const [disk, blank] = [readFileSync(stateDisk), Buffer.alloc(sectorBytes)];
  const found = { random: 0, plain: 0 };
  const expected = sectorBytes / 256;
  for (let at = headerSectors * sectorBytes; at < disk.length; at += sectorBytes) {
    const sector = disk.subarray(at, at + sectorBytes);
    if (sector.equals(blank)) continue;
    const counts = new Uint16Array(256);
    for (const byte of sector) counts[byte] = (counts[byte] ?? 0) + 1;
    const chiSquared = counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
    found[chiSquared < maxChiSquared ? 'random' : 'plain'] += sectorBytes;
  }
  return found;
}
