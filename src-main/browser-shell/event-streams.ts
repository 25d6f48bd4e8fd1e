// Broadcasts the services' notifications to every open page as server-sent events, one JSON `{name, payload}` per message. A page that
// reads too slowly is disconnected to bound the buffer; it then reconnects and reloads its state.

import type { ServerResponse } from 'node:http';
import type { AppServices } from '../services/app-services.ts';
import { openEventStream } from './responses.ts';

export type EventStreamLimits = {
  /** The maximum number of open streams. Browsers allow six connections per host; each page holds one, and API calls need the rest. */
  readonly maxStreams: number;
  readonly maxBufferedBytes: number;
  readonly heartbeatMs: number;
};

export const eventStreamLimits: EventStreamLimits = {
  maxStreams: 5,
  maxBufferedBytes: 4 * 1024 * 1024,
  heartbeatMs: 15_000,
};

/** How long a page waits before it reconnects a broken stream. */
const reconnectMs = 1000;

export class EventStreams {
  readonly #limits: EventStreamLimits;
  readonly #streams = new Set<ServerResponse>();
  readonly #stopListening: () => void;
  readonly #heartbeat: NodeJS.Timeout;

  constructor(services: Pick<AppServices, 'listen'>, limits: EventStreamLimits = eventStreamLimits) {
    this.#limits = limits;
    this.#stopListening = services.listen((name, payload) => {
      if (this.#streams.size > 0) this.#write(`data: ${JSON.stringify({ name, payload })}\n\n`);
    });
    this.#heartbeat = setInterval(() => this.#write(': still here\n\n'), limits.heartbeatMs);
    this.#heartbeat.unref();
  }

  /** Starts an event stream on the response. Returns false if the maximum number of streams is already open. */
  open(response: ServerResponse): boolean {
    if (this.#streams.size >= this.#limits.maxStreams) return false;
    this.#streams.add(response);
    response.on('close', () => this.#streams.delete(response));
    response.socket?.setTimeout(0);
    response.socket?.setNoDelay(true);
    openEventStream(response);
    response.write(`retry: ${reconnectMs}\n\n`);
    return true;
  }

  /** Ends all open streams. New streams can still be opened afterwards. */
  endAll(): void {
    for (const stream of this.#streams) stream.end();
  }

  close(): void {
    clearInterval(this.#heartbeat);
    this.#stopListening();
    this.endAll();
  }

  #write(text: string): void {
    for (const stream of this.#streams) {
      if (stream.writableLength > this.#limits.maxBufferedBytes) stream.destroy();
      else stream.write(text);
    }
  }
}
