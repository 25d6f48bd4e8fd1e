// What annotation tools export becomes plain rows, without what was rejected there.

import { beforeEach, describe, expect, it } from 'vitest';
import { suggestAnswers } from '../../../src-enclave/data/import/suggest.ts';
import { importAnswerSchemas } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { sourceFacts } from '../../../src-enclave/data/registry/source-facts.ts';
import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, lines, readAll, write } from './reading.ts';

let folder = '';
beforeEach(() => {
  folder = temporaryFolder();
});
const cellsOf = (rows: readonly Readonly<Record<string, string>>[], column: string): unknown[] =>
  rows.map((row) => JSON.parse(row[column] || 'null'));

describe('Label Studio', () => {
  const marked = { from_name: 'ner', type: 'labels', value: { start: 0, end: 6, text: 'Asthma', labels: ['Disease'] } };
  const chosen = (...choices: string[]) => ({ from_name: 'ward', type: 'choices', value: { choices } });
  const task = (text: string, ...annotations: object[]) => ({
    data: { text },
    annotations,
    predictions: [{ result: [chosen('guess')] }],
  });

  it('gives a column for each control, and no spans where nothing was marked', async () => {
    const tasks = [
      task('Well.', { result: [chosen('none')] }),
      task('Asthma.', { result: [marked, chosen('lung'), { type: 'relation', from_id: 'a', to_id: 'b' }] }),
      task('Skipped.', { was_cancelled: true, result: [chosen('lung')] }),
      task('Open.'),
    ];
    const { records, summary } = await readAll(write(folder, 'tasks.json', JSON.stringify(tasks, null, 1)));
    expect(records.map(({ fields }) => fields)).toEqual([
      { 'data.text': 'Well.', ner: '[]', ward: 'none' },
      { 'data.text': 'Asthma.', ner: JSON.stringify([marked.value]), ward: 'lung' },
    ]);
    expect(summary.notes).toMatchObject([
      { code: 'annotations-left-out', args: { count: 1 } },
      { code: 'not-accepted', args: { count: 2 } },
    ]);
  });

  it('reads the ground truth, or else the newest annotation', async () => {
    const at = (day: number, ward: string) => ({ updated_at: `2024-01-0${day}T10:00:00Z`, result: [chosen(ward)] });
    const tasks = [
      task('a', at(2, 'new'), at(1, 'old')),
      task('b', { ...at(1, 'true'), ground_truth: true }, at(2, 'x')),
    ];
    const { records, summary } = await readAll(write(folder, 'tasks.json', JSON.stringify(tasks)));
    expect(records.map(({ fields }) => fields['ward'])).toEqual(['new', 'true']);
    expect(summary.notes).toMatchObject([{ code: 'several-annotations', args: { count: 2 } }]);
  });
});

describe('Prodigy', () => {
  const span = { start: 0, end: 1, label: 'A' };
  const tasks = lines(
    { text: 'a b', spans: [span, { start: 2, end: 3, label: 'B', answer: 'reject' }], answer: 'accept' },
    { text: 'wrong', spans: [span], answer: 'reject' },
    { text: 'unsure', _task_hash: 1, answer: 'ignore' },
    { text: 'nothing', _view_id: 'ner_manual', answer: 'accept' },
  );

  it('leaves out what was rejected or ignored, and counts it', async () => {
    const { records, summary } = await readAll(write(folder, 'db.jsonl', tasks));
    const rows = records.map(({ fields }) => fields);
    expect(cellsOf(rows, 'spans')).toEqual([[span], []]);
    expect(summary.notes.map(({ code, args }) => [code, args['count']])).toEqual([
      ['spans-rejected', 1],
      ['not-accepted', 2],
    ]);
  });

  it('keeps all rows if "answer" is a chosen column, or if the file is not from Prodigy', async () => {
    expect(await fieldsIn(write(folder, 'db.jsonl', tasks), { named: ['text', 'answer'] })).toHaveLength(4);
    expect(await fieldsIn(write(folder, 'qa.jsonl', lines({ question: 'Do?', answer: 'reject' })))).toHaveLength(1);
  });
});

