// Implements `cloister --check` for the installed app: it checks the installation without opening a window, prints one JSON object and
// exits. The exit code is 0 if nothing failed, 2 if a check failed, and 1 if the checks could not run or a flag is invalid.

import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { app, utilityProcess } from 'electron';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import { electronFork } from '../../src-enclave/workflows/host/electron-fork.ts';
import { readServer } from '../../src-enclave/workflows/host/checkup/server-checks.ts';
import { updateSourceSchema } from '../contract/settings.ts';
import { reportOnInstallation } from '../services/installation-report.ts';
import { appFork } from './app-fork.ts';
import { platformUpdater } from './platform-updater.ts';
import { guardUtilityProcesses } from './session-guard.ts';
import { proxyOf, systemFetch } from './system-network.ts';
import { discardFolder } from '../../src-enclave/common/base/discard-folder.ts';

const exitCodes = { passed: 0, broken: 1, failed: 2 } as const;

const flags = {
  check: { type: 'boolean' },
  simulation: { type: 'boolean' },
  server: { type: 'string' },
  /** The URL or folder to check for updates. */
  updates: { type: 'string' },
} as const;

/** Parses the flags leniently, because Chromium's own switches may be mixed in with ours. */
function readFlags(args: readonly string[]) {
  return parseArgs({ args: [...args], options: flags, strict: false, allowPositionals: true }).values;
}

export function isCheckAsked(args: readonly string[]): boolean {
  return readFlags(args).check === true;
}

/**
 * On Linux without a display, reruns this process in headless mode and returns its exit code; otherwise returns null. Chromium exits soon
 * after starting if it finds no display, unless it was launched as headless. Servers and deployment tools have no display.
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

/**
 * Runs the checks and exits the process.
 * @param root The current user's data folder.
 */
export async function runCheck(args: readonly string[], root: string): Promise<void> {
  const status = startWithoutDisplay(args);
  if (status !== null) return app.exit(status);
  app.disableHardwareAcceleration();
  app.dock?.hide();
  // Chromium always writes a profile. A temporary folder keeps it apart from that of a running Cloister.
  const chromiumFolder = mkdtempSync(join(tmpdir(), 'cloister-check-'));
  for (const name of ['userData', 'sessionData'] as const) app.setPath(name, chromiumFolder);
  process.on('exit', () => discardFolder(chromiumFolder));
  try {
    const { server, updates, simulation } = readFlags(args);
    const address = typeof server === 'string' ? readServer(server) : null;
    await app.whenReady();
    await guardUtilityProcesses();
    const report = await reportOnInstallation({
      shell: {
        fork: appFork(electronFork(utilityProcess)),
        enclaveModule: join(import.meta.dirname, 'enclave.js'),
        probeModule: join(import.meta.dirname, 'probe.js'),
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
    const sentence = error instanceof Failure ? error.message : 'The installation could not be checked.';
    await write(process.stderr, `error: ${sentence}`);
    app.exit(exitCodes.broken);
  }
}
