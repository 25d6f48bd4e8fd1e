// `cloister predict` as a person types it, with a tiny model that was trained on masked notes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { readRecords } from '../../../src-enclave/data/readers/read-records.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { fakeContext } from './support/fake-context.ts';
import { wordsOf } from '../../support/command-words.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-predict-'));
const at = (name: string): string => join(folder, name);
const isCase = (row: number): boolean => row % 3 === 0;
const note = (row: number, doctor = 'Okafor'): string =>
  `Dr. ${doctor} saw the patient on day ${row % 17}. ${isCase(row) ? 'Confused and agitated at night.' : 'Calm and sleeping well.'}`;
const noteRows = (count: number) =>
  Array.from({ length: count }, (_, row) => ({
    id: String(row).padStart(5, '0'),
    ward: `W${row % 4}`,
    text: note(row),
    label: isCase(row) ? 'yes' : 'no',
  }));

function write(name: string, rows: readonly object[]): string {
  writeFileSync(at(name), rows.map((row) => JSON.stringify(row)).join('\n'));
  return at(name);
}

const table = (name: string): Record<string, string>[] => parse(readFileSync(at(name)), { bom: true, columns: true });
const flagsOf = (data: string, out: string, more: readonly string[]): string[] => [
  'predict',
  ...wordsOf(
    `--adapter ${at('run')} --model ${at('tiny')} --data ${data} --text text --id id --out ${at(out)} --threads 1`,
  ),
  ...more,
];

/** `stopsAfter`: Ctrl-C once so many rows are told to be done. */
async function predict(data: string, out: string, more: readonly string[] = [], stopsAfter = Infinity) {
  const context = fakeContext({ dataRoot: at('store') });
  const nowMs = (): number => {
    if (Number(context.stdout.objects.at(-1)?.['doneBytes']) >= stopsAfter) context.interrupts.emit('SIGINT');
    return (context.clock.ms += 1000);
  };
  const exitCode = await runProgram([...flagsOf(data, out, more), '--json'], { ...context, nowMs });
  return { exitCode, last: context.stdout.objects.at(-1), told: context.stdout.objects };
}

async function train(out: string, more: string): Promise<void> {
  const data = `--data train.jsonl --task classification --text text --label label --model ${at('tiny')}`;
  resultOf(await runHere(wordsOf(`train ${data} --out ${out} --threads 1 ${more}`), folder));
}

