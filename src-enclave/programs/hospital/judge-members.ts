// Decides whether a study's members are accepted: because the user has confirmed their code, because the hospital knows them all from an
// earlier study, or on trust.

import type { Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import type { KnownMember } from '../../common/schemas/study/known-members.ts';
import {
  changeSentences,
  membersCodeSchema,
  onlyLacksMembers,
  type KeyGroup,
  type MemberChanges,
  type MembersView,
} from '../../common/schemas/study/members.ts';
import type { InvitationBody } from '../../common/schemas/study/study.ts';
import { lacksEvidence } from '../../common/schemas/study/unattested.ts';
import type { MemberKey } from '../../common/wire/key-messages.ts';
import type { MemberList } from './member-list.ts';

type Evidence = {
  /** The code over the keys in `list`. */
  readonly code: string;
  readonly list: MemberList;
  readonly answer: HospitalJob['membersCode'];
  readonly known: readonly KnownMember[];
};

export const isCode = (answer: Evidence['answer']): boolean => membersCodeSchema.safeParse(answer).success;

/** Returns how the study's members differ from the known ones, or null if they do not. A known hospital may have sent no key yet. */
function changesOf(
  keys: readonly MemberKey[],
  known: readonly KnownMember[],
  { terms, hospital: own }: InvitationBody,
  group: KeyGroup,
): MemberChanges | null {
  const presented = Map.groupBy(keys, ({ hospital }) => hospital);
  const knownAs = new Map(known.map((member) => [member.hospital, member]));
  const isChanged = (hospital: string, [key, ...others]: readonly MemberKey[]): boolean => {
    const member = knownAs.get(hospital);
    if (member === undefined) return hospital === own && others.length > 0;
    // Whoever holds a stolen backup can sign a second key with the known identity.
    return others.length > 0 || member.isRevoked === true || key?.identity?.key !== member.identity;
  };
  const inGroup = [...new Set([...group.named, ...presented.keys()])];
  const nameOf = (hospital: string): string => hospitalNameIn(terms, hospital);
  const changes = {
    added: inGroup.filter((hospital) => hospital !== own && !knownAs.has(hospital)).map(nameOf),
    changed: [...presented].flatMap(([hospital, sent]) => (isChanged(hospital, sent) ? nameOf(hospital) : [])),
    // A trainer that the terms now list as a validator is missing from the sums too.
    missing: known.filter(({ hospital }) => !inGroup.includes(hospital)).map(({ name }) => name),
  };
  return Object.values(changes).some(({ length }) => length > 0) ? changes : null;
}

export function judgeMembers(evidence: Evidence, invitation: InvitationBody, group: KeyGroup): MembersView {
  const { code, answer, known } = evidence;
  const { keys, confirmed, recognised } = evidence.list;
  const members = [...Map.groupBy(keys, ({ hospital }) => hospital)]
    .map(([hospital, own]) => ({ hospital, keys: own.length }))
    .toSorted((left, right) => (left.hospital < right.hospital ? -1 : 1));
  const awaited = group.named.filter((name) => !keys.some(({ hospital }) => hospital === name));
  const view = { code, members, awaited };
  const pinned = isCode(answer) ? answer : confirmed;
  if (pinned === code) return { ...view, state: 'confirmed' };
  const changes = known.length === 0 ? null : changesOf(keys, known, invitation, group);
  // If the user has entered a code that never matched, the other hospitals may have been shown other keys.
  if (pinned === confirmed) {
    if (recognised === code) return { ...view, state: 'known' };
    // A user who has confirmed an earlier code of this study has accepted that it begins without the awaited hospitals.
    const isComplete = awaited.length === 0 || confirmed !== null;
    if (known.length > 0 && changes === null) return { ...view, state: isComplete ? 'known' : 'awaiting' };
  }
  // An attested server admits a second key only after the office has freed the hospital's place. Any other server may have made it up.
  const isSuspect = keys.length > members.length && lacksEvidence(invitation.terms);
  const canTrust = pinned === null && recognised === undefined && known.length === 0 && !isSuspect;
  if (canTrust && answer !== 'ask') return { ...view, state: 'unconfirmed' };
  return { ...view, state: 'asked', ...(canTrust && { canTrust }), ...(changes && { changes }) };
}

/** @param hasOtherCode True if the user has confirmed or entered a code, which differs from this one. */
export function confirmationNeeded(view: MembersView, hasOtherCode: boolean): Failure {
  const { code, canTrust, changes } = view;
  if (canTrust) return failureFor('members-not-confirmed', 'membersCodeOrTrust', { code });
  const problem = changes
    ? sentence('members.differ', { changes: changeSentences(changes) })
    : sentence(hasOtherCode ? 'failures.membersCodeDiffers' : 'failures.membersCodeUnconfirmed');
  const remedy = onlyLacksMembers(view) ? 'membersAbsent' : 'membersCodeNeeded';
  return failureFor('members-not-confirmed', remedy, { problem, code });
}
