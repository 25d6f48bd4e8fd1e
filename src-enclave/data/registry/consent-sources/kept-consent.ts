// Keeps a dataset's confirmed reading of consent with the choices of its import, so that later files are read in the same way.

import { z } from 'zod';
import { consentReadingSchema } from '../../../common/schemas/datasets/consent-reading.ts';
import type { Vault } from '../../../security/storage/vault.ts';

export const keptConsentSchema = z.object({
  reading: consentReadingSchema.default({}),
  periods: z.record(z.string(), z.array(z.object({ fromMs: z.number(), toMs: z.number() })).readonly()).default({}),
  /** The register knows only patients, so the time of each refusal in a row without a patient ID is kept here, by the letter's keyed hash. */
  refusedLetters: z.record(z.string(), z.number()).default({}),
});
export type KeptConsent = z.infer<typeof keptConsentSchema>;

export function keptConsent({ database }: Pick<Vault, 'database'>, dataset: string): KeptConsent {
  const stored = database.one(
    `select body -> '$.consent' as kept from import_choices where dataset = ?`,
    [dataset],
    z.object({ kept: z.string().nullable() }),
  );
  return keptConsentSchema.parse(JSON.parse(stored?.kept ?? '{}'));
}
