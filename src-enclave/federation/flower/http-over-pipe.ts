// An HTTP client for a process that cannot open network connections and sends its bytes through a relay instead. TLS terminates in this
// process, so with https the relay sees only ciphertext.

import { Agent, request } from 'node:http';
import { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { callbackify } from 'node:util';
import { asError, Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Transport } from '../../security/channel/transport.ts';
import type { SealedClass } from '../../common/schemas/study/hospital-events.ts';
import type { HttpResponse, Post } from './fleet-client.ts';

/** The size limit for a response. A Flower object has at most 5 MiB of content plus a header. */
const maxResponseBytes = 8 * 1024 * 1024;
const responseTimeoutMs = 60_000;

/** Wraps the relay's pipe as a socket for Node's HTTP client. The socket methods that only set options do nothing. */
class PipeSocket extends Duplex {
  readonly #pipe: Transport;
  readonly #use: () => SealedClass;

  /** @param use Returns the traffic category of the bytes that are currently being written. */
  constructor(pipe: Transport, use: () => SealedClass) {
    super();
    this.#pipe = pipe;
    this.#use = use;
    this.#receive().catch((error: unknown) => this.destroy(asError(error)));
  }

  async #receive(): Promise<void> {
    for (;;) this.push(Buffer.from(await this.#pipe.receive()));
  }

  override _read(): void {}

  override _write(bytes: Buffer, _encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    callbackify(async () => await this.#pipe.send(new Uint8Array(bytes), this.#use()))(done);
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    this.#pipe.close();
    done(error);
  }

  setTimeout(): this {
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

type HttpOptions = {
  /** The server's URL: https:// or http://, with host and port. */
  readonly server: string;
  readonly open: (server: string) => Promise<Transport>;
  /** The trusted CA certificates in PEM format. If absent, the runtime's default certificates are used. */
  readonly authorities?: readonly string[];
};

/** Creates the client. Calls run one at a time over a single connection, so that bytes are counted in the right traffic category. */
export function httpOverPipe({ server, open, authorities }: HttpOptions): {
  readonly post: Post;
  readonly close: () => void;
} {
  const { protocol, hostname, host } = new URL(server);
  let use: SealedClass = 'handshake';
  const connected = async (): Promise<Duplex> => {
    const stream = new PipeSocket(await open(server), () => use);
    if (protocol === 'http:') return stream;
    const ca = authorities === undefined ? {} : { ca: [...authorities] };
    return connect({
      socket: stream,
      servername: /^[\d.:[\]]+$/.test(hostname) ? '' : hostname,
      host: hostname,
      ...ca,
    });
  };
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  agent.createConnection = (_options, done) => {
    callbackify(connected)((error, stream) => done?.(error, stream));
    return undefined;
  };
  const post: Post = async (path, headers, body, what) =>
    await new Promise<HttpResponse>((resolve, reject) => {
      use = what;
      const fail = (error: Error): void => {
        reject(
          error instanceof Failure
            ? error
            : failureFor('server-unreachable', 'flowerUnreachable', { host, reason: error.message }, { cause: error }),
        );
      };
      const call = request(
        { method: 'POST', path, host: hostname, agent, headers: { ...headers, host, 'content-length': body.length } },
        (response) => {
          const parts: Buffer[] = [];
          let size = 0;
          response.on('data', (part: Buffer) => {
            size += part.length;
            if (size > maxResponseBytes) call.destroy(failureFor('message-invalid', 'flowerResponseTooLarge'));
            else parts.push(part);
          });
          response.on('end', () =>
            resolve({
              status: response.statusCode ?? 0,
              body: new Uint8Array(Buffer.concat(parts)),
              date: response.headers.date,
            }),
          );
          response.on('error', fail);
        },
      );
      const silence = setTimeout(() => call.destroy(new Error('the request timed out')), responseTimeoutMs);
      call.on('error', fail);
      call.on('close', () => clearTimeout(silence));
      call.end(body);
    });
  return { post, close: () => agent.destroy() };
}
