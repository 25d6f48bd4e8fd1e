// Describes how the patients' consent is read from a file, and what that reading finds (docs/consent.md#read-consent-from-a-file). The
// findings hold column names, redacted cell values and counts, and only the IDs of those patients whose consent meets a refusal.

import { z } from 'zod';
import { consentHeadingOf } from './consent-headings.ts';
import { doubtSchema, idKindSchema } from './patient-consent.ts';
import type { lawfulBases } from './records.ts';
import { fhirRefusals } from './refusals.ts';

const count = z.int().nonnegative();
const name = z.string().min(1).max(300);

/** `none` means that a cell records no decision, as an empty cell or a "no" in an opt-out column does. */
export const cellMeanings = ['consented', 'refused', 'undecided', 'none'] as const;
export type CellMeaning = (typeof cellMeanings)[number];

/** The names that stand for any date, and for the values of a column that are too varied to list. */
export const anyDate = '(date)';
export const otherValues = '(other values)';

/** Values that nobody has seen are never a consent. They can be no decision only if the heading does not mention consent. */
export function meaningChoices(value: string, column: string, group?: string): readonly CellMeaning[] {
  if (value !== otherValues) return cellMeanings;
  return consentHeadingOf(column, group) === null ? ['undecided', 'none'] : ['undecided'];
}

const meaningsSchema = z.record(z.string().max(300), z.enum(cellMeanings));
type Meanings = z.infer<typeof meaningsSchema>;

const consentColumnSchema = z.strictObject({
  column: name,
  /** The meaning of each value, in any capitalisation. If it is absent, the meanings that are filled in are accepted. */
  values: meaningsSchema.optional(),
  /** The column with the date of each decision. */
  dateColumn: name.optional(),
  /** True if the column records who agreed, although neither its heading nor a known value shows that. */
  isOptIn: z.boolean().optional(),
});
export type ConsentColumn = z.infer<typeof consentColumnSchema>;

/** The part of a steward's choice that is kept with the dataset, and applies to every later file. */
export const consentReadingSchema = z.object({
  columns: z.array(consentColumnSchema).max(100).optional(),
  /** True to read FHIR Consent resources. */
  fhir: z.boolean().optional(),
  /** The meaning of each kind of FHIR Consent, like the `values` of a column. */
  fhirKinds: meaningsSchema.optional(),
  /** True to leave out restricted FHIR documents. */
  securityLabels: z.boolean().optional(),
  /** What happens to the new letters of a patient who has no recorded decision. */
  withoutDecision: z.enum(['leave-out', 'use']).optional(),
});
export type ConsentReading = z.infer<typeof consentReadingSchema>;

/** The app sends a list with each change of a form, so it takes only small ones. */
export const maxInlineListBytes = 2_000_000;
const listSchema = z.union([
  z.string().min(1).max(4096),
  z.strictObject({ name, base64: z.string().max(2 * maxInlineListBytes) }),
]);
export const listKinds = ['optOutList', 'keepList'] as const;

export const consentChoiceSchema = z.strictObject({
  ...consentReadingSchema.shape,
  /** True if a steward has said that the file does not record consent. A source that is found in it is still asked about. */
  isNotInFile: z.boolean().optional(),
  idKind: idKindSchema.optional(),
  /** The day on which the file's undated decisions were current. */
  date: z.iso.date().optional(),
  /** A list is given by its path in the terminal, and by its content in the app. */
  optOutList: listSchema.optional(),
  keepList: listSchema.optional(),
  /** True to confirm whatever is proposed in addition. */
  acceptsProposal: z.boolean().optional(),
  confirmsDoubts: z.boolean().optional(),
  /** True while the steward is still editing the choice, which is then only counted. */
  isDraft: z.boolean().optional(),
});
export type ConsentChoice = z.infer<typeof consentChoiceSchema>;

export const consentAnswerSchema = z.object({
  consent: consentChoiceSchema.optional(),
  /** The columns that seem to record consent, but that a steward has declared not to restrict this use. */
  notConsent: z.array(z.string().trim().min(1).max(300)).max(100).optional(),
});
export type ConsentAnswer = z.infer<typeof consentAnswerSchema>;

export const namesListPath = (choice: ConsentChoice | undefined): boolean =>
  listKinds.some((kind) => typeof choice?.[kind] === 'string');

