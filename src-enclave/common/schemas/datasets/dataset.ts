// Schemas for a registered dataset. Its card holds names, counts, hashes and decisions, but never the content of a row. Counts of groups
// with fewer than ten rows are suppressed as null (see small-cells.ts).

import { z } from 'zod';
import { dataNoteSchema } from './notes.ts';
import { labelledSchema, toLabelSchema } from './labelling.ts';
import { taskSchema } from '../recipe.ts';
import { formSchema } from '../tasks/fields/form.ts';
import { maxLabels } from '../tasks/max-labels.ts';
import { consentCountsSchema } from './patient-consent.ts';

const count = z.int().nonnegative();
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(300);

/** Increase this when the file readers' output changes for the same file. registry/misreadings.ts lists the faults of earlier versions. */
export const readersVersion = 5;

/** A dataset's id, which is also the name of its folder and its name in commands. */
export const datasetIdSchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'must be lower-case letters, digits and hyphens');

/** The roles that a source column can have. A column without a role is left out. */
export const columnUses = ['text', 'pair', 'answer', 'person', 'date', 'group', 'leave-out'] as const;
export const columnUseSchema = z.enum(columnUses);
export type ColumnUse = z.infer<typeof columnUseSchema>;

/** The Data Use Ontology terms that Cloister supports, with their display names (https://github.com/EBISPOT/DUO). */
export const duoTerms = {
  'DUO:0000004': 'no restriction',
  'DUO:0000042': 'general research use',
  'DUO:0000006': 'health, medical or biomedical research',
  'DUO:0000007': 'disease specific research',
  'DUO:0000011': 'population origins or ancestry research only',
  'DUO:0000016': 'genetic studies only',
  'DUO:0000015': 'no general methods research',
  'DUO:0000018': 'not for profit use only',
  'DUO:0000046': 'non-commercial use only',
  'DUO:0000045': 'not for profit organisation use only',
  'DUO:0000012': 'research specific restrictions',
  'DUO:0000019': 'publication required',
  'DUO:0000020': 'collaboration required',
  'DUO:0000021': 'ethics approval required',
  'DUO:0000022': 'geographical restriction',
  'DUO:0000024': 'publication moratorium',
  'DUO:0000025': 'time limit on use',
  'DUO:0000026': 'user specific restriction',
  'DUO:0000027': 'project specific restriction',
  'DUO:0000028': 'institution specific restriction',
  'DUO:0000029': 'return to database or resource',
} as const;
const duoCodeSchema = z.string().refine((code) => code in duoTerms, 'must be a DUO code such as DUO:0000042');

/** The permitted uses of a dataset. `value` is the disease, place, time, project or institution for terms that need one. */
export const permittedUseSchema = z
  .array(z.strictObject({ code: duoCodeSchema, value: line.nullable().default(null) }))
  .max(20);
export type PermittedUse = z.infer<typeof permittedUseSchema>;

export const identifierDecisionSchema = z.enum(['mask', 'generalise', 'drop', 'keep']);

export const singlyDecidedSchema = z.strictObject({
  mask: count.default(0),
  generalise: count.default(0),
  drop: count.default(0),
  keep: count.default(0),
});
export type SinglyDecided = z.infer<typeof singlyDecidedSchema>;

/** One row of a dataset, stored as one JSON line. Rows stay inside the enclave and its encrypted files. */
export const datasetRowSchema = z.strictObject({
  part: z.enum(['train', 'validation', 'test']),
  /** The main text. For the `context` and `generation` tasks it is the question. */
  first: z.string(),
  /** The second text of a `pair` task, or the context of a `context` task. Null for other tasks. */
  second: z.string().nullable(),
  /** The label, or the target text for `generation`. Empty if the row has none yet. */
  outcome: z.string(),
  /** The keyed hash of the patient key, as 64 hexadecimal digits. Null if the source has no patient key. */
  person: hash.nullable(),
  /**
   * The keyed hash of a second spelling by which a withdrawal finds the row: the number stored in a workbook cell that displays the key
   * differently (4821 shown as 00004821), or else the `normalisedKey` if it differs from the key.
   */
  stored: hash.optional(),
  year: z.int().nullable(),
  group: z.string().nullable(),
  /** The person who labelled the row, if it was labelled in Cloister. */
  by: z.string().optional(),
  /** The row's number in the imported file, counted from 1. Present only if the import left rows out. */
  sourceRow: z.int().positive().optional(),
  /** The version that added the row from a later file. `sourceRow` then refers to that file. */
  addedIn: z.int().positive().optional(),
  /** The number of the file to which `sourceRow` refers instead, after the file that added the row was removed. */
  file: z.int().positive().optional(),
  /** The keyed hash of the row's FHIR reference, by which a later export retracts it. */
  resource: hash.optional(),
  /** Present if the row's content was erased. These are shortened hashes of its text, and of its longest unredacted passage. */
  erased: z.strictObject({ text: z.number(), passage: z.number(), passageLength: count }).optional(),
});
export type DatasetRow = z.infer<typeof datasetRowSchema>;

