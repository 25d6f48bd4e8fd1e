// TDX quotes, and what their maker states of firmware, by a maker that does not exist: for states of machines that no genuine
// evidence at hand shows. The machine has 9 in TDX component 3, and version 4 of the quoting enclave.

import { createHash, generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import type { Policy } from '../../../src-enclave/security/attestation/context.ts';
import { verifyDcap } from '../../../src-enclave/security/attestation/intel-dcap/verify.ts';
import type { VerifiedEvidence } from '../../../src-enclave/security/attestation/proved.ts';
import { der, derInteger, derObjectId, makeCertificate, makeRevocationList, pemOf } from './made-certificates.ts';

const sgx = '1.2.840.113741.1.13.1';
const field = (id: string, value: Uint8Array): Buffer => der(0x30, derObjectId(`${sgx}.${id}`), value);
const pckFacts = der(
  0x30,
  field('1', der(0x04, Buffer.alloc(16, 1))),
  field(
    '2',
    der(
      0x30,
      ...Array.from({ length: 16 }, (_, index) => field(`2.${index + 1}`, derInteger(5))),
      field('2.17', derInteger(11)),
    ),
  ),
  field('3', der(0x04, Buffer.alloc(2))),
  field('4', der(0x04, Buffer.from('00806f050000', 'hex'))),
);
const root = makeCertificate('SGX Root CA', true);
const platforms = makeCertificate('Platform CA', true, root, { serial: 2 });
const platform = makeCertificate('PCK', false, platforms, { serial: 3, extensions: { [sgx]: pckFacts } });
const signer = makeCertificate('TCB Signing', false, root, { serial: 4 });

const littleEndian = (value: number, bytes: 2 | 4): Buffer => {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntLE(value, 0, bytes);
  return buffer;
};
const signedBy = (key: KeyObject, bytes: Uint8Array): Buffer =>
  sign('sha256', bytes, { key, dsaEncoding: 'ieee-p1363' });

type Guest = {
  /** Hexadecimal; SEPT_VE_DISABLE alone where it is absent. */
  readonly attributes?: string;
  /** The firmware that the guest was started with: module, its version, microcode. */
  readonly startedWith?: readonly number[];
  /** Of TDX 1.5: the firmware of this moment and the hash of the enclaves that serve the guest. */
  readonly later?: { readonly firmware: readonly number[]; readonly serviceTd?: Uint8Array };
  /** The further 237 bytes of an extended TDX 1.5 report. */
  readonly extension?: Uint8Array;
};

export function makeQuote({
  attributes = '0000001000000000',
  startedWith = [5, 0, 9],
  later,
  extension,
}: Guest = {}): Uint8Array {
  const report = Buffer.alloc(584);
  report.set(startedWith);
  Buffer.from(attributes, 'hex').copy(report, 120);
  const tail = Buffer.concat([Buffer.alloc(64), extension ?? Buffer.alloc(0)]);
  tail.set(later?.firmware ?? []);
  tail.set(later?.serviceTd ?? [], 16);
  const signedPart = Buffer.concat([
    littleEndian(later ? 5 : 4, 2),
    littleEndian(2, 2),
    littleEndian(0x81, 4),
    Buffer.alloc(4),
    Buffer.from('939a7233f79c4ca9940a0db3957f0607', 'hex'),
    Buffer.alloc(20),
    ...(later ? [littleEndian(extension ? 4 : 3, 2), littleEndian(584 + tail.length, 4), report, tail] : [report]),
  ]);
  const attestation = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const { x = '', y = '' } = attestation.publicKey.export({ format: 'jwk' });
  const point = Buffer.concat([Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]);
  const qeData = Buffer.alloc(32, 3);
  const qeReport = Buffer.alloc(384);
  qeReport.writeUInt16LE(2, 256);
  qeReport.writeUInt16LE(4, 258);
  createHash('sha256').update(point).update(qeData).digest().copy(qeReport, 320);
  const chain = pemOf(platform, platforms, root);
  const certified = Buffer.concat([
    qeReport,
    signedBy(platform.key, qeReport),
    littleEndian(qeData.length, 2),
    qeData,
    littleEndian(5, 2),
    littleEndian(chain.length, 4),
    chain,
  ]);
  const rest = Buffer.concat([
    signedBy(attestation.privateKey, signedPart),
    point,
    littleEndian(6, 2),
    littleEndian(certified.length, 4),
    certified,
  ]);
  return new Uint8Array(Buffer.concat([signedPart, littleEndian(rest.length, 4), rest]));
}

/** `least`: what is asked of the machine's one component that counts; `date`: when firmware of that level came out. */
type Level = { readonly least: number; readonly date: string; readonly status: string };

type Stated = {
  readonly at: string;
  readonly evaluation?: number;
  readonly platform?: readonly Level[];
  readonly quotingEnclave?: readonly Level[];
  /** Of the TDX module of version 1. */
  readonly module?: readonly Level[];
};

export const upToDate = (least: number, date = '2026-11-20'): Level => ({ least, date, status: 'UpToDate' });

/** Judges a quote by what the maker states of its firmware on a day. */
export function judgeQuoteOf(
  policy: Policy,
  { at, evaluation = 22, platform: levels = [upToDate(9)], quotingEnclave = [upToDate(4)], module = [] }: Stated,
  quote: Uint8Array = makeQuote(),
): VerifiedEvidence {
  const day = (date: string): string => `${date}T00:00:00Z`;
  const atMs = Date.parse(day(at));
  const zeros = (bytes: number): string => '00'.repeat(bytes);
  const components = (svns: readonly number[]) => Array.from({ length: 16 }, (_, index) => ({ svn: svns[index] ?? 0 }));
  const judged = ({ date, status }: Level) => ({ tcbDate: day(date), tcbStatus: status });
  const statement = (content: object) => {
    const text = Buffer.from(
      JSON.stringify({
        ...content,
        issueDate: new Date(atMs - 86_400_000).toISOString(),
        nextUpdate: new Date(atMs + 29 * 86_400_000).toISOString(),
        tcbEvaluationDataNumber: evaluation,
      }),
    );
    return { text: new Uint8Array(text), signature: new Uint8Array(signedBy(signer.key, text)) };
  };
  const moduleIdentity = { mrsigner: zeros(48), attributes: zeros(8), attributesMask: 'FF'.repeat(8) };
  const chain = pemOf(signer, root);
  return verifyDcap(
    quote,
    null,
    {
      tcbInfo: statement({
        id: 'TDX',
        version: 3,
        fmspc: '00806F050000',
        pceId: '0000',
        tdxModule: moduleIdentity,
        tdxModuleIdentities: [
          {
            id: 'TDX_01',
            ...moduleIdentity,
            tcbLevels: module.map((level) => ({ tcb: { isvsvn: level.least }, ...judged(level) })),
          },
        ],
        tcbLevels: levels.map((level) => ({
          tcb: { sgxtcbcomponents: components([]), pcesvn: 11, tdxtcbcomponents: components([5, 0, level.least]) },
          ...judged(level),
        })),
      }),
      tcbSigningChain: chain,
      qeIdentity: statement({
        id: 'TD_QE',
        version: 2,
        miscselect: zeros(4),
        miscselectMask: 'FF'.repeat(4),
        attributes: zeros(16),
        attributesMask: 'FF'.repeat(16),
        mrsigner: zeros(32),
        isvprodid: 2,
        tcbLevels: quotingEnclave.map((level) => ({ tcb: { isvsvn: level.least }, ...judged(level) })),
      }),
      qeIdentitySigningChain: chain,
      pckCrl: makeRevocationList(platforms),
      pckCrlIssuerChain: null,
      rootCaCrl: makeRevocationList(root),
    },
    { roots: [root.certificate], atMs, binding: {}, policy },
  );
}
