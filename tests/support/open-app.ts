// The app without a window: the services of the browser shell, with real processes behind them.

import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { nodeFork } from '../../src-enclave/workflows/host/node-fork.ts';
import { createClient, createListen, type Client } from '../../src-enclave/common/ipc/contract.ts';
import { browserShell } from '../../src-main/browser-shell/browser-shell.ts';
import { appContract, type AppContract, type StudyView } from '../../src-main/contract/index.ts';
import { openAppServices } from '../../src-main/services/app-services.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { builtProgram } from './built-programs.ts';

export type OpenApp = {
  readonly api: Client<AppContract>;
  readonly home: string;
  readonly exportsFolder: string;
  readonly ticket: (path: string) => Promise<string>;
  /** Resolves to the first view, old or new, of which this holds. */
  readonly until: (holds: (view: StudyView) => boolean) => Promise<StudyView>;
  readonly dispose: () => Promise<void>;
  readonly activity: () => Promise<readonly string[]>;
};

/** The services end with the test. */
export async function openApp(home = temporaryFolder()): Promise<OpenApp> {
  const exportsFolder = join(home, 'exports');
  const shell = browserShell({
    fork: nodeFork,
    enclaveModule: builtProgram('enclave'),
    hospitalModule: builtProgram('hospital'),
    acceleratorModule: builtProgram('accelerator'),
    exportsFolder,
  });
  const services = await openAppServices({ shell, dataRoot: home });
  const dispose = async (): Promise<void> => await services.dispose();
  onTestFinished(dispose);
  const bridge = { call: services.dispatch, listen: services.listen };
  const api = createClient(appContract, bridge);
  const listen = createListen(appContract, bridge, () => {});
  return {
    api,
    home,
    exportsFolder,
    dispose,
    ticket: async (path) => (await services.issueTicket(path, false)).ticket,
    until: async (holds) =>
      await new Promise((resolve) => {
        listen('studies.changed', (view) => {
          if (holds(view)) resolve(view);
        });
        void api.studies.list().then((views) => {
          const found = views.find(holds);
          if (found !== undefined) resolve(found);
        });
      }),
    activity: async () => (await api.app.activity()).map(({ kind }) => kind),
  };
}
