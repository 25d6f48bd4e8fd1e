// Describes how the patients' consent is read from a file, and what that reading finds (docs/guides/consent-sources.md). The findings hold
// column names, redacted cell values and counts, but no patient ID.

import { z } from 'zod';
import { doubtSchema, idKindSchema } from './patient-consent.ts';
import type { lawfulBases } from './records.ts';

const count = z.int().nonnegative();
const name = z.string().min(1).max(300);

/** `none` means that a cell records no decision, as an empty cell or a "no" in an opt-out column does. */
export const cellMeanings = ['consented', 'refused', 'undecided', 'none'] as const;
export type CellMeaning = (typeof cellMeanings)[number];

const consentColumnSchema = z.strictObject({
  column: name,
  /** The meaning of each value, in any capitalisation. `(date)` stands for any date. If it is absent, the meanings are proposed. */
  values: z.record(z.string().max(300), z.enum(cellMeanings)).optional(),
  /** The column with the date of each decision. */
  dateColumn: name.optional(),
});
export type ConsentColumn = z.infer<typeof consentColumnSchema>;

/** The part of a steward's choice that is kept with the dataset, and applies to every later file. */
export const consentReadingSchema = z.object({
  columns: z.array(consentColumnSchema).max(100).optional(),
  /** True to read FHIR Consent resources. */
  fhir: z.boolean().optional(),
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

/** The things that a reading counts besides the decisions. Each has a sentence in the catalogue. */
export const consentRemarks = [
  'conditions',
  'not-started',
  'no-research-policy',
  'void',
  'unreadable',
  'other-values',
  'unclear-dates',
  'restricted',
  'outside-period',
  'without-patient',
  'still-refused',
  'superseded',
  'returning',
] as const;
export type ConsentRemark = (typeof consentRemarks)[number];

export const consentFindingsSchema = z.object({
  /** A reading that is only `proposed` would leave out no refused letter, so a script may continue without it. */
  state: z.enum(['confirmed', 'proposed', 'required']),
  /** The columns, or those of `fhirRefusals`, that are only proposed. One that leaves out letters comes first. */
  unconfirmed: z.array(z.string()),
  /** The confirmed reading together with what is proposed. The counts below are its result. */
  reading: consentReadingSchema,
  values: z.array(
    z.object({ column: z.string(), value: z.string(), meaning: z.enum(cellMeanings), rows: count, isNew: z.boolean() }),
  ),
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
  remarks: z.partialRecord(z.enum(consentRemarks), count),
  doubts: z.array(
    z.union([
      doubtSchema,
      z.object({ kind: z.literal('removes-most-rows'), rows: count }),
      z.object({ kind: z.literal('column-missing'), column: z.string() }),
      z.object({ kind: z.literal('unattributed'), resources: count }),
    ]),
  ),
  areDoubtsConfirmed: z.boolean(),
});
export type ConsentFindings = z.infer<typeof consentFindingsSchema>;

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

/** Returns the answer from which a steward edits a reading. The meanings of new values are included as they were shown. */
export function draftOf({ consent, notConsent }: ConsentAnswer, findings: ConsentFindings | undefined): ConsentAnswer {
  const shown = (source: string) =>
    (findings?.values ?? []).flatMap(({ column, value, meaning }) =>
      column === source ? [[value, meaning] as const] : [],
    );
  const columns = findings?.reading.columns?.map((one) => ({
    ...one,
    values: { ...one.values, ...Object.fromEntries(shown(one.column)) },
  }));
  return {
    notConsent,
    consent: { ...consent, ...findings?.reading, ...(columns && { columns }), confirmsDoubts: false, isDraft: true },
  };
}

/** Returns the answer that confirms a reading as it was shown. */
export function confirmationOf(answer: ConsentAnswer, findings: ConsentFindings): ConsentAnswer {
  const { consent, notConsent } = draftOf(answer, findings);
  return { notConsent, consent: { ...consent, confirmsDoubts: findings.doubts.length > 0, isDraft: false } };
}
