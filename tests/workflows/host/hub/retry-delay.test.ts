// What a hospital meets at a hub: one that is busy, odd names beside the files that are needed, refusals that say what to do.

import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  downloadModel,
  type DownloadedModel,
  type HubDownloadOptions,
} from '../../../../src-enclave/workflows/host/hub/download-model.ts';
import { listingEntry, startTestHub, type HubServer } from '../../../support/hub-server.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const files = { 'config.json': '{}', 'tokenizer.json': '{}', 'model.safetensors': new Uint8Array(5000) };

const download = (hub: HubServer, options: Partial<HubDownloadOptions>): Promise<DownloadedModel> =>
  downloadModel({ model: 'org/name', mirror: hub.url }, { folder: temporaryFolder(), fetch, ...options });

const failing = (code: string, message: RegExp): unknown =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });

it.each([
  ['a number of seconds', 503, { 'retry-after': '7' }, 7000],
  ['the seconds of a rate limit', 429, { ratelimit: '"resolvers";r=0;t=55' }, 55_000],
  ['nothing', 502, {}, 1000],
])('takes the retry delay from a busy hub’s response with %s', async (_name, status, headers, expected) => {
  const hub = await startTestHub(files);
  const waits: number[] = [];
  let isBusy = true;
  const busyOnce: HubDownloadOptions['fetch'] = async (url, init) => {
    if (!isBusy || !url.endsWith('model.safetensors')) return await fetch(url, init);
    isBusy = false;
    return new Response('', { status, headers });
  };
  const patience = { wait: async (ms: number) => void waits.push(ms) };
  expect((await download(hub, { fetch: busyOnce, patience })).kind).toBe('folder');
  expect(waits).toEqual([expected]);
});

it('reports a fine-grained token’s missing permission, and a proxy that requires a login', async () => {
  const hub = await startTestHub(files);
  const message = 'Please enable access to public gated repositories in your fine-grained token settings.';
  const refusing = (status: number) => async () =>
    new Response('', { status, headers: { 'x-error-message': message } });
  await expect(download(hub, { fetch: refusing(403) })).rejects.toThrow(
    failing('hub-forbidden', /does not have permission to read org\/name/),
  );
  await expect(download(hub, { fetch: refusing(407) })).rejects.toThrow(
    failing('hub-offline', /proxy requires a user name and password/),
  );
});

it('asks for a licence only if the hub says that the model is gated', async () => {
  const hub = await startTestHub(files);
  const refused = async (headers: Record<string, string>, status = 403) =>
    await download(hub, { fetch: async () => new Response('', { status, headers }) });
  await expect(refused({}, 401)).rejects.toThrow(failing('hub-forbidden', /^(?!.*licence).*a mirror does not offer/));
  await expect(refused({})).rejects.toThrow(failing('hub-forbidden', /^(?!.*licence).*A mirror may not offer/));
  await expect(refused({ 'x-error-code': 'GatedRepo' })).rejects.toThrow(failing('hub-forbidden', /its licence/));
});

it.each(['../evil', '/etc/passwd', 'a/../../b', String.raw`..\evil`, 'runs/2024-05-01T12:00:00_host'])(
  'skips the listed file %j, which no model needs',
  async (path) => {
    const listing = Object.entries({ ...files, [path]: 'x' }).map((entry) => listingEntry(...entry));
    const hub = await startTestHub(files, { listing });
    const { path: folder } = await download(hub, {});
    expect(readdirSync(folder).sort()).toEqual(Object.keys(files).sort());
  },
);