/** True if a choice says where consent is recorded, or that it is not in the file. */
export const namesSource = (choice: ConsentChoice = {}): boolean =>
  [choice.isNotInFile, choice.fhir, choice.columns?.length, choice.optOutList, choice.keepList].some(Boolean);

/** The things that a reading counts besides the decisions. Each has a sentence in the catalogue. */
export const consentRemarks = [
  'conditions',
  'not-started',
  'no-research-policy',
  'void',
  'unreadable',
  'unclear-dates',
  'restricted',
  'outside-period',
  'without-patient',
  'superseded',
  'returning',
] as const;
export type ConsentRemark = (typeof consentRemarks)[number];

/** A distinct value of a column, or a kind of FHIR Consent. Its meaning is null until a person gives it one. */
const consentValueSchema = z.object({
  column: z.string(),
  /** The group heading above the column. */
  group: z.string().optional(),
  value: z.string(),
  meaning: z.enum(cellMeanings).nullable(),
  rows: count,
  /** True if the meaning is filled in, but is missing from a reading that was confirmed before. */
  isNew: z.boolean(),
});
export type ConsentValue = z.infer<typeof consentValueSchema>;

/** True if a value that a confirmed reading lacks must be confirmed. An empty cell and a plain refusal let nobody in, so they apply at once. */
export const isNewValue = (value: string, meaning: CellMeaning | null): boolean =>
  value !== '' && (meaning === 'consented' || meaning === 'none');

export const unansweredIn = (values: readonly ConsentValue[]): ConsentValue[] =>
  values.filter(({ meaning }) => meaning === null);

export const consentFindingsSchema = z.object({
  /** A reading that is only `proposed` would leave out no refused letter, so a script may continue without it. */
  state: z.enum(['confirmed', 'proposed', 'required']),
  /** The columns, or those of `fhirRefusals`, that are only proposed. One that leaves out letters comes first. */
  unconfirmed: z.array(z.string()),
  /** The confirmed reading together with what is proposed. The counts below are its result. */
  reading: consentReadingSchema,
  values: z.array(consentValueSchema),
  lists: z.array(z.object({ kind: z.enum(listKinds), fileName: z.string() })),
  /** True if a source records who agreed, and not only who objected. */
  isOptIn: z.boolean(),
  /** Null if the file has no patient IDs. */
  idKind: z.string().nullable(),
  patients: z.object({ consented: count, 'not-recorded': count, refused: count, expired: count, unknown: count }),
  /** The file's rows with a text. */
  rows: z.object({ all: count, leftOut: count }),
  /** The stored rows, in any dataset, that go out of use, and the runs that have read them. */
  stored: z.object({ rows: count, runs: count }),
  /** The IDs of the patients whose consent lifts a refusal, and of those whose consent does not. */
  lifted: z.array(z.string()).optional(),
  notApplied: z.array(z.string()).optional(),
  /** The counts by `ConsentRemark`. A stored draft may have others, which are not shown. */
  remarks: z.record(z.string(), count),
  doubts: z.array(
    z.union([
      doubtSchema,
      z.object({ kind: z.literal(['removes-most-rows', 'narrowed-period']), rows: count }),
      z.object({ kind: z.literal(['narrowed-elsewhere', 'outside-period']), title: z.string(), rows: count }),
      z.object({ kind: z.literal('column-missing'), column: z.string() }),
      z.object({ kind: z.literal('unattributed'), resources: count }),
      z.object({ kind: z.literal('deleted-consents'), resources: count }),
      z.object({ kind: z.literal('conditional-deletes'), requests: count }),
      z.object({ kind: z.literal('unreadable'), lines: count }),
      z.object({ kind: z.literal('other-sheet'), sheet: z.string(), column: z.string() }),
      z.object({ kind: z.literal('hidden-refusals'), lines: count }),
    ]),
  ),
  areDoubtsConfirmed: z.boolean(),
});
export type ConsentFindings = z.infer<typeof consentFindingsSchema>;

export const needsIdKind = (doubts: ConsentFindings['doubts']): boolean =>
  doubts.some(({ kind }) => kind === 'kind-needed');

export const hasOpenDoubts = ({ doubts, areDoubtsConfirmed }: ConsentFindings): boolean =>
  doubts.length > 0 && !areDoubtsConfirmed;

