// A decoder classifies with the same recipe as an encoder.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { mainMetrics } from '../../src-enclave/common/schemas/results/run-finding.ts';
import { cliHere, runHere } from '../support/cli-here.ts';
import { resultOf } from '../support/cli-process.ts';
import { longLetters, writeLongLetters } from '../support/long-letters.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeChats } from '../support/tiny-chats.ts';

async function place() {
  const folder = temporaryFolder();
  await writeChats(folder);
  const flags = '--split 60/20/20 --threads 1 --engine onnx'.split(' ');
  const data = [...writeLongLetters(folder, longLetters(80)), ...flags];
  const run = async (line: string) => mainMetrics(resultOf(await runHere([...line.split(' '), ...data], folder)));
  return { folder, data, run };
}

it('has the linear stage in train, and its saved and exported models keep the word features', async () => {
  const { folder, run } = await place();
  const trained = await run('train --model tiny --epochs 1 --out run');
  expect(trained).toMatchObject({ accuracy: 1, linearStage: { accuracy: 1 } });
  expect((await run('evaluate --adapter run --model tiny'))?.loss).toBeCloseTo(trained?.loss ?? NaN, 4);
  const exported = await cliHere(
    'export run --format safetensors --out merged'.split(' '),
    folder,
    join(folder, 'store'),
  );
  expect(exported.lines.join()).toContain('the logits of the word features are added');
  expect(existsSync(join(folder, 'merged/word_head.safetensors'))).toBe(true);
});

it('has the linear stage in a study with secure aggregation', { tags: ['release'] }, async () => {
  const { folder, data } = await place();
  await cliHere(['model', 'add', join(folder, 'tiny')], folder, join(folder, 'store'));
  const own = data.toSpliced(data.indexOf('--task'), 2);
  const { view } = await runStudyHere({
    folder,
    study:
      '--task classification --model tiny --labels no,yes --together steps --rounds 2 --epochs 1 --licence MIT --secure-aggregation --results pooled'.split(
        ' ',
      ),
    hospitals: { ash: own, birch: own, cedar: own },
  });
  expect(view.counts?.[0]?.pooled).toMatchObject({ model: { accuracy: 1 }, linear: { accuracy: 1 } });
});
