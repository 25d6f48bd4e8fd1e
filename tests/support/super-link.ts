// A SuperLink in memory, with the rules of flwr 1.42 that a node meets: a message is handed out once, one answer to each counts,
// objects are asked for until they are there.

import { createPublicKey, randomUUID, verify } from 'node:crypto';
import { z } from 'zod';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import type { Post } from '../../src-enclave/federation/flower/fleet-client.ts';
import {
  decodeFleet,
  encodeFleet,
  metadataSchema,
  treeSchema,
  type Metadata,
  type ObjectTree,
} from '../../src-enclave/federation/flower/fleet-messages.ts';
import { allObjects, idsOf, treeOf } from '../../src-enclave/federation/flower/objects.ts';
import { replyObject } from '../../src-enclave/federation/flower/records.ts';

type Choices = Readonly<Record<string, string | number>>;
type Question = { readonly metadata: Metadata; readonly tree: ObjectTree; isTaken: boolean };
type Answer = { readonly metadata: Metadata; readonly tree: ObjectTree; readonly error: string | null };

const nodeRequest = z.object({ node: z.object({ node_id: z.string() }) });
const pushRequest = z.object({
  messages_list: z.array(z.object({ metadata: metadataSchema, error: z.object({ reason: z.string() }).nullish() })),
  message_object_trees: z.array(treeSchema),
});

export class SuperLinkInMemory {
  readonly app: string;
  readonly #bundle: Uint8Array;
  readonly #firstNodeId: number;
  readonly #nodes = new Map<string, string>();
  readonly #questions: Question[] = [];
  readonly #answers = new Map<string, Answer>();
  readonly #objects = new Map<string, Uint8Array>();
  /** Throws to lose a request before it is heard, or its answer after. */
  fault: (call: string, when: 'before' | 'after') => void = () => {};

  /** So many times a node that is activated again is taken for online. */
  heldFor = 0;

  constructor(app: string, bundle: Uint8Array, firstNodeId = 1000) {
    this.#firstNodeId = firstNodeId;
    this.app = app;
    this.#bundle = bundle;
  }

  /** Of the node that registered first. */
  get nodeId(): string {
    return [...this.#nodes.values()][0] ?? '';
  }

  /** Returns what the answer is found by. */
  ask(type: string, arrays: NamedTensors | null, config: Choices, run = '7'): string {
    const metadata: Metadata = {
      run_id: run,
      message_id: '',
      src_node_id: '1',
      dst_node_id: this.nodeId,
      reply_to_message_id: '',
      group_id: randomUUID(),
      ttl: 3600,
      message_type: type,
      created_at: Date.now() / 1000,
    };
    const message = replyObject(metadata, { ...(arrays === null ? {} : { arrays }), config });
    for (const [id, { content }] of allObjects(message)) this.#objects.set(id, content);
    this.#questions.push({ metadata: { ...metadata, message_id: message.id }, tree: treeOf(message), isTaken: false });
    return message.id;
  }

  /** Changes what an id names. */
  damage(change: (content: Uint8Array) => Uint8Array): void {
    for (const [id, content] of this.#objects) this.#objects.set(id, change(content));
  }

  /** Null until it is whole. */
  answerTo(
    id: string,
  ): { readonly error: string | null; readonly contents: ReadonlyMap<string, Uint8Array>; readonly id: string } | null {
    const answer = this.#answers.get(id);
    if (answer === undefined || [...idsOf(answer.tree)].some((one) => !this.#objects.has(one))) return null;
    return { error: answer.error, contents: this.#objects, id: answer.tree.object_id };
  }

  readonly post: Post = async (path, headers, body) => {
    const call = path.replace('/v1/fleet/', '');
    this.fault(call, 'before');
    const time = Buffer.from(headers['flwr-timestamp'] ?? '');
    const pem = Buffer.from(headers['flwr-public-key'] ?? '', 'base64').toString('utf8');
    const signature = Buffer.from(headers['flwr-signature'] ?? '', 'base64');
    if (!verify('sha256', time, createPublicKey(pem), signature)) return { status: 401, body: new Uint8Array() };
    const answer = this.#handle(call, body, pem);
    this.fault(call, 'after');
    if (typeof answer === 'string')
      return { status: 412, body: new Uint8Array(Buffer.from(JSON.stringify({ detail: answer }))) };
    return { status: 200, body: answer };
  };

  #handle(name: string, body: Uint8Array, pem: string): Uint8Array | string {
    switch (name) {
      case 'register-node':
        if (this.#nodes.has(pem)) return 'Public key already in use.';
        this.#nodes.set(pem, String(this.#firstNodeId + this.#nodes.size));
        return encodeFleet('ActivateNodeResponse', { node_id: this.#nodes.get(pem) });
      case 'activate-node':
        return this.#nodes.has(pem) && this.heldFor-- <= 0
          ? encodeFleet('ActivateNodeResponse', { node_id: this.#nodes.get(pem) })
          : 'No such node.';
      case 'pull-messages': {
        const { node } = decodeFleet('PullMessagesRequest', nodeRequest, body);
        const next = this.#questions.find((one) => !one.isTaken && one.metadata.dst_node_id === node.node_id);
        if (next !== undefined) next.isTaken = true;
        const found = next === undefined ? [] : [next];
        return encodeFleet('PullMessagesResponse', {
          messages_list: found.map(({ metadata }) => ({ metadata })),
          message_object_trees: found.map(({ tree }) => tree),
        });
      }
      case 'get-run': {
        const { run_id: run } = decodeFleet('GetRunRequest', z.object({ run_id: z.string() }), body);
        if (run === '9') return 'Run is finished.';
        return encodeFleet('GetRunResponse', {
          run: { run_id: run, fab_hash: run === '7' || run === '6' ? this.app : 'f'.repeat(64) },
        });
      }
      case 'get-fab':
        return encodeFleet('GetFabResponse', { fab: { hash_str: this.app, content: this.#bundle } });
      case 'pull-object': {
        const { object_id: id } = decodeFleet('PullObjectRequest', z.object({ object_id: z.string() }), body);
        const content = this.#objects.get(id);
        return encodeFleet('PullObjectResponse', {
          object_found: content !== undefined,
          object_available: content !== undefined,
          object_content: content ?? new Uint8Array(),
        });
      }
      case 'push-messages': {
        const request = decodeFleet('PushMessagesRequest', pushRequest, body);
        const [message, tree] = [request.messages_list[0], request.message_object_trees[0]];
        if (message === undefined || tree === undefined) return 'Nothing was pushed.';
        const { reply_to_message_id: asked, message_id: id } = message.metadata;
        const earlier = this.#answers.get(asked);
        // A second answer is not taken.
        if (earlier !== undefined && earlier.metadata.message_id !== id)
          return encodeFleet('PushMessagesResponse', { session_id: 's' });
        this.#answers.set(asked, { metadata: message.metadata, tree, error: message.error?.reason ?? null });
        const missing = [...idsOf(tree)].filter((one) => !this.#objects.has(one));
        return encodeFleet('PushMessagesResponse', { objects_to_push: missing, session_id: 's' });
      }
      case 'push-object': {
        const schema = z.object({ object_id: z.string(), object_content: z.instanceof(Uint8Array) });
        const { object_id: id, object_content: content } = decodeFleet('PushObjectRequest', schema, body);
        this.#objects.set(id, new Uint8Array(content));
        return encodeFleet('PushObjectResponse', { stored: true });
      }
      default:
        return encodeFleet('Empty', {});
    }
  }
}

/** What a connection that is cut gives. */
export const cut = (): never => {
  throw new Failure('transport-closed', 'cut');
};
