// Detects a document's format from its bytes and extracts its text. The document may be a file in a folder, a FHIR attachment, or embedded
// in CDA or Word.

import { isUtf8 } from 'node:buffer';

import type { Phrase } from '../../../common/base/failure.ts';
import { encodingNames } from '../../../common/schemas/datasets/source-kinds.ts';
import { documentKind } from './document-reader.ts';
import type { DocumentAnswer, DocumentRequest } from './document-reader.ts';
import { decodeWhole } from '../encoding.ts';
import { guessEncoding } from '../guess-encoding.ts';
import { maximumLineBytes } from '../limits.ts';
import { rawMessageIn } from '../clinical/raw-messages.ts';
import { formatBytes } from '../source-failure.ts';
import type { Encoding, RowErrorKind } from '../source-types.ts';
import { isCda, textOfCda } from './cda-text.ts';
import { textOfHtml } from './html-text.ts';
import { shownOfMarkup } from './marked-up-text.ts';
import type { ExtractedText } from './page.ts';
import { withEmbeddedText } from './xml-embedded.ts';

type Document = {
  /** The name to use in messages. */
  readonly name: string;
  readonly bytes: Buffer;
  /** A media type, with its charset if any, or the file name's extension. */
  readonly type: string;
  /** The encoding for a text that does not declare one. If absent, it is guessed. */
  readonly encoding?: Encoding | undefined;
  /** If true, a plain text file is returned as it is, including any markup. */
  readonly isVerbatim?: boolean | undefined;
};
type Unread = { readonly kind: RowErrorKind; readonly wrong: string; readonly sentence?: Phrase | undefined };

/** Extracts the text of a Word, OpenDocument, RTF or PDF document. */
type Open = (request: DocumentRequest) => Promise<DocumentAnswer>;

const notRead = (type: string): ExtractedText => ({
  text: '',
  remarks: new Set([type.startsWith('image/') ? 'pictures' : 'parts-left-out']),
});

export async function textOfDocument(
  document: Document,
  open: Open,
  isEmbedded = false,
): Promise<ExtractedText | Unread> {
  const { name, bytes, type } = document;
  const kind = documentKind(bytes);
  if (kind !== null) {
    const answer = await open({ kind, name, bytes });
    return 'wrong' in answer ? { kind: 'letter', ...answer } : answer;
  }
  if (
    /^(?:image|audio|video)\/|msword|octet-stream/.test(type) &&
    !/^\W{0,8}<[?!a-z]/i.test(bytes.toString('latin1', 0, 12))
  )
    return notRead(type);
  if (bytes.length > maximumLineBytes)
    return {
      kind: 'too-long',
      wrong: `the document is too large (${formatBytes(bytes.length)}; the limit is ${formatBytes(maximumLineBytes)}). Shorten or split it.`,
    };
  const text = decoded(document);
  if (typeof text !== 'string') return text;
  if (text.includes('\0'))
    return { kind: 'nul', wrong: 'it contains NUL bytes, so it is not valid text. Save it again as plain text.' };
  if (document.isVerbatim === true && /^\.(?:txt|text|ann)$/.test(type)) return { text, remarks: new Set() };
  if (/^MIME-Version:/im.test(text.slice(0, 1000)) && /mht|rfc822|multipart/.test(type)) {
    const page = pageOfArchive(bytes.toString('latin1'));
    return page === null ? notRead(type) : await textOfDocument({ name, ...page }, open, true);
  }
  // Removing markup could destroy the signs by which shown-text.ts refuses a raw message.
  if (rawMessageIn(text) !== null && !isCda(text)) return { text, remarks: new Set() };
  if (/^\s*</.test(text) && (isCda(text) || /xml/.test(type) || looksLikeXml(text)))
    return await textOfXml(document, text, open, isEmbedded);
  if (isHtml(type, text)) return textOfHtml(text);
  if (/xml/.test(type)) return textOfHtml(text, 'xml');
  return shownOfMarkup(text) ?? { text, remarks: new Set() };
}

const isHtml = (type: string, text: string): boolean =>
  /htm/.test(type) || /^\s*<(?:!doctype )?html/i.test(text.slice(0, 200));

/** True for XML whose type is not declared: it has an XML declaration, or holds RTF in base64 (`e1xydG`). */
const looksLikeXml = (text: string): boolean => /^\s*<\?xml\s/.test(text) || text.includes('e1xydG');

