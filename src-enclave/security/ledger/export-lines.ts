// Exports a chain's entries as JSON lines, in Cloister's own format or as FHIR R5 AuditEvent resources.

import { toFhir } from './fhir.ts';
import { entryOf, readRecords } from './read-chain.ts';
import type { IntactChain } from './verify-chain.ts';

/** Yields the entries up to the last verified one. Entries written since then are left for the next export. */
export async function* exportLines(
  folder: string,
  { chain, last }: Pick<IntactChain, 'chain' | 'last'>,
  isFhir: boolean,
): AsyncGenerator<string, void, undefined> {
  for await (const record of readRecords(folder)) {
    if (record.index > last) return;
    const entry = entryOf(record);
    yield `${JSON.stringify(isFhir ? toFhir(entry, chain) : { chain, ...entry })}\n`;
  }
}
