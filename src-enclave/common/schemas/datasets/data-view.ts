// The app's view of a hospital's stored data: whether the vault is unlocked, what each dataset may be used for, the effects of withdrawals,
// and the audit log.

import { z } from 'zod';
import { sealedBytesSchema } from '../study/hospital-events.ts';
import { datasetIdSchema, datasetStateSchema, datasetViewSchema } from './dataset.ts';
import { readAuditEventSchema } from './audit-event.ts';
import { toLabelSchema } from './labelling.ts';
import { certificateSchema, permissionSchema, recordIdSchema, signedCertificateSchema } from './records.ts';
import { datasetModelSchema, tableModelSchema } from './dataset-table.ts';
import { doubtSchema, idKindSchema, letterPlacesSchema } from './patient-consent.ts';
import { consentShareSchema } from './consent-share.ts';

const count = z.int().nonnegative();

export const vaultStateSchema = z.object({
  /** `absent` means that nothing has been stored yet. The first import creates the vault. */
  state: z.enum(['absent', 'locked', 'open']),
  /** How the vault's key is protected. Null if there is no vault yet. */
  protection: z.enum(['keystore', 'passphrase']).nullable(),
  /** True if the operating system's keystore can hold the key, so that no passphrase is needed. */
  isKeystoreAvailable: z.boolean(),
});
export type VaultState = z.infer<typeof vaultStateSchema>;

/** A dataset as the app lists it: its newest version, and the studies for which it may currently be used. */
export const datasetEntrySchema = datasetViewSchema.extend({
  permissions: z.array(
    z.object({
      study: recordIdSchema,
      title: z.string(),
      consent: recordIdSchema,
      permission: permissionSchema,
      /** The hash of the federated study's terms that the consent was signed for. */
      termsHash: z.string().optional(),
    }),
  ),
  /** The app's models that were trained on the dataset, newest first. */
  models: z
    .array(
      datasetModelSchema.extend({
        run: z.string().optional(),
        /** The consent with which the training began. */
        consent: consentShareSchema.optional(),
        /** For a study, which can outlast withdrawals, today's consent in the version that it uses. */
        consentNow: consentShareSchema.optional(),
      }),
    )
    .optional(),
  modelInUse: tableModelSchema.optional(),
  /** The saved threshold of the model in use, if the table has not been predicted with it yet. */
  pendingThreshold: z.number().optional(),
  /** The certificates of the withdrawn letters that the model in use was trained with. */
  withdrawnFromModel: z.array(z.string()).optional(),
  /** The model that was in use until a version with another task or label column was imported. */
  modelOutOfUse: tableModelSchema.optional(),
  /** The labelling settings from the import, if the dataset is labelled in the app. A labelled version's card does not have them. */
  toLabel: toLabelSchema.optional(),
  /** The other questions about the same letters. */
  otherQuestions: z.array(z.string()).optional(),
  /** True if rows have been labelled since the newest version was created. */
  hasNewLabels: z.boolean().optional(),
  /** `rows` counts the rows that are in use. It is null for older versions. */
  versions: z.array(
    z.object({
      version: z.int().positive(),
      state: datasetStateSchema,
      createdAtMs: z.number(),
      rows: count.nullable(),
    }),
  ),
});
export type DatasetEntry = z.infer<typeof datasetEntrySchema>;

/** How the patient keys of a withdrawal matched the datasets. It is only shown to the user who entered them, never stored or logged. */
const keysFoundSchema = z.object({
  /** The keys that match nobody, each with its 1-based position in the list and the existing keys that are one typo away. */
  unmatched: z.array(z.object({ key: z.string(), place: count, near: z.array(z.string()) })),
  /** The number of a file's IDs that match nobody. A file's IDs are never listed, because they stay in the isolated process. */
  unmatchedInFile: count.optional(),
  /** The name of the legacy code page in which that file was read. */
  listEncoding: z.string().optional(),
  /** The keys that a dataset stores in a different spelling. */
  foundAs: z.array(z.object({ key: z.string(), as: z.string() })),
  /** The datasets without a person column, in which no key can match. */
  withoutKeys: z.array(z.string()),
  /** The datasets that lose rows. */
  foundIn: z.array(z.string()).optional(),
  /** The datasets that have rows under these keys and keep them, because the withdrawal names another dataset. */
  stillIn: z.array(z.string()).optional(),
});
export type KeysFound = z.infer<typeof keysFoundSchema>;