/** @param isEmbedded If true, the XML is itself embedded in a document. Of the documents within it, only RTF, Word and PDF are read. */
async function textOfXml(
  { name, type }: Document,
  source: string,
  open: Open,
  isEmbedded: boolean,
): Promise<ExtractedText | Unread> {
  const read = async (bytes: Buffer, itsType: string): Promise<ExtractedText | Unread> =>
    isEmbedded && documentKind(bytes) === null
      ? notRead(itsType)
      : await textOfDocument({ name, type: itsType, bytes }, open, true);
  const dialect = isCda(source) ? 'cda' : isHtml(type, source) ? 'html' : 'xml';
  const { text: xml, remarks } = await withEmbeddedText(source, dialect, async (bytes) => {
    const embedded = await read(bytes, 'text/plain');
    return 'text' in embedded ? embedded : null;
  });
  const body = dialect === 'cda' ? textOfCda(xml) : textOfHtml(xml, dialect);
  const found = 'text' in body ? body : body.bytes === null ? notRead(body.type) : await read(body.bytes, body.type);
  return 'text' in found ? { text: found.text, remarks: new Set([...found.remarks, ...remarks]) } : found;
}

/**
 * Decodes a text document. Valid UTF-8 usually overrides the declared encoding, because declarations are often wrong and bytes are rarely
 * valid UTF-8 by chance.
 */
function decoded({ bytes, type, encoding }: Document): string | Unread {
  const head = /htm|xml/.test(type) ? bytes.toString('latin1', 0, 2048) : '';
  const told = /charset="?([\w-]+)/.exec(type)?.[1];
  const own = /<(?:\?xml|meta)\s[^<>]*?(?:encoding|charset)\s*=\s*["']?([\w-]+)/i.exec(head)?.[1];
  const hasMark = bytes[0] === 0xff || bytes[0] === 0xfe;
  const label = told ?? own ?? '';
  const isSaid =
    label !== '' && !hasMark && (!isUtf8(bytes) || /^iso-2022/i.test(label) || told?.startsWith('utf-16') === true);
  const said = isSaid ? decodedAs(bytes, label) : undefined;
  if (said === null && told !== undefined)
    return { kind: 'encoding', wrong: 'it does not use the character encoding that it declares.' };
  if (typeof said === 'string') return said;
  const guessed = encoding ?? guessEncoding(bytes).encoding;
  return (
    decodeWhole(bytes, guessed)?.replace(/^\uFEFF/, '') ?? {
      kind: 'encoding',
      wrong: `it is not valid ${encodingNames[guessed]}. Save it as UTF-8.`,
    }
  );
}

/**
 * Decodes bytes with a WHATWG Encoding label. Returns null if the bytes are invalid in that encoding, and undefined if the label is
 * unknown.
 */
function decodedAs(bytes: Buffer, label: string): string | null | undefined {
  try {
    const decoder = new TextDecoder(label, { fatal: true });
    // Some versions of Node decode windows-1252 as Latin-1.
    return decoder.encoding === 'windows-1252' ? decodeWhole(bytes, 'windows-1252') : decoder.decode(bytes);
  } catch (error) {
    return error instanceof RangeError ? undefined : null;
  }
}

/** Extracts the HTML page from a web archive (MHTML, RFC 2557), which programs embed in Word files. Null if it has none. */
function pageOfArchive(archive: string): Pick<Document, 'type' | 'bytes'> | null {
  const boundary = /boundary="?([^"\r\n;]+)/i.exec(archive.slice(0, 2000))?.[1];
  for (const part of boundary === undefined ? [archive] : archive.split(`--${boundary}`)) {
    const start = part.search(/\n\r?\n/);
    const [head, body] = [part.slice(0, Math.min(2000, start)).toLowerCase(), part.slice(start).trim()];
    if (start === -1 || !/content-type:\s*text\/html/.test(head)) continue;
    const type = `text/html;${/charset="?[\w-]+/.exec(head)?.[0] ?? ''}`;
    if (head.includes('base64')) return { type, bytes: Buffer.from(body, 'base64') };
    const unquoted = (_: string, hex?: string): string =>
      hex === undefined ? '' : String.fromCharCode(Number.parseInt(hex, 16));
    const plain = head.includes('quoted-printable') ? body.replaceAll(/=(?:\r?\n|([\dA-F]{2}))/g, unquoted) : body;
    return { type, bytes: Buffer.from(plain, 'latin1') };
  }
  return null;
}
