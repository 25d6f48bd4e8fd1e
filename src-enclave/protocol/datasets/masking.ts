// How the identifiers in the texts of a training were masked. A model is asked with texts that are masked in the same way, so a
// dataset, a run, a hospital's study and an adapter each know theirs.

import { z } from 'zod';

/** `words`: `[NAME]`, `[DATE 2025]`. `padded`: `[name____]`, as long as what it hides; of what began before version 3 of the check. */
export const maskStyleSchema = z.enum(['words', 'padded']);
export type MaskStyle = z.infer<typeof maskStyleSchema>;

/** `generalise`: dates keep their year, ages become 90+, everything else is masked. `keep` needs a second person. */
const maskActionSchema = z.enum(['mask', 'generalise', 'keep']);
export type MaskAction = z.infer<typeof maskActionSchema>;

export const maskingSchema = z.object({
  style: maskStyleSchema,
  /** Of the identifiers check that found them; left out where that was not kept. */
  version: z.string().max(32).optional(),
  /** What a steward decided, by class. Of the others, dates and ages are generalised and the rest is masked. */
  actions: z.record(z.string().max(32), maskActionSchema).optional(),
});
export type Masking = z.infer<typeof maskingSchema>;

type CheckReport = {
  readonly version: string;
  readonly classes: readonly { readonly class: string; readonly decision: MaskAction | 'drop' | null }[];
};

/** Of a registered dataset, by what its card keeps of the check. */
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

const earlierOptionsSchema = z.looseObject({ maskIdentifiers: z.boolean().optional(), dataset: z.string().nullish() });

/** Of a run that did not write its masking down, by its options: a registered dataset is always masked. */
export function maskingOfEarlierRun(options: unknown): Masking | null {
  const { maskIdentifiers, dataset } = earlierOptionsSchema.safeParse(options).data ?? {};
  return maskIdentifiers === true || typeof dataset === 'string' ? { style: 'padded' } : null;
}
