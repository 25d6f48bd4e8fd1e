// The study office's calls for the passphrase of its key. The main process remembers the passphrase until the app closes, but only the
// office's own processes see the key.

import { runOfficeWork } from '../../../src-enclave/workflows/host/office-host.ts';
import type { AppContract, Client } from '../../contract/index.ts';
import type { Shell } from '../shell.ts';
import { allOffices } from '../../../src-enclave/workflows/host/known-offices.ts';

export type PassphraseCalls = Pick<Client<AppContract>['office'], 'unlock' | 'protect'>;

type Surroundings = {
  readonly dataRoot: string;
  readonly shell: Pick<Shell, 'fork'>;
  readonly onOutput: (line: string) => void;
};

/** @param restart Starts the office's process again, with the passphrase that is now remembered. */
export function passphraseCalls<Office extends { readonly folder: string; passphrase: string[] }>(
  { dataRoot, shell, onOutput }: Surroundings,
  find: (id: string) => Promise<Office>,
  restart: (office: Office) => Promise<void>,
): PassphraseCalls {
  return {
    unlock: async ({ id, passphrase }) => {
      const office = await find(id);
      await runOfficeWork(
        { kind: 'check-passphrase', folder: office.folder, passphrase: [passphrase] },
        shell.fork,
        onOutput,
      );
      office.passphrase = [passphrase];
      await restart(office);
    },
    protect: async ({ id, passphrase }) => {
      const office = await find(id);
      const others = await allOffices(dataRoot);
      await runOfficeWork(
        { kind: 'protect-key', folder: office.folder, passphrase: office.passphrase, next: passphrase, others },
        shell.fork,
        onOutput,
      );
      office.passphrase = passphrase === null ? [] : [passphrase];
      await restart(office);
    },
  };
}
