// A hospital's side of the key exchange. It runs at the start of a connection, and gives the secure sums their credentials. Neither the
// server nor the study office is trusted: while a code waits for confirmation, no new key is accepted in a sum or given the secret.

import { randomBytes, type KeyObject } from 'node:crypto';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { unsafeRequest } from '../../federation/participants/secure-fedsgd-participant.ts';
import { tooFewRemain } from '../../federation/participants/participant-notices.ts';
import { allowsMembers } from '../../common/schemas/study/contributors.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import { membersCode } from '../../common/schemas/study/key-code.ts';
import { keyGroupOf, type KeyGroup, type MembersView } from '../../common/schemas/study/members.ts';
import type { InvitationBody } from '../../common/schemas/study/study.ts';
import { progressOf } from '../../common/schemas/study/study-progress.ts';
import { decodeFrame, encodeFrame } from '../../common/wire/federation-messages.ts';
import { keyMessageIn, type KeyMessage, type MemberKey } from '../../common/wire/key-messages.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { FrameError } from '../../common/wire/tensor-frame.ts';
import { OwnKeys } from '../../security/secagg/own-keys.ts';
import { eventsOfFolder } from '../../security/storage/study-events.ts';
import { readMemberList, writeMemberList, type MemberList } from './member-list.ts';
import { confirmationNeeded, isCode, judgeMembers } from './judge-members.ts';
import { hasGenuineIdentity, sharingAnIdentity, withIdentity } from '../../security/consortium/study-keys.ts';
import { Identity } from '../../security/consortium/identity.ts';
import type { MemberGrant } from '../../common/schemas/study/known-members.ts';

export type Credentials = { readonly membership?: Membership | undefined; readonly peersSecret?: string | undefined };

/** The rest of the protocol must use this transport, which takes in the keys of hospitals that join later. */
export type KeyedLink = { readonly transport: Transport; readonly credentials: Credentials };

type ExchangeOptions = {
  readonly invitation: InvitationBody;
  readonly folder: { readonly path: string; readonly memberKey: KeyObject; readonly officeKey: string };
  /** If null, the hospital knows nobody, and its identity lasts only for this study. */
  readonly member: Pick<MemberGrant, 'seed' | 'known'> | null;
  readonly job: Pick<HospitalJob, 'membersCode' | 'waitsForCode'>;
  /** Called when the code or its confirmation changes. */
  readonly show: (view: MembersView) => Promise<void>;
  /** Stores the members of a code that the user has confirmed, for later studies. */
  readonly remember: (members: { hospital: string; identity: string }[]) => Promise<void>;
};

type Update = Extract<KeyMessage, { kind: 'member-keys' }>;

/**
 * Returns the function that exchanges keys on a connection and waits for the hospitals' secret. Under terms without `ownKeys`, that
 * function returns the invitation's credentials at once. It throws Failure members-not-confirmed, contribution-refused, study-too-small or
 * transport-closed, or the signal's reason.
 */
export function keyExchanger(options: ExchangeOptions) {
  const { terms, hospital, validates, membership, peersSecret } = options.invitation;
  const group = keyGroupOf(terms, hospital, validates);
  let shown = '';
  const show = async (view: MembersView): Promise<void> => {
    if (shown !== view.code + view.state) await options.show(view);
    shown = view.code + view.state;
  };
  return async (transport: Transport, signal: AbortSignal): Promise<KeyedLink> => {
    if (group === null) return { transport, credentials: { membership, peersSecret } };
    const list = await readMemberList(options.folder.path);
    return await new KeyExchange({ ...options, show }, group, transport, list).run(signal);
  };
}

/**
 * Returns what a hospital does if its job has no answer about the members' code. In a real study it asks for one, unless it already
 * contributes on trust: because its user chose that at an earlier start, or because it began with release 0.5.0 or earlier.
 */
