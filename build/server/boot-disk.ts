// A disk that UEFI firmware starts: a GUID partition table (UEFI specification, chapter 5) with one system partition, FAT16 (Microsoft,
// "FAT Specification"), which holds EFI/BOOT/BOOTX64.EFI and nothing else. No time and no random number is in it.

import { crc32 } from 'node:zlib';
import { roundUp } from '../../src-enclave/programs/server/image/pe.ts';
import { guid } from '../../src-enclave/programs/server/image/snp-digest.ts';

const sector = 512;
const mebibyte = 1 << 20;
const clusterBytes = 8192;
/** Room for the most clusters that FAT16 has. */
const tableSectors = 256;
const rootEntries = 512;

function folderEntry(name: string, cluster: number, size: number | null): Buffer {
  const entry = Buffer.alloc(32);
  entry.write(name.padEnd(11));
  entry.writeUInt8(size === null ? 0x10 : 0x20, 11);
  // 1 January 1980.
  entry.writeUInt16LE(0x21, 24);
  entry.writeUInt16LE(cluster, 26);
  entry.writeUInt32LE(size ?? 0, 28);
  return entry;
}

function writeFat(volume: Buffer, program: Buffer): void {
  volume.write('\u00eb\u003c\u0090CLOISTER', 'latin1');
  volume.writeUInt16LE(sector, 11);
  // Sectors of a cluster, one reserved sector, two tables.
  volume.set([clusterBytes / sector, 1, 0, 2], 13);
  volume.writeUInt16LE(rootEntries, 17);
  volume.writeUInt8(0xf8, 21);
  volume.writeUInt16LE(tableSectors, 22);
  volume.set([32, 0, 64, 0], 24);
  volume.writeUInt32LE(volume.length / sector, 32);
  volume.write('\u0080\0)\0\0\0\0NO NAME    FAT16   ', 36, 'latin1');
  volume.writeUInt16LE(0xaa55, 510);
  const [efi, boot, first, last] = [2, 3, 4, 0xffff];
  const following = Array.from(
    { length: Math.ceil(program.length / clusterBytes) - 1 },
    (_, index) => first + index + 1,
  );
  const table = Buffer.from(Uint16Array.from([0xfff8, last, last, last, ...following, last]).buffer);
  for (const copy of [0, 1]) table.copy(volume, (1 + copy * tableSectors) * sector);
  const root = (1 + 2 * tableSectors) * sector;
  const cluster = (number: number): number => root + 32 * rootEntries + (number - 2) * clusterBytes;
  const folder = (own: number, parent: number, entry: Buffer): number =>
    Buffer.concat([folderEntry('.', own, null), folderEntry('..', parent, null), entry]).copy(volume, cluster(own));
  folderEntry('EFI', efi, null).copy(volume, root);
  folder(efi, 0, folderEntry('BOOT', boot, null));
  folder(boot, efi, folderEntry('BOOTX64 EFI', first, program.length));
  volume.set(program, cluster(first));
}

function writePartitionTable(disk: Buffer, start: number, end: number): void {
  const last = disk.length / sector - 1;
  const sectors = (...numbers: readonly number[]): Buffer =>
    Buffer.from(BigUint64Array.from(numbers.map(BigInt)).buffer);
  // For programs that know only the old table: one partition over everything.
  disk.set([0, 0, 2, 0, 0xee, 0xff, 0xff, 0xff, 1], 446);
  disk.writeUInt32LE(last, 458);
  disk.writeUInt16LE(0xaa55, 510);
  const [systemPartition, ownId] = ['c12a7328-f81f-11d2-ba4b-00a0c93ec93b', 'c1015732-0000-4000-8000-000000000001'];
  const entries = Buffer.concat(
    [guid(systemPartition), guid(ownId), sectors(start / sector, end / sector - 1)],
    128 * 128,
  );
  for (const [own, other, entriesAt] of [
    [1, last, 2],
    [last, 1, last - 32],
  ] as const) {
    const header = Buffer.concat([
      Buffer.from('EFI PART'),
      Buffer.from(Uint32Array.of(0x10000, 92, 0, 0).buffer),
      sectors(own, other, 34, last - 33),
      guid('c1015732-0000-4000-8000-000000000000'),
      sectors(entriesAt),
      Buffer.from(Uint32Array.of(128, 128, crc32(entries)).buffer),
    ]);
    header.writeUInt32LE(crc32(header), 16);
    header.copy(disk, own * sector);
    entries.copy(disk, entriesAt * sector);
  }
}

export function bootDisk(program: Buffer): Buffer {
  // The number of clusters says which FAT it is: 4,085 to 65,524 for this one.
  const volumeBytes = Math.max(64 * mebibyte, roundUp(program.length, mebibyte) + mebibyte);
  if (volumeBytes > 500 * mebibyte) throw new RangeError('the image is too large for FAT16');
  const disk = Buffer.alloc(volumeBytes + 2 * mebibyte);
  writeFat(disk.subarray(mebibyte, mebibyte + volumeBytes), program);
  writePartitionTable(disk, mebibyte, mebibyte + volumeBytes);
  return disk;
}
