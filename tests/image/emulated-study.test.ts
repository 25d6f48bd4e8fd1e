// docs/server.md, command by command: the image under QEMU's software emulation with OVMF and swtpm, on loopback. It takes about ten
// minutes of one core, and the packages that the page names.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sha256OfFile } from '../../src-enclave/base/digest.ts';
import { ownRelease } from '../../src-enclave/base/release.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../..');
const hasTools = ['qemu-system-x86_64', 'swtpm'].every((name) => spawnSync(name, ['--version']).status === 0);
const hospitals = ['ash', 'birch', 'cedar'];

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Until the first command that fails. Whatever it started ends with the test. */
async function run(script: string, cwd: string): Promise<void> {
  const PATH = `${dirname(process.execPath)}:${process.env['PATH']}:/usr/sbin`;
  const env = { ...process.env, PATH, checkout: root, CLOISTER_HOME: join(cwd, 'office') };
  const shell = spawn('bash', ['-exc', `exec > shell.log 2>&1\n${script}`], {
    cwd,
    env,
    detached: true,
    stdio: 'ignore',
  });
  onTestFinished(() => void spawnSync('kill', ['--', `-${shell.pid}`]));
  const [code] = await once(shell, 'exit');
  expect(code, readFileSync(join(cwd, 'shell.log'), 'utf8').slice(-4000)).toBe(0);
}

/** The commands that every study needs, up to step 5, and those from one mark of the page to the next. */
async function follow(from: string, to: string): Promise<{ folder: string; text: (name: string) => string }> {
  const folder = temporaryFolder();
  const page = readFileSync(join(root, 'docs/server.md'), 'utf8');
  const part = page.slice(0, page.indexOf('**6. ')) + page.slice(page.indexOf(from), page.indexOf(to));
  const commands = [...part.matchAll(/^```sh\n(.*?)^```/gms)].map(([, block]) => block).join('');
  await run(commands.replaceAll(/(?<!10\.0\.2\.100:)7443/g, String(await freePort())), folder);
  return { folder, text: (name) => readFileSync(join(folder, name), 'utf8') };
}

it.skipIf(!hasTools)('three hospitals refuse a changed image, and finish a study with the true one', async () => {
  const { folder, text } = await follow('**6. ', '## A hospital in the image');
  const image = JSON.parse(text('image/image.json'));

  expect(text('server.log')).toContain(`release ${ownRelease().digest}`);
  expect(text('server.log')).toContain(`TPM attestation key: ${text('server.key').trim()}`);
  const [genuine, changed] = ['image/cloister.img', 'changed.img'].map((name) => readFileSync(join(folder, name)));
  expect(genuine?.reduce((count, byte, at) => count + Number(byte !== changed?.[at]), 0)).toBe(1);
  expect(text('changed.log')).not.toMatch(/"hospital":/);
  expect(text('sealed.log')).toMatch(/encrypted for a different image.*\s+Shutting down/);
  for (const name of hospitals) {
    expect(text(`${name}-refuses.log`)).toMatch(/measurement-not-allowed.*This hospital sends no data/);
    expect(text(`${name}.log`)).toMatch(/no enclave is attested: tpm2.*was used in 2 of 2 rounds/s);
    const quotes = globSync(`${name}/studies/*/server-evidence/accepted.json`, { cwd: folder }).map((path) => {
      const { evidence } = JSON.parse(atob(JSON.parse(text(path)).message));
      const { pcrs } = JSON.parse(atob(evidence)).tpm_quote;
      return { 2: pcrs[2], 4: pcrs[4], 9: pcrs[9] };
    });
    expect(quotes).toEqual([image.pcrs]);
  }
  expect(JSON.parse(text('health.json')).status).toBe('finished');
  const state = readFileSync(join(folder, 'server/state.img'));
  expect(['SQLite format', 'lost+found'].filter((plain) => state.includes(plain))).toEqual([]);

  const elsewhere = join(folder, 'another checkout');
  mkdirSync(elsewhere);
  for (const name of ['assets', 'build', 'src-enclave', 'package.json', 'tsconfig.json', 'LICENSE', 'NOTICE'])
    cpSync(join(root, name), join(elsewhere, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(elsewhere, 'node_modules'));
  await run('umask 077; TZ=Asia/Tokyo npm run image -- again --packages ../image/packages', elsewhere);
  expect(await sha256OfFile(join(elsewhere, 'again/cloister.img'))).toBe(image.sha256);
});

it.skipIf(!hasTools)('a hospital in the image is admitted, and trains', async () => {
  const { folder, text } = await follow('## A hospital in the image', '## The image');
  expect(text('attested.log')).toContain('state is kept in memory only');
  expect(text('ward.log')).toMatch(/no enclave is attested: tpm2.*was used in 1 of 1 rounds/s);
  expect(existsSync(join(folder, 'elm-result/elm/adapter_model.safetensors'))).toBe(true);
});
