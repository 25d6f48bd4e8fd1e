// Builds and reads Cloister's image, a unified kernel image (UAPI group, "Unified Kernel Image"): systemd's EFI stub with the kernel,
// command line and initrd as sections. The TPM's register values after boot can be computed from this file alone.
//
// PCR 11 is not used, because any program that starts first can extend it as the stub would.

import { createHash } from 'node:crypto';
import { Failure, orFail } from '../../../common/base/failure.ts';
import type { Release } from '../../../common/base/release.ts';
import { authenticodeHash, sectionOf, withSections } from './pe.ts';

export type ImageParts = {
  readonly release: Release;
  readonly kernel: Buffer;
  readonly commandLine: string;
  readonly initrd: Buffer;
};
export type Image = ImageParts & {
  readonly pcrs: Readonly<Record<(typeof imagePcrs)[number], string>>;
  /** The digests of the file and of its kernel, which are the last two events in PCR 4. */
  readonly programs: readonly string[];
};

/** The PCRs that a policy lists and that the state's key is sealed to. */
export const imagePcrs = [2, 4, 9] as const;

/** The supported version of systemd's stub. Other versions start the kernel differently, which changes PCR 4. */
const stubVersion = '252';

const sha256 = (...parts: readonly Uint8Array[]): Buffer => createHash('sha256').update(Buffer.concat(parts)).digest();

export const extended = (...digests: readonly Buffer[]): string =>
  digests.reduce((register, digest) => sha256(register, digest), Buffer.alloc(32)).toString('hex');

/**
 * Computes the expected PCR values. Sources: TCG, "PC Client Platform Firmware Profile", section 3.3.4, and for PCR 9, Linux's
 * drivers/firmware/efi/libstub/efi-stub-helper.c.
 */
function pcrsOf(programs: readonly Buffer[], { commandLine, initrd }: ImageParts): Image['pcrs'] {
  const separator = sha256(Buffer.alloc(4));
  const bootAttempt = sha256(Buffer.from('Calling EFI Application from Boot Option'));
  return {
    // PCR 2 shows that no driver or option ROM ran before the image.
    2: extended(separator),
    // PCR 4 shows that the firmware started only this file, and that the stub started its kernel.
    4: extended(bootAttempt, separator, ...programs),
    // PCR 9 shows that the kernel received nothing else. The stub would otherwise accept a command line and extra files from outside.
    9: extended(sha256(Buffer.from(`${commandLine}\0`, 'utf16le')), sha256(initrd)),
  };
}

export function makeImage(stub: Buffer, { release, kernel, commandLine, initrd }: ImageParts): Buffer {
  const osRelease = `ID=cloister\nNAME=Cloister\nVERSION_ID=${release.version}\nBUILD_ID=${release.digest}\n`;
  return withSections(stub, {
    '.osrel': Buffer.from(osRelease),
    '.cmdline': Buffer.from(commandLine),
    '.initrd': initrd,
    '.linux': kernel,
  });
}

/**
 * @param name The file's name, for error messages.
 * @throws Failure option-invalid.
 */
export function readImage(file: Buffer, name: string): Image {
  const sentence = `${name} is not a Cloister image, or it is truncated. Use the cloister.efi built by npm run image.`;
  const { stub, ...image } = orFail('option-invalid', sentence, () => {
    const text = (section: string): string => sectionOf(file, section).toString('latin1');
    const [, version, digest] =
      /^ID=cloister\n.*\nVERSION_ID=([\w.+-]{1,64})\nBUILD_ID=([0-9a-f]{64})\n/.exec(text('.osrel')) ?? [];
    if (version === undefined || digest === undefined) throw new RangeError('the image has no release information');
    const parts = {
      release: { version, digest },
      kernel: sectionOf(file, '.linux'),
      commandLine: text('.cmdline'),
      initrd: sectionOf(file, '.initrd'),
    };
    const programs = [authenticodeHash(file), authenticodeHash(parts.kernel)];
    return {
      ...parts,
      pcrs: pcrsOf(programs, parts),
      programs: programs.map((hash) => hash.toString('hex')),
      stub: /systemd-stub (\d+)/.exec(text('.sdmagic'))?.[1],
    };
  });
  if (stub === stubVersion) return image;
  throw new Failure(
    'option-invalid',
    `The measurements of ${name} cannot be computed, because its EFI stub is not from systemd ${stubVersion}. Build the image from Debian 12 packages.`,
  );
}
