// Compares a file's FHIR data periods with those of the other datasets. Each dataset keeps its own periods, and no stored letter has a
// date, so a difference can only be put to the steward. A patient ID counts in every dataset, because the result is a question.

import type { ConsentFindings } from '../../../common/schemas/datasets/consent-reading.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { isNarrowed } from '../../readers/clinical/fhir-coverage.ts';
import { always } from '../../readers/clinical/fhir-rules.ts';
import type { Registry } from '../affected-runs.ts';
import { readableMarks } from '../consent/known-patients.ts';
import { ownHashes } from '../consent/row-gate.ts';
import { tableVersions } from '../versions/earlier-imports.ts';
import type { AppliedReading } from './apply-reading.ts';
import { keptConsent, limitedIds } from './kept-consent.ts';
import type { ConsentScan } from './scan-consent.ts';

/** Other questions about the same letters are left out, because they get the file themselves. */
export function otherPeriods(store: Registry, dataset: string) {
  const { register } = store.datasets.consent;
  return store.datasets.names().flatMap((name) => {
    const [card] = register.originOf(name) === register.originOf(dataset) ? [] : tableVersions(store, name);
    return card ? { card, periods: keptConsent(store.vault, name).periods } : [];
  });
}
export type OtherPeriods = ReturnType<typeof otherPeriods>;

/** Counts the usable letters of another dataset that the file's periods may no longer cover. */
async function uncoveredRows(
  store: Registry,
  { card, periods }: OtherPeriods[number],
  scan: ConsentScan,
  nowMs: number,
) {
  const isNarrower = (hash: string): boolean => isNarrowed(periods[hash] ?? [always], scan.periods[hash] ?? [], nowMs);
  const narrowed = new Set(scan.narrowed.filter(isNarrower).map(shortHash));
  if (narrowed.size === 0) return 0;
  const identifiers = scan.identifiers.filter(({ of }) => narrowed.has(of)).flatMap(ownHashes);
  const gate = store.datasets.consent.gateOf(card.dataset);
  const hashes = new Set([...narrowed, ...identifiers].flatMap((hash) => gate.meantBy([hash])));
  const marks = (await readableMarks(store, card)) ?? [];
  const excluded = gate.excludedRows(card, marks);
  return marks.filter((mark, row) => !excluded.has(row) && ownHashes(mark).some((hash) => hashes.has(hash))).length;
}

/** Returns a table's rows whose patients have a period in another dataset, under any of their IDs. */
function undatedRows(store: Registry, { card, periods }: OtherPeriods[number], scan: ConsentScan, nowMs: number) {
  const hashes = new Set(limitedIds(store.datasets.consent, card.dataset, periods, nowMs));
  if (hashes.size === 0) return [];
  return [...scan.letters].flatMap(([row, id]) => {
    const patient = scan.patients.get(id);
    return patient && ownHashes(patient).some((hash) => hashes.has(hash)) ? row : [];
  });
}

export async function periodDoubts(
  store: Registry,
  others: OtherPeriods,
  { scan, nowMs }: { readonly scan: ConsentScan; readonly nowMs: number },
  { leavesOut }: AppliedReading,
): Promise<ConsentFindings['doubts']> {
  const doubts: ConsentFindings['doubts'] = [];
  for (const [at, other] of others.entries()) {
    const { title } = other.card;
    const stored = await uncoveredRows(store, other, scan, nowMs);
    if (stored > 0) doubts.push({ kind: 'narrowed-elsewhere', title, rows: stored });
    const outside = scan.outsideOthers?.[at] ?? undatedRows(store, other, scan, nowMs);
    const incoming = outside.filter((row) => !leavesOut(row, scan.letters.get(row) ?? '')).length;
    if (incoming > 0) doubts.push({ kind: 'outside-period', title, rows: incoming });
  }
  return doubts;
}