export async function defaultMembersCode(
  { isSimulated }: InvitationBody['terms'],
  folder: string,
): Promise<HospitalJob['membersCode']> {
  const { members } = progressOf(await eventsOfFolder(folder));
  return isSimulated || members?.state === 'unconfirmed' ? 'trust' : 'ask';
}

/** Checks a frame that arrives before the hospital has joined. Anything but the study's cancellation is sent again after it has. */
function expectEnoughRemain(frame: Uint8Array): void {
  try {
    const { message } = decodeFrame(frame);
    if (message.kind === 'too-few') throw tooFewRemain(message);
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
  }
}

const idOf = ({ hospital, signer, seal, identity }: MemberKey): string =>
  `${hospital} ${signer} ${seal}${identity ? ` ${identity.key}` : ''}`;

class KeyExchange {
  readonly #options: ExchangeOptions;
  readonly #group: KeyGroup;
  readonly #transport: Transport;
  readonly #study: { readonly officeKey: string; readonly termsHash: string };
  readonly #own: OwnKeys;
  readonly #ownKey: MemberKey;
  readonly #connection = randomBytes(12).toString('base64');
  /** The accepted signing keys by hospital. The credentials share this map, so a running sum knows a hospital that joins later. */
  readonly #signers = new Map<string, readonly string[]>();
  #list: MemberList;

