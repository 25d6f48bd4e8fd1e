// Probes a server the way a hospital's relay would connect: CONNECT through the proxy if there is one, TLS if the address requires it, GET
// /health, and then a WebSocket on a separate connection. No local data is sent.
// The probe continues if the server's certificate is rejected, because the check needs the reason and the server's time. It therefore
// authenticates nothing and must never carry secrets.

import { randomBytes } from 'node:crypto';
import { request as requestHttp, type IncomingMessage } from 'node:http';
import { connect as connectTcp, isIP, type Socket } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { knownAuthorities } from '../known-authorities.ts';
import { basicLogin, schemesOf } from '../proxy-address.ts';
import { codeOf } from './check.ts';
import { tlsFactsOf, type TlsFacts } from './tls-facts.ts';

export type Stage = 'proxy' | 'tunnel' | 'connect' | 'tls' | 'answer';

export type Visit =
  | {
      readonly kind: 'answered';
      readonly status: number;
      readonly body: string;
      readonly date: string | null;
      /** The midpoint of the request, by this computer's clock. */
      readonly atMs: number;
      readonly tls: TlsFacts | null;
      /** The HTTP status of the WebSocket upgrade, which a study needs (101 on success). Null if it was not attempted. */
      readonly webSocket: number | null;
    }
  | {
      readonly kind: 'failed';
      readonly stage: Stage;
      /** The system's or OpenSSL's error code, or `TIMEOUT` if there was no response in time. */
      readonly code: string;
      /** The status with which the proxy refused CONNECT, and the authentication schemes that it offers. Null if it did not refuse. */
      readonly refusal: { readonly status: number; readonly schemes: readonly string[] } | null;
      readonly tls: TlsFacts | null;
    };

type VisitOptions = {
  readonly server: URL;
  readonly proxy: URL | null;
  readonly timeoutMs: number;
  readonly now: () => number;
};

const maxBodyBytes = 65_536;

export const defaultPort = (url: URL): number =>
  url.port === '' ? (url.protocol === 'https:' ? 443 : 80) : Number(url.port);
const bareHost = (url: URL): string => url.hostname.replaceAll(/^\[|\]$/g, '');

/** Probes the server. Never throws; errors are returned as a failed visit. */
export async function visitServer(options: VisitOptions): Promise<Visit> {
  const visit = new ServerProbe(options);
  const timer = setTimeout(() => visit.giveUp(), options.timeoutMs);
  try {
    return await visit.make();
  } finally {
    clearTimeout(timer);
    visit.end();
  }
}

class ServerProbe {
  readonly #options: VisitOptions;
  readonly #sockets: Socket[] = [];
  #stage: Stage = 'connect';
  #tls: TlsFacts | null = null;
  #refusal: { readonly status: number; readonly schemes: readonly string[] } | null = null;
  #isLate = false;
  #onLate: (() => void) | null = null;

  constructor(options: VisitOptions) {
    this.#options = options;
  }

