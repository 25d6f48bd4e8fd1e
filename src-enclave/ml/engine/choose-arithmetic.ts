// Decides which integer arithmetics are correct and faster than float32 on this computer, and which models tolerate int8. The results are
// cached so that all runs on one computer make the same choice.

import { join } from 'node:path';
import { z } from 'zod';
import { integersSchema, type Integers } from '../../common/schemas/results/run-events.ts';
import { probeIntegers, type IntegerProbe } from './integer-probe.ts';
import { writeProbeCache, readProbeCache } from './probe-cache.ts';

/**
 * A smaller speed-up is not worth the rounding error. Integers must take less than the first fraction of the float32 time. To rank above
 * int16, which rounds a hundred times more finely, int8 must take less than the second fraction of the int16 time.
 */
const [maxTimeRatio, maxTimeRatioToInt16] = [0.9, 0.75];
/**
 * The maximum relative distance from the float32 results. Rounding changes one matrix product by 2 · 10⁻⁴ with 16 bits and by 1 to 2% with
 * 7 bits, and the probe chains eight products. Overflowing sums cause far larger errors.
 */
const tolerances: Readonly<Record<Integers, number>> = { int16: 0.002, int8: 0.1 };
/**
 * The limit on how far int8 rounding may shift a model's output, relative to the distance between texts. It is slightly above the value for
 * the built-in model, which trains just as well with 7 bits.
 */
const maxRoundingShift = 0.15;

/** True if V8 uses AVX2 for the int16 kernels (wasm/kernels/compile.ts). They then keep up with float32 even where they do not beat it. */
export const hasVectorisedInt16 = process.arch === 'x64' && Number.parseFloat(process.versions.v8) >= 13.6;

const cacheSchema = z.object({
  /** The faster arithmetics, keyed by V8 version. V8 compiles the int16 kernels, and the app and the CLI use different versions. */
  faster: z.record(z.string(), z.array(integersSchema)),
  /** Whether each model tolerates int8, keyed by the hash of its weights. */
  bearsInt8: z.record(z.string(), z.boolean()).optional(),
});

const fileIn = (folder: string): string => join(folder, '.arithmetic.json');

function ranked(probe: IntegerProbe): Integers[] {
  const ratioOf = (integers: Integers): number => {
    const found = probe[integers];
    return found !== undefined && found.distance < tolerances[integers] ? found.ratio : Infinity;
  };
  const order: Integers[] =
    ratioOf('int8') < maxTimeRatioToInt16 * ratioOf('int16') ? ['int8', 'int16'] : ['int16', 'int8'];
  return order.filter((integers) => ratioOf(integers) < maxTimeRatio);
}

/**
 * Returns the cached ranking for this V8 version, or null if the probe has yet to run. If no integer arithmetic was faster under some other
 * V8 version, the CPU is assumed to be the cause, and that empty ranking is reused.
 */
function cachedRanking(known: z.output<typeof cacheSchema> | null): readonly Integers[] | null {
  const faster = known?.faster ?? {};
  return faster[process.versions.v8] ?? Object.values(faster).find(({ length }) => length === 0) ?? null;
}

export async function areIntegersTried(folder: string): Promise<boolean> {
  return cachedRanking(await readProbeCache(fileIn(folder), cacheSchema)) !== null;
}

/**
 * Returns the integer arithmetics that are faster than float32, best first. The result is read from the cache in `folder`, or measured and
 * stored there. Tests can replace the measurement with `probe`.
 */
export async function fasterIntegers(
  folder: string,
  probe: typeof probeIntegers = probeIntegers,
): Promise<readonly Integers[]> {
  const here = cachedRanking(await readProbeCache(fileIn(folder), cacheSchema));
  if (here !== null) return here;
  const found = await probe().catch(() => null);
  // Processes that start at the same time disturb each other's timings and may get different results. The first stored result wins.
  const known = await readProbeCache(fileIn(folder), cacheSchema);
  const meanwhile = cachedRanking(known);
  if (meanwhile !== null) return meanwhile;
  // A failed probe is not cached, because the cause may be temporary.
  if (found === null) return [];
  const faster = ranked(found);
  await writeProbeCache(fileIn(folder), { ...known, faster: { ...known?.faster, [process.versions.v8]: faster } });
  return faster;
}

/**
 * Returns whether a model tolerates int8 rounding. The result is cached in the same file as this computer's ranking.
 * @param moved Measures how far rounding shifts the model's outputs for some texts, relative to the distance between those outputs.
 */
export async function toleratesInt8(
  folder: string,
  modelSha256: string,
  moved: () => Promise<number>,
): Promise<boolean> {
  const known = await readProbeCache(fileIn(folder), cacheSchema);
  const ofModel = known?.bearsInt8?.[modelSha256];
  if (ofModel !== undefined) return ofModel;
  const bears = (await moved()) < maxRoundingShift;
  await writeProbeCache(fileIn(folder), { ...known, bearsInt8: { ...known?.bearsInt8, [modelSha256]: bears } });
  return bears;
}
