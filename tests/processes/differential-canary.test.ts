// Trains with an invented patient, shares the model, withdraws her and trains again. Neither a released version nor the difference of two
// may list her words. As a positive control, the same reader finds her in the files that were held back.

import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { exportAdapter } from '../../src-enclave/export/export-adapter.ts';
import type { ImportAnswer } from '../../src-enclave/protocol/datasets/import-steps.ts';
import { taskNames, writes, type Task } from '../../src-enclave/protocol/tasks/index.ts';
import { releasesCloseToRun } from '../../src-enclave/registry/close-releases.ts';
import { listCertificates } from '../../src-enclave/registry/withdrawal.ts';
import { describeStoredResult } from '../../src-enclave/runs/release/run-result.ts';
import { asJsonLines } from '../support/filled-forms.ts';
import { goldenJson } from '../support/golden.ts';
import { herNote, noteOf, openReader } from '../support/model-reader.ts';
import { openSite } from '../support/provenance-site.ts';
import { writeRandomModel } from '../support/random-model.ts';
import { importFile, pilotApproval, pilotStudy, questionAnswers } from '../support/steward.ts';
import { tinyQwen2 } from '../support/tiny-chats.ts';

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);

/** Returns a row's columns. Each is named after its role in the import. */
const rowOf: Readonly<Record<Task, (text: string, ward: string) => object>> = {
  classification: (text, answer) => ({ text, answer }),
  pair: (text, answer) => ({ text, pair: 'which ward', answer }),
  context: (text, answer) => ({ text, pair: 'which ward', answer }),
  'multi-label': (text, ward) => ({ text, answer: [ward, ...(text.includes('pain') ? ['sore'] : [])] }),
  spans: (text, label) => ({ text, answer: [{ start: 0, end: text.indexOf(' '), label }] }),
  fields: (text, answer) => ({ text, answer }),
  generation: (text, answer) => ({ text, answer }),
  chat: (text, answer) => ({ text, answer }),
  pretraining: (text) => ({ text }),
};

