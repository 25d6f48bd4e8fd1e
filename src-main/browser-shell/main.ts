// The entry point of the browser shell. It starts the services and the HTTP server, prints a single-use sign-in link (and a new one
// whenever the user presses Enter), and shuts down cleanly on a signal. The token is printed only to the terminal.

import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { dataFolders, dataRoot } from '../../src-enclave/common/base/data-root.ts';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import { nodeFork } from '../../src-enclave/workflows/host/node-fork.ts';
import { openAppServices, type AppServices } from '../services/app-services.ts';
import { browserShell, productFiles } from './browser-shell.ts';
import { Downloads } from './downloads.ts';
import { openAddress } from './open-address.ts';
import { parseShellOptions, usage, type ShellOptions } from './options.ts';
import { startBrowserServer, type BrowserServer } from './server.ts';

/** The time limit for shutting down the services. Their own limit for stopping the enclave is shorter. */
const disposeMs = 20_000;
/** Signals within this interval count as one Ctrl-C, which can arrive twice: from the terminal and forwarded by a parent process. */
const samePressMs = 500;

const say = (text: string): void => void process.stdout.write(`${text}\n`);
const complain = (text: string): void => void process.stderr.write(`${text}\n`);

function sentenceOf(error: unknown, port: number): string {
  if (error instanceof Failure) return error.message;
  const code = error instanceof Error && 'code' in error ? error.code : null;
  if (code === 'EADDRINUSE')
    return `Port ${port} is in use by another program. Choose another port, or omit --port to use any free port.`;
  if (code === 'EACCES')
    return `Cloister has no permission to listen on port ${port}. Choose another port with --port.`;
  return 'Cloister could not start because part of the installation is missing or damaged. CL-APP-001';
}

/** Reports in the terminal if the data folder cannot be used. Otherwise, deletes files left over from an earlier launch. */
async function checkDataFolder(services: AppServices, server: BrowserServer): Promise<void> {
  const reply = await services.dispatch('runs.list', undefined);
  // Anything that cannot be deleted now is retried at the next launch.
  if (reply.ok) await server.removeLeftovers().catch(() => {});
  else if (reply.code === 'data-folder-in-use')
    complain(
      'The data folder is in use by another instance of Cloister. Use that instance, quit it and try again, or set CLOISTER_HOME to another folder.',
    );
  else complain(reply.detail);
}

function endOnSignals(services: AppServices, server: BrowserServer): void {
  let firstAtMs: number | null = null;
  const end = async (): Promise<void> => {
    const timer = setTimeout(() => process.exit(1), disposeMs);
    timer.unref();
    await server.close();
    await services.dispose();
    process.exit(0);
  };
  const onSignal = (): void => {
    const nowMs = performance.now();
    if (firstAtMs === null) {
      firstAtMs = nowMs;
      say('Shutting down. Running work is saved and can be resumed. Press Ctrl-C again to quit immediately.');
      end().catch(() => process.exit(1));
    } else if (nowMs - firstAtMs > samePressMs) process.exit(1);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, onSignal);
}

/** Prints a sign-in link, and a new one each time the user presses Enter. Returns the first link, which works only once. */
function printLinks(server: BrowserServer): string {
  const link = server.newLink();
  say(`Cloister: ${link}`);
  say(
    'Open this address in a browser on this computer. It works once. Press Enter for a new address, or Ctrl-C to quit.',
  );
  const lines = createInterface({ input: process.stdin });
  lines.on('line', () => say(`Cloister: ${server.newLink()}`));
  process.stdin.on('error', () => lines.close());
  return link;
}

async function start({ port, isOpening }: ShellOptions): Promise<void> {
  const root = resolve(dataRoot(process.env, process.platform, homedir()));
  const folders = dataFolders(root);
  const { rendererFolder, ...modules } = productFiles(import.meta.filename);
  const downloads = new Downloads(join(folders.exports, 'outgoing'));
  const shell = browserShell({ fork: nodeFork, ...modules, exportsFolder: folders.exports, downloads });
  const services = await openAppServices({ shell, dataRoot: root });
  const uploads = { folder: join(folders.downloads, 'uploads') };
  let server: BrowserServer;
  try {
    server = await startBrowserServer({ services, rendererFolder, uploads, downloads, port });
  } catch (error) {
    await services.dispose();
    throw error;
  }
  endOnSignals(services, server);
  const link = printLinks(server);
  if (isOpening && !(await openAddress(link, process.platform)))
    complain('Could not open a browser. Open the address above manually.');
  await checkDataFolder(services, server);
}

const parsed = parseShellOptions(process.argv.slice(2));
switch (parsed.kind) {
  case 'help':
    say(usage.trimEnd());
    break;
  case 'refused':
    complain(parsed.sentence);
    process.exitCode = 2;
    break;
  case 'start':
    start(parsed.options).catch((error: unknown) => {
      complain(sentenceOf(error, parsed.options.port));
      process.exit(1);
    });
    break;
}
