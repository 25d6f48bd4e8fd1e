// Reads the XML parts of a zipped document, with one limit on the total size that the document decompresses to.

import { invalid } from '../source-failure.ts';
import { XmlReader } from '../xml.ts';
import type { XmlHandler } from '../xml.ts';
import type { ZipPackage } from '../zip-package.ts';

export type Attributes = Parameters<XmlHandler['open']>[1];

/** Returns an attribute by its local name. The namespace prefix is ignored, because each producer chooses its own. */
export function attribute(attributes: Attributes, name: string): string | undefined {
  const all = attributes();
  for (const key in all)
    if (key.endsWith(name) && (key.length === name.length || key[key.length - name.length - 1] === ':'))
      return all[key];
  return undefined;
}

/** The number of bytes that a document and its embedded documents may still decompress to. */
export type Allowance = { bytes: number };

export class XmlParts {
  readonly #file: ZipPackage;
  readonly #allowance: Allowance;
  readonly names: readonly string[];

  constructor(file: ZipPackage, allowance: Allowance) {
    this.#file = file;
    this.#allowance = allowance;
    this.names = file.parts;
  }

  /**
   * Streams a part to `handler`. Does nothing if the part is missing.
   * @throws Failure data-invalid.
   */
  async read(part: string, handler: XmlHandler): Promise<void> {
    if (this.#spend(part) === 0) return;
    const reader = new XmlReader(this.#file.name, handler);
    for await (const chunk of this.#file.text(part)) reader.write(chunk);
    reader.end();
  }

  /** Returns a part's bytes, or an empty buffer if it is missing. */
  bytes(part: string): Buffer {
    return this.#spend(part) === 0 ? Buffer.alloc(0) : this.#file.bytes(part);
  }

  #spend(part: string): number {
    const size = this.#file.sizeOf(part);
    this.#allowance.bytes -= size;
    if (this.#allowance.bytes < 0) throw invalid('documentTooLarge', { name: this.#file.name });
    return size;
  }
}

/** Calls `open` for each tag in an XML fragment that was cut out of a part. */
export function readElement(name: string, xml: string, open: XmlHandler['open']): void {
  const reader = new XmlReader(name, { open, close: () => {}, text: () => {} });
  reader.write(xml);
  reader.end();
}

/**
 * Returns a lookup of a part's elements by an attribute, without parsing the other elements. A document's styles are often fifty times as
 * long as its text, although it uses only a few of them. Elements of this name must not be nested.
 */
export function elementsBy(xml: string, element: string, key: string): (value: string) => string {
  let places: Map<string, readonly [start: number, end: number]> | null = null;
  const index = (): Map<string, readonly [number, number]> => {
    const found = new Map<string, readonly [number, number]>();
    const tags = new RegExp(`<((?:\\w+:)?${element})\\s[^<>]*?\\b${key}=["']([^"'<>]*)["'][^<>]*>`, 'g');
    for (let tag = tags.exec(xml); tag !== null; tag = tags.exec(xml)) {
      const end = tag[0].endsWith('/>') ? tags.lastIndex - 1 : xml.indexOf(`</${tag[1]}>`, tags.lastIndex);
      if (end === -1) break;
      tags.lastIndex = xml.indexOf('>', end) + 1;
      found.set(tag[2] ?? '', [tag.index, tags.lastIndex]);
    }
    return found;
  };
  return (value) => xml.slice(...((places ??= index()).get(value) ?? [0, 0]));
}
