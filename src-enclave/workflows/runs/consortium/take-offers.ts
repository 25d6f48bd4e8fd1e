// Decrypts and checks the offers that a consortium's server has sent, and saves each as the invitation of a study that awaits approval.
// The server is not trusted: it may repeat, withhold or alter what the study office gave it.

import { mkdir } from 'node:fs/promises';
import { expectDefined } from '../../../common/base/expect.ts';
import { hasCode } from '../../../common/base/failure.ts';
import type { FetchedOffers, Offer } from '../../../common/schemas/study/consortium.ts';
import type { ConsortiumId, ConsortiumServer, OffersOutcome } from '../../../common/schemas/study/known-members.ts';
import type { InvitationBody } from '../../../common/schemas/study/study.ts';
import type { BookStore, Consortium, MemberBook } from '../../../data/registry/member-book.ts';
import { addsNoSoftware } from '../../../security/attestation/policy-software.ts';
import { readInvitation, type CheckedInvitation } from '../../../security/channel/invitation.ts';
import { isGenuineRevocation } from '../../../security/consortium/identity.ts';
import { openOffer } from '../../../security/consortium/offers.ts';
import { StudyFolder, studyIdOf } from '../study-folder.ts';
import { consortiumIn, identityOf, withConsortium } from './membership.ts';

type Problem = OffersOutcome['problems'][number];
type Opened = CheckedInvitation & { readonly bytes: Uint8Array };

/** Returns null unless the offer holds an invitation that the consortium's office made for this hospital. */
function opened(book: MemberBook, { officeKey, hospital, cards }: Consortium, offer: Offer): Opened | null {
  const identity = identityOf(book);
  const bytes = cards.map(({ offerSecret }) => openOffer(identity, offerSecret, offer)).find((one) => one !== null);
  if (bytes === undefined) return null;
  try {
    const checked = readInvitation(bytes, officeKey);
    return checked.invitation.hospital === hospital ? { ...checked, bytes } : null;
  } catch (error) {
    if (hasCode(error, 'invitation-invalid')) return null;
    throw error;
  }
}

/** An offer must not move the hospital to a server of the office's choice. That takes an invitation file. */
function isSameServer({ terms, policy }: InvitationBody, known: ConsortiumServer): boolean {
  const isSameKind = terms.isSimulated === known.isSimulated && terms.unattested?.serverKey === known.serverKey;
  if (!terms.consortium?.isSubmitted || !isSameKind) return false;
  return known.serverKey !== undefined || addsNoSoftware(policy, known.policy);
}

function problemOf(invitation: InvitationBody, book: MemberBook, server: ConsortiumServer, nowMs: number) {
  if (!isSameServer(invitation, server)) return 'otherServer';
  if (Date.parse(invitation.expiresAt) < nowMs) return 'expired';
  // The restored book does not know which offers were taken after its backup.
  return Date.parse(invitation.issuedAt) <= (book.restoredAtMs ?? 0) ? 'beforeRestore' : null;
}

/** Marks the known members whose identities are revoked, and reports those that this is news about. */
async function takeRevocations(store: BookStore, id: ConsortiumId, { revocations }: FetchedOffers): Promise<Problem[]> {
  const revoked = new Set(revocations.filter(isGenuineRevocation).map(({ identity }) => identity));
  const problems: Problem[] = [];
  await store.update((book) => {
    const before = consortiumIn(book, id);
    if (revoked.has(identityOf(book).key)) problems.push({ code: 'ownRevoked', name: id.hospital });
    const known = before.known.map((member) => {
      if (member.isRevoked || !revoked.has(member.identity)) return member;
      problems.push({ code: 'memberRevoked', name: member.name });
      return { ...member, isRevoked: true as const };
    });
    return withConsortium(book, { ...before, known });
  });
  return problems;
}

export async function takeOffers(
  store: BookStore,
  id: ConsortiumId,
  fetched: FetchedOffers,
  { dataRoot, nowMs }: { readonly dataRoot: string; readonly nowMs: () => number },
): Promise<OffersOutcome> {
  const problems = await takeRevocations(store, id, fetched);
  const studies: string[] = [];
  for (const offer of fetched.offers) {
    const book = expectDefined(await store.read(), 'member book');
    const consortium = consortiumIn(book, id);
    const taken = opened(book, consortium, offer);
    if (taken === null) {
      problems.push({ code: 'unreadable', name: consortium.office });
      continue;
    }
    const { invitation, termsHash, bytes } = taken;
    if (consortium.used.includes(termsHash) || consortium.used.includes(invitation.nonce)) continue;
    const code = problemOf(invitation, book, consortium.server, nowMs());
    if (code !== null) {
      problems.push({ code, name: invitation.terms.title });
      continue;
    }
    const study = await studyIdOf(dataRoot, taken);
    const folder = StudyFolder.of(dataRoot, study);
    await mkdir(folder.path, { recursive: true, mode: 0o700 });
    await folder.keepInvitation(bytes);
    await store.update((now) => {
      const before = consortiumIn(now, id);
      return withConsortium(now, { ...before, used: [...before.used, invitation.nonce] });
    });
    studies.push(study);
  }
  return { studies, problems };
}
