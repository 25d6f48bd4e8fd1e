// What the image takes from its operator.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { padDisks } from '../../../../src-enclave/programs/server/image/guest/disks.ts';
import { commandOf, readMachineFile } from '../../../../src-enclave/programs/server/image/guest/machine-file.ts';
import { claimDisk, writeHeader } from '../../../../src-enclave/programs/server/image/guest/state-header.ts';
import { listArchive } from '../../../../src-enclave/common/base/tar-archive.ts';
import { unpack } from '../../../../src-enclave/programs/server/image/guest/tar.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { hasGnuTar } from '../../../support/capabilities.ts';

describe.runIf(hasGnuTar())('the archive', () => {
  const long = `models/${'m'.repeat(90)}/weights.safetensors`;
  function archive(prepare: (folder: string) => void = () => {}, ...flags: readonly string[]): string {
    const [folder, disk] = [temporaryFolder(), join(temporaryFolder(), 'study.tar')];
    mkdirSync(join(folder, long, '..'), { recursive: true });
    writeFileSync(join(folder, long), 'w'.repeat(513));
    writeFileSync(join(folder, 'Würzburg.json'), '');
    prepare(folder);
    execFileSync('tar', ['--format=ustar', ...flags, '-cf', disk, '-C', folder, '.']);
    return disk;
  }

  it('is unpacked as tar packed it', () => {
    const folder = temporaryFolder();
    unpack(archive(), folder);
    expect([long, 'Würzburg.json'].map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual([
      'w'.repeat(513),
      '',
    ]);
  });

  it('leaves sealed pad books on the disk, and is refused if it contains an unencrypted one', () => {
    const folder = temporaryFolder();
    const withFile = (name: string): string => archive((inside) => writeFileSync(join(inside, name), 'pad'));
    const [withBook, withoutBook] = [withFile('ash-0a1b2c3d.cloister-pad'), archive()];
    unpack(withBook, folder);
    expect(readdirSync(folder).toSorted()).toEqual(['Würzburg.json', 'models']);
    expect(padDisks({ list: () => [withoutBook, withBook], wait: async () => {} }, 'auto')).toEqual([withBook]);
    expect(() => unpack(withFile('pad.bin'), folder)).toThrow(/readable pad book/);
  });

  it('is refused if it contains a link or a path with "..", or is truncated', () => {
    expect(() => listArchive(archive((folder) => symlinkSync('/state', join(folder, 'link'))))).toThrow(
      /contains a link/,
    );
    expect(() => listArchive(archive(undefined, '-P', '--transform=s,^./W,../W,'))).toThrow(/a path with “\.\.”/);
    const disk = archive();
    writeFileSync(disk, readFileSync(disk).subarray(0, 2048));
    expect(() => listArchive(disk)).toThrow(/damaged or truncated/);
  });
});

describe('the state disk', () => {
  it('is claimed if it is blank, and keeps its salt', () => {
    const disk = join(temporaryFolder(), 'disk');
    writeFileSync(disk, Buffer.alloc(1 << 20));
    const { salt } = claimDisk(disk);
    expect(claimDisk(disk)).toEqual({ salt, check: null });
    writeHeader(disk, salt, Buffer.alloc(32, 1));
    expect(claimDisk(disk)).toEqual({ salt, check: Buffer.alloc(32, 1) });
  });

  it('is refused and left unchanged if it only begins with zeros, as ext4 does', () => {
    const [disk, content] = [join(temporaryFolder(), 'disk'), Buffer.alloc(4096).fill(1, 1024)];
    writeFileSync(disk, content);
    expect(() => claimDisk(disk)).toThrow(/neither blank nor a Cloister state disk/);
    expect(readFileSync(disk)).toEqual(content);
  });
});

describe('machine.json', () => {
  const common = { evidence: 'tpm', address: '10.0.2.15/24' };
  const server = { ...common, serve: 'a.cloister-server' };
  const hospital = { ...common, join: 'ash.cloister-study', homeDisk: 'vdd', passphraseFile: 'pass', flags: {} };
  const command = (machine: object): string =>
    commandOf(readMachineFile(Buffer.from(JSON.stringify(machine))), '/state').join(' ');

  it('becomes a command line in which no value can act as a flag', () => {
    expect(command({ ...server, evidence: 'tsm', collateral: ['a.crl'], metricsPort: 7444 })).toBe(
      'serve a.cloister-server --listen=0.0.0.0:7443 --metrics=0.0.0.0:7444 --pads=/dev/pads --state=/state --evidence=tsm --collateral=a.crl',
    );
    expect(command({ ...hospital, flags: { dataset: '--state', epsilon: 3 }, withoutWithdrawn: true })).toBe(
      'join ash.cloister-study --dataset=--state --epsilon=3 --passphrase-file=pass --state=/state --evidence=tpm --without-withdrawn',
    );
  });

  it('lets a hospital name its pad book on the home disk, and its accelerators', () => {
    const flags = { pad: 'books', accelerator: '10.0.2.9:7300' };
    expect(command({ ...hospital, flags })).toMatch(
      /--pad=\/home\/books --accelerator=10\.0\.2\.9:7300 .* --shielded$/,
    );
  });

  it.each([
    [{ ...hospital, flags: { pad: '../state' } }, /folder on the home disk/],
    [{ ...hospital, flags: { accelerator: '/state/socket' } }, /accelerator must be/],
    [{ ...server, nsmHelper: 'program' }, /nsmHelper/],
    [{ ...server, evidence: 'simulated' }, /evidence/],
    [{ ...server, serve: '--help' }, /serve must be the name of a file/],
    [{ ...server, collateral: ['../state/study/study.db'] }, /must be the name of a file/],
    [{ ...server, evidence: 'tsm', stateDisk: 'vdc' }, /must keep its state in memory/],
    [{ ...hospital, flags: { state: '/home' } }, /state/],
    [{ ...hospital, address: '10.0.2.15' }, /address must be dhcp or an IPv4 address/],
    [{ ...server, address: 'dhcp', gateway: '10.0.2.2' }, /Remove gateway/],
    [{ ...server, mac: 'eth0' }, /mac/],
  ])('is refused with a reason: %j', (machine, sentence) => {
    expect(() => command(machine)).toThrow(sentence);
  });
});

it('listens on the port that machine.json names', () => {
  const server = { serve: 'a', evidence: 'tpm', address: 'dhcp' };
  const command = (ports: object) =>
    commandOf(readMachineFile(Buffer.from(JSON.stringify({ ...server, ...ports }))), '/state');
  expect(command({ port: 443 })).toContain('--listen=0.0.0.0:443');
  expect(() => command({ port: 0 })).toThrow(/port/);
  expect(() => command({ port: 8443, metricsPort: 8443 })).toThrow(/cannot share/);
});
