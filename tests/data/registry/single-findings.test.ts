// Findings of the identifiers check that a steward decides one by one.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { maskAll, openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const phone = (row: number): string => `+44 20 7946 0${String(row).padStart(3, '0')}`;

async function imported(change: Partial<ImportAnswers> = {}) {
  const folder = temporaryFolder();
  const data = await openStewardData(join(folder, 'home'));
  onTestFinished(() => data.close());
  const path = join(folder, 'notes.csv');
  const rows = Array.from(
    { length: 40 },
    (_, row) => `ward list ${row * 7919}x call ${phone(row)} today,${row % 2 ? 'a' : 'b'}`,
  );
  writeFileSync(path, ['note,label', ...rows, ''].join('\n'));
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'notes', title: 'Notes', noun: 'note', description: '', licence: '' },
    fields: { columns: { note: 'text', label: 'answer' } },
    permission: { when: 'later' },
    ...change,
  });
  const { id } = await data.imports.begin(path);
  for (const step of ['task', 'fields', 'minimise', 'identifiers', 'permission', 'split', 'sign-off'] as const)
    await data.imports.answer(id, step, answers[step]);
  return { data, id, view: await data.imports.work(id), answers };
}

it('shows findings unredacted, a page at a time, with the other findings in their context redacted', async () => {
  const { data, id, view } = await imported();
  const planted = view.facts.reading?.identifiers.find((entry) => entry.class === 'phone')?.findings ?? 0;
  expect(planted).toBe(40);
  const first = await data.imports.findings(id, { class: 'phone', after: null, most: 25 });
  expect([first.findings.length, first.hasMore]).toEqual([25, true]);
  expect(first.findings[0]).toMatchObject({ found: phone(0), after: ' today', decision: 'mask', isSingle: false });
  const after = first.findings.at(-1)?.id ?? null;
  const second = await data.imports.findings(id, { class: 'phone', after, most: 25 });
  expect([second.findings.length, second.hasMore]).toEqual([15, false]);
  const all = [...first.findings, ...second.findings].map(({ found }) => found);
  expect(all).toEqual(Array.from({ length: 40 }, (_, row) => phone(row)));
  const logged = JSON.stringify(await data.imports.view(id));
  for (const row of all) expect(logged).not.toContain(row);
});

it('lets a single decision override its class; keeping a finding needs a reason and a second signature', async () => {
  const { data, id, answers } = await imported();
  const { findings } = await data.imports.findings(id, { class: 'phone', after: null, most: 3 });
  const [kept = '', dropped = ''] = findings.map((finding) => finding.id);
  const singly = { ...maskAll, findings: { [kept]: 'keep', [dropped]: 'drop' } };
  await data.imports.answer(id, 'identifiers', singly);
  await expect(data.imports.sign(id)).rejects.toThrow(/override-needed/);
  const override = { reason: 'The number of the ward.', decidedBy: 'A. Steward', confirmedBy: 'B. Second' };
  await data.imports.answer(id, 'identifiers', { ...singly, override });
  await expect(data.imports.sign(id)).rejects.toThrow(/second-signature/);
  await data.imports.answer(id, 'sign-off', { ...answers['sign-off'], secondName: 'B. Second' });
  const card = await data.imports.sign(id);
  expect(card.identifiers).toMatchObject({
    singly: { mask: 0, generalise: 0, drop: 1, keep: 1 },
    verdict: { kind: 'override' },
  });
  const { examples } = await data.datasets.load('notes', null);
  const texts = [...examples.train, ...examples.validation, ...examples.test].map(({ first }) => first);
  expect(texts).toHaveLength(39);
  expect(texts.filter((text) => text.includes('7946'))).toEqual([expect.stringContaining(phone(0))]);
});

it('ignores the decision on a finding if its text has changed', async () => {
  const { data, id } = await imported();
  const { findings } = await data.imports.findings(id, { class: 'phone', after: null, most: 1 });
  const other = (findings[0]?.id ?? '').replace(/[0-9a-f]{12}$/, '0123456789ab');
  await data.imports.answer(id, 'identifiers', { ...maskAll, findings: { [other]: 'drop' } });
  const { facts } = await data.imports.work(id);
  expect(facts.split).toMatchObject({ dropped: 0, singly: { drop: 0 } });
});
