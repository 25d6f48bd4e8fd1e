// Letters that name somebody in every text: masked, a random sample read by a steward, what was left masked everywhere.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { missedIdentifierId, sampleState } from '../../../src-enclave/common/schemas/datasets/text-sample.ts';
import { maskAll, openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const doctors = ['Weber', 'Okonkwo', 'Müller', 'Smith'];
const rows = 90;

async function imported() {
  const folder = temporaryFolder();
  const data = await openStewardData(join(folder, 'home'));
  onTestFinished(() => data.close());
  const path = join(folder, 'letters.csv');
  const letters = Array.from(
    { length: rows },
    (_, row) =>
      `On 3 May the ward round saw a cough of ${row * 7919}x days; auntie pim agreed to go home. Yours sincerely Dr ${doctors[row % 4]},${row % 2 ? 'a' : 'b'}`,
  );
  writeFileSync(path, ['note,label', ...letters, ''].join('\n'));
  const answers = questionAnswers({
    task: {
      task: 'classification',
      dataset: 'letters',
      title: 'Letters',
      noun: 'letter',
      description: '',
      licence: '',
    },
    fields: { columns: { note: 'text', label: 'answer' } },
    permission: { when: 'later' },
  });
  const { id } = await data.imports.begin(path);
  for (const step of ['task', 'fields', 'minimise', 'identifiers', 'permission', 'split', 'sign-off'] as const)
    await data.imports.answer(id, step, answers[step]);
  return { data, id, view: await data.imports.work(id) };
}

const textsOf = async (data: Awaited<ReturnType<typeof imported>>['data']): Promise<string[]> => {
  const { examples } = await data.datasets.load('letters', null);
  return [...examples.train, ...examples.validation, ...examples.test].map(({ first }) => first);
};

it('registers a dataset with every name redacted, and warns that nobody has read a sample', async () => {
  const { data, id, view } = await imported();
  expect(view.state).toBe('ready-to-sign');
  expect(view.problems).toContainEqual(
    expect.objectContaining({ code: 'sample-unread', args: { read: 0, wanted: 60 }, isBlocking: false }),
  );
  const card = await data.imports.sign(id);
  expect(card.identifiers).toMatchObject({ verdict: { kind: 'mask' }, sample: null });
  const texts = await textsOf(data);
  expect(texts).toHaveLength(rows);
  for (const doctor of doctors) expect(texts.join(' ')).not.toContain(doctor);
});

it('redacts in all texts what a steward marks in one, and records only counts on the card', async () => {
  const { data, id, view } = await imported();
  const of = view.facts.sample?.of ?? '';
  const { texts, size } = await data.imports.sample(id, { after: 0, most: 60 });
  expect([texts.length, size]).toEqual([60, rows]);
  expect(new Set(texts.map(({ row }) => row)).size).toBe(60);
  expect(await data.imports.sample(id, { after: 20, most: 5 })).toMatchObject({ texts: texts.slice(20, 25) });
  const [first] = texts;
  expect(first?.text).toMatch(/\[DATE\].*pim/s);
  const left = [(first && missedIdentifierId(first, 'pim')) ?? ''];
  const answered = await data.imports.answer(id, 'identifiers', { ...maskAll, sample: { of, read: 60, left } });
  expect(JSON.stringify(answered)).not.toContain('pim');
  expect(sampleState(answered)).toMatchObject({ wanted: 60, read: 60, textsLeft: 1 });
  expect(sampleState(answered)?.upperBoundShare).toBeCloseTo(0.0766, 3);
  const card = await data.imports.sign(id);
  expect(card.identifiers.sample).toEqual({ read: 60, textsLeft: 1, maskedAgain: rows });
  const kept = (await textsOf(data)).join(' ');
  expect(kept).toContain('auntie [');
  expect(kept).not.toContain('pim');
});

it('bounds the miss rate below 5% after 60 clean texts, and ignores a review of other texts', async () => {
  const { data, id, view } = await imported();
  const of = view.facts.sample?.of ?? '';
  const read = await data.imports.answer(id, 'identifiers', { ...maskAll, sample: { of, read: 60, left: [] } });
  expect(sampleState(read)?.upperBoundShare).toBeLessThan(0.05);
  const other = await data.imports.answer(id, 'identifiers', {
    ...maskAll,
    sample: { of: 'other', read: 60, left: [] },
  });
  expect(sampleState(other)).toMatchObject({ read: 0, upperBoundShare: 1 });
});
