// Records how identifiers were redacted in the training texts. A model's input must be redacted the same way at inference, so every
// dataset, run, hospital study and adapter stores these settings.

import { z } from 'zod';

/**
 * The placeholder style. `words` gives `[NAME]` or `[DATE 2025]`. `padded` gives `[name____]`, as long as the redacted text, and is used
 * for work that began before version 3 of the identifiers check.
 */
export const maskStyleSchema = z.enum(['words', 'padded']);
export type MaskStyle = z.infer<typeof maskStyleSchema>;

/** `generalise` keeps the year of a date, turns an age into 90+, and redacts everything else. `keep` needs a second person's approval. */
const maskActionSchema = z.enum(['mask', 'generalise', 'keep']);
export type MaskAction = z.infer<typeof maskActionSchema>;

/** Follows HIPAA Safe Harbor: detected dates and ages are generalised. Every class that a policy does not list is redacted. */
export const defaultMaskPolicy = { date: 'generalise', age: 'generalise' } as const;

export const maskingSchema = z.object({
  style: maskStyleSchema,
  /** The version of the identifiers check. Absent if it was not recorded. */
  version: z.string().max(32).optional(),
  /** The steward's decision for each identifier class. Without a decision, dates and ages are generalised and the rest is redacted. */
  actions: z.record(z.string().max(32), maskActionSchema).optional(),
});
export type Masking = z.infer<typeof maskingSchema>;

type CheckReport = {
  readonly version: string;
  readonly classes: readonly { readonly class: string; readonly decision: MaskAction | 'drop' | null }[];
};

/** Derives a registered dataset's redaction settings from the identifiers report on its card. */
export function maskingOfReport({ version, classes }: CheckReport): Masking {
  const actions = classes.flatMap(({ class: name, decision }) =>
    decision === null || decision === 'drop' ? [] : [[name, decision] as const],
  );
  return {
    style: Number.parseInt(version, 10) < 3 ? 'padded' : 'words',
    version,
    actions: Object.fromEntries(actions),
  };
}
