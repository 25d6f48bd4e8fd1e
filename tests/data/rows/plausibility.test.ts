// The plausibility check stops on what misreading readers produce, and lets unusual but correct data pass.

import { expect, it } from 'vitest';
import { fragmentKind } from '../../../src-enclave/data/rows/label-shapes.ts';
import { PlausibilityCheck } from '../../../src-enclave/data/rows/plausibility.ts';
import type { Task } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { renderNote } from '../../../src-enclave/common/i18n/note-messages.ts';

type Rows = {
  readonly texts?: readonly string[];
  readonly outcomes?: readonly (string | readonly string[])[];
  readonly rows?: number;
  readonly known?: readonly string[];
};

/** Checks rows that cycle through the given texts and outcomes. */
async function notesOf(task: Task, { texts = ['Bed 4 is well.'], outcomes = ['no', 'yes'], rows = 60, known }: Rows) {
  const check = new PlausibilityCheck(task, { known });
  for (let row = 0; row < rows; row++) {
    const outcome = outcomes[row % outcomes.length] ?? '';
    const first = texts[row % texts.length] ?? '';
    check.add({ first, second: null, outcome: typeof outcome === 'string' ? outcome : JSON.stringify(outcome) });
  }
  return await check.notes();
}

const joined = ['asthma', 'gout', 'anaemia', 'asthma#gout', 'anaemia#gout', 'anaemia#asthma#gout'];
const mostly = (usual: readonly string[], times: number, rare: string): readonly string[] => [
  ...Array.from({ length: times }, () => usual).flat(),
  rare,
];

it.each<[string, Task, Rows, readonly string[]]>([
  ['numbered tokens', 'spans', { texts: ['1 2 3 4 5 6 7 8'], outcomes: ['[]'] }, ['strong texts-numbers']],
  ['dates as texts', 'classification', { texts: ['2024-03-01 10:00:00'] }, ['strong texts-numbers']],
  ['IDs as documents', 'pretraining', { texts: ['4711'] }, ['strong texts-numbers']],
  ['IDs as prompts', 'generation', { texts: ['4711'] }, ['strong texts-numbers']],
  ['calculations as prompts', 'generation', { texts: ['125 * 4 ='] }, ['weak texts-numbers']],
  ['prompts in ChatML', 'generation', { texts: ['<|im_start|>user\nDose?<|im_end|>'] }, ['strong prompts-templated']],
  ['turns in Llama 2’s template', 'chat', { texts: ['⟦user⟧\n<s>[INST] Dose? [/INST]'] }, ['strong prompts-templated']],
  ['a few templated prompts', 'generation', { texts: ['[INST] Dose?', 'Dose?', 'Why?'] }, ['weak prompts-templated']],
  ['a question about markup', 'generation', { texts: ['What does [INST] mean?'] }, []],
  ['templated documents', 'pretraining', { texts: ['[INST] Dose? [/INST] 5 mg'] }, []],
  ['series of codes', 'classification', { texts: ['496 311 401.9', '428.0'] }, ['weak texts-numbers']],
  ['codes with commas', 'classification', { texts: ['272.4,401.9'] }, ['weak texts-numbers']],
  ['token numbers as texts', 'classification', { texts: ['1 2 3 4'] }, ['strong texts-numbers']],
  ['weights as texts', 'classification', { texts: ['72,5'] }, ['strong texts-numbers']],
  ['numbered grades', 'classification', { outcomes: ['2a) mild', 'ii) moderate', '1.) mild', '3.1) severe'] }, []],
  ['named grades', 'classification', { outcomes: ['Grade 2) mild', 'none'] }, ['weak labels-fragments']],
  ['three label numbers', 'multi-label', { outcomes: [['1', '2'], ['1', '3'], ['1']] }, ['weak labels-everywhere']],
  ['a few empty findings', 'classification', { texts: ['-', 'Normal.', '未见异常'] }, []],
  ['classes coded 1/2', 'classification', { outcomes: ['1', '2.0'] }, ['weak labels-one-two']],
  ['three numbered classes', 'classification', { outcomes: ['1', '2', '3'] }, []],
  ['nine rows', 'classification', { texts: ['4711'], rows: 9 }, []],
  ['vectors', 'multi-label', { outcomes: [['0', '1'], ['0', '1'], ['0']] }, ['strong labels-everywhere']],
  ['class numbers', 'multi-label', { outcomes: [['0', '1'], ['0', '2', '3'], ['0']] }, ['weak labels-everywhere']],
  ['a cohort with one disease', 'multi-label', { outcomes: [['I10', 'E11.9'], ['I10']] }, ['weak labels-everywhere']],
  ['a rare finding', 'classification', { outcomes: mostly(['no'], 99, 'yes'), rows: 500 }, []],
  [
    'one positive in 400',
    'classification',
    { outcomes: mostly(['no'], 399, 'yes'), rows: 400 },
    ['weak labels-everywhere'],
  ],
  ['cut lists', 'multi-label', { outcomes: [['choices', ': ["asthma"', ']'], ['gout']] }, ['strong labels-fragments']],
  [
    'names cut at a comma',
    'multi-label',
    { outcomes: [['Gout (acute', 'left)'], ['Asthma']] },
    ['strong labels-fragments'],
  ],
  [
    'lists as classes',
    'classification',
    { outcomes: ['gout', '{"choices": ["a", "b"]}'] },
    ['strong labels-fragments'],
  ],
  ['classes with odd names', 'classification', { outcomes: ["['lung']", "['heart']"] }, []],
  ['a shortened name', 'classification', { outcomes: ['Carcinoma (not otherw', 'Benign'] }, ['weak labels-fragments']],
  ['one typing error', 'classification', { outcomes: mostly(['no', 'yes'], 20, 'yes]') }, ['weak labels-fragments']],
  ['labels that were named', 'classification', { outcomes: [':)', ':('], known: [':)', ':('] }, []],
  ['unsplit lists', 'multi-label', { outcomes: joined.map((label) => [label]) }, ['strong labels-joined']],
  ['combinations as classes', 'classification', { outcomes: joined }, ['weak labels-joined']],
  ['combinations in lists', 'multi-label', { outcomes: [joined.slice(0, 3), joined.slice(3)] }, ['weak labels-joined']],
])('judges %s', async (_, task, rows, expected) => {
  const notes = await notesOf(task, rows);
  expect(notes.map(({ code, args }) => `${args['evidence']} ${code}`)).toEqual(expected);
  for (const note of notes) expect(renderNote(note, 'de')).toMatch(/^[^{}]+(?:“.*”.*)?$/);
});

