// Takes the defaults of flags from an adapter: the model and the adapter's shape for `--from`, and the task and columns for `evaluate`.

import { clinicalModel } from '../../../common/options/built-in-models.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import type { WithDatasets } from './run-datasets.ts';

/** @throws Failure adapter-invalid, adapter-mismatch, model-missing. */
export async function withEarlierFlags(given: GivenFlags, storeRoot: string): Promise<GivenFlags> {
  const from = optionalText(given, 'from');
  if (from === null || given['resume'] !== undefined) return given;
  const { flagsOfAdapter } = await import('../../../workflows/runs/plan/earlier-adapter.ts');
  const earlier = await flagsOfAdapter(
    from,
    optionalText(given, 'model'),
    storeRoot,
    given['demo'] === true ? clinicalModel : null,
  );
  return { ...earlier, ...given, model: earlier['model'] };
}

/** A file is read for the adapter's task, and with the columns of its run. @throws Failure adapter-invalid. */
export async function withTrainedDataFlags(given: GivenFlags, store: WithDatasets['store']): Promise<GivenFlags> {
  const adapter = optionalText(given, 'adapter');
  if (adapter === null || given['data'] === undefined) return given;
  const { trainedDataFlags } = await import('../../../workflows/runs/evaluation/run-split.ts');
  const trained = await trainedDataFlags(adapter, given, async (dataset) =>
    (await import('../../../data/registry/dataset-access.ts')).findDataset(await store(), dataset),
  );
  return (given['task'] ?? trained['task']) === trained['task'] ? { ...trained, ...given } : given;
}
