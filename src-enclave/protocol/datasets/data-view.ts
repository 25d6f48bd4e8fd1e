// The stored data of a hospital as the app sees it: whether it is open, what each dataset may be used for, what a withdrawal did.

import { z } from 'zod';
import { sealedBytesSchema } from '../study/hospital-events.ts';
import { datasetIdSchema, datasetStateSchema, datasetViewSchema } from './dataset.ts';
import { readAuditEventSchema } from './audit-event.ts';
import { certificateSchema, permissionSchema, recordIdSchema, signedCertificateSchema } from './records.ts';

const count = z.int().nonnegative();

export const vaultStateSchema = z.object({
  /** `absent`: nothing was stored yet, the first import makes it. */
  state: z.enum(['absent', 'locked', 'open']),
  /** Null where there is none yet. */
  protection: z.enum(['keystore', 'passphrase']).nullable(),
  /** Whether the operating system keeps a key, so that nobody has to choose a passphrase. */
  isKeystoreAvailable: z.boolean(),
});
export type VaultState = z.infer<typeof vaultStateSchema>;

/** A dataset in the app's lists: its newest version, and for which studies it may be used now. */
export const datasetEntrySchema = datasetViewSchema.extend({
  permissions: z.array(
    z.object({
      study: recordIdSchema,
      title: z.string(),
      consent: recordIdSchema,
      permission: permissionSchema,
      /** Of the federation that the consent was signed for. */
      termsHash: z.string().optional(),
    }),
  ),
  /** Labels were given since its newest version. */
  hasNewLabels: z.boolean().optional(),
  versions: z.array(
    z.object({ version: z.int().positive(), state: datasetStateSchema, createdAtMs: z.number(), rows: count }),
  ),
});
export type DatasetEntry = z.infer<typeof datasetEntrySchema>;

/** What became of the keys of a withdrawal. For the person who gave them: it is stored and logged nowhere. */
const keysFoundSchema = z.object({
  /** Keys that nobody has, by their place in the list from 1, with keys of people that are one slip of the hand away. */
  unmatched: z.array(z.object({ key: z.string(), place: count, near: z.array(z.string()) })),
  /** Keys that a dataset has in another writing. */
  foundAs: z.array(z.object({ key: z.string(), as: z.string() })),
  /** Datasets without a column of people: no key finds anybody in them. */
  withoutKeys: z.array(z.string()),
});
export type KeysFound = z.infer<typeof keysFoundSchema>;

/** Keys that nobody has are on the list all the same. */
export const withdrawnSchema = keysFoundSchema.extend({ signed: signedCertificateSchema });
export type Withdrawn = z.infer<typeof withdrawnSchema>;

const keys = z.array(z.string().max(300)).min(1).max(5000);

/** Who or what is taken out. Keys of people as the hospital writes them; `dataset` null: out of all, those to come too. */
export const withdrawalRequestSchema = z.discriminatedUnion('scope', [
  z.strictObject({ scope: z.literal('person'), keys, dataset: datasetIdSchema.nullable() }),
  z.strictObject({ scope: z.literal('list'), keys, dataset: datasetIdSchema.nullable() }),
  z.strictObject({ scope: z.literal('dataset'), dataset: datasetIdSchema }),
  z.strictObject({ scope: z.literal('hospital') }),
]);

export type WithdrawalRequest = z.infer<typeof withdrawalRequestSchema>;

export const withdrawalEffectSchema = keysFoundSchema.extend({
  /** Null: of whole datasets. */
  people: count.nullable(),
  rows: count,
  /** Those that a program, or the server of a split study, is at. */
  runsStopped: z.array(z.string()),
  notUndone: certificateSchema.shape.notUndone,
});
export type WithdrawalEffect = z.infer<typeof withdrawalEffectSchema>;

/** An entry of the audit log. `event`: what was done; the others are the log's own. */
/** What one study sent, from the audit log: bytes as the isolated process counted them, and the relay by itself. */
export const studyEgressSchema = z.object({
  study: z.string(),
  sent: sealedBytesSchema,
  enclaveTotal: z.int().nonnegative(),
  relayTotal: z.int().nonnegative(),
  /** Null where an older version did not write it down. */
  received: z.int().nonnegative().nullable(),
  firstAt: z.string(),
  lastAt: z.string(),
  /** Entries where the two counts differed. */
  mismatches: z.int().nonnegative(),
});
export type StudyEgress = z.infer<typeof studyEgressSchema>;

export const auditEntrySchema = z.object({
  index: z.int().positive(),
  atMs: z.number(),
  hash: z.string(),
  kind: z.string(),
  event: readAuditEventSchema.nullable(),
});
export type AuditLine = z.infer<typeof auditEntrySchema>;

export const auditVerdictSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('intact'),
    chain: z.string(),
    entries: count,
    lastSignedAtMs: z.number().nullable(),
    unsigned: count,
  }),
  z.object({ kind: z.literal('broken'), index: count, reason: z.string(), intactBefore: count }),
  /** Nothing was logged yet. */
  z.object({ kind: z.literal('empty') }),
]);
export type AuditVerdict = z.infer<typeof auditVerdictSchema>;
