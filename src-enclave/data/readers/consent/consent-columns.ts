// Fills in what a value of a consent column means, but only for a plain value under a plain heading. A value is compared as a whole, so
// "yes, except genetics" and "without consent" have no meaning until a person gives them one.

import {
  type ConsentHeading,
  consentHeadingOf,
  isFormStatusHeading,
} from '../../../common/schemas/datasets/consent-headings.ts';
import { type CellMeaning, anyDate, cellMeanings } from '../../../common/schemas/datasets/consent-reading.ts';

/** Returns null for a value that is not understood. */
type ConsentReader = (value: string) => CellMeaning | null;

/** Returns the spelling by which values are compared. pandas writes the code 1 as 1.0. */
export const plainValue = (value: string): string =>
  value
    .normalize('NFKC')
    .trim()
    .toLowerCase()
    .replaceAll(/\s+/g, ' ')
    .replace(/^(-?\d+)[.,]0+$/, '$1');

const missing = ['', 'na', 'n/a', 'nan', 'nat', 'null'];
const yes = ['1', 'y', 'yes', 'true', 'j', 'ja', 'wahr', 'oui', 'si', 'sí', 'sì', 'sim', 'да', '是'];
const no = ['0', 'n', 'no', 'false', 'nein', 'falsch', 'non', 'não', 'nee', 'nej', 'нет', '否'];
const given = ['consented', 'given', 'granted', 'obtained', 'opted in', 'eingewilligt', 'erteilt'];
const refused = ['refused', 'declined', 'withdrawn', 'revoked', 'opted out', 'abgelehnt', 'widerrufen'];

const plainValues: Readonly<Record<ConsentHeading, Partial<Record<CellMeaning, readonly string[]>>>> = {
  'opt-in': { consented: [...yes, ...given], refused: [...no, ...refused, 'not consented'], none: missing },
  'opt-out': { refused: [...yes, ...refused, 'x', anyDate], none: [...no, ...missing] },
  // An e-consent counts only after its certification page (kb.wisc.edu/142489). Until then, its form has the status 0.
  'form-status': { undecided: ['0', 'incomplete', '[not completed]'], none: ['2', 'complete', anyDate, ''] },
  date: {},
  unclear: {},
};

function readerOf(kind: ConsentHeading): ConsentReader {
  const meanings = new Map(
    cellMeanings.flatMap((meaning) => (plainValues[kind][meaning] ?? []).map((value) => [value, meaning] as const)),
  );
  return (value) => meanings.get(plainValue(value).replaceAll(/(?<=\p{L})[_-](?=\p{L})/gu, ' ')) ?? null;
}

/** Returns the reader for a column's values, or null if its heading does not mention consent. */
export function consentReaderFor(heading: string): ConsentReader | null {
  const kind = consentHeadingOf(heading);
  return kind === null ? null : readerOf(kind);
}

/** Returns the reader for a column that is read as consent, whatever its heading. */
export const meaningProposer = (heading: string, group?: string): ConsentReader =>
  readerOf(consentHeadingOf(heading, group) ?? (isFormStatusHeading(heading) ? 'form-status' : 'unclear'));
