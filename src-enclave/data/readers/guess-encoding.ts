// Guesses the encoding of a file that does not declare one. UTF-8 is recognised by its validity; among legacy code pages, the one that
// gives the most plausible letters within words is chosen. Such a guess is reported, and the user can override it.

import { isUtf8 } from 'node:buffer';
import { detect } from 'chardet';
import { decode } from 'iconv-lite';

import type { Encoding } from '../../common/schemas/datasets/source-kinds.ts';

type EncodingGuess = { readonly encoding: Encoding; readonly isSure: boolean };

/** Guesses the encoding from the start of a file and samples of the rest. A byte order mark decides if there is one. */
export function guessEncoding(head: Uint8Array, others: readonly Uint8Array[] = []): EncodingGuess {
  if (head[0] === 0xef && head[1] === 0xbb && head[2] === 0xbf) return { encoding: 'utf-8-bom', isSure: true };
  if (head[0] === 0xff && head[1] === 0xfe) return { encoding: 'utf-16le', isSure: true };
  if (head[0] === 0xfe && head[1] === 0xff) return { encoding: 'utf-16be', isSure: true };
  const wide = guessUtf16(head);
  if (wide !== null) return { encoding: wide, isSure: false };
  const pieces = [head, ...others].map(trimUtf8);
  if (pieces.every((piece) => isUtf8(piece)) || isMostlyUtf8(pieces)) return { encoding: 'utf-8', isSure: true };
  return { encoding: guessCodePage(pieces), isSure: false };
}

