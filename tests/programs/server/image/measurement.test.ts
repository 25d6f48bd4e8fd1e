// What an image measures as. That real firmware agrees is shown by emulated-study.soak.test.ts.

import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { authenticodeHash } from '../../../../src-enclave/programs/server/image/pe.ts';
import { snpLaunchDigest } from '../../../../src-enclave/programs/server/image/snp-digest.ts';
import { readImage } from '../../../../src-enclave/programs/server/image/unified-image.ts';
import { efiProgram, madeUpFirmware, madeUpImage, madeUpParts } from '../../../support/made-up-image.ts';

describe('the registers of a TPM', () => {
  it('are computed from the image file, whose parts can also be extracted', () => {
    const image = readImage(madeUpImage(), 'image');
    expect(image).toMatchObject(madeUpParts);
    expect(image.pcrs[2]).toBe('3d458cfe55cc03ea1f443f1562beec8df51c75e14a9fcf9a7234a13f198e7969');
  });

  it('hash an EFI program without its checksum and its signatures', () => {
    const plain = efiProgram('text', 'its tail');
    const hashed = Buffer.concat([plain.subarray(0, 0xd8), plain.subarray(0xdc, 0x128), plain.subarray(0x130)]);
    const signed = Buffer.concat([plain, Buffer.from('a signature')]);
    signed.writeUInt32LE(plain.length, 0x128);
    signed.writeUInt32LE(signed.length - plain.length, 0x12c);
    for (const program of [plain, signed])
      expect(authenticodeHash(program)).toEqual(createHash('sha256').update(hashed).digest());
  });

  it('change if any other byte changes, unless the file is refused', () => {
    const file = madeUpImage();
    const { pcrs } = readImage(file, 'image');
    const unnoticed = [...file.keys()].filter((at) => {
      const changed = Buffer.from(file);
      changed.writeUInt8(file.readUInt8(at) ^ 1, at);
      try {
        return readImage(changed, 'image').pcrs[4] === pcrs[4];
      } catch (error) {
        if (error instanceof Error && error.name === 'Failure') return false;
        throw error;
      }
    });
    // The checksum, and where signatures would be.
    expect(unnoticed).toEqual([0xd8, 0xd9, 0xda, 0xdb, 0x128, 0x129, 0x12a, 0x12b]);
  });

  it.each([
    [Buffer.alloc(0), /not a Cloister image/],
    [efiProgram('another program'), /not a Cloister image/],
    [madeUpImage().subarray(0, -1), /truncated/],
    [madeUpImage({}, 257), /not from systemd 252/],
  ])('are not computed for an unsupported or truncated file (%#)', (file, sentence) => {
    expect(() => readImage(file, 'image')).toThrow(sentence);
  });
});

describe('the launch digest of SEV-SNP', () => {
  const machine = { firmware: madeUpFirmware(), vcpus: 1, vcpuType: 'EPYC-Genoa' };

  // sev-snp-measure 0.0.13 --mode snp, on the same made-up files.
  it.each([
    [1, 'EPYC-v4', '5f801dd32db40846353abf104ee6b7293a916e1a58a46f10773622961191af1c0aeea99ba01e0b8c96294059a8471401'],
    [
      2,
      'EPYC-Milan',
      '7645189d8729915d6877fbd6128be816fbbfaca3f2288c7add324ab2a31a96a8a10f61cfe1391ed50926583e776fade2',
    ],
    [
      4,
      'EPYC-Genoa',
      '6145395d70d63a75f8cf7026b1a126264a5e26af579eef352aa4133c0cc8882dd73b959978014fde488c77eb619ec938',
    ],
    [
      8,
      'EPYC-Turin',
      '0eb3d74ff77afab1081dfd4b69b8efcea14af87b186cc682ce646fc7654cdbddf950dd559141cc0a41f429ffb988b9b4',
    ],
  ])('is that of sev-snp-measure for %i %s', (vcpus, vcpuType, digest) => {
    expect(snpLaunchDigest(madeUpParts, { ...machine, vcpus, vcpuType })).toBe(digest);
  });

  it.each([
    [{ firmware: madeUpFirmware(false) }, /does not verify the kernel/],
    [{ firmware: Buffer.alloc(8192) }, /not OVMF firmware/],
    [{ firmware: Buffer.alloc(0) }, /not OVMF firmware/],
    [{ vcpuType: 'host' }, /must be one of/],
  ])('is refused for unsuitable firmware or an unknown vCPU type (%#)', (change, sentence) => {
    expect(() => snpLaunchDigest(madeUpParts, { ...machine, ...change })).toThrow(sentence);
  });
});
