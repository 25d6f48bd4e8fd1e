import { expect, it } from 'vitest';
import { conversationText, messagesIn, withinTurns } from '../../../src-enclave/data/rows/conversation.ts';
import { defaultMasked } from '../../../src-enclave/data/identifiers/default-redaction.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, lines, readAll, write } from './reading.ts';

const turns = [
  { role: 'system', content: 'Be short.' },
  { role: 'user', content: 'Which medicine?' },
  { role: 'assistant', content: 'Colchicine.' },
  { role: 'user', content: 'Note:\n\nHow long?' },
] as const;
const last = { role: 'assistant', content: 'Four days.' } as const;
const speakers = { system: 'system', user: 'human', assistant: 'gpt' };
const shareGpt = [...turns, last].map(({ role, content }) => ({ from: speakers[role], value: content }));
const cell = (value: unknown): string => `"${JSON.stringify(value).replaceAll('"', '""')}"`;
const history = [['Which medicine?', 'Colchicine.']];

it.each([
  ['messages', 'a.jsonl', lines({ messages: [...turns, last] })],
  ['ShareGPT', 'a.json', JSON.stringify([{ conversations: shareGpt }])],
  [
    'ShareGPT with its system prompt apart',
    'a.jsonl',
    lines({ system: 'Be short.', conversations: shareGpt.slice(1) }),
  ],
  ['lists', 'a.jsonl', lines({ id: 1, prompt: turns, completion: [last] })],
  ['a list and a text', 'a.jsonl', lines({ prompt: turns, completion: last.content })],
  ['a cell', 'a.csv', `id,messages\n1,${cell([...turns, last])}\n`],
  [
    'Alpaca',
    'a.jsonl',
    lines({ system: 'Be short.', history, instruction: 'Note:', input: 'How long?', output: last.content }),
  ],
])('reads all turns of %s', async (_, name, text) => {
  const [fields] = await fieldsIn(write(temporaryFolder(), name, text));
  expect(messagesIn(fields?.['conversation'] ?? '')).toEqual(turns);
  expect(fields?.['completion']).toBe(last.content);
});

it('drops the turns after the last response, unless the conversation is read for prediction', async () => {
  const path = write(temporaryFolder(), 'a.jsonl', lines({ messages: turns }));
  expect((await readAll(path)).records[0]?.fields).toMatchObject({ completion: 'Colchicine.' });
  const [open] = (await readAll(path, { isToAnswer: true })).records;
  expect(messagesIn(open?.fields['conversation'] ?? '')).toEqual(turns);
});

it('keeps a response of weight 0 as context', async () => {
  const messages = [turns[1], { ...turns[2], weight: 0 }, turns[3], last];
  const [fields] = await fieldsIn(write(temporaryFolder(), 'a.jsonl', lines({ messages })));
  expect(messagesIn(fields?.['conversation'] ?? '')[1]).toEqual({ ...turns[2], isContext: true });
});

it('warns if reading only the prompt column flattens a conversation', async () => {
  const path = write(
    temporaryFolder(),
    'a.jsonl',
    lines({ messages: [...turns, last] }, { messages: turns.slice(1, 3) }),
  );
  expect((await readAll(path, { named: ['conversation'] })).summary.notes).toEqual([]);
  expect((await readAll(path, { named: ['prompt'] })).summary.notes).toMatchObject([
    { code: 'conversations-flattened', args: { count: 1 } },
  ]);
});

it('refuses a tool call only if the conversation column is requested', async () => {
  const conversations = [shareGpt[1], { from: 'function_call', value: '{}' }];
  const path = write(temporaryFolder(), 'a.jsonl', lines({ id: 1, conversations }));
  await expect(readAll(path, { named: ['conversation'] })).rejects.toThrow(/line 1 of a.jsonl: .*a tool call/);
  expect((await readAll(path, { named: ['id'] })).records).toHaveLength(1);
});

it('redacts identifiers in every turn, but not the roles', () => {
  const said = ['You help Dr. Anna Schmidt.', 'Name:', 'Call 030 5550 1234 about Mr.', 'Seen on 3 May 2024 by Dr.'];
  const masked = messagesIn(
    defaultMasked(conversationText(turns.map(({ role }, turn) => ({ role, content: said[turn] ?? '' })))),
  );
  expect(masked.map(({ role }) => role)).toEqual(turns.map(({ role }) => role));
  expect(masked.map(({ content }) => content).join()).not.toMatch(/Schmidt|5550|May/);
  const text = conversationText(turns);
  const parts = withinTurns(text, [{ start: 0, end: text.length }]);
  expect(parts.map(({ start, end }) => text.slice(start, end))).toEqual(turns.map(({ content }) => content));
});
