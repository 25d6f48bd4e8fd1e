// Builds the governance records that a hospital needs before a dataset may be used in a federated study: a study, an approval, and a
// consent signed for exactly that study's terms. They are filled in from the invitation and the existing records. The functions are pure,
// and shared by the app and the command line.

import type { DatasetCard } from './dataset.ts';
import { dayOf } from './days.ts';
import { recordId } from './record-ids.ts';
import { isForTerms, type Approval, type Consent, type GovernanceRecord, type StudyEntry } from './records.ts';
import { coversUses, type StatedUses } from './stated-uses.ts';

export type Joining = {
  readonly terms: {
    readonly title: string;
    readonly office: string;
    readonly purpose: string;
    readonly uses?: StatedUses | undefined;
  };
  /** Null for a permission that covers only work on this computer. */
  readonly termsHash: string | null;
  /** The project that the user has named. If absent, it is looked up by the terms. */
  readonly project?: StudyEntry | undefined;
  readonly card: Pick<DatasetCard, 'dataset' | 'version' | 'permittedUse' | 'signatures'> & {
    readonly identifiers: { readonly verdict: { readonly kind: string } };
  };
  readonly records: readonly GovernanceRecord[];
  readonly atMs: number;
};

export type ApprovalFacts = Pick<Approval, 'number' | 'committee' | 'validUntil'>;

export type JoiningAnswers = Pick<Consent, 'hospital' | 'lawfulBasis'> & {
  /** The existing study record to use. Null creates a new one. */
  readonly study: StudyEntry | null;
  /** The intended uses, needed only when a new study record is created. */
  readonly uses: StudyEntry['uses'];
  /** An existing approval, which may belong to another study, or the details that the user entered for a new one. Null for public data. */
  readonly approval: Approval | ApprovalFacts | null;
  /** The last day of a new study record that has no approval. */
  readonly validUntil?: string;
  /** The names of the signers. There are two if `needsTwoSignatures` is true. */
  readonly names: readonly string[];
  /** If absent, the dataset's earlier permitted uses are kept. */
  readonly permittedUse?: Consent['permittedUse'] | undefined;
};

const normalisedTitle = (title: string): string =>
  title
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

const consentsIn = (records: Joining['records']): readonly Consent[] =>
  records.filter((record) => record.kind === 'consent');

/**
 * Finds the current study record that an invitation refers to, by its terms hash or else by its title. Returns null if there is none.
 * The study office chooses the title, so the title alone never gives another use the ethics approval of an earlier study.
 */
export function studyOfTerms({ terms, termsHash, project, records, atMs }: Omit<Joining, 'card'>): StudyEntry | null {
  if (project !== undefined) return project;
  const open = records.filter((record) => record.kind === 'study').filter(({ endsOn }) => endsOn >= dayOf(atMs));
  const isNamesake = (study: StudyEntry): boolean =>
    normalisedTitle(study.title) === normalisedTitle(terms.title) && coversUses(study.uses, terms.uses);
  if (termsHash === null) return open.findLast(isNamesake) ?? null;
  const signed = new Set(consentsIn(records).flatMap((one) => (one.termsHash === termsHash ? [one.study] : [])));
  return (
    open.findLast((study) => study.termsHash === termsHash || signed.has(study.id)) ??
    open.findLast((study) => isNamesake(study) && (study.termsHash === null || study.purpose === terms.purpose)) ??
    null
  );
}

/** Returns this dataset's consents for these terms. registry/permission.ts decides whether they are in force. */
export function consentsForTerms({ card, termsHash, records }: Joining, study: StudyEntry): readonly Consent[] {
  if (termsHash === null) return [];
  return consentsIn(records).filter(
    (one) => one.dataset === card.dataset && one.study === study.id && isForTerms(one, study, termsHash),
  );
}

/** Returns the dataset's latest consent that has not been withdrawn, preferring one for this study. Null if there is none. */
export function earlierConsent({ card, records }: Joining, study: StudyEntry | null): Consent | null {
  const own = consentsIn(records).filter((one) => one.dataset === card.dataset && one.withdrawnAtMs === null);
  return own.findLast((one) => one.study === study?.id) ?? own.at(-1) ?? null;
}

export const needsTwoSignatures = (joining: Joining, study: StudyEntry | null): boolean =>
  joining.card.identifiers.verdict.kind === 'override' || earlierConsent(joining, study)?.needsSecondSignature === true;

/** Returns the uses that the dataset's last permission allows. A dataset without one may be used for health research. */
export function permittedUseSoFar(joining: Joining, study: StudyEntry | null): Consent['permittedUse'] {
  const permitted = (earlierConsent(joining, study) ?? joining.card).permittedUse;
  return permitted.length > 0 ? permitted : [{ code: 'DUO:0000006', value: null }];
}

/** Returns the records that are still missing, in an order in which they can be added. The consent comes last. */
export function recordsToJoin(joining: Joining, answers: JoiningAnswers): readonly GovernanceRecord[] {
  const { terms, termsHash, card, records, atMs } = joining;
  const today = dayOf(atMs);
  const study: StudyEntry = answers.study ?? {
    kind: 'study',
    id: recordId(terms.title, records),
    title: terms.title.slice(0, 300),
    sponsor: terms.office.slice(0, 300),
    purpose: terms.purpose,
    uses: answers.uses,
    startsOn: today,
    endsOn: answers.approval?.validUntil ?? answers.validUntil ?? today,
    termsHash,
    onWithdrawal: 'continue',
  };
  const given = answers.approval;
  const approval: Approval | null =
    given === null || ('studies' in given && given.studies.includes(study.id))
      ? given
      : {
          kind: 'approval',
          validFrom: today,
          document: null,
          ...given,
          id: recordId(given.number, [...records, study]),
          studies: [study.id],
        };
  const needed = approval ? [study, approval] : [study];
  const earlier = earlierConsent(joining, answers.study);
  const sameStudy = earlier?.study === study.id ? earlier : null;
  const agreed =
    sameStudy?.approval === (approval?.id ?? null) && sameStudy.validUntil >= today ? [sameStudy.validUntil] : [];
  const consent: Consent = {
    kind: 'consent',
    id: recordId(`${card.dataset}-v${card.version}-${study.id}`, [...records, ...needed]),
    hospital: answers.hospital,
    dataset: card.dataset,
    version: card.version,
    study: study.id,
    approval: approval?.id ?? null,
    agreement: sameStudy?.agreement ?? null,
    ...(termsHash !== null && { termsHash }),
    lawfulBasis: answers.lawfulBasis,
    validFrom: today,
    validUntil: [study.endsOn, ...agreed].reduce(
      (first, day) => (day < first ? day : first),
      approval?.validUntil ?? study.endsOn,
    ),
    permittedUse: answers.permittedUse ?? permittedUseSoFar(joining, answers.study),
    statements: { noOtherIdentifiers: true, mayWithdraw: true },
    signatures: answers.names.map((name, place) => ({ name, role: place === 0 ? 'steward' : 'second-steward', atMs })),
    needsSecondSignature: needsTwoSignatures(joining, answers.study),
    withdrawnAtMs: null,
  };
  return [...needed.filter(({ id }) => !records.some((known) => known.id === id)), consent];
}