describe('BRAT', () => {
  it('gives the spans beside each text', async () => {
    write(folder, 'a.txt', 'Left and right lung.');
    write(folder, 'a.ann', 'T1\tSide 9 14\tright\r\nT2\tOrgan 0 4;15 19\tLeft lung\r\nR1\tOf Arg1:T1 Arg2:T2\r\n');
    write(folder, 'b.txt', 'Well.');
    write(folder, 'b.ann', '');
    write(folder, 'c.txt', 'Not annotated.');
    write(folder, 'annotation.conf', '[entities]');
    const { records, summary } = await readAll(folder);
    const rows = records.map(({ fields }) => fields);
    expect(cellsOf(rows, 'spans')).toEqual([
      [
        { start: 9, end: 14, label: 'Side', text: 'right' },
        { start: 0, end: 4, label: 'Organ', text: 'Left' },
        { start: 15, end: 19, label: 'Organ', text: 'lung' },
      ],
      [],
      null,
    ]);
    expect([...summary.sourceNotes, ...summary.notes].map(({ code }) => code)).toEqual([
      'spans-in-parts',
      'annotations-left-out',
    ]);
  });

  it('reports the line of an invalid annotation, and asks for the folder if given one .ann file', async () => {
    write(folder, 'a.txt', 'Left lung.');
    const standoff = write(folder, 'a.ann', 'T1\tSide 0 4\tLeft\nT2\tOrgan five 9\tlung\n');
    await expect(readAll(folder)).rejects.toThrow(/line 2 of a\.ann: .*not a BRAT annotation/);
    await expect(readAll(standoff)).rejects.toThrow(/Choose the folder with the \.txt and \.ann files/);
  });
});

describe('CoNLL', () => {
  it.each([
    ['IOB2', 'B-D I-D B-D O B-X'],
    ['IOB1', 'I-D I-D B-D O I-X'],
    ['IOBES', 'B-D E-D S-D O S-X'],
    ['BILOU', 'B-D L-D U-D O U-X'],
  ])('reads %s, whatever the file is called', async (_, tags) => {
    const sentence = ['🫁', 'cancer', 'flu', '"', '#']
      .map((word, at) => `${word} NN ${tags.split(' ')[at]}\r\n`)
      .join('');
    const path = write(folder, 'train.txt', `-DOCSTART- -X- O\r\n\r\n# id = 1\r\n${sentence}\r\nWell NN O`);
    const rows = await fieldsIn(path);
    expect(await inspectSource(path)).toMatchObject({ kind: 'conll', confidence: 'high' });
    expect(rows).toMatchObject([{ text: '🫁 cancer flu " #', document: 'train.txt 1' }, { text: 'Well' }]);
    expect(cellsOf(rows, 'spans')).toEqual([
      [
        { start: 0, end: 8, label: 'D', text: '🫁 cancer' },
        { start: 9, end: 12, label: 'D', text: 'flu' },
        { start: 15, end: 16, label: 'X', text: '#' },
      ],
      [],
    ]);
  });

  it('reports a line without a tag', async () => {
    await expect(readAll(write(folder, 'a.conll', 'No\tO\nfever\n'))).rejects.toThrow(
      /line 2 of a\.conll: .*not a token/,
    );
  });

  it('does not mistake a table of blood groups for CoNLL', async () => {
    const table = `text\tgroup\n${'tired\tO\npale\tB\n'.repeat(60)}`;
    expect(await inspectSource(write(folder, 'a.tsv', table))).toMatchObject({ kind: 'csv' });
  });
});

it.each([
  ['spans', { spans: [{ start: 0, end: 3, label: 'D' }] }],
  ['label', { label: [[0, 3, 'D']] }],
])('suggests entity recognition with the column %s', async (column, marked) => {
  const rows = Array.from({ length: 30 }, (_, row) => ({
    ward: row % 2,
    text: `Flu since ${row} days, with a cough.`,
    ...marked,
  }));
  const facts = await sourceFacts(write(folder, 'a.jsonl', lines(...rows)), importAnswerSchemas.source.parse({}));
  expect(suggestAnswers(facts, 'a.jsonl')).toMatchObject({
    task: { task: 'spans' },
    fields: { columns: { text: 'text', [column]: 'answer' } },
  });
});

it('returns texts verbatim when offsets refer to their characters', async () => {
  const texts = ['Me\u0301nie\u0300re', '<p>No <b>fever</b></p>', 'HÃ¤matom'];
  const path = write(folder, 'a.jsonl', lines(...texts.map((text) => ({ text }))));
  expect((await fieldsIn(path, { isVerbatim: true })).map(({ text }) => text)).toEqual(texts);
  expect((await fieldsIn(path)).map(({ text }) => text)).toEqual(['Ménière', 'No fever', 'Hämatom']);
});
