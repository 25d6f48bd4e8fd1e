// Draws one-time pads from the cryptographic library's own random generator (AES-256 in counter mode, seeded by the system). Its state is
// never exposed and only moves forward, so no caller can obtain the same pads twice through a seed, a position or a copy.

import { randomFillSync } from 'node:crypto';

/** Fills `target` with fresh random bytes. */
export function drawPads(target: Uint8Array): void {
  randomFillSync(target);
}
