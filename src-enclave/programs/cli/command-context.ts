// Builds the context of a command that has this process to itself.

import { productVersion } from '../../common/base/assets.ts';
import { systemClock } from '../../common/base/clock.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import type { CliContext } from './cli-context.ts';
import { processContext } from './own-process.ts';
import { connectedCommands } from './train/connected-commands.ts';

export function commandContext(): CliContext {
  const root = processContext.dataRoot;
  const relayed = new Map<string, string>();
  return {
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
}
