// Computes the launch digest of an SEV-SNP guest that QEMU starts with `kernel-hashes=on`. It is a hash chain over the firmware's pages,
// the pages that the firmware requests (one holds the hashes of the kernel, initrd and command line) and each vCPU's initial state. Source:
// AMD, "SEV Secure Nested Paging Firmware ABI Specification", SNP_LAUNCH_UPDATE; the tables and values follow VirTEE's sev-snp-measure.

import { createHash } from 'node:crypto';
import { Failure, orFail } from '../../../common/base/failure.ts';
import type { ImageParts } from './unified-image.ts';

/** The CPU signature (CPUID leaf 1, EAX) of each of QEMU's `-cpu` models. */
const cpuSignatures: ReadonlyMap<string, number> = new Map([
  ['EPYC-v4', 0x800f12],
  ['EPYC-Milan', 0xa00f11],
  ['EPYC-Genoa', 0xa10f10],
  ['EPYC-Turin', 0xb00f00],
]);

export type SnpMachine = { readonly firmware: Buffer; readonly vcpus: number; readonly vcpuType: string };

const pageBytes = 4096;
const pageType = { normal: 1, vmsa: 2, zero: 3, secrets: 5, cpuid: 6 } as const;
/** The page type for each section type in OVMF's metadata (OvmfSevMetadata.asm). */
const sectionPages = new Map([
  [1, pageType.zero],
  [2, pageType.secrets],
  [3, pageType.cpuid],
  [4, pageType.zero],
  [0x10, pageType.normal],
]);
const maxSectionBytes = 1 << 26;
const vmsaAddress = 0xfffffffff000;
const resetVector = 0xfffffff0;

/** Encodes a GUID as UEFI stores it, with the first three fields little-endian. */
export function guid(text: string): Buffer {
  const fields = text.split('-').map((part) => Buffer.from(part, 'hex'));
  return Buffer.concat(fields.map((bytes, index) => (index < 3 ? bytes.reverse() : bytes)));
}

type Section = { readonly address: number; readonly size: number; readonly type: number };

/**
 * Reads the SEV metadata from OVMF. The firmware ends with a table that is read backwards, whose entries consist of data, length and GUID.
 * @throws RangeError.
 */
function readFirmware(firmware: Buffer) {
  const footer = firmware.length - 32 - 18;
  if (
    firmware.length % pageBytes !== 0 ||
    firmware.indexOf(guid('96b582de-1fb2-45f7-baea-a366c55a082d'), -48) !== footer + 2
  )
    throw new RangeError('the firmware has no OVMF footer table');
  const table = firmware.subarray(footer + 18 - firmware.readUInt16LE(footer), footer);
  const entry = (name: string): number => {
    const end = table.indexOf(guid(name)) + 16;
    return table.readUInt32LE(end - table.readUInt16LE(end - 18));
  };
  const metadata = firmware.subarray(-entry('dc886566-984a-4798-a75e-5585a7bf67cc'));
  if (metadata.toString('latin1', 0, 4) !== 'ASEV' || metadata.readUInt32LE(8) !== 1)
    throw new RangeError('the firmware has no SEV metadata');
  const sections: Section[] = [];
  for (let at = 16; sections.length < metadata.readUInt32LE(12); at += 12) {
    const [size, type] = [metadata.readUInt32LE(at + 4), sectionPages.get(metadata.readUInt32LE(at + 8))];
    if (type === undefined || size > maxSectionBytes)
      throw new RangeError('the firmware’s SEV metadata has an unknown or oversized section');
    sections.push({ address: metadata.readUInt32LE(at), size, type });
  }
  return {
    sections,
    hashesAddress: entry('7255371f-3a3b-4b04-927b-1da6efa8d454'),
    otherCpusStart: entry('00f771de-1a7e-4fcb-890e-68c77e2fb44e'),
  };
}

