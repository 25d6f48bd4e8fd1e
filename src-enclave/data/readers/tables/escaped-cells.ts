// Decodes cells with escaped line breaks and tabs (PostgreSQL's COPY in text format, mysql --batch, HL7's \.br\) and blobs in base64 or
// hexadecimal. The identifier check would miss what they contain otherwise. If a cell is ambiguous by itself ("pos
// eg", a short code), the other cells in its column decide.

import { isUtf8 } from 'node:buffer';
import { gunzipSync } from 'node:zlib';

import { isConversation } from '../../rows/conversation.ts';
import { maximumLineBytes } from '../limits.ts';
import type { RowLog } from '../row-log.ts';
import type { SourceRecord } from '../source-types.ts';
import { decodeUndeclared } from '../encoding.ts';

/** A decoded cell. `isSure` is true if the cell alone proves that it was escaped or encoded. */
type Reading = {
  readonly text: string;
  readonly isSure: boolean;
  readonly code: 'escapes' | 'decoded' | 'blobs-left-out';
};

const mayBeEscaped = (value: string): boolean => value.includes('\\') || value.includes('_x000D_');
const mayBeEncoded = (value: string): boolean =>
  /^(?:data:|\\+x|[\w+/-]{11}[\w+/=-][^ ]{0,48}(?:$|[^ ]{8}))/.test(value);

export class WrittenCells {
  readonly #sample: () => Promise<readonly SourceRecord[]>;
  readonly #log: RowLog;
  /** For each column, whether it is known to contain escaped or encoded cells. */
  readonly #known = { escaped: new Map<string, boolean>(), encoded: new Map<string, boolean>() };

  constructor(sample: () => Promise<readonly SourceRecord[]>, log: RowLog) {
    this.#sample = sample;
    this.#log = log;
  }

  /** A cheap test that is run on every row to decide whether `read` is needed. */
  mayChange({ fields }: SourceRecord): boolean {
    for (const value of fields.values()) if (mayBeEncoded(value) || mayBeEscaped(value)) return true;
    return false;
  }

