// Picks an implementation that multiplies integers exactly on this computer. Not all do: CPUs without dot-product instructions (VNNI)
// saturate when multiplying bytes, and a GPU may compute in half precision. Each candidate is therefore tested with extreme values.

import { env } from 'onnxruntime-node';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { wantedGpu } from '../gpu-probe-result.ts';
import { GpuProduct } from './gpu-product.ts';
import { HalfWordProduct } from './half-word-product.ts';
import type { Multiplier } from './multiplier.ts';
import { RingProduct } from './ring-product.ts';

export type RingCandidate = Omit<Multiplier, 'name'>;

/** The ID of the test matrices. It is safe to use, because a later `load` with the same ID replaces the matrix. */
const testId = 0;

/**
 * Opens an exact implementation in this thread, on a GPU if possible. Callers must await each of its calls before they make the next.
 * @param where Pass `processor` for one-time pads, which no device other than the CPU may see.
 * @throws Failure engine-failed if none is exact.
 */
export async function openRing(threads: number, where: 'processor' | 'any'): Promise<Multiplier> {
  const gpu = where === 'any' ? await openGpuRing().catch(() => null) : null;
  return gpu ?? (await openProcessorRing(threads));
}

/** Opens the GPU that plain training would use. Returns null if none is wanted, and rejects if it is missing or not exact. */
async function openGpuRing(): Promise<Multiplier | null> {
  const provider = wantedGpu();
  if (provider === null) return null;
  // A missing GPU is expected and should not be logged. Real errors are also thrown.
  env.logLevel = 'fatal';
  return await fastestExact((['int8', 'float32'] as const).map((form) => async () => new GpuProduct(provider, form)));
}

/** A CPU that multiplies bytes exactly is several times faster with them. That is not timed, because other load can reverse the result. */
async function openProcessorRing(threads: number): Promise<Multiplier> {
  return await fastestExact([async () => await RingProduct.create(threads)]).catch(
    async () => await fastestExact([async () => await HalfWordProduct.create(threads)]),
  );
}

/** Returns the fastest exact candidate, skipping those that fail to run. @throws Failure engine-failed if none is exact. */
export async function fastestExact<Candidate extends RingCandidate>(
  candidates: readonly (() => Promise<Candidate>)[],
): Promise<Candidate> {
  const exact: Candidate[] = [];
  for (const open of candidates) {
    const candidate = await open().catch(() => null);
    if (candidate === null) continue;
    if (await isExact(candidate).catch(() => false)) exact.push(candidate);
    else await candidate.dispose();
  }
  const times: number[] = [];
  for (const candidate of exact) times.push(exact.length > 1 ? await timeOf(candidate) : 0);
  const best = exact[times.indexOf(Math.min(...times))];
  for (const candidate of exact) if (candidate !== best) await candidate.dispose();
  if (best !== undefined) return best;
  throw failureFor('engine-failed', 'acceleratorInexact');
}

/** Tests a candidate with the largest and smallest possible values, summed over enough terms to expose saturation and rounding. */
async function isExact(candidate: RingCandidate): Promise<boolean> {
  const rows = 24;
  const inner = 1056;
  const outer = 48;
  const signs = [127, -127, 1, -1, 0, 93];
  const values = Int8Array.from({ length: inner * outer }, (_, i) =>
    i % outer < 4 ? (i % outer < 2 ? 127 : -127) : (signs[(i * 7 + Math.floor(i / 11)) % signs.length] ?? 0),
  );
  const words = [0xff_ff_ff_ff, 0, 0x80_00_00_00, 0x7f_ff_ff_ff, 0x01_02_fe_ff];
  // The first rows repeat the extremes of unsigned bytes, whole words and signed bytes.
  const extremes = [-1, -1, 2 ** 31, 2 ** 31, 0x7f_7f_7f_7f, 0x7f_7f_7f_80];
  const x = Int32Array.from(
    { length: rows * inner },
    (_, i) => extremes[Math.floor(i / inner)] ?? words[(i * 3 + Math.floor(i / 5)) % words.length] ?? 0,
  );
  await candidate.load(testId, { values, inner, outer });
  const answer = await product(candidate, x, rows * outer);
  return answer.every((value, i) => {
    const [row, column] = [Math.floor(i / outer), i % outer];
    let sum = 0;
    for (let k = 0; k < inner; k++)
      sum = (sum + Math.imul(x[row * inner + k] ?? 0, values[k * outer + column] ?? 0)) | 0;
    return sum === value;
  });
}

/** Times a product of the size found in a small model. It takes the best of eight, because of other load and V8's warm-up. */
async function timeOf(candidate: RingCandidate): Promise<number> {
  const [rows, inner, outer] = [256, 384, 768];
  const [x, values] = [new Int32Array(rows * inner).fill(1 << 30), new Int8Array(inner * outer).fill(99)];
  await candidate.load(testId, { values, inner, outer });
  let best = Infinity;
  for (let trial = 0; trial < 8; trial++) {
    const startedMs = performance.now();
    await product(candidate, x, rows * outer);
    best = Math.min(best, performance.now() - startedMs);
  }
  return best;
}

async function product(candidate: RingCandidate, x: Int32Array, length: number): Promise<Int32Array> {
  const answer = new Int32Array(length);
  await candidate.multiply(testId, new Uint8Array(x.buffer), new Uint8Array(answer.buffer));
  return answer;
}
