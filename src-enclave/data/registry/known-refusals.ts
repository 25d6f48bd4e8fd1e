// Collects what is needed to check a plain file against this computer's register. It reads row marks and never a text, so a relay can pass
// the result to the process that reads the file.

import { z } from 'zod';
import { maskingOfReport, maskingSchema } from '../../common/schemas/datasets/masking.ts';
import { keptConsent, limitedIds } from './consent-sources/kept-consent.ts';
import { knownPatients } from './consent/known-patients.ts';
import { packHashes, registerItemSchema } from './consent/register-content.ts';
import { ownHashes } from './consent/row-gate.ts';
import type { Stores } from './stores.ts';

export const knownRefusalsSchema = z.object({
  /** The key of the patients' hashes, in hexadecimal. */
  personKey: z.hex(),
  register: z.array(registerItemSchema),
  imports: z.array(
    z.object({
      dataset: z.string(),
      masking: maskingSchema,
      /** The stored letters of patients who have refused, each as the hashes of its patient and of its redacted text. */
      letters: z.array(z.tuple([z.number(), z.number()])),
    }),
  ),
  /** The packed hashes of all IDs of the patients whose consent has a FHIR data period. */
  withPeriod: z.string(),
});
export type KnownRefusals = z.infer<typeof knownRefusalsSchema>;

/** It is null if this computer knows of no refusal and no data period, and `locked` if its stored data may hold one. */
export const storedRefusalsSchema = z.union([knownRefusalsSchema, z.literal('locked'), z.null()]);
export type StoredRefusals = z.infer<typeof storedRefusalsSchema>;

/** Returns the refusals at the time of the call. */
export type ReadRefusals = () => Promise<StoredRefusals>;

export async function knownRefusals(store: Pick<Stores, 'vault' | 'datasets'>): Promise<KnownRefusals | null> {
  const current = store.datasets.consent;
  const { register } = current;
  const withPeriod = store.datasets
    .names()
    .flatMap((dataset) => limitedIds(current, dataset, keptConsent(store.vault, dataset).periods, Date.now()));
  if (withPeriod.length === 0 && !register.entries.some(({ decision }) => decision === 'refused')) return null;
  const imports = (await knownPatients(store)).map(({ dataset, card, marks }) => {
    const gate = current.gateOf(dataset);
    return {
      dataset,
      masking: maskingOfReport(card.identifiers),
      letters: marks
        .filter((mark) => gate.statusOf(mark) === 'refused')
        .flatMap((mark) => ownHashes(mark).map((person): [number, number] => [person, mark.text])),
    };
  });
  return {
    personKey: Buffer.from(store.vault.subkey('person-key')).toString('hex'),
    register: [...register.items],
    imports,
    withPeriod: packHashes(withPeriod),
  };
}
