import { existsSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { knownGpu } from '../../../src-enclave/ml/engine/gpu-probe-result.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { createClient, createListen } from '../../../src-enclave/common/ipc/contract.ts';
import { browserShell } from '../../../src-main/browser-shell/browser-shell.ts';
import { appContract, type RunState } from '../../../src-main/contract/index.ts';
import { openAppServices } from '../../../src-main/services/app-services.ts';
import type { Shell } from '../../../src-main/services/shell.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { builtProgram } from '../../support/built-programs.ts';

/** Services over a real enclave process with short, made-up runs. */
async function open(change: Partial<Shell> = {}) {
  const home = temporaryFolder();
  const notified: string[] = [];
  const exportsFolder = join(home, 'exports');
  const enclaveModule = builtProgram('short-enclave');
  const shell: Shell = {
    ...browserShell({ fork: nodeFork, enclaveModule, hospitalModule: '', acceleratorModule: '', exportsFolder }),
    notify: (what) => notified.push(what),
    ...change,
  };
  const services = await openAppServices({ shell, dataRoot: home });
  onTestFinished(() => services.dispose());
  const bridge = { call: services.dispatch, listen: services.listen };
  const api = createClient(appContract, bridge);
  const listen = createListen(appContract, bridge, () => {});
  const reached = (wanted: RunState): Promise<string> =>
    new Promise((resolve) => {
      listen('runs.changed', ({ id, state }) => {
        if (state === wanted) resolve(id);
      });
    });
  const kinds = async (): Promise<readonly string[]> => (await api.app.activity()).map(({ kind }) => kind);
  return { api, services, notified, reached, kinds, exportsFolder, home };
}

describe('a run', () => {
  it('appears in the activity log, and triggers one notification without details when it finishes', async () => {
    const { api, services, notified, reached, kinds } = await open();
    const finished = reached('finished');
    const { id } = await api.runs.startSample();
    expect(services.hasActiveRun()).toBe(true);
    expect(await finished).toBe(id);
    expect(services.hasActiveRun()).toBe(false);
    expect(notified).toEqual(['run-finished']);
    expect(await kinds()).toEqual(['app-started', 'run-started', 'run-finished']);
  });

  it('starts only after the GPU has been probed', async () => {
    vi.stubEnv('CLOISTER_GPU', 'webgpu');
    vi.stubEnv('VK_DRIVER_FILES', '/drivers/one');
    const probeModule = join(temporaryFolder(), 'probe.mjs');
    await writeFile(
      probeModule,
      "process.send(process.argv.includes('webgpu') ? { kind: 'correct', seconds: 1, cpuSeconds: 2 } : {});",
    );
    const { api, home } = await open({ probeModule });
    await api.runs.startSample();
    expect(await knownGpu(join(home, 'models'))).toBe('webgpu');
  });

  it('ends without a notification while the window has focus', async () => {
    const { api, notified, reached } = await open({ isFocused: () => true });
    const finished = reached('finished');
    await api.runs.startSample();
    await finished;
    expect(notified).toEqual([]);
  });

  it('resumes after its enclave was killed, and the activity log records both', async () => {
    const { api, reached, kinds, services } = await open();
    const [running, finished] = [reached('running'), reached('finished')];
    const { id } = await api.runs.startSample();
    await running;
    process.kill((await api.enclave.status()).processId ?? 0, 'SIGKILL');
    await vi.waitFor(async () => expect((await api.enclave.status()).restarts).toBe(1), 10_000);
    expect(await finished).toBe(id);
    expect(services.hasActiveRun()).toBe(false);
    expect(await kinds()).toEqual(['app-started', 'run-started', 'enclave-stopped', 'run-resumed', 'run-finished']);
  });

  it('keeps its folder when the services shut down while it is running', async () => {
    const { api, services, reached, home } = await open();
    const running = reached('running');
    const { id } = await api.runs.startSample();
    await running;
    await services.dispose();
    expect(await readdir(join(home, 'runs'))).toContain(id);
  });
});

describe('a report', () => {
  async function finishedRun(change: Partial<Shell> = {}) {
    const opened = await open(change);
    const finished = opened.reached('finished');
    const { id } = await opened.api.runs.startSample();
    await finished;
    return { ...opened, id };
  }

  it('is printed to PDF from the same HTML as the HTML export, under an unused file name', async () => {
    const printed: string[] = [];
    const { api, id, exportsFolder } = await finishedRun({
      printToPdf: async (html, path) => {
        printed.push(html);
        await writeFile(path, '%PDF');
      },
    });
    expect((await api.app.info()).canPrintToPdf).toBe(true);
    const names = [`SIMULATED-report-${id}.pdf`, `SIMULATED-report-${id}-2.pdf`];
    for (const fileName of names)
      expect(await api.runs.exportReport({ id, format: 'pdf' })).toEqual({
        folderName: 'exports',
        fileName,
        checkedAccuracy: null,
      });
    expect((await readdir(exportsFolder)).toSorted()).toEqual(names.toSorted());
    const html = await api.runs.exportReport({ id, format: 'html' });
    expect(await readFile(join(exportsFolder, html?.fileName ?? ''), 'utf8')).toBe(printed[0]);
  });

  it('that cannot be saved is refused without naming the folder, and listed as failed', async () => {
    const { api, id, home } = await finishedRun({
      printToPdf: (_html, path) =>
        Promise.reject(Object.assign(new Error(`EACCES: permission denied, open '${path}'`), { code: 'EACCES' })),
    });
    const reply = await api.runs.exportReport({ id, format: 'pdf' }).catch((error: unknown) => error);
    expect(reply).toMatchObject({ code: 'no-permission' });
    expect(String(reply)).not.toContain(home);
    expect((await api.app.activity()).at(-1)).toMatchObject({
      kind: 'report-exported',
      object: id,
      outcome: 'failed',
      code: 'no-permission',
    });
  });

  it('is logged as cancelled if the user chooses no folder', async () => {
    const { api, id, exportsFolder } = await finishedRun({ chooseSaveFolder: async () => null });
    expect(await api.runs.exportReport({ id, format: 'html' })).toBe(null);
    expect((await api.app.activity()).at(-1)).toMatchObject({ kind: 'report-exported', outcome: 'cancelled' });
    expect(existsSync(exportsFolder)).toBe(false);
  });
});

const linesOfEnclave = ['engine', 'disk', 'memory', 'processor', 'roots', 'evidence'];
const linesOfServers = ['proxy', 'server', 'tls', 'clock'];

describe('a check-up', () => {
  it('has the checks of the enclave and of the main process, each once', async () => {
    const { api } = await open();
    const ids = (await api.app.checkup()).map(({ id }) => id).filter((id) => id !== 'tfjs-node');
    expect(ids).toEqual([...linesOfEnclave, 'isolation', 'keystore', ...linesOfServers]);
  });

  it('without an enclave says what it could not check instead of failing', async () => {
    const { api } = await open({ enclaveModule: join(import.meta.dirname, '../../support/fragile-enclave.ts') });
    // This one does not know the call and never answers it: it is ended while it is asked.
    const lines = api.app.checkup();
    await api.runs.list();
    process.kill((await api.enclave.status()).processId ?? 0, 'SIGKILL');
    expect((await lines).filter(({ verdict }) => verdict === 'not-checked').map(({ id }) => id)).toEqual([
      ...linesOfEnclave,
      'isolation',
      ...linesOfServers,
    ]);
  });
});
