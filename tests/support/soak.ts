import { createRandom } from '../../src-enclave/common/base/random.ts';

/** True under `npm run soak`, in which some tests try many more cases. */
export const isSoak = process.env['CLOISTER_SOAK'] === '1';

/** Returns a seeded sample of CLOISTER_SOAK_PERCENT percent of the cases, rounded up and in their order. The default is all of them. */
export function soakSample<Case extends string | number>(cases: readonly Case[]): Case[] {
  const percent = Number(process.env['CLOISTER_SOAK_PERCENT'] ?? 100);
  if (!(percent > 0 && percent <= 100)) throw new Error('CLOISTER_SOAK_PERCENT must be above 0 and at most 100.');
  const shuffled = createRandom(1, 'soak').shuffle(cases);
  const drawn = new Set(shuffled.slice(0, Math.ceil((cases.length * percent) / 100)));
  return cases.filter((one) => drawn.has(one));
}
