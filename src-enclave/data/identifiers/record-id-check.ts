// Decides whether a column of record IDs holds identifiers, such as national numbers. Every ID is a code, so looking like one is not enough.
// An ID counts if it is a more specific identifier, or if it is redacted from its own row's text. Only classes and counts are reported.

import type { IdentifyingIds } from '../../common/schemas/datasets/dataset.ts';
import { sumOf } from '../../common/base/sums.ts';
import { isNhsNumber } from './detectors/checksums.ts';
import { findIdentifiers } from './find-identifiers.ts';
import type { Finding, IdentifierClass } from './identifier-class.ts';
import { SerialIds } from './serial-ids.ts';

export type CheckedText = { readonly text: string; readonly findings: readonly Finding[] };

/** A match that is not certain can be chance: one serial number in eleven has a valid NHS check digit, and an ID can equal a year. */
type Match = { readonly class: IdentifierClass; readonly isCertain: boolean };

/** Uncertain matches count if more than this share of the IDs has one. */
const maxChanceShare = 1 / 3;
/** An ID of this length does not occur among the identifiers of its text by chance. */
const minCertainLength = 7;

const medicalRecordHeading = /\b(?:mrn|medical record|hospital (?:no|number)|(?:patienten|fall) ?(?:nr|nummer))\b/i;

const compact = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[^\p{L}\d]/gu, '')
    .replace(/^0+/, '');

function matchInTexts(id: string, texts: readonly CheckedText[]): Match | null {
  const wanted = compact(id);
  const isLong = wanted.length >= minCertainLength;
  for (const { text, findings } of texts)
    for (const { class: name, start, end } of findings) {
      const passage = compact(text.slice(start, end));
      const isPart =
        (isLong && passage.includes(wanted)) || (passage.length >= minCertainLength && wanted.includes(passage));
      if (isPart || passage === wanted) return { class: name, isCertain: isLong || name === 'record-number' };
    }
  return null;
}

/** @param isSerial True if the ID counts up with the others, so that a valid check digit can be chance. */
function matchByValue({ text, findings }: CheckedText, isSerial: boolean): Match | null {
  const certain = findings.find(
    ({ class: name, detector }) => name === 'email' || detector === 'us-ssn' || detector.startsWith('site:'),
  );
  if (certain !== undefined) return { class: certain.class, isCertain: true };
  // In a text, an NHS number without separators is recognised only after a label.
  if (/^\d{3}[ -]?\d{3}[ -]?\d{4}$/.test(text) && isNhsNumber(text.replaceAll(/\D/g, '')))
    return { class: 'national-id', isCertain: !isSerial && text.includes(' ') };
  const specific = findings.find(({ class: name }) => name !== 'other-code');
  return specific === undefined ? null : { class: specific.class, isCertain: false };
}

function matchByHeading(column: string): Match | null {
  const heading = column.replaceAll(/[_.-]+/g, ' ');
  if (medicalRecordHeading.test(heading)) return { class: 'record-number', isCertain: true };
  const isNational = findIdentifiers(`${heading}: 48210037`).some(({ class: name }) => name === 'national-id');
  return isNational ? { class: 'national-id', isCertain: true } : null;
}

class MatchCounts {
  readonly #matches = new Map<IdentifierClass, number>();
  #ids = 0;
  #isCertain = false;

  add(match: Match | null): void {
    this.#ids++;
    if (match === null) return;
    this.#matches.set(match.class, (this.#matches.get(match.class) ?? 0) + 1);
    this.#isCertain ||= match.isCertain;
  }

  result(): IdentifyingIds | null {
    const [commonest] = [...this.#matches].toSorted(([, a], [, b]) => b - a);
    const rows = sumOf([...this.#matches.values()]);
    const isBeyondChance = this.#isCertain || rows > maxChanceShare * this.#ids;
    return commonest !== undefined && isBeyondChance ? { class: commonest[0], rows } : null;
  }
}

export class RecordIdCheck {
  readonly #byHeading: Match | null;
  readonly #serialIds = new SerialIds();
  // Only the whole column shows whether its IDs are serial, so the matches are counted for both outcomes.
  readonly #ifSerial = new MatchCounts();
  readonly #otherwise = new MatchCounts();

  constructor(column: string) {
    this.#byHeading = matchByHeading(column);
  }

  /** @param texts The texts of the ID's row. @param findings The identifiers that were found in the ID itself. */
  add(id: string, texts: readonly CheckedText[], findings = findIdentifiers(id)): void {
    const byContext = this.#byHeading ?? matchInTexts(id, texts);
    const mayBeSerial = this.#serialIds.add(id);
    const remaining = mayBeSerial ? findings.filter((finding) => !this.#restsOnFormat(finding)) : findings;
    this.#ifSerial.add(byContext ?? matchByValue({ text: id, findings: remaining }, mayBeSerial));
    this.#otherwise.add(byContext ?? matchByValue({ text: id, findings }, false));
  }

  /** True if a serial ID could cause this finding merely by how its digits are grouped. */
  #restsOnFormat({ class: name, detector }: Finding): boolean {
    if (detector.startsWith('site:')) return false;
    return detector === 'us-ssn' || (this.#serialIds.hasLowCounter && (name === 'phone' || name === 'date'));
  }

  /** Returns null if the IDs are not identifiers. */
  result(): IdentifyingIds | null {
    return (this.#serialIds.areAllSerial ? this.#ifSerial : this.#otherwise).result();
  }
}
