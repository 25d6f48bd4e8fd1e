#!/usr/bin/env node
// The entry point of the `cloister` program. It connects the command line to this process and exits with the command's exit code.

import { availableParallelism, homedir } from 'node:os';
import { productVersion } from '../../common/base/assets.ts';
import { systemClock } from '../../common/base/clock.ts';
import { dataFolders, dataRoot } from '../../common/base/data-root.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import type { CliContext, OutputStream } from './cli-context.ts';
import { connectedCommands } from './connected-commands.ts';
import { exitCodes } from './exit-codes.ts';
import { runProgram } from './program.ts';
import { reportError } from './report-error.ts';

guardRows();
const argv = process.argv.slice(2);
const root = dataRoot(process.env, process.platform, homedir());
const relayed = new Map<string, string>();
const context: CliContext = {
  commands: connectedCommands(dataFolders(root).ledger, relayed),
  confine: async (places) => {
    const { confineCommand } = await import('./confined.ts');
    for (const [address, socket] of await confineCommand(root, places)) relayed.set(address, socket);
  },
  confineRelay: async (places) => await (await import('./confined.ts')).confineRelayCommand(places),
  stdout: process.stdout,
  stderr: process.stderr,
  environment: process.env,
  interrupts: process,
  exitNow: (exitCode) => process.exit(exitCode),
  nowMs: systemClock.now,
  cores: availableParallelism(),
  dataRoot: root,
  storeRoot: dataFolders(root).models,
  version: productVersion(),
};

process.on('uncaughtException', (error) => {
  process.exit(reportError(error, context, argv.includes('--json'), 'running cloister'));
});
// If the reader closes the pipe (`cloister … | head`), stop the run without a message.
process.stdout.on('error', () => process.exit(exitCodes.cancelled));

const exitCode = await runProgram(argv, context);
await flushed(process.stdout);
await flushed(process.stderr);
// Exit explicitly, so that workers or timers that outlive the command cannot keep the process alive.
process.exit(exitCode);

function flushed(stream: OutputStream): Promise<void> {
  return new Promise((resolve) => {
    stream.write('', () => resolve());
  });
}
