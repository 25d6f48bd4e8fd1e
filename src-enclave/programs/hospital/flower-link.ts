// Connects a hospital to a study that runs on a Flower SuperLink, using the same protocol as with a Cloister server, carried by a Flower
// node. The SuperLink is not attested. Its operator sees each hospital's adapter when training is in rounds, but only sums in synchronous
// training.

import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { readIfThere } from '../../common/base/read-if-exists.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { Conversation } from '../../federation/participants/participant.ts';
import { FleetClient, FleetRefusal } from '../../federation/flower/fleet-client.ts';
import { FlowerNode } from '../../federation/flower/flower-node.ts';
import { FlowerTransport, type EvaluationMetrics } from '../../federation/flower/flower-transport.ts';
import { FramesTransport } from '../../federation/flower/frames-transport.ts';
import { httpOverPipe } from '../../federation/flower/http-over-pipe.ts';
import { nodeProver } from '../../federation/flower/node-identity.ts';
import { TakenMessageFile } from '../../federation/flower/pending-message.ts';
import { knownAuthorities } from '../../workflows/host/known-authorities.ts';
import { decodeTerms, summedStageOf, type InvitationBody, type StudyTerms } from '../../common/schemas/study/study.ts';
import type { Connect, HospitalConnectionEvent } from './hospital-connection.ts';

/** The allowance in a message for everything besides the adapter: the names, shapes and headers of its objects. */
const otherBytes = 4 * 1024 * 1024;

/**
 * The node's settings for synchronous training. One message may carry both a round's result and the next step, and messages follow each
 * other quickly.
 */
const synchronousNodeOptions = (terms: StudyTerms) => ({
  maxBytes: 2 * terms.adapterBytes + (summedStageOf(terms)?.maxBytes ?? 0) + otherBytes,
  pullEveryMs: 200,
});

type Warning = Extract<HospitalConnectionEvent<never>, { readonly kind: 'warning' }>;

/**
 * Returns the private key that identifies the Flower node, creating it on first use. The public key is saved too, for operators who
 * register nodes by hand.
 */
async function nodeKey(folder: string): Promise<KeyObject> {
  const file = join(folder, 'flower-node-key.pem');
  const known = await readIfThere(file);
  if (known !== null) return createPrivateKey(known);
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-384' });
  await writeFileAtomically(file, privateKey.export({ type: 'pkcs8', format: 'pem' }), 0o600);
  const open = createPublicKey(privateKey).export({ type: 'spki', format: 'pem' });
  await writeFileAtomically(join(folder, 'flower-node.pub'), open);
  return privateKey;
}

export class FlowerLink {
  readonly #invitation: InvitationBody;
  readonly #folder: string;
  readonly #connect: Connect;
  #transport: FlowerTransport | null = null;

  constructor(invitation: InvitationBody, folder: string, connect: Connect) {
    this.#invitation = invitation;
    this.#folder = folder;
    this.#connect = connect;
  }

  /** Passes on the shared adapter's metrics on this hospital's validation set, which the Flower app requests in each round. */
  reportEvaluation(judged: EvaluationMetrics): void {
    this.#transport?.reportEvaluation(judged);
  }

  async *connected<Event, Result>(
    takePart: Conversation<Event, Result>,
    signal: AbortSignal,
  ): AsyncGenerator<HospitalConnectionEvent<Event>, Result, void> {
    const { server, terms, authority, hospital, membership } = this.#invitation;
    const authorities = authority === undefined ? knownAuthorities().ca : [authority];
    const { post, close } = httpOverPipe({
      server,
      open: async (address) => (await this.#connect(address, signal)).pipe,
      ...(authorities === undefined ? {} : { authorities }),
    });
    const warnings: Warning[] = [];
    let wake = (): void => {};
    const node = new FlowerNode({
      fleet: new FleetClient(post, await nodeKey(this.#folder)),
      taken: new TakenMessageFile(join(this.#folder, 'flower-message.json')),
      app: expectDefined(terms.flower, 'app').app,
      ...(terms.recipe.federation.mode === 'rounds'
        ? { maxBytes: terms.adapterBytes + otherBytes }
        : synchronousNodeOptions(terms)),
      onRefused: (message) => {
        warnings.push({ kind: 'warning', code: 'flower-refused', message });
        wake();
      },
      nowMs: Date.now,
    });
    const { rounds, minimumHospitals: quorum, initialAdapter } = decodeTerms(terms);
    const prove = membership && nodeProver(termsHash(terms), hospital, membership);
    const study = { termsHash: termsHash(terms), rounds, quorum, initialAdapter, prove };
    // Synchronous training uses secure aggregation and reports no validation metrics, so it needs no `FlowerTransport`.
    this.#transport = terms.recipe.federation.mode === 'rounds' ? new FlowerTransport(node, study) : null;
    const transport = this.#transport ?? new FramesTransport(node, prove);
    try {
      await node.activate(signal);
      const part = takePart(transport, signal);
      for (let next = part.next(); ;) {
        const warned = new Promise<null>((resolve) => (wake = () => resolve(null)));
        const step = warnings.length > 0 ? null : await Promise.race([next, warned]);
        yield* warnings.splice(0);
        if (step === null) continue;
        if (step.done === true) return step.value;
        yield step.value;
        next = part.next();
      }
    } catch (error) {
      if (!(error instanceof FleetRefusal)) throw error;
      // The SuperLink has lost its state or is shutting down. Reporting a network failure makes the node reconnect and enrol again.
      throw failureFor('server-unreachable', 'flowerNodeRejected', { reason: error.message }, { cause: error });
    } finally {
      transport.close();
      await node.close();
      close();
    }
  }
}
