// Shielded runs of the app: the enclave asks for accelerators, main starts them, and they end with the run.

import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { EnclaveProcess, Fork } from '../../../src-enclave/workflows/host/enclave-process.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { createClient, createListen } from '../../../src-enclave/common/ipc/contract.ts';
import { browserShell, productFiles } from '../../../src-main/browser-shell/browser-shell.ts';
import { appContract, simulationChoiceSchema } from '../../../src-main/contract/index.ts';
import { openAppServices } from '../../../src-main/services/app-services.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const source = productFiles(join(import.meta.dirname, '../../../src-main/browser-shell/main.ts'));
const choice = simulationChoiceSchema.parse({
  model: 'tiny',
  method: { kind: 'shielded' },
  hospitals: 2,
  maxTokens: 16,
});

/** Services over the real enclave, with a tiny model in the store. */
async function open(acceleratorModule: string) {
  const home = temporaryFolder();
  const accelerators: EnclaveProcess[] = [];
  const fork: Fork = (options) => {
    const child = nodeFork(options);
    if (options.modulePath === acceleratorModule) accelerators.push(child);
    return child;
  };
  const shell = browserShell({ ...source, fork, acceleratorModule, exportsFolder: join(home, 'exports') });
  const services = await openAppServices({ shell, dataRoot: home });
  onTestFinished(() => services.dispose());
  const bridge = { call: services.dispatch, listen: services.listen };
  const api = createClient(appContract, bridge);
  const { ticket } = await services.issueTicket(await writeTinyModel(join(home, 'made', 'tiny')), false);
  await api.models.add({ ticket, name: null });
  await vi.waitFor(async () => expect((await api.models.list()).map(({ name }) => name)).toContain('tiny'), 30_000);
  return { api, accelerators, listen: createListen(appContract, bridge, () => {}) };
}

it('a shielded run trains with an accelerator process that ends with it', async () => {
  const { api, accelerators, listen } = await open(source.acceleratorModule);
  const steps = new Promise<void>((resolve) => {
    listen('runs.progress', ({ now }) => {
      if ((now?.step ?? 0) >= 2) resolve();
    });
  });
  const { id } = await api.runs.start(choice);
  await steps;
  expect(accelerators).toHaveLength(1);
  const ended = new Promise((resolve) => accelerators[0]?.onExit(resolve));
  await api.runs.stop({ id });
  await ended;
  expect((await api.runs.get({ id })).summary).toMatchObject({ method: 'shielded', state: 'stopped', failure: null });
});

it('a shielded run fails with accelerator-failed if its accelerator cannot be started', async () => {
  const { api } = await open('no-such-module.js');
  const { id } = await api.runs.start(choice);
  await vi.waitFor(
    async () => expect((await api.runs.get({ id })).summary.failure?.code).toBe('accelerator-failed'),
    30_000,
  );
});
