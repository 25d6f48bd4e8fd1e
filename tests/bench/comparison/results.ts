// The columns of the comparison, and its results file, which has one line for each dataset, column and seed.

import { existsSync, readFileSync } from 'node:fs';
import { z } from 'zod';

export const columnTitles = {
  words: 'tuned word counts',
  frozen: 'linear stage or untrained',
  'local-skewed': 'local-only, skewed',
  local: 'local-only, even',
  centralised: 'centralised',
  skewed: 'plain federated, skewed',
  plain: 'plain federated',
  'secure-ten': 'ten hospitals, secure aggregation',
  prefix: 'P-tuning v2, unshielded',
  shielded: 'method 1, LoRA',
  'shielded-prefix': 'method 1, P-tuning v2',
  split: 'method 2, LoRA',
  'split-spf': 'method 2, LoRA + SPF',
} as const;
export type Column = keyof typeof columnTitles;
export const columns = Object.keys(columnTitles).filter((name): name is Column => name in columnTitles);

export const scoresSchema = z.object({
  accuracy: z.number().optional(),
  macroF1: z.number().optional(),
  microF1: z.number().optional(),
  auroc: z.number().optional(),
  perplexity: z.number().optional(),
});

const resultSchema = z.strictObject({
  dataset: z.string(),
  column: z.enum(columns),
  seed: z.int(),
  /** The beginning of the SHA-256 of the chosen rows. */
  rows: z.string(),
  model: z.string(),
  /** The dataset's measure. Release 0.3.0 did not record it, and its columns had other meanings. */
  score: z.number().optional(),
  /** Absent for models that no run saves. */
  jackknife: z.array(z.number()).readonly().optional(),
  /** The scores that the run itself reported. */
  test: scoresSchema,
  linearStage: scoresSchema.optional(),
  baseline: scoresSchema.optional(),
  fineTuning: z.string().optional(),
  /** The CPU time of all processes. It is null if the system does not report it, or if the run was interrupted. */
  cpuSeconds: z.number().nullable(),
  /** The traffic between all hospitals and the server, in both directions. */
  bytes: z.int(),
  machine: z.string(),
  date: z.iso.date(),
});
export type Result = z.infer<typeof resultSchema> & { readonly score: number };

/** Returns the file's results, except those of release 0.3.0. */
export function readResults(file: string): readonly Result[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return lines
    .filter((line) => line !== '')
    .map((line) => resultSchema.parse(JSON.parse(line)))
    .filter((result): result is Result => result.score !== undefined);
}
