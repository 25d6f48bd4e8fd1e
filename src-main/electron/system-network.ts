// Gives the main process network access through the system's proxy settings and certificate authorities.

import { net, session } from 'electron';
import { createNetRequestFetch } from '../../src-enclave/workflows/host/hub/net-request-fetch.ts';
import { chooseProxy } from '../../src-enclave/workflows/host/proxy-list.ts';
import type { ProxyLogin } from '../contract/settings.ts';
import type { Shell } from '../services/shell.ts';

/**
 * Returns a `fetch` that uses the system's network settings. It never follows redirects and sends no cookies or other ambient credentials.
 * @param loginOf Returns the stored credentials for the hospital's proxy.
 */
export function systemFetch(loginOf: () => Promise<ProxyLogin | null> = async () => null): Shell['fetch'] {
  const netFetch = createNetRequestFetch(
    (request) => net.request(request),
    async ({ host, port }) => {
      const login = await loginOf();
      return login !== null && isAt(login.proxy, host, port) ? login : null;
    },
  );
  return (input, init) =>
    netFetch(new Request(input).url, {
      headers: Object.fromEntries(new Headers(init?.headers)),
      redirect: 'manual',
      credentials: 'omit',
      cache: 'no-store',
      signal: init?.signal ?? new AbortController().signal,
    });
}

function isAt(proxy: string, host: string, port: number): boolean {
  const url = new URL(proxy);
  return url.hostname === host && Number(url.port || (url.protocol === 'https:' ? 443 : 80)) === port;
}

/** Returns the URL of the system's proxy for a server, or an empty string for a direct connection. */
export async function proxyOf(server: string): Promise<string> {
  return await chooseProxy(await session.defaultSession.resolveProxy(server.replace(/^ws/, 'http')));
}
