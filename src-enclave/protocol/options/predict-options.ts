// What a person may say to `cloister predict`.

import { z } from 'zod';
import { name, oneOf } from './option-values.ts';
import { resultLanguages } from '../words/result-numbers.ts';
import { checkWhoAnswers, evaluateSchema } from './run-options.ts';

const { adapter, model, weights, arithmetic, threads, encoding, sheet, hiddenRows, pair, label, maskIdentifiers } =
  evaluateSchema.shape;

export const predictSchema = z
  .strictObject({
    adapter,
    model,
    weights,
    arithmetic,
    threads,
    encoding,
    sheet,
    hiddenRows,
    pair,
    label,
    maskIdentifiers,
    data: name(),
    text: name(),
    id: name().nullable().default(null),
    out: name(),
    language: oneOf(resultLanguages).default('en'),
    resume: z.boolean().default(false),
    overwrite: z.boolean().default(false),
  })
  .superRefine(checkWhoAnswers);

export type PredictOptions = z.output<typeof predictSchema> & { readonly threads: number; readonly storeRoot: string };