it('accepts signs, intervals, list numbers and clinical names as labels', () => {
  const names = ['+', '-', '+/-', '++', '?', '±', '<5', 'HER2+', '[0, 10)', '(10, 20]', ']0;5[', 'a) normal', '1)'];
  const more = ["Crohn's", "5'UTR", '12"', 'Type: "A"', 'Diabetes ("brittle")', 't(9;22)', '[18F]FDG', 'E11.9', '肺炎'];
  expect([...names, ...more].filter((label) => fragmentKind(label) !== null)).toEqual([]);
});

it('quotes no label that is rare or names somebody', async () => {
  const outcomes = mostly(['Dr. Miller]', 'gout]'], 5, 'fell at home]');
  const [note] = await notesOf('classification', { outcomes, rows: 11 });
  expect(note?.args['labels']).toBe('“gout]”, …');
});

it.each<[Task, readonly string[], Record<string, string>, string | undefined]>([
  ['multi-label', ['text', 'dx_1'], { dx_1: 'a', dx_2: 'b', ward: 'c' }, 'dx_2'],
  ['multi-label', ['text', 'dx_1,dx_2'], { dx_1: 'a', dx_2: 'b' }, undefined],
  ['classification', ['text', 'icd9'], { icd10: 'I10', Text2: 'more', exclude: 'yes' }, 'Text2, exclude'],
  ['classification', ['column 1', 'column 3'], { 'column 2': 'a', deleted: 'false' }, undefined],
  ['generation', ['instruction', 'output'], { input: 'The note.', history: '[]', id: '1' }, 'input'],
  ['chat', ['conversation', 'completion'], { chosen: 'Rest.', rejected: 'Run.' }, 'chosen'],
  ['chat', ['conversation', 'completion'], { tools: '[{"name":"dose"}]', system: 'Be brief.' }, 'tools'],
])('for %s with the columns %j and the row %j, reports the ignored columns %s', async (task, used, fields, columns) => {
  const check = new PlausibilityCheck(task, { used });
  for (let row = 0; row < 2; row++) check.addFields(new Map(Object.entries(fields)));
  expect((await check.notes())[0]?.args['columns']).toBe(columns);
});

it.each([
  ['generation', 'question', ['fields-ignored', 'context-unused']],
  ['chat', 'conversation', []],
] as const)('reports a context column if %s leaves it out', async (task, text, codes) => {
  const check = new PlausibilityCheck(task, { used: [text, 'answer'] });
  check.addColumn('context');
  expect((await check.notes()).map(({ code }) => code)).toEqual(codes);
});
