// The whole demo runs only with the release checks, so this short run shows on every change that the built-in encoder learns.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('fine-tunes the clinical encoder to tell affirmed from denied findings that it was not trained on', async () => {
  const folder = temporaryFolder();
  const findings = 'fever cough rash nausea oedema anaemia jaundice sepsis asthma gout pneumonia diabetes'.split(' ');
  const rows = findings.flatMap((finding) => [
    `She has ${finding}.,yes`,
    `She has no ${finding}.,no`,
    `Tests confirmed ${finding}.,yes`,
    `Tests ruled out ${finding}.,no`,
  ]);
  const all = [...rows.keys()];
  writeFileSync(join(folder, 'notes.csv'), ['note,present', ...rows].join('\n'));
  writeFileSync(join(folder, 'split.json'), JSON.stringify({ train: all.slice(0, 32), val: [], test: all.slice(32) }));
  const data = '--data notes.csv --task classification --text note --label present --split split.json';
  // An explicit learning rate leaves out the linear stage, so only the training steps can earn the result.
  const training = '--model minilm-notes --learning-rate 0.002 --epochs 5 --batch 8 --threads 1';
  const { test } = resultOf(await runHere(`train ${data} ${training} --out run`.split(' '), folder));
  expect(test?.linearStage).toBeUndefined();
  expect(test).toMatchObject({ examples: 16, accuracy: 1 });
  expect(test?.loss).toBeLessThan(0.2);
});
