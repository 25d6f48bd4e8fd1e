// The browser shell's HTTP server. It serves the renderer's files, API calls, notifications, uploads and downloads, on the loopback address
// and to the signed-in session only. Every request passes the header checks (guard.ts) and authentication (session-login.ts) before it is
// routed, and responses never echo any part of a request.

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { hasCode } from '../../src-enclave/common/base/failure.ts';
import type { AppServices } from '../services/app-services.ts';
import { readStaticFile } from '../static-files.ts';
import { answer, sendJson, sendPage, type PlainPage } from './responses.ts';
import { SessionAuth } from './session-login.ts';
import type { Downloads } from './downloads.ts';
import { EventStreams, type EventStreamLimits } from './event-streams.ts';
import { pathOf, refusalOf } from './guard.ts';
import { readJson } from './read-json.ts';
import { createUploadDispatch, isUploadCall } from './upload-calls.ts';
import { Uploads, type UploadsOptions } from './uploads.ts';

/** The only address that the server listens on. */
export const loopback = '127.0.0.1';

export type BrowserServerOptions = {
  readonly services: AppServices;
  readonly rendererFolder: string;
  readonly uploads: UploadsOptions;
  /** The saved files that the page may download. Pass the same object to `browserShell`. */
  readonly downloads: Downloads;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  readonly eventStreamLimits?: EventStreamLimits;
  /** A connection that sends no request headers within this time is closed. */
  readonly headersTimeoutMs?: number;
};

export type BrowserServer = {
  readonly port: number;
  readonly origin: string;
  /** Returns a new single-use sign-in link and invalidates the previous one. */
  readonly newLink: () => string;
  /** Deletes uploads and saved files left over from earlier launches. Call it only if no other process is using the data folder. */
  readonly removeLeftovers: () => Promise<void>;
  readonly close: () => Promise<void>;
};

const idleMs = 120_000;
const callFailures = {
  400: { code: 'call-invalid', detail: 'The request body could not be read as JSON.' },
  413: { code: 'call-too-large', detail: 'The request body is too large.' },
  415: { code: 'call-invalid', detail: 'The request body must be sent as JSON.' },
} as const;

const spentPage: PlainPage = {
  title: 'This sign-in address has already been used or has been replaced',
  sentences: [
    'Each address that Cloister prints works only once.',
    'To get a new address, press Enter in the terminal where Cloister is running.',
    'If you did not use this address, someone else on this computer may have. Opening a new address ends their session.',
  ],
};
const outsidePage: PlainPage = {
  title: 'This browser is not signed in to Cloister',
  sentences: [
    'Press Enter in the terminal where Cloister is running, and open the address that it prints. The address works once.',
    'If you were signed in before, Cloister has since been restarted or opened in another browser.',
  ],
};

class BrowserRequests {
  readonly #options: BrowserServerOptions;
  readonly #port: number;
  readonly #door: SessionAuth;
  readonly #streams: EventStreams;
  readonly #uploads: Uploads;
  readonly #downloads: Downloads;
  readonly #dispatchUpload: AppServices['dispatch'];

  constructor(options: BrowserServerOptions, port: number) {
    this.#options = options;
    this.#port = port;
    this.#door = new SessionAuth(port);
    this.#streams = new EventStreams(options.services, options.eventStreamLimits);
    this.#uploads = new Uploads(options.uploads);
    this.#downloads = options.downloads;
    this.#dispatchUpload = createUploadDispatch(this.#uploads, options.services);
  }

  newToken(): string {
    return this.#door.newToken();
  }

  async removeLeftovers(): Promise<void> {
    await this.#uploads.removeLeftovers();
    await this.#downloads.removeLeftovers();
  }

  async close(): Promise<void> {
    this.#streams.close();
    await this.#uploads.close();
    await this.#downloads.clear();
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '', headers, rawHeaders } = request;
    const refusal = refusalOf({ method, url, headers, rawHeaders }, this.#port);
    if (refusal !== null) {
      sendPage(response, refusal.status, { title: 'Request refused', sentences: [refusal.sentence] });
      return;
    }
    const path = pathOf(url);
    const token = path === '/' ? new URLSearchParams(url.slice(2)).get('token') : null;
    if (token !== null) this.#enter(request, response, token);
    else if (!this.#door.isInside(headers.cookie)) refuseOutsider(response, method, path);
    else await this.#route(request, response, method, path);
  }

  /** Signs the browser in. Only a real visit redeems the token; a prefetch or link preview does not. */
  #enter({ method, headers }: IncomingMessage, response: ServerResponse, token: string): void {
    const isVisit = method === 'GET' && headers['sec-purpose'] === undefined;
    const cookie = isVisit ? this.#door.enter(token) : null;
    if (cookie === null) {
      sendPage(response, 403, spentPage);
      return;
    }
    // The open event streams and the download tickets belong to the previous session, which has just ended.
    this.#streams.endAll();
    void this.#downloads.clear();
    answer(response, 303, { location: '/', 'set-cookie': cookie });
  }

