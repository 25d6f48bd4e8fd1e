// Settings that an auditor asks about, through the app's calls, over a real enclave process.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { createClient } from '../../../src-enclave/common/ipc/contract.ts';
import { browserShell } from '../../../src-main/browser-shell/browser-shell.ts';
import { appContract } from '../../../src-main/contract/index.ts';
import { openAppServices } from '../../../src-main/services/app-services.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { builtProgram } from '../../support/built-programs.ts';

async function open() {
  const home = temporaryFolder();
  const shell = browserShell({
    fork: nodeFork,
    enclaveModule: builtProgram('short-enclave'),
    hospitalModule: '',
    acceleratorModule: '',
    exportsFolder: join(home, 'exports'),
  });
  const services = await openAppServices({ shell, dataRoot: home });
  onTestFinished(() => services.dispose());
  return { home, api: createClient(appContract, { call: services.dispatch }) };
}

it('hub settings are written to the audit log before they take effect, and the token is logged only as set or not', async () => {
  const { api, home } = await open();
  await api.settings.change({ theme: 'dark', hubMirror: 'https://models.example.org/hub/' });
  await api.settings.change({ hubMirror: 'https://models.example.org/hub/' });
  await api.settings.setHubToken({ token: 'hf_planted_0123456789' });
  const entries = await api.audit.entries({ before: null, most: 100 });
  expect(entries.flatMap(({ event }) => (event === null ? [] : [[event.action, event.object?.id, event.ids]]))).toEqual(
    [
      ['settings.changed', 'hubMirror', { before: 'huggingface.co', after: 'models.example.org:hub' }],
      ['settings.changed', 'hubToken', { before: 'none', after: 'set' }],
    ],
  );
  const saved = await api.audit.export({ isFhir: true });
  const fhir = await readFile(join(home, 'exports', saved?.fileName ?? ''), 'utf8');
  expect(fhir).toContain('models.example.org:hub');
  expect(fhir).not.toContain('planted');
  await writeFile(join(home, 'ledger', 'device-key.pem'), 'no key');
  await expect(api.settings.change({ hubMirror: 'https://other.example.org' })).rejects.toMatchObject({
    code: 'run-invalid',
  });
  expect((await api.settings.get()).settings.hubMirror).toBe('https://models.example.org/hub/');
});