/** True if nothing may be stored until a steward has answered. */
export const needsConfirmation = (findings: ConsentFindings): boolean =>
  findings.state === 'required' || hasOpenDoubts(findings);

/** True if a person who is present should be asked about the reading. */
export const awaitsSteward = (findings: ConsentFindings | undefined): boolean =>
  findings !== undefined && (findings.state !== 'confirmed' || hasOpenDoubts(findings));

/** Returns the columns that may record consent or its date. */
export const consentCandidates = (
  columns: readonly { readonly name: string }[],
  uses: Readonly<Record<string, string>>,
): string[] =>
  columns.map((column) => column.name).filter((column) => !['text', 'pair', 'person'].includes(uses[column] ?? ''));

/** Returns the columns whose headings will raise the question of consent when the file is read. */
export const seemingConsentColumns = (
  columns: readonly { readonly name: string }[],
  fields: ConsentAnswer & { readonly columns: Readonly<Record<string, string>> },
): string[] =>
  consentCandidates(columns, fields.columns).filter(
    (column) =>
      fields.columns[column] !== 'answer' && !fields.notConsent?.includes(column) && consentHeadingOf(column) !== null,
  );

export const isIndividualConsent = (basis: (typeof lawfulBases)[number]): boolean =>
  basis === 'gdpr-consent' || basis === 'hipaa-authorization';

/** Returns the answer that stops reading a column, or one of `fhirRefusals`, as consent. */
export const withoutSource = ({ consent = {}, notConsent = [] }: ConsentAnswer, source: string): ConsentAnswer => ({
  consent: { ...consent, columns: consent.columns?.filter(({ column }) => column !== source) },
  notConsent: [...new Set([...notConsent, source])],
});

/** Returns the answer that reads a column as given, in place of any earlier reading of it. */
export function withColumn({ consent = {}, notConsent }: ConsentAnswer, given: ConsentColumn): ConsentAnswer {
  const { columns = [] } = consent;
  const at = columns.findIndex(({ column }) => column === given.column);
  return {
    consent: { ...consent, columns: at === -1 ? [...columns, given] : columns.with(at, given) },
    notConsent: notConsent?.filter((column) => column !== given.column),
  };
}

/** Returns the sources of an answer whose values have meanings: its columns, and `fhirRefusals.consent`. */
export const sourcesWithValues = ({ consent = {}, notConsent = [] }: ConsentAnswer): string[] => [
  ...(consent.columns ?? []).map(({ column }) => column),
  ...(consent.fhir && !notConsent.includes(fhirRefusals.consent) ? [fhirRefusals.consent] : []),
];

/** Returns the meanings that a reading gives to the values of a column, or to the kinds of `fhirRefusals.consent`. */
export const meaningsOf = ({ columns, fhirKinds }: ConsentReading, source: string): Meanings =>
  (source === fhirRefusals.consent ? fhirKinds : columns?.find(({ column }) => column === source)?.values) ?? {};

/** Returns the answer that adds these meanings to a column, or to `fhirRefusals.consent`. */
export function withMeanings(answer: ConsentAnswer, source: string, meanings: Meanings): ConsentAnswer {
  const { consent = {}, notConsent } = answer;
  const values = { ...meaningsOf(consent, source), ...meanings };
  if (source === fhirRefusals.consent)
    return {
      consent: { ...consent, fhir: true, fhirKinds: values },
      notConsent: notConsent?.filter((one) => one !== source),
    };
  return withColumn(answer, { ...consent.columns?.find(({ column }) => column === source), column: source, values });
}

/** Returns the answer from which a steward edits a reading. */
export const draftOf = (
  { consent, notConsent }: ConsentAnswer,
  findings: ConsentFindings | undefined,
): ConsentAnswer => ({
  notConsent,
  consent: { ...consent, ...findings?.reading, confirmsDoubts: false, isDraft: true },
});

/** Returns the answer that confirms a reading as it was shown. */
export function confirmationOf(answer: ConsentAnswer, findings: ConsentFindings): ConsentAnswer {
  const { consent, notConsent } = draftOf(answer, findings);
  const isNotInFile = !namesSource(findings.reading) && findings.lists.length === 0;
  return {
    notConsent,
    consent: {
      ...consent,
      ...(isNotInFile && { isNotInFile }),
      confirmsDoubts: findings.doubts.length > 0,
      isDraft: false,
    },
  };
}
