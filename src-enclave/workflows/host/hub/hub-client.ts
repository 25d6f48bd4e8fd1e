// An HTTP client for a model hub. It follows redirects itself, at most five and only to allowed addresses, and sends the token only to the
// hub's own origin. It gives up on a server that falls silent, and retries a busy one after the delay that it requests.

import { Failure, throwIfCancelled } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { silenceFailure, statusFailure, unreachableFailure, type HubSubject } from './hub-errors.ts';
import { isAllowedTarget } from './mirror.ts';
import { BUSY, patient, waitForHub, type RetryPolicy } from './retry-delay.ts';

/** The subset of fetch that the client needs. A 3xx response must be returned unchanged, with its `location` header. */
export type HubFetch = (
  url: string,
  init: {
    readonly headers: Record<string, string>;
    readonly redirect: 'manual';
    readonly credentials: 'omit';
    readonly cache: 'no-store';
    readonly signal: AbortSignal;
  },
) => Promise<Response>;

type HubClientOptions = {
  readonly fetch: HubFetch;
  readonly mirror: URL;
  readonly token: string | null;
  readonly signal: AbortSignal | undefined;
  readonly silenceMs: number;
  /** The retry policy. If omitted, the default policy is used. */
  readonly patience?: RetryPolicy;
};

export type HubResponse = {
  readonly status: number;
  readonly headers: Headers;
  /**
   * Yields the body as it arrives.
   * @throws Failure hub-offline if the connection drops, or cancelled.
   */
  chunks(): AsyncGenerator<Uint8Array, void>;
  /** Releases a body that will not be read. */
  discard(): Promise<void>;
};

export type HubClient = {
  readonly hasToken: boolean;
  readonly mirror: URL;
  /**
   * @returns A response with status 200, 206 or 416.
   * @throws Failure hub-offline, hub-missing, hub-forbidden, hub-invalid, cancelled.
   */
  get(url: URL, subject: HubSubject, headers?: Readonly<Record<string, string>>): Promise<HubResponse>;
  /**
   * Fetches and parses a JSON body of limited size.
   * @throws The same failures as `get`.
   */
  getJson(url: URL, subject: HubSubject, largestBytes: number): Promise<{ value: unknown; headers: Headers }>;
};

const MAX_REDIRECTS = 5;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const ACCEPTED: ReadonlySet<number> = new Set([200, 206, 416]);

export function createHubClient({
  fetch,
  mirror,
  token,
  signal,
  silenceMs,
  patience = patient,
}: HubClientOptions): HubClient {
  const attempt = async (url: URL, headers: Readonly<Record<string, string>>): Promise<HubResponse> => {
    throwIfCancelled(signal);
    const watch = watchSilence(signal, silenceMs);
    const explain = (error: unknown): unknown => {
      if (error instanceof Failure) return error;
      if (watch.isSilent()) return silenceFailure(url, silenceMs);
      return unreachableFailure(url, error);
    };
    const authorization = token !== null && url.origin === mirror.origin ? { authorization: `Bearer ${token}` } : {};
    try {
      const response = await fetch(url.href, {
        // Disable compression, because a compressed body would not have the length given in the listing.
        headers: { 'accept-encoding': 'identity', 'user-agent': 'cloister', ...headers, ...authorization },
        redirect: 'manual',
        credentials: 'omit',
        cache: 'no-store',
        signal: watch.signal,
      });
      watch.touch();
      return readable(response, watch, (error) => {
        throwIfCancelled(signal);
        return explain(error);
      });
    } catch (error) {
      watch.end();
      throwIfCancelled(signal);
      throw explain(error);
    }
  };

  const follow: HubClient['get'] = async (start, subject, headers = {}) => {
    let url = start;
    for (let hop = 0; hop <= MAX_REDIRECTS; hop += 1) {
      const response = await attempt(url, headers);
      if (ACCEPTED.has(response.status)) return response;
      await response.discard();
      if (BUSY.has(response.status)) throw new Busy(response, subject, token !== null);
      if (!REDIRECTS.has(response.status)) throw statusFailure(response, subject, token !== null);
      url = redirectTarget(response.headers.get('location'), url, mirror);
    }
    throw failureFor('hub-invalid', 'hubRedirectsEndlessly', { host: mirror.host });
  };

  const get: HubClient['get'] = async (url, subject, headers) => {
    for (let tries = 0; ; tries += 1)
      try {
        return await follow(url, subject, headers);
      } catch (error) {
        if (!(error instanceof Busy)) throw error;
        if (tries === patience.maxRetries) throw error.failure;
        await waitForHub(patience, tries, error, signal);
      }
  };

  return {
    mirror,
    hasToken: token !== null,
    get,
    async getJson(url, subject, largestBytes) {
      const response = await get(url, subject, { accept: 'application/json' });
      const parts: Uint8Array[] = [];
      let size = 0;
      for await (const chunk of response.chunks()) {
        size += chunk.byteLength;
        if (size > largestBytes) throw invalidResponse(mirror, 'a response that is too large');
        parts.push(chunk);
      }
      try {
        return { value: JSON.parse(Buffer.concat(parts).toString('utf8')), headers: response.headers };
      } catch {
        throw invalidResponse(mirror, 'a response that is not JSON');
      }
    },
  };
}

