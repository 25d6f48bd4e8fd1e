// Structured extraction through the commands: from a table to a REDCap file, and from an import to a study with pooled results.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { inForm } from '../../src-enclave/data/forms/in-form.ts';
import { metricsSchema } from '../../src-enclave/common/schemas/results/metrics.ts';
import { disclosuresOf } from '../../src-enclave/common/schemas/study/disclosures.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { plainPrediction } from '../../src-enclave/programs/cli/train/answer-command.ts';
import { predictTexts } from '../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../src-enclave/workflows/runs/predict/predictor.ts';
import { cliHere } from '../support/cli-here.ts';
import { asJsonLines, filledLetters, surgeryDictionary } from '../support/filled-forms.ts';
import { runStudyHere } from '../support/federation/study-here.ts';
import {
  importFile,
  maskAll,
  openStewardData,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';
import { wordsOf } from '../support/command-words.ts';

cacheAssertions();

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

function setUp() {
  const folder = temporaryFolder();
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  write('letters.jsonl', asJsonLines(filledLetters(90)));
  write('dictionary.csv', surgeryDictionary);
  write('all.json', JSON.stringify({ train: range(0, 60), val: [], test: range(60, 90) }));
  const here = async (line: string): Promise<unknown> =>
    JSON.parse((await cliHere(wordsOf(line), folder, join(folder, 'store'))).lines.at(-1) ?? '');
  return { folder, write, here, read: (name: string): string => readFileSync(join(folder, name), 'utf8') };
}

const data = '--task fields --data letters.jsonl --text text --split all.json';
const testOf = (result: unknown) => z.object({ test: metricsSchema }).parse(result).test;

it('trains on redacted letters, evaluates, and writes forms by letter, by patient and for REDCap', async () => {
  const { folder, write, here, read } = setUp();
  const trained = testOf(await here(`train ${data} --schema dictionary.csv --mask-identifiers --out run`));
  expect(trained.form?.right).toBe(30);
  expect(testOf(await here(`evaluate ${data} --adapter run`)).form).toEqual(trained.form);
  expect(read('run/report.html')).toContain('Results by field');

  const letter = (weight: string, day: number) =>
    `Seen by Dr. Hartmann. Body weight was ${weight} kg. The left hip was operated on ${day}.05.2022. We started digoxin today. There was fever at night.`;
  const texts = [letter('81,5', 20), letter('70', 14), letter('>90', 15), ' '];
  write('new.jsonl', asJsonLines(texts.map((text, row) => ({ id: 'aabc'[row], text }))));
  const predict = 'predict --adapter run --data new.jsonl --text text --id id --out';
  const rowsOf = (name: string): unknown => parse(read(name), { columns: true, bom: true });
  expect(await here(`${predict} each.csv`)).toMatchObject({ rows: 4, withoutText: 1 });
  expect(rowsOf('each.csv')).toMatchObject([
    {
      id: 'a',
      weight_kg: '81.5',
      'weight_kg (passage)': expect.stringContaining('[NAME]. Body weight was 81,5 kg'),
      surgery: '2022-05-20',
      side: 'left',
      fever: 'yes',
      drug: 'digoxin',
    },
    { weight_kg: '70', 'weight_kg (review)': '' },
    { weight_kg: '90', 'weight_kg (review)': 'only a bound' },
    { weight_kg: '', 'weight_kg (confidence)': '' },
  ]);
  await here(`${predict} patients.csv --per-patient last,weight_kg=highest`);
  expect(rowsOf('patients.csv')).toMatchObject([
    { id: 'a', letters: '2', weight_kg: '81.5', 'weight_kg (row)': '1', surgery: '2022-05-14', 'surgery (row)': '2' },
    { id: 'b' },
    { id: 'c', letters: '0' },
  ]);
  await here(`${predict} redcap.csv --per-patient first --redcap`);
  expect(read('redcap.csv').split('\r\n')).toEqual([
    'record_id,weight_kg,surgery,side,fever,drug',
    'a,"81,5","2022-05-20","1",1,digoxin',
    'b,,"2022-05-15","1",1,digoxin',
    'c,,,,,',
    '',
  ]);

  const engine = { engine: 'onnx', arithmetic: 'float32', threads: 1, weights: 'stored' } as const;
  const model = await openPredictor({ ...engine, adapter: join(folder, 'run'), model: null, storeRoot: folder });
  const [text = ''] = texts;
  const answers = (await predictTexts(model, [{ text, pair: null }])).map((one) => plainPrediction(one, model.labels));
  await model.dispose();
  const quote = { start: text.indexOf('81,5'), end: text.indexOf(' kg') + 3 };
  expect(answers).toMatchObject([
    { kind: 'fields', fields: { weight_kg: { value: 81.5, quote }, fever: { value: true } } },
  ]);

  for (const [line, reason] of [
    [`${predict} x.csv --per-patient highest`, '"side" has no highest value'],
    [`${predict} x.csv --redcap`, '--per-patient'],
    [`train ${data} --label side --epochs 2`, '--epochs cannot be combined with the linear extractor'],
    [`train ${data} --label side --folds 5`, '--task fields cannot be combined with --folds'],
    ['export run --format onnx --out exported', 'is a linear extractor'],
  ] as const)
    expect(await here(line), line).toMatchObject({ code: 'option-invalid', message: expect.stringContaining(reason) });
});

it('imports forms only with their dates kept, and stores no text value that redaction removed', async () => {
  const { folder, write } = setUp();
  const rows = filledLetters(30).map((row, at) =>
    at > 0 ? row : { ...row, text: `Seen by Dr. Hartmann. ${row.text}`, drug: 'Hartmann' },
  );
  write('letters.jsonl', asJsonLines(rows));
  const steward = await openStewardData(join(folder, 'home'));
  try {
    for (const record of [pilotStudy, pilotApproval]) steward.records.add(record, Date.now());
    const task = {
      task: 'fields',
      dataset: 'hips',
      title: 'Hips',
      noun: 'letter',
      description: '',
      licence: '',
    } as const;
    const fields = {
      columns: { text: 'text', patient: 'person', weight_kg: 'answer', surgery: 'answer', drug: 'answer' },
    } as const;
    const path = join(folder, 'letters.jsonl');
    await expect(importFile(steward, path, questionAnswers({ task, fields }))).rejects.toThrow('dates-needed');
    const override = { reason: 'The form asks for a date.', decidedBy: 'A. Steward', confirmedBy: 'B. Steward' };
    const identifiers = { ...maskAll, decisions: { ...maskAll.decisions, date: 'keep' }, override } as const;
    const signOff = {
      name: 'A. Steward',
      statements: { noOtherIdentifiers: true, mayWithdraw: true },
      secondName: 'B. Steward',
    };
    const card = await importFile(steward, path, questionAnswers({ task, fields, identifiers, 'sign-off': signOff }));
    expect(card.form?.fields.map(({ type }) => type)).toEqual(['number', 'date', 'text']);

    const dataset = await steward.datasets.load('hips', null);
    expect(JSON.stringify(dataset.examples)).not.toContain('Hartmann');
    const inGrams = inForm(dataset, {
      fields: [
        { name: 'surgery', type: 'date' },
        { name: 'Weight kg', type: 'number', unit: 'g', decimals: 0 },
      ],
    });
    expect(
      Object.values(inGrams.examples)
        .flat()
        .find(({ row }) => row === 1)?.annotations,
    ).toEqual([
      { label: 0, value: rows[1]?.surgery },
      { label: 1, value: Math.round(1000 * (rows[1]?.weight_kg ?? 0)) },
    ]);
    expect(() => inForm(dataset, { fields: [{ name: 'fever', type: 'boolean' }] })).toThrow(
      '"fever" is not in the dataset',
    );
  } finally {
    steward.close();
  }
});

it(
  'gives a simulation and a study the same extractor as centralised training, pools its results by field, and validates it',
  { tags: ['release'] },
  async () => {
    const { folder, write, here, read } = setUp();
    const trained = testOf(await here(`train ${data} --schema dictionary.csv --out trained`));
    expect(await here(`simulate ${data} --schema dictionary.csv --hospitals 3 --out simulated`)).toMatchObject({
      federated: { form: trained.form },
      localOnly: { form: { fields: { length: 5 } } },
    });
    const hospitals = ['ash', 'birch', 'cedar'].map((name, at) => {
      write(
        `${name}.json`,
        JSON.stringify({ train: range(20 * at, 20 * at + 20), val: [], test: range(60 + 10 * at, 70 + 10 * at) }),
      );
      const rows = `--data ${join(folder, 'letters.jsonl')} --text text --split ${join(folder, `${name}.json`)}`;
      return [name, wordsOf(`${rows} --threads 1`)] as const;
    });
    const study = '--task fields --schema dictionary.csv --secure-aggregation --results pooled'.split(' ');
    const { view, saved } = await runStudyHere({ folder, study, hospitals: Object.fromEntries(hospitals) });

    const extractorOf = (adapter: string): string =>
      readFileSync(join(folder, adapter, 'word_head.safetensors'), 'base64');
    for (const adapter of ['simulated/adapter', ...saved, 'ash/SIMULATED-adapter'])
      expect(extractorOf(adapter), adapter).toBe(extractorOf('trained/adapter'));
    expect(view.counts?.[0]?.pooled?.model).toMatchObject({ examples: 30, form: trained.form });
    expect(read(`${saved[0]}/README.md`)).toContain('Dates were read before redaction');
    expect(read('study/results/report.html')).toMatch(/A linear model chose the value of each field/);
    const kinds = disclosuresOf(termsSchema.parse(JSON.parse(read('study/study.json'))), { hasNoise: false }).map(
      ({ kind }) => kind,
    );
    expect(kinds).toEqual(['row-count', 'presence', 'linear-sums', 'word-sums', 'test-counts']);

    const validated = await runStudyHere({
      folder: temporaryFolder(),
      study: ['--validate', join(folder, saved[0] ?? ''), '--secure-aggregation', '--results', 'pooled'],
      hospitals: Object.fromEntries(hospitals),
    });
    expect(validated.view.counts?.[0]?.pooled?.model).toMatchObject({
      examples: 90,
      form: { right: 90, fields: { length: 5 } },
    });
  },
);

it('gives two hospitals a members’ code to fit or validate a linear extractor, because they send no updates', async () => {
  const { folder, write, read } = setUp();
  const hospitals = Object.fromEntries(
    ['ash', 'birch'].map((name, at) => {
      const split = { train: range(20 * at, 20 * at + 20), val: [], test: range(60 + 10 * at, 70 + 10 * at) };
      write(`${name}.json`, JSON.stringify(split));
      const rows = `--data ${join(folder, 'letters.jsonl')} --text text --split ${join(folder, `${name}.json`)}`;
      return [name, wordsOf(`${rows} --threads 1`)] as const;
    }),
  );
  const fitted = await runStudyHere({ folder, study: wordsOf('--task fields --schema dictionary.csv'), hospitals });
  const disclosures = disclosuresOf(termsSchema.parse(JSON.parse(read('study/study.json'))), { hasNoise: false });
  const unmasked = disclosures.filter(({ protection }) => protection !== 'secure-sum');
  expect(unmasked.map(({ kind }) => kind).toSorted()).toEqual(['presence', 'row-count']);

  const study = ['--validate', join(folder, fitted.saved[0] ?? '')];
  const validated = await runStudyHere({ folder: temporaryFolder(), study, hospitals });
  expect(validated.view.counts?.[0]?.pooled?.model).toMatchObject({ examples: 60 });
  for (const { events } of [fitted, validated])
    expect(events.get('ash')?.findLast(({ kind }) => kind === 'members')).toMatchObject({
      members: [{ hospital: 'ash' }, { hospital: 'birch' }],
    });
});
