// Checks the route to a study's server: proxy, server, TLS and clock. It contacts a server only if one was named, with one GET /health and
// an empty WebSocket. The command line and the app both use it.

import type { Check } from './check.ts';
import { checkProxy, proxyFor, proxyOfSystem, type Proxy } from './proxy-check.ts';
import { checkServer } from './server-checks.ts';
import { visitServer } from './server-visit.ts';

export type NetworkCheckId = 'proxy' | 'server' | 'tls' | 'clock';
type NetworkOptions = {
  readonly timeoutMs: number;
  readonly now: () => number;
  /** Asks the operating system for its proxy, as the relay does. Null if the proxy comes from environment variables. */
  readonly proxyOf?: ((server: string) => Promise<string>) | null;
};

/**
 * Runs the network checks and never throws.
 * @param server If null, the checks are reported as not checked.
 */
export async function checkNetwork(
  server: URL | null,
  options: NetworkOptions,
): Promise<readonly Check<NetworkCheckId>[]> {
  const ofSystem = server === null ? null : await askSystem(server, options);
  const target = server === null ? null : await probeTarget(server, ofSystem ?? proxyFor(server), options);
  return [await checkProxy(server, ofSystem), ...(await checkServer(target))];
}

async function askSystem(server: URL, { proxyOf }: NetworkOptions): Promise<Proxy | null> {
  if (!proxyOf) return null;
  // As in host/hospital-host.ts, a failed lookup is treated as "no proxy".
  return proxyOfSystem(await proxyOf(server.href.replace(/^http/, 'ws')).catch(() => ''));
}

async function probeTarget(server: URL, proxy: Proxy, { timeoutMs, now }: NetworkOptions) {
  // The relay would also fail with this proxy, so a direct connection would test a route that is never used.
  if (proxy.kind === 'unusable') return { server, proxy, visit: null };
  const visit = await visitServer({ server, proxy: proxy.kind === 'used' ? proxy.url : null, timeoutMs, now });
  return { server, proxy, visit };
}
