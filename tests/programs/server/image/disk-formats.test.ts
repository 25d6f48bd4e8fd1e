// The disks that platforms import. emulated-study.soak.test.ts boots from them.

import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeDisk, writeStateDisk } from '../../../../build/server/disk-formats.ts';
import { findStateDisk, findStudyDisk } from '../../../../src-enclave/programs/server/image/guest/disks.ts';
import { claimDisk } from '../../../../src-enclave/programs/server/image/guest/state-header.ts';
import { readAt } from '../../../../src-enclave/common/base/read-at.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { hasGnuTar } from '../../../support/capabilities.ts';

const hasQemuImg = spawnSync('qemu-img', ['--version']).status === 0;

/** Returns paths in a folder that has a study folder named `study`. */
function withStudy(): (name: string) => string {
  const folder = temporaryFolder();
  const path = (name: string): string => join(folder, name);
  mkdirSync(path('study'));
  writeFileSync(path('study/machine.json'), '{"serve": "a.cloister-server", "evidence": "tpm", "address": "dhcp"}');
  writeFileSync(path('study/a.cloister-server'), 'a study');
  return path;
}

describe.runIf(hasGnuTar())('a study disk', () => {
  it('is found by the image, which refuses to choose between two', async () => {
    const path = withStudy();
    const [first, second] = [path('sda.img'), path('sdb.img')];
    for (const disk of [first, second]) writeDisk(path('study'), disk);
    expect(statSync(first)).toMatchObject({ size: 2 ** 20, mode: 0o100600 });
    expect(await findStudyDisk({ list: () => [first], wait: async () => {} })).toBe(first);
    await expect(findStudyDisk({ list: () => [first, second], wait: async () => {} })).rejects.toThrow(/Several/);
  });

  it('for Google is a reproducible archive with a disk.raw of 1 GiB', () => {
    const path = withStudy();
    writeDisk(path('study'), path('a.tar.gz'));
    utimesSync(path('study/machine.json'), 1000, 1000);
    writeDisk(path('study'), path('b.tar.gz'));
    expect(readFileSync(path('b.tar.gz'))).toEqual(readFileSync(path('a.tar.gz')));
    expect(execFileSync('tar', ['-tvf', path('a.tar.gz')], { encoding: 'utf8' })).toMatch(
      /^.* 1073741824 .* disk\.raw\n$/,
    );
  });

  it.runIf(hasQemuImg)('has the same content in every format', () => {
    const path = withStudy();
    writeDisk(path('study'), path('a.img'));
    for (const [extension, format] of Object.entries({ vhd: 'vpc', vhdx: 'vhdx', vmdk: 'vmdk', qcow2: 'qcow2' })) {
      writeDisk(path('a.img'), path(`a.${extension}`));
      const compare = ['compare', '-f', 'raw', '-F', format, path('a.img'), path(`a.${extension}`)];
      expect(spawnSync('qemu-img', compare).status).toBe(0);
    }
    expect(readAt(path('a.vmdk'), 0, 2048).toString()).toContain('createType="streamOptimized"');
    // A fixed VHD is the raw disk and a footer with the size and the disk type 2.
    const footer = readAt(path('a.vhd'), 2 ** 30, 1024);
    expect([footer.length, footer.readBigUInt64BE(48), footer.readUInt32BE(60)]).toEqual([512, 2n ** 30n, 2]);
  });

  it('is refused before anything is written', () => {
    const path = withStudy();
    writeFileSync(path('old.vhd'), 'old');
    expect(() => writeDisk(path('study'), path('a.iso'))).toThrow(/must end in one of/);
    expect(() => writeDisk(path('study'), path('old.vhd'))).toThrow(/already exists/);
    expect(() => writeDisk(path('old.vhd'), path('a.img'))).toThrow(/neither a study folder nor a raw disk/);
    expect(() => writeDisk(path('study'), path('study/a.img'))).toThrow(/must be written outside/);
    rmSync(path('study/a.cloister-server'));
    expect(() => writeDisk(path('study'), path('a.img'))).toThrow(/names a\.cloister-server/);
    writeFileSync(path('study/machine.json'), '{}');
    expect(() => writeDisk(path('study'), path('a.img'))).toThrow(/machine\.json: address/);
    expect(readdirSync(path('.')).sort()).toEqual(['old.vhd', 'study']);
  });
});

it('marks a state disk as blank, for a volume whose unwritten blocks are random', async () => {
  const path = withStudy();
  const [marked, other] = [path('marked'), path('other')];
  writeStateDisk(path('state.img'));
  writeFileSync(marked, Buffer.concat([readAt(path('state.img'), 0, 512), randomBytes(2 ** 20)]));
  writeFileSync(other, randomBytes(2 ** 20));
  expect(await findStateDisk({ list: () => [other, marked], wait: async () => {} }, 'auto')).toBe(marked);
  const { salt } = claimDisk(marked);
  expect(claimDisk(marked)).toEqual({ salt, check: null });
  expect(() => claimDisk(other)).toThrow(/--state/);
});
