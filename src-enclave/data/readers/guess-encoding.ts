// Guesses the encoding of a file that does not declare one. A guess that is not sure is reported, and the user can override it.

import { isUtf8 } from 'node:buffer';
import { decode } from 'iconv-lite';
import { detect } from 'jschardet';

import type { Encoding } from '../../common/schemas/datasets/source-kinds.ts';

type EncodingGuess = { readonly encoding: Encoding; readonly isSure: boolean };

const byteOrderMarks: Readonly<Record<string, Encoding>> = { efbbbf: 'utf-8-bom', fffe: 'utf-16le', feff: 'utf-16be' };

/** The encodings that may be detected, by the names that jschardet reports in lower case (its `build/output_names.js`). */
const detectable: Readonly<Record<string, Encoding>> = {
  'windows-1252': 'windows-1252',
  macroman: 'macintosh',
  cp850: 'ibm850',
  'windows-1250': 'windows-1250',
  'windows-1251': 'windows-1251',
  'windows-1253': 'windows-1253',
  gb18030: 'gb18030',
  big5: 'big5',
  cp932: 'shift-jis',
  cp949: 'euc-kr',
  'utf-16-le': 'utf-16le',
  'utf-16-be': 'utf-16be',
};

/** The detector reads only the start of its input, which therefore begins this many bytes before the first that is not ASCII. */
const contextBytes = 4096;
const minSpecialBytes = 5;
/** Windows-1252 has only the euro sign, quotation marks and dashes in common use below 0xA0. */
const isRareInWindows = (byte: number): boolean => byte < 0xa0 && byte !== 0x80 && (byte < 0x91 || byte > 0x97);

/** Guesses the encoding from the start of a file and samples of the rest. A byte order mark decides if there is one. */
export function guessEncoding(head: Uint8Array, others: readonly Uint8Array[] = []): EncodingGuess {
  const start = Buffer.from(head.subarray(0, 3)).toString('hex');
  const marked = byteOrderMarks[start] ?? byteOrderMarks[start.slice(0, 4)];
  if (marked !== undefined) return { encoding: marked, isSure: true };
  const pieces = [head, ...others];
  // Latin text in UTF-16 is also valid UTF-8, with a zero in every other byte.
  const isUtf16 = head.subarray(0, 4).filter((byte) => byte === 0).length === 2;
  if (!isUtf16 && isMostlyUtf8(pieces)) return { encoding: 'utf-8', isSure: true };
  return { encoding: detectEncoding(isUtf16 ? head.subarray(0, contextBytes) : Buffer.concat(pieces)), isSure: false };
}

/** Returns the most likely encoding of bytes that are not UTF-8. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  const first = bytes.findIndex((byte) => byte > 0x7f);
  const sample = bytes.subarray(Math.max(0, first - contextBytes));
  const special = sample.filter((byte) => byte > 0x7f || byte === 0);
  // So few bytes are no evidence against the most common code page, unless it hardly uses them.
  if (special.length < minSpecialBytes && !special.some(isRareInWindows)) return westernByUnits(sample, special.length);
  const found = detect(sample, { detectEncodings: Object.keys(detectable) });
  const encoding = detectable[found.encoding?.toLowerCase() ?? ''] ?? 'windows-1252';
  return encoding === 'windows-1252' ? westernByUnits(sample, special.length) : encoding;
}

/**
 * The detector judges by letters. English notes have only the signs of units, for which it defaults to Windows-1252, and that turns "50 µg"
 * from DOS into "50 æg". So if most of the special bytes are such signs, the Western code page that yields the most wins.
 */
function westernByUnits(bytes: Uint8Array, specialBytes: number): Encoding {
  const western = ['windows-1252', 'macintosh', 'ibm850'] as const;
  const counted = western.map((encoding) => ({
    encoding,
    units: decode(Buffer.from(bytes), encoding).match(/°[CF]\b|µ(?:g|mol|[lL])\b/g)?.length ?? 0,
  }));
  const [best] = counted.filter(({ units }) => 2 * units > specialBytes).toSorted((a, b) => b.units - a.units);
  return best?.encoding ?? 'windows-1252';
}

/**
 * True if valid multi-byte characters are at least as frequent as invalid bytes. They rarely occur by chance, so the invalid bytes are then
 * isolated errors.
 */
function isMostlyUtf8(pieces: readonly Uint8Array[]): boolean {
  if (pieces.every((piece) => isUtf8(piece))) return true;
  let [letters, wrong] = [0, 0];
  for (const [at, piece] of pieces.entries()) {
    // A sample may end within a character, and all but the first may begin within one.
    const decoded = new TextDecoder().decode(piece, { stream: true });
    const text = at === 0 ? decoded : decoded.replace(/^\uFFFD{1,3}/, '');
    for (const [letter] of text.matchAll(/[^\0-\u007F]/g))
      if (letter === '\uFFFD') wrong++;
      else letters++;
  }
  return letters >= wrong;
}
