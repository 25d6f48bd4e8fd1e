// Extracts the text of a Word (ECMA-376) or OpenDocument (ISO/IEC 26300) file from the parts of its archive. Fields keep the value that
// they last showed. No macros run and no linked content is fetched.

import { posix } from 'node:path';

import { damagedDocument } from '../xml.ts';
import { ZipPackage } from '../zip-package.ts';
import { OdtStyles } from './odt-styles.ts';
import { OdtText } from './odt-text.ts';
import { Page } from './page.ts';
import type { ExtractedText } from './page.ts';
import { WordStyles } from './word-styles.ts';
import { WordText } from './word-text.ts';
import { XmlParts, attribute } from './xml-parts.ts';
import type { Allowance } from './xml-parts.ts';

/** Reads an embedded document, given its part name and bytes. Returns null if it cannot be read. */
type ReadInserted = (part: string, bytes: Buffer) => Promise<ExtractedText | null>;

/**
 * Extracts the text from the bytes of a .docx or .odt file.
 * @throws Failure data-invalid.
 */
export async function textOfOffice(
  name: string,
  bytes: Buffer,
  allowance: Allowance,
  readInserted: ReadInserted,
): Promise<ExtractedText> {
  const file = await ZipPackage.open(name, bytes);
  try {
    const parts = new XmlParts(file, allowance);
    const page = new Page();
    const word = parts.names.find((part) => /^word\/document\d*\.xml$/.test(part));
    if (word !== undefined) await readWord(name, word, parts, page, readInserted);
    else if (parts.names.includes('content.xml')) {
      const styles = new OdtStyles(name, parts.bytes('styles.xml').toString());
      if (styles.hasPageHeads) page.remarks.add('page-heads');
      await parts.read('content.xml', new OdtText(page, styles));
    } else throw damagedDocument(name);
    return page.shown();
  } finally {
    file.close();
  }
}

async function readWord(
  name: string,
  body: string,
  parts: XmlParts,
  page: Page,
  readInserted: ReadInserted,
): Promise<void> {
  const xmlOf = (part: string): string => parts.bytes(part).toString();
  const styles = new WordStyles(name, xmlOf('word/styles.xml'), xmlOf('word/numbering.xml'));
  const others = new Map<string, ExtractedText>();
  for (const notes of ['word/footnotes.xml', 'word/endnotes.xml'])
    await parts.read(notes, new WordText(new Page(), styles, others));
  for (const [id, part] of await insertedParts(body, parts)) {
    const bytes = parts.bytes(part);
    const shown = bytes.length === 0 ? null : await readInserted(part, bytes);
    if (shown !== null) others.set(`altChunk ${id}`, shown);
  }
  await parts.read(body, new WordText(page, styles, others));
  for (const part of parts.names)
    if (!page.remarks.has('page-heads') && /^word\/(?:header|footer)\d*\.xml$/.test(part))
      if (/:t[\s>]/.test(xmlOf(part))) page.remarks.add('page-heads');
}

/**
 * Returns the embedded parts (`altChunk`, 17.17.2.1) by relationship ID. Report generators insert their HTML or RTF into a letterhead this
 * way, and Word converts it on opening.
 */
async function insertedParts(body: string, parts: XmlParts): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  await parts.read(`word/_rels/${posix.basename(body)}.rels`, {
    open: (_, attributes) => {
      if (!/\/afchunk$/i.test(attribute(attributes, 'Type') ?? '')) return;
      const target = posix.resolve('/word', attribute(attributes, 'Target') ?? '');
      found.set(attribute(attributes, 'Id') ?? '', target.slice(1));
    },
    close: () => {},
    text: () => {},
  });
  return found;
}
