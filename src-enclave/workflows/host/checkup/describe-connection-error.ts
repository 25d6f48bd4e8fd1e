// Explains why a server could not be reached. Each stage (proxy, tunnel, connection, TLS, response) has its own causes and is fixed by
// different people. Proxies are shown without credentials.

import type { CheckCause } from '../../../common/ipc/app-records.ts';
import { basicLogin } from '../proxy-address.ts';
import { networkCheckTexts, type Finding } from './check.ts';
import type { Proxy } from './proxy-check.ts';
import { defaultPort, type Visit } from './server-visit.ts';

type Unreached = Extract<Visit, { kind: 'failed' }>;

const { finding } = networkCheckTexts('server');

const causes: Readonly<Record<string, CheckCause>> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'name-unknown',
  EAI_AGAIN: 'name-service',
  ETIMEDOUT: 'timeout',
  TIMEOUT: 'timeout',
  EHOSTUNREACH: 'no-route',
  ENETUNREACH: 'no-route',
};

function describeTunnelFailure(host: string, proxy: Proxy, { code, refusal }: Unreached): Finding {
  const named = { host, proxy: proxy.kind === 'used' ? proxy.shown : '' };
  if (!refusal) return finding('failed', 'proxy-strange', { ...named, code });
  const { status } = refusal;
  const args = { ...named, status };
  if (status !== 407) return finding('failed', status >= 500 ? 'proxy-failed' : 'proxy-refuses', args);
  const schemes = refusal.schemes.join(', ');
  const hasLogin = proxy.kind === 'used' && basicLogin(proxy.url) !== null;
  return hasLogin && (schemes === '' || /\bbasic\b/i.test(schemes))
    ? finding('failed', 'proxy-password-wrong', args)
    : finding('failed', 'proxy-password', args, {
        found: schemes !== '' && `The proxy offers these authentication methods: ${schemes}.`,
      });
}

export function describeUnreached(server: URL, proxy: Proxy, visit: Unreached): Finding {
  const host = `${server.hostname}:${defaultPort(server)}`;
  const { code } = visit;
  switch (visit.stage) {
    case 'proxy':
      return finding('failed', 'proxy-unreached', { host, proxy: proxy.kind === 'used' ? proxy.shown : '', code });
    case 'tunnel':
      return describeTunnelFailure(host, proxy, visit);
    case 'connect':
      return finding(
        'failed',
        causes[code] ?? 'not-reached',
        { host, code },
        {
          found: code in causes && `(${code})`,
          fix: 'If a proxy is required, set HTTPS_PROXY to its address.',
        },
      );
    case 'tls':
      return finding('failed', 'no-tls', { host, code });
    case 'answer':
      return finding('failed', 'no-answer', { host, code });
  }
}
