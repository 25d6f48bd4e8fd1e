// A document in the form of AWS Nitro Enclaves (aws-nitro-enclaves-nsm-api, docs/attestation_process.md) under a root that is
// nobody's. `node tests/support/attestation/made-nitro.ts` writes the one that the check-up of an installation verifies.

import { sign } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { encode } from 'cborg';
import { assetPath } from '../../../src-enclave/common/base/assets.ts';
import { makeCertificate, pemOf } from './made-certificates.ts';

const root = makeCertificate('Made-up root', true, undefined, { curve: 'p384' });
const zone = makeCertificate('Made-up zone', true, root, { curve: 'p384', serial: 2 });
const leaf = makeCertificate('Made-up enclave', false, zone, { curve: 'p384', serial: 3 });

export const nitroRoot = root.certificate;

type Enclave = { readonly image?: number; readonly nonce?: Uint8Array };

/** @param image Every byte of its first three registers; 0 is an enclave that can be debugged. */
export function makeNitroDocument({ image = 0xab, nonce }: Enclave = {}): Uint8Array {
  const header = encode(new Map([[1, -35]]));
  const payload = encode({
    module_id: 'made-up',
    digest: 'SHA384',
    timestamp: Date.UTC(2026, 0, 1),
    pcrs: new Map([0, 1, 2].map((index) => [index, new Uint8Array(48).fill(image)])),
    certificate: leaf.der,
    cabundle: [root.der, zone.der],
    nonce: nonce ?? null,
  });
  const signed = encode(['Signature1', header, new Uint8Array(), payload]);
  const signature = sign('sha384', signed, { key: leaf.key, dsaEncoding: 'ieee-p1363' });
  return encode([header, new Map(), payload, new Uint8Array(signature)]);
}

if (import.meta.main) {
  writeFileSync(assetPath('attestation', 'self-test', 'document.cose'), makeNitroDocument());
  writeFileSync(assetPath('attestation', 'self-test', 'root.pem'), pemOf(root));
}
