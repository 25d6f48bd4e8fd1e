// A run that began before the linear stage existed finishes with the fit that it began with. A new run never uses that fit.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { cliHere } from '../support/cli-here.ts';
import { planRun } from '../support/planned-run.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

it.each([true, false])('resumes a run whose options name the linear stage: %s', async (isNew) => {
  const folder = temporaryFolder();
  const [data, out] = [join(folder, 'notes.csv'), join(folder, 'run')];
  // The tiny model cannot tell so many words apart, so the word counts are kept.
  const words =
    'abdomen ankle aorta artery bladder bowel chest colon elbow femur heart kidney liver nerve pelvis spine'.split(' ');
  const rows = Array.from(
    { length: 240 },
    (_, at) => `Day ${at} showed the ${words[at % 16]},${at % 2 ? 'yes' : 'no'}`,
  );
  writeFileSync(data, ['text,label', ...rows].join('\n'));
  const model = await writeTinyModel(join(folder, 'tiny'));
  const flags = { model, data, out, task: 'classification', text: 'text', label: 'label', epochs: '1' };
  await planRun('train', { ...flags, split: '60/20/20' }, join(folder, 'store'));
  const file = join(out, 'options.json');
  const { linearStage, ...earlier } = z.looseObject({}).parse(JSON.parse(readFileSync(file, 'utf8')));
  expect(linearStage).toBe(true);
  if (!isNew) writeFileSync(file, JSON.stringify(earlier));

  const { lines } = await cliHere(['train', '--resume', out], folder, join(folder, 'home'));
  expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({ kind: 'result', test: { accuracy: 1 } });
  expect(readFileSync(join(out, 'adapter/word_head.safetensors')).includes('char_terms')).toBe(isNew);
  expect(lines.some((line) => line.includes('can reveal patients’ sentences'))).toBe(!isNew);
});
