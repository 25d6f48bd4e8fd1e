// A node of a Flower federation. It registers, sends heartbeats and receives messages one at a time, accepting only those of the approved
// app. No code from a SuperLink is run: the app bundle is hashed but never opened.

import { setTimeout as pause } from 'node:timers/promises';
import { sha256Hex } from '../../common/base/digest.ts';
import { Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { FleetRefusal, fleetCalls, type FleetClient } from './fleet-client.ts';
import type { Metadata } from './fleet-messages.ts';
import { allObjects, idsOf, treeOf } from './objects.ts';
import { readRequestContent, replyObject, type RequestContent, type Refusal, type Reply } from './records.ts';
import type { TakenMessage, TakenMessageFile } from './pending-message.ts';

/** The heartbeat interval. The SuperLink waits for two intervals (HEARTBEAT_DEFAULT_INTERVAL and HEARTBEAT_PATIENCE of flwr 1.42). */
const heartbeatSeconds = 30;
const defaultPullMs = 3000;
/** How often to ask for an object. The server app uploads a message's objects after the message itself, so they may arrive late. */
const objectTries = 120;
const objectRetryMs = 500;
/** The maximum number of upload sessions for one reply. If they all expire, the node starts again with a new connection. */
const maxSessions = 10;

/** Values of ErrorCode in flwr/common/constant.py. */
export const refusalCodes = { failedPrecondition: 6, otherApp: 7 } as const;

export type FlowerMessage = RequestContent & { readonly type: string; readonly taken: TakenMessage };

type FlowerNodeOptions = {
  readonly fleet: FleetClient;
  readonly taken: TakenMessageFile;
  /** The SHA-256 hash of the approved app bundle. */
  readonly app: string;
  /** The size limit for a message: the most that an adapter of this study can take up, including its tensor names. */
  readonly maxBytes: number;
  /** Receives an explanation for the local user when this node or the SuperLink refuses something. */
  readonly onRefused: (reason: string) => void;
  readonly nowMs: () => number;
  readonly pullEveryMs?: number;
};

export class FlowerNode {
  readonly #options: FlowerNodeOptions;
  readonly #approvedRuns = new Set<string>();
  #id = '';
  #heartbeat: NodeJS.Timeout | null = null;

  constructor(options: FlowerNodeOptions) {
    this.#options = options;
  }

  /** Brings the node online and starts its heartbeat. @throws Failure enrolment-refused, server-unreachable. */
  async activate(signal: AbortSignal): Promise<void> {
    const { fleet } = this.#options;
    try {
      this.#id = await this.#enrol(signal);
    } catch (error) {
      if (!(error instanceof FleetRefusal)) throw error;
      throw failureFor('enrolment-refused', 'flowerEnrolmentRefused', { reason: error.message }, { cause: error });
    }
    this.#heartbeat ??= setInterval(
      () => {
        // A failed heartbeat is ignored, because the next regular call will report the problem.
        fleet
          .call(fleetCalls.heartbeat, { node: this.#node, heartbeat_interval: heartbeatSeconds })
          .catch(() => undefined);
      },
      0.8 * heartbeatSeconds * 1000,
    ).unref();
  }

  /**
   * Activates the node, registering it first if necessary, and returns its id. Only a registered node that is offline can be activated. A
   * node whose process was killed counts as online until it has missed two heartbeats (activate_node in flwr/server/superlink/linkstate),
   * and until then its key is "in use".
   */
  async #enrol(signal: AbortSignal): Promise<string> {
    const { fleet, nowMs, onRefused, pullEveryMs = defaultPullMs } = this.#options;
    const key = { public_key: fleet.publicKey };
    const activate = async (): Promise<string> =>
      (await fleet.call(fleetCalls.activate, { ...key, heartbeat_interval: heartbeatSeconds })).node_id;
    const since = nowMs();
    for (let tries = 0; ; tries++) {
      try {
        return await activate();
      } catch (error) {
        if (!(error instanceof FleetRefusal)) throw error;
      }
      try {
        // Either this is the node's first connection, or the SuperLink has forgotten the node.
        await fleet.call(fleetCalls.register, key);
        return await activate();
      } catch (error) {
        const isHeld = error instanceof FleetRefusal && /already in use/i.test(error.message);
        if (!isHeld || nowMs() - since > 3000 * heartbeatSeconds) throw error;
      }
      if (tries === 0)
        onRefused(
          'The SuperLink still lists this hospital’s previous process as connected. That connection will expire within a minute.',
        );
      await pause(pullEveryMs, undefined, { signal });
    }
  }

  get #node() {
    return { node_id: this.#id };
  }

  /** Returns the next readable message of the approved app. Other messages are refused with an explanation. */
  async next(signal: AbortSignal): Promise<FlowerMessage> {
    for (;;) {
      const taken = (await this.#options.taken.read()) ?? (await this.#pull(signal));
      const { metadata } = taken;
      // The message was sent to an earlier node id of this computer, so nobody is waiting for the reply.
      if (metadata.dst_node_id !== this.#id) {
        await this.#options.taken.clear();
        continue;
      }
      try {
        const refusal = await this.#refusalIfUnapprovedApp(metadata);
        if (refusal === null) return { ...(await this.#content(taken, signal)), type: metadata.message_type, taken };
        await this.refuse(taken, refusal);
      } catch (error) {
        if (error instanceof FleetRefusal) {
          // The message's run has ended or was stopped, so nobody is waiting for the reply.
          this.#options.onRefused(`This node could not reply to a message: ${error.message}`);
          await this.#options.taken.clear();
          continue;
        }
        const isTheirs = error instanceof TypeError || error instanceof SyntaxError || isUnreadable(error);
        if (!isTheirs) throw error;
        const reason = `A message could not be read: ${error instanceof Error ? error.message.slice(0, 200) : ''}`;
        await this.refuse(taken, { code: refusalCodes.failedPrecondition, reason });
      }
    }
  }

  /** Polls for the next message. The SuperLink delivers each message only once, so it is saved to disk before anything else happens. */
  async #pull(signal: AbortSignal): Promise<TakenMessage> {
    const { fleet, taken, nowMs, pullEveryMs = defaultPullMs } = this.#options;
    for (;;) {
      signal.throwIfAborted();
      const { messages_list: messages, message_object_trees: trees } = await fleet.call(fleetCalls.pullMessages, {
        node: this.#node,
      });
      const [message, tree] = [messages[0], trees[0]];
      if (message !== undefined && tree !== undefined) {
        const found: TakenMessage = { schema: 1, metadata: message.metadata, tree, takenAt: nowMs() / 1000 };
        await taken.keep(found);
        return found;
      }
      await pause(pullEveryMs, undefined, { signal });
    }
  }

  /** Returns a refusal if the message's run uses an app other than the approved one, and null otherwise. */
  async #refusalIfUnapprovedApp({ run_id: run }: Metadata): Promise<Refusal | null> {
    const { fleet, app } = this.#options;
    if (this.#approvedRuns.has(run)) return null;
    const { run: told } = await fleet.call(fleetCalls.getRun, { node: this.#node, run_id: run });
    const refusal = (what: string): Refusal => ({
      code: refusalCodes.otherApp,
      reason: `This hospital approved the Flower app ${app.slice(0, 12)}…, but ${what}. The message was not read, and nothing was trained.`,
    });
    if (told.fab_hash !== app) return refusal(`run ${run} uses the app ${told.fab_hash.slice(0, 12)}…`);
    const { fab } = await fleet.call(fleetCalls.getFab, { node: this.#node, hash_str: app, run_id: run });
    if (sha256Hex(fab.content) !== app) return refusal(`the app bundle of run ${run} has a different hash`);
    this.#approvedRuns.add(run);
    return null;
  }

  async #content({ metadata, tree }: TakenMessage, signal: AbortSignal): Promise<RequestContent> {
    const contents = new Map<string, Uint8Array>();
    let size = 0;
    for (const id of idsOf(tree)) {
      const content = await this.#object(metadata.run_id, id, signal);
      size += content.length;
      if (size > this.#options.maxBytes)
        throw new TypeError('the message exceeds the maximum size of this study’s adapter');
      contents.set(id, content);
    }
    return readRequestContent(contents, tree.object_id);
  }

  async #object(run: string, id: string, signal: AbortSignal): Promise<Uint8Array> {
    for (let tries = 0; tries < objectTries; tries++) {
      const found = await this.#options.fleet.call(fleetCalls.pullObject, {
        node: this.#node,
        run_id: run,
        object_id: id,
      });
      if (!found.object_found) break;
      if (found.object_available) return found.object_content;
      await pause(Math.min(objectRetryMs, 20 * (tries + 1)), undefined, { signal });
    }
    throw new TypeError('part of the message never arrived at the SuperLink');
  }

  async refuse(taken: TakenMessage, refusal: Refusal): Promise<void> {
    this.#options.onRefused(refusal.reason);
    await this.#push(taken, { refusal });
  }

  async answer(taken: TakenMessage, reply: Reply): Promise<void> {
    await this.#push(taken, reply);
  }

  async #push(taken: TakenMessage, reply: Reply | { readonly refusal: Refusal }): Promise<void> {
    const { fleet, nowMs } = this.#options;
    const { metadata: asked, tree, takenAt } = taken;
    const { src_task_id: source, dst_task_id: target } = asked;
    const metadata: Metadata = {
      run_id: asked.run_id,
      message_id: '',
      src_node_id: asked.dst_node_id,
      dst_node_id: asked.src_node_id,
      reply_to_message_id: asked.message_id,
      group_id: asked.group_id,
      message_type: asked.message_type,
      created_at: takenAt,
      // The reply expires at the same time as the request.
      ttl: asked.created_at + asked.ttl - takenAt,
      ...(target === undefined ? {} : { src_task_id: target }),
      ...(source === undefined ? {} : { dst_task_id: source }),
    };
    const message = replyObject(metadata, reply);
    const objects = allObjects(message);
    const request = {
      node: this.#node,
      messages_list: [
        {
          metadata: { ...metadata, message_id: message.id },
          ...('refusal' in reply
            ? { error: { code: String(reply.refusal.code), reason: reply.refusal.reason } }
            : { content: {} }),
        },
      ],
      message_object_trees: [treeOf(message)],
      clientapp_runtime_list: [Math.max(0, nowMs() / 1000 - takenAt)],
    };
    try {
      for (let tries = 0, isWhole = false; !isWhole; tries++) {
        if (tries === maxSessions) throw failureFor('server-unreachable', 'flowerReplyNotStored');
        const { objects_to_push: wanted, session_id: session } = await fleet.call(fleetCalls.pushMessages, request);
        isWhole = true;
        for (const id of wanted) {
          const object = objects.get(id);
          if (object === undefined) throw failureFor('message-invalid', 'flowerObjectUnknown');
          const { stored } = await fleet.call(fleetCalls.pushObject, {
            node: this.#node,
            run_id: asked.run_id,
            object_id: id,
            object_content: object.content,
            session_id: session,
          });
          // If the object was not stored, the session expired (on a slow link). The next session asks only for what is still missing.
          isWhole &&= stored;
        }
      }
      await fleet.call(fleetCalls.confirm, {
        node: this.#node,
        run_id: asked.run_id,
        message_object_id: tree.object_id,
      });
    } catch (error) {
      if (!(error instanceof FleetRefusal)) throw error;
      this.#options.onRefused(`The SuperLink rejected this hospital’s reply: ${error.message}`);
    }
    await this.#options.taken.clear();
  }

  async leave(): Promise<void> {
    await this.#options.taken.clear();
    await this.#options.fleet.call(fleetCalls.unregister, { node_id: this.#id }).catch((error: unknown) => {
      // A refusal is expected if the SuperLink's operator registers and removes nodes manually.
      if (!(error instanceof FleetRefusal)) throw error;
    });
  }

  async close(): Promise<void> {
    if (this.#heartbeat !== null) clearInterval(this.#heartbeat);
    this.#heartbeat = null;
    if (this.#id !== '')
      await this.#options.fleet.call(fleetCalls.deactivate, { node_id: this.#id }).catch(() => undefined);
  }
}

const isUnreadable = (error: unknown): boolean =>
  (error instanceof Failure && error.code === 'message-invalid') ||
  (error instanceof Error && error.name === 'ZodError');
