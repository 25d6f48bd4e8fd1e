// Opens the server's sockets: a WebSocket endpoint for hospitals, a health endpoint, and metrics on a separate port. TLS is optional, for
// networks that require it. Security does not depend on it, because the inner channel is attested and encrypted.

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { WebSocketServer, type WebSocket } from 'ws';
import { AttestationError } from '../../security/attestation/errors.ts';
import { Failure } from '../../common/base/failure.ts';
import { isLocalSocket } from '../../common/base/host-port.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { ConnectionSlots } from './connection-slots.ts';
import { createMetrics, type ServerMetrics } from './metrics.ts';
import { socketPipe } from './socket-pipe.ts';
import type { ServerLog } from './server-log.ts';
import type { ConsortiumServer } from './consortium-server.ts';
import { maxWireBytes } from '../../security/channel/records.ts';

const pingMs = 20_000;
/** The first application-defined WebSocket close code (RFC 6455, section 7.4.2). The close reason is one of our error codes. */
const refusedCode = 4000;
/** The close code "Try Again Later" in IANA's WebSocket Close Code Number Registry. */
const fullCode = 1013;

export type Address = { readonly host: string; readonly port: number };

export type ListenOptions = {
  readonly server: Pick<ConsortiumServer, 'serve' | 'trouble' | 'isFinished' | 'maxConnections' | 'facts'>;
  readonly address: Address;
  readonly metricsAddress: Address | null;
  readonly tls: { readonly cert: Buffer; readonly key: Buffer } | null;
  readonly version: string;
  readonly log: ServerLog;
};

type Listening = {
  readonly address: Address;
  readonly metricsAddress: Address | null;
  readonly metrics: ServerMetrics;
  readonly close: () => Promise<void>;
};

async function listening(server: Server, { host, port }: Address, flag: string): Promise<Address> {
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const sentence =
        error.code === 'EADDRINUSE'
          ? `Another program is listening on ${host}:${port}. Stop that program, or choose another port with ${flag}.`
          : `Cannot listen on ${host}:${port}. Choose one of this computer’s addresses with ${flag}.`;
      reject(new Failure('option-invalid', sentence, { cause: error }));
    });
    server.listen(isLocalSocket(host) ? { path: host } : { host, port }, resolve);
  });
  const bound = server.address();
  return { host, port: typeof bound === 'object' && bound !== null ? bound.port : port };
}

const codeOf = (error: unknown): string =>
  error instanceof ChannelError || error instanceof Failure
    ? error.code
    : error instanceof Error && error.name === 'TimeoutError'
      ? 'handshake-late'
      : 'internal';

/** @throws Failure option-invalid if the server cannot listen on an address. */
export async function listen(options: ListenOptions): Promise<Listening> {
  const { server, tls, version, log } = options;
  const metrics = createMetrics(() => server.facts());
  const answer = (request: IncomingMessage, response: ServerResponse): void => {
    if (request.method !== 'GET' || request.url !== '/health') return void response.writeHead(404).end();
    const { trouble, isFinished } = server;
    const status = trouble === null ? (isFinished ? 'finished' : 'serving') : 'cannot-save';
    const body = JSON.stringify({ product: 'cloister', version, status, ...(trouble && { cause: trouble.code }) });
    response.writeHead(trouble === null ? 200 : 503, { 'content-type': 'application/json' }).end(body);
  };
  const http = tls === null ? createServer(answer) : createTlsServer(tls, answer);
  const sockets = new WebSocketServer({
    server: http,
    path: '/',
    maxPayload: maxWireBytes,
    perMessageDeflate: false,
    clientTracking: true,
  });
  sockets.on('error', () => {});
  sockets.on('connection', (socket: WebSocket) => void serve(socket));

  const slots = new ConnectionSlots<WebSocket>(() => server.maxConnections);
  const turnAway = (socket: WebSocket): void => {
    const [code, { maxConnections }] = ['too-many-connections', server];
    metrics.onEnd(code);
    log('connection-refused', { code, hospital: null, limit: maxConnections });
    socket.close(fullCode, `${code} ${maxConnections}`);
  };

  const serve = async (socket: WebSocket): Promise<void> => {
    // Even a rejected socket needs an error listener, because an unhandled error would end the process.
    socket.on('error', () => {});
    const displaced = slots.open(socket);
    if (displaced === socket) return turnAway(socket);
    displaced?.terminate();
    socket.once('message', () => slots.advance(socket, 'handshaking'));
    socket.once('close', () => slots.close(socket));
    let isAlive = true;
    const ping = setInterval(() => {
      if (!isAlive) return socket.terminate();
      isAlive = false;
      socket.ping();
    }, pingMs);
    socket.on('pong', () => {
      isAlive = true;
    });
    socket.on('close', () => clearInterval(ping));
    const pipe = socketPipe(socket, metrics.onBytes);
    let hospital: string | null = null;
    try {
      await server.serve(
        pipe,
        (named) => (hospital = named),
        () => slots.advance(socket, 'admitted'),
      );
    } catch (error) {
      const code = codeOf(error);
      metrics.onEnd(code);
      const isOrdinary = code === 'transport-closed' || code === 'session-closed';
      // A failure to save is logged once, not for every hospital that is turned away because of it.
      const why = error instanceof Failure && error.cause instanceof AttestationError && { reason: error.cause.code };
      if (!isOrdinary && code !== server.trouble?.code) log('connection-refused', { code, hospital, ...why });
      if (socket.readyState === socket.OPEN) socket.close(refusedCode, code);
    }
  };

  const metricsHttp =
    options.metricsAddress === null
      ? null
      : createServer((request, response) => {
          if (request.method !== 'GET' || request.url !== '/metrics') return void response.writeHead(404).end();
          metrics.text().then(
            (text) => response.writeHead(200, { 'content-type': metrics.contentType }).end(text),
            () => response.writeHead(500).end(),
          );
        });
  const address = await listening(http, options.address, '--listen');
  const metricsAddress =
    metricsHttp === null || options.metricsAddress === null
      ? null
      : await listening(metricsHttp, options.metricsAddress, '--metrics').catch((error: unknown) => {
          http.close();
          throw error;
        });
  return {
    address,
    metricsAddress,
    metrics,
    close: async () => {
      for (const socket of sockets.clients) socket.close(1001, 'server-stopping');
      const ended = new Promise<void>((resolve) => {
        http.close(() => resolve());
      });
      setTimeout(() => {
        for (const socket of sockets.clients) socket.terminate();
        http.closeAllConnections();
      }, 1000).unref();
      metricsHttp?.close();
      metricsHttp?.closeAllConnections();
      sockets.close();
      await ended;
    },
  };
}
