// The app's calls that plan, start and follow a comparison of methods. A comparison consists of ordinary runs, one for each method.

import { z } from 'zod';
import { comparedMethods } from '../options/compared-methods.ts';
import { failureSchema, runIdSchema } from '../schemas/results/run-record.ts';
import { invoke } from './contract.ts';
import { chosenRunSchema } from './run-calls.ts';

const method = z.enum(comparedMethods);
const id = z.object({ id: z.uuid() });
export const comparisonRequestSchema = id.extend({ language: z.enum(['en', 'de']) });

/** A comparison takes its data and settings from the form of a new run, or from an earlier run. */
const sourceSchema = z.union([z.strictObject({ choice: chosenRunSchema }), z.strictObject({ run: runIdSchema })]);
export type ComparisonSource = z.infer<typeof sourceSchema>;

const plannedSchema = z.array(z.object({ method, seconds: z.number(), refusal: failureSchema.nullable() }));

const viewSchema = z.object({
  heads: z.array(z.string()),
  rows: z.array(z.array(z.string())),
  notes: z.array(z.string()),
  svg: z.string(),
});
export type ComparisonView = z.infer<typeof viewSchema>;

export const comparisonCalls = {
  plan: invoke(sourceSchema, z.object({ methods: plannedSchema, spendsEpsilon: z.boolean() })),
  start: invoke(z.strictObject({ source: sourceSchema, methods: z.array(method).max(comparedMethods.length) }), id),
  /** Continues with the first method that has no result. If the rows have changed, all methods start again under the returned id. */
  resume: invoke(id, id),
  /** `run` is null for a method that has not started, and `view` until plain training has finished. */
  get: invoke(
    comparisonRequestSchema,
    z.object({ methods: z.array(z.object({ method, run: runIdSchema.nullable() })), view: viewSchema.nullable() }),
  ),
  /** Returns the table and the chart as a self-contained HTML page. */
  report: invoke(comparisonRequestSchema, z.object({ html: z.string() })),
} as const;
