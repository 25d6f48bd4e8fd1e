// Saved files reach the signed-in browser as attachments, by ticket only.

import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { expect, test, vi } from 'vitest';
import { fromBufferPromise } from 'yauzl';
import { Downloads } from '../../../src-main/browser-shell/downloads.ts';
import { deliverSaved } from '../../../src-main/services/deliver-saved.ts';
import { send, startTestServer } from './test-server.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { canLinkFiles, canNameFile } from '../../support/capabilities.ts';

async function start() {
  const downloads = new Downloads(temporaryFolder());
  const server = await startTestServer({ downloads });
  const page = await server.signIn();
  const offer = (name: string): string => `/download/${downloads.offer(join(server.folder, name))}`;
  return { ...server, page, offer };
}

test('a file is sent as an attachment under its encoded name, and is then deleted', async () => {
  const { folder, page, offer } = await start();
  const name = "St. Mary's Süd;100%.html";
  writeFileSync(join(folder, name), '<p>ä</p>');
  const path = offer(name);
  expect(await page.send({ path })).toMatchObject({
    status: 200,
    text: '<p>ä</p>',
    headers: {
      'content-type': 'application/octet-stream',
      'content-length': '9',
      'content-disposition': `attachment; filename="St. Mary_s S_d_100_.html"; filename*=UTF-8''St.%20Mary%27s%20S%C3%BCd%3B100%25.html`,
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    },
  });
  await expect.poll(() => existsSync(join(folder, name))).toBe(false);
  expect((await page.send({ path })).status).toBe(404);
});

test('a file that nobody downloads is deleted after an hour, with the session, or at the next launch', async () => {
  const downloads = new Downloads(temporaryFolder());
  const saved = (name: string): string => {
    writeFileSync(join(downloads.folder, name), 'letters');
    return join(downloads.folder, name);
  };
  const [late, unwanted, left] = [saved('late.csv'), saved('unwanted.csv'), saved('left.csv')];
  const onDeleted = vi.fn<() => void>();
  vi.useFakeTimers();
  downloads.offer(late, onDeleted);
  vi.advanceTimersByTime(3_600_000);
  vi.useRealTimers();
  await expect.poll(() => existsSync(late)).toBe(false);
  expect(onDeleted).toHaveBeenCalledOnce();
  downloads.offer(unwanted);
  await downloads.clear();
  expect([unwanted, left].map((path) => existsSync(path))).toEqual([false, true]);
  await downloads.removeLeftovers();
  expect(existsSync(left)).toBe(false);
});

test.runIf(canNameFile('"\r\n'))('quotes and line breaks in a name do not reach the header', async () => {
  const { folder, page, offer } = await start();
  const name = '"a"\r\n.html';
  writeFileSync(join(folder, name), '');
  const { headers } = await page.send({ path: offer(name) });
  expect(headers['content-disposition']).toBe(`attachment; filename="_a___.html"; filename*=UTF-8''%22a%22%0D%0A.html`);
});

test('a folder is sent as one zip file with everything in it', async () => {
  const { folder, page, offer } = await start();
  const files = { 'pilot/README.md': 'Read me', 'pilot/empty': '', 'pilot/süd/weights': 'w'.repeat(300_000) };
  mkdirSync(join(folder, 'pilot', 'süd'), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const response = await page.open({ path: offer('pilot') });
  expect(response.headers['content-disposition']).toContain('filename="pilot.zip"');
  const zip = await fromBufferPromise(await buffer(response));
  const found: Record<string, string> = {};
  for await (const entry of zip.eachEntry()) found[entry.fileName] = await text(await zip.openReadStreamPromise(entry));
  expect(found).toEqual({ ...files, 'pilot/': '', 'pilot/süd/': '' });
  await expect.poll(() => existsSync(join(folder, 'pilot'))).toBe(false);
});

test('a ticket works only for the session that saved the file, and only from its own page', async () => {
  const { port, page, offer, signIn } = await start();
  const path = offer('secret.txt');
  expect((await send(port, { path })).status).toBe(401);
  expect((await page.send({ path, headers: { 'sec-fetch-site': 'cross-site' } })).status).toBe(403);
  expect((await page.send({ path, method: 'POST' })).status).toBe(405);
  const next = await signIn();
  expect((await page.send({ path })).status).toBe(401);
  expect((await next.send({ path })).status).toBe(404);
});

test('paths, deleted files and symbolic links are not served', async () => {
  const { folder, page, offer } = await start();
  const secret = join(folder, 'secret.txt');
  mkdirSync(join(folder, 'linking'));
  if (canLinkFiles) symlinkSync(secret, join(folder, 'linking', 'link'));
  writeFileSync(join(folder, 'deleted'), '');
  const offered = ['deleted', ...(canLinkFiles ? ['linking', 'linking/link'] : [])].map(offer);
  rmSync(join(folder, 'deleted'));
  for (const path of [...offered, '/download/', '/download/../secret.txt', `/download/${encodeURIComponent(secret)}`])
    expect((await page.send({ path })).status).toBe(404);
});

test('only an entry of the save folder is handed to the shell', () => {
  const deliver = vi.fn<(path: string) => string>(() => 'ticket');
  const named = (fileName: string) =>
    deliverSaved({ deliver }, 'exports', { folderName: 'exports', fileName, checkedAccuracy: null });
  for (const name of ['', '.', '..', '../vault', '/vault']) expect(() => named(name)).toThrow(TypeError);
  expect(named('report.html').download).toBe('ticket');
  expect(deliver.mock.calls).toEqual([[join('exports', 'report.html'), undefined]]);
});
