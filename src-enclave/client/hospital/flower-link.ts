// A hospital's way to a study that runs on a Flower SuperLink: the same conversation as with a server of Cloister, over a node
// of that federation. The SuperLink proves nothing about itself, and whoever runs it sees each adapter of a round; of steps only sums.

import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { join } from 'node:path';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import { readIfThere } from '../../base/read-if-there.ts';
import { termsHash } from '../../channel/invitation.ts';
import type { Conversation } from '../../federation/participant.ts';
import { FleetClient, FleetRefusal } from '../../flower/fleet-client.ts';
import { FlowerNode } from '../../flower/flower-node.ts';
import { FlowerTransport, type Judged } from '../../flower/flower-transport.ts';
import { FramesTransport } from '../../flower/frames-transport.ts';
import { httpOverPipe } from '../../flower/http-over-pipe.ts';
import { TakenMessageFile } from '../../flower/taken-message.ts';
import { knownAuthorities } from '../../host/known-authorities.ts';
import type { InvitationBody, StudyTerms } from '../../protocol/study/study.ts';
import type { Connect, HospitalConnectionEvent } from './hospital-connection.ts';

/** Beside the adapter: names, shapes and heads of its objects. */
const otherBytes = 4 * 1024 * 1024;

/** A message may bring the end of a round with the next step, and the next is soon there. */
const inSteps = ({ adapterBytes, steps }: StudyTerms) => ({
  mostBytes: 2 * adapterBytes + (steps?.linear?.maxBytes ?? 0) + otherBytes,
  pullEveryMs: 200,
});

type Warning = Extract<HospitalConnectionEvent<never>, { readonly kind: 'warning' }>;

/** The node is its key: made once, with the public part for an operator who registers nodes by hand. */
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

  /** How the shared adapter did on this hospital's held-out rows: what the server's app asks each round. */
  tellJudged(judged: Judged): void {
    this.#transport?.tellJudged(judged);
  }

  async *connected<Event, Result>(
    takePart: Conversation<Event, Result>,
    signal: AbortSignal,
  ): AsyncGenerator<HospitalConnectionEvent<Event>, Result, void> {
    const { server, terms, authority } = this.#invitation;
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
      ...(terms.steps === undefined ? { mostBytes: terms.adapterBytes + otherBytes } : inSteps(terms)),
      onRefused: (message) => {
        warnings.push({ kind: 'warning', code: 'flower-refused', message });
        wake();
      },
      nowMs: Date.now,
    });
    const { rounds, minimumHospitals: quorum, initialAdapter } = terms;
    const study = { termsHash: termsHash(terms), rounds, quorum, initialAdapter };
    // Under masks nothing is told of this hospital's held-out rows.
    this.#transport = terms.steps === undefined ? new FlowerTransport(node, study) : null;
    const transport = this.#transport ?? new FramesTransport(node);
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
      // It has lost its state, or is being stopped: the node enrols again.
      throw new Failure('server-unreachable', `The SuperLink refuses this hospital’s node: ${error.message}`, {
        cause: error,
      });
    } finally {
      transport.close();
      await node.close();
      close();
    }
  }
}
