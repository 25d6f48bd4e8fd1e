// Loads the root certificates that are bundled with the program, by vendor. In a packaged app these files lie outside the code archive,
// where they are easier to tamper with, so the hash of each key is pinned here.

import { createPublicKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { assetPath } from '../../common/base/assets.ts';
import { sha256Hex } from '../../common/base/digest.ts';
import { readCertificates, type Certificate } from './certificates.ts';

type PinnedFile = {
  readonly name: string;
  /** The SHA-256 hash of the key's SubjectPublicKeyInfo. */
  readonly key: string;
};

const files = {
  intel: [{ name: 'intel-sgx-root-ca.pem', key: 'a0af031289f5d5d4132f9186068a7fc13628633ba235777472e29b6b6c67a49e' }],
  amd: [
    { name: 'amd-ark-milan.pem', key: '9f056bee44377e29308cb5ffa895bdfb62d18881fa6bed8d6f075b0204089cb9' },
    { name: 'amd-ark-genoa.pem', key: '429a69c9422aa258ee4d8db5fcda9c6470ef15f8cd5a9cebd6cbc7d90b863831' },
    { name: 'amd-ark-turin.pem', key: '4f125410563a2ab9a50356f9243f6fe0b6f73de98603f53f90339c70e9d7ad08' },
  ],
  aws: [{ name: 'aws-nitro-root-g1.pem', key: 'f2caf5ecc6190b4a8399b78bc58a2bbcd0382375db8a1bfd78a82743874fd225' }],
  google: [
    {
      name: 'google-confidential-space-root.crt',
      key: '40b464f4d4ff947572c6b23869a7bccae3f69ba9c81ade6c09d035e4657e40c4',
    },
  ],
} as const satisfies Readonly<Record<string, readonly PinnedFile[]>>;

const logKey: PinnedFile = {
  name: 'rekor.pub.pem',
  key: 'c0d23d6ad406973f9559f3ba2d1ca01f84147d8ffc5b8445c224f98b9591801d',
};

type RootVendor = keyof typeof files;

const read = ({ name }: PinnedFile): Uint8Array => new Uint8Array(readFileSync(assetPath('attestation', name)));

function expectKey(spki: Uint8Array, { name, key }: PinnedFile): void {
  if (sha256Hex(spki) !== key) throw new TypeError(`${name} differs from the file that was shipped with Cloister`);
}

/**
 * Returns the root certificates of the given vendors.
 * @throws TypeError if a file's key does not match its pinned hash.
 */
export function pinnedRoots(...makers: readonly RootVendor[]): readonly Certificate[] {
  return makers.flatMap((maker) =>
    files[maker].flatMap((file) => {
      const certificates = readCertificates(read(file));
      for (const { spki } of certificates) expectKey(spki, file);
      return certificates;
    }),
  );
}

/**
 * Returns the public key of rekor.sigstore.dev as PEM.
 * @throws TypeError if the key does not match its pinned hash.
 */
export function pinnedLogKey(): Uint8Array {
  const pem = read(logKey);
  expectKey(createPublicKey(Buffer.from(pem)).export({ type: 'spki', format: 'der' }), logKey);
  return pem;
}
