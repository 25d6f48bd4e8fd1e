// A hospital's relay to a server that terminates TLS itself, such as a Flower SuperLink. It forwards raw bytes in both directions, and
// neither this process nor the proxy can read the TLS traffic.

import { request as plainRequest } from 'node:http';
import { request as tlsRequest } from 'node:https';
import { connect, isIP, type Socket } from 'node:net';
import { asError } from '../../common/base/failure.ts';
import { knownAuthorities } from './known-authorities.ts';
import { basicLogin, readProxyAddress, schemesOf, type ProxyAddress } from './proxy-address.ts';
import { closedRelay, type Relay, type RelayListener } from './relay.ts';
import { explainLogin, explainUnreachable, unusableProxy } from './connection-errors.ts';

const openMs = 20_000;

type UsableProxy = Extract<ProxyAddress, { kind: 'usable' }>;

class ProxyLoginRequired extends Error {
  readonly schemes: readonly string[];

  constructor(schemes: readonly string[]) {
    super('the proxy requires authentication');
    this.schemes = schemes;
  }
}

/** Opens a tunnel through a proxy with the CONNECT method (RFC 9110, 9.3.6). */
async function throughProxy(proxy: UsableProxy, target: string): Promise<Socket> {
  const { hostname, port, protocol } = proxy.url;
  const isTls = protocol === 'https:';
  const login = basicLogin(proxy.url);
  return await new Promise((resolve, reject) => {
    const call = (isTls ? tlsRequest : plainRequest)({
      // Without a name of its own, TLS would check the certificate against the `host` header, which names the target.
      ...(isTls && { ...knownAuthorities(), servername: isIP(hostname) === 0 ? hostname : '' }),
      method: 'CONNECT',
      host: hostname,
      ...(port !== '' && { port: Number(port) }),
      path: target,
      timeout: openMs,
      headers: { host: target, ...(login === null ? {} : { 'proxy-authorization': login }) },
    });
    call.on('connect', ({ statusCode = 0, headersDistinct }, socket) => {
      if (statusCode === 200) return resolve(socket);
      socket.destroy();
      const schemes = schemesOf(headersDistinct['proxy-authenticate'] ?? []);
      reject(
        statusCode === 407 ? new ProxyLoginRequired(schemes) : new Error(`the proxy returned status ${statusCode}`),
      );
    });
    call.on('timeout', () => call.destroy(new Error('the proxy did not respond')));
    call.on('error', reject);
    call.end();
  });
}

async function directly(hostname: string, port: number): Promise<Socket> {
  return await new Promise((resolve, reject) => {
    const socket = connect({ host: hostname.replaceAll(/[[\]]/g, ''), port, noDelay: true });
    socket.setTimeout(openMs, () => socket.destroy(Object.assign(new Error('late'), { code: 'ETIMEDOUT' })));
    socket.once('error', reject);
    socket.once('connect', () => {
      socket.setTimeout(0);
      resolve(socket);
    });
  });
}

/**
 * @param server An https:// address, or an http:// address on this computer.
 * @param proxy The proxy, as for `openRelay`.
 */
export function openTunnel(server: string, listener: RelayListener, proxy: string): Relay {
  const through = proxy === '' ? null : readProxyAddress(proxy);
  if (through?.kind === 'unusable') return closedRelay(listener, unusableProxy);
  const { hostname, protocol, port: given } = new URL(server);
  const port = given === '' ? (protocol === 'https:' ? 443 : 80) : Number(given);
  let socket: Socket | null = null;
  let isClosed = false;
  const end = (code: string, message: string): void => {
    if (!isClosed) listener.onClose(code, message);
    isClosed = true;
  };
  const open = async (): Promise<void> => {
    const opened = await (through === null ? directly(hostname, port) : throughProxy(through, `${hostname}:${port}`));
    if (isClosed) return void opened.destroy();
    socket = opened;
    opened.on('data', (bytes) => listener.onMessage(bytes));
    opened.on('error', () => undefined);
    opened.on('close', () => end('transport-closed', 'The connection to the SuperLink was lost.'));
    listener.onOpen(null);
  };
  open().catch((error: unknown) => {
    const { code, message } =
      error instanceof ProxyLoginRequired && through !== null
        ? explainLogin(server, through, error.schemes)
        : explainUnreachable(asError(error), server, through !== null);
    end(code, message);
  });
  return {
    send: async (bytes) => {
      const { writable = false } = socket ?? {};
      if (writable) await new Promise<void>((resolve) => socket?.write(bytes, () => resolve()));
    },
    close: () => {
      socket?.destroy();
      end('transport-closed', 'The connection to the SuperLink was closed.');
    },
  };
}
