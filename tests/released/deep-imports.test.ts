import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { productVersion } from '../../src-enclave/common/base/assets.ts';

const root = join(import.meta.dirname, '../..');

it.each([
  ['base/failure.ts', 'common/base/failure.ts'],
  ['protocol/words/sentence.ts', 'common/i18n/sentence.ts'],
  ['protocol/study/study.ts', 'common/schemas/study/study.ts'],
  ['data/split.ts', 'data/rows/split.ts'],
  ['data/readers/read-records.ts', 'data/readers/read-records.ts'],
  ['federation/coordinator.ts', 'federation/coordinators/fedavg-coordinator.ts'],
  ['federation/participant.ts', 'federation/participants/participant.ts'],
  ['training/recipe.ts', 'ml/training/scale-to-dataset.ts'],
  ['client/hospital/disclosure-gate.ts', 'programs/hospital/disclosure-gate.ts'],
])('the package still exports src-enclave/%s', (released, current) => {
  const resolved = createRequire(import.meta.url).resolve(`cloister/src-enclave/${released}`);
  expect(resolved).toBe(join(root, 'src-enclave', current));
});

it('the path that deployed units name starts the command line', () => {
  const printed = execFileSync(process.execPath, [join(root, 'src-enclave/cli/main.ts'), '--version']);
  expect(printed.toString()).toContain(productVersion());
});
