// Decides which integer arithmetics suit this computer, from the features of its processor and the runtime, and which models tolerate int8.
// Nothing here may depend on time or load (docs/design.md#arithmetic). The cache only avoids repeating self-tests.

import { join } from 'node:path';
import { z } from 'zod';
import { declaredCpuFeature, detectCpuFeature } from '../../common/base/cpu-features.ts';
import type { Integers } from '../../common/schemas/results/run-plan.ts';
import { addsBytesExactly, roundingError } from './integer-probe.ts';
import { writeProbeCache, readProbeCache } from './probe-cache.ts';

/**
 * The maximum relative distance from the float64 results. Rounding changes one matrix product by 2 · 10⁻⁴ with 16 bits and by 1 to 2% with
 * 7 bits, and the probe chains eight products. Overflowing sums cause far larger errors.
 */
const tolerances: Readonly<Record<Integers, number>> = { int16: 0.002, int8: 0.1 };
/**
 * The limit on how far int8 rounding may shift a model's output, relative to the distance between texts. It is slightly above the value for
 * the built-in model, which trains just as well with 7 bits.
 */
const maxRoundingShift = 0.15;

const cacheSchema = z.object({ selfTests: z.record(z.string(), z.boolean()) });

/** Returns the result of a self-test from the cache in `folder`, or runs the test and stores its result. */
async function testOnce(folder: string, name: string, test: () => Promise<boolean>): Promise<boolean> {
  const file = join(folder, '.arithmetic.json');
  const known = (await readProbeCache(file, cacheSchema))?.selfTests ?? {};
  if (known[name] !== undefined) return known[name];
  const hasPassed = await test();
  await writeProbeCache(file, { selfTests: { ...known, [name]: hasPassed } });
  return hasPassed;
}

/** True if V8 can merge the vectors of the int16 kernels into AVX2 instructions (wasm/kernels/compile.ts). */
export function canVectoriseInt16(architecture: string = process.arch, v8 = process.versions.v8): boolean {
  return architecture === 'x64' && Number.parseFloat(v8) >= 13.6;
}

async function hasInstructionsFor(integers: Integers, folder: string): Promise<boolean> {
  // Where the system lists no features, AVX2 is assumed. Nearly all x64 processors since 2013 have it, and int16 is correct without it.
  if (integers === 'int16')
    return declaredCpuFeature('avx2') ?? (canVectoriseInt16() && detectCpuFeature('avx2') !== false);
  return (
    declaredCpuFeature('vnni') ??
    detectCpuFeature('vnni') ??
    (await testOnce(folder, 'exact byte sums', addsBytesExactly))
  );
}

/**
 * Returns whether this computer has the instructions that make an arithmetic fast, and computes it correctly.
 * @param errorOf The self-test, which tests can replace.
 * @throws Failure option-invalid, engine-failed.
 */
export async function suitsComputer(
  integers: Integers,
  folder: string,
  errorOf: typeof roundingError = roundingError,
): Promise<boolean> {
  if (!(await hasInstructionsFor(integers, folder))) return false;
  // V8 compiles the int16 kernels, and the app and the CLI use different versions of it.
  const name = `${integers} in V8 ${process.versions.v8}`;
  // A self-test that cannot run is not cached, because the cause may be temporary.
  return await testOnce(folder, name, async () => (await errorOf(integers)) < tolerances[integers]).catch(() => false);
}

/**
 * Returns whether a model tolerates int8 rounding.
 * @param shift Measures how far rounding shifts the model's outputs for some texts, relative to the distance between those outputs.
 */
export async function toleratesInt8(
  folder: string,
  modelSha256: string,
  shift: () => Promise<number>,
): Promise<boolean> {
  return await testOnce(folder, `int8 for model ${modelSha256}`, async () => (await shift()) < maxRoundingShift);
}
