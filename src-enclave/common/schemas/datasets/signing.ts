// The form with which a data steward permits a dataset's use in a project or study: how it is prefilled from existing records, how it is
// validated, and which records it gives. The functions are pure, and shared by the app and the command line.

import { dayOf } from './days.ts';
import { matchUse } from './duo.ts';
import { isSamePerson } from './import-steps.ts';
import {
  earlierConsent,
  needsTwoSignatures,
  permittedUseSoFar,
  recordsToJoin,
  studyOfTerms,
  type ApprovalFacts,
  type Joining,
} from './joining.ts';
import { needsApproval, type Approval, type Consent, type GovernanceRecord, type StudyEntry } from './records.ts';
import type { StatedUses } from './stated-uses.ts';

export type Signing = ApprovalFacts & {
  /** The ID of an existing ethics approval, `new` to enter one, or null if none is chosen. */
  readonly approval: string | null;
  readonly hospital: string;
  readonly lawfulBasis: Consent['lawfulBasis'] | null;
  /** What the steward states about a new project. It counts only where the terms state nothing. */
  readonly uses: StatedUses;
  /** If absent, the dataset's earlier permitted uses are kept. */
  readonly permittedUse?: Consent['permittedUse'] | undefined;
  readonly name: string;
  readonly secondName: string;
};

/** Describes a dataset that is still being imported, so that the form can be validated before the dataset is stored. */
export const outlineOfCard = (dataset: string, needsSecondSignature: boolean): Joining['card'] => ({
  dataset,
  version: 1,
  permittedUse: [],
  signatures: [],
  identifiers: { verdict: { kind: needsSecondSignature ? 'override' : 'clean' } },
});

/** Returns the unexpired ethics approvals without duplicates, starting with those that cover the invitation's study. */
export function approvalsToChoose(joining: Joining): readonly Approval[] {
  const study = studyOfTerms(joining)?.id ?? '';
  const isOwn = ({ studies }: Approval): number => Number(studies.includes(study));
  const all = joining.records
    .filter((record) => record.kind === 'approval')
    .filter(({ validUntil }) => validUntil >= dayOf(joining.atMs))
    .toReversed()
    .toSorted((a, b) => isOwn(b) - isOwn(a));
  return all.filter((one, at) => all.findIndex(({ number }) => number === one.number) === at);
}

/**
 * Prefills the form from existing records. Another study's approval is never preselected, because only a person can know whether it covers
 * this study.
 * @param invitedAs The hospital's name in the study, which is used until the hospital has signed a consent.
 */
export function knownSigning(joining: Joining, invitedAs = ''): Signing {
  const study = studyOfTerms(joining);
  const earlier = earlierConsent(joining, study);
  const last = earlier ?? joining.records.findLast((record) => record.kind === 'consent');
  const approvals = approvalsToChoose(joining);
  const covering = approvals.filter(({ studies }) => study !== null && studies.includes(study.id));
  const own = covering.find(({ id }) => id === earlier?.approval) ?? covering[0];
  return {
    approval: own?.id ?? (approvals.length === 0 ? 'new' : null),
    number: '',
    committee: joining.records.findLast((record) => record.kind === 'approval')?.committee ?? '',
    validUntil: '',
    hospital: last?.hospital ?? invitedAs,
    lawfulBasis: earlier?.lawfulBasis ?? null,
    uses: {},
    name: (last ?? joining.card).signatures[0]?.name ?? '',
    secondName: '',
  };
}

export type SigningProblem =
  | 'approval'
  | 'newApproval'
  | 'ended'
  | 'until'
  | 'hospital'
  | 'basis'
  | 'research'
  | 'disease'
  | 'commercial'
  | 'use'
  | 'name'
  | 'secondName';

const statedUses = ({ terms }: Joining, form: Signing): StatedUses => ({ ...form.uses, ...terms.uses });

