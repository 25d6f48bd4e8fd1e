// The generative extractor reads a long letter whole, learns each value in the window that quotes it, and merges the windows' responses.

import { expect, it, onTestFinished } from 'vitest';
import { expectDefined } from '../../../../src-enclave/common/base/expect.ts';
import { sumBy } from '../../../../src-enclave/common/base/sums.ts';
import { openCheckpoint } from '../../../../src-enclave/ml/model/checkpoint.ts';
import { encodeExamples } from '../../../../src-enclave/ml/tasks/index.ts';
import { labelledCount } from '../../../../src-enclave/ml/training/batching/collate.ts';
import { windowsOf } from '../../../../src-enclave/ml/training/batching/windows.ts';
import { formWindows, mergeWindows } from '../../../../src-enclave/ml/training/fields/generative.ts';
import { Letter } from '../../../../src-enclave/ml/training/fields/letter.ts';
import { surgeryForm } from '../../../support/filled-forms.ts';
import { goldenJson } from '../../../support/golden.ts';
import { writeRandomModel } from '../../../support/random-model.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { tinyQwen2 } from '../../../support/tiny-chats.ts';

it('covers a long letter with windows, and learns a value only where it is quoted', async () => {
  const folder = temporaryFolder();
  await writeRandomModel(folder, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const checkpoint = openCheckpoint(folder);
  onTestFinished(() => checkpoint.close());
  const filler = Array.from({ length: 60 }, (_, day) => `Day ${100 + day} was quiet.`);
  const first = `The left hip hurt. ${filler.join(' ')} She weighs 154 lb.`;
  const annotations = [69.9, null, 'left', true, 'digoxin'].map((value, label) => ({ label, value }));
  const encode = (maxTokens: number) =>
    encodeExamples(
      [{ row: 0, first, second: null, label: null, answer: null, annotations }],
      checkpoint.tokenizer(),
      checkpoint.config,
      { task: 'fields', form: surgeryForm, extractor: 'generative', maxTokens },
    );
  const text = expectDefined(encode(400).texts[0], 'text');
  const windows = windowsOf(text);
  expect(windows.length).toBeGreaterThan(2);
  for (const { ids } of windows) expect(ids.length).toBeLessThanOrEqual(400);
  const decode = (ids: ArrayLike<number>): string => checkpoint.tokenizer().decode(Array.from(ids));
  const prompts = formWindows(expectDefined(text.prompting, 'prompting'), first).map(({ prompt }) => decode(prompt));
  expect(filler.filter((sentence) => !prompts.some((prompt) => prompt.includes(sentence)))).toEqual([]);

  const learned = windows.map(({ ids, target }) =>
    (target.kind === 'completion' ? (target.learned ?? []) : [])
      .map(([start, end]) => decode(Array.from(ids).slice(start, end)).trim())
      .join(''),
  );
  // The drug is nowhere in the letter, so it is not learned at all.
  expect(learned).toEqual([
    'null,null,"left",true,',
    ...windows.slice(2).map(() => 'null,null,null,true,'),
    '"154 lb",null,null,true,',
  ]);
  const head = { kind: 'languageModel' } as const;
  expect(labelledCount([text], head)).toBe(sumBy(windows, (window) => labelledCount([window], head)));
  expect(() => encode(60)).toThrow('leave no room for the text');
});

const said = (value: string | null, confidence: number) => ({
  candidate: value === null ? null : { value, quote: null, doubt: null },
  confidence,
});

it.each([
  [[said(null, 0.99), said('a', 0.95), said('A', 0.5)], 'a', 0.95, null],
  [[said('b', 0.5), said('a', 1)], 'a', 0.5, 'unsure'],
  [[said(null, 0.99), said(null, 0.6)], null, 0.6, 'unsure'],
])('merges the responses of windows (%#)', (responses, value, confidence, review) => {
  expect(mergeWindows({ name: 'drug', type: 'text' }, responses, new Letter(''))).toEqual({
    value,
    confidence,
    review,
    quote: null,
  });
});
