// Keeps a hospital's place in its consortia, for the command line and the app: its identity, its cards and the members that it knows.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { keyGroupOf } from '../../../common/schemas/study/members.ts';
import { identityCode } from '../../../common/schemas/study/key-code.ts';
import type {
  ConsortiumId,
  ConsortiumView,
  MemberGrant,
  MemberKeeper,
  MemberQuestion,
} from '../../../common/schemas/study/known-members.ts';
import { newSeed, type BookStore, type Consortium, type MemberBook } from '../../../data/registry/member-book.ts';
import type { CheckedInvitation } from '../../../security/channel/invitation.ts';
import { Identity } from '../../../security/consortium/identity.ts';
import { makeCard } from '../../../security/consortium/offers.ts';
import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import { grantJson } from '../../../security/storage/key-grant.ts';

type Place = Pick<ConsortiumId, 'officeKey' | 'hospital'>;
type Log = Pick<AuditLog, 'append'>;
type Confirmed = Extract<MemberQuestion, { kind: 'confirmed' }>['members'];

export const identityOf = ({ seed }: MemberBook): Identity => new Identity(Buffer.from(seed, 'base64'));

const isAt = (place: Place) => (one: Place) => one.officeKey === place.officeKey && one.hospital === place.hospital;

/** @throws Failure study-invalid. */
export function consortiumIn(book: MemberBook | null, place: Place): Consortium {
  const found = book?.consortia.find(isAt(place));
  if (found === undefined) throw failureFor('study-invalid', 'consortiumUnknown');
  return found;
}

export function withConsortium(book: MemberBook, changed: Consortium): MemberBook {
  return { ...book, consortia: [...book.consortia.filter((one) => !isAt(changed)(one)), changed] };
}

function grantOf(book: MemberBook, place: Place): MemberGrant {
  const { officeKey, server, cards, known } = consortiumIn(book, place);
  return { seed: book.seed, revocations: book.revocations, officeKey, server, known, card: cards.at(-1)?.card ?? null };
}

/** Records that the hospital takes part in a study whose terms it has approved. An older study that resumes changes nothing. */
function withStudy(book: MemberBook, checked: CheckedInvitation, movedServer: string | null): MemberBook {
  const { invitation, officeKey, termsHash } = checked;
  const { terms, hospital, offerSecret, nonce, issuedAt, policy } = invitation;
  const before = book.consortia.find(isAt({ officeKey, hospital }));
  const { cards = [], known = [], used = [] } = before ?? {};
  // A replaced identity must not vouch for its successor with a secret that the lost backup also holds.
  const makesCard = offerSecret !== undefined && !used.includes(nonce);
  const card = { hospital, invitation: { termsHash, nonce, issuedAt } };
  const server = {
    address: movedServer ?? invitation.server,
    policy,
    isSimulated: terms.isSimulated,
    ...terms.unattested,
  };
  const isResumed = before !== undefined && used.includes(termsHash);
  return withConsortium(book, {
    officeKey,
    hospital,
    office: terms.office,
    server: isResumed ? before.server : server,
    cards: makesCard ? [...cards, { card: makeCard(identityOf(book), card, offerSecret), offerSecret }] : cards,
    known,
    used: [...new Set([...used, termsHash, nonce])],
  });
}

/** A confirmed code replaces what was known about the hospitals that it covers, and drops those that its sums do not have. */
function withConfirmed(before: Consortium, { invitation }: CheckedInvitation, members: Confirmed, atMs: number) {
  const { terms, hospital: own, validates } = invitation;
  const named = keyGroupOf(terms, own, validates)?.named ?? [];
  const byHospital = Map.groupBy(members, ({ hospital }) => hospital);
  const absent = before.known.filter(({ hospital }) => named.includes(hospital) && !byHospital.has(hospital));
  const confirmed = [...byHospital].flatMap(([hospital, presented]) => {
    const { identity } = expectDefined(presented[0], 'identity');
    // If a name had several identities, the code does not say which one is current.
    if (hospital === own || presented.some((other) => other.identity !== identity)) return [];
    const same = before.known.find((one) => one.identity === identity);
    return { ...same, hospital, name: hospitalNameIn(terms, hospital), identity, confirmedAtMs: atMs };
  });
  return { ...before, known: [...absent, ...confirmed] };
}

/**
 * Answers the process that takes part in a study.
 * @param movedServer The server's address, if the user has replaced the one in the invitation.
 */
export function studyKeeper(
  store: BookStore,
  checked: CheckedInvitation,
  movedServer: string | null,
  nowMs: () => number,
): MemberKeeper {
  const place = { officeKey: checked.officeKey, hospital: checked.invitation.hospital };
  return async (question) => {
    if (question.kind === 'grant') {
      const book = await store.update((before) => withStudy(before, checked, movedServer));
      return grantJson(question.publicKey, grantOf(book, place));
    }
    await store.update((book) =>
      withConsortium(book, withConfirmed(consortiumIn(book, place), checked, question.members, nowMs())),
    );
    return '';
  };
}

/** Answers the process that fetches offers, which only asks for its grant. */
export function fetchKeeper(store: BookStore, place: Place): MemberKeeper {
  return async (question) => {
    if (question.kind !== 'grant') throw new TypeError('fetching offers changes no member');
    return grantJson(question.publicKey, grantOf(expectDefined(await store.read(), 'member book'), place));
  };
}

export async function consortiaIn(store: BookStore): Promise<readonly ConsortiumView[]> {
  const book = await store.read();
  if (book === null) return [];
  const fingerprint = identityCode(identityOf(book).key);
  return book.consortia.map(({ officeKey, hospital, office, server, known }) => ({
    officeKey,
    hospital,
    isSimulated: server.isSimulated,
    office,
    server: server.address,
    fingerprint,
    members: known.map(({ identity, ...member }) => ({ ...member, fingerprint: identityCode(identity) })),
  }));
}

/** Forgets a member, whose next study then needs the members' code again. */
export async function forgetMember(store: BookStore, place: Place, member: string, log: Log): Promise<void> {
  await store.update((book) => {
    const before = consortiumIn(book, place);
    return withConsortium(book, { ...before, known: before.known.filter(({ hospital }) => hospital !== member) });
  });
  const object = { kind: 'hospital', id: member };
  await log.append({ action: 'member.forgotten', role: 'steward', outcome: 'done', object });
}

/** Revokes the hospital's identity and gives it a new one. Each consortium's server is told when the hospital next asks it for offers. */
export async function replaceIdentity(store: BookStore, log: Log): Promise<void> {
  await store.update((book) => ({
    ...book,
    seed: newSeed(),
    revocations: [...book.revocations, identityOf(book).revoke()].slice(-100),
    consortia: book.consortia.map((consortium) => ({ ...consortium, cards: [] })),
  }));
  await log.append({ action: 'identity.replaced', role: 'steward', outcome: 'done' });
}
