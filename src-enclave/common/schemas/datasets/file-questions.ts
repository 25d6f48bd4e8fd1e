// The questions that must be answered before a plain file is used, and their answers. The terminal asks them in an error that names a flag,
// and the app shows them in the form of a test run.

import { z } from 'zod';
import { Failure, type FailureMessage } from '../../base/failure.ts';

export const fileQuestionSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('person'), columns: z.array(z.string()) }),
  z.object({ kind: z.literal('consent'), values: z.array(z.object({ column: z.string(), value: z.string() })) }),
  z.object({ kind: z.literal('id-kind'), idKinds: z.array(z.string()) }),
  z.object({ kind: z.literal('period') }),
  z.object({ kind: z.literal('language') }),
]);
export type FileQuestion = z.infer<typeof fileQuestionSchema>;

const text = z.string().min(1).max(100_000).optional();

/** The answers are written as the flags of the same names. */
export const fileAnswersSchema = z.strictObject({
  person: text,
  consentValues: text,
  notConsent: text,
  idKind: text,
  keepIdentifiers: z.boolean().optional(),
});
export type FileAnswers = z.infer<typeof fileAnswersSchema>;

export class OpenQuestion extends Failure {
  readonly question: FileQuestion;

  constructor(question: FileQuestion, message: FailureMessage) {
    super(question.kind === 'language' ? 'identifiers-refused' : 'option-invalid', message);
    this.question = question;
  }
}
