// The governance records that control the use of a dataset: studies, ethics approvals, data-use agreements, consents and withdrawals. They
// hold names, numbers, dates and counts, but never name a patient. They can be exported as JSON and as FHIR R5.

import { z } from 'zod';
import { researchKinds } from '../../options/research-kinds.ts';
import { datasetIdSchema, permittedUseSchema, signatureSchema } from './dataset.ts';

const count = z.int().nonnegative();
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(300);
const long = z.string().trim().max(4000);
/** A calendar date such as 2026-12-31. A record is valid until the end of that day in this computer's time zone. */
const date = z.iso.date();

/** A record's id in lower case, such as `nrec-26-0417`. It is chosen by the user or derived from the title. */
export const recordIdSchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'must be lower-case letters, digits and hyphens');

/** The name and hash of a record's supporting document. The file itself is not copied. */
const documentSchema = z.strictObject({ fileName: z.string().max(300), sha256: hash }).nullable();

/** A study that datasets may be used in: either a federated study, or runs on this computer. */
const studyEntrySchema = z.strictObject({
  kind: z.literal('study'),
  id: recordIdSchema,
  title: line,
  sponsor: line,
  purpose: long.min(1),
  /** The facts that duo.ts checks against Data Use Ontology terms. `disease` is set if `research` includes 'disease'. */
  uses: z.strictObject({
    research: z.array(z.enum(researchKinds)).min(1),
    disease: line.nullable(),
    /** Null if nobody has stated it. Data that is restricted to non-commercial use is then refused. */
    isCommercial: z.boolean().nullable(),
    isForProfit: z.boolean().nullable(),
    country: z.string().length(2).nullable(),
    institution: line.nullable(),
  }),
  startsOn: date,
  endsOn: date,
  /** The hash of the federated study's terms. Null if the study only simulates and trains on this computer. */
  termsHash: hash.nullable(),
  onWithdrawal: z.enum(['stop', 'continue']),
});
export type StudyEntry = z.infer<typeof studyEntrySchema>;

const approvalSchema = z.strictObject({
  kind: z.literal('approval'),
  id: recordIdSchema,
  /** The approval number as the committee writes it, such as "NREC 26/0417". */
  number: line,
  committee: line,
  validFrom: date,
  validUntil: date,
  studies: z.array(recordIdSchema).min(1),
  document: documentSchema,
});
export type Approval = z.infer<typeof approvalSchema>;

const agreementRecordSchema = z.strictObject({
  kind: z.literal('agreement'),
  id: recordIdSchema,
  title: line,
  parties: z.array(line).min(2),
  signedOn: date,
  validUntil: date,
  studies: z.array(recordIdSchema).min(1),
  document: documentSchema,
});
export type DataUseAgreement = z.infer<typeof agreementRecordSchema>;

/** The lawful bases for using data, under GDPR Art. 6(1) with Art. 9(2) and under HIPAA. */
export const lawfulBases = [
  'gdpr-consent',
  'gdpr-public-interest',
  'gdpr-legitimate-interest',
  'gdpr-research',
  'hipaa-authorization',
  'hipaa-waiver',
  'hipaa-limited-data-set',
  'hipaa-deidentified',
  'public-data',
] as const;

export const needsApproval = (basis: (typeof lawfulBases)[number] | null): boolean => basis !== 'public-data';

/** A hospital's permission to use one dataset in one study. Importing the dataset again requires a new consent. */
const consentSchema = z.strictObject({
  kind: z.literal('consent'),
  id: recordIdSchema,
  hospital: line,
  dataset: datasetIdSchema,
  version: z.int().positive(),
  study: recordIdSchema,
  /** Null only if the legal basis needs no approval. */
  approval: recordIdSchema.nullable(),
  agreement: recordIdSchema.nullable(),
  /** The hash of the federated study's terms that this was signed for. If absent, the study record's hash applies, if it has one. */
  termsHash: hash.exactOptional(),
  lawfulBasis: z.enum(lawfulBases),
  validFrom: date,
  validUntil: date,
  permittedUse: permittedUseSchema,
  /** The two statements that the signer must tick. */
  statements: z.strictObject({ noOtherIdentifiers: z.literal(true), mayWithdraw: z.literal(true) }),
  /** One signature, or two from different people if identifiers were kept or the hospital requires two. */
  signatures: z.array(signatureSchema).min(1).max(2),
  needsSecondSignature: z.boolean(),
  withdrawnAtMs: z.number().nullable(),
});
export type Consent = z.infer<typeof consentSchema>;