/** The result of a withdrawal. Keys that matched nobody are still added to the list of withdrawn people. */
export const withdrawnSchema = keysFoundSchema.extend({ signed: signedCertificateSchema });
export type Withdrawn = z.infer<typeof withdrawnSchema>;

/** A change by which no rows leave, such as a consent, has no certificate. */
export const withdrawalResultSchema = keysFoundSchema.extend({ signed: signedCertificateSchema.nullable() });
export type WithdrawalResult = z.infer<typeof withdrawalResultSchema>;

/** Names the list of patient IDs that the isolated process has read from a file. */
export const loadedListSchema = z.object({ list: z.string().max(100) });

/** These members are those of `StewardDecision`. The default action is a refusal. */
const decision = {
  action: z.enum(['refuse', 'opt-out', 'consent', 'keep', 'narrow']).optional(),
  dataset: datasetIdSchema.nullable(),
  reachesKind: z.boolean().optional(),
  idKind: idKindSchema.optional(),
  date: z.string().max(20).optional(),
};

const keys = z.array(z.string().max(300)).min(1).max(5000);

/**
 * Specifies patients' decisions, a dataset's kind of patient ID, or the data to erase. `keys` are patient IDs as the hospital writes them.
 * Without a dataset or a kind of ID, a decision applies to the kind of the datasets that have the ID.
 */
export const withdrawalRequestSchema = z.discriminatedUnion('scope', [
  z.strictObject({ scope: z.literal('person'), keys, ...decision }),
  z.strictObject({ scope: z.literal('list'), keys, ...decision }),
  z.strictObject({
    scope: z.literal('file'),
    ...loadedListSchema.shape,
    fileName: z.string().max(300),
    column: z.string().max(300).optional(),
    ...decision,
  }),
  z.strictObject({ scope: z.literal('id-kind'), dataset: datasetIdSchema, idKind: idKindSchema }),
  z.strictObject({ scope: z.literal('dataset'), dataset: datasetIdSchema }),
  z.strictObject({ scope: z.literal('hospital') }),
]);

export type WithdrawalRequest = z.infer<typeof withdrawalRequestSchema>;

export const withdrawalEffectSchema = keysFoundSchema.extend({
  /** The number of people affected. Null if whole datasets are withdrawn. */
  people: count.nullable(),
  rows: count,
  /** The runs that would be stopped, because a process or the server of a split study is currently working on them. */
  runsStopped: z.array(z.string()),
  historyUnknownSinceMs: certificateSchema.shape.historyUnknownSinceMs,
  notUndone: certificateSchema.shape.notUndone,
  // An erasure has none of the following, which `ChangeEffect` describes.
  letters: count.optional(),
  appliesTo: certificateSchema.shape.appliesTo,
  doubts: z.array(doubtSchema).optional(),
  returning: z.object({ people: count, rows: count }).optional(),
  lifted: z.array(z.string()).optional(),
  /** The letters of the patients whose refusal no longer applies, if the request does not have their IDs. */
  liftedLetters: letterPlacesSchema.optional(),
  notApplied: z.array(z.string()).optional(),
  stillRefused: count.optional(),
  stillConsenting: count.optional(),
});
export type WithdrawalEffect = z.infer<typeof withdrawalEffectSchema>;

/** The traffic of one study according to the audit log. The isolated process and the relay count the bytes sent independently. */
export const studyEgressSchema = z.object({
  study: z.string(),
  sent: sealedBytesSchema,
  enclaveTotal: z.int().nonnegative(),
  relayTotal: z.int().nonnegative(),
  /** The number of bytes received. Null if it was not recorded. */
  received: z.int().nonnegative().nullable(),
  firstAt: z.string(),
  lastAt: z.string(),
  /** The number of log entries in which the enclave's and the relay's counts differed. */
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
  /** The log has no entries yet. */
  z.object({ kind: z.literal('empty') }),
]);
export type AuditVerdict = z.infer<typeof auditVerdictSchema>;
