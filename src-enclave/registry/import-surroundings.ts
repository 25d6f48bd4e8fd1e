// What surrounds imports: records to check against, the log, and what a caller may say of each piece of work.

import type { DatasetCard } from '../protocol/datasets/dataset.ts';
import type { RecordDates } from '../protocol/datasets/import-facts.ts';
import type { ImportAnswer } from '../protocol/datasets/import-steps.ts';
import type { ImportProgress } from '../protocol/datasets/import-view.ts';
import type { Vault } from '../storage/vault.ts';
import type { OpenDetector } from './with-detector.ts';

export type ImportRecords = {
  /** The dates that a warning speaks of; null where a record is missing. */
  readonly datesOf: (permission: PermissionNow) => RecordDates;
  /** @throws Failure record-missing, record-invalid; nothing was kept then. */
  readonly check: (card: DatasetCard, permission: PermissionNow) => void;
  /** Keeps the consent, and tells its id. */
  readonly consent: (card: DatasetCard, permission: PermissionNow) => string;
};
export type PermissionNow = Extract<ImportAnswer<'permission'>, { when: 'now' }>;

export type ImportsOptions = {
  readonly vault: Vault;
  readonly records: ImportRecords;
  /** Written before what it tells is done. */
  readonly audit: (event: ImportAuditEvent) => Promise<void>;
  readonly nowMs: () => number;
};

export type ImportAuditEvent =
  | { readonly kind: 'imported'; readonly id: string; readonly rows: number; readonly rowErrors: number }
  | { readonly kind: 'checked'; readonly card: DatasetCard }
  | { readonly kind: 'overridden'; readonly card: DatasetCard }
  | { readonly kind: 'signed'; readonly card: DatasetCard }
  | { readonly kind: 'rows-shown'; readonly id: string; readonly rows: number };

export type BeginControls = {
  readonly signal?: AbortSignal | undefined;
  readonly isOwned?: boolean;
  readonly trial?: string;
};

export type WorkControls = {
  readonly openDetector?: OpenDetector | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: ImportProgress) => void) | undefined;
};
