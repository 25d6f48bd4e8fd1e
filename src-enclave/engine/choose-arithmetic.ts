// Which integers are right on this computer and faster than float32, and which models bear 8 bits. The answers are kept, so that runs of
// one computer agree.

import { join } from 'node:path';
import { z } from 'zod';
import { integersSchema, type Integers } from '../protocol/results/run-events.ts';
import { tryIntegers, type IntegerProbe } from './integer-probe.ts';
import { keepAnswer, keptAnswer } from './kept-answer.ts';

/** Less gained than this is not worth the rounding: beside float32, and for 8 bits beside 16, which round a hundred times finer. */
const [largestShare, largestShareOfInt16] = [0.9, 0.75];
/**
 * From the numbers of float32, as a share of their length. Rounding moves a product by 2 · 10⁻⁴ in 16 bits and by 1 to 2 % in 7, and the
 * probe has eight in a row. Sums that overflow are wrong by far more.
 */
const tolerances: Readonly<Record<Integers, number>> = { int16: 0.002, int8: 0.1 };
/** Of a model's texts. A little more than the built-in model's, which learns as well in 7 bits. */
const mostMoved = 0.15;

const answerSchema = z.object({
  /** By the version of V8, which compiles the kernels of int16: the app has another than the command line. */
  faster: z.record(z.string(), z.array(integersSchema)),
  /** By the hash of a model's weights. */
  bearsInt8: z.record(z.string(), z.boolean()).optional(),
});

const fileIn = (folder: string): string => join(folder, '.arithmetic.json');

function ranked(probe: IntegerProbe): Integers[] {
  const ratioOf = (integers: Integers): number => {
    const found = probe[integers];
    return found !== undefined && found.distance < tolerances[integers] ? found.ratio : Infinity;
  };
  const order: Integers[] =
    ratioOf('int8') < largestShareOfInt16 * ratioOf('int16') ? ['int8', 'int16'] : ['int16', 'int8'];
  return order.filter((integers) => ratioOf(integers) < largestShare);
}

/** Null where they are still to be tried. Where none at all were faster, that is the processor's doing and holds for every V8. */
function knownHere(known: z.output<typeof answerSchema> | null): readonly Integers[] | null {
  const faster = known?.faster ?? {};
  return faster[process.versions.v8] ?? Object.values(faster).find(({ length }) => length === 0) ?? null;
}

export async function areIntegersTried(folder: string): Promise<boolean> {
  return knownHere(await keptAnswer(fileIn(folder), answerSchema)) !== null;
}

/** The better first: from the file that a folder keeps of it, or found out and kept there. `probe` stands in for the self-test. */
export async function fasterIntegers(
  folder: string,
  probe: typeof tryIntegers = tryIntegers,
): Promise<readonly Integers[]> {
  const here = knownHere(await keptAnswer(fileIn(folder), answerSchema));
  if (here !== null) return here;
  const found = await probe().catch(() => null);
  // Programs that begin together disturb each other's times, and may find different answers: the first holds.
  const known = await keptAnswer(fileIn(folder), answerSchema);
  const meanwhile = knownHere(known);
  if (meanwhile !== null) return meanwhile;
  // What was in the way may be gone next time.
  if (found === null) return [];
  const faster = ranked(found);
  await keepAnswer(fileIn(folder), { ...known, faster: { ...known?.faster, [process.versions.v8]: faster } });
  return faster;
}

/**
 * Kept with the computer's own answer.
 * @param moved How far rounding moves what the model makes of texts, in times of how far these are apart.
 */
export async function bearsInt8(folder: string, modelSha256: string, moved: () => Promise<number>): Promise<boolean> {
  const known = await keptAnswer(fileIn(folder), answerSchema);
  const ofModel = known?.bearsInt8?.[modelSha256];
  if (ofModel !== undefined) return ofModel;
  const bears = (await moved()) < mostMoved;
  await keepAnswer(fileIn(folder), { ...known, bearsInt8: { ...known?.bearsInt8, [modelSha256]: bears } });
  return bears;
}
