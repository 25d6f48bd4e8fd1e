// Decides whether a dataset may be used in a study right now. Commands, the app, resumed runs and every new round all use this check. Each
// required record must exist and be in force, and the first one that is not gives the reason for refusal.

import { assertNever } from '../../common/base/expect.ts';
import type { Failure, Phrase } from '../../common/base/failure.ts';
import { englishOr, failureFor, inEnglish } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { coversVersion, isSignedOff, type DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import { matchUse } from '../../common/schemas/datasets/duo.ts';
import {
  isForTerms,
  type Consent,
  type Permission,
  type PermissionRefusal,
  needsApproval,
} from '../../common/schemas/datasets/records.ts';
import { responds } from '../../common/schemas/tasks/index.ts';
import type { DatasetRegistry, RegisteredVersion } from './datasets.ts';
import { dayOf } from '../../common/schemas/datasets/days.ts';
import type { Records } from './records.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';

type PermissionQuestion = {
  readonly dataset: string;
  /** Null for the newest version. */
  readonly version: number | null;
  readonly study: string;
  readonly atMs: number;
  /** The hash of a federated study's terms. If it is given, only consents for these terms count. */
  readonly termsHash?: string | undefined;
  /** True for a test run in the app, which may use locally assigned labels, forms or responses before any governance record exists. */
  readonly isTestRun?: boolean;
};

type Registry = {
  readonly datasets: Pick<DatasetRegistry, 'find'>;
  readonly records: Pick<Records, 'find' | 'consentsOf' | 'inheritedConsentsOf' | 'missingWithdrawals'>;
};

const soonMs = 30 * 24 * 3_600_000;

export function permissionFor(question: PermissionQuestion, { datasets, records }: Registry): Permission {
  const { atMs } = question;
  const version = datasets.find(question.dataset, question.version);
  if (version === null) return refuse('dataset-unknown', question.dataset);
  const unusable = unusableVersion(version);
  if (unusable !== null) return unusable;
  if (
    question.isTestRun === true &&
    ((version.card.labelled ?? version.card.form) !== undefined || responds(version.card.task))
  ) {
    const { study } = question;
    const permitted = {
      kind: 'permitted',
      consent: study,
      approval: study,
      untilMs: Infinity,
      endsSoon: false,
    } as const;
    return refusalOfLocalUse(version.card, records, atMs) ?? permitted;
  }
  return permissionInStudy(version.card, question, records);
}

function permissionInStudy(
  card: DatasetCard,
  question: Pick<PermissionQuestion, 'study' | 'atMs' | 'termsHash'>,
  records: Registry['records'],
): Permission {
  const { atMs, termsHash } = question;
  const missing = refusalForMissing(card, records);
  if (missing !== null) return missing;
  if (!isSignedOff(card)) return refuse('dataset-unsigned', null);
  const study = records.find(question.study);
  if (study?.kind !== 'study') return refuse('study-unknown', question.study);
  if (endOf(study.endsOn) <= atMs) return refuse('study-ended', study.id, endOf(study.endsOn));
  const consents = records
    .consentsOf(card.dataset)
    .filter((consent) => termsHash === undefined || isForTerms(consent, study, termsHash))
    .filter((consent) => consent.study === study.id && coversVersion(consent, card));
  const outcomes = consents.map((consent) => permissionFromConsent(consent, atMs, records));
  const permitted = outcomes.find((outcome) => outcome.kind === 'permitted');
  if (permitted === undefined) return outcomes.at(-1) ?? refuse('consent-missing', study.id);
  const untilMs = Math.min(permitted.untilMs, endOf(study.endsOn));
  // A dataset that was imported without a permission has no restrictions of its own, so only its consent applies.
  const { permittedUse } = card;
  const conflict =
    permittedUse.length === 0
      ? undefined
      : matchUse(study.uses, permittedUse, dayOf(atMs)).find(({ verdict }) => verdict === 'conflicts');
  if (conflict !== undefined) return refuse('use-conflict', conflict.code);
  // This check is the last, so that it never hides a withdrawal or a record that is still missing.
  if (startOf(study.startsOn) > atMs) return refuse('study-not-started', study.id, startOf(study.startsOn));
  return { ...permitted, untilMs, endsSoon: untilMs - atMs < soonMs };
}

/**
 * Returns the reason to refuse a use outside any study (labelling, a test run in the app, or measuring text lengths), or null to allow it.
 * Such uses need no consent, but they end when all the dataset's consents are withdrawn or all consents for this version have ended.
 * For an unsigned dataset they also end at its time limit. A further question without a consent follows those of its letters.
 */
function refusalOfLocalUse(card: DatasetCard, records: Registry['records'], atMs: number): Refused | null {
  const missing = refusalForMissing(card, records);
  if (missing !== null) return missing;
  const { signByMs = Infinity } = card;
  if (!isSignedOff(card) && signByMs <= atMs) return refuse('sign-off-overdue', null, signByMs);
  const own = records.consentsOf(card.dataset);
  const origin = own.length === 0 ? card.lettersOf : undefined;
  const consents = origin ? records.inheritedConsentsOf(origin.dataset) : own;
  const areAllWithdrawn = consents.every(({ withdrawnAtMs }) => withdrawnAtMs !== null);
  const endings = consents
    .filter((consent) => areAllWithdrawn || (origin ? consent.version >= origin.version : coversVersion(consent, card)))
    .map((consent) => {
      const study = records.find(consent.study);
      if (study?.kind === 'study' && endOf(study.endsOn) <= atMs)
        return refuse('study-ended', study.id, endOf(study.endsOn));
      const outcome = permissionFromConsent(consent, atMs, records);
      // A consent that is not yet in force is treated like no consent, so it does not block local use.
      const hasEnded = consent.withdrawnAtMs !== null || (outcome.untilMs ?? Infinity) <= atMs;
      return outcome.kind === 'refused' && hasEnded ? outcome : null;
    });
  return endings.includes(null) ? null : (endings.at(-1) ?? null);
}

/**
 * Call this before rows are used outside any study.
 * @throws Failure not-permitted, with the reason in the message.
 */
export function requireLocalUse(card: DatasetCard, { records }: Pick<Registry, 'records'>, atMs: number): void {
  const refusal = refusalOfLocalUse(card, records, atMs);
  if (refusal !== null) throw notUsable(card.dataset, refusal);
}

/** Returns why a version's texts may not be exported, or null if it is signed and a permission for some project is in force. */
export function refusalOfTextExport(
  card: DatasetCard,
  { records }: Pick<Registry, 'records'>,
  atMs: number,
): Failure | null {
  if (!isSignedOff(card)) return failureFor('not-permitted', 'textsNeedSignature');
  let why: Phrase = sentence('failures.noConsentYet');
  for (const { study } of records.consentsOf(card.dataset)) {
    const permission = permissionInStudy(card, { study, atMs }, records);
    if (permission.kind === 'permitted') return null;
    why = refusalPhrase(permission);
  }
  return failureFor('not-permitted', 'textsNeedPermission', { dataset: card.dataset, why });
}

function refusalForMissing(card: DatasetCard, records: Registry['records']): Refused | null {
  const missing = records.missingWithdrawals().find(({ dataset }) => dataset === null || dataset === card.dataset);
  if (missing === undefined) return null;
  if (missing.kind === 'restore') return refuse('restore-unsettled', missing.id, missing.atMs);
  return refuse('withdrawal-missing', missing.id);
}

/** Explains why no model may leave while restored data of this date may lack withdrawals. */
export const releaseAfterRestore = (sinceMs: number): Failure =>
  failureFor('not-permitted', 'releaseAfterRestore', {
    why: sentence('failures.restoreUnsettled', { day: dayPhrase(sinceMs) }),
  });

function unusableVersion({ state, card }: RegisteredVersion): Permission | null {
  switch (state) {
    case 'ready':
      return card.toLabel === undefined ? null : refuse('dataset-unlabelled', null);
    case 'removed':
      return refuse('dataset-removed', null);
    case 'damaged':
      return refuse('dataset-damaged', null);
    case 'awaiting-signature':
      return refuse('dataset-unsigned', null);
  }
}

function permissionFromConsent(consent: Consent, atMs: number, records: Registry['records']): Permission {
  if (consent.withdrawnAtMs !== null) return refuse('consent-withdrawn', consent.id, consent.withdrawnAtMs);
  if (consent.needsSecondSignature && consent.signatures.length < 2) return refuse('consent-unsigned', consent.id);
  const approval = consent.approval === null ? null : records.find(consent.approval);
  // A consent never outlasts its approval. If both have expired, report the approval, because it must be renewed first.
  if (approval?.kind === 'approval' && endOf(approval.validUntil) <= atMs)
    return refuse('approval-expired', approval.number, endOf(approval.validUntil));
  if (startOf(consent.validFrom) > atMs || endOf(consent.validUntil) <= atMs)
    return refuse('consent-expired', consent.id, endOf(consent.validUntil));
  const ends = [endOf(consent.validUntil)];
  if (consent.approval !== null || needsApproval(consent.lawfulBasis)) {
    if (approval?.kind !== 'approval') return refuse('approval-missing', consent.approval);
    if (startOf(approval.validFrom) > atMs)
      return refuse('approval-not-yet-valid', approval.number, startOf(approval.validFrom));
    ends.push(endOf(approval.validUntil));
  }
  if (consent.agreement !== null) {
    const agreement = records.find(consent.agreement);
    if (agreement?.kind !== 'agreement' || endOf(agreement.validUntil) <= atMs)
      return refuse(
        'agreement-expired',
        consent.agreement,
        agreement?.kind === 'agreement' ? endOf(agreement.validUntil) : null,
      );
    ends.push(endOf(agreement.validUntil));
  }
  const study = records.find(consent.study);
  if (study?.kind === 'study') {
    const conflict = matchUse(study.uses, consent.permittedUse, dayOf(atMs)).find(
      ({ verdict }) => verdict === 'conflicts',
    );
    if (conflict !== undefined) return refuse('use-conflict', conflict.code);
  }
  return {
    kind: 'permitted',
    consent: consent.id,
    approval: consent.approval,
    untilMs: Math.min(...ends),
    endsSoon: false,
  };
}

/** @throws Failure not-permitted, with the reason in the message. */
export function requirePermission(
  question: PermissionQuestion,
  registry: Registry,
): Extract<Permission, { kind: 'permitted' }> {
  const permission = permissionFor(question, registry);
  if (permission.kind === 'permitted') return permission;
  throw notUsable(question.dataset, permission);
}

const notUsable = (dataset: string, refusal: Refused): Failure =>
  failureFor('not-permitted', 'notUsable', { dataset, why: refusalPhrase(refusal) });

/**
 * Requires a registered dataset, which has an approval and a consent, for a real study. Plain files are allowed only in simulated studies.
 * @throws Failure not-permitted.
 */
export function expectRegistered(
  terms: Pick<StudyTerms, 'isSimulated' | 'modelForOffice'>,
  dataset: string | null,
): void {
  if (dataset !== null) return;
  if (!terms.isSimulated) throw failureFor('not-permitted', 'studyNeedsDataset');
  if (terms.modelForOffice) throw failureFor('not-permitted', 'sealedModelNeedsDataset');
}

type Refused = Extract<Permission, { kind: 'refused' }>;

/** Explains a refusal and its remedy. The text refers to records and never names a person. */
export const describeRefusal = (refusal: Refused): string => inEnglish(refusalPhrase(refusal));

function refusalPhrase({ reason, record, untilMs }: Refused): Phrase {
  const on = untilMs === null ? '' : sentence('failures.onDay', { day: dayPhrase(untilMs - 1) });
  const firstDay = untilMs === null ? sentence('failures.laterDate') : dayPhrase(untilMs);
  switch (reason) {
    case 'dataset-unknown':
      return sentence('failures.datasetUnknown');
    case 'dataset-removed':
      return sentence('failures.datasetRemoved');
    case 'dataset-damaged':
      return sentence('failures.copyDamaged');
    case 'dataset-unsigned':
      return sentence('failures.datasetUnsigned');
    case 'withdrawal-missing':
      return sentence('failures.withdrawalMissing', { record });
    case 'restore-unsettled':
      return sentence('failures.restoreUnsettled', { day: firstDay });
    case 'sign-off-overdue':
      return sentence('failures.signOffOverdue', { on });
    case 'dataset-unlabelled':
      return sentence('failures.datasetUnlabelled');
    case 'study-unknown':
      return sentence('failures.projectUnknown', { record });
    case 'study-not-started':
      return sentence('failures.projectNotStarted', { record, firstDay });
    case 'study-ended':
      return sentence('failures.projectEnded', { record, on });
    case 'consent-missing':
      return sentence('failures.consentMissing', { record });
    case 'consent-unsigned':
      return sentence('failures.consentUnsigned', { record });
    case 'consent-withdrawn':
      return sentence('failures.consentWithdrawn', { record });
    case 'consent-expired':
      return sentence('failures.consentExpired', { record, on });
    case 'approval-missing':
      return sentence('failures.approvalMissing', { record });
    case 'approval-not-yet-valid':
      return sentence('failures.approvalNotYet', { record, firstDay });
    case 'approval-expired':
      return sentence('failures.approvalExpired', { record, on });
    case 'agreement-expired':
      return sentence('failures.agreementExpired', {
        record,
        problem: untilMs === null ? sentence('failures.notRegistered') : sentence('failures.expired', { on }),
      });
    case 'use-conflict':
      return sentence('failures.useConflict', { record });
    default:
      return assertNever(reason);
  }
}

function refuse(reason: PermissionRefusal, record: string | null, untilMs: number | null = null): Refused {
  return { kind: 'refused', reason, record, untilMs };
}

/** Days begin and end in this computer's local time. */
const startOf = (day: string): number => new Date(`${day}T00:00:00`).getTime();
function endOf(day: string): number {
  const date = new Date(`${day}T00:00:00`);
  date.setDate(date.getDate() + 1);
  return date.getTime();
}

function dayPhrase(atMs: number): Phrase {
  const english = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric' }).format(atMs);
  // Swedish dates have the form of ISO 8601, which every language can show.
  return englishOr(english, new Date(atMs).toLocaleDateString('sv'));
}
