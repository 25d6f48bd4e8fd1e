// The study office's calls for the passphrase of its key. The main process remembers the passphrase until the app closes, but only the
// office's own processes see the key.

import { startOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import type { AppContract, Client } from '../../contract/index.ts';
import type { Shell } from '../shell.ts';

export type PassphraseCalls = Pick<Client<AppContract>['office'], 'unlock' | 'protect'>;

type Surroundings = { readonly shell: Pick<Shell, 'fork'>; readonly onOutput: (line: string) => void };

/** @param restart Starts the office's process again, with the passphrase that is now remembered. */
export function passphraseCalls<Office extends { readonly folder: string; passphrase: string[] }>(
  { shell, onOutput }: Surroundings,
  find: (id: string) => Promise<Office>,
  restart: (office: Office) => Promise<void>,
): PassphraseCalls {
  const run = async (work: Parameters<typeof startOfficeWork>[0]): Promise<void> => {
    const working = startOfficeWork(work, shell.fork, onOutput);
    await working.done.finally(() => void working.stop());
  };
  return {
    unlock: async ({ id, passphrase }) => {
      const office = await find(id);
      await run({ kind: 'check-passphrase', folder: office.folder, passphrase: [passphrase] });
      office.passphrase = [passphrase];
      await restart(office);
    },
    protect: async ({ id, passphrase }) => {
      const office = await find(id);
      await run({ kind: 'protect-key', folder: office.folder, passphrase: office.passphrase, next: passphrase });
      office.passphrase = passphrase === null ? [] : [passphrase];
      await restart(office);
    },
  };
}
