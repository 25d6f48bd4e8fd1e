import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { productVersion } from '../../../src-enclave/common/base/assets.ts';
import type { Job } from '../../../src-enclave/common/ipc/app-records.ts';
import { enclaveInTest } from '../../support/enclave-in-test.ts';
import { startEnclaveProcess } from '../../support/enclave-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

/** For all that does not end it. */
const home = mkdtempSync(join(tmpdir(), 'cloister-enclave-'));
const enclave = startEnclaveProcess(home);
afterAll(async () => {
  enclave.child.kill('SIGKILL');
  await enclave.exit;
  rmSync(home, { recursive: true, force: true });
});

describe('the enclave process', () => {
  it('reports its version and process ID, and exits when its parent disconnects', async () => {
    const left = enclaveInTest(temporaryFolder());
    expect(await left.client.process.hello()).toEqual({ version: productVersion(), processId: left.child.pid });
    left.child.disconnect();
    expect(await left.exit).toEqual({ code: 0, signal: null });
    expect(left.output()).toBe('');
  });

  it('runs the system checks', async () => {
    const lines = await enclave.client.process.checkup();
    expect(lines.map(({ id }) => id).filter((id) => id !== 'tfjs-node')).toEqual([
      'engine',
      'disk',
      'memory',
      'processor',
      'roots',
      'evidence',
      'isolation',
    ]);
    expect(lines[0]).toMatchObject({ id: 'engine', verdict: 'proved' });
  });

  it('rejects a call that is unknown, invalid or too large', async () => {
    const codes = new Map<number, unknown>();
    const done = new Promise<void>((resolve) => {
      const listener = (message: { id: number; reply: { code: unknown } }): void => {
        codes.set(message.id, message.reply.code);
        if (codes.size < 3) return;
        enclave.child.off('message', listener);
        resolve();
      };
      enclave.child.on('message', listener);
    });
    for (const [id, name, input] of [
      [901, 'process.constructor', undefined],
      [902, 'runs.get', { id: '../x' }],
      [903, 'runs.get', { id: 'x'.repeat(70_000) }],
    ])
      enclave.child.send({ id, name, input });
    enclave.child.send({ strange: true });
    await done;
    expect(Object.fromEntries(codes)).toEqual({ 901: 'call-unknown', 902: 'call-invalid', 903: 'call-too-large' });
  });

  it('locks its data folder, and releases the lock when it is killed', async () => {
    const dataRoot = temporaryFolder();
    const first = enclaveInTest(dataRoot);
    await first.client.process.hello();
    const second = enclaveInTest(dataRoot);
    await expect(second.client.process.hello()).rejects.toMatchObject({ code: 'data-folder-in-use' });
    await expect(second.client.runs.list()).rejects.toMatchObject({ code: 'data-folder-in-use' });
    first.child.kill('SIGKILL');
    await first.exit;
    expect(await enclaveInTest(dataRoot).client.runs.list()).toEqual([]);
  });

  it('lists the sample from its files', async () => {
    const [sample] = await enclave.client.data.list();
    expect(sample).toMatchObject({ isSample: true, rows: 640, train: 400, validation: 64, test: 176 });
    expect(sample).toMatchObject({ columns: ['id', 'hospital', 'letter', 'thrombosis'], licence: 'Apache-2.0' });
  });
});

describe('adding a model', () => {
  const addInput = (path: string, jobId = 'job') => ({
    jobId,
    path,
    title: 'a model',
    name: null,
    isOwned: false,
    hub: null,
  });

  it('reports its progress, and lists the new model', async () => {
    const jobs: Job[] = [];
    enclave.listen('models.job', (job) => jobs.push(job));
    const path = await writeTinyModel(join(temporaryFolder(), 'tiny'));
    expect(await enclave.client.models.add(addInput(path))).toEqual({ name: 'tiny' });
    // On a busy computer it is told more than once how far the copy is.
    expect([...new Set(jobs.map(({ state }) => state))]).toEqual(['checking', 'copying', 'done']);
    expect(jobs.at(-1)).toMatchObject({ id: 'job', kind: 'add-file', model: 'tiny', failure: null });
    expect((await enclave.client.models.list()).map(({ name, isEmbedded }) => [name, isEmbedded])).toEqual([
      ['minilm-med', true],
      ['minilm-clinical', true],
      ['minilm-notes', true],
      ['tiny', false],
    ]);
    await enclave.client.models.remove({ name: 'tiny' });
    expect(await enclave.client.models.list()).toHaveLength(3);
    await expect(enclave.client.models.remove({ name: 'minilm-med' })).rejects.toMatchObject({
      code: 'option-invalid',
    });
  });

  it.each([
    ['a damaged GGUF file', 'x.gguf', 'GGUF\u0003\u0000\u0000\u0000', 'model-corrupt'],
    ['a pickle by its name', 'pytorch_model.bin', 'anything', 'model-pickled'],
    ['a pickle by its first bytes', 'model.gguf', '\u0080\u0002}q\u0000', 'model-pickled'],
    ['a zip', 'model', 'PK\u0003\u0004', 'model-pickled'],
    ['what is not there', 'none/no.gguf', null, 'model-missing'],
  ])('refuses %s, without revealing its path', async (_what, name, content, code) => {
    const secret = join(temporaryFolder(), 'a secret folder');
    mkdirSync(secret);
    const path = join(secret, name);
    if (content !== null) writeFileSync(path, content, 'latin1');
    const ended = enclave.waitFor('models.job', ({ state }) => state === 'failed');
    const refusal: unknown = await enclave.client.models.add(addInput(path)).catch((error: unknown) => error);
    expect(refusal).toMatchObject({ code });
    const { failure } = await ended;
    expect(failure?.code).toBe(code);
    for (const text of [failure?.detail, refusal instanceof Error ? refusal.message : ''])
      expect(text).not.toMatch(/secret|\/tmp/);
    expect(await enclave.client.models.list()).toHaveLength(3);
  });
});
