// Replaces the documents that are embedded in XML, as base64 or as raw RTF, with their text. Hospital systems wrap letters in XML of their
// own design and seldom declare the encoding, so the content decides. The identifier check would miss everything in an undecoded letter.

import { escapeUTF8 } from 'entities/escape';

import { documentKind } from './document-reader.ts';
import { decoded } from '../tables/escaped-cells.ts';
import { textIn } from './cda-text.ts';
import type { ExtractedText, Remark } from './page.ts';
import { isRtf } from './rtf-text.ts';

/** Matches a tag and the character data that follows it. */
const tagAndContent = /(<(?!!\[CDATA\[)[^<>]*>)([^<]*(?:<!\[CDATA\[[^]*?(?:\]\]>|$)[^<]*)*)/g;
/** FHIR's XML form keeps base64 in an attribute: `<data value="…"/>`. */
const longAttribute = /=\s*(["'])([^"']{16,})\1/g;
/** Matches base64 that begins with `{\rtf`, with the prefix of a data URL if it has one. */
const encodedRtf = /(?:data:[\w/+.;=-]{0,100};base64,)?(?<![\w+/])(e1xydG[\w+/]+={0,2})/;
/** Matches what may stand between two lines of base64: white space, character references, and tags such as `<br/>`. */
const lineBreak = /((?:\s|&#\w+;|<\/?[\w:-]+\s*\/?>)+)/;
/** Matches the lines of such base64, and any words that follow them up to the next document. */
const wrappedRtf = new RegExp(String.raw`(?<![\w+/])e1xydG[\w+/]+(?:${lineBreak.source}(?!e1xydG)[\w+/]+)+={0,2}`, 'g');
/** A quick test that rules out nearly all ordinary text. */
const mayHoldDocument = /\{\\rtf|[\w+/-]{16}/;
/** The data that a CDA document declares as base64. `textOfCda` handles it, and raw RTF too. */
const declaredInCda = /^<(?:[\w-]+:)?(?:text|value|thumbnail)\s[^]*["']B64["']/;

/** Returns the length of an RTF document up to its closing brace, or null if that is missing. */
function rtfLength(rtf: string): number | null {
  let depth = 0;
  for (const { 0: sign, index } of rtf.matchAll(/\\[\\{}]|[{}]/g)) {
    if (sign === '{') depth++;
    if (sign === '}' && --depth === 0) return index + 1;
  }
  return null;
}

/** Joins the lines of each RTF document in base64. Its closing brace tells its last line from the words that follow. */
function withRtfUnwrapped(xml: string): string {
  const pieces: string[] = [];
  let copied = 0;
  wrappedRtf.lastIndex = 0;
  for (let found = wrappedRtf.exec(xml); found !== null; found = wrappedRtf.exec(xml)) {
    const parts = found[0].split(lineBreak);
    const bytes = rtfLength(Buffer.from(parts.filter((_, at) => at % 2 === 0).join(''), 'base64').toString('latin1'));
    let [data = ''] = parts;
    let [tags, end] = ['', found.index + data.length];
    for (let at = 2; at < parts.length; at += 2) {
      const [between = '', line = ''] = parts.slice(at - 1, at + 1);
      // A line break or a NUL often follows the closing brace, and may fill a last, padded line.
      const isOfRtf = bytes === null ? line.length >= 40 : 3 * data.length < 4 * bytes;
      if (!isOfRtf && !/^[\w+/]{2,3}=+$/.test(line)) break;
      data += line;
      tags += between.includes('<') ? between : '';
      end += between.length + line.length;
    }
    pieces.push(xml.slice(copied, found.index), data, tags);
    copied = end;
    wrappedRtf.lastIndex = end;
  }
  return pieces.join('') + xml.slice(copied);
}

/** Returns the bytes of the document that a value holds, `binary` if it is another kind of file, or null if it is ordinary text. */
function documentIn(value: string, isDeclared: boolean): Buffer | 'binary' | null {
  if (isRtf(value)) return Buffer.from(value.replaceAll(/[^\0-\x7F]/g, (sign) => `{\\uc0\\u${sign.charCodeAt(0)} }`));
  // Spaces are removed only between long runs, as in wrapped base64, so that ordinary words are never joined.
  if (!/^[\w+/=:;,.-]{12}/.test(value) || /^\S{0,39}\s/.test(value)) return null;
  // A decoder would drop whatever follows the padding.
  if (/=\s+[^\s=]/.test(value)) return null;
  const bare = value.replaceAll(/\s+/g, '');
  const bytes = /[^\w+/=-]/.test(bare) ? null : Buffer.from(bare, 'base64');
  if (bytes !== null && documentKind(bytes) !== null) return bytes;
  const reading = decoded(bare);
  if (reading === null || !(reading.isSure || isDeclared)) return null;
  if (reading.code === 'blobs-left-out') return 'binary';
  return Buffer.from(reading.text, isRtf(reading.text) ? 'latin1' : 'utf8');
}

/**
 * Returns the XML with each embedded document replaced by its escaped text, and the remarks on these documents.
 * @param read Extracts the text of a document, or returns null if it cannot.
 */
export async function withEmbeddedText(
  source: string,
  dialect: 'html' | 'cda' | 'xml',
  read: (bytes: Buffer) => Promise<ExtractedText | null>,
): Promise<ExtractedText> {
  const xml = source.includes('e1xydG') ? withRtfUnwrapped(source) : source;
  const remarks = new Set<Remark>();
  const isCda = dialect === 'cda';
  const textOf = async (value: string, tag: string): Promise<string | null> => {
    const document = documentIn(textIn(value).trim(), /["'](?:B|base)64["']/i.test(tag));
    if (document === null) return null;
    const found = document === 'binary' ? null : await read(document);
    for (const remark of found?.remarks ?? ['parts-left-out' as const]) remarks.add(remark);
    // The `pre` element keeps the letter's line breaks, and separates it from the text around it.
    return `<pre>${escapeUTF8(found?.text ?? '')}</pre>`;
  };
  /** Decodes RTF in base64, even if it stands between other text, as in "Findings: e1xydG…". */
  const withRtfDecoded = async (content: string): Promise<string | null> => {
    const parts = content.includes('e1xydG') && !isRtf(textIn(content).trim()) ? textIn(content).split(encodedRtf) : [];
    if (parts.length < 2) return null;
    const texts: string[] = [];
    for (const [at, part] of parts.entries())
      texts.push((at % 2 === 1 ? await textOf(part, '') : null) ?? escapeUTF8(part));
    return texts.join('');
  };
  const pieces: string[] = [];
  // The header of a CDA document is not part of its text.
  const start = isCda ? xml.search(/<(?:[\w-]+:)?(?:structured|nonXML)Body[\s>]/) : 0;
  let copied = 0;
  for (const { 0: whole, 1: tag = '', 2: content = '', index } of xml.matchAll(tagAndContent)) {
    if (index < start || !mayHoldDocument.test(dialect === 'xml' ? whole : content)) continue;
    if (/^<[?!]\w/.test(tag) || (isCda && (declaredInCda.test(tag) || content.includes('{\\rtf')))) continue;
    const texts: string[] = [];
    for (const [, , value = ''] of dialect === 'xml' ? tag.matchAll(longAttribute) : []) {
      const text = await textOf(value, '');
      if (text !== null) texts.push(text);
    }
    const text = (await withRtfDecoded(content)) ?? (await textOf(content, tag));
    if (text === null && texts.length === 0) continue;
    pieces.push(xml.slice(copied, index), tag, [...texts, text ?? content].join(''));
    copied = index + whole.length;
  }
  return { text: pieces.join('') + xml.slice(copied), remarks };
}