/** Returns the uses of the existing project, or those of a new one. A study on clinical texts is health research unless stated otherwise. */
function usesOf(joining: Joining, form: Signing): StudyEntry['uses'] {
  const { research = 'health', disease = '', isCommercial = null } = statedUses(joining, form);
  return (
    studyOfTerms(joining)?.uses ?? {
      research: [research],
      disease: research === 'disease' ? disease.trim() : null,
      isCommercial,
      isForProfit: isCommercial,
      country: null,
      institution: null,
    }
  );
}

/** Returns null for public data without an approval, and undefined if an approval must still be chosen. */
function approvalOf(joining: Joining, form: Signing): Approval | ApprovalFacts | null | undefined {
  const typed = { number: form.number.trim(), committee: form.committee.trim(), validUntil: form.validUntil };
  const chosen = form.approval === 'new' ? typed : approvalsToChoose(joining).find(({ id }) => id === form.approval);
  const isOmitted = chosen === undefined || chosen.number === '';
  return isOmitted && !needsApproval(form.lawfulBasis) ? null : chosen;
}

/** Asks for each statement about a new project on which the dataset's permitted uses depend, instead of assuming it. */
function problemsOfUse(joining: Joining, form: Signing): readonly SigningProblem[] {
  const study = studyOfTerms(joining);
  const permitted = [...(form.permittedUse ?? permittedUseSoFar(joining, study)), ...joining.card.permittedUse];
  const uses = usesOf(joining, form);
  const conflictsOf = (other: Partial<StudyEntry['uses']>): number =>
    matchUse({ ...uses, ...other }, permitted, dayOf(joining.atMs)).filter(({ verdict }) => verdict === 'conflicts')
      .length;
  if (study === null) {
    const limitsResearch = permitted.some(({ code }) => researchLimits.has(code));
    const limitsCommerce = conflictsOf({}) > conflictsOf({ isCommercial: false, isForProfit: false });
    const open = [
      limitsResearch && statedUses(joining, form).research === undefined && 'research',
      uses.disease === '' && 'disease',
      limitsCommerce && uses.isCommercial === null && 'commercial',
    ] as const;
    if (open.some(Boolean)) return open.filter((problem) => problem !== false);
  }
  return conflictsOf({}) > 0 ? ['use'] : [];
}

/** The permitted uses that are narrower than health research, or that exclude a part of it. */
const researchLimits: ReadonlySet<string> = new Set(['DUO:0000007', 'DUO:0000011', 'DUO:0000015', 'DUO:0000016']);

/** Returns everything that is missing or wrong in the form. */
export function signingProblems(joining: Joining, form: Signing): readonly SigningProblem[] {
  const study = studyOfTerms(joining);
  const today = dayOf(joining.atMs);
  const approval = approvalOf(joining, form);
  const isIncomplete = Object.values(approval ?? {}).includes('');
  const lacksSecond = form.secondName.trim() === '' || isSamePerson(form.name, form.secondName);
  const problems = [
    approval === undefined && 'approval',
    isIncomplete && 'newApproval',
    !isIncomplete && (approval?.validUntil ?? today) < today && 'ended',
    approval === null && study === null && form.validUntil < today && 'until',
    form.hospital.trim() === '' && 'hospital',
    form.lawfulBasis === null && 'basis',
    ...problemsOfUse(joining, form),
    form.name.trim() === '' && 'name',
    needsTwoSignatures(joining, study) && lacksSecond && 'secondName',
  ] as const;
  return problems.filter((problem) => problem !== false);
}

/** Returns the governance records to add, or the first problem with the form. */
export function signed(joining: Joining, form: Signing): readonly GovernanceRecord[] | SigningProblem {
  const [problem] = signingProblems(joining, form);
  const { lawfulBasis, validUntil, permittedUse } = form;
  if (problem !== undefined || lawfulBasis === null) return problem ?? 'basis';
  const study = studyOfTerms(joining);
  const names = needsTwoSignatures(joining, study) ? [form.name, form.secondName] : [form.name];
  return recordsToJoin(joining, {
    study,
    uses: usesOf(joining, form),
    approval: approvalOf(joining, form) ?? null,
    validUntil,
    hospital: form.hospital.trim(),
    lawfulBasis,
    names: names.map((name) => name.trim()),
    permittedUse,
  });
}
