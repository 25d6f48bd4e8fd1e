import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { cliHere } from '../support/cli-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { parseTrainOptions } from '../../src-enclave/programs/cli/train/parse-options.ts';
import { journalEvery } from '../../src-enclave/workflows/runs/run-context.ts';
import { train } from '../../src-enclave/workflows/runs/train.ts';

it.each([true, false])(
  'resumes a run with today’s code, and warns unless it began with 0.5.0 or later: %s',
  async (isNew) => {
    const folder = temporaryFolder();
    const [data, out] = [join(folder, 'notes.csv'), join(folder, 'run')];
    // The tiny model cannot tell so many words apart, so the word counts are kept.
    const words =
      'abdomen ankle aorta artery bladder bowel chest colon elbow femur heart kidney liver nerve pelvis spine'.split(
        ' ',
      );
    const rows = Array.from(
      { length: 240 },
      (_, at) => `Day ${at} showed the ${words[at % 16]},${at % 2 ? 'yes' : 'no'}`,
    );
    writeFileSync(data, ['text,label', ...rows].join('\n'));
    const model = await writeTinyModel(join(folder, 'tiny'));
    const flags = { model, data, out, task: 'classification', text: 'text', label: 'label', epochs: '1' };
    const machine = { cores: 1, storeRoot: join(folder, 'store') };
    const options = parseTrainOptions({ ...flags, split: '60/20/20', engine: 'onnx' }, machine);
    for await (const event of train(options, new AbortController().signal))
      if (event.kind === 'step' && event.step > journalEvery) break;
    const file = join(out, 'options.json');
    const { readerVersion, ...earlier } = z.looseObject({}).parse(JSON.parse(readFileSync(file, 'utf8')));
    expect(readerVersion).toBeDefined();
    if (!isNew) writeFileSync(file, JSON.stringify(earlier));

    const { lines } = await cliHere(['train', '--resume', out], folder, join(folder, 'home'));
    expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({ kind: 'result', test: { accuracy: 1 } });
    expect(readFileSync(join(out, 'adapter/word_head.safetensors')).includes('char_terms')).toBe(true);
    expect(lines.some((line) => line.includes('"recipe-retired"'))).toBe(!isNew);
  },
);
