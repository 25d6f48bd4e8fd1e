// Remembers each job's hub request while the window is open, so that a retry sends the same request. The main process keeps partial
// downloads and matches them by request. This module does not depend on the DOM.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { AppContract, Client, Job } from '../../../src-main/contract/index.ts';

export type HubRequest = {
  readonly repo: string;
  readonly revision: string;
  readonly file: string | null;
  readonly name: string | null;
};

export type HubRequestsState = {
  readonly byJob: Readonly<Record<string, HubRequest>>;
  /** The request that prefills the form the next time it opens. */
  readonly draft: HubRequest | null;
};

type HubRequests = {
  readonly store: StoreApi<HubRequestsState>;
  /**
   * Starts a download and returns its job ID.
   * @throws RemoteFailure option-invalid if the request cannot name a hub model.
   */
  readonly add: (request: HubRequest) => Promise<string>;
  /** Prefills the form with a hub model. */
  readonly propose: (repo: string) => void;
  /** Prefills the form with a job's request, or with only its hub ID if the request was not made in this window. */
  readonly edit: (job: Pick<Job, 'id' | 'title'>) => void;
};

export function createHubRequests(models: Pick<Client<AppContract>['models'], 'addFromHub'>): HubRequests {
  const store = createStore<HubRequestsState>(() => ({ byJob: {}, draft: null }));
  const propose = (repo: string): void => store.setState({ draft: { repo, revision: 'main', file: null, name: null } });
  return {
    store,
    propose,
    add: async (request) => {
      const { jobId } = await models.addFromHub(request);
      store.setState(({ byJob }) => ({ byJob: { ...byJob, [jobId]: request }, draft: null }));
      return jobId;
    },
    edit: ({ id, title }) => {
      const known = store.getState().byJob[id];
      if (known === undefined) propose(title);
      else store.setState({ draft: known });
    },
  };
}
