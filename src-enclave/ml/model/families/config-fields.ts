// Shared helpers for parsing config.json. Every number is bounded, so that a hostile file cannot cause unbounded allocations or loops.
// Fields that do not affect the computation are ignored.

import { z } from 'zod';

import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ModelConfig } from '../config.ts';

/** A model family, identified by the `model_type` in config.json. */
export type Family = {
  readonly modelType: string;
  /**
   * @param json The parsed contents of config.json.
   * @throws Failure model-unsupported for an unsupported activation or position scheme; model-corrupt for missing, out-of-range or
   * contradictory numbers.
   */
  readConfig(json: unknown, fileName: string): ModelConfig;
};

export const count = (largest: number) => z.int().min(1).max(largest);
export const epsilon = z.number().positive().max(1);
export const probability = z.number().min(0).max(1);
const tokenId = z
  .int()
  .min(0)
  .max(1 << 22);

/** Some configurations write -1 for "no padding token". It is parsed as null. */
export const padTokenId = z
  .int()
  .min(-1)
  .max(1 << 22)
  .nullish()
  .transform((id) => (id === undefined || id === null || id < 0 ? null : id));
export const eosTokenIds = z
  .union([tokenId, z.array(tokenId).max(1024)])
  .nullish()
  .transform((ids) => [ids ?? []].flat());

export const sizesSchema = z.object({
  vocab_size: count(1 << 22),
  hidden_size: count(1 << 16),
  num_hidden_layers: count(1024),
  num_attention_heads: count(1024),
  intermediate_size: count(1 << 20),
});

export function parsed<Output>(schema: z.ZodType<Output>, json: unknown, fileName: string): Output {
  const result = schema.safeParse(json);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  throw invalid(fileName, `${issue?.path.join('.') ?? 'a field'}: ${issue?.message ?? 'invalid'}`);
}

export function expectDivides(
  part: number,
  whole: number,
  partName: string,
  wholeName: string,
  fileName: string,
): void {
  if (whole % part !== 0) throw invalid(fileName, `${wholeName} ${whole} is not a multiple of ${partName} ${part}`);
}

export function geluOf(name: string, fileName: string): 'gelu' | 'gelu_tanh' {
  switch (name) {
    case 'gelu':
      return 'gelu';
    case 'gelu_new':
    case 'gelu_fast':
    case 'gelu_pytorch_tanh':
      return 'gelu_tanh';
    default:
      throw unsupported(
        fileName,
        `uses the activation ${JSON.stringify(name.slice(0, 60))}, but only gelu and gelu_new are supported`,
      );
  }
}

export function invalid(fileName: string, reason: string): Failure {
  return failureFor('model-corrupt', 'configInvalid', { name: fileName, reason });
}

export function unsupported(fileName: string, reason: string): Failure {
  return failureFor('model-unsupported', 'configUnsupported', { name: fileName, reason });
}
