// An import as it is being filled in, key press by key press: what is no answer yet, because something is missing in it, is kept all
// the same, so that a reload, a closed window or a way back loses nothing.

import { z } from 'zod';
import { permittedUseSchema } from './dataset.ts';
import { importAnswerSchemas } from './import-steps.ts';
import { lawfulBases } from './records.ts';

const text = z.string().max(20_000);
const { task, identifiers } = importAnswerSchemas;

/** Permission as it is filled in: a study and an approval may not be chosen yet. */
const permissionFormSchema = z.object({
  when: z.enum(['now', 'later']).nullable(),
  hospital: text,
  study: z.string().max(300).nullable(),
  approval: z.string().max(300).nullable(),
  lawfulBasis: z.enum(lawfulBases).nullable(),
  validUntil: text,
  permittedUse: permittedUseSchema,
});
export type PermissionForm = z.infer<typeof permissionFormSchema>;

export const importFormsSchema = z.object({
  source: importAnswerSchemas.source,
  task: task.extend({ dataset: text, title: text, noun: text, description: text, licence: text }),
  fields: importAnswerSchemas.fields,
  minimise: importAnswerSchemas.minimise,
  identifiers: identifiers.extend({
    override: z.object({ reason: text, decidedBy: text, confirmedBy: text }).nullable(),
  }),
  permission: permissionFormSchema,
  split: importAnswerSchemas.split,
  'sign-off': importAnswerSchemas['sign-off'].extend({ name: text, secondName: text.nullable() }),
  /** What stands in fields that are no part of an answer yet: a new study, a new pattern. */
  typed: z.record(z.string().max(60), text).default({}),
});
export type ImportForms = z.infer<typeof importFormsSchema>;