  async read(record: SourceRecord): Promise<SourceRecord> {
    const fields = new Map<string, string>();
    for (const [name, value] of record.fields) {
      // In a conversation's JSON, including a response in JSON, backslashes are JSON escapes and must be kept.
      if (isConversation(record.fields.get('conversation') ?? '') && /^\s*[[{]\s*[{"]/.test(value)) {
        fields.set(name, value);
        continue;
      }
      const blob = mayBeEncoded(value) ? await this.#as('encoded', name, value) : null;
      fields.set(name, blob ?? (mayBeEscaped(value) ? await this.#as('escaped', name, value) : null) ?? value);
    }
    return { ...record, fields };
  }

  async #as(way: keyof typeof readers, column: string, value: string): Promise<string | null> {
    const [read, known] = [readers[way], this.#known[way]];
    const reading = read(value);
    if (reading?.isSure === true) known.set(column, true);
    else if (!known.has(column)) {
      const readings = (await this.#sample()).flatMap(({ fields }) => read(fields.get(column) ?? '') ?? []);
      known.set(
        column,
        readings.some(({ isSure }) => isSure),
      );
    }
    if (reading === null || known.get(column) !== true) return null;
    this.#log.note(
      reading.code,
      1,
      reading.code === 'blobs-left-out' ? 'To use these files, save them in a folder and import the folder.' : '',
    );
    return reading.text;
  }
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', f: '\n', v: '\n' };
const ofOthers = /\\\.br\\|(?:\\X0D\\)?\\X0A\\|\\X0D(?:0A)?\\|_x000D_\r?\n/g;
/** Matches a Windows drive or UNC path, whose backslashes are not escapes. */
const path = /((?<!\S)(?:[C-Z]:\\(?![nrt][^a-z])(?=[^\s\\]+\\[^\s\\]|[^\s\\]+\.[a-z]{2,4}\b)|\\\\\w+\\(?!\\))\S+)/;

function unescaped(value: string): Reading | null {
  if (/^\s*\{\\rtf/.test(value)) return null;
  const broken = value.replaceAll(ofOthers, '\n');
  if (broken !== value) return { text: broken, isSure: true, code: 'escapes' };
  // An exporter that escapes line breaks would not have left a real one.
  if (value.includes('\n')) return null;
  const pieces = value.split(path);
  const written = pieces.filter((_, at) => at % 2 === 0).join(' ');
  // Other characters after a backslash show that backslashes are literal, as in formulas or "and\or". Only clear line breaks and tabs are
  // then unescaped.
  const isStrict = !/\\[^nrtfv"',;|]/.test(written.replaceAll('\\\\', ''));
  const pattern = isStrict ? /\\r\\n|\\(.)/g : /\\r\\n|\\([nt])(?!\p{Ll})|(?<=[.:;,!?])\\(n)/gu;
  const read = (_: string, sign?: string, other?: unknown): string => {
    const letter = sign ?? (typeof other === 'string' ? other : 'n');
    return escapes[letter] ?? letter;
  };
  const text = pieces.map((piece, at) => (at % 2 === 0 ? piece.replaceAll(pattern, read) : piece)).join('');
  if (text === value) return null;
  const plain = written.replaceAll('\\\\', '/');
  const isShown = /\\[nt](?!\p{Ll})|[.:;,!?]\\n|^\{\/rtf/u.test(plain) || (isStrict && plain.split('\\n').length > 2);
  return { text, isSure: isShown && value.includes(' '), code: 'escapes' };
}

/** The length from which an encoded value is a blob rather than a key. A 512-bit hash has only 128 hexadecimal digits. */
const minBlobLength = 200;

function bytesOf(value: string): Buffer | null {
  const bare = value
    .replace(/^data:[\w/+.;=-]{0,100};base64,/, '')
    .replaceAll(/\\[rn]|[\r\n]/g, '')
    .trimEnd();
  const digits = bare.replace(/^(?:0x|\\{1,2}x)/i, '');
  if (!/[^0-9a-f]/i.test(digits)) return digits.length % 2 === 0 ? Buffer.from(digits, 'hex') : null;
  return /[^\w+/-]/.test(bare.replace(/={1,2}$/, '')) ? null : Buffer.from(bare, 'base64');
}

export function decoded(value: string): Reading | null {
  const bytes = mayBeEncoded(value) ? bytesOf(value) : null;
  if (bytes === null || bytes.length === 0) return null;
  const text = textOf(unpacked(bytes));
  if (text !== null)
    return { text, isSure: /^\{\\rtf|\S\s+\S+\s+\S+\s+\S|\p{Script=Han}{6}/u.test(text), code: 'decoded' };
  // A DNA or amino acid sequence has only capitals and is not a blob.
  const isBlob = value.length >= minBlobLength && /\d/.test(value) && /[a-z]|^[\dA-F]+$/.test(value);
  return isBlob ? { text: '', isSure: true, code: 'blobs-left-out' } : null;
}

function unpacked(bytes: Buffer): Buffer {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  try {
    return gunzipSync(bytes, { maxOutputLength: Math.min(maximumLineBytes, bytes.length * 200) });
  } catch {
    return bytes;
  }
}

/** Decodes bytes as text. Null if they are binary. */
function textOf(bytes: Buffer): string | null {
  const head = bytes.subarray(0, 200).toString('latin1');
  if (head.startsWith('%PDF')) return null;
  // RTF declares its own code page, and many programs end it with a NUL.
  if (head.startsWith('{\\rtf')) return bytes.toString('latin1').replaceAll('\0', '');
  const isWide = /^(?:\u00FF\u00FE|\u00FE\u00FF|(?:[ -~]\0){4}|(?:\0[ -~]){4})/.test(head);
  // About a third of random bytes are printable ASCII, compared with nearly all in a text in a legacy code page.
  if (!isWide && !isUtf8(bytes) && head.replaceAll(/[^\s -~]/g, '').length < head.length * 0.85) return null;
  const text = decodeUndeclared(bytes).text.replace(/\0{1,2}$/, '');
  return /[^\P{Cc}\t\n\r\f]/u.test(text) ? null : text;
}

const readers = { escaped: unescaped, encoded: decoded } as const;