export const signatureSchema = z.strictObject({
  name: line,
  role: z.enum(['steward', 'second-steward']),
  atMs: z.number(),
});

/** The number of record IDs that are identifiers, and their most frequent class (identifiers/record-id-check.ts). */
export const identifyingIdsSchema = z.strictObject({ class: z.string(), rows: count });
export type IdentifyingIds = z.infer<typeof identifyingIdsSchema>;

/** The part of an identifiers check that may be stored. `registry/import-card.ts` produces it. */
const identifierReportSchema = z.strictObject({
  version: z.string(),
  texts: count,
  textsWithFindings: count,
  findings: count,
  classes: z.array(
    z.strictObject({
      class: z.string(),
      letter: z.string(),
      findings: count,
      texts: count,
      decision: identifierDecisionSchema.nullable(),
    }),
  ),
  detectors: z.record(z.string(), count),
  /** Counts the findings whose individual decision differs from the decision for their class. */
  singly: singlyDecidedSchema.prefault({}),
  /**
   * The steward's review of a sample: how many redacted texts were read, how many still had an identifier, and how many occurrences of
   * those identifiers were then redacted.
   */
  sample: z.strictObject({ read: count, textsLeft: count, maskedAgain: count }).nullable().default(null),
  /** The number of a form's values that were removed as identifiers. Absent if the values were not checked. */
  valuesRemoved: count.optional(),
  /** Null if the record IDs are not identifiers. Absent if there are none, or if they were not checked. */
  recordIds: identifyingIdsSchema.nullable().optional(),
  verdict: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('pass') }),
    z.strictObject({ kind: z.literal('mask') }),
    z.strictObject({
      kind: z.literal('override'),
      reason: z.string(),
      decidedBy: z.string(),
      confirmedBy: z.string(),
      confirmedAt: z.string(),
    }),
    z.strictObject({ kind: z.literal('undecided'), classes: z.array(z.string()) }),
  ]),
  summary: z.string(),
});

const cell = count.nullable();

const statisticsSchema = z.strictObject({
  /** The number of rows with each label, in the order of the card's `labels`. Empty if the task has no labels. */
  labels: z.array(z.strictObject({ label: z.string(), rows: cell })),
  groups: z.array(z.strictObject({ group: z.string(), rows: cell })),
  people: cell,
  years: z.strictObject({ from: z.int(), to: z.int() }).nullable(),
  /** The length of the first text, in characters. */
  lengths: z.strictObject({ median: count, p95: count, longest: count }),
});
export type DatasetStatistics = z.infer<typeof statisticsSchema>;

const segmentSchema = z.strictObject({ contentSha256: hash, contentBytes: count, rows: count });
export type Segment = z.infer<typeof segmentSchema>;

