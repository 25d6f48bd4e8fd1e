import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sha256Hex } from '../../../src-enclave/common/base/digest.ts';
import { ownRelease, releaseDigestOf } from '../../../src-enclave/common/base/release.ts';

it('hashes the names and contents of the files, and ignores .DS_Store', () => {
  const root = mkdtempSync(join(tmpdir(), 'cloister-release-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const paths = ['assets/a', 'package.json', 'src-enclave/common/base/b.ts'];
  for (const folder of ['assets', 'src-enclave/common/base']) mkdirSync(join(root, folder), { recursive: true });
  for (const path of [...paths, 'assets/.DS_Store']) writeFileSync(join(root, path), path);
  const digest = releaseDigestOf(root);
  expect(digest).toBe(sha256Hex(paths.map((path) => `${sha256Hex(path)}  ${path}\n`).join('')));
  renameSync(join(root, 'assets/a'), join(root, 'assets/b'));
  expect(releaseDigestOf(root)).not.toBe(digest);
});

it('computes its own digest from the folder that it runs from', () => {
  expect(ownRelease().digest).toBe(releaseDigestOf(join(import.meta.dirname, '../../..')));
});
