// Small stand-ins for what an image is made of, laid out by the formats' own documents.

import { guid } from '../../src-enclave/programs/server/image/snp-digest.ts';
import { makeImage, type ImageParts } from '../../src-enclave/programs/server/image/unified-image.ts';

/** An EFI program whose one section holds `text`, with `trailing` bytes behind it. */
export function efiProgram(text: string, trailing = ''): Buffer {
  const program = Buffer.alloc(0x600);
  program.write('MZ');
  program.writeUInt32LE(0x80, 0x3c);
  program.write('PE\0\0d\u0086\u0001', 0x80, 'latin1');
  program.writeUInt16LE(240, 0x94);
  const optional = { 0: 0x20b, 32: 0x200, 36: 0x200, 56: 0x1200, 60: 0x400, 64: 0xbeef, 68: 10, 108: 16 };
  for (const [at, value] of Object.entries(optional)) program.writeUInt32LE(value, 0x98 + Number(at));
  program.write('.sdmagic', 0x188);
  for (const [index, value] of [text.length, 0x1000, 0x200, 0x400].entries())
    program.writeUInt32LE(value, 0x190 + 4 * index);
  program.write(text, 0x400);
  return Buffer.concat([program, Buffer.from(trailing)]);
}

export const madeUpParts: ImageParts = {
  release: { version: '0.1.0', digest: 'ab'.repeat(32) },
  kernel: efiProgram('a kernel', 'its tail'),
  commandLine: 'quiet',
  initrd: Buffer.from('an initrd'),
};

export const madeUpImage = (parts: Partial<ImageParts> = {}, stub = 252): Buffer =>
  makeImage(efiProgram(`#### LoaderInfo: systemd-stub ${stub}.1 ####`), { ...madeUpParts, ...parts });

/** Two pages that end with OVMF's table, and name a section of each type. */
export function madeUpFirmware(checksKernel = true): Buffer {
  const words = (...values: readonly number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer);
  const entry = (name: string, data: Buffer): Buffer =>
    Buffer.concat([data, Buffer.of(data.length + 18, 0), guid(name)]);
  const types = [1, 2, 3, 4, ...(checksKernel ? [0x10] : [])];
  const sections = types.flatMap((type) => [0x800000 + type * 0x10000, type === 1 ? 0x3000 : 0x1000, type]);
  const table = entry(
    '96b582de-1fb2-45f7-baea-a366c55a082d',
    Buffer.concat([
      entry('dc886566-984a-4798-a75e-5585a7bf67cc', words(4096)),
      entry('7255371f-3a3b-4b04-927b-1da6efa8d454', words(checksKernel ? 0x900c00 : 0, 0x400)),
      entry('00f771de-1a7e-4fcb-890e-68c77e2fb44e', words(0x80b004)),
    ]),
  );
  const firmware = Buffer.alloc(8192, 7);
  firmware.set(
    Buffer.concat([Buffer.from('ASEV'), words(16 + 4 * sections.length, 1, types.length, ...sections)]),
    4096,
  );
  firmware.set(table, firmware.length - 32 - table.length);
  return firmware;
}
