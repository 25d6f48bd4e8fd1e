// Certificates and lists of a maker that does not exist, for what genuine ones cannot show: their private keys are nobody's.

import { generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { readCertificate, type Certificate } from '../../../src-enclave/security/attestation/certificates.ts';

/** One DER value: tag, length, content (X.690, 8.1). */
export const der = (tag: number, ...parts: readonly Uint8Array[]): Buffer => {
  const content = Buffer.concat(parts);
  const length = Buffer.from([content.length >> 8, content.length & 0xff]);
  const head =
    content.length < 0x80 ? [content.length] : content.length < 0x100 ? [0x81, content.length] : [0x82, ...length];
  return Buffer.concat([Buffer.from([tag, ...head]), content]);
};

/** A number below 2^16. */
export const derInteger = (value: number): Buffer => {
  const bytes = value < 0x100 ? [value] : [value >> 8, value & 0xff];
  return der(0x02, Buffer.from((bytes[0] ?? 0) < 0x80 ? bytes : [0, ...bytes]));
};

export function derObjectId(text: string): Buffer {
  const [first = 0, second = 0, ...rest] = text.split('.').map(Number);
  const bytes = rest.flatMap((value) => {
    const septets = [value & 0x7f];
    for (let left = value >>> 7; left > 0; left >>>= 7) septets.unshift((left & 0x7f) | 0x80);
    return septets;
  });
  return der(0x06, Buffer.from([first * 40 + second, ...bytes]));
}

const curves = {
  p256: { name: 'P-256', hash: 'sha256', algorithm: der(0x30, derObjectId('1.2.840.10045.4.3.2')) },
  p384: { name: 'P-384', hash: 'sha384', algorithm: der(0x30, derObjectId('1.2.840.10045.4.3.3')) },
} as const;
const nameOf = (text: string): Buffer =>
  der(0x30, der(0x31, der(0x30, derObjectId('2.5.4.3'), der(0x0c, Buffer.from(text)))));
const year = (text: string): Buffer => der(0x17, Buffer.from(`${text}0101000000Z`));
const isCaExtension = der(0x30, derObjectId('2.5.29.19'), der(0x04, der(0x30, der(0x01, Buffer.from([0xff])))));

export type Made = {
  readonly der: Uint8Array;
  readonly certificate: Certificate;
  readonly key: KeyObject;
  readonly name: string;
  readonly curve: keyof typeof curves;
};

type Details = {
  readonly curve?: Made['curve'];
  readonly serial?: number;
  /** By object id. */
  readonly extensions?: Readonly<Record<string, Uint8Array>>;
};

function signed(content: Buffer, { curve, key }: Pick<Made, 'curve' | 'key'>): Uint8Array {
  const { algorithm, hash } = curves[curve];
  return new Uint8Array(der(0x30, content, algorithm, der(0x03, Buffer.from([0]), sign(hash, content, key))));
}

/** Valid from 2020 to 2040; signed by itself without an issuer. */
export function makeCertificate(
  name: string,
  isCa: boolean,
  issuer?: Made,
  { curve = 'p256', serial = 1, extensions = {} }: Details = {},
): Made {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: curves[curve].name });
  const signer = issuer ?? { name, curve, key: privateKey };
  const all = [
    ...Object.entries(extensions).map(([id, value]) => der(0x30, derObjectId(id), der(0x04, value))),
    ...(isCa ? [isCaExtension] : []),
  ];
  const bytes = signed(
    der(
      0x30,
      Buffer.from('a003020102', 'hex'),
      derInteger(serial),
      curves[signer.curve].algorithm,
      nameOf(signer.name),
      der(0x30, year('20'), year('40')),
      nameOf(name),
      publicKey.export({ format: 'der', type: 'spki' }),
      ...(all.length > 0 ? [der(0xa3, der(0x30, ...all))] : []),
    ),
    signer,
  );
  return { der: bytes, certificate: readCertificate(bytes), key: privateKey, name, curve };
}

/** A list that revokes nothing, valid from 2020 to 2040. */
export function makeRevocationList(issuer: Made): Uint8Array {
  const content = der(0x30, derInteger(1), curves[issuer.curve].algorithm, nameOf(issuer.name), year('20'), year('40'));
  return signed(content, issuer);
}

export const pemOf = (...made: readonly Made[]): Uint8Array =>
  Buffer.from(
    made
      .map(
        (one) => `-----BEGIN CERTIFICATE-----\n${Buffer.from(one.der).toString('base64')}\n-----END CERTIFICATE-----\n`,
      )
      .join(''),
  );
