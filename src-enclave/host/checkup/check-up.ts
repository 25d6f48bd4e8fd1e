// The check-up of a hospital's computer: all checks, in the order of the list. It reads no data, sends nothing but one GET
// /health to a server that was named, and leaves the computer as it was.

import type { Confinement } from '../../protocol/contracts/app-records.ts';
import type { Check } from './check.ts';
import { checkConfinement } from './confinement-check.ts';
import { checkFolder, checkSecondProgram } from './folder-checks.ts';
import { checkInstallation, type InstallationTests } from './installation-checks.ts';
import { checkMachine, type EngineTest } from './machine-checks.ts';
import { checkNetwork } from './network-checks.ts';

type CheckUpOptions = {
  /** Null when none was named: the checks that need one say so. */
  readonly server: URL | null;
  readonly folder: string;
  /** Asks the system for its proxy, as the relay will; null where the environment names it. */
  readonly proxyOf?: ((server: string) => Promise<string>) | null;
  readonly engine: EngineTest;
  readonly installation: InstallationTests;
  /** What a process found that tried to confine itself. */
  readonly confinement: () => Promise<Confinement>;
  readonly timeoutMs: number;
  readonly now: () => number;
};

/** Never throws: a check that breaks says that it could not be made. */
export async function checkUp(options: CheckUpOptions): Promise<readonly Check[]> {
  const { server, folder, proxyOf = null, engine, installation, timeoutMs, now } = options;
  return [
    ...(await checkNetwork(server, { timeoutMs, now, proxyOf })),
    ...(await checkFolder(folder)),
    ...(await checkMachine(engine)),
    ...(await checkInstallation(installation)),
    await checkConfinement(options.confinement),
    await checkSecondProgram(folder),
  ];
}
