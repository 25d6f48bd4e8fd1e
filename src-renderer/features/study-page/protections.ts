// Works out how a study that has ended was protected, as far as this computer knows. A protection that was not used is listed too.

import {
  decodeTerms,
  issuedKeysCaution,
  lacksEvidence,
  type StudyTerms,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import type { VerdictKind } from '../../components/verdict-shape.tsx';

const verdicts = {
  secure: 'proved',
  securePair: 'caution',
  notSecure: 'caution',
  split: 'caution',
  private: 'proved',
  ownPrivate: 'proved',
  notPrivate: 'caution',
  attested: 'proved',
  attestedOpenMemory: 'caution',
  notAttested: 'caution',
  simulated: 'simulated',
  codeConfirmed: 'proved',
  membersKnown: 'proved',
  officeTrusted: 'caution',
  codeUnknown: 'notChecked',
  officeKeys: 'caution',
  pads: 'proved',
  encrypted: 'proved',
} as const satisfies Record<string, VerdictKind>;

/** The key of a protection's texts under `finishedStudy.protections`. */
type ProtectionId = keyof typeof verdicts;

function trainingProtections(terms: StudyTerms, study: StudyView | null): readonly ProtectionId[] {
  const { mode, isSecure, privacy, counts } = decodeTerms(terms);
  if (study?.validates || counts?.given !== undefined) return [];
  const ownPrivacy = typeof study?.hidingEpsilon === 'number' ? 'ownPrivate' : 'notPrivate';
  const secure = terms.minimumHospitals === 2 ? 'securePair' : 'secure';
  return [mode === 'split' ? 'split' : isSecure ? secure : 'notSecure', privacy ? 'private' : ownPrivacy];
}

/** A hospital or office exchanges nothing with a server that fails the attestation which the terms require. */
function serverProtection(terms: StudyTerms, study: StudyView | null): ProtectionId {
  if (terms.isSimulated) return 'simulated';
  if (lacksEvidence(terms)) return 'notAttested';
  return study?.software && study.software.server !== 'confidential' ? 'attestedOpenMemory' : 'attested';
}

/** Returns null if the study had no sums that need keys. */
function keyProtection(terms: StudyTerms, study: StudyView | null): ProtectionId | null {
  if (issuedKeysCaution(terms, study ?? {}) !== null) return 'officeKeys';
  if (study === null) return terms.ownKeys ? 'codeUnknown' : null;
  const { members } = study.progress;
  if (members === undefined || members.state === 'asked' || members.state === 'awaiting') return null;
  return ({ confirmed: 'codeConfirmed', known: 'membersKnown', unconfirmed: 'officeTrusted' } as const)[members.state];
}

/** @param study This computer's part as a hospital, or null if it is only the study office. */
export function protectionsOf(
  terms: StudyTerms,
  study: StudyView | null,
): readonly { readonly id: ProtectionId; readonly kind: VerdictKind }[] {
  // The operator of a Flower server decides how its connections are encrypted.
  const channel = terms.flower ? null : terms.channel === 'pad' ? 'pads' : 'encrypted';
  const ids = [
    ...trainingProtections(terms, study),
    serverProtection(terms, study),
    keyProtection(terms, study),
    channel,
  ] as const;
  return ids.filter((id) => id !== null).map((id) => ({ id, kind: verdicts[id] }));
}
