// What changed between the versions of Electron that the code runs on, with Electron's part given as an argument.

import { EventEmitter } from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import { refuseClientCertificates } from '../../../src-main/electron/client-certificates.ts';
import { fileDialogs } from '../../../src-main/electron/file-dialogs.ts';
import { systemSecrets, type SafeStorage } from '../../../src-main/electron/system-keystore.ts';

const encrypt = (mark: string, text: string): Buffer => Buffer.from(`${mark}${text.toUpperCase()}`);
const decrypt = (bytes: Buffer): string => bytes.toString('utf8').slice(3).toLowerCase();

/** Electron 33 has the first half, 45 has both, 46 has the second. */
const atOnce = (mark: string): SafeStorage => ({
  isEncryptionAvailable: () => true,
  encryptString: (text) => encrypt(mark, text),
  decryptString: decrypt,
});
const later = (mark: string): SafeStorage => ({
  isAsyncEncryptionAvailable: async () => true,
  encryptStringAsync: async (text) => encrypt(mark, text),
  decryptStringAsync: async (bytes) => ({ result: decrypt(bytes) }),
});

describe('the system’s keystore', () => {
  it.each([
    ['Electron 33', atOnce('v11')],
    ['Electron 45', { ...atOnce('v11'), ...later('v11') }],
    ['Electron 46', later('v11')],
  ])('of %s decrypts secrets that either the synchronous or the asynchronous API encrypted', async (_name, storage) => {
    const secrets = systemSecrets(storage, 'linux');
    expect(await secrets.isEncrypted()).toBe(true);
    for (const other of [atOnce('v11'), later('v11')]) {
      const kept = await systemSecrets(other, 'linux').protect('hf_token');
      expect(Buffer.from(kept).toString('latin1')).not.toContain('hf_token');
      expect(await secrets.reveal(kept)).toBe('hf_token');
    }
  });

  it.each([atOnce('v10'), later('v10')])(
    'does not count as encryption on Linux if it uses the hard-coded fallback key',
    async (storage) => {
      const secrets = systemSecrets(storage, 'linux');
      expect(await secrets.isEncrypted()).toBe(false);
      expect(await secrets.reveal(await secrets.protect('hf_token'))).toBe('hf_token');
      expect(await systemSecrets(storage, 'darwin').isEncrypted()).toBe(true);
    },
  );

  it('does not count as encryption if it fails or is missing', async () => {
    const broken = { ...later('v11'), encryptStringAsync: () => Promise.reject(new Error('locked')) };
    const secrets = systemSecrets(broken, 'darwin');
    expect(await secrets.isEncrypted()).toBe(false);
    expect(await secrets.reveal(await secrets.protect('hf_token'))).toBe('hf_token');
    expect(await systemSecrets({}, 'linux').isEncrypted()).toBe(false);
  });
});

it('a file dialog opens in the last folder used for its purpose, and has no default folder at first', async () => {
  const show = vi.fn(async (_options: { defaultPath?: string }) => ({
    canceled: false,
    filePaths: ['/data/ward/notes.csv'],
  }));
  const choose = fileDialogs(show);
  expect(await choose('data', { title: 'Data', properties: ['openFile'] })).toBe('/data/ward/notes.csv');
  await choose('save', { title: 'Save', properties: ['openDirectory'] });
  show.mockResolvedValueOnce({ canceled: true, filePaths: [] });
  expect(await choose('data', { title: 'Data' })).toBeNull();
  await choose('save', { title: 'Save', properties: ['openDirectory'] });
  expect(show.mock.calls.map(([options]) => options.defaultPath)).toEqual([
    undefined,
    undefined,
    '/data/ward',
    '/data/ward/notes.csv',
  ]);
});

it('a server that requests a client certificate gets none', () => {
  const app = new EventEmitter();
  refuseClientCertificates(app);
  const event = { preventDefault: vi.fn<() => void>() };
  const answer = vi.fn<(certificate?: unknown) => void>();
  app.emit('select-client-certificate', event, null, 'https://hub.example.org', [{ subjectName: 'Anna' }], answer);
  expect(event.preventDefault).toHaveBeenCalledOnce();
  expect(answer.mock.calls).toEqual([[]]);
});
