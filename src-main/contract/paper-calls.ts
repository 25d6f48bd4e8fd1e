// The window's calls for the report for a journal.

import { z } from 'zod';
import { savedSchema } from '../../src-enclave/common/ipc/app-records.ts';
import { invoke } from '../../src-enclave/common/ipc/contract.ts';
import {
  paperExport,
  paperLanguage,
  paperOfRunSchema,
  paperOfStudySchema,
} from '../../src-enclave/common/ipc/paper-calls.ts';
import { paperEditSchema, paperSchema } from '../../src-enclave/common/schemas/results/paper.ts';
import { officeIdSchema } from '../../src-enclave/common/schemas/study/office-record.ts';

export * from '../../src-enclave/common/schemas/results/paper.ts';

/** What a report is about: a run, a study in which this hospital took part, or a study of which this computer is the office. */
const subjectSchema = z.discriminatedUnion('of', [
  paperOfRunSchema,
  paperOfStudySchema,
  z.object({ of: z.literal('office'), id: officeIdSchema }),
]);
export type PaperSubject = z.infer<typeof subjectSchema>;

const ofSubject = z.object({ subject: subjectSchema });

export const paperCalls = {
  get: invoke(ofSubject.extend(paperLanguage), paperSchema),
  /** Resolves once the text is on disk. */
  edit: invoke(ofSubject.extend(paperEditSchema.shape), z.void()),
  /** Saves the report and its figures in a new folder. Returns null if the user cancels. */
  export: invoke(ofSubject.extend(paperExport), savedSchema.nullable()),
} as const;
