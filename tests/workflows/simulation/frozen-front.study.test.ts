// `train --cut`: the layers in front are computed once for each text; the steps are those of computing them each time.

import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { resolveRunOptions, trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import { trainerOptions, trainerNumbers } from '../../../src-enclave/ml/recipe/schedule.ts';
import { prepareRun } from '../../../src-enclave/workflows/runs/prepare-run.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { Trainer } from '../../../src-enclave/ml/training/trainer.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-front-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('training on cached hidden states gives the same losses as computing the whole model in every step', async () => {
  writeSmallData(folder, { train: 24, validation: 4, test: 8 });
  const files = { data: join(folder, 'data.csv'), split: join(folder, 'split.json'), out: join(folder, 'run') };
  const columns = { task: 'pair', text: 'chq', pair: 'faq', label: 'entails' };
  const settings = { epochs: 2, batch: 8, maxTokens: 32, threads: 1, dropout: 0, cut: 1 };
  const model = await writeTinyModel(join(folder, 'tiny'));
  const choices = trainSchema.parse({ ...files, ...columns, ...settings, model });
  const options = resolveRunOptions('train', choices, { cores: 1, storeRoot: join(folder, 'store'), given: [] });
  const losses: number[] = [];
  for await (const event of train(options, new AbortController().signal))
    if (event.kind === 'step') losses.push(event.loss);
  expect(existsSync(join(folder, 'run/hidden-states/train'))).toBe(false);

  const whole = await prepareRun(options, null);
  const { texts, initial, plan, definition } = whole;
  expect(definition.layout.entries.some(({ name }) => name.includes('layer.0.'))).toBe(false);
  const recipe = { ...trainerNumbers(plan.recipe), epochs: 2 };
  const trainer = new Trainer(whole.session, texts.train, trainerOptions(recipe, losses.length), { initial });
  const expected: number[] = [];
  for await (const { loss } of trainer.run()) expected.push(loss);
  await whole.dispose();
  expect(losses).toHaveLength(6);
  for (const [step, loss] of losses.entries()) expect(loss).toBeCloseTo(expected[step] ?? Number.NaN, 4);
});
