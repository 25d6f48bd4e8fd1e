// A hook that loads a dataset's privacy account, which is the total privacy loss of all runs on it. It reloads when another run has used
// the dataset.

import { useEffect, useState } from 'react';
import type { PrivacyAccount } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';

type AccountState = { readonly account: PrivacyAccount | null; readonly setAccount: (account: PrivacyAccount) => void };

/**
 * @param dataset The dataset's name, or null to load nothing.
 * @param runs The number of runs that have used the dataset. A change triggers a reload.
 */
export function usePrivacyAccount(dataset: string | null, runs: number): AccountState {
  const [account, setAccount] = useState<PrivacyAccount | null>(null);
  useEffect(() => {
    let isShown = true;
    setAccount(null);
    if (dataset !== null)
      void attempt(api.datasets.privacy({ dataset })).then((read) => {
        if (isShown && read !== undefined) setAccount(read);
      });
    return () => {
      isShown = false;
    };
  }, [dataset, runs]);
  return { account, setAccount };
}
