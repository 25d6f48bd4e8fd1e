// What a study office, or else a data steward, states about the use of the data. A dataset's permitted uses are checked against it.

import { z } from 'zod';
import { researchKinds } from '../../options/research-kinds.ts';
import type { StudyEntry } from './records.ts';

/** A field that is absent has not been stated. */
export const statedUsesSchema = z.strictObject({
  research: z.enum(researchKinds).optional(),
  /** It counts only for research on a specific disease. */
  disease: z.string().trim().min(1).max(300).optional(),
  /** True if the study is commercial, or its sponsor works for profit. */
  isCommercial: z.boolean().optional(),
});
export type StatedUses = z.infer<typeof statedUsesSchema>;

/** The same statements as the values of `--research`, `--disease` and `--commercial`. */
export type UseOptions = {
  readonly research?: StatedUses['research'] | null;
  readonly disease?: string | null | undefined;
  readonly commercial?: 'yes' | 'no' | null | undefined;
};

/** Returns undefined if nothing is stated. A disease without a kind of research means research on that disease. */
export function usesOfOptions({ research, disease, commercial }: UseOptions): StatedUses | undefined {
  const stated: StatedUses = {
    ...(disease && { research: 'disease', disease }),
    ...(research && { research }),
    ...(commercial && { isCommercial: commercial === 'yes' }),
  };
  return Object.keys(stated).length === 0 ? undefined : stated;
}

export const optionsOfUses = ({ research, disease, isCommercial }: StatedUses = {}) => ({
  research,
  disease,
  commercial: isCommercial === undefined ? undefined : isCommercial ? ('yes' as const) : ('no' as const),
});

/** True if a project's record states everything that the study office states, so that its checks also hold for the study. */
export function coversUses(
  recorded: StudyEntry['uses'],
  { research, disease, isCommercial }: StatedUses = {},
): boolean {
  return (
    (research === undefined || recorded.research.includes(research)) &&
    (research !== 'disease' || disease === undefined || recorded.disease?.toLowerCase() === disease.toLowerCase()) &&
    (isCommercial !== true || (recorded.isCommercial === true && recorded.isForProfit === true))
  );
}
