// A registered dataset as everyone may know it: its card. Names, counts, hashes and decisions; never a value of a row.
// Counts of groups under ten rows are not told (null): see `smallestCell`.

import { z } from 'zod';
import { dataNoteSchema } from '../words/note-words.ts';
import { labelledSchema, toLabelSchema } from './labelling.ts';
import { taskSchema } from '../results/run-events.ts';

const count = z.int().nonnegative();
const hash = z.string().regex(/^[0-9a-f]{64}$/);
const line = z.string().trim().min(1).max(300);

/** Groups smaller than this are never counted out. */
export const smallestCell = 10;

/** Goes up when the readers give something else for the same file; registry/misreadings.ts says what was wrong before. */
export const readersVersion = 2;

/** Also the name of its folder, and what commands call it. */
export const datasetIdSchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'must be lower-case letters, digits and -');

/** What a column of the source is for. Whatever is not said is left out. */
export const columnUses = ['text', 'pair', 'answer', 'person', 'date', 'group', 'leave-out'] as const;
export const columnUseSchema = z.enum(columnUses);
export type ColumnUse = z.infer<typeof columnUseSchema>;

/** The Data Use Ontology's terms that Cloister knows, by the names a person reads (https://github.com/EBISPOT/DUO). */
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

/** What a dataset may be used for. `value` is the disease, place, time, project or institution of terms that need one. */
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

/** A row of the stored content, one JSON line each. Stays in the enclave and its sealed files. */
export const datasetRowSchema = z.strictObject({
  part: z.enum(['train', 'validation', 'test']),
  /** The text; the question of `context` and `generation`. */
  first: z.string(),
  /** The other text of `pair`, the context of `context`; else null. */
  second: z.string().nullable(),
  /** The label, or the wanted answer of `generation`; blank in a version that is to be labelled. */
  outcome: z.string(),
  /** Keyed hash of the person's key, 64 hexadecimal digits; null where the source has none. */
  person: hash.nullable(),
  /** The same of the number that a cell of a workbook stores, where it shows another key: 4821 for 00004821. */
  stored: hash.optional(),
  year: z.int().nullable(),
  group: z.string().nullable(),
  /** Who gave the label, where that was done here. */
  by: z.string().optional(),
});
export type DatasetRow = z.infer<typeof datasetRowSchema>;

export const signatureSchema = z.strictObject({
  name: line,
  role: z.enum(['steward', 'second-steward']),
  atMs: z.number(),
});
export type Signature = z.infer<typeof signatureSchema>;

/** What may be kept of an identifiers check: the report of `registry/identifier-report-of.ts`. */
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
  /** Findings that were not decided as their class was. */
  singly: singlyDecidedSchema.prefault({}),
  /** Masked texts that a steward read, those in which something was left, and how often that was found again and masked. */
  sample: z.strictObject({ read: count, textsLeft: count, maskedAgain: count }).nullable().default(null),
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
  /** Rows of each label, in the order of `labels`; empty where the task has none. */
  labels: z.array(z.strictObject({ label: z.string(), rows: cell })),
  groups: z.array(z.strictObject({ group: z.string(), rows: cell })),
  people: cell,
  years: z.strictObject({ from: z.int(), to: z.int() }).nullable(),
  /** Characters of the first text. */
  lengths: z.strictObject({ median: count, p95: count, longest: count }),
});
export type DatasetStatistics = z.infer<typeof statisticsSchema>;

