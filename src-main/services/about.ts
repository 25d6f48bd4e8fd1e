// Reports on this computer, the enclave's isolation and the network routes to its study servers. Only known facts are reported as true.
// Only the check-up contacts anyone, and only those servers.

import { availableParallelism, totalmem } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { pinnedVersion, productVersion } from '../../src-enclave/common/base/assets.ts';
import { systemClock } from '../../src-enclave/common/base/clock.ts';
import { type Check, verdictOf } from '../../src-enclave/workflows/host/checkup/check.ts';
import { checkNetwork, type NetworkCheckId } from '../../src-enclave/workflows/host/checkup/network-checks.ts';
import { readServer } from '../../src-enclave/workflows/host/checkup/server-checks.ts';
import type { Confinement } from '../../src-enclave/common/ipc/app-records.ts';
import type { AppInfo, CheckLine, Isolation, Updates } from '../contract/index.ts';
import type { Shell } from './shell.ts';

export function appInfo(shell: Shell, startedAtMs: number): AppInfo {
  return {
    ...shell.info,
    versions: { ...shell.info.versions, engine: pinnedVersion('onnxruntime-node') },
    version: productVersion(),
    platform: process.platform,
    cores: availableParallelism(),
    memoryBytes: totalmem(),
    startedAtMs,
    canPrintToPdf: shell.printToPdf !== null,
  };
}

/** @param hasStudies True if this hospital has joined a study and therefore has a device key stored in a file. */
export function isolationOf(
  shell: Shell,
  processId: number | null,
  hasStudies: boolean,
  found: Confinement | null,
): Isolation {
  return {
    kind: shell.info.shell === 'electron' && found?.firewall === undefined ? 'utility-process' : 'child-process',
    processId,
    isSeparateProcess: processId !== null && processId !== process.pid,
    isSandboxed: found?.areFilesClosed === true,
    isEnvironmentScrubbed: true,
    hasNoConnectionCode: true,
    isNetworkBlockedByOs: found?.isNetworkClosed === true,
    isMemoryUndumpable: false,
    deviceKey: hasStudies ? 'software' : 'none',
    areFilesUnchanged: null,
  };
}

/** Returns the check-up line about updates, or no line if no update source is set. */
export function versionLine(updates: Updates | null): readonly CheckLine[] {
  switch (updates?.state) {
    case undefined:
    case 'off':
      return [];
    case 'newest':
      return [{ id: 'update', verdict: 'proved', args: {} }];
    case 'available':
    case 'downloading':
    case 'ready':
      return [{ id: 'update', verdict: 'caution', args: {} }];
    case 'idle':
    case 'checking':
      return [{ id: 'update', verdict: 'not-checked', args: {} }];
  }
}

/** Returns the `ws:` or `wss:` URLs of the servers that this computer’s studies still need. */
type StudyServers = () => Promise<readonly string[]>;

const responseTimeoutMs = 10_000;

/**
 * Runs the main process's part of the check-up; the enclave runs the rest. It contacts only `servers`, each with one GET /health, and never
 * throws.
 */
export async function checkupOfMain(
  shell: Pick<Shell, 'secrets' | 'proxyOf'>,
  servers: StudyServers,
  { timeoutMs, now } = { timeoutMs: responseTimeoutMs, now: systemClock.now },
): Promise<readonly CheckLine[]> {
  const options = { timeoutMs, now, proxyOf: shell.proxyOf };
  return [
    { id: 'keystore', verdict: (await shell.secrets.isEncrypted()) ? 'proved' : 'caution', args: {} },
    ...(await checkServerRoutes(servers, (server) => checkNetwork(server, options))),
  ];
}

async function checkServerRoutes(
  servers: StudyServers,
  look: (server: URL) => Promise<readonly Check<NetworkCheckId>[]>,
): Promise<readonly CheckLine[]> {
  let addresses: readonly string[];
  try {
    addresses = await servers();
  } catch {
    return notChecked('studies-unread');
  }
  if (addresses.length === 0) return notChecked('no-server');
  const urls = addresses.map(serverAt);
  // Two studies may share a server, which is checked only once.
  const distinct = new Map(urls.flatMap((url) => (url === null ? [] : [[url.origin, url] as const])));
  const found = await Promise.all([...distinct.values()].map(look));
  const lines = [...found.flat().map(lineOf), ...(urls.includes(null) ? notChecked('server-address') : [])];
  // Two servers on the same host have the same proxy, so duplicate lines are dropped.
  return lines.filter((line, index) => lines.findIndex((other) => isDeepStrictEqual(line, other)) === index);
}

function serverAt(address: string): URL | null {
  try {
    return readServer(address);
  } catch {
    return null;
  }
}

function lineOf({ id, state, reason }: Check<NetworkCheckId>): CheckLine {
  return { id, verdict: verdictOf(state), args: {}, ...reason };
}

/** Returns a "not checked" line for each check that needs a server. */
function notChecked(cause: 'no-server' | 'studies-unread' | 'server-address'): readonly CheckLine[] {
  return (['proxy', 'server', 'tls', 'clock'] as const).map((id) => ({ id, verdict: 'not-checked', cause, args: {} }));
}