/** Registers 80 patients. She is the first, and by default the only one with her label. */
async function hospital(task: Task, herWard = 'isolation') {
  const site = await openSite();
  const rows = range(0, 80).map((at) => {
    const [sign, ward] = at % 2 === 0 ? ['left', 'north'] : ['right', 'south'];
    const own = at === 0 ? rowOf[task](`seen ${herNote}`, herWard) : rowOf[task](`${sign} ${noteOf(`p${at}`)}`, ward);
    return { person: `p${at}`, ...own };
  });
  writeFileSync(site.at('rows.jsonl'), asJsonLines(rows));
  writeFileSync(
    site.at('split.json'),
    JSON.stringify({ train: range(0, 64), val: range(64, 68), test: range(68, 80) }),
  );
  const roles = (['person', 'text', 'pair', 'answer'] as const).filter((role) => rows.some((row) => role in row));
  const form = JSON.stringify({ properties: { answer: { enum: ['north', 'south', 'isolation'] } } });
  const fields: ImportAnswer<'fields'> = {
    columns: Object.fromEntries(roles.map((role) => [role, role])),
    ...(task === 'fields' && { schema: { name: 'form.json', text: form } }),
  };
  await site.steward(async (data) => {
    for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
    const answers = questionAnswers({
      task: { task, dataset: 'notes', title: 'Notes', noun: 'note', description: '', licence: 'none' },
      fields,
      split: { duplicates: 'one-side', split: { kind: 'file', path: site.at('split.json') } },
    });
    await importFile(data, site.at('rows.jsonl'), answers);
  });
  const model = writes(task) ? site.at('decoder') : site.model;
  if (writes(task))
    await writeRandomModel(model, tinyQwen2, goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json'));
  const read = await openReader(model);
  const common = ['--dataset', 'notes', '--study', 'pilot', '--threads', '1', ...site.unlock];
  return {
    ...site,
    run: async (command: string, out: string) =>
      await site.succeeds(
        ...command.split(' '),
        ...common,
        ...(task === 'fields' ? [] : ['--model', model]),
        '--out',
        out,
      ),
    /** Exports as the app does, in the format that has the most files. */
    share: async (run: string, out: string) =>
      await site.steward(async (data) => {
        const sections = [{ title: 'Result', fromRows: await describeStoredResult(site.at(run)) }];
        const card = { title: 'Notes', baseModel: 'tiny', tags: [], introduction: [], sections };
        const lookUp = async (name: string | null) => ({
          certificates: listCertificates(data.vault),
          close: await releasesCloseToRun(name, data),
        });
        await exportAdapter({ adapter: site.at(run, 'adapter'), out: site.at(out), card }, { log: data.log, lookUp });
      }),
    async withdrawAndRetrain(people = [0]) {
      writeFileSync(site.at('keys.txt'), people.map((at) => `p${at}`).join('\n'));
      await site.succeeds('consent', 'withdraw', '--keys', 'keys.txt', '--require-match', '--yes', ...site.unlock);
      return await site.succeeds('consent', 'retrain', 'WC-0001', ...site.unlock);
    },
    listsHer: (folder: string, other?: string) => read(site.at(folder), other && site.at(other)),
  };
}

const [head, tuned, simulated] = [
  'train --adapter head',
  'train --epochs 1',
  'simulate --hospitals 2 --rounds 1 --epochs 1 --no-local',
];
const withWords = ['classification', 'pair', 'context', 'multi-label'] as const;
const refused = { code: 'versions-too-close' };

describe('neither a released model nor its difference from its replacement lists her words', () => {
  it.each([
    ...withWords.map((task) => [task, head, 'isolation'] as const),
    ['classification', tuned, 'north'],
    ['classification', `${simulated} --together steps`, 'isolation'],
    ['classification', `${simulated} --together rounds`, 'isolation'],
    ['classification', `${simulated} --method split --cut 1`, 'isolation'],
  ] as const)('%s: %s, her label is %s', async (task, command, herWard) => {
    const site = await hospital(task, herWard);
    await site.run(command, 'run');
    await site.share('run', 'before');
    expect(readdirSync(site.at('before'))).toEqual(
      expect.arrayContaining(['word_head.safetensors', 'decision.json', 'text-profile.json']),
    );
    expect((await site.withdrawAndRetrain()).text).toContain('retrained without word features');
    await site.share('run-WC-0001', 'after');
    expect([site.listsHer('before'), site.listsHer('after'), site.listsHer('before', 'after')]).toEqual([[], [], []]);

    await site.run(command, 'control');
    expect(site.listsHer('before', 'control/adapter')).toContain('word_head.safetensors idf');
    await expect(site.share('control', 'leaked')).rejects.toMatchObject(refused);
  });

  it.each(taskNames.filter((task) => task !== 'fields' && withWords.every((one) => one !== task)))(
    '%s',
    async (task) => {
      const site = await hospital(task, 'north');
      await site.run(writes(task) ? `${tuned} --answers 0` : tuned, 'run');
      await site.share('run', 'before');
      await site.withdrawAndRetrain();
      await site.share('run-WC-0001', 'after');
      expect([site.listsHer('before'), site.listsHer('after'), site.listsHer('before', 'after')]).toEqual([[], [], []]);
      expect(site.listsHer('before', 'run-WC-0001/adapter')).toEqual(['text-profile.json words']);
    },
  );
});

it('a second version of trained embeddings would list her words, and does not leave', async () => {
  const site = await hospital('spans', 'north');
  await site.run(`${tuned} --batch 64 --warmup 0 --dropout 0 --rank 24 --targets embeddings`, 'run');
  await site.share('run', 'before');
  expect(site.listsHer('before')).toEqual([]);
  expect(site.read('before/README.md')).toContain('show which tokens occur');
  await site.withdrawAndRetrain();
  expect(site.listsHer('before', 'run-WC-0001/adapter').join()).toMatch(/lora_embedding_A/);
  await expect(site.share('run-WC-0001', 'after')).rejects.toMatchObject(refused);
  expect(existsSync(site.at('after'))).toBe(false);
});

it.each(['train', 'simulate --hospitals 2 --no-local'])(
  'the extractor of %s does not list the only letter without a cue, and its second version does not leave',
  async (command) => {
    const site = await hospital('fields', 'north');
    await site.run(command, 'run');
    await site.share('run', 'before');
    expect(site.listsHer('before')).toEqual([]);
    await site.withdrawAndRetrain();
    await expect(site.share('run-WC-0001', 'after')).rejects.toMatchObject(refused);
    expect(existsSync(site.at('after'))).toBe(false);
  },
);

it.each(['train', 'simulate --hospitals 2 --no-local'])(
  'the extractor of %s does not list the only patient with an option',
  async (command) => {
    const site = await hospital('fields');
    await site.run(command, 'run');
    await site.share('run', 'shared');
    expect(site.listsHer('shared')).toEqual([]);
  },
);

it('keeps the words of a replacement if the original has not left, and then holds the original back', async () => {
  const site = await hospital('classification');
  await site.run(head, 'run');
  const { text } = await site.withdrawAndRetrain();
  const { out, card } = await site.exported('run-WC-0001', ...site.unlock);
  expect(readdirSync(site.at(out))).toContain('word_head.safetensors');
  for (const said of [text, card]) expect(said).toContain('Anyone who has two versions of a model');
  const again = await site.cloister('export', 'run', '--format', 'onnx', '--out', 'old', ...site.unlock);
  expect(again).toMatchObject({ exitCode: 4, last: refused });
  expect((await site.study('check', '--validate', 'run', '--results', 'pooled', ...site.unlock)).last).toMatchObject(
    refused,
  );
  expect((await site.exported('run')).text).toContain('could not be compared with those that were shared before');
});

it.each([
  ['five training patients', [0, 1, 2, 3, 4], true],
  ['two test patients', [78, 79], true],
  ['four training patients and two test patients', [0, 1, 2, 3, 78, 79], false],
])('counts only training patients if %s withdraw', async (_, people, hasWords) => {
  const site = await hospital('classification', 'north');
  await site.run(head, 'run');
  await site.share('run', 'before');
  await site.withdrawAndRetrain(people);
  await site.share('run-WC-0001', 'after');
  expect(existsSync(site.at('after/word_head.safetensors'))).toBe(hasWords);
});