/** Signals a response that asks the client to retry later. */
class Busy extends Error {
  readonly status: number;
  readonly headers: Headers;
  /** The failure to report once the retries are used up. */
  readonly failure: Failure;

  constructor({ status, headers }: HubResponse, subject: HubSubject, hasToken: boolean) {
    super('busy');
    this.status = status;
    this.headers = headers;
    this.failure = statusFailure({ status, headers }, subject, hasToken);
  }
}

/**
 * Returns the standard failure for a response that violates the hub's API.
 * @param what A description such as `a response that is not JSON`.
 */
export function invalidResponse(mirror: URL, what: string): Failure {
  return failureFor('hub-invalid', 'hubResponseInvalid', { host: mirror.host, what });
}

function redirectTarget(location: string | null, from: URL, mirror: URL): URL {
  const url = location !== null && URL.canParse(location, from) ? new URL(location, from) : null;
  if (url === null || !isAllowedTarget(url, mirror))
    throw failureFor('hub-invalid', 'hubRedirectInsecure', { host: mirror.host });
  return url;
}

type SilenceWatch = {
  readonly signal: AbortSignal;
  isSilent(): boolean;
  touch(): void;
  pause(): void;
  end(): void;
};

function watchSilence(outer: AbortSignal | undefined, silenceMs: number): SilenceWatch {
  const controller = new AbortController();
  let isSilent = false;
  const onOuter = (): void => controller.abort(outer?.reason);
  const onSilence = (): void => {
    isSilent = true;
    controller.abort();
  };
  let timer = setTimeout(onSilence, silenceMs);
  outer?.addEventListener('abort', onOuter, { once: true });
  return {
    signal: controller.signal,
    isSilent: () => isSilent,
    touch() {
      clearTimeout(timer);
      timer = setTimeout(onSilence, silenceMs);
    },
    pause() {
      clearTimeout(timer);
    },
    end() {
      clearTimeout(timer);
      outer?.removeEventListener('abort', onOuter);
    },
  };
}

function readable(response: Response, watch: SilenceWatch, explain: (error: unknown) => unknown): HubResponse {
  const { status, headers } = response;
  // The response must stay reachable until its body has been read. If it is garbage-collected, Node's fetch ends the body as though it were
  // complete (a FinalizationRegistry in undici).
  return {
    status,
    headers,
    async *chunks() {
      const { body } = response;
      if (body === null) {
        watch.end();
        return;
      }
      const reader = body.getReader();
      try {
        for (;;) {
          const { done, value } = await reader.read();
          if (done) break;
          // Pause the timeout while the consumer handles the chunk. Only time spent waiting for the server counts.
          watch.pause();
          yield value;
          watch.touch();
        }
      } catch (error) {
        throw explain(error);
      } finally {
        watch.end();
        // This also runs if the consumer stops early.
        await reader.cancel().catch(() => undefined);
      }
    },
    async discard() {
      watch.end();
      await response.body?.cancel().catch(() => undefined);
    },
  };
}
