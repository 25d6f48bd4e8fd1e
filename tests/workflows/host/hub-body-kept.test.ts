import { expect, it } from 'vitest';
import { createHubClient } from '../../../src-enclave/workflows/host/hub/hub-client.ts';
import { startTestHub } from '../../support/hub-server.ts';
import { collectGarbage } from '../../../src-enclave/common/base/collect-garbage.ts';

it('a response body that is read late is complete, even after garbage collection', async () => {
  const hub = await startTestHub({ 'model.safetensors': Buffer.alloc(300_000, 7) });
  const mirror = new URL(hub.url);
  const client = createHubClient({ fetch, mirror, token: null, signal: undefined, silenceMs: 60_000 });
  const subject = { repo: 'org/name', revision: 'main', page: hub.url };
  const response = await client.get(new URL('org/name/resolve/main/model.safetensors', mirror), subject);
  // What the file system does between the headers and the first read; finalizers run between turns.
  for (let turn = 0; turn < 4; turn++) {
    collectGarbage();
    await new Promise((resolve) => setImmediate(resolve));
  }
  let bytes = 0;
  for await (const chunk of response.chunks()) bytes += chunk.byteLength;
  expect(bytes).toBe(300_000);
});
