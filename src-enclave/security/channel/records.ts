// Encrypts a session's records with AES-256-GCM, under a separate key for each record that is derived from its direction, epoch and
// sequence number. The cleartext header contains only those three values, and lengths are padded and authenticated. Each record is accepted
// once, in order and in its own direction; anything else closes the session.

import { createCipheriv, createDecipheriv } from 'node:crypto';
import { ChannelError, expectPeer } from './errors.ts';
import { otherRole, recordKey, type Role } from './key-schedule.ts';

const mebibyte = 1 << 20;
const block = 1 << 16;
const minPaddedBytes = 64;

/**
 * Rounds a record's length up to at least 64 bytes, to limit what it reveals. Up to one mebibyte this is Padmé, which adds at most 12%
 * (Nikitin et al., "Reducing Metadata Leakage from Encrypted Files and Communication with PURBs", 2019, section 4). Above that, lengths are
 * multiples of 64 KiB.
 */
export function paddedLength(length: number): number {
  if (length > mebibyte) return Math.ceil(length / block) * block;
  const least = Math.max(minPaddedBytes, length);
  const exponent = Math.floor(Math.log2(least));
  const kept = Math.floor(Math.log2(exponent)) + 1;
  const step = 2 ** Math.max(0, exponent - kept);
  return Math.ceil(least / step) * step;
}

/** The header holds the direction (1 byte), epoch (4) and sequence number (8). */
const headerBytes = 13;
const tagBytes = 16;
const lengthBytes = 4;
const maxPayloadBytes = 1 << 26;
/** The chunk size for large payloads. Each chunk fills a record of one mebibyte without padding. */
export const chunkPayloadBytes = (1 << 20) - lengthBytes;
/** The maximum size of a message on the wire: a record of one mebibyte plus overhead. Evidence is smaller. */
export const maxWireBytes = (1 << 20) + (1 << 17);
export const recordOverheadBytes = headerBytes + lengthBytes + tagBytes;
/** A constant nonce is safe because each key is used only once. */
const nonce = new Uint8Array(12);

/** Zeros for padding, which is at most 64 KiB above one mebibyte and at most an eighth of the length below it. */
const zeros = Buffer.alloc(1 << 17);

const directionOf = (role: Role): number => (role === 'client' ? 1 : 2);

function headerOf(sender: Role, epoch: number, sequence: bigint): Buffer {
  const header = Buffer.alloc(headerBytes);
  header[0] = directionOf(sender);
  header.writeUInt32BE(epoch, 1);
  header.writeBigUInt64BE(sequence, 5);
  return header;
}

/** Builds the associated data that the tag covers: the header and the length of the ciphertext. */
function authenticated(header: Uint8Array, ciphertextBytes: number): Buffer {
  const length = Buffer.alloc(lengthBytes);
  length.writeUInt32BE(ciphertextBytes);
  return Buffer.concat([header, length]);
}

export class RecordWriter {
  readonly #role: Role;
  readonly #base: Uint8Array;
  readonly #epoch: number;
  #sequence = 0n;

  constructor(role: Role, base: Uint8Array, epoch = 0) {
    this.#role = role;
    this.#base = base;
    this.#epoch = epoch;
  }

  /**
   * Encrypts the payload as the next record.
   * @throws RangeError if the payload is too large.
   */
  seal(payload: Uint8Array): Uint8Array {
    if (payload.length > maxPayloadBytes)
      throw new RangeError(`a record’s payload must not exceed ${maxPayloadBytes} bytes`);
    const header = headerOf(this.#role, this.#epoch, this.#sequence);
    const key = recordKey(this.#base, this.#epoch, this.#sequence);
    this.#sequence += 1n;
    const inner = paddedLength(payload.length + lengthBytes);
    const record = Buffer.allocUnsafe(headerBytes + inner + tagBytes);
    header.copy(record);
    const cipher = createCipheriv('aes-256-gcm', key, nonce);
    cipher.setAAD(authenticated(header, inner));
    const length = Buffer.alloc(lengthBytes);
    length.writeUInt32BE(payload.length);
    let at = headerBytes;
    for (const part of [length, payload, zeros.subarray(0, inner - lengthBytes - payload.length)])
      at += cipher.update(part).copy(record, at);
    cipher.final();
    cipher.getAuthTag().copy(record, at);
    return record;
  }
}

export class RecordReader {
  readonly #peer: Role;
  readonly #base: Uint8Array;
  readonly #epoch: number;
  #sequence = 0n;
  #isClosed = false;

  /** @param role The role of this side, which reads the other side's records. */
  constructor(role: Role, base: Uint8Array, epoch = 0) {
    this.#peer = otherRole(role);
    this.#base = base;
    this.#epoch = epoch;
  }

  /**
   * Decrypts the next record. No plaintext is returned until the tag has been verified.
   * @throws ChannelError. After an error, every further record is rejected.
   */
  open(record: Uint8Array): Uint8Array {
    expectPeer(!this.#isClosed, 'session-closed');
    try {
      return this.#open(record);
    } catch (error) {
      this.#isClosed = true;
      throw error;
    }
  }

  #open(record: Uint8Array): Uint8Array {
    expectPeer(record.length >= recordOverheadBytes, 'record-malformed');
    const inner = record.length - headerBytes - tagBytes;
    expectPeer(inner <= paddedLength(maxPayloadBytes + lengthBytes), 'record-too-large');
    const header = Buffer.from(record.buffer, record.byteOffset, headerBytes);
    expectPeer(header[0] !== directionOf(otherRole(this.#peer)), 'record-reflected');
    expectPeer(header[0] === directionOf(this.#peer) && header.readUInt32BE(1) === this.#epoch, 'record-malformed');
    const sequence = header.readBigUInt64BE(5);
    expectPeer(sequence >= this.#sequence, 'record-replayed');
    expectPeer(sequence === this.#sequence, 'record-missing');
    const decipher = createDecipheriv('aes-256-gcm', recordKey(this.#base, this.#epoch, sequence), nonce);
    decipher.setAAD(authenticated(header, inner));
    decipher.setAuthTag(record.subarray(headerBytes + inner));
    const plain = decipher.update(record.subarray(headerBytes, headerBytes + inner));
    try {
      decipher.final();
    } catch (error) {
      throw new ChannelError('record-forged', { cause: error });
    }
    this.#sequence += 1n;
    const length = plain.readUInt32BE(0);
    const isPadded =
      length <= maxPayloadBytes &&
      paddedLength(length + lengthBytes) === inner &&
      plain.subarray(lengthBytes + length).equals(zeros.subarray(0, inner - lengthBytes - length));
    expectPeer(isPadded, 'record-malformed');
    return plain.subarray(lengthBytes, lengthBytes + length);
  }
}