  constructor(options: ExchangeOptions, group: KeyGroup, transport: Transport, list: MemberList) {
    const { terms, hospital, membership } = options.invitation;
    const { member } = options;
    const { memberKey, officeKey } = options.folder;
    this.#options = options;
    this.#group = group;
    this.#transport = transport;
    this.#list = list;
    this.#study = { officeKey, termsHash: termsHash(terms) };
    const owner = { hospital, termsHash: this.#study.termsHash, issued: expectDefined(membership, 'membership') };
    this.#own = new OwnKeys(owner, memberKey);
    const { key } = this.#own;
    const seed = member ? Buffer.from(member.seed, 'base64') : memberKey.export({ format: 'der', type: 'pkcs8' });
    // A study keeps the identity that it began with, even if the hospital has replaced it since.
    const begunWith = list.keys.find(({ signer }) => signer === key.signer);
    this.#ownKey = begunWith ?? (terms.consortium ? withIdentity(key, new Identity(seed), this.#study) : key);
  }

  async run(signal: AbortSignal): Promise<KeyedLink> {
    await this.#send({ kind: 'own-key', connection: this.#connection, own: this.#ownKey });
    for (;;) {
      const next = await this.#next(signal);
      if (next instanceof Uint8Array) {
        expectEnoughRemain(next);
        continue;
      }
      // The hospital can still receive the result. Its credentials accept nobody, so a server that lies about the end gets no sum.
      if (next.isOver) return this.#link(randomBytes(32), new Map());
      const secret = await this.#take(next);
      if (secret !== null) return this.#link(secret, this.#signers);
    }
  }

  #link(secret: Uint8Array, signers: NonNullable<Membership['signers']>): KeyedLink {
    const transport: Transport = {
      send: async (frame, use) => await this.#transport.send(frame, use),
      receive: async (signal) => {
        for (;;) {
          const next = await this.#next(signal);
          if (next instanceof Uint8Array) return next;
          const current = next.isOver ? secret : await this.#take(next);
          if (current === null || Buffer.compare(current, secret) !== 0)
            throw failureFor('transport-closed', 'memberKeysChanged');
        }
      },
      close: () => this.#transport.close(),
    };
    return { transport, credentials: this.#own.credentials(secret, signers) };
  }

  /** Returns the next update for this connection, or the next frame that is not part of the key exchange. */
  async #next(signal: AbortSignal | undefined): Promise<Update | Uint8Array> {
    for (;;) {
      const frame = await this.#transport.receive(signal);
      const message = keyMessageIn(frame);
      if (message?.kind !== 'member-keys') return frame;
      if (message.connection === this.#connection) return message;
    }
  }

  /** Applies an update. Returns the secret, or null if the hospital must wait for keys, for the secret or for its user. */
  async #take({ keys, box, wanted }: Update): Promise<Uint8Array | null> {
    await this.#add([this.#ownKey, ...keys]);
    if (!(await this.#accept())) return null;
    const seals = new Set(this.#list.keys.map(({ seal }) => seal));
    if (!wanted.every((seal) => seals.has(seal)))
      throw unsafeRequest('asked for the hospitals’ secret on behalf of a key that the members’ code does not cover');
    const secret = box !== null && seals.has(box.from) ? this.#own.open(box) : null;
    if (box !== null && secret === null) throw unsafeRequest('sent a secret that does not come from a member');
    // Several hospitals may propose a secret at once. The server keeps the first, so a proposal counts only when it comes back.
    const passed = secret ?? randomBytes(32);
    const boxes = wanted.map((seal) => this.#own.seal(passed, seal));
    if (boxes.length > 0) await this.#send({ kind: 'secret-boxes', boxes });
    return secret;
  }

  async #add(keys: readonly MemberKey[]): Promise<void> {
    const known = new Set(this.#list.keys.map(idOf));
    const added = keys.filter((key) => !known.has(idOf(key)) && known.add(idOf(key)));
    const names = added.map(({ hospital }) => hospital);
    if (!allowsMembers(this.#group, names)) throw unsafeRequest('listed a hospital that is not in the terms');
    const { terms } = this.#options.invitation;
    const hasIdentity = (key: MemberKey): boolean =>
      terms.consortium ? hasGenuineIdentity(key, this.#study) : key.identity === undefined;
    if (!added.every((key) => this.#own.isInvited(key) && hasIdentity(key)))
      throw unsafeRequest('listed a hospital with a key that does not belong to that hospital');
    if (added.length === 0) return;
    const all = [...this.#list.keys, ...added];
    const hospitals = sharingAnIdentity(all)?.map((hospital) => hospitalNameIn(terms, hospital));
    if (hospitals !== undefined) throw failureFor('contribution-refused', 'identityInTwoPlaces', { hospitals });
    await this.#keep({ keys: all });
  }

  /** Shows the code, and accepts the keys for sums. Returns false if there are too few, or if the code waits for confirmation. */
  async #accept(): Promise<boolean> {
    const { job, invitation, member, show, remember } = this.#options;
    const { keys, confirmed, recognised } = this.#list;
    const byHospital = Map.groupBy(keys, ({ hospital }) => hospital);
    if (byHospital.size < this.#group.fewest) return false;
    const code = membersCode(this.#study.termsHash, keys.map(idOf));
    const answer = job.membersCode;
    const view = judgeMembers({ code, list: this.#list, answer, known: member?.known ?? [] }, invitation, this.#group);
    if (view.state === 'confirmed' && confirmed !== code) {
      if (invitation.terms.consortium)
        await remember(
          keys.flatMap(({ hospital, identity }) => (identity ? { hospital, identity: identity.key } : [])),
        );
      await this.#keep({ confirmed: code });
    }
    if (view.state === 'known' && recognised !== code) await this.#keep({ recognised: code });
    await show(view);
    if (view.state === 'awaiting' || (view.state === 'asked' && job.waitsForCode)) return false;
    if (view.state === 'asked') throw confirmationNeeded(view, confirmed !== null || isCode(answer));
    for (const [hospital, own] of byHospital) {
      const signers = own.map(({ signer }) => signer);
      this.#signers.set(hospital, signers);
    }
    return true;
  }

  async #keep(change: Partial<MemberList>): Promise<void> {
    this.#list = { ...this.#list, ...change };
    await writeMemberList(this.#options.folder.path, this.#list);
  }

  async #send(message: KeyMessage): Promise<void> {
    await this.#transport.send(encodeFrame(message, null));
  }
}
