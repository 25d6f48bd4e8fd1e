// The calls and state for batch prediction, in which a trained model processes a file of new texts.

import { z } from 'zod';
import { invoke, notify } from '../../src-enclave/common/ipc/contract.ts';
import { fileQuestionSchema } from '../../src-enclave/common/schemas/datasets/file-questions.ts';
import {
  fileColumnsSchema,
  predictedSchema,
  predictionAnswersSchema,
  predictionProgressSchema,
  predictionRequestSchema,
  restRequestSchema,
} from '../../src-enclave/common/schemas/results/predictions.ts';
import { failureSchema } from '../../src-enclave/common/schemas/results/run-record.ts';
import { testRunReadingSchema } from '../../src-enclave/common/schemas/results/test-run.ts';
import { triedModelSchema } from '../../src-enclave/common/schemas/results/tried-models.ts';

const predictionStateSchema = z.object({
  tried: triedModelSchema,
  /** The name of the input file. Null if the predictions go into the table of `dataset`, in which case there is no `result`. */
  fileName: z.string().nullable(),
  dataset: z.string().optional(),
  state: z.enum(['working', 'stopped', 'failed', 'done']),
  /** Null while the file is still being scanned, before predictions begin. */
  progress: predictionProgressSchema.nullable(),
  failure: failureSchema.nullable(),
  /** What the user must answer before a stopped file is predicted. */
  question: fileQuestionSchema.optional(),
  result: predictedSchema.nullable(),
});
export type PredictionState = z.infer<typeof predictionStateSchema>;

const ofFile = triedModelSchema.extend({ ticket: z.string().max(100) });

export const predictionCalls = {
  fileColumns: invoke(ofFile.extend({ reading: testRunReadingSchema }), fileColumnsSchema),
  /**
   * Asks where to save the output table and starts predicting. Returns false if the user cancels. The input file's handle (`ticket`) stays
   * valid until the table is complete, so that a stopped job can resume.
   */
  predict: invoke(ofFile.extend({ request: predictionRequestSchema }), z.boolean()),
  /** Starts filling the table of the model's dataset with predictions. */
  predictRest: invoke(restRequestSchema, z.void()),
  /** Resumes the last file after it was stopped, whether by `stopTrying`, by a failure or by a question. */
  predictOn: invoke(predictionAnswersSchema, z.void()),
  /** Returns the state of the most recent file, or null if there has been none. */
  prediction: invoke(z.void(), predictionStateSchema.nullable()),
  predictionChanged: notify(predictionStateSchema),
} as const;
