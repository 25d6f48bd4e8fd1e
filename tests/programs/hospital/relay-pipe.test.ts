// What a hospital's process holds of what its relay brings.

import { expect, it } from 'vitest';
import { RelayPort } from '../../../src-enclave/programs/hospital/relay-pipe.ts';
import type { FromEnclave } from '../../../src-enclave/common/schemas/study/hospital-events.ts';

it.each(['constructor', 'to-string', 'valueOf'])(
  'treats the close code %s as unknown, and reports a closed connection',
  async (code) => {
    let tell: (message: unknown) => void = () => undefined;
    const port = new RelayPort({ post: () => undefined, onMessage: (listener) => (tell = listener) });
    const connecting = port.connect('ws://memory:1', new AbortController().signal);
    tell({ kind: 'closed', link: 0, code, message: 'Gone.' });
    await expect(connecting).rejects.toMatchObject({ code: 'transport-closed' });
  },
);

it('disconnects from a server that sends more than 1 GiB of unread data', async () => {
  const posted: FromEnclave[] = [];
  let tell: (message: unknown) => void = () => undefined;
  const port = new RelayPort({ post: (message) => posted.push(message), onMessage: (listener) => (tell = listener) });
  const connecting = port.connect('ws://memory:1', new AbortController().signal);
  tell({ kind: 'opened', link: 0, clockSkewMs: null });
  await connecting;
  const bytes = new Uint8Array(1 << 20);
  for (let count = 0; count < 1024; count++) tell({ kind: 'arrived', link: 0, bytes });
  expect(posted.map(({ kind }) => kind)).toEqual(['connect']);
  tell({ kind: 'arrived', link: 0, bytes });
  expect(posted.map(({ kind }) => kind)).toEqual(['connect', 'close']);
});

it('gets the machine’s attestation evidence from the relay, and fails if there is none', async () => {
  let tell: (message: unknown) => void = () => undefined;
  const port = new RelayPort({ post: () => undefined, onMessage: (listener) => (tell = listener) });
  const connecting = port.connect('ws://memory:1', new AbortController().signal);
  tell({ kind: 'opened', link: 0, clockSkewMs: null });
  const { prove } = await connecting;
  const proving = prove?.(new Uint8Array(64));
  tell({ kind: 'evidence', link: 0, bytes: Uint8Array.of(7) });
  expect(await proving).toEqual(Uint8Array.of(7));
  const failing = prove?.(new Uint8Array(64));
  tell({ kind: 'closed', link: 0, code: 'no-evidence', message: '' });
  await expect(failing).rejects.toMatchObject({ code: 'machine-refused' });
});
