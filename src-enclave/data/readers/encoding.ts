// Decodes bytes in the encodings that hospital exports use. A file that is not in the chosen Unicode encoding causes a failure that names
// the line, so that a wrong guess does not silently corrupt the text. Isolated invalid bytes, and those that a legacy code page cannot
// decode, are replaced and reported.

import { isUtf8 } from 'node:buffer';
import { decode, getDecoder } from 'iconv-lite';

import { encodingNames, type Encoding } from '../../common/schemas/datasets/source-kinds.ts';
import { detectEncoding, guessEncoding } from './guess-encoding.ts';
import { invalid } from './source-failure.ts';
import type { TypedText } from './typed-text.ts';

/** Called with the number of undecodable characters and the line of the first. */
type OnWrong = (count: number, line: number) => void;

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
    default:
      return yield* decodeCodePage(chunks, encoding, onWrong);
  }
}

/** Decodes a small text in one piece. Null if the bytes are not valid in the encoding. */
export function decodeWhole(bytes: Buffer, encoding: Encoding): string | null {
  const isUnicode = encoding.startsWith('utf-');
  if (!isUnicode) return withoutWrong(decode(bytes, encoding));
  try {
    return new TextDecoder(encoding === 'utf-8-bom' ? 'utf-8' : encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Decodes the start of a file for inspection only. Truncated or invalid characters become U+FFFD. */
export function decodeHead(head: Buffer, encoding: Encoding): string {
  if (encoding.startsWith('utf-')) return new TextDecoder(encoding === 'utf-8-bom' ? 'utf-8' : encoding).decode(head);
  return getDecoder(encoding).write(head);
}

/** Decodes a small text whose encoding nobody has declared. */
export function decodeUndeclared(bytes: Buffer): TypedText {
  if (['fffe0000', '0000feff'].includes(bytes.toString('hex', 0, 4))) return { text: decode(bytes, 'utf-32') };
  const guessed = guessEncoding(bytes).encoding;
  const encoding = guessed === 'utf-8' && !isUtf8(bytes) ? detectEncoding(bytes) : guessed;
  return { text: decodeHead(bytes, encoding), ...(!encoding.startsWith('utf-') && { codePage: encoding }) };
}

const withoutWrong = (text: string): string | null => (text.includes('\uFFFD') ? null : text);

/** Returns the offset just after the last complete UTF-8 character. */
function wholeUtf8(bytes: Buffer): number {
  const tail = bytes.subarray(-3);
  const start = tail.findLastIndex((byte) => (byte & 0xc0) !== 0x80);
  const lead = tail[start] ?? 0;
  const [needed, present] = [lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : lead >= 0xc0 ? 2 : 1, tail.length - start];
  return needed > present ? bytes.length - present : bytes.length;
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
  const decoder = getDecoder(encoding);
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
  const likely = encodingNames[detectEncoding(bytes)];
  return invalid('notUtf8', { line, name, likely });
}

function lineOfFault(bytes: Buffer): number {
  let [line, start] = [1, 0];
  for (;;) {
    const end = bytes.indexOf(0x0a, start);
    const piece = bytes.subarray(start, end === -1 ? bytes.length : end);
    if (end === -1 || !isUtf8(piece)) return line;
    line++;
    start = end + 1;
  }
}

function countLineEnds(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
