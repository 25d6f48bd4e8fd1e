// A study's estimated cost for one hospital, and the rows in which the terminal and the app state it.

import { z } from 'zod';
import { invoke } from '../../ipc/contract.ts';
import { computeOptions } from '../../options/table.ts';
import { sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import { expectedSizeSchema, termsSchema } from './study.ts';

const formatSchema = z.enum(computeOptions.weights.values);
/** The format that a hospital chooses for the base model's weights. */
export const ownWeightsSchema = formatSchema.optional();

const amount = z.number().nonnegative();
const sizeSchema = z.object({ count: amount, source: z.enum(['own', 'office', 'assumed']) });

export const studyCostSchema = z.object({
  /** The training rows, or all rows of a hospital that only validates. */
  rows: sizeSchema,
  tokens: sizeSchema,
  validates: z.boolean(),
  computeSeconds: amount,
  /** True if the server shortens or extends training according to the loss. */
  isLengthOpen: z.boolean(),
  bytesUp: amount,
  bytesDown: amount,
  networkSeconds: amount,
  megabitsPerSecond: amount,
  memoryBytes: amount,
  availableBytes: amount,
  /** The longest sequence that the terms allow, the least memory that it needs, and the longest one that fits into this computer. */
  limit: z.object({ tokens: amount, bytes: amount, fittingTokens: amount }),
  /** The token limit, if it is below the expected length. */
  cutAt: amount.nullable(),
  /** The memory with each format of the weights that this hospital may choose. */
  choices: z.array(z.object({ weights: formatSchema, memoryBytes: amount })),
});
export type StudyCost = z.infer<typeof studyCostSchema>;

const costRequestSchema = z.strictObject({
  terms: termsSchema,
  /** The size of this hospital's data, as far as it is known. */
  own: expectedSizeSchema.optional(),
  validates: z.boolean().optional(),
  weights: ownWeightsSchema,
});
export type CostRequest = z.infer<typeof costRequestSchema>;

/** Estimates a study's cost on this computer. It reads no records and sends nothing. */
export const costCall = invoke(costRequestSchema, studyCostSchema);

/** Rounds to two significant digits, because an estimate is no more precise than that. */
export const roughly = (value: number): number => Number(value.toPrecision(2));

export function costRows(cost: StudyCost): readonly { readonly topic: Sentence; readonly says: Sentence }[] {
  const { rows, tokens, computeSeconds, bytesUp, bytesDown, networkSeconds, megabitsPerSecond, limit } = cost;
  const { memoryBytes, availableBytes } = cost;
  const size = sentence(cost.validates ? 'cost.testedSize' : 'cost.size', {
    rows: rows.count,
    ofRows: sentence(`cost.sources.${rows.source}`),
    tokens: tokens.count,
    ofTokens: sentence(`cost.sources.${tokens.source}`),
  });
  const time = sentence('cost.time', {
    computeSeconds: roughly(computeSeconds),
    networkSeconds: roughly(networkSeconds),
    megabitsPerSecond,
  });
  const memory = sentence('cost.memory', { memoryBytes: roughly(memoryBytes), availableBytes });
  const rowsByTopic = [
    ['size', size],
    ['time', sentences(time, cost.isLengthOpen && sentence('cost.openLength'))],
    ['traffic', sentence('cost.traffic', { bytesUp: roughly(bytesUp), bytesDown: roughly(bytesDown) })],
    ['memory', sentences(memory, limit.bytes > memoryBytes && sentence('cost.atLimit', limit))],
  ] as const;
  return rowsByTopic.map(([topic, says]) => ({ topic: sentence(`cost.topics.${topic}`), says }));
}

/** Returns the conflicts between the expected texts, the token limit and this computer's memory. */
export function costWarnings({ memoryBytes, availableBytes, limit, cutAt, choices }: StudyCost): readonly Sentence[] {
  const fitting = choices.find((choice) => choice.memoryBytes <= availableBytes);
  const ofMemory =
    memoryBytes > availableBytes
      ? fitting
        ? sentence('cost.fitsQuantised', fitting)
        : sentence('cost.tooLarge')
      : limit.fittingTokens < limit.tokens && sentence('cost.limitTooHigh', limit);
  return [ofMemory, cutAt !== null && sentence('cost.truncated', { cutAt })].filter((said) => said !== false);
}
