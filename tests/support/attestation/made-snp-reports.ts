// SEV-SNP reports of a chip that does not exist, for what genuine ones at hand do not show.

import { sign } from 'node:crypto';
import { der, derInteger, makeCertificate, makeRevocationList, pemOf } from './made-certificates.ts';

const amd = '1.3.6.1.4.1.3704.1';
const firmware = { bl: 10, snp: 23, ucode: 84 };
export const chipId = Buffer.alloc(64, 7);
export const measurement = Buffer.alloc(48, 0xab);

const ark = makeCertificate('ARK-Genoa', true, undefined, { curve: 'p384' });
const ask = makeCertificate('SEV-Genoa', true, ark, { curve: 'p384', serial: 2 });
const vcek = makeCertificate('SEV-VCEK', false, ask, {
  curve: 'p384',
  serial: 3,
  extensions: {
    [`${amd}.2`]: der(0x16, Buffer.from('Genoa')),
    [`${amd}.3.1`]: derInteger(firmware.bl),
    [`${amd}.3.2`]: derInteger(0),
    [`${amd}.3.3`]: derInteger(firmware.snp),
    [`${amd}.3.8`]: derInteger(firmware.ucode),
    [`${amd}.4`]: chipId,
  },
});

export const chip = {
  root: ark.certificate,
  vcek: vcek.der,
  issuers: pemOf(ask, ark),
  crl: makeRevocationList(ark),
};

type Fields = {
  /** The vectors at launch and now, which make it a report of version 5. */
  readonly mitigations?: readonly [bigint, bigint];
  readonly vmpl?: number;
  readonly chipId?: Uint8Array;
  readonly reportData?: Uint8Array;
};

export function makeReport({
  vmpl = 0,
  chipId: named = chipId,
  reportData = new Uint8Array(64),
  mitigations,
}: Fields = {}): Buffer {
  const report = Buffer.alloc(1184);
  report.writeUInt32LE(3, 0);
  // Of the guest's policy: SMT, and the bit that is always one.
  report[0x0a] = 0x03;
  report.writeUInt32LE(vmpl, 0x30);
  report.writeUInt32LE(1, 0x34);
  report.set(reportData, 0x50);
  report.set(measurement, 0x90);
  report.set(named, 0x1a0);
  for (const at of [0x38, 0x180, 0x1e0, 0x1f0])
    report.set([firmware.bl, 0, 0, 0, 0, 0, firmware.snp, firmware.ucode], at);
  if (mitigations) {
    report.writeUInt32LE(5);
    report.set(new Uint8Array(BigUint64Array.from(mitigations).buffer), 0x1f8);
  }
  const signature = sign('sha384', report.subarray(0, 0x2a0), { key: vcek.key, dsaEncoding: 'ieee-p1363' });
  report.set(Buffer.from(signature.subarray(0, 48)).reverse(), 0x2a0);
  report.set(Buffer.from(signature.subarray(48)).reverse(), 0x2a0 + 72);
  return report;
}
