// Annotation exports from public bug reports give the right spans through `train`, `import` and the wizard's import service.

import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { specOf } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { sourceOf, spanRows } from '../../data/readers/span-rows.ts';
import { annotationForms, type Sentence } from '../../support/annotation-forms.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { importByCommand, importByWizard } from './support/import-both-ways.ts';

const fixture = (name: string): string => join(import.meta.dirname, '../../fixtures/annotations', name);

const beds = Array.from({ length: 20 }, (_, bed): Sentence => [
  { tokens: ['Bed', `${bed}`, 'has'], label: null },
  { tokens: bed === 3 ? ['atrial', 'fibrillation'] : ['gout'], label: 'Disease' },
  { tokens: ['and', 'takes'], label: null },
  { tokens: ['allopurinol'], label: 'Drug' },
  { tokens: ['.'], label: null },
]);
const written = (form: string): string =>
  sourceOf(annotationForms.find(({ name }) => name === form)?.files(beds) ?? {});

const tokenised = 'Bed 3 has [atrial fibrillation](Disease) and takes [allopurinol](Drug) .';
const diseaseOnly = 'Bed 3 has [atrial fibrillation](Disease) and takes allopurinol.';
const gout = 'Tag 1: Übelkeit, Müdigkeit, Völlegefühl, Ödeme, [Gicht](Disease) seit dem Morgen.';

function answersFor(text: string, label: string): ImportAnswers {
  const { task, ...others } = questionAnswers({ permission: { when: 'later' } });
  return {
    ...others,
    task: task && { ...task, task: 'spans' },
    fields: { columns: { [text]: 'text', [label]: 'answer' } },
  };
}

async function train(path: string, text: string, label: string) {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  const flags = `--task spans --text ${text} --label ${label} --epochs 1 --threads 1 --engine onnx --out run`;
  return await runHere(['train', '--data', path, '--model', model, ...flags.split(' ')], folder);
}

/** Returns the rows of the only stored dataset, with their spans marked up. */
async function storedRows(home: string): Promise<readonly string[]> {
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  const rows = [];
  for await (const { first, outcome } of data.datasets.rows(data.datasets.version('questions', null).card))
    rows.push(specOf('spans').target.offsets?.shown(outcome, first) ?? '');
  return rows;
}

describe.each([
  ['numbered.conll', 'text', 'spans', 30, tokenised, null],
  ['tokens.jsonl', 'tokens', 'ner_tags', 12, tokenised, null],
  ['annotators', 'text', 'label', 30, diseaseOnly, 'annotators-one'],
  ['bytes.jsonl', 'text', 'label', 30, gout, 'offsets-bytes'],
  ['label-studio.json', 'data.text', 'label', 30, diseaseOnly, 'spans-unlabelled'],
  ['WebAnno TSV', 'text', 'spans', 20, tokenised, null],
  ['UIMA XMI', 'text', 'spans', 20, tokenised, null],
  ['i2b2 XML', 'text', 'spans', 20, tokenised, null],
])('%s', (name, text, label, count, row, note) => {
  const path = (): string => (name.includes(' ') ? written(name) : fixture(name));
  const notes = note === null ? [] : [note];

  it('is trained on', async () => {
    const { rows } = await spanRows(path(), text, label);
    expect([rows.length, rows.includes(row)]).toEqual([count, true]);
    const end = await train(path(), text, label);
    expect(resultOf(end).test?.byLabel?.map((one) => one.label)).toContain('Disease');
    const data = end.events.find((event) => event.kind === 'started')?.plan.data;
    expect(data && data.train + data.validation + data.test).toBe(count);
    expect(end.events.flatMap((event) => (event.kind === 'warning' ? [event.note?.code] : []))).toEqual(
      expect.arrayContaining(notes),
    );
  });

  it('is imported with the same spans by the command and by the wizard, which suggests its columns', async () => {
    const answers = answersFor(text, label);
    const expected = (await spanRows(path(), text, label)).rows.toSorted();
    const command = await importByCommand(path(), answers);
    expect(command).toMatchObject({ exitCode: 0 });
    expect((await storedRows(command.home)).toSorted()).toEqual(expected);
    const { home, suggestions, read } = await importByWizard(path(), answers);
    expect(suggestions).toMatchObject({ task: { task: 'spans' }, fields: answers.fields });
    expect(read.facts.reading?.notes.map(({ code }) => code)).toEqual(notes);
    expect((await storedRows(home)).toSorted()).toEqual(expected);
  });
});

// One document is too little to train on or to split, so the same formats are trained on above with twenty.
it.each([
  ['inception.tsv', 'webanno-tsv', tokenised],
  ['inception.xmi', 'uima-xmi', diseaseOnly],
  ['n2c2.xml', 'i2b2-xml', diseaseOnly],
])('%s is read as one document', async (name, kind, row) => {
  expect(await spanRows(fixture(name))).toEqual({ rows: [row], notes: {} });
  const answers = answersFor('text', 'spans');
  const problems = expect.arrayContaining([expect.objectContaining({ code: 'no-test-rows' })]);
  expect((await train(fixture(name), 'text', 'spans')).error?.code).toBe('data-single-class');
  expect((await importByCommand(fixture(name), answers)).last).toMatchObject({ problems });
  const { read } = await importByWizard(fixture(name), answers);
  expect(read).toMatchObject({ facts: { source: { kind }, reading: { rows: 1 } }, problems });
});

it('refuses a BRAT folder whose texts changed under a discontinuous span', async () => {
  const [path, answers] = [fixture('changed-brat'), answersFor('text', 'spans')];
  const message = expect.stringMatching(/the span from 47 to 51 quotes words that do not match/);
  expect(refusalOf(await train(path, 'text', 'spans'), 'data-invalid')).toEqual(message);
  expect((await importByCommand(path, answers)).last).toMatchObject({ code: 'data-invalid', message });
  expect((await importByWizard(path, answers)).read.failure).toMatchObject({ code: 'data-invalid', detail: message });
});