function hashesPage({ kernel, initrd, commandLine }: ImageParts, offset: number): Buffer {
  const tagged = (name: string, content: Buffer): Buffer =>
    Buffer.concat([guid(name), Buffer.of(18 + content.length, 0), content]);
  const hashed = (name: string, bytes: Buffer | string): Buffer =>
    tagged(name, createHash('sha256').update(bytes).digest());
  const entries = Buffer.concat([
    hashed('97d02dd8-bd20-4c94-aa78-e7714d36ab2a', `${commandLine}\0`),
    hashed('44baf731-3a2f-4bd7-9af1-41e29169781d', initrd),
    hashed('4de79437-abd2-427f-b835-d5b172d2045b', kernel),
  ]);
  return Buffer.concat([Buffer.alloc(offset), tagged('9438d606-4f22-4cc9-b479-a793d411fd21', entries)], pageBytes);
}

/** Builds the state (VMSA) of a vCPU after reset, as KVM sets it (AMD64 Architecture Programmer's Manual, volume 2, table B-4). */
function vmsaPage(start: number, signature: number): Buffer {
  const page = Buffer.alloc(pageBytes);
  // Set the attributes and limits of ES, CS, SS, DS, FS, GS, GDTR, LDTR, IDTR and TR.
  for (const [index, attributes] of [0x93, 0x9b, 0x93, 0x93, 0x93, 0x93, 0, 0x82, 0, 0x8b].entries()) {
    page.writeUInt16LE(attributes, 16 * index + 2);
    page.writeUInt32LE(0xffff, 16 * index + 4);
  }
  page.writeUInt16LE(0xf000, 0x10);
  const registers = {
    csBase: [0x18, start - (start % 0x10000)],
    efer: [0xd0, 0x1000],
    cr4: [0x148, 0x40],
    cr0: [0x158, 0x10],
    dr7: [0x160, 0x400],
    dr6: [0x168, 0xffff0ff0],
    rflags: [0x170, 2],
    rip: [0x178, start % 0x10000],
    pat: [0x268, 0x7040600070406],
    rdx: [0x310, signature],
    sevFeatures: [0x3b0, 1],
    xcr0: [0x3e8, 1],
    mxcsr: [0x408, 0x1f80],
    x87Control: [0x410, 0x37f],
  } as const;
  for (const [at, value] of Object.values(registers)) page.writeBigUInt64LE(BigInt(value), at);
  return page;
}

/** @throws Failure option-invalid. */
export function snpLaunchDigest(image: ImageParts, { firmware, vcpus, vcpuType }: SnpMachine): string {
  const signature = cpuSignatures.get(vcpuType);
  if (signature === undefined)
    throw new Failure('option-invalid', `--vcpu-type must be one of ${[...cpuSignatures.keys()].join(', ')}.`);
  const { sections, hashesAddress, otherCpusStart } = orFail(
    'option-invalid',
    'The --snp-firmware file is not OVMF firmware for SEV-SNP. Pass the firmware file that the machine boots with.',
    () => readFirmware(firmware),
  );
  if (hashesAddress === 0 || !sections.some(({ type }) => type === pageType.normal))
    throw new Failure(
      'option-invalid',
      'This firmware does not verify the kernel that it boots, so its launch digest would be the same for any software. Use OVMF’s AmdSev build (OVMF.amdsev.fd).',
    );
  let digest = Buffer.alloc(48);
  const add = (type: number, address: number, content: Buffer | null): void => {
    const info = Buffer.alloc(0x70);
    digest.copy(info);
    if (content !== null) createHash('sha384').update(content).digest().copy(info, 48);
    info.writeUInt16LE(info.length, 96);
    info.writeUInt8(type, 98);
    info.writeBigUInt64LE(BigInt(address), 104);
    digest = createHash('sha384').update(info).digest();
  };
  for (let at = 0; at < firmware.length; at += pageBytes)
    add(pageType.normal, 2 ** 32 - firmware.length + at, firmware.subarray(at, at + pageBytes));
  for (const { address, size, type } of sections)
    for (let at = 0; at < size; at += pageBytes)
      add(type, address + at, type === pageType.normal ? hashesPage(image, hashesAddress % pageBytes) : null);
  for (let cpu = 0; cpu < vcpus; cpu++)
    add(pageType.vmsa, vmsaAddress, vmsaPage(cpu === 0 ? resetVector : otherCpusStart, signature));
  return digest.toString('hex');
}