  async #route(request: IncomingMessage, response: ServerResponse, method: string, path: string): Promise<void> {
    const call = /^\/call\/([\w.-]{1,100})$/.exec(path)?.[1];
    const upload = /^\/upload\/([0-9a-f]{32})\/(\d{1,5})$/.exec(path);
    if (method === 'POST' && call !== undefined) await this.#call(request, response, call);
    else if (method === 'PUT' && upload !== null)
      await this.#receive(request, response, upload[1] ?? '', Number(upload[2]));
    else if (method === 'GET' && path.startsWith('/download/'))
      await this.#downloads.send(path.slice('/download/'.length), response);
    else if (method === 'GET' && path === '/events') {
      if (!this.#streams.open(response)) answer(response, 503, { 'retry-after': '5' });
    } else if (method === 'GET' || method === 'HEAD') {
      const isApi = path === '/events' || /^\/(call|upload|download)\//.test(path);
      if (isApi) answer(response, 405, {});
      else {
        const file = await readStaticFile(this.#options.rendererFolder, path);
        answer(response, file.status, file.headers, file.body);
      }
    } else if (method === 'POST' && path.startsWith('/call/'))
      sendJson(response, 404, { ok: false, code: 'call-unknown', detail: 'This API call does not exist.' });
    else answer(response, 405, {});
  }

  async #call(request: IncomingMessage, response: ServerResponse, name: string): Promise<void> {
    const body = await readJson(request);
    if (!body.ok) {
      sendJson(response, body.status, { ok: false, ...callFailures[body.status] });
      return;
    }
    // Some calls take a long time, so the idle timeout is disabled.
    request.socket.setTimeout(0);
    const dispatch = isUploadCall(name) ? this.#dispatchUpload : this.#options.services.dispatch;
    sendJson(response, 200, await dispatch(name, body.value));
  }

  /**
   * Receives one uploaded file. The response gives no reason for a failure, because the page may never read it; `upload.end` reports the
   * reason.
   */
  async #receive(request: IncomingMessage, response: ServerResponse, id: string, index: number): Promise<void> {
    const { 'content-type': type, 'content-length': length, 'content-encoding': encoding } = request.headers;
    if (type !== 'application/octet-stream' || encoding !== undefined) {
      answer(response, 415, {});
      return;
    }
    try {
      await this.#uploads.receive(id, index, request, length === undefined ? null : Number(length));
      answer(response, 204, {});
    } catch {
      answer(response, 409, {});
    }
  }
}

/** Rejects a request without a valid session: with a JSON error for API calls and the event stream, and otherwise with an HTML page. */
function refuseOutsider(response: ServerResponse, method: string, path: string): void {
  if (method === 'POST' || path === '/events')
    sendJson(response, 401, {
      ok: false,
      code: 'not-allowed',
      detail:
        'This page is no longer signed in. Press Enter in the terminal where Cloister is running, and open the new address.',
    });
  else sendPage(response, 401, outsidePage);
}

function limit(server: Server): void {
  // Uploads can be slow, so requests have no overall time limit. The idle timeout closes stalled connections.
  server.requestTimeout = 0;
  server.timeout = idleMs;
  server.maxConnections = 100;
  server.maxRequestsPerSocket = 0;
}

/** @throws Error with code EADDRINUSE or EACCES if the port cannot be bound. */
export async function startBrowserServer(options: BrowserServerOptions): Promise<BrowserServer> {
  const { headersTimeoutMs = 15_000 } = options;
  const server = createServer({
    maxHeaderSize: 16_384,
    headersTimeout: headersTimeoutMs,
    connectionsCheckingInterval: headersTimeoutMs,
  });
  limit(server);
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen({ host: loopback, port: options.port, exclusive: true }, resolve);
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new TypeError('the server has no port');
  const { port } = address;
  const requests = new BrowserRequests(options, port);
  server.on('request', (request, response) => {
    requests.handle(request, response).catch(() => {
      sendJson(response, 500, {
        ok: false,
        code: 'internal',
        detail: 'Cloister ran into an unexpected error while handling this request.',
      });
    });
  });
  server.on('clientError', (error, socket) => {
    // Browsers open connections in advance and would mistake a response on an unused one for the response to their next request. A
    // timed-out connection is therefore closed silently.
    if (hasCode(error, 'ERR_HTTP_REQUEST_TIMEOUT') || !socket.writable) socket.destroy();
    else socket.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
  });
  const origin = `http://${loopback}:${port}`;
  return {
    port,
    origin,
    newLink: () => `${origin}/?token=${requests.newToken()}`,
    removeLeftovers: () => requests.removeLeftovers(),
    close: async () => {
      await requests.close();
      await new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      });
    },
  };
}
