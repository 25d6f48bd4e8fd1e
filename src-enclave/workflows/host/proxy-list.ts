// Chooses one entry of the list that a proxy auto-configuration (PAC) script returns. As in Chromium (net/docs/proxy.md), only a proxy that
// accepts no connection is skipped. A proxy that refuses a request has applied the hospital's rules, and is never bypassed.

import { connect } from 'node:net';

const probeMs = 5000;

async function acceptsConnection(proxy: string): Promise<boolean> {
  const url = URL.parse(proxy);
  if (url === null) return false;
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  const socket = connect({ host: url.hostname.replaceAll(/[[\]]/g, ''), port, timeout: probeMs });
  return await new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true));
    for (const failure of ['error', 'timeout']) socket.on(failure, () => resolve(false));
  }).finally(() => socket.destroy());
}

/**
 * Returns the URL of the first reachable proxy, or an empty string for a direct connection. SOCKS proxies are not used. The last entry is
 * not probed, so that the connection itself reports why it fails.
 * @param list Such as `PROXY one:3128; HTTPS two:443; DIRECT`.
 */
export async function chooseProxy(list: string): Promise<string> {
  const routes = list.split(';').flatMap((entry) => {
    const [kind, address = ''] = entry.trim().split(/\s+/);
    if (kind === 'DIRECT') return [''];
    return kind === 'PROXY' ? [`http://${address}`] : kind === 'HTTPS' ? [`https://${address}`] : [];
  });
  for (const route of routes.slice(0, -1)) if (route === '' || (await acceptsConnection(route))) return route;
  return routes.at(-1) ?? '';
}
