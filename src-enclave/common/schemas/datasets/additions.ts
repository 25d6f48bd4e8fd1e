// Schemas for adding a file to a dataset and removing one (docs/import.md#add-letters). They hold counts, column names and labels, but no
// text.

import { z } from 'zod';
import { consentAnswerSchema, consentFindingsSchema } from './consent-reading.ts';
import type { DatasetCard } from './dataset.ts';
import { dataNoteSchema } from './notes.ts';
import { fileDecisionsSchema, letterPlacesSchema } from './patient-consent.ts';

const count = z.int().nonnegative();

/** True if a dataset was imported from a folder. Its card does not say so for a FHIR export, which may also be one file. */
export const isFromFolder = ({ source: { kind, fileName } }: Pick<DatasetCard, 'source'>): boolean =>
  ['text-folder', 'table-folder', 'omop'].includes(kind) ||
  (kind === 'fhir-ndjson' && !/\.(?:ndjson|jsonl?|gz|zip|txt)$/i.test(fileName));

/** The user's answers on how to read a file. */
export const additionChoicesSchema = z
  .object({
    /** True to read empty cells as an import does, so that they can mean "none applies" and replace stored values. */
    emptyMeansNone: z.boolean(),
    /** Confirms that a patient whose letters all come under one other ID was merged into that patient. */
    mergesPatients: z.boolean(),
    /** Confirms that the remaining letters that come under another patient ID were misfiled. */
    movesLetters: z.boolean(),
    /** Confirms that the remaining letters without a record ID that have another patient's text are separate letters. */
    keepsCopies: z.boolean(),
    /** Says whether a letter without a record ID replaces the stored letter of its patient that it nearly equals. */
    similarLetters: z.enum(['replace', 'keep']),
    /** The rows of the file that are separate letters, whatever the other answers say. */
    separateRows: z.array(z.int().positive()),
    /** Confirms that the letters that a steward has erased are stored again. */
    addsErased: z.boolean(),
    ...consentAnswerSchema.shape,
  })
  .partial();
export type AdditionChoices = z.infer<typeof additionChoicesSchema>;

