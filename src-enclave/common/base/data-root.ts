// Locates the user's data folder: $CLOISTER_HOME if it is set, otherwise the platform's folder for application data. Its subfolders are
// `models`, `runs`, `downloads` (partial downloads), `exports`, `app` (settings, activity and log), `studies`, `offices` (studies created
// in the app), `simulated-members` (the identities of simulated hospitals), `ledger` (the audit log), `pads` (where the user may put pad
// books) and `vault` (encrypted datasets and records).

import { join } from 'node:path';

export function dataRoot(
  environment: Readonly<Record<string, string | undefined>>,
  platform: string,
  homeFolder: string,
): string {
  if (environment['CLOISTER_HOME']) return environment['CLOISTER_HOME'];
  switch (platform) {
    case 'win32':
      return join(environment['LOCALAPPDATA'] || join(homeFolder, 'AppData', 'Local'), 'Cloister');
    case 'darwin':
      return join(homeFolder, 'Library', 'Application Support', 'Cloister');
    default:
      return join(environment['XDG_DATA_HOME'] || join(homeFolder, '.local', 'share'), 'cloister');
  }
}

type DataFolders = {
  readonly models: string;
  readonly runs: string;
  readonly downloads: string;
  readonly exports: string;
  readonly app: string;
  readonly studies: string;
  readonly offices: string;
  readonly simulatedMembers: string;
  readonly ledger: string;
  readonly pads: string;
  readonly vault: string;
};

export function dataFolders(root: string): DataFolders {
  return {
    models: join(root, 'models'),
    runs: join(root, 'runs'),
    downloads: join(root, 'downloads'),
    exports: join(root, 'exports'),
    app: join(root, 'app'),
    studies: join(root, 'studies'),
    offices: join(root, 'offices'),
    simulatedMembers: join(root, 'simulated-members'),
    ledger: join(root, 'ledger'),
    pads: join(root, 'pads'),
    vault: join(root, 'vault'),
  };
}
