// Implements `npm start` and `npm run start:browser`. It rebuilds if the sources have changed, and then launches Electron or the browser
// shell with the given arguments. Electron is downloaded on first use. If it cannot be downloaded or started, this says why and starts the
// browser shell. It never turns off Electron's sandbox.

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { endWithParent } from '../../bin/launch.js';
import {
  findElectron,
  hasDisplay,
  installerEnvironment,
  noDisplay,
  whyNotDownloaded,
  whyNotStarted,
} from './electron-runtime.ts';
import { isBuildFresh } from './freshness.ts';

const rootFolder = join(import.meta.dirname, '../..');
const [shell, ...passed] = process.argv.slice(2);
const isOnDesktop = hasDisplay(process.env, process.platform);
const maxErrorLength = 16_000;
/** How long to wait for a program's last output. Its children, such as a file manager, may keep the pipe open for much longer. */
const lastOutputMs = 500;

let running: ChildProcess | null = null;
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => {
    isInterrupted = true;
    running?.kill(signal);
  });

/** Runs a program, and resolves to its exit code and the beginning of its standard error. */
async function run(program: string, args: readonly string[], { env = process.env, showsErrors = true } = {}) {
  let errors = '';
  if (isInterrupted) return { code: 1, errors };
  const child = (running = spawn(program, args, { stdio: ['inherit', 'inherit', 'pipe'], cwd: rootFolder, env }));
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    if (errors.length < maxErrorLength) errors += text;
    if (showsErrors) process.stderr.write(text);
  });
  child.on('exit', () => setTimeout(() => child.stderr.destroy(), lastOutputMs).unref());
  await once(child, 'close');
  return { code: child.exitCode ?? 1, errors };
}

/** Runs Electron's own installer, which checks the download against the hash in the pinned package. Returns why it failed, or null. */
async function download(retries = 2): Promise<string | null> {
  process.stdout.write('Downloading Electron for the first start…\n');
  const folder = join(rootFolder, 'node_modules', 'electron');
  const args = ['--import', import.meta.resolve('./watch-download.ts'), join(folder, 'install.js')];
  const { code, errors } = await run(process.execPath, args, {
    env: installerEnvironment(process.env),
    showsErrors: false,
  });
  if (code === 0) return null;
  // The next start would take a partly unpacked runtime for a complete one.
  await rm(join(folder, 'dist'), { recursive: true, force: true }).catch(() => {});
  // undici 7 asserts that its parser is not paused when a server closes the connection (lib/dispatcher/client-h1.js), which is a race.
  if (retries > 0 && errors.includes('ERR_ASSERTION')) return await download(retries - 1);
  return whyNotDownloaded(errors);
}

/** Resolves to the app's exit code, or to the reason why Electron cannot run here. */
async function runElectron(): Promise<number | string> {
  const find = () => findElectron(process.env, process.platform, rootFolder);
  const problem = find() === null ? (isOnDesktop ? await download() : noDisplay) : null;
  const electron = find();
  if (problem !== null || electron === null)
    return problem ?? 'The installed Electron is for another system. Unset npm_config_platform and run npm ci.';
  return await run(electron.program, [join(rootFolder, 'dist', 'main.cjs'), ...passed]).then(
    ({ code, errors }) => (code === 0 ? code : (whyNotStarted(errors) ?? code)),
    (error: unknown) => `Electron could not be started (${String(error)}). Run npm ci to install it again.`,
  );
}

const runBrowserShell = async (...args: readonly string[]): Promise<number> =>
  (await run(process.execPath, [join(rootFolder, 'dist', 'browser-shell.js'), ...args, ...passed])).code;

async function start(): Promise<number> {
  if (!isBuildFresh(rootFolder)) {
    const { code } = await run(process.execPath, [join(rootFolder, 'build', 'build.ts')]);
    if (code !== 0) return code;
  }
  if (shell !== 'electron') return await runBrowserShell();
  const outcome = await runElectron();
  if (typeof outcome === 'number') return outcome;
  if (isInterrupted) return 1;
  process.stderr.write(`${outcome}\nStarting the same app for your browser instead.\n`);
  return await (isOnDesktop ? runBrowserShell('--open') : runBrowserShell());
}

endWithParent();
process.exitCode = await start();