/** True if the consent was signed for these terms. A consent for work on this computer does not permit sending anything to others. */
export const isForTerms = (consent: Consent, study: StudyEntry, termsHash: string): boolean =>
  (consent.termsHash ?? study.termsHash) === termsHash;

export const recordSchema = z.discriminatedUnion('kind', [
  studyEntrySchema,
  approvalSchema,
  agreementRecordSchema,
  consentSchema,
]);
export type GovernanceRecord = z.infer<typeof recordSchema>;

/** The reasons why a dataset may not be used, each with its own message. Only the first failing check is reported. */
const permissionRefusals = [
  'dataset-unknown',
  'dataset-removed',
  'dataset-damaged',
  'dataset-unsigned',
  'withdrawal-missing',
  'restore-unsettled',
  'sign-off-overdue',
  'dataset-unlabelled',
  'study-unknown',
  'study-not-started',
  'study-ended',
  'consent-missing',
  'consent-unsigned',
  'consent-withdrawn',
  'consent-expired',
  'approval-missing',
  'approval-not-yet-valid',
  'approval-expired',
  'agreement-expired',
  'use-conflict',
] as const;
export type PermissionRefusal = (typeof permissionRefusals)[number];

export const permissionSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('permitted'),
    consent: recordIdSchema,
    approval: recordIdSchema.nullable(),
    /** When the permission ends, which is the earliest expiry of the records that it depends on. */
    untilMs: z.number(),
    /** True if the permission ends within 30 days. */
    endsSoon: z.boolean(),
  }),
  z.object({
    kind: z.literal('refused'),
    reason: z.enum(permissionRefusals),
    /** The id of the record at fault, or the DUO code of a use conflict. Null if there is neither. */
    record: z.string().nullable(),
    untilMs: z.number().nullable(),
  }),
]);
export type Permission = z.infer<typeof permissionSchema>;

const withdrawalScopes = ['person', 'list', 'letters', 'dataset', 'hospital'] as const;

/** The id of a withdrawal certificate, numbered consecutively from WC-0001. A restore on a new computer starts a new series. */
export const certificateIdSchema = z.string().regex(/^WC-\d{4,}$/);

/** Identifies a run that is retrained from the start without the rows that a withdrawal removed. */
export const retrainingSchema = z.strictObject({
  certificate: certificateIdSchema,
  /** The run's name in the certificate's `notUndone` list. */
  run: z.string().min(1).max(150),
});
export type Retraining = z.infer<typeof retrainingSchema>;

/** What certificates and model cards say about two versions of a model. */
export const twoVersionsCaution =
  'Anyone who has two versions of a model, such as those from before and after a withdrawal, can compare them. Unless both were trained with differential privacy, this can reveal the labels of the patients in whom they differ, and what their texts are about. If both have word lists, text profiles or trained embeddings, it can also list those patients’ words.';

/**
 * A withdrawal certificate, which this computer's device key signs. It states how many people were withdrawn, but never who. A field that is
 * added must be optional and have no default, so that the signatures of stored certificates still verify.
 */
