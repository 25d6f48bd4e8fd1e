// Trains with an invented patient, shares the model, withdraws her and trains again. Neither a released version nor the difference of two
// may list her words. As a positive control, the same reader finds her in the files that were held back.

import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { taskNames, isGenerative } from '../../src-enclave/common/schemas/tasks/index.ts';
import { hospital } from '../support/any-task-hospital.ts';

const [head, tuned, simulated] = [
  'train --adapter head',
  'train --epochs 1',
  'simulate --hospitals 2 --rounds 1 --epochs 1 --no-local',
];
const withWords = ['classification', 'pair', 'context', 'multi-label'] as const;
const refused = { code: 'versions-too-close' };

describe('neither a released model nor its difference from its replacement reveals the canary patient’s words', () => {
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
      await site.run(isGenerative(task) ? `${tuned} --answers 0` : tuned, 'run');
      await site.share('run', 'before');
      await site.withdrawAndRetrain();
      await site.share('run-WC-0001', 'after');
      expect([site.listsHer('before'), site.listsHer('after'), site.listsHer('before', 'after')]).toEqual([[], [], []]);
      expect(site.listsHer('before', 'run-WC-0001/adapter')).toEqual(['text-profile.json words']);
    },
  );
});

it('a second version of trained embeddings would reveal her words, so its export is refused', async () => {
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
  'the extractor of %s does not reveal the only letter without a cue, and its second version cannot be exported',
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
  'the extractor of %s does not reveal the only patient with an option',
  async (command) => {
    const site = await hospital('fields');
    await site.run(command, 'run');
    await site.share('run', 'shared');
    expect(site.listsHer('shared')).toEqual([]);
  },
);

it('keeps the word head of a replacement if the original was never exported, and then refuses to export the original', async () => {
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
  const locked = await site.cloister('export', 'run', '--format', 'onnx', '--out', 'old');
  expect(locked.last).toMatchObject({ code: 'vault-locked' });
  expect(existsSync(site.at('old'))).toBe(false);
  expect((await site.exported('run', '--unchecked')).text).toContain(
    'could not be compared with those that were shared before',
  );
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
