// What the trainers' formats exclude from training, and the parts of a response that must not be lost.

import { expect, it } from 'vitest';
import { messagesIn, responseIn } from '../../../src-enclave/data/rows/conversation.ts';
import { defaultMasked } from '../../../src-enclave/data/identifiers/default-redaction.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { lines, readAll, write } from './reading.ts';

const user = { role: 'user', content: 'Which dose?' };
const [bad, good] = ['Double it.', 'Keep it.'].map((content) => ({ role: 'assistant', content }));
const cell = (value: unknown): string => `"${JSON.stringify(value).replaceAll('"', '""')}"`;

async function read(name: string, text: string, named = ['conversation', 'completion']) {
  const response = named[1] ?? '';
  const { records, summary } = await readAll(write(temporaryFolder(), name, text), { named, response });
  const notes = Object.fromEntries(summary.notes.map(({ code, args }) => [code, args['count']]));
  return { responses: records.map(({ fields }) => fields[response]), first: records[0]?.fields, notes };
}
const readTurn = async (turn: object) => await read('a.jsonl', lines({ messages: [user, { ...good, ...turn }] }));

it.each([
  [
    'TRL',
    'a.jsonl',
    lines({ prompt: [user], completion: [bad], label: false }, { prompt: [user], completion: [good], label: true }),
  ],
  ['ms-swift', 'a.jsonl', lines({ messages: [user, bad], label: 0 }, { messages: [user, good], label: 1 })],
  [
    'LLaMA-Factory',
    'a.jsonl',
    lines(
      { instruction: 'Dose?', output: bad?.content, kto_tag: false },
      { instruction: 'Dose?', output: good?.content },
    ),
  ],
  ['a row’s loss', 'a.jsonl', lines({ messages: [user, bad], loss: false }, { messages: [user, good], loss: true })],
  ['NeMo', 'a.jsonl', lines({ messages: [user, bad], mask: 'Assistant' }, { messages: [user, good], mask: 'User' })],
  [
    'pandas',
    'a.csv',
    `prompt,completion,label\n${cell([user])},${cell([bad])},False\n${cell([user])},${cell([good])},True\n`,
  ],
])('leaves out and counts a row that %s marks as bad', async (_, name, text) => {
  const { responses, notes } = await read(name, text);
  expect([responses, notes]).toEqual([['Keep it.'], { 'rows-excluded': 1 }]);
});

it('keeps class 0 if `label` numbers more than two classes', async () => {
  const rows = [0, 1, 2].map((label) => ({ prompt: 'Dose?', completion: `${label} mg.`, label }));
  expect((await read('a.jsonl', lines(...rows), ['prompt', 'completion'])).responses).toEqual([
    '0 mg.',
    '1 mg.',
    '2 mg.',
  ]);
});

it('reads `label` as a good/bad rating only beside a response in a trainer’s format', async () => {
  const rows = [false, true].map((label) => ({ prompt: 'Dose?', completion: `${label}.`, reason: `${label}.`, label }));
  expect((await read('a.jsonl', lines(...rows), ['prompt', 'completion'])).responses).toEqual(['true.']);
  expect((await read('a.jsonl', lines(...rows), ['prompt', 'reason'])).responses).toHaveLength(2);
  expect((await readAll(write(temporaryFolder(), 'a.jsonl', lines(...rows)))).records).toHaveLength(2);
});

it.each([
  { loss: false },
  { weight: 0 },
  { loss_scale: 0 },
  { train: false },
  { training: 'False' },
  { masked: true },
  { label: false },
])('keeps a response with %j as context, and drops it at the end', async (mark) => {
  const messages = [user, { ...bad, ...mark }, user, { ...good, loss: null, weight: 1 }, user, { ...bad, ...mark }];
  const { responses, first, notes } = await read('a.jsonl', lines({ messages }));
  expect(messagesIn(first?.['conversation'] ?? '')).toEqual([user, { ...bad, isContext: true }, user]);
  expect([responses, notes]).toEqual([['Keep it.'], { 'responses-excluded': 2 }]);
});

it.each([
  [{ weight: 0.5 }, /"weight" of a response/],
  [{ train_detail: [{ begin_offset: 0, end_offset: 3, train: false }] }, /a part of a response/],
  [{ content: [{ type: 'text', text: 'No.', train: false }] }, /a part of a response/],
  [{ reasoning: { effort: 1 } }, /reasoning of a response is not text/],
  [{ reasoning: 'a\n⟦user⟧\nb' }, /reserves for separating turns/],
])('refuses a response with %j', async (turn, message) => {
  await expect(readTurn(turn)).rejects.toThrow(message);
});