  async make(): Promise<Visit> {
    const late = new Promise<never>((_resolve, reject) => {
      this.#onLate = () => reject(new Error('late'));
    });
    try {
      return await Promise.race([this.#go(), late]);
    } catch (error) {
      const code = this.#isLate ? 'TIMEOUT' : codeOf(error);
      return { kind: 'failed', stage: this.#stage, code, refusal: this.#refusal, tls: this.#tls };
    }
  }

  giveUp(): void {
    this.#isLate = true;
    this.#onLate?.();
  }

  end(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  async #reach(): Promise<Socket> {
    const { server, proxy } = this.#options;
    const socket = proxy === null ? await this.#open(server) : await this.#tunnel(proxy, server);
    if (server.protocol !== 'https:') return socket;
    this.#stage = 'tls';
    const secured = await this.#secure(socket, server, false);
    this.#tls = tlsFactsOf(secured);
    return secured;
  }

  async #go(): Promise<Visit> {
    const { server, now } = this.#options;
    const socket = await this.#reach();
    this.#stage = 'answer';
    const sentAtMs = now();
    const response = await this.#get(socket, server);
    const atMs = (sentAtMs + now()) / 2;
    const body = await bodyOf(response);
    const { statusCode = 0, headers } = response;
    const webSocket = statusCode === 200 ? await this.#upgrade(await this.#reach(), server) : null;
    return { kind: 'answered', status: statusCode, body, date: headers.date ?? null, atMs, tls: this.#tls, webSocket };
  }

  /** Tracks a socket for clean-up and ignores its errors here. The code that uses the socket handles them. */
  #keep<Kind extends Socket>(socket: Kind): Kind {
    this.#sockets.push(socket);
    return socket.on('error', () => undefined);
  }

  #open(url: URL): Promise<Socket> {
    return new Promise((resolve, reject) => {
      const socket = this.#keep(connectTcp({ host: bareHost(url), port: defaultPort(url) }));
      socket.once('connect', () => resolve(socket)).once('error', reject);
    });
  }

  #secure(socket: Socket, url: URL, isChecked: boolean): Promise<TLSSocket> {
    return new Promise((resolve, reject) => {
      const host = bareHost(url);
      const name = isIP(host) === 0 ? { servername: host } : {};
      const secured = this.#keep(
        connectTls({ socket, host, ...name, ...knownAuthorities(), rejectUnauthorized: isChecked }),
      );
      secured.once('secureConnect', () => resolve(secured)).once('error', reject);
      secured.once('close', () => reject(Object.assign(new Error('closed'), { code: 'ECONNRESET' })));
    });
  }

  async #tunnel(proxy: URL, server: URL): Promise<Socket> {
    this.#stage = 'proxy';
    const opened = await this.#open(proxy);
    const socket = proxy.protocol === 'https:' ? await this.#secure(opened, proxy, true) : opened;
    this.#stage = 'tunnel';
    const target = `${server.hostname}:${defaultPort(server)}`;
    const login = basicLogin(proxy);
    return await new Promise((resolve, reject) => {
      const request = requestHttp({
        createConnection: () => socket,
        method: 'CONNECT',
        path: target,
        headers: { host: target, ...(login === null ? {} : { 'proxy-authorization': login }) },
      });
      request.once('error', reject);
      request.once('connect', (response, tunnel: Socket, head) => {
        const { statusCode: status = 0, headersDistinct } = response;
        if (status !== 200) {
          this.#refusal = { status, schemes: schemesOf(headersDistinct['proxy-authenticate'] ?? []) };
          return reject(Object.assign(new Error('refused'), { code: `HTTP_${status}` }));
        }
        if (head.length > 0) tunnel.unshift(head);
        resolve(tunnel);
      });
      request.end();
    });
  }

  /** Opens a WebSocket as the relay does (RFC 6455, section 4.1) and returns the HTTP status. No messages are sent. */
  #upgrade(socket: Socket, server: URL): Promise<number> {
    this.#stage = 'answer';
    return new Promise((resolve, reject) => {
      const headers = {
        host: server.host,
        connection: 'Upgrade',
        upgrade: 'websocket',
        'sec-websocket-version': '13',
        'sec-websocket-key': randomBytes(16).toString('base64'),
      };
      const request = requestHttp({ createConnection: () => socket, method: 'GET', path: '/', headers });
      request.once('upgrade', ({ statusCode = 0 }) => resolve(statusCode));
      request.once('response', ({ statusCode = 0 }) => resolve(statusCode));
      request.once('error', reject).end();
    });
  }

  #get(socket: Socket, server: URL): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      const headers = { host: server.host, 'user-agent': 'cloister', 'cache-control': 'no-cache', connection: 'close' };
      const request = requestHttp({ createConnection: () => socket, method: 'GET', path: '/health', headers });
      request.once('response', resolve).once('error', reject).end();
    });
  }
}

/** Reads the beginning of the body. A longer response cannot come from a Cloister server. */
async function bodyOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > maxBodyBytes) break;
    }
  } catch {
    // The response was cut off, but the part that arrived is enough.
  }
  return Buffer.concat(chunks).toString('utf8');
}
