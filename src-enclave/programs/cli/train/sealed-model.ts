// Unlocks the stored data for a command that uses a model which only the study office may take.

import { isSealedAdapter } from '../../../ml/model/adapters/sealed-adapter.ts';
import { withDatasets } from './run-datasets.ts';

/** Like `withDatasets`, but the stored data is already open if `--adapter` names such a model. */
export const withModelKey: typeof withDatasets = async (asked, work, prompter) =>
  await withDatasets(
    asked,
    async (datasets) => {
      const { adapter } = asked.given;
      if (typeof adapter === 'string' && isSealedAdapter(adapter)) await datasets.store();
      return await work(datasets);
    },
    prompter,
  );
