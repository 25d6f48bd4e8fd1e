// With system dialogs, as in Electron, a backup lies outside the data folder, where a confined enclave reaches it only through the broker.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createClient } from '../../../src-enclave/common/ipc/contract.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { browserShell } from '../../../src-main/browser-shell/browser-shell.ts';
import { appContract } from '../../../src-main/contract/index.ts';
import { openAppServices } from '../../../src-main/services/app-services.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { labelLetters } from '../../support/partly-labelled.ts';
import { openStewardData, passphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('saves a backup on another drive, restores it from there, and keeps the data if it is incomplete', async () => {
  const home = temporaryFolder();
  const drive = temporaryFolder();
  const data = await openStewardData(home);
  await labelLetters(data, join(home, 'letters.csv'), { rows: 60, labelled: 40 });
  data.close();
  let backup = '';
  const modules = { enclaveModule: builtProgram('enclave'), hospitalModule: '', acceleratorModule: '' };
  const shell = {
    ...browserShell({ fork: nodeFork, ...modules, exportsFolder: drive }),
    chooseBackup: async () => backup,
  };
  const services = await openAppServices({ shell, dataRoot: home });
  onTestFinished(() => services.dispose());
  const api = createClient(appContract, { call: services.dispatch });
  const restore = async () =>
    await api.vault.restore({ ticket: (await api.vault.chooseBackup())?.ticket ?? '', passphrase });

  await api.vault.unlock({ passphrase });
  backup = join(drive, (await api.vault.backUp({ passphrase }))?.saved.fileName ?? '');
  await api.vault.setAside();
  expect(await api.datasets.list()).toEqual([]);
  await restore();
  rmSync(join(backup, 'registry.db'));
  await expect(restore()).rejects.toThrow(/registry\.db is missing/);
  expect(await api.datasets.verify({ dataset: 'letters' })).toMatchObject({ state: 'ready' });
});