/** One version of a dataset: written once, at sign-off. What changes later (withdrawals, permissions) is kept beside it. */
export const datasetCardSchema = z.strictObject({
  schema: z.literal(1),
  dataset: datasetIdSchema,
  version: z.int().positive(),
  title: line,
  /** What a row is called: "letter", "note", "question". */
  noun: z.string().trim().min(1).max(40),
  description: z.string().max(2000),
  licence: z.string().max(300),
  task: taskSchema,
  labels: z.array(z.string()).max(1000),
  /** SHA-256 of the canonical content: the rows as canonical JSON lines, in their order. */
  contentSha256: hash,
  contentBytes: count,
  createdAtMs: z.number(),
  source: z.strictObject({
    fileName: z.string().max(300),
    kind: z.string(),
    encoding: z.string().nullable(),
    sizeBytes: count,
    rows: count,
    rowErrors: count,
    /** `readersVersion` of the import; absent for the first one. */
    readers: z.int().positive().optional(),
  }),
  columns: z.array(z.strictObject({ name: z.string(), use: columnUseSchema })),
  rows: z.strictObject({ train: count, validation: count, test: count }),
  leftOut: z.strictObject({
    withoutText: count,
    withoutLabel: count,
    /** Decision `drop` of the identifiers check. */
    identifiers: count,
    /** Said the same as another row. */
    duplicates: count,
    /** Outside the window of rows or years, or longer than allowed. */
    outsideWindow: count,
  }),
  split: z.strictObject({
    kind: z.enum(['ratio', 'file']),
    seed: count,
    /** False: the source has no person key, so the same person may be on both sides. */
    isByPerson: z.boolean(),
  }),
  statistics: statisticsSchema,
  identifiers: identifierReportSchema,
  permittedUse: permittedUseSchema,
  signatures: z.array(signatureSchema).min(1),
  /** Its rows have no answers: people label them here. Nothing learns from this version. */
  toLabel: toLabelSchema.optional(),
  labelled: labelledSchema.optional(),
  /** A model gave its answers, as the steward has said. */
  isModelLabelled: z.literal(true).optional(),
});
export type DatasetCard = z.infer<typeof datasetCardSchema>;

/** Proposals chose among its training rows: they are no random sample, and nothing may be measured on them. */
export function isSelected({ labelled }: Pick<DatasetCard, 'labelled'>): boolean {
  return (labelled?.proposed ?? 0) > 0;
}

/** A consent is for one version, and for those that only add labels to the same texts. */
export function coversVersion(
  consent: { readonly version: number },
  { version, labelled }: Pick<DatasetCard, 'version' | 'labelled'>,
): boolean {
  return consent.version >= (labelled?.of ?? version) && consent.version <= version;
}

/**
 * Lets a process read the rows of one version. Holds a key: between two enclaves it is only ever sealed (storage/key-grant).
 */
export const datasetGrantSchema = z.strictObject({
  path: z.string(),
  /** Of that file alone, in base64. */
  fileKey: z.base64(),
  card: datasetCardSchema.pick({
    dataset: true,
    version: true,
    source: true,
    title: true,
    task: true,
    identifiers: true,
    labels: true,
    contentSha256: true,
    labelled: true,
    isModelLabelled: true,
  }),
  /** Keyed hashes of the people whose rows are not read. */
  leftOut: z.array(hash),
});
export type DatasetGrant = z.infer<typeof datasetGrantSchema>;

/** A dataset as options and plans name it: `letters` for the newest version, `letters@2` for one. */
export const datasetNameSchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,62}(@[1-9]\d{0,5})?$/, 'must be the name of a dataset, such as letters or letters@2');

/**
 * `awaiting-signature`: a second steward has to sign. `damaged`: the stored copy does not match its hash. `removed`: its
 * rows are erased, the card stays.
 */
export const datasetStateSchema = z.enum(['ready', 'awaiting-signature', 'damaged', 'removed']);

export const datasetUseSchema = z.strictObject({
  /** Id of the run, or of the study at this hospital. */
  run: z.string(),
  kind: z.enum(['simulate', 'train', 'join']),
  /** Of the records, see records.ts. */
  study: z.string(),
  version: z.int().positive(),
  startedAtMs: z.number(),
  /** Rounds in which it was trained on, counted from 1; null before the first has ended. */
  firstRound: z.int().positive().nullable(),
  lastRound: z.int().positive().nullable(),
  models: z.array(z.strictObject({ round: z.int().positive(), sha256: hash })),
  rowsUsed: count,
});
export type DatasetUse = z.infer<typeof datasetUseSchema>;

/** A dataset in lists: its newest version, and what stands beside it. */
export const datasetViewSchema = z.object({
  card: datasetCardSchema,
  state: datasetStateSchema,
  /** People of this version whose rows are left out of every load. */
  withdrawn: count,
  /** Those of the card without them. */
  rowsLeft: datasetCardSchema.shape.rows,
  uses: z.array(datasetUseSchema),
  /** What may be wrong in it, since the readers that read it had faults. */
  misread: z.array(dataNoteSchema),
});
export type DatasetView = z.infer<typeof datasetViewSchema>;
