// What permits a dataset to be used: studies, ethics approvals, data-use agreements, consents, withdrawals. Names, numbers,
// dates and counts; no patient is named anywhere. Exported as JSON and as FHIR R5.

import { z } from 'zod';
import { datasetIdSchema, permittedUseSchema, signatureSchema } from './dataset.ts';

const count = z.int().nonnegative();
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(300);
const long = z.string().trim().max(4000);
/** A calendar date, 2026-12-31: valid to the end of that day, in the time of this computer. */
const date = z.iso.date();

/** Lower-case, chosen or made from the title: `nrec-26-0417`. */
export const recordIdSchema = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'must be lower-case letters, digits and -');

/** A file that stands behind a record. The file itself stays where it is. */
const documentSchema = z.strictObject({ fileName: z.string().max(300), sha256: hash }).nullable();

export const researchKinds = ['methods', 'general', 'health', 'disease', 'genetic', 'ancestry'] as const;

/** A study for which datasets may be used: a federation, or simulations on this computer. */
const studyEntrySchema = z.strictObject({
  kind: z.literal('study'),
  id: recordIdSchema,
  title: line,
  sponsor: line,
  purpose: long.min(1),
  /** What the Data Use Ontology asks about: see registry/duo. `disease` where `research` has 'disease'. */
  uses: z.strictObject({
    research: z.array(z.enum(researchKinds)).min(1),
    disease: line.nullable(),
    isCommercial: z.boolean(),
    isForProfit: z.boolean(),
    country: z.string().length(2).nullable(),
    institution: line.nullable(),
  }),
  startsOn: date,
  endsOn: date,
  /** The terms of a federation that this study is; null: simulations and training on this computer alone. */
  termsHash: hash.nullable(),
  onWithdrawal: z.enum(['stop', 'continue']),
});
export type StudyEntry = z.infer<typeof studyEntrySchema>;

const approvalSchema = z.strictObject({
  kind: z.literal('approval'),
  id: recordIdSchema,
  /** As the committee writes it: "NREC 26/0417". */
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

/** GDPR Art. 6(1) with Art. 9(2), and HIPAA's ways. */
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

/** A hospital's permission to use one dataset in one study. A new import of the dataset needs a new one. */
const consentSchema = z.strictObject({
  kind: z.literal('consent'),
  id: recordIdSchema,
  hospital: line,
  dataset: datasetIdSchema,
  version: z.int().positive(),
  study: recordIdSchema,
  approval: recordIdSchema,
  agreement: recordIdSchema.nullable(),
  /** The terms of a federation that it was signed for. Absent: those of its study, if that names any. */
  termsHash: hash.exactOptional(),
  lawfulBasis: z.enum(lawfulBases),
  validFrom: date,
  validUntil: date,
  permittedUse: permittedUseSchema,
  /** The two statements that must be ticked, see ux "Consent statement". */
  statements: z.strictObject({ noOtherIdentifiers: z.literal(true), mayWithdraw: z.literal(true) }),
  /** One, or two where identifiers were kept or the hospital asks for two: different people. */
  signatures: z.array(signatureSchema).min(1).max(2),
  needsSecondSignature: z.boolean(),
  withdrawnAtMs: z.number().nullable(),
});
export type Consent = z.infer<typeof consentSchema>;

/** A consent for work on this computer is none for sending to others. */
export const isForTerms = (consent: Consent, study: StudyEntry, termsHash: string): boolean =>
  (consent.termsHash ?? study.termsHash) === termsHash;

export const recordSchema = z.discriminatedUnion('kind', [
  studyEntrySchema,
  approvalSchema,
  agreementRecordSchema,
  consentSchema,
]);
export type GovernanceRecord = z.infer<typeof recordSchema>;

/** Why a dataset may not be used; each has words of its own. The first that fails is told. */
const permissionRefusals = [
  'dataset-unknown',
  'dataset-removed',
  'dataset-damaged',
  'dataset-unsigned',
  'dataset-unlabelled',
  'study-unknown',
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
    approval: recordIdSchema,
    /** The earliest end of everything that it rests on. */
    untilMs: z.number(),
    /** Whether that is within 30 days. */
    endsSoon: z.boolean(),
  }),
  z.object({
    kind: z.literal('refused'),
    reason: z.enum(permissionRefusals),
    /** The record at fault, where there is one; the DUO code of a conflict. */
    record: z.string().nullable(),
    untilMs: z.number().nullable(),
  }),
]);
export type Permission = z.infer<typeof permissionSchema>;

