// The rule depends on `@deprecated` comments surviving zod's type inference, which an update of zod or oxlint could end silently.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

const probe = `
import { decodeTerms, type StudyTerms } from '../src-enclave/common/schemas/study/study.ts';
export const direct = (terms: StudyTerms) => [terms.steps, terms.recipe.split, terms.recipe.privacy];
export const destructured = ({ linear, recipe: { keptLayers } }: StudyTerms) => [linear, keptLayers];
export const throughDecoded = (terms: StudyTerms) => decodeTerms(terms).recipe.headFirst;
export const permitted = (terms: StudyTerms) => [decodeTerms(terms).steps, decodeTerms(terms).linear, terms.rounds];
`;

it('oxlint refuses direct reads of the fields that decodeTerms replaces', () => {
  const root = temporaryFolder();
  for (const file of ['oxlint.config.ts', 'build/lint-rules.ts', 'build/layers.ts', 'package.json'])
    cpSync(file, join(root, file));
  for (const folder of ['node_modules', 'src-enclave']) symlinkSync(resolve(folder), join(root, folder), 'junction');
  mkdirSync(join(root, 'src-main'));
  writeFileSync(join(root, 'src-main/probe.ts'), probe);
  const command = [resolve('node_modules/oxlint/bin/oxlint'), '--type-aware', '--format=unix', 'src-main'];
  const { stdout } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  expect(stdout.match(/\w+(?=` is deprecated)/g)?.sort()).toEqual([
    'headFirst',
    'keptLayers',
    'linear',
    'privacy',
    'split',
    'steps',
  ]);
});
