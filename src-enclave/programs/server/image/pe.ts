// Reads and appends the sections of EFI programs (Microsoft, "PE Format"), and computes the hash that firmware measures ("Windows
// Authenticode Portable Executable Signature Format", Calculating the PE Image Hash).

import { createHash } from 'node:crypto';

const sectionHeaderBytes = 40;
/** Offsets in the optional header of PE32+. */
const field = {
  sectionAlignment: 32,
  fileAlignment: 36,
  imageSize: 56,
  headersSize: 60,
  checksum: 64,
  signatures: 144,
};
/** The section flags for readable, initialised data. */
const readOnlyData = 0x40000040;

type Section = { readonly name: string; readonly size: number; readonly start: number; readonly end: number };
type Layout = { readonly optional: number; readonly table: number; readonly sections: readonly Section[] };

/** @throws RangeError if the file is not a 64-bit EFI program or is truncated. */
function layoutOf(program: Buffer): Layout {
  const header = program.readUInt32LE(0x3c);
  const optional = header + 24;
  if (program.readUInt32LE(header) !== 0x4550 || program.readUInt16LE(optional) !== 0x20b)
    throw new RangeError('the file is not a 64-bit EFI program');
  const table = optional + program.readUInt16LE(header + 20);
  const sections = Array.from({ length: program.readUInt16LE(header + 6) }, (_, index) => {
    const at = table + index * sectionHeaderBytes;
    const start = program.readUInt32LE(at + 20);
    const end = start + program.readUInt32LE(at + 16);
    if (end > program.length) throw new RangeError('a section extends past the end of the file');
    const name = program.toString('latin1', at, at + 8).replaceAll('\0', '');
    return { name, size: program.readUInt32LE(at + 8), start, end };
  });
  return { optional, table, sections };
}

/**
 * Returns a section's content.
 * @throws RangeError unless exactly one section has that name.
 */
export function sectionOf(program: Buffer, name: string): Buffer {
  const [found, another] = layoutOf(program).sections.filter((section) => section.name === name);
  if (found === undefined || another !== undefined) throw new RangeError(`expected exactly one section named ${name}`);
  return program.subarray(found.start, Math.min(found.end, found.start + found.size));
}

/**
 * Returns the SHA-256 hash of the program without its checksum and signatures, so that signing does not change it.
 * @throws RangeError.
 */
export function authenticodeHash(program: Buffer): Buffer {
  const { optional, sections } = layoutOf(program);
  const [checksum, signatures] = [optional + field.checksum, optional + field.signatures];
  const parts = [
    program.subarray(0, checksum),
    program.subarray(checksum + 4, signatures),
    program.subarray(signatures + 8, program.readUInt32LE(optional + field.headersSize)),
    ...sections.toSorted((a, b) => a.start - b.start).map(({ start, end }) => program.subarray(start, end)),
  ];
  const covered = parts.reduce((sum, { length }) => sum + length, 4 + 8);
  const end = program.length - program.readUInt32LE(signatures + 4);
  if (end < covered) throw new RangeError('the signatures overlap the sections');
  parts.push(program.subarray(covered, end));
  return parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest();
}

export const roundUp = (value: number, step: number): number => Math.ceil(value / step) * step;

/**
 * Appends sections to a program. Symbols and signatures after the last section are dropped.
 * @throws RangeError if the headers have no room for another section.
 */
export function withSections(program: Buffer, added: Readonly<Record<string, Buffer>>): Buffer {
  const { optional, table, sections } = layoutOf(program);
  const read = (name: keyof typeof field): number => program.readUInt32LE(optional + field[name]);
  const head = Buffer.from(program.subarray(0, Math.max(...sections.map(({ end }) => end))));
  const parts = [head];
  let [count, start, address] = [sections.length, head.length, read('imageSize')];
  for (const [name, content] of Object.entries(added)) {
    const at = table + count++ * sectionHeaderBytes;
    if (at + sectionHeaderBytes > read('headersSize'))
      throw new RangeError('the header has no room for another section');
    const padded = Buffer.concat([content], roundUp(content.length, read('fileAlignment')));
    address = roundUp(address, 4096);
    head.fill(0, at, at + sectionHeaderBytes).write(name, at, 'latin1');
    for (const [index, value] of [content.length, address, padded.length, start].entries())
      head.writeUInt32LE(value, at + 8 + 4 * index);
    head.writeUInt32LE(readOnlyData, at + 36);
    parts.push(padded);
    start += padded.length;
    address += padded.length;
  }
  head.writeUInt16LE(count, optional - 18);
  head.writeUInt32LE(roundUp(address, read('sectionAlignment')), optional + field.imageSize);
  // Clear the references to the symbol table and the signatures, and the checksum.
  head.fill(0, optional - 12, optional - 4);
  head.writeUInt32LE(0, optional + field.checksum);
  head.writeBigUInt64LE(0n, optional + field.signatures);
  return Buffer.concat(parts);
}