const withdrawalScopes = ['person', 'list', 'dataset', 'hospital'] as const;

/** WC-0001, counting up. */
export const certificateIdSchema = z.string().regex(/^WC-\d{4,}$/);

/** A run that is trained again from its beginning, without the rows that a withdrawal took out. */
export const retrainingSchema = z.strictObject({
  certificate: certificateIdSchema,
  /** As `notUndone` of the certificate names it. */
  run: z.string().min(1).max(150),
});
export type Retraining = z.infer<typeof retrainingSchema>;

/** Signed by this computer's device key. Says how many, never who. */
export const certificateSchema = z.strictObject({
  schema: z.literal(1),
  id: certificateIdSchema,
  /**
   * Keys that matched nobody, where there were such: how many, and of the first ones their place in the list, from 1, and how many
   * keys of people are near them.
   */
  unmatched: z
    .strictObject({ keys: count, first: z.array(z.strictObject({ place: count, nearKeys: count })) })
    .exactOptional(),
  /** Datasets without a column of people, where there were such: nobody was taken out of them. */
  notSearched: z.array(datasetIdSchema).exactOptional(),
  hospital: line,
  scope: z.enum(withdrawalScopes),
  dataset: datasetIdSchema.nullable(),
  /** Of whole datasets: null. Under ten people: told as it is, it is the hospital's own paper. */
  people: count.nullable(),
  rows: count,
  atMs: z.number(),
  fromNowOn: z.strictObject({
    leftOutOfLoads: z.boolean(),
    contentErased: z.boolean(),
    /** Confirmed: no program is at them, and no server has their hidden states. */
    runsStopped: z.array(z.string()),
    /** Told to stop, and not confirmed yet. The certificate is signed again when they are. */
    runsStopping: z.array(z.string()).exactOptional(),
    /** Split studies whose server had hidden states of the rows; `isDeleted` once it has said so. */
    hiddenStates: z.array(z.strictObject({ run: z.string(), isDeleted: z.boolean() })).exactOptional(),
  }),
  /** Runs and model versions that had used the rows: what they learned is not undone. */
  notUndone: z.array(
    z.strictObject({
      run: z.string(),
      study: z.string(),
      firstRound: z.int().positive().nullable(),
      lastRound: z.int().positive().nullable(),
      models: z.array(hash),
      /** A study that had not ended: all its later models build on these. `models` has those that this computer has heard of. */
      hasLaterModels: z.literal(true).exactOptional(),
      /** The run did not read the rows itself, but started from the adapter of this affected run or of one of its descendants. */
      buildsOn: z.string().exactOptional(),
    }),
  ),
  /**
   * Runs that were trained again without the rows, from the checkpoint before their first use: a run on this computer uses its
   * rows from its first round on, so that is what round 1 began with. The adapters named above stay as they were.
   */
  retrained: z.array(z.strictObject({ run: z.string(), by: z.string(), atMs: z.number() })),
  audit: z.strictObject({ chain: z.string(), index: count, hash }),
});
export type Certificate = z.infer<typeof certificateSchema>;

/** Runs of which a certificate does not say yet that they have stopped, or that their server has deleted hidden states. */
export function unconfirmedOf({ fromNowOn }: Certificate): Readonly<Record<'atWork' | 'atServer', readonly string[]>> {
  const { runsStopping = [], hiddenStates = [] } = fromNowOn;
  const atServer = hiddenStates.flatMap(({ run, isDeleted }) => (isDeleted ? [] : [run]));
  return { atWork: runsStopping.filter((run) => !atServer.includes(run)), atServer };
}

export const isConfirmed = (certificate: Certificate): boolean =>
  Object.values(unconfirmedOf(certificate)).flat().length === 0;

export const signedCertificateSchema = z.strictObject({
  certificate: certificateSchema,
  /** Ed25519 over the canonical JSON of the certificate. */
  signature: z.strictObject({ key: z.string(), value: z.string() }),
});
export type SignedCertificate = z.infer<typeof signedCertificateSchema>;
