// Counts the app's network traffic; every connection that the app makes is reported here. Byte counts are application-level estimates of
// request lines, headers and bodies, and exclude headers that the network stack adds, TLS, TCP and retries. A failed request is counted as
// sent.

import type { StudyEgress } from '../../src-enclave/common/schemas/datasets/data-view.ts';
import type { Egress } from '../contract/app-contract.ts';
import { trafficClasses } from '../contract/app-contract.ts';

type Traffic = { connections: number; bytesOut: number; bytesIn: number };
type TrafficClass = (typeof trafficClasses)[number];

const noticeMs = 500;

export class EgressMeter {
  readonly #counts = new Map<TrafficClass, Traffic>();
  readonly #destinations = new Set<string>();
  readonly #onChanged: (egress: Egress) => void;
  #lastAtMs: number | null = null;
  #earlier: Egress['earlier'] = null;
  #notice: NodeJS.Timeout | null = null;

  constructor(onChanged: (egress: Egress) => void) {
    this.#onChanged = onChanged;
  }

  get egress(): Egress {
    return {
      sinceLaunch: trafficClasses.map((kind) => ({
        kind,
        ...(this.#counts.get(kind) ?? { connections: 0, bytesOut: 0, bytesIn: 0 }),
      })),
      lastAtMs: this.#lastAtMs,
      destinations: [...this.#destinations],
      earlier: this.#earlier,
    };
  }

  /** Sets the totals from before this launch, as recorded in the audit log. */
  setEarlier(studies: readonly StudyEgress[]): void {
    const sum = (bytesOf: (study: StudyEgress) => number): number =>
      studies.reduce((total, study) => total + bytesOf(study), 0);
    this.#earlier = {
      bytesOut: sum(({ relayTotal }) => relayTotal),
      activations: sum(({ sent }) => sent.activations),
    };
    this.#onChanged(this.egress);
  }

  counted(inner: typeof fetch, kind: TrafficClass): typeof fetch {
    return async (input, init) => {
      const { url, headers, method } = new Request(input, init);
      const body = init?.body;
      const { host, pathname, search } = new URL(url);
      const head = [...headers].reduce((sum, [name, value]) => sum + name.length + value.length + 4, 0);
      this.#count(kind, host, {
        connections: 1,
        bytesOut: method.length + pathname.length + search.length + host.length + head + 20 + bodyBytes(body),
        bytesIn: 0,
      });
      const response = await inner(input, init);
      const count = (bytes: number): void => this.#count(kind, host, { connections: 0, bytesOut: 0, bytesIn: bytes });
      count([...response.headers].reduce((sum, [name, value]) => sum + name.length + value.length + 4, 20));
      return response.body === null ? response : countingBody(response, response.body, count);
    };
  }

  /** Counts a connection without any bytes. Its bytes are counted separately or not at all. */
  connected(kind: TrafficClass, host: string): void {
    this.#count(kind, host, { connections: 1, bytesOut: 0, bytesIn: 0 });
  }

  /** Counts a study's encrypted messages as the relay forwards them, excluding WebSocket, TLS and TCP overhead. */
  sealed(kind: TrafficClass, host: string, bytesOut: number, bytesIn: number): void {
    this.#count(kind, host, { connections: 0, bytesOut, bytesIn });
  }

  #count(kind: TrafficClass, host: string, more: Traffic): void {
    const before = this.#counts.get(kind) ?? { connections: 0, bytesOut: 0, bytesIn: 0 };
    this.#counts.set(kind, {
      connections: before.connections + more.connections,
      bytesOut: before.bytesOut + more.bytesOut,
      bytesIn: before.bytesIn + more.bytesIn,
    });
    this.#destinations.add(host);
    this.#lastAtMs = Date.now();
    this.#notice ??= setTimeout(() => {
      this.#notice = null;
      this.#onChanged(this.egress);
    }, noticeMs);
    this.#notice.unref();
  }

  dispose(): void {
    if (this.#notice !== null) clearTimeout(this.#notice);
    this.#notice = null;
  }
}

/** Returns the size of a request body, or 0 if it is not known in advance. Cloister sends only bodies of known size. */
function bodyBytes(body: RequestInit['body']): number {
  if (typeof body === 'string') return Buffer.byteLength(body);
  if (ArrayBuffer.isView(body) || body instanceof ArrayBuffer) return body.byteLength;
  if (body instanceof Blob) return body.size;
  if (body instanceof URLSearchParams) return Buffer.byteLength(body.toString());
  return 0;
}

/**
 * Wraps a response so that its body is counted as it is read. A proxy preserves the properties that a newly constructed `Response` would
 * lose.
 */
function countingBody(response: Response, body: ReadableStream<Uint8Array>, count: (bytes: number) => void): Response {
  const counted = body.pipeThrough(
    new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, controller) {
        count(chunk.byteLength);
        controller.enqueue(chunk);
      },
    }),
  );
  return new Proxy(response, {
    get: (target, property) => {
      if (property === 'body') return counted;
      if (property === 'text' || property === 'json' || property === 'arrayBuffer') {
        const copy = new Response(counted);
        return copy[property].bind(copy);
      }
      const value: unknown = Reflect.get(target, property, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