// Without a byte order mark, Latin text in UTF-16 is recognised by a zero in every other byte.
function guessUtf16(head: Uint8Array): Encoding | null {
  const sample = head.subarray(0, 4096);
  if (sample.length < 4) return null;
  const zeros = [0, 0];
  for (const [index, byte] of sample.entries()) if (byte === 0) zeros[index % 2] = (zeros[index % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  const many = sample.length * 0.3;
  if (odd > many && even === 0) return 'utf-16le';
  return even > many && odd === 0 ? 'utf-16be' : null;
}

/**
 * True if valid multi-byte characters are at least as frequent as invalid bytes. They rarely occur by chance, so the invalid bytes are then
 * isolated errors.
 */
function isMostlyUtf8(pieces: readonly Uint8Array[]): boolean {
  let [letters, wrong] = [0, 0];
  for (const piece of pieces) {
    const text = Buffer.from(piece).toString('utf8');
    const beyond = text.match(/[^\0-\u007F]/g) ?? [];
    wrong += beyond.filter((letter) => letter === '\uFFFD').length;
    letters += beyond.length;
  }
  return letters - wrong >= Math.max(1, wrong);
}

const byDetector: ReadonlyMap<string, Encoding> = new Map([
  ['GB18030', 'gb18030'],
  ['Big5', 'big5'],
  ['Shift_JIS', 'shift-jis'],
  ['EUC-KR', 'euc-kr'],
  ['windows-1251', 'windows-1251'],
  ['windows-1253', 'windows-1253'],
  ['ISO-8859-7', 'windows-1253'],
]);

/**
 * The non-ASCII letters of Western European languages; `central` has those of Central Europe. Nearly all such letters in a text belong to
 * one entry.
 */
const western = [
  'äöüßé',
  // French, plus the German umlauts that occur with it in Switzerland.
  'éèêëàâçîïôùûœæäöü',
  'áéíóúñü',
  'àèéìíòóùú',
  'æøåéäö',
  'áâãàçéêíóôõúü',
  'áéíóúýþæðö',
  'äëéèïöüóá',
] as const;
const central = ['ąćęłńóśźż', 'áčďéěíňóřšťúůýž', 'áäčďéíĺľňóôŕšťúýž', 'áéíóöőúüű', 'čćđšž', 'ăâîşţ', 'äöüßé'] as const;
const candidates: readonly (readonly [Encoding, readonly string[]])[] = [
  ['windows-1252', western],
  ['macintosh', western],
  ['ibm850', western],
  ['windows-1250', central],
];
const maxSampleBytes = 100_000;

/** Guesses the legacy code page of bytes that are not UTF-8. */
export function guessCodePage(pieces: readonly Uint8Array[]): Encoding {
  const bytes = Buffer.concat(pieces.map(aroundLetters)).subarray(0, maxSampleBytes);
  const runs = bytes.toString('latin1').match(/[\u0080-\u00FF]+/g) ?? [];
  const length = runs.reduce((sum, run) => sum + run.length, 0);
  // Long runs of non-ASCII bytes indicate Chinese, Japanese, Korean, Cyrillic or Greek.
  if (length >= 2 * runs.length) {
    // GB18030 uses pairs of such bytes. So does Korean, which Cloister does not cover.
    const isInPairs = runs.filter((run) => run.length % 2 === 0).length >= runs.length * 0.95;
    const found = byDetector.get(detect(bytes) ?? '');
    const detected = isAlphabet(runs.join(''))
      ? found === 'windows-1253'
        ? found
        : 'windows-1251'
      : isInPairs
        ? 'gb18030'
        : found;
    if (detected !== undefined) return detected;
  }
  const [best] = candidates
    .map(([encoding, letters]) => ({ encoding, share: fittingShare(bytes, encoding, letters) }))
    .toSorted((left, right) => right.share - left.share);
  // Windows-1252 is by far the most common, so another code page has to fit clearly better.
  const usual = fittingShare(bytes, 'windows-1252', western);
  return best !== undefined && best.share > usual + 0.1 ? best.encoding : latinOf(bytes);
}

/**
 * True if the bytes look like Cyrillic or Greek, whose lower-case letters are the top 32 byte values. Only a quarter of the bytes of
 * Chinese in GB18030 fall there.
 */
const isAlphabet = (letters: string): boolean =>
  !/[\u0080-\u00A7\u00A9-\u00B7\u00B9-\u00BF]/.test(letters) &&
  letters.replaceAll(/[^\u00E0-\u00FF]/g, '').length > letters.length * 0.6;

/**
 * Returns the share of non-ASCII characters in a plausible position: lower-case letters anywhere, capitals not after lower case, and
 * punctuation or symbols outside words.
 */
function fittingShare(bytes: Buffer, encoding: Encoding, languages: readonly string[]): number {
  const text = decode(bytes, iconvNames[encoding] ?? encoding);
  return Math.max(...languages.map((letters) => shareWithin(text, letters)));
}

function shareWithin(text: string, letters: string): number {
  let [all, fitting] = [0, 0];
  for (const { 0: sign, index } of text.matchAll(/[^\0-\u007F]/g)) {
    const [before, after] = [text.charAt(index - 1), text.charAt(index + 1)];
    all++;
    if (letters.includes(sign)) fitting++;
    else if (letters.includes(sign.toLowerCase())) fitting += /[a-z]/.test(before) ? 0 : 1;
    else if (/[“”„‘‚’«»–—…€•°§µ²³±½\u00A0]/.test(sign))
      fitting += /[a-z]/i.test(before) && /[a-z]/i.test(after) && sign !== '’' ? 0 : 1;
  }
  return all === 0 ? 0 : fitting / all;
}

/** The iconv-lite names of encodings, where they differ from ours. */
export const iconvNames: Readonly<Partial<Record<Encoding, string>>> = {
  macintosh: 'macroman',
  ibm850: 'cp850',
  ibm437: 'cp437',
  'shift-jis': 'shiftjis',
};

// The bytes that are unassigned in Windows-1252 and are control characters in Latin-1.
const openInWindows = new Set([0x81, 0x8d, 0x8f, 0x90, 0x9d]);

function latinOf(bytes: Uint8Array): Encoding {
  let hasWindowsLetter = false;
  for (const byte of bytes) {
    if (openInWindows.has(byte)) return 'latin-1';
    hasWindowsLetter ||= byte >= 0x80 && byte <= 0x9f;
  }
  return hasWindowsLetter ? 'windows-1252' : 'latin-1';
}

/** Keeps only the lines with a non-ASCII byte, since the others reveal nothing about the encoding. */
function aroundLetters(piece: Uint8Array): Buffer {
  const lines = Buffer.from(piece).toString('latin1').split('\n');
  return Buffer.from(lines.filter((line) => /[\u0080-\u00FF]/.test(line)).join('\n'), 'latin1');
}

/** Removes incomplete UTF-8 characters from both ends of a sample. */
export function trimUtf8(bytes: Uint8Array): Uint8Array {
  let start = 0;
  while (start < 3 && start < bytes.length && isContinuation(bytes[start])) start++;
  return bytes.subarray(start, wholeUtf8(bytes, start));
}

/** Returns the offset just after the last complete UTF-8 character. */
export function wholeUtf8(bytes: Uint8Array, start = 0): number {
  for (let back = 1; back <= 3 && bytes.length - back >= start; back++) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (isContinuation(byte)) continue;
    const needed = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : byte >= 0xc0 ? 2 : 1;
    return needed > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}

const isContinuation = (byte: number | undefined): boolean => byte !== undefined && (byte & 0xc0) === 0x80;
