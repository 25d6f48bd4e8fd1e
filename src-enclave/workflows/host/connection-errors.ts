// Explains why a hospital's relay could not connect and how to fix it. The messages never contain proxy credentials.

import { renderMessage, sentence } from '../../common/i18n/sentence.ts';
import { basicLogin } from './proxy-address.ts';

export type WhyUnreached = { readonly code: 'server-unreachable' | 'proxy-login'; readonly message: string };

/** @param status The HTTP status that was returned instead of the WebSocket upgrade. */
export function explainHttpStatus(status: number, server: string): WhyUnreached {
  const { host } = new URL(server);
  return {
    code: 'server-unreachable',
    message: `The request to ${host} returned HTTP status ${status} instead of opening a WebSocket. A proxy or load balancer may be blocking WebSocket upgrades, or another program may be running at this address. Run cloister doctor --server ${server} to get a report for the help desk.`,
  };
}

const whereLoginsGo =
  'In the installed app, enter the credentials in Settings › Proxy. On the command line, set HTTPS_PROXY to http://NAME:PASSWORD@HOST:PORT';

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
  const found = renderMessage(sentence(`networkChecks.server.failed.${cause}`, { proxy: shown, host })).replace(
    /\.$/,
    '',
  );
  return {
    code: 'proxy-login',
    message: isKnown
      ? `${found}. Ask the help desk for proxy credentials, or to exempt this computer from authentication. ${whereLoginsGo}.`
      : `${found}. The proxy uses ${schemes.join(' or ')} authentication, which Cloister does not support. Ask the help desk to allow Basic authentication, or to exempt this computer.`,
  };
}

export const unusableProxy: WhyUnreached = {
  code: 'server-unreachable',
  message:
    'The configured proxy address is not valid. Use the form http://proxy.hospital.example:3128. In a user name or password, write % as %25, @ as %40 and : as %3A. Run cloister doctor to see which variable sets the address.',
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
  const by = hasProxy ? ' through the configured proxy' : '';
  if (certificateCodes.has(cause))
    return {
      code: 'server-unreachable',
      message: `The TLS certificate of ${host} is not signed by an authority that this computer trusts. A proxy may be inspecting TLS traffic. Add the hospital's root certificate to this computer's certificate store or, for the command line, set NODE_EXTRA_CA_CERTS to its path. Cloister encrypts its messages separately, so TLS inspection does not reveal their content.`,
    };
  if (cause === 'CERT_HAS_EXPIRED')
    return {
      code: 'server-unreachable',
      message: `The TLS certificate of ${host} has expired, or this computer's clock is wrong. If the clock is correct, tell the study office.`,
    };
  const what: Readonly<Record<string, string>> = {
    ECONNREFUSED: `The connection to ${host} was refused`,
    ENOTFOUND: `The host name ${host} was not found`,
    EAI_AGAIN: `The host name ${host} could not be resolved`,
    ETIMEDOUT: `${host} did not respond`,
    EHOSTUNREACH: `There is no network route to ${host}`,
    ENETUNREACH: 'The network is unreachable',
  };
  return {
    code: 'server-unreachable',
    message: `${what[cause] ?? `${host} cannot be reached`}${by}. Run cloister doctor to check the network, the proxy and the server. If the study office has moved the server, pass the new address with --server.`,
  };
}