it.each([
  { reasoning_content: 'It works.' },
  { reasoning_content: 'It works.', reasoning: 'It works.\n', thinking: null },
  { thinking: 'It works.' },
  {
    content: [
      { type: 'thinking', thinking: 'It works.' },
      { type: 'text', text: 'Keep it.' },
    ],
  },
])('keeps the reasoning of %j', async (turn) => {
  expect(responseIn((await readTurn(turn)).responses[0] ?? '')).toEqual({ ...good, reasoning: 'It works.' });
});

it('keeps HTML in responses only, and converts RTF', async () => {
  const html = '<p>5 &lt; 6</p>';
  const messages = [user, good, user, good].map((turn) => ({ ...turn, content: turn === user ? user.content : html }));
  const chat = await read('a.jsonl', lines({ messages }));
  expect([chat.responses, messagesIn(chat.first?.['conversation'] ?? '')[1]?.content, chat.notes]).toEqual([
    [html],
    html,
    {},
  ]);
  const table = await read('a.jsonl', lines({ note: html, plan: html }, { note: 'a', plan: '{\\rtf1 Rest.}' }), [
    'note',
    'plan',
  ]);
  expect([table.first?.['note'], table.responses, table.notes]).toEqual(['5 < 6', [html, 'Rest.'], { 'marked-up': 2 }]);
});

it.each([
  [
    '<p>Seen by Dr. <b>M&uuml;ller</b>.</p><ul><li>morning</li></ul>',
    '<p>Seen by Dr. <b>[NAME]</b>.</p><ul><li>morning</li></ul>',
  ],
  [
    '<table><tr><td>Name:</td><td>Anna&nbsp;Schmidt</td></tr></table>',
    '<table><tr><td>Name:</td><td>[NAME]</td></tr></table>',
  ],
  ['<a href="mailto:a.s@example.org">Write</a>', /^<a href="(?!.*example).*Write<\/a>$/],
  ['⟦reasoning⟧\nAsk Dr. Miller\n⟦assistant⟧\nRest.', '⟦reasoning⟧\nAsk Dr. [NAME]\n⟦assistant⟧\nRest.'],
  ['<think>\nAsk Dr. Miller\n</think>\n\nRest.', '<think>\nAsk Dr. [NAME]\n</think>\n\nRest.'],
])('redacts %j and keeps its markup', (text, redacted) => {
  expect(defaultMasked(text)).toMatch(redacted);
});

it.each([
  ['a.jsonl', lines({ instruction: 'Dose?', context: 'Ramipril 5 mg.', response: '5 mg' })],
  ['a.jsonl', lines({ instruction: 'Dose?', input: 'Ramipril 5 mg.', response: '5 mg' })],
  ['a.jsonl', lines({ prompt: 'Dose?\n\nRamipril 5 mg.', completion: '5 mg' })],
  ['a.jsonl', lines({ instruction: 'Dose?', input: '', context: 'Ramipril 5 mg.', output: '5 mg' })],
  ['a.jsonl', lines({ instruction: 'Dose?', question: 'Ramipril 5 mg.', answer: '5 mg' })],
  ['a.csv', 'question,context,answer\nDose?,Ramipril 5 mg.,5 mg\n'],
])('reads one exchange with its context from %s: %s', async (name, text) => {
  expect((await read(name, text)).first).toMatchObject({
    conversation: '⟦user⟧\nDose?\n\nRamipril 5 mg.',
    completion: '5 mg',
  });
});

it('keeps a table’s own conversation column', async () => {
  const { first } = await read('a.csv', 'conversation,question,answer\nDoctor: Hello.,Who?,Doctor\n', [
    'conversation',
    'answer',
  ]);
  expect(first?.['conversation']).toBe('Doctor: Hello.');
});

it('reads a response that is an object as JSON', async () => {
  const output = { type: 'tablet', mg: 5 };
  const shapes = [
    await readTurn({ content: output }),
    await read('a.jsonl', lines({ instruction: 'Dose?', output })),
    await read('a.jsonl', lines({ input: 'Dose?', output }), ['input', 'output']),
  ];
  for (const { responses } of shapes) expect(responses).toEqual(['{"type":"tablet","mg":5}']);
  expect((await readTurn({ content: { type: 'text', text: 'Rest.' } })).responses).toEqual(['Rest.']);
});
