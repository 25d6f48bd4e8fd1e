// Up to release 0.5.0, a stored reading mixed a steward's answers with guesses, such as "without consent" for a consent. They cannot be
// told apart, so each meaning that may let a patient in is asked for again, unless it would be filled in today.

import { consentHeadingOf } from '../common/schemas/datasets/consent-headings.ts';
import type { CellMeaning, ConsentColumn, ConsentReading } from '../common/schemas/datasets/consent-reading.ts';
import { ConsentCells } from '../data/readers/consent/consent-cells.ts';

function certainMeanings({ column, values = {} }: ConsentColumn): Record<string, CellMeaning> {
  const cells = new ConsentCells({ column }, { nowMs: 0 });
  for (const value of Object.keys(values)) cells.read([new Map([[column, value]])]);
  const plain = new Map(Object.entries(cells.meanings()));
  return Object.fromEntries(
    Object.entries(values).filter(([value, meaning]) => {
      if (meaning === 'consented') return plain.get(value) === meaning;
      return meaning !== 'none' || value === '' || plain.has(value);
    }),
  );
}

export function withoutGuesses(reading: ConsentReading): ConsentReading {
  const columns = reading.columns?.map((one) => ({
    ...one,
    values: certainMeanings(one),
    // An empty cell must not become usable because the column has lost its value for a consent.
    ...(reading.withoutDecision !== undefined && consentHeadingOf(one.column) !== 'opt-out' && { isOptIn: true }),
  }));
  return { ...reading, ...(columns && { columns }) };
}
