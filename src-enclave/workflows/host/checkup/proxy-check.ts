// Determines which proxy lies between this computer and a server. It reads the same `process.env` variables through the same library as the
// hospital's relay (host/relay.ts), so the check matches what will really happen. If the app asks the operating system instead, that result
// is used. Credentials in a proxy's address are used but never shown.

import { getProxyForUrl } from 'proxy-from-env';
import { readProxyAddress } from '../proxy-address.ts';
import { type Check, makeCheck, type Finding, noServerNamed, networkCheckTexts } from './check.ts';

const { texts, finding } = networkCheckTexts(
  'proxy',
  "The command line uses the environment variables HTTPS_PROXY, HTTP_PROXY, ALL_PROXY and NO_PROXY. It does not read the system's proxy settings or a PAC file.",
);

type Variable = { readonly name: string; readonly value: string };

/** Looks up a variable as the proxy library does: the lower-case name comes first, and empty values are ignored. */
function variableOf(name: string): Variable | null {
  for (const spelling of [name, name.toUpperCase()]) {
    const value = process.env[spelling];
    // Windows finds a variable under any spelling, so the lower-case name is shown only if it was set that way.
    if (value) return { name: Object.keys(process.env).includes(spelling) ? spelling : name.toUpperCase(), value };
  }
  return null;
}

export type Proxy =
  | { readonly kind: 'none' }
  | { readonly kind: 'excluded'; readonly variable: string }
  | { readonly kind: 'unusable'; readonly variable: string; readonly reason: 'address' | 'protocol' }
  | {
      readonly kind: 'used';
      readonly variable: string;
      /** The proxy's URL including credentials. Never display it; display `shown` instead. */
      readonly url: URL;
      readonly shown: string;
      /** True if the variable has no scheme, so that the library used the scheme of the server's address. */
      readonly isSchemeGuessed: boolean;
    };

export function proxyFor(server: URL): Proxy {
  const set = variableOf(`${server.protocol.slice(0, -1)}_proxy`) ?? variableOf('all_proxy');
  if (set === null) return { kind: 'none' };
  const applies = getProxyForUrl(server.href);
  if (applies === '') return { kind: 'excluded', variable: set.name };
  return readProxy(applies, set.name, !set.value.includes('://'));
}

/** @param address The proxy that the operating system reports; empty if there is none. */
export function proxyOfSystem(address: string): Proxy {
  return address === '' ? { kind: 'none' } : readProxy(address, 'system', false);
}

function readProxy(address: string, variable: string, isSchemeGuessed: boolean): Proxy {
  const read = readProxyAddress(address);
  return read.kind === 'unusable' ? { ...read, variable } : { ...read, kind: 'used', variable, isSchemeGuessed };
}

/**
 * Returns the name if its lower-case and upper-case variables differ, because other programs may then use the other value. Null otherwise.
 */
function contradiction(name: string): string | null {
  const [lower, upper] = [process.env[name], process.env[name.toUpperCase()]];
  // On Windows, both spellings refer to the same variable.
  return lower && upper && lower !== upper ? name : null;
}

const allNames = ['https_proxy', 'http_proxy', 'all_proxy', 'no_proxy'];

function withoutServer() {
  const names = allNames.flatMap((name) => variableOf(name)?.name ?? []);
  const found = names.length === 0 ? 'No proxy variable is set' : `These proxy variables are set: ${names.join(', ')}`;
  return noServerNamed(`${found}. Whether a proxy is used depends on the server`);
}

/** @param ofSystem The operating system's proxy, if it is used instead of the environment variables. */
export async function checkProxy(server: URL | null, ofSystem: Proxy | null = null): Promise<Check<'proxy'>> {
  return await makeCheck(texts, () => {
    if (server === null) return withoutServer();
    return ofSystem === null ? environmentProxyFinding(server) : systemProxyFinding(server.hostname, ofSystem);
  });
}

function systemProxyFinding(host: string, proxy: Proxy): Finding {
  if (proxy.kind === 'used') return finding('ok', 'system-used', { host, proxy: proxy.shown });
  return proxy.kind === 'unusable'
    ? finding('failed', 'system-unusable', { host })
    : finding('ok', 'system-none', { host });
}

function environmentProxyFinding(server: URL): Finding {
  const proxy = proxyFor(server);
  const host = server.hostname;
  switch (proxy.kind) {
    case 'none':
      return finding('ok', 'none', { host });
    case 'excluded':
      return finding('ok', 'excluded', {
        host,
        variable: proxy.variable,
        exceptions: variableOf('no_proxy')?.name ?? 'NO_PROXY',
      });
    case 'unusable':
      return finding('failed', proxy.reason === 'address' ? 'no-address' : 'no-http', {
        host,
        variable: proxy.variable,
      });
    case 'used':
      return usedProxyFinding(host, proxy);
  }
}

function usedProxyFinding(
  host: string,
  { shown, variable, url, isSchemeGuessed }: Extract<Proxy, { kind: 'used' }>,
): Finding {
  const args = { host, proxy: shown, variable };
  if (isSchemeGuessed && url.protocol === 'https:')
    return finding('caution', 'no-scheme', { ...args, address: `http://${url.host}` });
  const lower = allNames.map(contradiction).find((name) => name !== null);
  if (lower !== undefined) return finding('caution', 'two-spellings', { ...args, lower, upper: lower.toUpperCase() });
  const exceptions = variableOf('no_proxy');
  if (exceptions !== null && /\/\d+(?:[,\s]|$)/.test(exceptions.value))
    return finding('caution', 'ranges', { ...args, exceptions: exceptions.name });
  return finding('ok', 'used', args, {
    found: url.username !== '' && "The proxy's user name and password are not shown.",
  });
}
