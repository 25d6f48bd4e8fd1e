// Keeps a dataset's confirmed reading of consent so that later files are read in the same way, also after a restore.

import { z } from 'zod';
import { consentReadingSchema } from '../../../common/schemas/datasets/consent-reading.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { isNarrowed } from '../../readers/clinical/fhir-coverage.ts';
import { always } from '../../readers/clinical/fhir-rules.ts';
import type { RowGate } from '../consent/row-gate.ts';
import { withoutGuesses } from '../../../migrations/consent-reading.ts';

export const keptConsentSchema = z.object({
  reading: consentReadingSchema.default({}),
  periods: z.record(z.string(), z.array(z.object({ fromMs: z.number(), toMs: z.number() })).readonly()).default({}),
  /** The register knows only patients, so the time of each refusal in a row without a patient ID is kept here, by the letter's keyed hash. */
  refusedLetters: z.record(z.string(), z.number()).default({}),
  /** True if a person gave or confirmed each meaning of the reading's columns. Otherwise it may hold guesses. */
  isStated: z.boolean().optional(),
});
export type KeptConsent = z.infer<typeof keptConsentSchema>;

/** Returns the keyed hashes of the patients whose consent does not cover letters of every date. */
export const limitedPatients = (periods: KeptConsent['periods'], nowMs: number): string[] =>
  Object.entries(periods).flatMap(([hash, spans]) => (isNarrowed([always], spans, nowMs) ? hash : []));

/** Returns the hashes of all IDs and identifiers of a dataset's `limitedPatients`. */
export function limitedIds(
  consent: { gateOf(dataset: string): RowGate },
  dataset: string,
  periods: KeptConsent['periods'],
  nowMs: number,
): number[] {
  const limited = limitedPatients(periods, nowMs);
  if (limited.length === 0) return [];
  const gate = consent.gateOf(dataset);
  return limited.flatMap((hash) => gate.knownAs([shortHash(hash)]));
}

export const datedReadingSchema = z.object({ dataset: z.string(), atMs: z.number(), kept: keptConsentSchema });
export type DatedReading = z.infer<typeof datedReadingSchema>;

type Store = Pick<Vault, 'database'>;

const storedSchema = datedReadingSchema.extend({
  kept: z.string().transform((text) => keptConsentSchema.parse(JSON.parse(text))),
});
const selection = 'select dataset, at_ms as atMs, kept from consent_reading';

export const storedReadings = ({ database }: Store): DatedReading[] => database.all(selection, [], storedSchema);

function storedReading({ database }: Store, dataset: string): DatedReading {
  const stored = database.one(`${selection} where dataset = ?`, [dataset], storedSchema);
  return stored ?? { dataset, atMs: 0, kept: keptConsentSchema.parse({}) };
}

export function keptConsent(store: Store, dataset: string): KeptConsent {
  const { kept } = storedReading(store, dataset);
  return kept.isStated ? kept : { ...kept, reading: withoutGuesses(kept.reading) };
}

/** Returns the change to log, which is empty if the dataset already has this reading. */
export function readingChange(store: Store, { dataset, atMs, kept }: DatedReading): { readings?: DatedReading[] } {
  const stored = storedReading(store, dataset);
  if (JSON.stringify(stored.kept) === JSON.stringify(keptConsentSchema.parse(kept))) return {};
  return { readings: [{ dataset, atMs: Math.max(atMs, stored.atMs + 1), kept }] };
}

/** The later reading counts. That of a dataset which is not stored is dropped, because another dataset may take its name. */
export function storeReadings({ database }: Store, readings: readonly DatedReading[] = []): void {
  for (const { dataset, atMs, kept } of readings)
    database.run(
      `insert into consent_reading select ?, ?, ?
       where exists (select 1 from dataset_version where dataset = ? and state != 'removed')
       on conflict do update set at_ms = excluded.at_ms, kept = excluded.kept where excluded.at_ms > at_ms`,
      [dataset, atMs, JSON.stringify(kept), dataset],
    );
}
