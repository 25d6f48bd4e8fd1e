// The client with which a node calls a SuperLink, using the HTTP API of flwr 1.40 and later (flwr/supernode/fleet_http_client.py). A node
// is identified by its P-384 key, with which it signs the current time in each call.

import { createPublicKey, sign, type KeyObject } from 'node:crypto';
import { z } from 'zod';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { SealedClass } from '../../common/schemas/study/hospital-events.ts';
import { answers, decodeFleet, encodeFleet, type FleetType } from './fleet-messages.ts';

/** An HTTP response. `date` is the value of its Date header. */
export type HttpResponse = { readonly status: number; readonly body: Uint8Array; readonly date?: string | undefined };
export type Post = (
  path: string,
  headers: Readonly<Record<string, string>>,
  body: Uint8Array,
  use: SealedClass,
) => Promise<HttpResponse>;

type Call<T> = {
  readonly path: string;
  readonly asked: FleetType;
  readonly answered: FleetType;
  readonly schema: z.ZodType<T>;
  /** The traffic category under which the bytes of this call are counted. */
  readonly use: SealedClass;
};

const call = <T>(
  path: string,
  [asked, answered]: readonly [FleetType, FleetType],
  schema: z.ZodType<T>,
  use: SealedClass,
): Call<T> => ({ path, asked, answered, schema, use });

const { node, nothing, messages, toPush, run, fab, pushed, object } = answers;
export const fleetCalls = {
  register: call('register-node', ['RegisterNodeFleetRequest', 'ActivateNodeResponse'], node, 'handshake'),
  activate: call('activate-node', ['ActivateNodeRequest', 'ActivateNodeResponse'], node, 'handshake'),
  deactivate: call('deactivate-node', ['DeactivateNodeRequest', 'Empty'], nothing, 'handshake'),
  unregister: call('unregister-node', ['DeactivateNodeRequest', 'Empty'], nothing, 'handshake'),
  heartbeat: call('send-node-heartbeat', ['SendNodeHeartbeatRequest', 'Empty'], nothing, 'heartbeats'),
  pullMessages: call('pull-messages', ['PullMessagesRequest', 'PullMessagesResponse'], messages, 'heartbeats'),
  pushMessages: call('push-messages', ['PushMessagesRequest', 'PushMessagesResponse'], toPush, 'counts'),
  getRun: call('get-run', ['GetRunRequest', 'GetRunResponse'], run, 'handshake'),
  getFab: call('get-fab', ['GetFabRequest', 'GetFabResponse'], fab, 'handshake'),
  pushObject: call('push-object', ['PushObjectRequest', 'PushObjectResponse'], pushed, 'adapters'),
  pullObject: call('pull-object', ['PullObjectRequest', 'PullObjectResponse'], object, 'heartbeats'),
  confirm: call('confirm-message-received', ['ConfirmMessageReceivedRequest', 'Empty'], nothing, 'heartbeats'),
} as const;

/** The error thrown when the SuperLink rejects a call with an HTTP error status. */
export class FleetRefusal extends Error {
  override readonly name = 'FleetRefusal';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

const problemSchema = z.object({ detail: z.string(), extra: z.string().nullish() });

function errorDetail(body: Uint8Array): string {
  try {
    const { detail, extra } = problemSchema.parse(parseJsonBytes(body));
    return `${detail} ${extra ?? ''}`.trim().slice(0, 300);
  } catch {
    return 'no reason given';
  }
}

/** How far a signed timestamp may be from the SuperLink's clock (SYSTEM_TIME_TOLERANCE and TIMESTAMP_TOLERANCE of flwr 1.42). */
const [maxSecondsAhead, maxSecondsBehind] = [5, 305];

/**
 * Throws if our clock is outside the SuperLink's tolerance. `serverMs` comes from the Date header, so it has a resolution of one second and
 * is NaN if the header is missing. @throws Failure enrolment-refused.
 */
function expectSameTime(signedMs: number, serverMs: number): void {
  const ahead = Math.floor((signedMs - serverMs) / 1000);
  if (!(ahead >= maxSecondsAhead || -ahead >= maxSecondsBehind)) return;
  throw failureFor('enrolment-refused', 'flowerClock', {
    seconds: String(Math.abs(ahead)),
    direction: sentence(ahead > 0 ? 'failures.clockAhead' : 'failures.clockBehind'),
    maxAhead: maxSecondsAhead,
    maxBehind: maxSecondsBehind,
  });
}

export class FleetClient {
  readonly #post: Post;
  readonly #key: KeyObject;
  readonly publicKey: Uint8Array;

  constructor(post: Post, key: KeyObject) {
    this.#post = post;
    this.#key = key;
    this.publicKey = Buffer.from(createPublicKey(key).export({ type: 'spki', format: 'pem' }));
  }

  /**
   * Sends a request with a signed timestamp (the body is not signed), and decodes the response.
   * @throws FleetRefusal; Failure server-unreachable, transport-closed, message-invalid, enrolment-refused.
   */
  async call<T>(
    { path, asked, answered, schema, use }: Call<T>,
    request: Readonly<Record<string, unknown>>,
  ): Promise<T> {
    const time = new Date().toISOString().replace('Z', '+00:00');
    const headers = {
      'content-type': 'application/protobuf',
      accept: 'application/protobuf',
      'flwr-public-key': Buffer.from(this.publicKey).toString('base64'),
      'flwr-timestamp': time,
      'flwr-signature': sign('sha256', Buffer.from(time), this.#key).toString('base64'),
      'flwr-package-name': 'flwr',
      'flwr-package-version': '1.42.0',
      'flwr-component-name': 'SuperNode',
    };
    const { status, body, date } = await this.#post(`/v1/fleet/${path}`, headers, encodeFleet(asked, request), use);
    if (status === 200) return decodeFleet(answered, schema, body);
    if (status === 502 || status === 503 || status === 504)
      throw failureFor('server-unreachable', 'flowerNotReady', { status });
    if (status === 401) expectSameTime(Date.parse(time), Date.parse(date ?? ''));
    throw new FleetRefusal(status, errorDetail(body));
  }
}