/** What adding a file does. Each row of the file is new, changed, unchanged or left out. */
export const additionSummarySchema = z.object({
  fileName: z.string(),
  /** The record ID's column, or null if rows are recognised by their text. */
  matchedBy: z.string().nullable(),
  added: count,
  changed: count,
  unchanged: count,
  /** Of the changed rows, those whose text is replaced. */
  changedTexts: count,
  /** The rows in which a person's value stays although the file has another. */
  keptValues: count,
  /** The rows whose label cells are all empty. */
  withoutValue: count.optional(),
  /** True if `emptyMeansNone` would give a meaning to empty label cells of the file. */
  hasEmptyCells: z.boolean().optional(),
  /** The new rows whose patient ID is empty. */
  withoutPatient: count.optional(),
  /** The new rows that share a short text with a withdrawn patient. */
  likeWithdrawn: count.optional(),
  /** The labels that the dataset does not have yet. */
  newLabels: z.array(z.string()).optional(),
  /** The stored letters that the file retracts, deletes or replaces. */
  retracted: count.optional(),
  /** The retractions that cannot be applied, because letters are stored without their FHIR IDs. */
  uncheckedRetractions: count.optional(),
  /** The pairs of patient IDs that become one patient. */
  mergedPatients: count.optional(),
  /** Of the changed rows, the misfiled letters that move to another patient. */
  movedLetters: count.optional(),
  /** Present if stored letters come under other patient IDs, which the file does not link to the stored ones. */
  otherPatients: z
    .object({
      /** The letters that a merge would explain, and those that it would not. */
      mergeable: count,
      misfiled: count,
      firstRow: count,
      /** True if some have no record ID, so that they may also be separate letters with the same text. */
      hasCopies: z.boolean().optional(),
      /** True until the user has said what happened. */
      isOpen: z.boolean(),
    })
    .optional(),
  /** Present if letters without a record ID nearly equal stored letters of their patients. */
  similarLetters: z
    .object({
      /** Each has its row in this file, and says from where the stored letter came. */
      letters: z.array(z.object({ row: count, storedRow: count.nullable(), storedFile: z.string() })),
      /** True until the user has said whether they replace the stored ones. */
      isOpen: z.boolean(),
    })
    .optional(),
  /** The other datasets from which letters leave, because the file retracts or moves them. */
  otherDatasets: z.array(z.object({ dataset: z.string(), title: z.string(), rows: count })).optional(),
  /** The certificates that were issued when this file was added before, even if that addition was interrupted. */
  earlierCertificates: z.array(z.string()).optional(),
  /** The runs that trained on rows that leave, or that build on such runs. */
  runs: z.array(z.string()).optional(),
  /** What the file does to the other questions about these letters. One that cannot be used now has no counts, and does not get the file. */
  otherQuestions: z
    .array(z.object({ title: z.string(), rows: z.object({ added: count, changed: count }).nullable() }))
    .optional(),
  /** True if this is a single file, although the dataset came from the folder of a FHIR export. */
  isPartOfExport: z.boolean().optional(),
  /** False if adding the file would record nothing. */
  hasEffect: z.boolean().optional(),
  leftOut: z.object({
    erased: count.optional(),
    retracted: count.optional(),
    older: count.optional(),
    withdrawn: count,
    repeated: count,
    identifiers: count,
    unreadable: count,
    withoutText: count,
    outsideLimits: count,
  }),
  /** The file's columns that the dataset's first file did not have. They are not read. */
  newColumns: z.array(z.string()),
  /** The dataset's label columns, if the file has none of them. */
  absentColumns: z.array(z.string()),
  /** True if most of the known IDs come with another text, as they do if each export numbers its rows from 1. */
  needsConfirmation: z.boolean(),
  /** True if a steward redacted further identifiers by hand in the first file, which is not repeated for the new rows. */
  lacksManualRedaction: z.boolean(),
  /** Present if the dataset or the file has a source of consent. */
  consent: consentFindingsSchema.optional(),
  /** The file's columns from which consent could be read. */
  consentColumns: z.array(z.string()).optional(),
  notes: z.array(dataNoteSchema),
});
export type AdditionSummary = z.infer<typeof additionSummarySchema>;

/** A file of a dataset's current import. */
export const datasetFileSchema = z.object({
  /** The imported file has the number 1. */
  number: z.int().positive(),
  fileName: z.string(),
  atMs: z.number(),
  /** The first version that has the file's rows. */
  version: z.int().positive(),
  added: count,
  changed: count,
  retracted: count,
  /** `partly-removed` means that its rows have left, but an interruption or a restore has kept its changes from being reverted. */
  state: z.enum(['in-use', 'partly-removed', 'removed']),
});
export type DatasetFile = z.infer<typeof datasetFileSchema>;

/** What removing a file does. */
export const fileRemovalSchema = z.object({
  file: datasetFileSchema,
  /** The rows that no other file brought, and those of them in which a person entered a value. */
  leaving: count,
  leavingValues: count,
  /** The rows that get their earlier text or value back. */
  reverted: count,
  /** The file's new rows that stay, because another file also brought them. */
  shared: count,
  decisions: fileDecisionsSchema,
  /** The letters of the patients whose refusal rests only on the file. */
  refusersLetters: letterPlacesSchema.optional(),
  /** The letters that only this file retracted, and that are used again. */
  returning: count,
  /** The texts that are not reverted, because a person has marked spans in them. */
  keptTexts: count,
  /** The later files whose unchanged rows were not recorded. */
  unrecordedFiles: z.array(z.string()),
  lacksManualRedaction: z.boolean(),
  /** The runs that trained on the file's rows or changes, or that build on such runs. */
  runs: z.array(z.string()),
  runsStopped: z.array(z.string()),
  isHistoryUnknown: z.boolean(),
  /** The titles of the other questions from which the file is removed too. */
  otherQuestions: z.array(z.string()).optional(),
});
export type FileRemoval = z.infer<typeof fileRemovalSchema>;
