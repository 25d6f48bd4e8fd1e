// Schemas for patients' own decisions. "Consent" is the patient's. The hospital's permission for a dataset is in records.ts, where its
// stored kind is also called `consent`.

import { z } from 'zod';

const count = z.int().nonnegative();

/** Names a numbering of patients. The same ID means the same patient in all datasets of one kind. */
export const idKindSchema = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,69}$/, 'must be lower-case letters, digits and hyphens');

/** The kind of the IDs that the whole hospital uses, such as medical record numbers. */
export const hospitalIdKind = 'hospital';

/** Returns the kind for a dataset that numbers its patients itself. */
export const ownIdKind = (dataset: string): string => `${dataset}-ids`;

/** `undecided` means that a source mentions the patient but says neither yes nor no. Any consent that is entered later replaces it. */
export const decisionSchema = z.enum(['consented', 'refused', 'undecided']);
export type Decision = z.infer<typeof decisionSchema>;

export const decisionSourceSchema = z.object({
  /** `withdrawal` and `steward` are a refusal and a consent that a person entered. */
  kind: z.enum(['withdrawal', 'steward', 'column', 'fhir', 'opt-out-list', 'keep-list']),
  fileName: z.string().optional(),
  column: z.string().optional(),
  /** The hash of the file's content, by which it is recognised when it is added again. */
  sha256: z.string().optional(),
  /** Present if a steward gave the date of the file, which its undated decisions then have. */
  fileDateMs: z.number().optional(),
});
export type DecisionSource = z.infer<typeof decisionSourceSchema>;

export const decisionScopeSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('dataset'), dataset: z.string() }),
  /** `dataset` is the one for which the decision was entered. The decision follows it if its kind is changed. */
  z.object({ kind: z.literal('id-kind'), idKind: z.string(), dataset: z.string().nullable() }),
  /** No kind was known. `foundIn` lists the datasets that had these patients, so that a dataset declared to be of another kind is spared. */
  z.object({ kind: z.literal('all'), foundIn: z.array(z.string()).readonly() }),
]);
export type DecisionScope = z.infer<typeof decisionScopeSchema>;

/** What a patient's decisions amount to. `unknown` means an undecided patient, or one whom the dataset's list of those who may stay lacks. */
export const consentStatusSchema = z.enum(['consented', 'not-recorded', 'refused', 'expired', 'unknown']);
export type ConsentStatus = z.infer<typeof consentStatusSchema>;

export const permitsUse = (status: ConsentStatus): boolean => status === 'consented' || status === 'not-recorded';

/** Counts the patients of a dataset's files, including those whose letters were not stored. The exact counts stay at the hospital. */
export const consentCountsSchema = z.object({
  /** False if no source of consent applies to the dataset, which then shows "not recorded for each patient". */
  isRecorded: z.boolean(),
  /** The sum of the five statuses. */
  patients: count,
  consented: count,
  /** The patients who are in use without a decision, for example because an opt-out list does not name them. */
  notRecorded: count,
  refused: count,
  expired: count,
  unknown: count,
  /** The consenting patients whose letters were left out before they consented, and must be added again. */
  awaitingLetters: count,
  idKind: z.string(),
  /** False if no steward has declared the kind. */
  isKindDeclared: z.boolean().optional(),
  sources: z.array(decisionSourceSchema),
});
export type ConsentCounts = z.infer<typeof consentCountsSchema>;

const decisionsSchema = z.array(
  z.object({
    decision: decisionSchema,
    source: decisionSourceSchema,
    scope: decisionScopeSchema,
    /** Null if the source gives no date. */
    decidedAtMs: z.number().nullable(),
    untilMs: z.number().nullable(),
    recordedAtMs: z.number(),
    certificate: z.string().nullable(),
  }),
);
export type RecordedDecision = z.infer<typeof decisionsSchema>[number];

/** What is known about one patient ID. It is shown only to the person who entered the ID. */
export const patientLookupSchema = z.object({
  /** The decisions under this ID in every scope, oldest first. */
  decisions: decisionsSchema,
  datasets: z.array(
    z.object({
      dataset: z.string(),
      title: z.string(),
      idKind: z.string(),
      status: consentStatusSchema,
      rowsStored: count,
      rowsInUse: count,
      /** The runs that read the patient's letters, and those that build on them. The other members are as in a certificate. */
      runs: z.array(
        z.object({
          run: z.string(),
          study: z.string(),
          models: z.array(z.string()),
          buildsOn: z.string().optional(),
          isOnlyLogged: z.boolean().optional(),
        }),
      ),
    }),
  ),
  historyUnknownSinceMs: z.number().nullable(),
});
export type PatientLookup = z.infer<typeof patientLookupSchema>;

/** The rows of files that hold one stored letter of each of some patients. */
export const letterPlacesSchema = z.array(z.object({ fileName: z.string(), rows: z.array(count) }));
export type LetterPlaces = z.infer<typeof letterPlacesSchema>;

/** The numbers of patients whose consent or refusal rests only on a file that is removed, and what the steward chose for the refusals. */
export const fileDecisionsSchema = z.object({ consents: count, refusals: count, dropsRefusals: z.boolean() });
export type FileDecisions = z.infer<typeof fileDecisionsSchema>;

/** A reason to suspect that a list or a file is not what the user takes it for. */
export const doubtSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('malformed'), lines: count, firstLine: count }),
  /** The lines of a list in a guessed encoding that match no patient and have a letter outside ASCII. */
  z.object({ kind: z.literal('encoding'), encoding: z.string(), lines: count, firstLine: count }),
  z.object({ kind: z.literal('matches-nobody') }),
  z.object({ kind: z.literal('removes-most'), dataset: z.string(), patients: count, of: count }),
  z.object({ kind: z.literal('lifts-refusals'), patients: count }),
  /** Refusing patients' IDs also occur under `idKind`, and may mean the same patients. `name` is the title of a dataset of that kind. */
  z.object({ kind: z.literal('same-ids'), name: z.string(), idKind: z.string(), patients: count }),
  /** The same for a file whose own kind nobody has declared. Only that declaration settles it, and no confirmation does. */
  z.object({ kind: z.literal('kind-needed'), name: z.string(), idKind: z.string(), patients: count }),
  /** The datasets with these titles share decisions only because their kind was inferred from the form of their IDs. */
  z.object({ kind: z.literal('inferred-kind'), names: z.array(z.string()) }),
  /** The number of IDs that are the ID or an identifier of several FHIR patients. */
  z.object({ kind: z.literal('shared-ids'), ids: count }),
  /** The number of IDs in the largest group that would become one patient. */
  z.object({ kind: z.literal('merges-many'), ids: count }),
]);
export type Doubt = z.infer<typeof doubtSchema>;