/** The card of one dataset version, of which only `segments` can change after sign-off. Withdrawals and permissions are stored separately. */
export const datasetCardSchema = z.strictObject({
  schema: z.literal(1),
  dataset: datasetIdSchema,
  version: z.int().positive(),
  title: line,
  /** The plural noun for the rows, such as "letters" or "notes". */
  noun: z.string().trim().min(1).max(40),
  description: z.string().max(2000),
  licence: z.string().max(300),
  task: taskSchema,
  labels: z.array(z.string()).max(maxLabels),
  /** The form of a structured extraction. Its fields are the labels. */
  form: formSchema.optional(),
  /** The form as its schema alone defines it. Absent if it was inferred from the rows, which rules out differential privacy. */
  declaredForm: formSchema.optional(),
  /** The SHA-256 of the rows, serialised in order as canonical JSON lines, or that of `segments`. Erasing letters does not change it. */
  contentSha256: hash,
  contentBytes: count,
  /** Present if the rows are stored in files that other versions may share. Read it through `segmentsOf`. */
  segments: z.array(segmentSchema).optional(),
  createdAtMs: z.number(),
  /** The version of Cloister that created this version of the dataset, if that was recorded. */
  release: z.string().optional(),
  source: z.strictObject({
    fileName: z.string().max(300),
    kind: z.string(),
    encoding: z.string().nullable(),
    sizeBytes: count,
    rows: count,
    rowErrors: count,
    /** The `readersVersion` at the time of the import. Absent for version 1. */
    readers: z.int().positive().optional(),
    /** Present if `cloister join` imported the file. It covers the files, flags and terms, so that the same command imports only once. */
    fingerprint: hash.optional(),
  }),
  columns: z.array(z.strictObject({ name: z.string(), use: columnUseSchema })),
  /** The column whose values are kept as record IDs, apart from the rows (registry/row-values.ts). */
  recordId: z.string().optional(),
  rows: z.strictObject({ train: count, validation: count, test: count }),
  leftOut: z.strictObject({
    withoutText: count,
    withoutLabel: count,
    /** The number of rows dropped by a `drop` decision in the identifiers check. */
    identifiers: count,
    /** The number of rows that duplicated another row. */
    duplicates: count,
    /** The number of rows beyond the row limit, outside the range of years, or longer than allowed. */
    outsideWindow: count,
    /** The number of rows that were not stored because they lack their patient's consent, or are restricted. */
    withoutConsent: count.optional(),
  }),
  split: z.strictObject({
    kind: z.enum(['ratio', 'file']),
    seed: count,
    /** False if the source has no patient key, or if a patient has rows in several sets. Read it through `splitUnitOf`. */
    isByPerson: z.boolean(),
    /** Whether a split file puts a patient's rows into several sets. Absent if that was not checked (migrations/dataset-split.ts). */
    hasOverlap: z.boolean().optional(),
  }),
  statistics: statisticsSchema,
  identifiers: identifierReportSchema,
  permittedUse: permittedUseSchema,
  /** Empty until a data steward signs, if the sign-off was postponed. Until then, only labelling and test runs can use the rows. */
  signatures: z.array(signatureSchema),
  /** The person who imported the file, if the sign-off was postponed. This is not a signature. */
  importedBy: line.optional(),
  /** From this time, an unsigned dataset cannot be used until it is signed. Nothing is deleted. Absent if there is no limit. */
  signByMs: z.number().optional(),
  /** Present if the rows have no labels and are to be labelled in Cloister. No model can be trained on such a version. */
  toLabel: toLabelSchema.optional(),
  labelled: labelledSchema.optional(),
  /**
   * Present if forms or imported values were reviewed in Cloister. `of` is the imported version, `forms` counts the reviewed rows, and
   * `sha256` is the hash of the table's entries that this version contains.
   */
  reviewed: z.strictObject({ of: z.int().positive(), forms: count, sha256: hash.optional() }).optional(),
  /** The latest file that was added to the import `of`, and the version that it made. A further redaction has no file name. */
  addition: z
    .strictObject({
      of: z.int().positive(),
      version: z.int().positive(),
      fileName: z.string().max(300),
      added: count,
      changed: count,
    })
    .optional(),
  /** Present if the rows keep the positions of this earlier version. Read it through `tableVersionOf`. */
  table: z.int().positive().optional(),
  /**
   * Present if this is a further question about the letters of another import, which is named by its first version. Each of that import's
   * files became one of the first versions here, and `fileTimes` says when it was added there.
   */
  lettersOf: z
    .strictObject({ dataset: datasetIdSchema, version: z.int().positive(), fileTimes: z.array(z.number()) })
    .optional(),
  /** True if the steward declared that a model produced the labels. */
  isModelLabelled: z.literal(true).optional(),
});
export type DatasetCard = z.infer<typeof datasetCardSchema>;

/** Returns what the split keeps in one set. With `overlap` and `unchecked` the rows have patient IDs, and a file assigned the sets. */
export function splitUnitOf(
  split: Pick<DatasetCard['split'], 'isByPerson' | 'hasOverlap'> & { readonly kind?: 'ratio' | 'file' },
): 'patient' | 'row' | 'overlap' | 'unchecked' {
  if (split.hasOverlap === true) return 'overlap';
  if (!split.isByPerson) return 'row';
  return split.kind === 'file' && split.hasOverlap === undefined ? 'unchecked' : 'patient';
}

export const hasPatientIds = (split: DatasetCard['split']): boolean => splitUnitOf(split) !== 'row';

/** Until a dataset is signed, no study may use it and no export may quote its texts. */
export const isSignedOff = ({ signatures }: Pick<DatasetCard, 'signatures'>): boolean => signatures.length > 0;

/** Returns the person who imported the dataset or signed its import, who is also its first annotator by default. */
export const importerOf = ({ importedBy, signatures }: Pick<DatasetCard, 'importedBy' | 'signatures'>): string =>
  importedBy ?? signatures[0]?.name ?? '';

/** True if active learning chose some of the training rows. They are then not a random sample and must not be used for evaluation. */
export function isActivelySampled({ labelled }: Pick<DatasetCard, 'labelled'>): boolean {
  return (labelled?.proposed ?? 0) > 0;
}

