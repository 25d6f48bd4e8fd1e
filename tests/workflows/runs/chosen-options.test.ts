import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { newRunFolder } from '../../../src-enclave/workflows/runs/plan/chosen-options.ts';

it('gives two runs of the same second different folders', () => {
  const atMs = Date.UTC(2027, 0, 1, 9, 30, 59);
  const first = newRunFolder('train', atMs, () => false);
  const second = newRunFolder('train', atMs, (path) => path === first);
  expect([basename(first), basename(second)]).toEqual(['2027-01-01T09-30-59-train', '2027-01-01T09-31-00-train']);
});
