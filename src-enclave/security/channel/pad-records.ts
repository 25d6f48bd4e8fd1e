// Adds one-time pad encryption inside the AES-GCM records; either layer alone protects the data. The payload is XORed with bytes of the pad
// book and authenticated with Poly1305 (RFC 8439, section 2.5) under 32 further pad bytes. Only a record that the outer layer has
// authenticated may consume pad bytes, and a wrong tag discards its bytes and closes the session.
// These are the paper's one-time pads between a hospital and the server (docs/architecture.md#the-paper). Next, pad-book.ts supplies them.

import { poly1305 } from '@noble/ciphers/_poly1305.js';
import { timingSafeEqual } from 'node:crypto';
import { ChannelError, expectPeer } from './errors.ts';
import type { OpenPad } from './pad-book.ts';
import type { RecordReader, RecordWriter } from './records.ts';

const offsetBytes = 8;
const lengthBytes = 4;
const keyBytes = 32;
const tagBytes = 16;
const headerBytes = offsetBytes + lengthBytes;
export const padOverheadBytes = headerBytes + tagBytes;

function headerOf(at: number, length: number): Buffer {
  const header = Buffer.alloc(headerBytes);
  header.writeBigUInt64BE(BigInt(at), 0);
  header.writeUInt32BE(length, offsetBytes);
  return header;
}

/** @param pad Must start at a multiple of four bytes in its buffer, because four bytes are XORed at a time. */
function xor(bytes: Uint8Array, pad: Uint8Array): Buffer {
  const result = Buffer.from(new Uint8Array(bytes).buffer);
  const words = bytes.length >> 2;
  const last = words * 4;
  const left = new Int32Array(result.buffer, 0, words);
  const right = new Int32Array(pad.buffer, pad.byteOffset, words);
  for (let index = 0; index < words; index++) left[index] = (left[index] ?? 0) ^ (right[index] ?? 0);
  for (let index = last; index < bytes.length; index++) result[index] = (bytes[index] ?? 0) ^ (pad[index] ?? 0);
  return result;
}

const tagOf = (header: Uint8Array, ciphertext: Uint8Array, key: Uint8Array): Uint8Array =>
  poly1305.create(key).update(header).update(ciphertext).digest();

export class PadWriter {
  readonly #book: OpenPad;
  readonly #writer: Pick<RecordWriter, 'seal'>;

  constructor(book: OpenPad, writer: Pick<RecordWriter, 'seal'>) {
    this.#book = book;
    this.#writer = writer;
  }

  /** @throws ChannelError pad-empty, pad-not-granted. In both cases no pad bytes were used. */
  async seal(payload: Uint8Array): Promise<Uint8Array> {
    const at = await this.#book.marks.reserve(keyBytes + payload.length);
    const pad = await this.#book.take('send', at, keyBytes + payload.length);
    const header = headerOf(at, payload.length);
    const ciphertext = xor(payload, pad.subarray(keyBytes));
    const tag = tagOf(header, ciphertext, pad.subarray(0, keyBytes));
    pad.fill(0);
    return this.#writer.seal(Buffer.concat([header, ciphertext, tag]));
  }
}

export class PadReader {
  readonly #book: OpenPad;
  readonly #reader: Pick<RecordReader, 'open'>;
  #isClosed = false;

  constructor(book: OpenPad, reader: Pick<RecordReader, 'open'>) {
    this.#book = book;
    this.#reader = reader;
  }

  /** @throws ChannelError. After an error, every further record is rejected. */
  async open(record: Uint8Array): Promise<Uint8Array> {
    expectPeer(!this.#isClosed, 'session-closed');
    try {
      return await this.#open(this.#reader.open(record));
    } catch (error) {
      this.#isClosed = true;
      throw error;
    }
  }

  async #open(inner: Uint8Array): Promise<Uint8Array> {
    expectPeer(inner.length >= padOverheadBytes, 'record-malformed');
    const header = Buffer.from(inner.subarray(0, headerBytes));
    const at = Number(header.readBigUInt64BE(0));
    const length = header.readUInt32BE(offsetBytes);
    expectPeer(inner.length === padOverheadBytes + length, 'record-malformed');
    this.#book.marks.accept(at, keyBytes + length);
    await this.#book.eraseSkipped(at);
    const pad = await this.#book.take('receive', at, keyBytes + length);
    const ciphertext = inner.subarray(headerBytes, headerBytes + length);
    const tag = tagOf(header, ciphertext, pad.subarray(0, keyBytes));
    if (!timingSafeEqual(tag, inner.subarray(headerBytes + length))) throw new ChannelError('pad-forged');
    const payload = xor(ciphertext, pad.subarray(keyBytes));
    pad.fill(0);
    return payload;
  }
}