export const certificateSchema = z.strictObject({
  schema: z.literal(1),
  id: certificateIdSchema,
  /**
   * Present if some patient keys matched nobody. It holds their number and, for the first few, the 1-based position in the list and the
   * number of similar existing keys.
   */
  unmatched: z
    .strictObject({ keys: count, first: z.array(z.strictObject({ place: count, nearKeys: count })) })
    .exactOptional(),
  /** The datasets without a person column, from which nobody could be withdrawn. Absent if there were none. */
  notSearched: z.array(datasetIdSchema).exactOptional(),
  /** Present if the stored data was separated from its audit log. `notUndone` may lack runs that began after this time. */
  historyUnknownSinceMs: z.number().exactOptional(),
  hospital: line,
  scope: z.enum(withdrawalScopes),
  dataset: datasetIdSchema.nullable(),
  /**
   * The datasets that patients' refusals reach, and the kinds of patient ID whose later datasets they reach too. Both are empty if no
   * dataset had patient IDs yet, and the refusals then reach every later one.
   */
  appliesTo: z.strictObject({ datasets: z.array(datasetIdSchema), idKinds: z.array(z.string()) }).exactOptional(),
  /** The number of people, or null for whole datasets. Counts under ten are not suppressed, as this is the hospital's own document. */
  people: count.nullable(),
  /** The rows of all datasets, so that a letter counts once for each question about it. */
  rows: count,
  /** The number of distinct letters among the rows. */
  letters: count.exactOptional(),
  atMs: z.number(),
  fromNowOn: z.strictObject({
    leftOutOfLoads: z.boolean(),
    contentErased: z.boolean(),
    /** The runs confirmed as stopped: no process is working on them, and no server holds their hidden states. */
    runsStopped: z.array(z.string()),
    /** The runs that were asked to stop but have not confirmed it yet. The certificate is signed again when they do. */
    runsStopping: z.array(z.string()).exactOptional(),
    /** The split studies whose server held hidden states of the rows. `isDeleted` is true once the server has confirmed deletion. */
    hiddenStates: z.array(z.strictObject({ run: z.string(), isDeleted: z.boolean() })).exactOptional(),
  }),
  /** The runs and model versions that had already used the rows. The withdrawal does not undo what they learned. */
  notUndone: z.array(
    z.strictObject({
      run: z.string(),
      study: z.string(),
      firstRound: z.int().positive().nullable(),
      lastRound: z.int().positive().nullable(),
      models: z.array(hash),
      /**
       * True if the study had not ended, so that its later models also build on the withdrawn rows. `models` lists only those known to this
       * computer.
       */
      hasLaterModels: z.literal(true).exactOptional(),
      /** True if the study's server was not attested, so that its operator may have kept totals and models that include the rows. */
      hasUnattestedServer: z.literal(true).exactOptional(),
      /** True if only the audit log knows the run. It may have used the rows, and its later rounds and its models are unknown. */
      isOnlyLogged: z.literal(true).exactOptional(),
      /** The run did not read the rows itself, but started from the adapter of this affected run or of one of its descendants. */
      buildsOn: z.string().exactOptional(),
    }),
  ),
  /**
   * The runs that were retrained without the rows, from the checkpoint before their first use. A run on this computer uses its rows from
   * the first round, so that checkpoint is the initial state. The adapters listed in `notUndone` are unchanged.
   */
  retrained: z.array(z.strictObject({ run: z.string(), by: z.string(), atMs: z.number() })),
  /** What a model in `notUndone` and its replacement reveal together. */
  caution: z.string().exactOptional(),
  /** The version of Cloister that last issued the certificate. */
  release: z.string().exactOptional(),
  audit: z.strictObject({ chain: z.string(), index: count, hash }),
});
export type Certificate = z.infer<typeof certificateSchema>;

/**
 * Returns the runs for which confirmation is still missing: that they have stopped (`atWork`), or that their server has deleted the hidden
 * states (`atServer`).
 */
export function unconfirmedOf({ fromNowOn }: Certificate): Readonly<Record<'atWork' | 'atServer', readonly string[]>> {
  const { runsStopping = [], hiddenStates = [] } = fromNowOn;
  const atServer = hiddenStates.flatMap(({ run, isDeleted }) => (isDeleted ? [] : [run]));
  return { atWork: runsStopping.filter((run) => !atServer.includes(run)), atServer };
}

export const isConfirmed = (certificate: Certificate): boolean =>
  Object.values(unconfirmedOf(certificate)).flat().length === 0;

export const signedCertificateSchema = z.strictObject({
  certificate: certificateSchema,
  /** The Ed25519 signature of the certificate's canonical JSON. */
  signature: z.strictObject({ key: z.string(), value: z.string() }),
});
export type SignedCertificate = z.infer<typeof signedCertificateSchema>;

/** The ID of the missing withdrawal of the kind `restore`. */
export const afterRestoreId = 'after-restore';

/**
 * A withdrawal or erasure that the audit log records, that the stored data lacks, and that cannot be applied again automatically. The kind
 * `restore` stands for any withdrawals after `atMs` that stayed with another audit log.
 */
export const missingWithdrawalSchema = z.object({
  /** The ID of the certificate, or the name of the erased dataset. */
  id: z.string(),
  kind: z.enum(['withdrawal', 'erasure', 'restore']),
  /** Null if it concerns all datasets. */
  dataset: z.string().nullable(),
  atMs: z.number(),
});
export type MissingWithdrawal = z.infer<typeof missingWithdrawalSchema>;
