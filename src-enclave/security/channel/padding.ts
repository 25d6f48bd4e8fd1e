// Rounds record lengths up to buckets to limit what they reveal. It uses Padmé up to one mebibyte (Nikitin et al., "Reducing Metadata
// Leakage from Encrypted Files and Communication with PURBs", 2019, section 4) and multiples of 64 KiB above that.

const mebibyte = 1 << 20;
const block = 1 << 16;
const minPaddedBytes = 64;

/**
 * Returns the padded length, which is at least 64 bytes. Beyond that, padding adds at most 12% below one mebibyte and at most 64 KiB above.
 */
export function paddedLength(length: number): number {
  if (length > mebibyte) return Math.ceil(length / block) * block;
  const least = Math.max(minPaddedBytes, length);
  const exponent = Math.floor(Math.log2(least));
  const kept = Math.floor(Math.log2(exponent)) + 1;
  const step = 2 ** Math.max(0, exponent - kept);
  return Math.ceil(least / step) * step;
}
