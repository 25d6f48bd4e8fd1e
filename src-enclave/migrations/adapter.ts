// Tells how the texts of an adapter were redacted, if its release did not record that. All such releases used padded placeholders.

import { z } from 'zod';
import type { Masking, MaskStyle } from '../common/schemas/datasets/masking.ts';

export const unrecordedMaskStyle: MaskStyle = 'padded';

const optionsSchema = z.looseObject({ maskIdentifiers: z.boolean().optional(), dataset: z.string().nullish() });

/** Infers the redaction from the options of the adapter's run. Returns null if it redacted nothing. A registered dataset is always redacted. */
export function maskingOfRunOptions(options: unknown): Masking | null {
  const { maskIdentifiers, dataset } = optionsSchema.safeParse(options).data ?? {};
  return maskIdentifiers === true || typeof dataset === 'string' ? { style: unrecordedMaskStyle } : null;
}
