// Which drivers the image loads, and which disks it chooses. Files stand in for the disks.

import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  findHomeDisk,
  findStateDisk,
  findStudyDisk,
  type Disks,
} from '../../../../src-enclave/programs/server/image/guest/disks.ts';
import { loadDrivers } from '../../../../src-enclave/programs/server/image/guest/drivers.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

describe('the drivers', () => {
  function tried(isConfidential: boolean): readonly string[] {
    const dependencies = { hv_netvsc: ['hv_vmbus'], hv_storvsc: ['hv_vmbus'], ahci: ['libata'], libata: ['scsi_mod'] };
    const names: string[] = [];
    loadDrivers(dependencies, isConfidential, (name) => names.push(name) > 0 && name !== 'hv_vmbus');
    return names;
  }

  it('are loaded once, after their dependencies, and not if one of those has no hardware', () => {
    const names = tried(false).filter((name) => /^(hv_|ahci|libata|scsi_mod)/.test(name));
    expect(names).toEqual(['hv_vmbus', 'scsi_mod', 'libata', 'ahci']);
  });

  it('include no device but virtio and NVMe in a confidential VM', () => {
    const notDevices = /crc32c|ext4|aes|xts|ghash|gcm|dm-crypt/;
    expect(tried(true).filter((name) => !notDevices.test(name))).toEqual([
      'virtio_blk',
      'virtio_net',
      'nvme',
      'sev-guest',
      'tdx-guest',
    ]);
  });
});

describe('the disks', () => {
  const contents = {
    boot: Buffer.alloc(4096).fill(0xee, 450, 451),
    blank: Buffer.alloc(4096),
    state: Buffer.from('cloister state 1'.padEnd(4096)),
    home: Buffer.alloc(4096).fill(Buffer.of(0x53, 0xef), 1080, 1082),
  };

  /** The disks are named sda, sdb and so on. Each is detected twenty seconds after the previous one. */
  function attach(...kinds: readonly (keyof typeof contents)[]): Disks {
    const folder = temporaryFolder();
    const paths = kinds.map((kind, index) => {
      const path = join(folder, `sd${'abcd'[index]}`);
      writeFileSync(path, contents[kind]);
      return path;
    });
    let seconds = 0;
    return { list: () => paths.slice(0, 1 + seconds / 20), wait: async () => void seconds++ };
  }

  it('are found by name or by content, even if they are detected late', async () => {
    const found = await Promise.all([
      findStateDisk(attach('boot', 'blank', 'blank'), 'sdc'),
      findStateDisk(attach('boot', 'blank', 'home'), 'auto'),
      findStateDisk(attach('blank', 'boot', 'home', 'state'), 'auto'),
      findHomeDisk(attach('boot', 'state', 'home'), 'auto'),
    ]);
    expect(found.map((disk) => basename(disk))).toEqual(['sdc', 'sdb', 'sdd', 'sdc']);
  });

  it('are reported as an error if they are ambiguous or missing', async () => {
    await expect(findStateDisk(attach('blank', 'boot', 'blank'), 'auto')).rejects.toThrow(/Several.*: sda, sdc\./);
    await expect(findStateDisk(attach('boot', 'home'), 'auto')).rejects.toThrow(/No attached disk is blank/);
    await expect(findHomeDisk(attach('boot', 'home'), 'vdd')).rejects.toThrow(/named vdd \(disks found: sda, sdb\)/);
    await expect(findStudyDisk(attach('boot'))).rejects.toThrow(/Attach the study disk/);
  });
});
