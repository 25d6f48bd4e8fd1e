import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { jsonLinesOf } from '../../../src-enclave/common/base/json.ts';

async function valuesIn(bytes: Uint8Array, pieceBytes: number): Promise<readonly unknown[]> {
  const pieces = Array.from({ length: Math.ceil(bytes.length / pieceBytes) }, (_, piece) =>
    bytes.subarray(piece * pieceBytes, (piece + 1) * pieceBytes),
  );
  const values: unknown[] = [];
  for await (const lines of jsonLinesOf(Readable.from(pieces))) values.push(...lines);
  return values;
}

it.each([1, 2, 7, 1000])('reads JSON lines from pieces of %i bytes, which may cut a character', async (pieceBytes) => {
  const values = [{ text: 'Größe\n发热 😀\u2028' }, 7, ['\uFEFF']];
  const text = values.map((value) => JSON.stringify(value)).join('\n');
  for (const end of ['', '\n']) expect(await valuesIn(Buffer.from(text + end), pieceBytes)).toEqual(values);
});

it('refuses bytes that are no UTF-8, also at the very end', async () => {
  await expect(valuesIn(Buffer.from([0x22, 0xff, 0x22, 0x0a]), 2)).rejects.toThrow(TypeError);
  await expect(valuesIn(Buffer.from([0x31, 0x0a, 0xc3]), 2)).rejects.toThrow(TypeError);
});
