// A hospital's untrusted relay. It owns the WebSocket and forwards encrypted messages between it and the enclave process. By default it
// uses the proxy from the environment variables.

import { connect } from 'node:net';
import { HttpsProxyAgent } from 'https-proxy-agent';
import { getProxyForUrl } from 'proxy-from-env';
import { WebSocket } from 'ws';
import { maxWireBytes } from '../../security/channel/records.ts';
import { knownAuthorities } from './known-authorities.ts';
import { readProxyAddress, schemesOf } from './proxy-address.ts';
import {
  explainHttpStatus,
  explainLogin,
  explainUnreachable,
  unusableProxy,
  type WhyUnreached,
} from './connection-errors.ts';

const openMs = 20_000;
/** The connection is considered lost if nothing arrives for this long. The server pings every 20 seconds. */
const silenceMs = 60_000;

export type RelayListener = {
  /** `clockSkewMs` is how far this computer's clock is ahead of the server's. It is null if the server sent no time. */
  readonly onOpen: (clockSkewMs: number | null) => void;
  readonly onMessage: (bytes: Uint8Array) => void;
  /** Called once. `code` is the server's reason for closing, or the reason why no connection was made. It is not authenticated. */
  readonly onClose: (code: string, message: string) => void;
};

export type Relay = {
  /** Resolves once the operating system has accepted the bytes or the connection has closed. */
  readonly send: (bytes: Uint8Array) => Promise<void>;
  readonly close: () => void;
};

/** Returns the proxy's address from the environment variables, or an empty string if there is none. */
export function proxyOfEnvironment(server: string): string {
  return getProxyForUrl(server.replace(/^ws/, 'http'));
}

/**
 * @param proxy The proxy's URL, with credentials if it needs them; empty to connect directly.
 * @param localSocket The local socket of a server on this computer, used instead of its address.
 */
export function openRelay(
  server: string,
  listener: RelayListener,
  proxy: string = proxyOfEnvironment(server),
  localSocket?: string,
): Relay {
  const through = proxy === '' ? null : readProxyAddress(proxy);
  if (through?.kind === 'unusable') return closedRelay(listener, unusableProxy);
  // The signal ends a pending connection to the proxy when the relay closes. Node also listens for the errors of a socket that has a
  // signal. The agent does not once the proxy has hung up, so an interrupted TLS handshake would otherwise be an uncaught error.
  const closed = new AbortController();
  const socket = new WebSocket(server, {
    maxPayload: maxWireBytes,
    perMessageDeflate: false,
    handshakeTimeout: openMs,
    followRedirects: false,
    ...(server.startsWith('wss:') ? knownAuthorities() : {}),
    ...(localSocket === undefined ? {} : { createConnection: () => connect(localSocket) }),
    ...(through === null ? {} : { agent: new HttpsProxyAgent(through.url, { signal: closed.signal }) }),
  });
  socket.binaryType = 'nodebuffer';
  let clockSkewMs: number | null = null;
  let fault: WhyUnreached | null = null;
  let silence: NodeJS.Timeout | null = null;
  const heard = (): void => {
    if (silence !== null) clearTimeout(silence);
    silence = setTimeout(() => socket.terminate(), silenceMs).unref();
  };
  socket.on('upgrade', ({ headers }) => {
    const told = Date.parse(headers.date ?? '');
    if (Number.isFinite(told)) clockSkewMs = Date.now() - told;
  });
  socket.on('open', () => {
    heard();
    listener.onOpen(clockSkewMs);
  });
  socket.on('ping', heard);
  socket.on('message', (data, isBinary) => {
    heard();
    if (isBinary && Buffer.isBuffer(data)) listener.onMessage(data);
    else socket.terminate();
  });
  socket.on('unexpected-response', (request, response) => {
    const { statusCode = 0, headersDistinct } = response;
    fault =
      statusCode === 407 && through !== null
        ? explainLogin(server, through, schemesOf(headersDistinct['proxy-authenticate'] ?? []))
        : explainHttpStatus(statusCode, server);
    request.destroy();
    socket.terminate();
  });
  socket.on('error', (error) => {
    fault ??= explainUnreachable(error, server, through !== null);
  });
  socket.on('close', (_code, reason) => {
    closed.abort();
    if (silence !== null) clearTimeout(silence);
    const told = reason.toString('utf8');
    const code = fault?.code ?? (/^[a-z][a-z-]{0,40}$/.test(told) ? told : 'transport-closed');
    const limit = /^too-many-connections (\d{1,6})$/.exec(told)?.[1];
    const lost = limit
      ? `The server has reached its limit of ${limit} connections.`
      : 'The connection to the server was lost.';
    listener.onClose(code, fault?.message ?? lost);
  });
  return {
    send: async (bytes) => {
      if (socket.readyState !== socket.OPEN) return;
      await new Promise<void>((resolve) => {
        socket.send(bytes, () => resolve());
      });
    },
    close: () => {
      socket.close(1000);
      setTimeout(() => socket.terminate(), 2000).unref();
    },
  };
}

/** Returns a relay that never opens and reports the given reason. */
export function closedRelay({ onClose }: Pick<RelayListener, 'onClose'>, { code, message }: WhyUnreached): Relay {
  setImmediate(() => onClose(code, message));
  return { send: async () => {}, close: () => {} };
}
