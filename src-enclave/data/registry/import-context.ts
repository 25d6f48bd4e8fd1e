// Defines what imports depend on: the governance records to check against, the audit log, and the controls that a caller can pass to each
// operation.

import type { AuditRole } from '../../common/schemas/datasets/audit-event.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { RecordDates } from '../../common/schemas/datasets/import-facts.ts';
import type { ImportAnswer } from '../../common/schemas/datasets/import-steps.ts';
import type { ImportProgress } from '../../common/schemas/datasets/import-view.ts';
import type { Certificate } from '../../common/schemas/datasets/records.ts';
import type { Vault } from '../../security/storage/vault.ts';
import type { OpenDetector } from './with-detector.ts';
import type { Stores } from './stores.ts';

export type ImportRecords = {
  /** Returns the dates that warnings refer to. A date is null if its record is missing. */
  readonly datesOf: (permission: PermissionNow) => RecordDates;
  /**
   * Validates the consent without storing it.
   * @throws Failure record-missing, record-invalid.
   */
  readonly check: (card: DatasetCard, permission: PermissionNow) => void;
  /** Stores the consent and returns its ID. */
  readonly consent: (card: DatasetCard, permission: PermissionNow) => string;
};
export type PermissionNow = Extract<ImportAnswer<'permission'>, { when: 'now' }>;

export type ImportsOptions = {
  readonly vault: Vault;
  readonly registry: Stores;
  readonly records: ImportRecords;
  /** Logs an event, by default as the act of a data steward. It is called before the result of the action is stored or shown. */
  readonly audit: (event: ImportAuditEvent, role?: AuditRole) => Promise<void>;
  readonly nowMs: () => number;
};

export type ImportAuditEvent =
  | { readonly kind: 'imported'; readonly id: string; readonly rows: number; readonly rowErrors: number }
  | { readonly kind: 'checked'; readonly card: DatasetCard }
  | { readonly kind: 'overridden'; readonly card: DatasetCard }
  | { readonly kind: 'signed' | 'registered-unsigned'; readonly card: DatasetCard }
  | { readonly kind: 'rows-shown'; readonly id: string; readonly rows: number };

export type BeginControls = {
  readonly signal?: AbortSignal | undefined;
  readonly isOwned?: boolean;
  readonly trial?: string;
};

export type WorkControls = {
  /** Receives the certificate that is issued if the file's decisions take stored rows out of use. */
  readonly onCertificate?: ((certificate: Certificate) => void) | undefined;
  readonly openDetector?: OpenDetector | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: ImportProgress) => void) | undefined;
};
