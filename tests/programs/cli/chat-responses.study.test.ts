// Rated responses, reasoning and HTML, from a file and from a registered dataset to the trained adapter.

import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { chatFixture } from '../../support/chat-templates.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import {
  importFile,
  openStewardData,
  pilotApproval,
  pilotStudy,
  questionAnswers,
  writePassphrase,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeChats } from '../../support/tiny-chats.ts';
import { importByCommand, importByWizard } from './support/import-both-ways.ts';
import { wordsOf } from '../../support/command-words.ts';

const computing = '--threads 1';

async function setUp(hasThinkingTemplate: boolean) {
  const folder = temporaryFolder();
  await writeChats(folder);
  if (hasThinkingTemplate) copyFileSync(chatFixture('chat_template.jinja'), join(folder, 'tiny/chat_template.jinja'));
  const run = async (line: string) => await runHere(wordsOf(`${line} ${computing}`), folder);
  const train = async (flags: string) => {
    const end = await run(`train --model tiny --answers 0 --out one ${flags}`);
    resultOf(end);
    const notes = end.events.flatMap((event) =>
      event.kind === 'warning' && event.code === 'data-note' && event.note ? [event.note] : [],
    );
    const sidecar = readFileSync(join(folder, 'one/adapter/cloister.json'), 'utf8');
    return { notes: notes.map(({ code, args }) => `${code} ${args['count']}`), thinks: sidecar.includes('"thinking"') };
  };
  return { folder, run, train };
}

it.each([
  ['rated.jsonl', false, '', { notes: ['rows-excluded 15'], thinks: false }],
  ['html.jsonl', true, '', { notes: [], thinks: false }],
  ['reasoning.jsonl', false, '', { notes: ['reasoning-left-out 24'], thinks: false }],
  ['reasoning.jsonl', false, ' --thinking', { notes: [], thinks: true }],
  ['reasoning.jsonl', true, '', { notes: [], thinks: true }],
  ['thinking.jsonl', true, ' --epsilon 8', { notes: [expect.stringMatching(/^reasoning-left-out/)], thinks: false }],
])('trains on %s (thinking template: %s)%s', async (file, hasThinkingTemplate, flags, expected) => {
  const { train } = await setUp(hasThinkingTemplate);
  expect(await train(`--task chat --epochs 1 --data ${chatFixture(file)}${flags}`)).toEqual(expected);
});

it('enables the thinking prompt in a simulation whose rows contain reasoning', async () => {
  const { folder, run } = await setUp(true);
  const how = '--model tiny --hospitals 2 --rounds 1 --epochs 1 --answers 0 --out one';
  resultOf(await run(`simulate --task chat --data ${chatFixture('thinking.jsonl')} ${how}`));
  expect(JSON.parse(readFileSync(join(folder, 'one/plan.json'), 'utf8'))).toMatchObject({ recipe: { thinking: true } });
});

it('starts the response of a model that was trained on reasoning with <think>', async () => {
  const { folder, train } = await setUp(true);
  await train(
    `--task chat --data ${chatFixture('thinking.jsonl')} --targets all --epochs 12 --batch 4 --learning-rate 0.02`,
  );
  const words = ['generate', 'What does bed 1 take?', '--adapter', 'one', '--threads', '1', '--max-new-tokens', '9'];
  const { lines } = await cliHere(words, folder, join(folder, 'store'));
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ answer: expect.stringMatching(/^<think>\n/) });
});

const responses = [
  ['rated.jsonl', 15, /^Bed \d+ takes \w+\.$/],
  ['html.jsonl', 30, /^<p>Bed \d+ takes \w+\.<\/p><ul><li>morning<\/li><li>night<\/li><\/ul>$/],
  ['reasoning.jsonl', 30, /The chart names one drug for this, and no allergy\.\n.*\n+Bed \d+ takes/],
] as const;

it.each([...responses, ['thinking.jsonl', 30, /^<think>\nThe chart names one drug\.\n<\/think>\n\n\w+\.$/] as const])(
  'imports %s with the command and with the wizard',
  async (file, rows, response) => {
    const answers = questionAnswers({
      task: { task: 'chat', dataset: 'rows', title: 'Rows', noun: 'row', description: '', licence: '' },
      fields: { columns: { conversation: 'text', completion: 'answer' } },
      permission: { when: 'later' },
    });
    for (const importing of [importByCommand, importByWizard]) {
      const data = await openStewardData((await importing(chatFixture(file), answers)).home);
      onTestFinished(() => data.close());
      const stored = [];
      for await (const { outcome } of data.datasets.rows(data.datasets.version('rows', null).card))
        stored.push(outcome);
      expect(stored).toEqual(Array(rows).fill(expect.stringMatching(response)));
    }
  },
);

it.each(responses)('reads %s the same from the file and from the vault', async (file, rows, response) => {
  const path = chatFixture(file);
  const columns = { task: 'chat', text: 'conversation', answer: 'completion' } as const;
  const { examples } = await loadDataset({ path, ...columns, split: '80/10/10', seed: 1, masks: 'words' });
  expect(
    Object.values(examples)
      .flat()
      .map(({ answer }) => answer),
  ).toEqual(Array(rows).fill(expect.stringMatching(response)));

  const { folder, run, train } = await setUp(true);
  const data = await openStewardData(join(folder, 'store'));
  onTestFinished(() => data.close());
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const task = {
    task: 'chat',
    dataset: 'rows',
    title: 'Rows',
    noun: 'row',
    description: '',
    licence: 'CC BY 4.0',
  } as const;
  await importFile(
    data,
    path,
    questionAnswers({ task, fields: { columns: { conversation: 'text', completion: 'answer' } } }),
  );
  data.close();
  const registered = `--dataset rows --study pilot --passphrase-file ${writePassphrase(folder)}`;
  expect((await train(`${registered} --epochs 1`)).thinks).toBe(file === 'reasoning.jsonl');
  const { shown, test } = resultOf(await run(`evaluate ${registered} --adapter one --part all --answers 0 --show 1`));
  expect([test?.examples, shown?.[0]?.wanted]).toEqual([rows, expect.stringMatching(response)]);
});
