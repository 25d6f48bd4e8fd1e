// Structured extraction with a generative model through the commands: training, prediction without labels, privacy, and a real study.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { metricsSchema } from '../../src-enclave/common/schemas/results/metrics.ts';
import { disclosuresOf } from '../../src-enclave/common/schemas/study/disclosures.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { cliHere } from '../support/cli-here.ts';
import { asJsonLines } from '../support/filled-forms.ts';
import { goldenJson } from '../support/golden.ts';
import { writeRandomModel } from '../support/random-model.ts';
import { runRealStudy } from '../support/real-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { tinyQwen2 } from '../support/tiny-chats.ts';
import { wordsOf } from '../support/command-words.ts';

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

/** Every sixth letter needs several windows. No letter states a date of surgery. */
const letters = range(0, 48).map((row) => ({
  text: `${'All is well. '.repeat(row % 6 === 0 ? 40 : 0)}Seen 13.01.2021. Weight ${50 + row} kg, on digoxin.`,
  weight: 50 + row,
  surgery: null,
  drug: 'digoxin',
}));
const properties = {
  weight: { type: 'integer', unit: 'kg', description: 'Body weight' },
  surgery: { type: 'string', format: 'date' },
  drug: { type: 'string' },
};

async function setUp() {
  const folder = temporaryFolder();
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  await writeRandomModel(join(folder, 'tiny'), tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  write('letters.jsonl', asJsonLines(letters));
  write('form.json', JSON.stringify({ properties }));
  write('all.json', JSON.stringify({ train: range(0, 27), val: range(27, 30), test: range(30, 48) }));
  const here = async (line: string): Promise<unknown> =>
    JSON.parse((await cliHere(wordsOf(line), folder, join(folder, 'store'))).lines.at(-1) ?? '');
  return { folder, write, here, read: (name: string): string => readFileSync(join(folder, name), 'utf8') };
}

const data = '--task fields --data letters.jsonl --text text --split all.json --threads 1';
const model = '--model ./tiny --schema form.json';
const testOf = (result: unknown) => {
  expect(result).not.toHaveProperty('message');
  return z.object({ test: metricsSchema }).parse(result).test;
};

it('quotes every value before and after training, and shows the linear extractor as the baseline', async () => {
  const { here, read } = await setUp();
  const untrained = testOf(await here(`evaluate ${data} ${model}`));
  const trained = testOf(await here(`train ${data} ${model} --targets all --learning-rate 0.01 --epochs 6 --out run`));
  expect(trained.loss).toBeLessThan(untrained.loss);
  expect(trained.microF1).toBeGreaterThan(untrained.microF1 ?? 1);
  const linear = testOf(await here(`train ${data} --schema form.json --out linear`));
  expect(trained.form).toMatchObject({ baseline: 'linear', baselineRight: linear.form?.right });
  expect(read('run/report.html')).toContain('Linear extractor');
  expect(testOf(await here(`evaluate ${data} --adapter run`)).byLabel).toEqual(trained.byLabel);

  for (const source of ['--adapter run', model]) {
    await here(`predict ${source} --data letters.jsonl --text text --threads 1 --out forms.csv --overwrite`);
    const forms = z
      .array(z.record(z.string(), z.string()))
      .parse(parse(read('forms.csv'), { columns: true, bom: true }));
    expect(forms).toHaveLength(letters.length);
    for (const [row, { drug = '?', surgery }] of forms.entries()) {
      expect(letters[row]?.text).toContain(drug);
      expect(['', '2021-01-13']).toContain(surgery);
    }
  }
  for (const [line, reason] of [
    [`train ${data} --model ./tiny --label weight --epsilon 8`, 'Define the form with --schema'],
    [`simulate ${data} ${model} --method split`, '--task fields cannot be combined with --method split'],
    [`evaluate ${data} --model ./tiny --label drug`, 'Pass both --model and --schema'],
    [`evaluate ${data} --adapter run --schema form.json`, 'without --adapter'],
    ['export run --format onnx --out exported', 'needs constrained decoding'],
  ] as const)
    expect(await here(line), line).toMatchObject({ message: expect.stringContaining(reason) });
});

it('trains with differential privacy and no linear baseline, and simulates hospitals in rounds', async () => {
  const { here, read } = await setUp();
  const { form } = testOf(await here(`train ${data} ${model} --epsilon 8 --epochs 1 --batch 9 --out private`));
  expect(form?.fields).toHaveLength(3);
  expect(form?.baseline).toBeUndefined();
  expect(JSON.parse(read('private/plan.json'))).toMatchObject({ privacy: { parties: { train: { people: 27 } } } });
  expect(await here(`simulate ${data} ${model} --hospitals 3 --rounds 1 --out simulated`)).toMatchObject({
    federated: { form: { baseline: 'linear' } },
    localOnly: { form: { fields: { length: 3 } } },
  });
});

const hospitalsIn = ({ folder, write }: Awaited<ReturnType<typeof setUp>>) =>
  Object.fromEntries(
    ['ash', 'birch', 'cedar'].map((name, at) => {
      const split = { train: range(9 * at, 9 * at + 9), val: [], test: range(30 + 6 * at, 36 + 6 * at) };
      write(`${name}.json`, JSON.stringify(split));
      const rows = `--data ${join(folder, 'letters.jsonl')} --text text --split ${join(folder, `${name}.json`)}`;
      return [name, wordsOf(`${rows} --threads 1`)];
    }),
  );

it('trains with differential privacy in a study, and pools its results without a linear baseline', async () => {
  const set = await setUp();
  const { folder, read } = set;
  const how = '--licence MIT --secure-aggregation --results pooled --together steps --epochs 1 --epsilon 8';
  const study = wordsOf(`--task fields --model ${join(folder, 'tiny')} --schema form.json ${how}`);
  const hospitals = hospitalsIn(set);
  hospitals['ash']?.push('--shielded', '--epsilon', '8');
  const { view, saved } = await runRealStudy({ folder, study, hospitals });
  expect(JSON.parse(read('study/study.json'))).toMatchObject({ recipe: { privacy: { epsilon: 8 } } });
  expect(read(`${saved[0]}/README.md`)).toContain('trained with differential privacy (ε 8');
  const { form } = view.counts?.[0]?.pooled?.model ?? {};
  expect(form?.fields).toHaveLength(3);
  expect(form?.baseline).toBeUndefined();
  expect(read('study/results/report.html')).not.toContain('Linear extractor');
});

it('trains in a study with secure aggregation, pools its results, and validates its model in another', async () => {
  const set = await setUp();
  const { folder, here, read } = set;
  const hospitals = hospitalsIn(set);
  const common = '--licence MIT --secure-aggregation --results pooled';
  const study = `--task fields --model ${join(folder, 'tiny')} --schema form.json --together steps --epochs 1 ${common}`;
  const { view, saved } = await runRealStudy({ folder, study: wordsOf(study), hospitals });
  const { byLabel, form } = testOf(await here(`evaluate ${data} --adapter ${saved[0]}`));
  const pooled = view.counts?.[0]?.pooled;
  expect(pooled?.model).toMatchObject({ examples: 18, byLabel, form });
  expect(pooled?.baseline).toMatchObject({ examples: 18, form: { fields: { length: 3 } } });
  expect(read(`${saved[0]}/README.md`)).toContain('may reproduce them');
  expect(read('study/results/report.html')).toMatch(
    /constrained decoding.*Linear extractor|Linear extractor.*constrained decoding/s,
  );
  const terms = termsSchema.parse(JSON.parse(read('study/study.json')));
  const kinds = disclosuresOf(terms, { hasNoise: false }).map(({ kind }) => kind);
  expect(kinds).toEqual(expect.arrayContaining(['gradient', 'test-counts']));
  expect(kinds).not.toContain('word-sums');

  const validation = wordsOf(`--validate ${join(folder, saved[0] ?? '')} ${common}`);
  const validated = await runRealStudy({ folder: temporaryFolder(), study: validation, hospitals });
  expect(validated.view.counts?.[0]?.pooled?.model?.form?.fields).toHaveLength(3);
});
