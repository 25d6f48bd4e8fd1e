#!/usr/bin/env node
// The entry point of the `cloister` program. It connects the command line to this process and exits with the command's exit code.

import { productVersion } from '../../common/base/assets.ts';
import { systemClock } from '../../common/base/clock.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import type { CliContext } from './cli-context.ts';
import { connectedCommands } from './train/connected-commands.ts';
import { processContext, runAndExit } from './own-process.ts';
import { runProgram } from './program.ts';

guardRows();
const argv = process.argv.slice(2);
const root = processContext.dataRoot;
const relayed = new Map<string, string>();
const context: CliContext = {
  ...processContext,
  commands: connectedCommands(dataFolders(root).ledger, relayed),
  confine: async (places) => {
    const { confineCommand } = await import('./confined.ts');
    for (const [address, socket] of await confineCommand(root, places)) relayed.set(address, socket);
  },
  confineRelay: async (places) => await (await import('./confined.ts')).confineRelayCommand(places),
  nowMs: systemClock.now,
  version: productVersion(),
};

await runAndExit('running cloister', argv.includes('--json'), async () => await runProgram(argv, context));
