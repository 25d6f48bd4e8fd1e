// The installed app as a program without a window: `cloister --check` looks at the installation, prints one JSON object and
// ends. Exit codes: 0 nothing failed, 2 something did, 1 it could not be looked at, or a flag is wrong.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { app, utilityProcess } from 'electron';
import { Failure } from '../../src-enclave/base/failure.ts';
import { electronFork } from '../../src-enclave/host/electron-fork.ts';
import { readServer } from '../../src-enclave/host/checkup/server-checks.ts';
import { updateSourceSchema } from '../contract/settings.ts';
import { reportOnInstallation } from '../services/installation-report.ts';
import { appFork } from './app-fork.ts';
import { platformUpdater } from './platform-updater.ts';
import { guardUtilityProcesses } from './session-guard.ts';
import { proxyOf, systemFetch } from './system-network.ts';

const exitCodes = { passed: 0, broken: 1, failed: 2 } as const;

const flags = {
  check: { type: 'boolean' },
  simulation: { type: 'boolean' },
  server: { type: 'string' },
  /** Looks for new versions there: an address or a folder. */
  updates: { type: 'string' },
} as const;

/** Chromium's own switches may stand among ours. */
function readFlags(args: readonly string[]) {
  return parseArgs({ args: [...args], options: flags, strict: false, allowPositionals: true }).values;
}

export function isCheckAsked(args: readonly string[]): boolean {
  return readFlags(args).check === true;
}

/**
 * Linux ends a program of Chromium's that finds no display, soon after it began; without one it must be told so at its
 * start. Servers, and tools that roll software out, have none.
 */
function startWithoutDisplay(args: readonly string[]): number | null {
  const { DISPLAY, WAYLAND_DISPLAY } = process.env;
  const isTold = args.some((argument) => argument.startsWith('--ozone-platform'));
  if (process.platform !== 'linux' || isTold || DISPLAY || WAYLAND_DISPLAY) return null;
  return spawnSync(process.execPath, [...args, '--ozone-platform=headless'], { stdio: 'inherit' }).status ?? 1;
}

/** @throws Failure option-invalid. */
function readUpdateSource(text: string): string {
  const parsed = updateSourceSchema.safeParse(text);
  if (parsed.success && parsed.data !== '') return parsed.data;
  throw new Failure('option-invalid', '--updates must be an https address, or the full path of a folder.');
}

function write(stream: NodeJS.WriteStream, text: string): Promise<void> {
  return new Promise((resolve) => {
    stream.write(`${text}\n`, () => resolve());
  });
}

/** @param root The data folder of whoever runs it. Ends this process. */
export async function runCheck(args: readonly string[], root: string): Promise<void> {
  const status = startWithoutDisplay(args);
  if (status !== null) return app.exit(status);
  app.disableHardwareAcceleration();
  app.dock?.hide();
  // Chromium keeps something wherever it runs; a Cloister that is open has a folder of its own.
  const chromiumFolder = mkdtempSync(join(tmpdir(), 'cloister-check-'));
  for (const name of ['userData', 'sessionData'] as const) app.setPath(name, chromiumFolder);
  process.on('exit', () => rmSync(chromiumFolder, { recursive: true, force: true }));
  try {
    const { server, updates, simulation } = readFlags(args);
    const address = typeof server === 'string' ? readServer(server) : null;
    await app.whenReady();
    await guardUtilityProcesses();
    const report = await reportOnInstallation({
      shell: {
        fork: appFork(electronFork(utilityProcess)),
        enclaveModule: join(import.meta.dirname, 'enclave.js'),
        proxyOf,
        fetch: systemFetch(),
        updater: platformUpdater(() => {}),
      },
      dataRoot: root,
      server: address,
      updateSource: typeof updates === 'string' ? readUpdateSource(updates) : null,
      hasSimulation: simulation === true,
      onOutput: (line) => void write(process.stderr, line),
    });
    await write(process.stdout, JSON.stringify(report));
    app.exit(report.passed ? exitCodes.passed : exitCodes.failed);
  } catch (error) {
    const sentence = error instanceof Failure ? error.message : 'The installation could not be looked at.';
    await write(process.stderr, `error: ${sentence}`);
    app.exit(exitCodes.broken);
  }
}