type Descent = Pick<DatasetCard, 'version' | 'labelled' | 'reviewed' | 'addition'>;

/** Returns the version that was imported with the wizard's choices. Later ones only add values, or rows that were read in the same way. */
export const importedVersionOf = ({ version, labelled, reviewed, addition }: Descent): number =>
  (addition ?? labelled ?? reviewed)?.of ?? version;

export type TableOwner = Pick<DatasetCard, 'dataset' | 'version' | 'labelled' | 'table'>;

/** Returns the version under which the IDs, labels and predictions of a version's rows are stored. */
export const tableVersionOf = ({ version, labelled, table }: TableOwner): number => table ?? labelled?.of ?? version;

export type StoredContent = Pick<DatasetCard, 'contentSha256' | 'segments'>;

/** Returns the files that hold a version's rows, in order. */
export const segmentsOf = ({ contentSha256, segments }: StoredContent): readonly Pick<Segment, 'contentSha256'>[] =>
  segments ?? [{ contentSha256 }];

/** True if the consent covers this version. A consent covers its own version and the later ones of the same import. */
export function coversVersion(consent: { readonly version: number }, card: Descent): boolean {
  return consent.version >= importedVersionOf(card) && consent.version <= card.version;
}

/** The path of one file of encrypted rows, with a key in base64 that opens only that file. */
export const sealedRowsSchema = z.strictObject({ path: z.string(), fileKey: z.base64(), contentSha256: z.string() });
export type SealedRows = z.infer<typeof sealedRowsSchema>;

/**
 * Lets a process read the rows of one dataset version. It contains a key, so it is always encrypted when it passes between enclaves (see
 * storage/key-grant.ts).
 */
export const datasetGrantSchema = z.strictObject({
  files: z.array(sealedRowsSchema).min(1),
  card: datasetCardSchema.pick({
    dataset: true,
    version: true,
    source: true,
    title: true,
    task: true,
    identifiers: true,
    labels: true,
    form: true,
    contentSha256: true,
    labelled: true,
    isModelLabelled: true,
  }),
  /** The positions of the rows that must be skipped. */
  excludedRows: z.array(count),
});
export type DatasetGrant = z.infer<typeof datasetGrantSchema>;

/** A dataset reference in options and plans: `letters` for the newest version, or `letters@2` for a specific one. */
export const datasetNameSchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}(@[1-9]\d{0,5})?$/, 'must be the name of a dataset, such as letters or letters@2');

/**
 * `awaiting-signature`: a second steward has to sign. `damaged`: the stored copy does not match its hash. `removed`: the rows have been
 * erased and only the card remains.
 */
export const datasetStateSchema = z.enum(['ready', 'awaiting-signature', 'damaged', 'removed']);

export const datasetUseSchema = z.strictObject({
  /** The id of the run, or of the study at this hospital. */
  run: z.string(),
  kind: z.enum(['simulate', 'train', 'join']),
  /** The id of the study record that permits this use (see records.ts). */
  study: z.string(),
  version: z.int().positive(),
  startedAtMs: z.number(),
  /** The first and last rounds that trained on the dataset, counted from 1. Null until the first round has ended. */
  firstRound: z.int().positive().nullable(),
  lastRound: z.int().positive().nullable(),
  models: z.array(z.strictObject({ round: z.int().positive(), sha256: hash })),
  rowsUsed: count,
});
export type DatasetUse = z.infer<typeof datasetUseSchema>;

/** A dataset as it appears in lists: the card of its newest version, with its state, withdrawals and uses. */
export const datasetViewSchema = z.object({
  card: datasetCardSchema,
  state: datasetStateSchema,
  /** The number of withdrawn people in this version. Their rows are skipped whenever it is loaded. */
  withdrawn: count,
  /** Absent if the dataset has no patient IDs. */
  consent: consentCountsSchema.optional(),
  /** The card's row counts, minus the rows of withdrawn people. */
  rowsLeft: datasetCardSchema.shape.rows,
  /** Present if this version holds only the labelled rows. It counts the unlabelled ones too, without those of withdrawn people. */
  rowsStored: count.optional(),
  /** Present in the app if some of `rowsLeft` have no value. `rows` and `trainingPeople` count only the others, which runs use. */
  filled: z.object({ rows: datasetCardSchema.shape.rows, trainingPeople: count, unfilled: count }).optional(),
  uses: z.array(datasetUseSchema),
  /** Warnings about possible errors in the data, caused by known faults in the file readers that imported it. */
  misread: z.array(dataNoteSchema),
});
export type DatasetView = z.infer<typeof datasetViewSchema>;
