import { createRandom } from '../../src-enclave/common/base/random.ts';

/** True under `npm run soak`, in which some tests try many more cases. */
export const isSoak = process.env['CLOISTER_SOAK'] === '1';

/** Returns CLOISTER_SOAK_PERCENT percent of a count, rounded up. The default is all of it. */
function shareOf(count: number): number {
  const percent = Number(process.env['CLOISTER_SOAK_PERCENT'] ?? 100);
  if (!(percent > 0 && percent <= 100)) throw new Error('CLOISTER_SOAK_PERCENT must be above 0 and at most 100.');
  return Math.ceil((count * percent) / 100);
}

/** Returns how many cases a test tries. A share of the soak never tries fewer than the other suites. */
export const caseCount = ({ usual, soak }: { readonly usual: number; readonly soak: number }): number =>
  isSoak ? Math.max(usual, shareOf(soak)) : usual;

/** Returns a seeded sample of the soak's share of the cases, in their order. */
export function soakSample<Case extends string | number>(cases: readonly Case[]): Case[] {
  const shuffled = createRandom(1, 'soak').shuffle(cases);
  const drawn = new Set(shuffled.slice(0, shareOf(cases.length)));
  return cases.filter((one) => drawn.has(one));
}
