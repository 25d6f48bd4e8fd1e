// The XML parts of a letter that is a zip archive, within one bound for all that the letter unpacks to.

import { invalid } from '../source-failure.ts';
import { XmlReader } from '../xml.ts';
import type { XmlHandler } from '../xml.ts';
import type { ZipPackage } from '../zip-package.ts';

export type Attributes = Parameters<XmlHandler['open']>[1];

/** By its name without the prefix, which is the writer's choice. */
export function attribute(attributes: Attributes, name: string): string | undefined {
  const all = attributes();
  for (const key in all)
    if (key.endsWith(name) && (key.length === name.length || key[key.length - name.length - 1] === ':'))
      return all[key];
  return undefined;
}

/** Bytes that a letter, with the letters within it, may still unpack to. */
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

  /** Nothing is told of a part that is not there. Throws Failure `data-invalid`. */
  async read(part: string, handler: XmlHandler): Promise<void> {
    if (this.#spend(part) === 0) return;
    const reader = new XmlReader(this.#file.name, handler);
    for await (const chunk of this.#file.text(part)) reader.write(chunk);
    reader.end();
  }

  /** Empty when it is not there. */
  bytes(part: string): Buffer {
    return this.#spend(part) === 0 ? Buffer.alloc(0) : this.#file.bytes(part);
  }

  #spend(part: string): number {
    const size = this.#file.sizeOf(part);
    this.#allowance.bytes -= size;
    if (this.#allowance.bytes < 0)
      throw invalid(`${this.#file.name} unpacks to more than a letter holds. It was closed.`);
    return size;
  }
}

/** Tells `open` of the tags in an element that was cut out of a part. */
export function readElement(name: string, xml: string, open: XmlHandler['open']): void {
  const reader = new XmlReader(name, { open, close: () => {}, text: () => {} });
  reader.write(xml);
  reader.end();
}

/**
 * Finds elements of a part by an attribute, without parsing the others: the styles of a letter are often fifty times as long
 * as its text, and it uses three of them. Elements of that name must not hold each other.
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
