// Implements the handshake of an attested channel as two state machines over whole messages, without sockets or clocks.
//   client → server  hello: suite, nonce, key share, policy
//   server → client  hello: suite, nonce, key share · its evidence, encrypted
//   client → server  its evidence, encrypted · finished
//   server → client  finished
// The client verifies the server before it reveals its own identity. Each side sends data only after the other's finished message, which
// proves that both saw the same hellos and the same evidence.

import { expectBytes } from '../../common/base/expect.ts';
import { createCipheriv, createDecipheriv, createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { ChannelError, expectPeer } from './errors.ts';
import { answerShare, clientShare, shareBytes } from './key-agreement.ts';
import {
  finishedMac,
  handshakeKey,
  otherRole,
  reportData,
  sessionSecrets,
  suite,
  transcriptHash,
  type Role,
  type SessionSecrets,
} from './key-schedule.ts';
import { RecordReader, RecordWriter } from './records.ts';

const type = { clientHello: 1, serverHello: 2, evidence: 3, finished: 4 } as const;
const nonceBytes = 32;
const policyIdBytes = 32;

/** Returns the ID by which both sides refer to a policy: the SHA-256 hash of its file's exact bytes. */
export function policyIdOf(file: Uint8Array): Uint8Array {
  return createHash('sha256').update(file).digest();
}

/**
 * The fixed ID that a study office sends in place of its attestation policy's hash. The office verifies its server against its own policy
 * file, even if the server has an older one.
 */
export const officePolicyId = policyIdOf(Buffer.from('cloister/1 study office'));

const tagBytes = 16;
const macBytes = 48;
const maxEvidenceBytes = 1 << 18;

export type Session<Peer> = {
  readonly peer: Peer;
  readonly writer: RecordWriter;
  readonly reader: RecordReader;
  /** A 32-byte secret that only the two sides know. */
  readonly exporter: Uint8Array;
};

export type HandshakeOptions<Peer> = {
  /** The SHA-256 hash of the attestation policy that both sides use. */
  readonly policyId: Uint8Array;
  /** Further policy IDs that a server accepts. */
  readonly otherPolicyIds?: readonly Uint8Array[];
  /** Produces this side's evidence, including its collateral, bound to `reportData` (64 bytes). */
  readonly makeEvidence: (reportData: Uint8Array) => Promise<Uint8Array>;
  readonly verifyPeer: (evidence: Uint8Array, reportData: Uint8Array) => Promise<Peer>;
  /** The enrolment secret from the invitation, or a function that returns it for the verified peer. Null if there is none. */
  readonly enrolmentSecret: Uint8Array | null | ((peer: Peer) => Uint8Array | null);
};

type HandshakeStep<Peer> = {
  readonly send: readonly Uint8Array[];
  readonly session: Session<Peer> | null;
};

function helloOf(kind: number, share: Uint8Array, policyId: Uint8Array | null): Uint8Array {
  return Buffer.concat([Buffer.from([kind, 0, suite]), randomBytes(nonceBytes), share, policyId ?? new Uint8Array()]);
}

type Hello = {
  readonly share: Uint8Array;
  /** The client's policy ID. Empty in the server's hello. */
  readonly policyId: Uint8Array;
};

function readHello(message: Uint8Array, role: Role): Hello {
  expectPeer(message[0] === (role === 'client' ? type.clientHello : type.serverHello), 'message-unexpected');
  expectPeer(message.length >= 3, 'message-malformed');
  expectPeer(message[1] === 0 && message[2] === suite, 'version-unsupported');
  const shareAt = 3 + nonceBytes;
  const policyAt = shareAt + shareBytes[role];
  expectPeer(message.length === policyAt + (role === 'client' ? policyIdBytes : 0), 'message-malformed');
  return { share: message.slice(shareAt, policyAt), policyId: message.slice(policyAt) };
}

/** Encrypts evidence. The all-zero nonce is safe because each key is used once, in one direction. */
function sealEvidence(key: Uint8Array, evidence: Uint8Array): Uint8Array {
  const head = Buffer.from([type.evidence]);
  const cipher = createCipheriv('aes-256-gcm', key, new Uint8Array(12));
  cipher.setAAD(head);
  return Buffer.concat([head, cipher.update(evidence), cipher.final(), cipher.getAuthTag()]);
}

function openEvidence(key: Uint8Array, message: Uint8Array): Uint8Array {
  expectPeer(message.length <= maxEvidenceBytes + 1 + tagBytes, 'message-too-large');
  expectPeer(message[0] === type.evidence, 'message-unexpected');
  expectPeer(message.length > tagBytes, 'message-malformed');
  const decipher = createDecipheriv('aes-256-gcm', key, new Uint8Array(12));
  decipher.setAAD(message.subarray(0, 1));
  decipher.setAuthTag(message.subarray(message.length - tagBytes));
  const evidence = decipher.update(message.subarray(1, message.length - tagBytes));
  try {
    decipher.final();
  } catch (error) {
    throw new ChannelError('evidence-forged', { cause: error });
  }
  return evidence;
}

function finishedMessage(secrets: SessionSecrets, role: Role): Uint8Array {
  return Buffer.concat([Buffer.from([type.finished]), finishedMac(secrets, role)]);
}

function checkFinished(message: Uint8Array, secrets: SessionSecrets, role: Role): void {
  expectPeer(message[0] === type.finished, 'message-unexpected');
  expectPeer(message.length === 1 + macBytes, 'message-malformed');
  expectPeer(timingSafeEqual(message.subarray(1), finishedMac(secrets, role)), 'finished-invalid');
}

function sessionOf<Peer>(role: Role, { records, exporter }: SessionSecrets, peer: Peer): Session<Peer> {
  return {
    peer,
    writer: new RecordWriter(role, records[role]),
    reader: new RecordReader(role, records[otherRole(role)]),
    exporter,
  };
}

/** The state that both sides share once the hellos have been exchanged. */
type HandshakeState = {
  readonly transcript: Uint8Array;
  readonly secret: Uint8Array;
  readonly shares: Readonly<Record<Role, Uint8Array>>;
};

const keyFor = ({ secret, transcript }: HandshakeState, role: Role): Uint8Array =>
  handshakeKey(secret, transcript, role);
const dataFor = ({ transcript, shares }: HandshakeState, role: Role): Uint8Array =>
  reportData(role, transcript, shares[role]);

abstract class Handshake<Peer> {
  protected readonly options: HandshakeOptions<Peer>;
  #isBroken = false;
  #isBusy = false;

  constructor(options: HandshakeOptions<Peer>) {
    expectBytes(options.policyId, policyIdBytes, 'policyId');
    this.options = options;
  }

  /**
   * Processes the peer's next message.
   * @throws ChannelError, or any error from `verifyPeer`. After an error, every further message is rejected.
   */
  async receive(message: Uint8Array): Promise<HandshakeStep<Peer>> {
    expectPeer(!this.#isBroken && !this.#isBusy, 'session-closed');
    this.#isBusy = true;
    try {
      return await this.step(message);
    } catch (error) {
      this.#isBroken = true;
      throw error;
    } finally {
      this.#isBusy = false;
    }
  }

  protected secretOf(peer: Peer): Uint8Array | null {
    const { enrolmentSecret } = this.options;
    return typeof enrolmentSecret === 'function' ? enrolmentSecret(peer) : enrolmentSecret;
  }

  protected abstract step(message: Uint8Array): Promise<HandshakeStep<Peer>>;
}

const waiting = { send: [], session: null } as const;

export class ClientHandshake<Peer> extends Handshake<Peer> {
  readonly #share = clientShare();
  #hello: Uint8Array | null = null;
  #agreed: HandshakeState | null = null;
  #secrets: SessionSecrets | null = null;
  #peer: { readonly verified: Peer } | null = null;
  #isDone = false;

  start(): Uint8Array {
    if (this.#hello !== null) throw new TypeError('the handshake has already started');
    const { policyId } = this.options;
    this.#hello = helloOf(type.clientHello, this.#share.bytes, policyId);
    return Uint8Array.from(this.#hello);
  }

  protected override async step(message: Uint8Array): Promise<HandshakeStep<Peer>> {
    expectPeer(this.#hello !== null && !this.#isDone, 'message-unexpected');
    if (this.#agreed === null) {
      const { share } = readHello(message, 'server');
      this.#agreed = {
        transcript: transcriptHash(this.#hello, message),
        secret: this.#share.agree(share),
        shares: { client: this.#share.bytes, server: share },
      };
      return waiting;
    }
    if (this.#secrets === null) return await this.#verifyServer(this.#agreed, message);
    checkFinished(message, this.#secrets, 'server');
    expectPeer(this.#peer !== null, 'message-unexpected');
    this.#isDone = true;
    return { send: [], session: sessionOf('client', this.#secrets, this.#peer.verified) };
  }

  async #verifyServer(agreed: HandshakeState, message: Uint8Array): Promise<HandshakeStep<Peer>> {
    const { verifyPeer, makeEvidence } = this.options;
    const theirs = openEvidence(keyFor(agreed, 'server'), message);
    const peer = await verifyPeer(theirs, dataFor(agreed, 'server'));
    this.#peer = { verified: peer };
    const own = await makeEvidence(dataFor(agreed, 'client'));
    const evidence = { client: own, server: theirs };
    this.#secrets = sessionSecrets(agreed.secret, agreed.transcript, evidence, this.secretOf(peer));
    return {
      send: [sealEvidence(keyFor(agreed, 'client'), own), finishedMessage(this.#secrets, 'client')],
      session: null,
    };
  }
}

export class ServerHandshake<Peer> extends Handshake<Peer> {
  #agreed: HandshakeState | null = null;
  #own: Uint8Array | null = null;
  #secrets: SessionSecrets | null = null;
  #peer: { readonly verified: Peer } | null = null;
  #isDone = false;

  protected override async step(message: Uint8Array): Promise<HandshakeStep<Peer>> {
    expectPeer(!this.#isDone, 'message-unexpected');
    if (this.#agreed === null || this.#own === null) return await this.#greet(message);
    if (this.#secrets === null) {
      const theirs = openEvidence(keyFor(this.#agreed, 'client'), message);
      const peer = await this.options.verifyPeer(theirs, dataFor(this.#agreed, 'client'));
      this.#peer = { verified: peer };
      const evidence = { client: theirs, server: this.#own };
      const { secret, transcript } = this.#agreed;
      this.#secrets = sessionSecrets(secret, transcript, evidence, this.secretOf(peer));
      return waiting;
    }
    checkFinished(message, this.#secrets, 'client');
    expectPeer(this.#peer !== null, 'message-unexpected');
    this.#isDone = true;
    return {
      send: [finishedMessage(this.#secrets, 'server')],
      session: sessionOf('server', this.#secrets, this.#peer.verified),
    };
  }

  async #greet(message: Uint8Array): Promise<HandshakeStep<Peer>> {
    const { share, policyId } = readHello(message, 'client');
    const known = [this.options.policyId, ...(this.options.otherPolicyIds ?? [])];
    expectPeer(
      known.some((id) => timingSafeEqual(policyId, id)),
      'policy-mismatch',
    );
    const { bytes, secret } = answerShare(share);
    const own = helloOf(type.serverHello, bytes, null);
    const transcript = transcriptHash(message, own);
    const agreed: HandshakeState = { transcript, secret, shares: { client: share, server: bytes } };
    const evidence = await this.options.makeEvidence(dataFor(agreed, 'server'));
    this.#agreed = agreed;
    this.#own = evidence;
    return { send: [own, sealEvidence(keyFor(agreed, 'server'), evidence)], session: null };
  }
}
