// The marks of a response reach every place where it is used. A scripted generator stands in for a model that changes a side.

import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { conversationText } from '../../../src-enclave/data/rows/conversation.ts';
import { loadDataset, type Example } from '../../../src-enclave/data/rows/task-data.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import { chat } from '../../../src-enclave/programs/desktop/models/chat.ts';
import { tryCase } from '../../../src-enclave/programs/desktop/models/try-it.ts';
import {
  noKnownResponses,
  scoreGeneration,
  textsToAnswer,
} from '../../../src-enclave/workflows/runs/evaluation/score-generation.ts';
import { unsupportedWarnings } from '../../../src-enclave/workflows/runs/plan/run-warnings.ts';
import { predictTexts } from '../../../src-enclave/workflows/runs/predict/predict-texts.ts';
import { openPredictor } from '../../../src-enclave/workflows/runs/predict/predictor.ts';
import { notesOn, noteText, tableFor } from '../../../src-enclave/workflows/runs/predict/table-lines.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeChats } from '../../support/tiny-chats.ts';

const [report, response] = ['Small left effusion. No rash.', 'No rash. Right effusion.'];
const checked = {
  statements: [
    { start: 0, end: 8, source: 'No rash.' },
    { start: 9, end: 24, source: 'Small left effusion.' },
  ],
  unsupported: [{ kind: 'side', start: 9, end: 14 }],
} as const;

async function scriptedModel() {
  const storeRoot = temporaryFolder();
  await writeChats(storeRoot);
  const computer = { storeRoot, threads: 1, weights: 'stored', engine: 'onnx', arithmetic: 'float32' } as const;
  const model = await openPredictor({ ...computer, adapter: null, model: join(storeRoot, 'tiny') });
  onTestFinished(model.dispose);
  const { ids } = model.checkpoint.tokenizer().encode(response, { addSpecialTokens: false });
  vi.spyOn(model.session.generator, 'generate').mockImplementation(async function* (prompts) {
    for (const id of ids) yield prompts.map(() => id);
  });
  return { ...model, initial: model.parameters, run: null };
}

it('the app’s chat and its single-case prediction return the marks and sources', async () => {
  const model = await scriptedModel();
  const asked = { id: 'run', from: 'run', request: 'one', side: 'trained', text: report } as const;
  const reply = await chat(model, { ...asked, earlier: [] }, () => {}, new AbortController().signal);
  expect(reply).toMatchObject({ response, checked });
  expect((await tryCase(model, { text: report, pair: null })).answers).toMatchObject({ adapter: response, checked });
});

it('a table names the marked words in its note, and lists the sources on request', async () => {
  const model = await scriptedModel();
  const predictions = await predictTexts(
    model,
    [report, 'What is an effusion?'].map((text) => ({ text, pair: null })),
  );
  const columns = { text: 'text', pair: null, id: null, label: null };
  const row = { row: 1, id: null, truth: null, text: report, pair: null };
  const { heads, linesOf } = tableFor(model, { columns, language: 'en', hasSources: true });
  expect([heads, ...predictions.flatMap((said) => linesOf(row, said))]).toEqual([
    ['row', 'answer', 'note', 'sources'],
    [
      1,
      response,
      'not supported by the input: Right (side differs from the input)',
      'No rash. ← No rash.\nRight effusion. ← Small left effusion.',
    ],
    [1, response, '', ''],
  ]);
  expect(tableFor(model, { columns, language: 'de' }).heads).toHaveLength(3);
});

it('the warning of the command line names the statement, and quotes none of its words', () => {
  expect(unsupportedWarnings(checked)).toEqual([
    'The input does not support parts of the response: statement 2 (side). --json gives the words and their sources.',
  ]);
  expect(unsupportedWarnings({ ...checked, unsupported: [] })).toEqual([]);
});

it.each([
  [
    'summaries',
    'Small left effusion.',
    { answers: 1, numbers: 0, doses: 0, names: 0, findings: 0, sides: 1, denials: 0, relatives: 0 },
  ],
  ['other responses', 'QZ JXV KWQ 9876', { answers: 0, numbers: 0, doses: 0, names: 0 }],
])('a run checks statements only if its references restate their input: %s', async (_, answer, unsupported) => {
  const model = await scriptedModel();
  const [tokenizer, example] = [
    model.checkpoint.tokenizer(),
    { row: 0, first: report, second: null, label: null, answer } satisfies Example,
  ];
  const { texts } = encodeExamples([example], tokenizer, model.checkpoint.config, model);
  expect((await scoreGeneration({ ...model, tokenizer }, texts, null, {})).unsupported).toEqual(unsupported);
});

it('scores a subset of the rows without generating their responses again', async () => {
  const model = await scriptedModel();
  const writer = { ...model, tokenizer: model.checkpoint.tokenizer() };
  const examples = [response, 'Fine.'].map((answer, row) => ({
    row,
    first: report,
    second: null,
    label: null,
    answer,
  }));
  const { texts } = encodeExamples(examples, writer.tokenizer, model.checkpoint.config, model);
  const known = noKnownResponses();
  const scored = (count: number) => scoreGeneration(writer, texts.slice(0, count), model.initial, {}, [], known);
  expect(await scored(2)).toMatchObject({ answers: 2, rouge1: 0.5 });
  const generate = vi.spyOn(model.session.generator, 'generate').mockClear();
  expect(await scored(1)).toMatchObject({ answers: 1, rouge1: 1, untrained: { rouge1: 1 } });
  expect(generate).not.toHaveBeenCalled();
});

it('leaves the system prompt out of the response that copies the input', async () => {
  const [model, folder] = [await scriptedModel(), temporaryFolder()];
  await writeChats(folder);
  const columns = { task: 'chat', text: 'conversation', answer: 'completion' } as const;
  const dataset = await loadDataset({ path: join(folder, 'rows.jsonl'), ...columns, split: '80/10/10', seed: 1 });
  const first = conversationText([
    { role: 'system', content: 'Summarise.' },
    { role: 'user', content: report },
  ]);
  const examples = [{ row: 0, first, second: null, label: null, answer: response }];
  const texts = await textsToAnswer(dataset, examples, { ...model, definition: model.session.definition }, model, 1);
  expect(texts.map(({ trivial }) => trivial?.copy)).toEqual([report]);
});

it('a table says that a response replaces a flawed draft', async () => {
  const [said] = await predictTexts(await scriptedModel(), [{ text: 'What is an effusion?', pair: null }]);
  if (said?.kind !== 'written') throw new TypeError('no response');
  expect(noteText(notesOn({ ...said, isRedrafted: true }), 'en')).toMatch(/^replaces a flawed first draft/);
});
