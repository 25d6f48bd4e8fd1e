// Runs all checks of a hospital's computer, in the order in which they are listed. It reads no datasets and leaves the computer unchanged.
// If a server was named, it sends it one GET /health and opens an empty WebSocket.

import type { Confinement } from '../../../common/ipc/app-records.ts';
import type { Check } from './check.ts';
import { checkConfinement } from './confinement-check.ts';
import { checkFolder, checkSecondProgram } from './folder-checks.ts';
import { checkGpu, type GpuCheckOptions } from './gpu-check.ts';
import { checkInstallation, type InstallationTests } from './installation-checks.ts';
import { checkMachine, type EngineTest } from './machine-checks.ts';
import { checkNetwork } from './network-checks.ts';

type CheckUpOptions = {
  /** The server to check. If null, the checks that need a server are reported as not checked. */
  readonly server: URL | null;
  readonly folder: string;
  /** Asks the operating system for its proxy, as the relay does. Null if the proxy comes from environment variables. */
  readonly proxyOf?: ((server: string) => Promise<string>) | null;
  readonly engine: EngineTest;
  readonly gpu: GpuCheckOptions;
  readonly installation: InstallationTests;
  /** Returns the result of a process's attempt to confine itself. */
  readonly confinement: () => Promise<Confinement>;
  readonly timeoutMs: number;
  readonly now: () => number;
};

/** Never throws. A check that throws is reported as not checked. */
export async function checkUp(options: CheckUpOptions): Promise<readonly Check[]> {
  const { server, folder, proxyOf = null, engine, installation, timeoutMs, now } = options;
  return [
    ...(await checkNetwork(server, { timeoutMs, now, proxyOf })),
    ...(await checkFolder(folder)),
    ...(await checkMachine(engine)),
    await checkGpu(options.gpu),
    ...(await checkInstallation(installation)),
    await checkConfinement(options.confinement),
    await checkSecondProgram(folder),
  ];
}
