// A file of new texts that a trained model answers, as the window sees it.

import { z } from 'zod';
import { invoke, notify } from '../../src-enclave/protocol/contracts/contract.ts';
import {
  fileColumnsSchema,
  predictedSchema,
  predictionProgressSchema,
  predictionRequestSchema,
} from '../../src-enclave/protocol/results/predictions.ts';
import { failureSchema } from '../../src-enclave/protocol/results/run-record.ts';
import { trialReadingSchema } from '../../src-enclave/protocol/results/trial.ts';
import { triedModelSchema } from '../../src-enclave/protocol/results/tried-models.ts';

const predictionStateSchema = z.object({
  tried: triedModelSchema,
  fileName: z.string(),
  state: z.enum(['working', 'stopped', 'failed', 'done']),
  /** Null while the file is read through. */
  progress: predictionProgressSchema.nullable(),
  failure: failureSchema.nullable(),
  result: predictedSchema.nullable(),
});
export type PredictionState = z.infer<typeof predictionStateSchema>;

const ofFile = triedModelSchema.extend({ ticket: z.string().max(100) });

export const predictionCalls = {
  fileColumns: invoke(ofFile.extend({ reading: trialReadingSchema }), fileColumnsSchema),
  /** Asks where the table goes, and begins. False: the person changed their mind. The ticket is spent when the table is whole. */
  predict: invoke(ofFile.extend({ request: predictionRequestSchema }), z.boolean()),
  /** With the file that was stopped, by `stopTrying` or otherwise. */
  predictOn: invoke(z.void(), z.void()),
  /** Of the last file. */
  prediction: invoke(z.void(), predictionStateSchema.nullable()),
  predictionChanged: notify(predictionStateSchema),
} as const;
