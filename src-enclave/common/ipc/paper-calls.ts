// The enclave's calls for the report for a journal.

import { z } from 'zod';
import { paperEditSchema, paperFormats, paperSchema } from '../schemas/results/paper.ts';
import { runIdSchema } from '../schemas/results/run-record.ts';
import { studyIdSchema } from '../schemas/study/study-record.ts';
import { resultLanguages } from '../i18n/result-numbers.ts';
import { savedSchema } from './app-records.ts';
import { invoke } from './contract.ts';

export const paperOfRunSchema = z.object({ of: z.literal('run'), id: runIdSchema });
export const paperOfStudySchema = z.object({ of: z.literal('study'), id: studyIdSchema });

export const paperLanguage = { language: z.enum(resultLanguages) };
export const paperExport = { ...paperLanguage, format: z.enum(paperFormats) };

/** For a study office, `path` is the folder with the report's sources. The enclave is given nothing else in the office's folder. */
const subjects = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.union([
    paperOfRunSchema.extend(shape),
    paperOfStudySchema.extend(shape),
    z.object({ of: z.literal('office'), path: z.string() }).extend(shape),
  ]);

export const enclavePaperCalls = {
  get: invoke(subjects(paperLanguage), paperSchema),
  /** Resolves once the text is on disk. */
  edit: invoke(
    z.union([paperOfRunSchema.extend(paperEditSchema.shape), paperOfStudySchema.extend(paperEditSchema.shape)]),
    z.void(),
  ),
  /** Saves the report and its figures in a new folder inside `folder`. */
  export: invoke(subjects({ ...paperExport, folder: z.string() }), savedSchema),
} as const;
