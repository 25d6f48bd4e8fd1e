// Redacts or generalises the findings in a text. A placeholder names the identifier's class; in the `words` style it does not reveal the
// length of what it replaces, whereas the `padded` style preserves that length. Existing placeholders are left unchanged.

import type { MaskAction, MaskStyle } from '../../common/schemas/datasets/masking.ts';
import type { Edit } from '../../common/schemas/tasks/spans/offsets.ts';
import { identifierClasses, type Finding, type IdentifierClass } from './identifier-class.ts';

type MaskPolicy = Readonly<Record<string, MaskAction>>;

type DecidedFinding = Finding & { readonly action?: MaskAction };

const wordOf = (name: IdentifierClass): string =>
  name === 'other-code' ? 'CODE' : name.toUpperCase().replace('-', ' ');

/** Matches the bracketed placeholders of both styles. */
export const maskPattern = new RegExp(
  String.raw`\[(?:(?:${identifierClasses.map(wordOf).join('|')})(?: \d{2,4}\+?)?|[a-z-]*_+(?:\d{2,4}_)?|\d{2,4}_|)\]`,
  'gu',
);
const isMask = new RegExp(String.raw`^(?:_|90\+_*|${maskPattern.source})$`, 'u');

/**
 * Returns the unchanged text and the replacements in alternation: part `2 * n + 1` replaces finding `n`.
 * @throws RangeError if the findings overlap, are out of order or lie outside the text, which means that they belong to another text.
 */
export function maskedParts(
  text: string,
  findings: readonly DecidedFinding[],
  policy: MaskPolicy = {},
  style: MaskStyle = 'words',
): readonly string[] {
  const parts: string[] = [];
  let offset = 0;
  for (const finding of findings) {
    const { start, end } = finding;
    if (!(Number.isInteger(start) && Number.isInteger(end) && start >= offset && end > start && end <= text.length))
      throw new RangeError(`findings must lie in order inside the text, got ${start} to ${end} of ${text.length}`);
    const action = finding.action ?? policy[finding.class] ?? 'mask';
    const found = text.slice(start, end);
    const stays = action === 'keep' || isMask.test(found);
    parts.push(text.slice(offset, start), stays ? found : masks[style](found, finding.class, action === 'generalise'));
    offset = end;
  }
  parts.push(text.slice(offset));
  return parts;
}

/** Returns the redacted text, which is unchanged outside the findings. Throws like `maskedParts`. */
export const maskText = (...given: Parameters<typeof maskedParts>): string => maskedParts(...given).join('');

export type Masked = { readonly text: string; readonly edits: readonly Edit[] };

/** Like `maskText`, but also returns the edits, so that character offsets into the text can be adjusted. */
export function maskWithEdits(...given: Parameters<typeof maskedParts>): Masked {
  const [[text, findings], parts] = [given, maskedParts(...given)];
  const edits = findings.flatMap(({ start, end }, index) => {
    const mask = parts[2 * index + 1] ?? '';
    return mask === text.slice(start, end) ? [] : [{ start, end, length: mask.length }];
  });
  return { text: parts.join(''), edits };
}

const masks: Readonly<Record<MaskStyle, (found: string, name: IdentifierClass, isGeneralised: boolean) => string>> = {
  words(found, name, isGeneralised) {
    const kept = !isGeneralised ? '' : name === 'age' ? '90+' : name === 'date' ? yearOf(found) : '';
    return kept === '' ? `[${wordOf(name)}]` : `[${wordOf(name)} ${kept}]`;
  },
  padded(found, name, isGeneralised) {
    if (isGeneralised && name === 'age' && found.length >= 3) return '90+'.padEnd(found.length, '_');
    return padded(name, isGeneralised && name === 'date' ? yearOf(found) : '', found.length);
  },
};

/** Returns the year of a date as written: four digits anywhere, or else two digits at the end after a separator. Empty if there is none. */
function yearOf(date: string): string {
  const long = /(?<!\d)(?:1[89]|2[01])\d{2}(?!\d)|^(?:19|20)\d{2}(?=\d{4})/u.exec(date);
  if (long !== null) return long[0];
  return /(?:\d[./-]\s?|['’])(\d{2})$/u.exec(date)?.[1] ?? '';
}

/**
 * Builds a placeholder of exactly `length` code units from `[`, the word, underscores, the year and `_]`. If space is short, the word is
 * cut first and then the year is dropped.
 */
function padded(word: string, year: string, length: number): string {
  if (length === 1) return '_';
  const room = length - 2;
  const kept = year !== '' && year.length + 1 <= room ? `${year}_` : '';
  const shown = word.slice(0, Math.max(0, room - kept.length - 1));
  return `[${shown.padEnd(room - kept.length, '_')}${kept}]`;
}
