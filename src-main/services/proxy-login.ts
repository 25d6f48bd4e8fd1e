// Adds the user's stored credentials to the proxy that the system settings name. They are added only for the proxy they were entered for,
// because a laptop on another network may be given a different one.

import type { ProxyLogin } from '../contract/settings.ts';
import type { Shell } from './shell.ts';

/** @param address The proxy URL from the system settings, or an empty string if there is none. */
function withLogin(address: string, login: ProxyLogin | null): string {
  const url = URL.parse(address);
  if (url === null || login === null || url.origin !== login.proxy) return address;
  url.username = encodeURIComponent(login.name);
  url.password = encodeURIComponent(login.password);
  return url.href;
}

/**
 * Wraps the shell's proxy lookup so that it adds the credentials. Returns null if proxies come from environment variables, which carry
 * their own credentials.
 */
export function proxyWithLogin(
  { proxyOf }: Pick<Shell, 'proxyOf'>,
  loginOf: () => Promise<ProxyLogin | null>,
): Shell['proxyOf'] {
  return proxyOf && (async (server) => withLogin(await proxyOf(server), await loginOf()));
}
