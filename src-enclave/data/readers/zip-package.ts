// Reads the parts of an office file, which is a zip archive. The declared sizes are checked before anything is decompressed, so that a zip
// bomb is refused at once.

import type { Readable } from 'node:stream';
import { inflateRawSync } from 'node:zlib';
import * as yauzl from 'yauzl';

import { Failure } from '../../common/base/failure.ts';
import { gzipFreeBytes, maximumFileBytes, maximumGzipRatio } from './limits.ts';
import { invalid } from './source-failure.ts';
import { damagedDocument } from './xml.ts';

const maximumParts = 20_000;
/** A part up to this size is decompressed in one call, which is much faster than a stream. */
const smallPartBytes = 1_000_000;

export class ZipPackage {
  readonly name: string;
  readonly #zip: yauzl.ZipFile;
  readonly #source: string | Buffer;
  readonly #entries: ReadonlyMap<string, yauzl.Entry>;
  /** The open streams. The archive stays open as long as any of them does. */
  readonly #streams = new Set<Readable>();

  private constructor(
    name: string,
    source: string | Buffer,
    zip: yauzl.ZipFile,
    entries: ReadonlyMap<string, yauzl.Entry>,
  ) {
    this.name = name;
    this.#source = source;
    this.#zip = zip;
    this.#entries = entries;
  }

  /**
   * Opens an archive from a path, or from the bytes of a small file. The caller must close it.
   * @throws Failure data-invalid.
   */
  static async open(name: string, source: string | Buffer): Promise<ZipPackage> {
    const options = { autoClose: false };
    const zip = await (
      typeof source === 'string' ? yauzl.openPromise(source, options) : yauzl.fromBufferPromise(source, options)
    ).catch(() => {
      throw damagedDocument(name);
    });
    try {
      if (zip.entryCount > maximumParts) throw bomb(name);
      const entries = new Map<string, yauzl.Entry>();
      for await (const entry of zip.eachEntry()) {
        const { fileName, uncompressedSize: unpacked, compressedSize: packed } = entry;
        if (unpacked > maximumFileBytes || (unpacked > gzipFreeBytes && unpacked > packed * maximumGzipRatio))
          throw bomb(name);
        if (entry.isEncrypted()) throw invalid('passwordProtected', { name });
        entries.set(fileName, entry);
      }
      return new ZipPackage(name, source, zip, entries);
    } catch (error) {
      zip.close();
      throw error instanceof Failure ? error : damagedDocument(name);
    }
  }

  close(): void {
    for (const stream of this.#streams) stream.destroy();
    this.#zip.close();
  }

  get parts(): readonly string[] {
    return [...this.#entries.keys()];
  }

  sizeOf(part: string): number {
    return this.#entries.get(part)?.uncompressedSize ?? 0;
  }

  /**
   * Yields a part's text in chunks, decoded as UTF-8, which is what office programs write.
   * @throws Failure data-invalid if the part is missing or damaged.
   */
  async *text(part: string): AsyncGenerator<string, void, undefined> {
    const entry = this.#entries.get(part);
    if (entry === undefined) throw damagedDocument(this.name);
    if (typeof this.#source !== 'string' && entry.uncompressedSize <= smallPartBytes)
      return yield this.bytes(part).toString();
    try {
      const stream = await this.#zip.openReadStreamPromise(entry);
      this.#streams.add(stream);
      stream.once('close', () => this.#streams.delete(stream));
      stream.setEncoding('utf8');
      for await (const piece of stream) yield String(piece);
    } catch (error) {
      throw error instanceof Failure ? error : damagedDocument(this.name);
    }
  }

  /**
   * Returns a part's bytes. It works only for an archive that was opened from bytes, and the caller must check the part's size first.
   * @throws Failure data-invalid.
   */
  bytes(part: string): Buffer {
    const entry = this.#entries.get(part);
    if (entry === undefined || typeof this.#source === 'string') throw damagedDocument(this.name);
    try {
      // The data follows the local file header: 30 bytes, the name and the extra field (APPNOTE.TXT, 4.3.7).
      const header = this.#source.subarray(entry.relativeOffsetOfLocalHeader);
      const start = 30 + header.readUInt16LE(26) + header.readUInt16LE(28);
      const packed = header.subarray(start, start + entry.compressedSize);
      const size = entry.uncompressedSize;
      const options = { maxOutputLength: size + 1, chunkSize: Math.max(64, size + 1) };
      const bytes = entry.compressionMethod === 0 ? packed : inflateRawSync(packed, options);
      if (bytes.length === size) return bytes;
    } catch {
      // The failure is thrown below, without the library's message.
    }
    throw damagedDocument(this.name);
  }

  /** Returns the whole text of a small part, or an empty string if it is missing. */
  async smallText(part: string): Promise<string> {
    if (!this.#entries.has(part)) return '';
    if (this.sizeOf(part) > gzipFreeBytes) throw bomb(this.name);
    const pieces: string[] = [];
    for await (const piece of this.text(part)) pieces.push(piece);
    return pieces.join('');
  }
}

const bomb = (name: string): Failure => invalid('zipTooLarge', { name });
