import { afterAll, expect, it, onTestFinished } from 'vitest';
import { embeddedModels, readDistillation } from '../../../src-enclave/ml/model/built-in.ts';
import { openCheckpoint, withInt8Weights } from '../../../src-enclave/ml/model/checkpoint.ts';
import { openModelCatalogue } from '../../../src-enclave/ml/model/store/model-catalogue.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const embedded = embeddedModels();
const [general, clinical] = [openCheckpoint(embedded['minilm-med']), openCheckpoint(embedded['minilm-clinical'])];
afterAll(() => {
  general.close();
  clinical.close();
});

it('merges the distillation into every linear layer', () => {
  const { updates, rank } = readDistillation();
  expect(updates.size).toBe(36);
  for (const [module, { a, b, scale }] of updates) {
    const [name, rows] = [`bert.${module}.weight`, { from: 5, to: 6 }];
    const [before, after] = [general.weights.read(name, false, rows), clinical.weights.read(name, false, rows)];
    const errors = before.map((value, i) => {
      const factors = b.values.subarray(5 * rank, 6 * rank);
      const change = factors.reduce((sum, factor, k) => sum + factor * (a.values[k * before.length + i] ?? 0), 0);
      return Math.abs(value + scale * change - (after[i] ?? 0));
    });
    expect(Math.max(...errors)).toBeLessThan(1e-6);
  }
});

it.each([
  ['minilm-clinical', '1125249ca46abab6'],
  ['minilm-notes', '013daf106c5f0199'],
] as const)('keeps the weights of %s, whose hash stored runs and studies record', (name, hash) => {
  const checkpoint = openCheckpoint(embedded[name]);
  onTestFinished(() => checkpoint.close());
  expect([checkpoint.name, checkpoint.sha256().slice(0, 16)]).toEqual([name, hash]);
});

it('never offers the unmerged integers to an engine', () => {
  const name = 'bert.encoder.layer.0.attention.self.query.weight';
  expect(clinical.weights.int8Rows(name)).toBeNull();
  expect(withInt8Weights(clinical).weights.int8Rows(name)?.scales).not.toEqual(general.weights.int8Rows(name)?.scales);
});

it('lists the clinical encoder with its own hash, and refuses to add a copy', async () => {
  const models = openModelCatalogue({ root: temporaryFolder(), embedded, now: () => new Date() });
  expect(await models.info('minilm-clinical')).toMatchObject({ isEmbedded: true, sha256: clinical.sha256() });
  expect(clinical.sha256()).not.toBe(general.sha256());
  await expect(models.add(embedded['minilm-clinical'], { name: 'copy' })).rejects.toMatchObject({
    code: 'model-exists',
  });
});
