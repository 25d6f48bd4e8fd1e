// --weight-decay and --warmup reach the optimiser in every way of training.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { runHere } from '../support/cli-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const rows = '--data rows.csv --task classification --text text --label label --model tiny --threads 1 --engine onnx';
const simulate = 'simulate --hospitals 3 --partition iid --no-local --rounds 1 --epochs 2';
const stepSchema = z.object({ kind: z.literal('step'), learningRate: z.number() });

it.each([
  'train --epochs 2',
  'train --epochs 2 --epsilon 8',
  `${simulate} --together steps --no-secure-aggregation`,
  `${simulate} --together rounds --no-secure-aggregation`,
  `${simulate} --method split`,
  `${simulate} --together steps --aggregate secure`,
])('%s', async (way) => {
  const folder = temporaryFolder();
  writeFileSync(
    join(folder, 'rows.csv'),
    ['text,label', ...Array.from({ length: 60 }, (_, row) => `case ${row},${row % 2}`)].join('\n'),
  );
  await writeTinyModel(join(folder, 'tiny'));
  const run = async (out: string, more: string) => {
    await runHere(`${way} ${rows} --batch 8 --learning-rate 0.01 --out ${out} ${more}`.trim().split(' '), folder);
    const events = readFileSync(join(folder, out, 'metrics.jsonl'), 'utf8')
      .trim()
      .split('\n');
    return {
      rates: events.flatMap((line) => stepSchema.safeParse(JSON.parse(line)).data?.learningRate ?? []),
      adapter: readFileSync(join(folder, out, 'adapter', 'adapter_model.safetensors')),
    };
  };
  const slowly = await run('slowly', '--warmup 1');
  expect(slowly.rates[0]).toBe(0);
  expect(slowly.rates.at(-1)).toBe(Math.max(...slowly.rates));
  // Noise makes every adapter another one.
  if (way.includes('--epsilon')) return;
  const decayed = await run('decayed', '--warmup 1 --weight-decay 0.5');
  expect(decayed.adapter.equals(slowly.adapter)).toBe(false);
});