beforeAll(async () => {
  await writeTinyModel(at('tiny'));
  write('train.jsonl', noteRows(120));
  write('new.jsonl', noteRows(700));
  await train('run', '--mask-identifiers --adapter head --epochs 12');
  await predict(at('new.jsonl'), 'whole.csv');
}, 120_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('the prediction table', () => {
  it('has a line for each row, in their order, with its id, label and probabilities', () => {
    const lines = table('whole.csv');
    expect(Object.keys(lines[0] ?? {})).toEqual(['row', 'id', 'label', 'p(no)', 'p(yes)', 'passage', 'note']);
    expect(lines.map(({ id, label }) => ({ id, label }))).toEqual(
      noteRows(700).map(({ id, label }) => ({ id, label })),
    );
    for (const line of lines) expect(Number(line['p(no)']) + Number(line['p(yes)'])).toBeCloseTo(1, 5);
    expect(existsSync(at('whole.csv.unfinished'))).toBe(false);
  });

  it('is computed from texts redacted as in training, and marks rows without text', async () => {
    const texts = [note(0, 'Okafor'), ' ', note(0, 'Lindqvist-Brown')];
    const rows = texts.map((text, id) => ({ id, text }));
    const { last } = await predict(write('names.jsonl', rows), 'names.csv');
    expect(last).toMatchObject({ kind: 'result', rows: 3, withoutText: 1, isMasked: true, shift: null });
    const [first, empty, third] = table('names.csv');
    expect(empty).toMatchObject({ row: '2', id: '1', label: '', 'p(yes)': '', note: 'not answered: no text' });
    expect({ ...third, row: '1', id: '0' }).toEqual(first);
    expect(readFileSync(at('names.csv'), 'utf8')).not.toMatch(/Okafor|Lindqvist/);
  });

  it('names the deciding passage of a long text, and marks a text over the token limit as not answered', async () => {
    const calm = Array.from({ length: 12 }, (_, row) => note(3 * row + 1)).join(' ');
    const texts = [
      `${calm} ${'Confused and agitated at night. '.repeat(20)}${calm}`,
      'a '.repeat(66_000),
      note(0).replace('. C', '.\nC'),
      note(1),
    ];
    const rows = texts.map((text, id) => ({ id, text }));
    const { last } = await predict(write('letters.jsonl', rows), 'letters.csv');
    expect(last).toMatchObject({ rows: 4, tooLong: 1, truncated: 0, mostTokens: 65_536 });
    const [long, refused, short, calmOnly] = table('letters.csv');
    expect(long?.['passage']?.length).toBeLessThan(400);
    expect(long?.['passage']).toMatch(long?.['label'] === 'yes' ? /Confused/ : /^$/);
    expect(refused).toMatchObject({ label: '', note: 'not answered: longer than the model can read' });
    expect(short?.['passage']).toBe('Dr. [NAME] saw the patient on day 0. Confused and agitated at night.');
    expect(calmOnly).toMatchObject({ label: 'no', passage: '' });
    const alone = await predict(write('alone.jsonl', rows.slice(1, 2)), 'alone.csv');
    expect(alone).toMatchObject({ exitCode: 2, last: { message: expect.stringContaining('65,536 tokens') } });
  });

  it('keeps ids as text, in a CSV and in a workbook', async () => {
    const ids = ['=1+1', '@SUM(A1)', '+49 30', '00123', '12345678901234567890', 'a "b", <c> & d', '-5', '_x0041_'];
    const rows = ids.map((id) => ({ id, text: note(1) }));
    await predict(write('ids.jsonl', rows), 'ids.csv');
    expect(table('ids.csv').map(({ id }) => id)).toEqual(ids.map((id, index) => (index < 3 ? `'${id}` : id)));
    await predict(at('ids.jsonl'), 'ids.xlsx');
    const read: (string | undefined)[] = [];
    for await (const { fields } of readRecords(at('ids.xlsx'))) read.push(fields.get('id'));
    expect(read).toEqual(ids);
  });

  it('counts correct predictions against a column of true labels, ignoring case', async () => {
    const rows = ['YES', 'yes', 'no', 'maybe', ''].map((label, id) => ({ id, text: note(id), label }));
    const { last } = await predict(write('truth.jsonl', rows), 'truth.csv', ['--label', 'label']);
    expect(last).toMatchObject({
      unknownLabels: 1,
      labels: [
        { label: 'no', predicted: 3, truly: 1, right: 1 },
        { label: 'yes', predicted: 2, truly: 2, right: 1 },
      ],
    });
  });
});

describe('an interrupted prediction table', () => {
  it('is kept, is not overwritten by default, and resumes to the same file', async () => {
    const stopped = await predict(at('new.jsonl'), 'stopped.csv', [], 128);
    expect(stopped).toMatchObject({
      exitCode: 130,
      last: { message: expect.stringContaining('256 finished rows are saved') },
    });
    expect(existsSync(at('stopped.csv'))).toBe(false);
    expect(table('stopped.csv.unfinished/table.csv')).toEqual(table('whole.csv').slice(0, 256));
    expect((await predict(at('new.jsonl'), 'stopped.csv')).last).toMatchObject({ code: 'run-exists' });
    const other = await predict(write('other.jsonl', noteRows(699)), 'stopped.csv', ['--resume']);
    expect(other.last).toMatchObject({ code: 'run-exists', message: expect.stringContaining('different rows') });

    appendFileSync(at('stopped.csv.unfinished/table.csv'), '257,"half a li');
    const { told, last } = await predict(at('new.jsonl'), 'stopped.csv', ['--resume']);
    expect(told[0]).toMatchObject({ kind: 'progress', doneBytes: 256, totalBytes: 700 });
    expect(last).toMatchObject({ rows: 700, labels: [{ predicted: 466 }, { predicted: 234 }] });
    expect(readFileSync(at('stopped.csv'))).toEqual(readFileSync(at('whole.csv')));
  });

  it('resumes to the same workbook after the process is killed', async () => {
    await predict(at('new.jsonl'), 'whole.xlsx');
    const words = [builtProgram('cloister'), ...flagsOf(at('new.jsonl'), 'killed.xlsx', [])];
    const child = spawn(process.execPath, words, {
      env: { ...process.env, CLOISTER_HOME: at('store') },
      stdio: 'ignore',
    });
    const ended = once(child, 'close');
    const isBegun = (): boolean => existsSync(at('killed.xlsx.unfinished/state.json'));
    await expect.poll(isBegun, { interval: 2, timeout: 60_000 }).toBe(true);
    child.kill('SIGKILL');
    await ended;
    expect((await predict(at('new.jsonl'), 'killed.xlsx', ['--resume'])).exitCode).toBe(0);
    expect(readFileSync(at('killed.xlsx'))).toEqual(readFileSync(at('whole.xlsx')));
  }, 90_000);
});

describe('refuses, without losing anything,', () => {
  it.each([
    [['--text', 'letter'], 'has no column "letter". Its columns are: id, ward, text, label'],
    [['--id', 'patient'], 'has no column "patient"'],
    [['--label', 'ward'], '"ward" does not contain this adapter’s labels (no, yes)'],
    [['--pair', 'ward'], 'trained on single texts'],
    [['--out', at('new.jsonl')], 'must not be the input file'],
    [['--out', folder], 'not a valid file path'],
    [['--out', at('mine.csv/answers.csv')], 'not a valid file path'],
  ])('%j', async (flags, words) => {
    writeFileSync(at('mine.csv'), 'mine');
    const refused = await predict(at('new.jsonl'), 'mine.csv', ['--overwrite', ...flags]);
    expect(refused).toMatchObject({ exitCode: 2, last: { message: expect.stringContaining(words) } });
    expect(readFileSync(at('mine.csv'), 'utf8')).toBe('mine');
    expect(existsSync(at('mine.csv.unfinished'))).toBe(false);
  });

  it('an existing output file, unless --overwrite is given', async () => {
    const data = write('few.jsonl', noteRows(2));
    writeFileSync(at('there.csv'), 'mine');
    expect((await predict(data, 'there.csv', ['--resume'])).last).toMatchObject({ code: 'run-exists' });
    expect(readFileSync(at('there.csv'), 'utf8')).toBe('mine');
    await predict(data, 'there.csv', ['--overwrite']);
    expect(table('there.csv')).toHaveLength(2);
  });

  it('a study whose server keeps the model', async () => {
    mkdirSync(at('kept'));
    writeFileSync(at('kept/study.json'), '{}');
    const { last } = await predict(at('new.jsonl'), 'kept.csv', ['--adapter', at('kept')]);
    expect(last).toMatchObject({ code: 'adapter-invalid', message: expect.stringContaining('server keeps the model') });
  });
});

describe('new texts', () => {
  const unlike = (text: (row: number) => string) => noteRows(30).map((one, row) => ({ ...one, text: text(row) }));
  const german = unlike((row) => `Der Patient war in der ${row}. Nacht unruhig und verwirrt.`);

  it.each([
    ['alike', noteRows(30), false, false],
    ['german', german, true, false],
    ['long', unlike((row) => note(row).repeat(4)), false, true],
  ])('are compared with the training texts: %s', async (name, rows, hasOtherWords, hasOtherLength) => {
    const { last } = await predict(write(`${name}.jsonl`, rows), `${name}.csv`);
    expect(last).toMatchObject({ shift: { hasOtherWords, hasOtherLength } });
  });

  it('get a note each if they are unlike the training texts', async () => {
    const texts = [note(1), 'Calm.', note(1).repeat(4), german[0]?.text];
    const { last } = await predict(
      write(
        'mixed.jsonl',
        texts.map((text, id) => ({ id, text })),
      ),
      'mixed.csv',
    );
    expect(last).toMatchObject({ unlikeTraining: 3, otherLanguage: 1, languages: ['en'], shift: null });
    expect(table('mixed.csv').map((line) => line['note'])).toEqual([
      '',
      'much shorter than the training texts',
      'much longer than the training texts',
      'in another language than the training texts',
    ]);
  });

  it('are not compared after DP-SGD training, because its adapter has no text profile', async () => {
    await train('private', '--epsilon 8 --adapter head --epochs 1');
    expect(existsSync(at('private/adapter/text-profile.json'))).toBe(false);
    const { last } = await predict(write('private.jsonl', german), 'private.csv', [
      '--adapter',
      at('private'),
      '--allow-unusable',
    ]);
    expect(last).toMatchObject({ rows: 30, shift: null });
  });
});

describe('a script', () => {
  it('gets JSON Lines if it asks for them, and no CSV under the name of another format', async () => {
    const rows = [
      { id: '007\u2028', text: note(0) },
      { id: '008', text: '' },
    ];
    await predict(write('two.jsonl', rows), 'two-said.jsonl');
    const lines = readFileSync(at('two-said.jsonl'), 'utf8').trimEnd().split('\n');
    expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
      { row: 1, id: expect.stringMatching(/^007/), label: 'yes', 'p(yes)': expect.any(Number), note: null },
      { row: 2, id: '008', label: null, 'p(yes)': null, note: 'not answered: no text' },
    ]);
    expect((await predict(at('two.jsonl'), 'two.parquet')).last).toMatchObject({ code: 'option-invalid' });
  });

  it.each([
    ['header.csv', 'id,text\n'],
    ['nothing.jsonl', ''],
  ])('gets an empty table for %s, which has no rows', async (name, content) => {
    writeFileSync(at(name), content);
    expect(await predict(at(name), `${name}.csv`)).toMatchObject({ exitCode: 0, last: { rows: 0 } });
    expect(readFileSync(at(`${name}.csv`), 'utf8')).toMatch(/^\uFEFFrow,id,label,.*\r\n$/);
  });

  it('gets a result line from `answer` with a text', async () => {
    const { lines } = await cliHere(['answer', note(0), '--adapter', 'run', '--threads', '1'], folder, at('store'));
    expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
      { kind: 'result', command: 'answer', prediction: { label: 'yes' } },
    ]);
  });

  it('evaluates a new file whole, with the task and columns of the run', async () => {
    write('gold.jsonl', noteRows(60));
    const rowsOf = async (flags: string) =>
      resultOf(await runHere(wordsOf(`evaluate --adapter run --threads 1 ${flags}`), folder)).test?.examples;
    expect(await rowsOf('--data gold.jsonl')).toBe(60);
    expect(await rowsOf('--data gold.jsonl --split 0.8')).toBe(6);
    expect(await rowsOf('--data train.jsonl')).toBe(12);
  });
});
