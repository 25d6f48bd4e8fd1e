// Handles `--from ADAPTER`: the model and the adapter's shape default to those of that adapter, unless the user gives other values.

import { clinicalModel } from '../../common/options/built-in-models.ts';
import type { GivenFlags } from './invocation.ts';
import { optionalText } from './read-flags.ts';

/** @throws Failure adapter-invalid, adapter-mismatch, model-missing. */
export async function withEarlierFlags(given: GivenFlags, storeRoot: string): Promise<GivenFlags> {
  const from = optionalText(given, 'from');
  if (from === null || given['resume'] !== undefined) return given;
  const { flagsOfAdapter } = await import('../../workflows/runs/plan/earlier-adapter.ts');
  const earlier = await flagsOfAdapter(
    from,
    optionalText(given, 'model'),
    storeRoot,
    given['demo'] === true ? clinicalModel : null,
  );
  return { ...earlier, ...given, model: earlier['model'] };
}
