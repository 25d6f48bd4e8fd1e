// Stores this hospital's governance records: studies, approvals, agreements and consents. A record is kept as it was signed, except that a
// consent can receive a second signature or be withdrawn. Other records expire or are superseded.

import { z } from 'zod';
import type { Failure, Phrase, Wording } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import {
  missingWithdrawalSchema,
  type MissingWithdrawal,
  recordSchema,
  type Approval,
  type Consent,
  type GovernanceRecord,
  type StudyEntry,
  needsApproval,
} from '../../common/schemas/datasets/records.ts';
import type { Vault } from '../../security/storage/vault.ts';

const row = z.object({ body: z.string() });

type Kind = GovernanceRecord['kind'];
type OfKind<K extends Kind> = Extract<GovernanceRecord, { kind: K }>;

/** A warning for the steward. The record is stored anyway. */
type RecordWarning = {
  readonly code: 'approval-ends-before-study';
  readonly approval: string;
  readonly study: string;
};

export class Records {
  readonly #database: Vault['database'];

  constructor(vault: Pick<Vault, 'database'>) {
    this.#database = vault.database;
  }

  /**
   * Validates and stores a record.
   * @throws Failure record-invalid, with the reason in the message, or record-missing if it refers to an unknown record. Nothing is stored
   * in either case.
   */
  add(
    given: unknown,
    nowMs: number,
  ): { readonly record: GovernanceRecord; readonly warnings: readonly RecordWarning[] } {
    const { record, warnings } = this.check(given);
    this.#database.run('insert into record values (?, ?, ?, ?)', [
      record.id,
      record.kind,
      JSON.stringify(record),
      nowMs,
    ]);
    return { record, warnings };
  }

  /** Validates a record as `add` does, without storing it. */
  check(given: unknown): { readonly record: GovernanceRecord; readonly warnings: readonly RecordWarning[] } {
    const parsed = recordSchema.safeParse(given);
    if (!parsed.success) {
      const [issue] = parsed.error.issues;
      throw invalid(`${issue?.path.join('.') || 'kind'}: ${issue?.message ?? 'is invalid'}`);
    }
    const record = parsed.data;
    if (this.find(record.id) !== null) throw invalid(sentence('failures.recordExists', { id: record.id }));
    return { record, warnings: this.#crossCheck(record) };
  }

  #crossCheck(record: GovernanceRecord): readonly RecordWarning[] {
    switch (record.kind) {
      case 'study':
        inOrder(record.startsOn, record.endsOn, sentence('failures.studyOrder'));
        if (record.uses.research.includes('disease') && record.uses.disease === null)
          throw invalid(sentence('failures.diseaseNeeded'));
        return [];
      case 'approval': {
        inOrder(record.validFrom, record.validUntil, sentence('failures.approvalOrder'));
        return record.studies.flatMap((id) => endsBefore(record, this.get(id, 'study')));
      }
      case 'agreement':
        inOrder(record.signedOn, record.validUntil, sentence('failures.agreementOrder'));
        for (const id of record.studies) this.get(id, 'study');
        return [];
      case 'consent':
        return this.#checkConsent(record);
    }
  }

  #checkConsent(consent: Consent): readonly RecordWarning[] {
    inOrder(consent.validFrom, consent.validUntil, sentence('failures.consentOrder'));
    const study = this.get(consent.study, 'study');
    if (consent.agreement !== null && !this.get(consent.agreement, 'agreement').studies.includes(study.id))
      throw invalid(sentence('failures.agreementOtherStudy', { agreement: consent.agreement, study: study.id }));
    const [first, second] = consent.signatures;
    if (first !== undefined && second !== undefined && plain(first.name) === plain(second.name))
      throw invalid(sentence('failures.sameSigner'));
    if (consent.approval === null) {
      if (needsApproval(consent.lawfulBasis)) throw invalid(sentence('failures.approvalNeeded'));
      return [];
    }
    const approval = this.get(consent.approval, 'approval');
    if (!approval.studies.includes(study.id))
      throw invalid(sentence('failures.approvalOtherStudy', { approval: approval.number, study: study.id }));
    if (consent.validUntil > approval.validUntil)
      throw invalid(sentence('failures.consentOutlives', { approval: approval.number, until: approval.validUntil }));

    return endsBefore(approval, study);
  }

  find(id: string): GovernanceRecord | null {
    const found = this.#database.one('select body from record where id = ?', [id], row);
    return found === null ? null : recordSchema.parse(JSON.parse(found.body));
  }

  /** @throws Failure record-missing if there is no record with this ID and kind. */
  get<K extends Kind>(id: string, kind: K): OfKind<K> {
    const found = this.find(id);
    if (found === null || !isOfKind(found, kind))
      throw failureFor('record-missing', 'governanceRecordMissing', { kind, id });
    return found;
  }

  list<K extends Kind>(kind: K): readonly OfKind<K>[] {
    return this.#database
      .all('select body from record where kind = ? order by added_at_ms, id', [kind], row)
      .map(({ body }) => recordSchema.parse(JSON.parse(body)))
      .filter((record) => isOfKind(record, kind));
  }

  consentsOf(dataset: string): readonly Consent[] {
    return this.list('consent').filter((consent) => consent.dataset === dataset);
  }

  /**
   * Returns the consents that further questions about a dataset's letters follow. Erasing the dataset withdraws its consents, but only for
   * itself, so that withdrawal is left out.
   */
  inheritedConsentsOf(dataset: string): readonly Consent[] {
    const sql = `select body ->> '$.certificate.atMs' as atMs from certificate
      where body ->> '$.certificate.scope' = 'dataset' and body ->> '$.certificate.dataset' = ?`;
    const erasures = this.#database.all(sql, [dataset], z.object({ atMs: z.number() }));
    return this.consentsOf(dataset).map((consent) =>
      erasures.some(({ atMs }) => atMs === consent.withdrawnAtMs) ? { ...consent, withdrawnAtMs: null } : consent,
    );
  }

  /** Returns the logged withdrawals whose certificate is not stored, the logged erasures whose rows still are, and an unsettled restore. */
  missingWithdrawals(): readonly MissingWithdrawal[] {
    const sql = `select id, kind, dataset, at_ms as atMs from missing_withdrawal as missing
      where kind = 'restore' or iif(kind = 'withdrawal', id not in (select id from certificate union select id from register_item),
        exists (select 1 from dataset_version where dataset = missing.dataset and state != 'removed' and card ->> 'createdAtMs' < missing.at_ms))
      order by at_ms`;
    return this.#database.all(sql, [], missingWithdrawalSchema);
  }

  /**
   * Adds the second steward's signature to a consent.
   * @throws Failure record-missing, record-invalid.
   */
  signSecond(id: string, name: string, atMs: number): Consent {
    const consent = this.get(id, 'consent');
    const [first] = consent.signatures;
    if (consent.signatures.length > 1) throw invalid(sentence('failures.signedTwice'));
    if (first !== undefined && plain(first.name) === plain(name)) throw invalid(sentence('failures.sameSigner'));
    return this.#replace({ ...consent, signatures: [...consent.signatures, { name, role: 'second-steward', atMs }] });
  }

  /** Withdraws a consent, along with the consents for a federated study's terms that build on it. Calling it again has no effect. */
  withdrawConsent(id: string, atMs: number): Consent {
    const consent = this.get(id, 'consent');
    if (consent.withdrawnAtMs !== null) return consent;
    if (consent.termsHash === undefined)
      for (const other of this.consentsOf(consent.dataset))
        if (other.study === consent.study && other.version >= consent.version && other.termsHash !== undefined)
          this.withdrawConsent(other.id, atMs);
    return this.#replace({ ...consent, withdrawnAtMs: atMs });
  }

  #replace(consent: Consent): Consent {
    const checked = recordSchema.parse(consent);
    this.#database.run('update record set body = ? where id = ?', [JSON.stringify(checked), consent.id]);
    return consent;
  }
}

function isOfKind<K extends Kind>(record: GovernanceRecord, kind: K): record is OfKind<K> {
  return record.kind === kind;
}

const plain = (name: string): string => name.trim().normalize('NFKC').toLowerCase();

function inOrder(from: string, to: string, wrong: Phrase): void {
  if (from > to) throw invalid(wrong);
}

function endsBefore(approval: Approval, study: StudyEntry): readonly RecordWarning[] {
  return approval.validUntil < study.endsOn
    ? [{ code: 'approval-ends-before-study', approval: approval.validUntil, study: study.endsOn }]
    : [];
}

function invalid(wrong: Wording): Failure {
  return failureFor('record-invalid', 'recordInvalid', { problem: wrong });
}
