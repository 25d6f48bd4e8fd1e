import { createHash, randomBytes } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  createSealed,
  fileKeyOfFile,
  readSealed,
  readSealedWithFileKey,
} from '../../../src-enclave/security/storage/sealed-stream.ts';

const key = Buffer.alloc(32, 7);
let folder = '';
let count = 0;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-sealed-'));
});
afterAll(async () => rm(folder, { recursive: true, force: true }));

async function seal(pieces: readonly Uint8Array[]): Promise<{ path: string; sha256: string; bytes: number }> {
  const path = join(folder, `file-${count++}`);
  const writer = await createSealed(path, key);
  for (const piece of pieces) await writer.write(piece);
  return { path, ...(await writer.finish()) };
}

async function readAll(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  for await (const piece of stream) pieces.push(piece);
  return Buffer.concat(pieces);
}

const refused = { name: 'Failure', code: 'dataset-damaged' };

describe('an encrypted file', () => {
  it('returns what was written, however the writes were split', async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(fc.integer({ min: 0, max: 140_000 }), { maxLength: 5 }), async (sizes) => {
        const pieces = sizes.map((size) => randomBytes(size));
        const whole = Buffer.concat(pieces);
        const { path, sha256, bytes } = await seal(pieces);
        expect(bytes).toBe(whole.length);
        expect(sha256).toBe(createHash('sha256').update(whole).digest('hex'));
        expect((await readAll(readSealed(path, key))).equals(whole)).toBe(true);
      }),
      { numRuns: 30, seed: 1 },
    );
  });

  it.each([0, 1, 65_535, 65_536, 65_537, 131_072])('round-trips %i bytes at a chunk boundary', async (size) => {
    const whole = randomBytes(size);
    const { path } = await seal([whole]);
    expect((await readAll(readSealed(path, key))).equals(whole)).toBe(true);
  });

  it('refuses every flipped bit of a small file', async () => {
    const { path } = await seal([Buffer.from('CANARY-TEXT of a patient')]);
    const bytes = await readFile(path);
    expect(bytes.includes('CANARY')).toBe(false);
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const changed = Buffer.from(bytes);
      changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      await writeFile(path, changed);
      await expect(readAll(readSealed(path, key)), `bit ${bit}`).rejects.toMatchObject(refused);
    }
  });

  it('refuses a file that is truncated at any chunk boundary, or has trailing bytes', async () => {
    const { path } = await seal([randomBytes(3 * 65_536)]);
    const bytes = await readFile(path);
    for (const end of [0, 20, 40, 40 + 65_552, 40 + 2 * 65_552, bytes.length - 1]) {
      await writeFile(path, bytes.subarray(0, end));
      await expect(readAll(readSealed(path, key)), `at ${end}`).rejects.toMatchObject(refused);
    }
    await writeFile(path, Buffer.concat([bytes, randomBytes(65_552)]));
    await expect(readAll(readSealed(path, key))).rejects.toMatchObject(refused);
  });

  it('refuses chunks in another order and chunks of another file', async () => {
    const first = await seal([randomBytes(3 * 65_536)]);
    const second = await seal([randomBytes(3 * 65_536)]);
    const bytes = await readFile(first.path);
    const chunk = (from: Buffer, index: number): Buffer =>
      from.subarray(40 + index * 65_552, 40 + (index + 1) * 65_552);
    const swapped = Buffer.concat([bytes.subarray(0, 40), chunk(bytes, 1), chunk(bytes, 0), chunk(bytes, 2)]);
    await writeFile(first.path, swapped);
    await expect(readAll(readSealed(first.path, key))).rejects.toMatchObject(refused);
    const foreign = Buffer.concat([
      bytes.subarray(0, 40),
      chunk(bytes, 0),
      chunk(await readFile(second.path), 1),
      chunk(bytes, 2),
    ]);
    await writeFile(first.path, foreign);
    await expect(readAll(readSealed(first.path, key))).rejects.toMatchObject(refused);
  });

  it('refuses a wrong key without returning any plaintext', async () => {
    const { path } = await seal([randomBytes(100)]);
    const seen: Uint8Array[] = [];
    const reading = (async () => {
      for await (const piece of readSealed(path, Buffer.alloc(32, 8))) seen.push(piece);
    })();
    await expect(reading).rejects.toMatchObject(refused);
    expect(seen).toEqual([]);
  });

  it('can be read with its per-file key, which opens no other file', async () => {
    const first = await seal([Buffer.from('one')]);
    const second = await seal([Buffer.from('two')]);
    const fileKey = await fileKeyOfFile(first.path, key);
    expect((await readAll(readSealedWithFileKey(first.path, fileKey))).toString()).toBe('one');
    await expect(readAll(readSealedWithFileKey(second.path, fileKey))).rejects.toMatchObject(refused);
  });

  it('reports a missing file', async () => {
    await expect(readAll(readSealed(join(folder, 'none'), key))).rejects.toMatchObject({ code: 'dataset-missing' });
  });
});
