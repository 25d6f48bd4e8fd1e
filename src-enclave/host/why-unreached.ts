// Explains why a hospital's relay could not connect and how to fix it. The messages never contain proxy credentials.

import { inWords, sentence } from '../protocol/words/sentence.ts';
import { basicLogin } from './proxy-address.ts';

export type WhyUnreached = { readonly code: 'server-unreachable' | 'proxy-login'; readonly message: string };

/** @param status The HTTP status that was returned instead of the WebSocket upgrade. */
export function explainHttpStatus(status: number, server: string): WhyUnreached {
  const { host } = new URL(server);
  return {
    code: 'server-unreachable',
    message: `Something on the way to ${host} answered ${status} instead of opening a WebSocket: a proxy or load balancer that does not pass it on (Upgrade), or another program at this address. cloister doctor --server ${server} has a text for the help desk.`,
  };
}

const whereLoginsGo =
  'In the installed app it goes into Settings › Proxy, for the command line into HTTPS_PROXY as http://NAME:PASSWORD@HOST:PORT';

/**
 * Explains a 407 response from the proxy.
 * @param schemes The authentication schemes that the proxy offers.
 */
export function explainLogin(
  server: string,
  { url, shown }: { readonly url: URL; readonly shown: string },
  schemes: readonly string[],
): WhyUnreached {
  const { host } = new URL(server);
  const isKnown = schemes.length === 0 || schemes.some((scheme) => scheme.toLowerCase() === 'basic');
  const cause = basicLogin(url) === null ? 'proxy-password' : 'proxy-password-wrong';
  const found = inWords(sentence(`networkChecks.server.failed.${cause}`, { proxy: shown, host })).replace(/\.$/, '');
  return {
    code: 'proxy-login',
    message: isKnown
      ? `${found}. Ask the help desk for a login, or to let this computer through without. ${whereLoginsGo}.`
      : `${found}, by ${schemes.join(' or ')}, which Cloister cannot do. Ask the help desk to let this computer through without, or by Basic.`,
  };
}

export const unusableProxy: WhyUnreached = {
  code: 'server-unreachable',
  message:
    'The address of the proxy that is set cannot be used. It looks like http://proxy.hospital.example:3128; in a name or password in it, write % as %25, @ as %40 and : as %3A. cloister doctor says which variable it is.',
};

const certificateCodes = new Set([
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
]);

export function explainUnreachable(error: Error, server: string, hasProxy: boolean): WhyUnreached {
  const cause = 'code' in error && typeof error.code === 'string' ? error.code : '';
  const { host } = new URL(server);
  const by = hasProxy ? ' through the proxy that is set' : '';
  if (certificateCodes.has(cause))
    return {
      code: 'server-unreachable',
      message: `The TLS certificate of ${host} is not signed by an authority that this computer knows; a proxy may open TLS. Put the hospital's root certificate into this computer's certificate store, or, for the command line, set NODE_EXTRA_CA_CERTS to its path. What Cloister sends is sealed inside either way.`,
    };
  if (cause === 'CERT_HAS_EXPIRED')
    return {
      code: 'server-unreachable',
      message: `The TLS certificate of ${host} has expired, or the clock of this computer is wrong. Check the clock, then tell the study office.`,
    };
  const what: Readonly<Record<string, string>> = {
    ECONNREFUSED: `Nothing listens at ${host}`,
    ENOTFOUND: `The name ${host} is not known`,
    EAI_AGAIN: `The name ${host} cannot be looked up`,
    ETIMEDOUT: `${host} did not answer`,
    EHOSTUNREACH: `There is no way to ${host}`,
    ENETUNREACH: 'This computer has no network',
  };
  return {
    code: 'server-unreachable',
    message: `${what[cause] ?? `${host} cannot be reached`}${by}. Check the network, the proxy and that the server runs; cloister doctor looks at each. If the study office has moved the server, give the new address with --server.`,
  };
}
