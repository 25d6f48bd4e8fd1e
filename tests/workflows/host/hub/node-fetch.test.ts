import { expect, it } from 'vitest';
import { downloadModel } from '../../../../src-enclave/workflows/host/hub/download-model.ts';
import { nodeFetch } from '../../../../src-enclave/workflows/host/hub/node-fetch.ts';
import { startTestHub } from '../../../support/hub-server.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { setProxies, startProxy } from '../checkup/servers.ts';

const files = { 'config.json': '{}', 'tokenizer.json': '{}', 'model.safetensors': new Uint8Array(5000) };

it('goes through the proxy of the environment, with its login', async () => {
  const hub = await startTestHub(files);
  const { port, targets } = await startProxy(null, null, 'ward:se/cret');
  setProxies({ HTTP_PROXY: `http://ward:se%2Fcret@127.0.0.1:${port}` });
  const request = { model: 'org/name', mirror: hub.url };
  expect((await downloadModel(request, { folder: temporaryFolder(), fetch: nodeFetch })).kind).toBe('folder');
  expect(new Set(targets)).toEqual(new Set([hub.url, hub.storageUrl].map((url) => new URL(url).host)));
  setProxies({ HTTP_PROXY: `http://127.0.0.1:${port}` });
  await expect(downloadModel(request, { folder: temporaryFolder(), fetch: nodeFetch })).rejects.toThrow(
    /proxy requires a user name and password/,
  );
});
