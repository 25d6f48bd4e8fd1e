// The test for membership finds what a model learned by heart, and no more than a coin where noise hid it.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { writeSmallData } from '../../support/cli-data.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { judgeAttack } from '../../../src-enclave/ml/training/dp/membership.ts';

const attack = z.object({ right: z.number(), error: z.number(), auroc: z.number(), found: z.number() });
const found = z.object({ attacks: z.object({ loss: attack, ratio: attack }), allowed: z.number().nullable() });

let folder = '';
let flags: readonly string[] = [];

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-membership-'));
  const model = await writeTinyModel(join(folder, 'tiny'));
  const data = writeSmallData(folder, { train: 60, validation: 0, test: 120 });
  flags = [...data, '--model', model, '--max-tokens', '32', '--threads', '1', '--batch', '20', '--targets', 'all'];
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function audited(run: string, ...more: readonly string[]) {
  resultOf(await runHere(['train', ...flags, '--out', run, ...more], folder));
  const { exitCode, lines, stderr } = await cliHere(['audit', 'privacy', run], folder, join(folder, 'store'));
  expect([exitCode, stderr]).toEqual([0, '']);
  return found.parse(JSON.parse(lines.at(-1) ?? ''));
}

it('a membership attack beats chance on a model that has memorised its texts', async () => {
  const { attacks, allowed } = await audited('by-heart', '--epochs', '60', '--learning-rate', '0.02');
  expect(attacks.loss.right - attacks.loss.error).toBeGreaterThan(0.5);
  expect(allowed).toBeNull();
});

it('no membership attack exceeds the bound that the run’s differential privacy sets', async () => {
  const { attacks, allowed } = await audited('hidden', '--epochs', '3', '--epsilon', '1');
  expect(allowed).toBeLessThan(0.6);
  for (const { right, error } of Object.values(attacks)) expect(right - 3 * error).toBeLessThan(allowed ?? 0);
});

it('an attack is scored on held-out texts', () => {
  const spread = Array.from({ length: 100 }, (_, index) => index);
  expect(
    judgeAttack(
      spread.map((value) => value + 1000),
      spread,
    ),
  ).toMatchObject({ auroc: 1, found: 1 });
  expect(judgeAttack(spread, spread).right).toBeCloseTo(0.5, 1);
  expect(() => judgeAttack([1], [2])).toThrow(RangeError);
});
