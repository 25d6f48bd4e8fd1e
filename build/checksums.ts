// Writes SHA256SUMS, in the format that `sha256sum --check` reads, for the files of a release.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256Hex } from '../src-enclave/common/base/digest.ts';

/** Covers the installers and bills of materials, whose names hold the version, and the update descriptions. */
export function writeChecksums(folder: string, version: string): void {
  const lines = readdirSync(folder)
    .filter((name) => name.includes(`-${version}-`) || name.startsWith('latest'))
    .toSorted()
    .map((name) => `${sha256Hex(readFileSync(join(folder, name)))}  ${name}\n`);
  writeFileSync(join(folder, 'SHA256SUMS'), lines.join(''));
}
