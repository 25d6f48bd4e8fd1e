// Decodes bytes in the encodings that hospital exports use. A file that is not in the chosen Unicode encoding causes a failure that names
// the line, so that a wrong guess does not silently corrupt the text. Isolated invalid bytes, and those that a legacy code page cannot
// decode, are replaced and reported.

import { isUtf8 } from 'node:buffer';
import { getDecoder } from 'iconv-lite';

import { encodingNames, type Encoding } from '../../common/schemas/datasets/source-kinds.ts';
import { guessCodePage, iconvNames, trimUtf8, wholeUtf8 } from './guess-encoding.ts';
import { invalid } from './source-failure.ts';

/** Called with the number of undecodable characters and the line of the first. */
type OnWrong = (count: number, line: number) => void;

// The Windows-1252 characters for 0x80 to 0x9F. The five unassigned codes keep their Latin-1 meaning.
const windowsLetters =
  '\u20AC\u0081\u201A\u0192\u201E\u2026\u2020\u2021\u02C6\u2030\u0160\u2039\u0152\u008D\u017D\u008F' +
  '\u0090\u2018\u2019\u201C\u201D\u2022\u2013\u2014\u02DC\u2122\u0161\u203A\u0153\u009D\u017E\u0178';

/**
 * Decodes `chunks` and removes any byte order mark. `name` is the file name for messages.
 * @throws Failure data-invalid, with the line that is not valid in `encoding`.
 */
export async function* decodeText(
  chunks: AsyncIterable<Buffer>,
  encoding: Encoding,
  name: string,
  onWrong: OnWrong = () => {},
): AsyncGenerator<string, void, undefined> {
  switch (encoding) {
    case 'utf-8':
    case 'utf-8-bom':
      return yield* decodeUtf8(chunks, name, onWrong);
    case 'utf-16le':
    case 'utf-16be':
      return yield* decodeUtf16(chunks, encoding, name);
    case 'windows-1252':
    case 'latin-1':
      for await (const chunk of chunks) yield decodeLatin(chunk, encoding);
      return;
    default:
      return yield* decodeCodePage(chunks, encoding, onWrong);
  }
}

/** Decodes a small text in one piece. Null if the bytes are not valid in the encoding. */
export function decodeWhole(bytes: Buffer, encoding: Encoding): string | null {
  if (encoding === 'windows-1252' || encoding === 'latin-1') return decodeLatin(bytes, encoding);
  const isUnicode = encoding.startsWith('utf-');
  if (!isUnicode) return withoutWrong(getDecoder(iconvNames[encoding] ?? encoding).write(bytes));
  try {
    return new TextDecoder(encoding === 'utf-8-bom' ? 'utf-8' : encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Decodes the start of a file for inspection only. Truncated or invalid characters become U+FFFD. */
export function decodeHead(head: Buffer, encoding: Encoding): string {
  if (encoding === 'latin-1' || encoding === 'windows-1252') return decodeLatin(head, encoding);
  if (encoding.startsWith('utf-')) return new TextDecoder(encoding === 'utf-8-bom' ? 'utf-8' : encoding).decode(head);
  return getDecoder(iconvNames[encoding] ?? encoding).write(head);
}

const withoutWrong = (text: string): string | null => (text.includes('\uFFFD') ? null : text);

function decodeLatin(bytes: Buffer, encoding: 'windows-1252' | 'latin-1'): string {
  const text = bytes.toString('latin1');
  if (encoding === 'latin-1') return text;
  return text.replaceAll(/[\u0080-\u009F]/g, (letter) => windowsLetters.charAt(letter.charCodeAt(0) - 0x80));
}

async function* decodeUtf8(
  chunks: AsyncIterable<Buffer>,
  name: string,
  onWrong: OnWrong,
): AsyncGenerator<string, void, undefined> {
  let rest: Buffer = Buffer.alloc(0);
  let [lines, letterBytes, wrong, isFirst] = [0, 0, 0, true];
  for await (const chunk of chunks) {
    const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    const end = wholeUtf8(bytes);
    const whole = bytes.subarray(0, end);
    rest = bytes.subarray(end);
    const text = whole.toString('utf8');
    letterBytes += whole.length - text.length;
    if (!isUtf8(whole)) {
      const count = text.split('\uFFFD').length - 1;
      wrong += count;
      const line = lines + lineOfFault(whole);
      // Valid multi-byte sequences rarely occur by chance. If there are too few of them, the file is in another encoding.
      if (letterBytes < wrong) throw notUtf8(name, line, whole);
      onWrong(count, line);
    }
    lines += countLineEnds(text);
    yield isFirst && text.startsWith('\uFEFF') ? text.slice(1) : text;
    isFirst &&= text === '';
  }
  if (rest.length > 0) throw cutLetter(name, 'utf-8');
}

async function* decodeUtf16(
  chunks: AsyncIterable<Buffer>,
  encoding: 'utf-16le' | 'utf-16be',
  name: string,
): AsyncGenerator<string, void, undefined> {
  const decoder = new TextDecoder(encoding, { fatal: true });
  let lines = 1;
  for await (const chunk of chunks) {
    let text: string;
    try {
      text = decoder.decode(chunk, { stream: true });
    } catch {
      throw invalid('wrongEncoding', { name, encoding: encodingNames[encoding], line: lines });
    }
    lines += countLineEnds(text);
    yield text;
  }
  try {
    decoder.decode();
  } catch {
    throw cutLetter(name, encoding);
  }
}

async function* decodeCodePage(
  chunks: AsyncIterable<Buffer>,
  encoding: Encoding,
  onWrong: OnWrong,
): AsyncGenerator<string, void, undefined> {
  const decoder = getDecoder(iconvNames[encoding] ?? encoding);
  let lines = 1;
  const passed = (text: string): string => {
    const first = text.indexOf('\uFFFD');
    if (first !== -1) onWrong(text.split('\uFFFD').length - 1, lines + countLineEnds(text.slice(0, first)));
    lines += countLineEnds(text);
    return text;
  };
  for await (const chunk of chunks) yield passed(decoder.write(chunk));
  yield passed(decoder.end() ?? '');
}

const cutLetter = (name: string, encoding: Encoding): Error =>
  invalid('endsInCharacter', { name, encoding: encodingNames[encoding] });

function notUtf8(name: string, line: number, bytes: Buffer): Error {
  const likely = encodingNames[guessCodePage([bytes])];
  return invalid('notUtf8', { line, name, likely });
}

function lineOfFault(bytes: Buffer): number {
  let [line, start] = [1, 0];
  for (;;) {
    const end = bytes.indexOf(0x0a, start);
    const piece = bytes.subarray(start, end === -1 ? bytes.length : end);
    if (end === -1 || !isUtf8(start === 0 ? trimUtf8(piece) : piece)) return line;
    line++;
    start = end + 1;
  }
}

function countLineEnds(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
