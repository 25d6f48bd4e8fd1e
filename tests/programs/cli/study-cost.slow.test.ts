// The estimate of a study's cost, from the office's flags to what a hospital reads. tests/bench/study-cost.ts measures its accuracy.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { GivenFlags } from '../../../src-enclave/programs/cli/invocation.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { costRows, costWarnings, studyCostSchema } from '../../../src-enclave/common/schemas/study/study-cost.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { padSizesOf } from '../../../src-enclave/ml/recipe/pad-need.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { sampleCost } from '../../support/screens/cost-sample.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

const about = { title: 'Cost', office: 'Office', purpose: 'Test', hospitals: 'ash,birch,cedar' };

async function termsOf(flags: GivenFlags): Promise<StudyTerms> {
  const given = { ...about, task: 'classification', labels: 'no,yes', together: 'rounds', ...flags };
  return await createStudy(null, (await planStudy(given, { cores: 1, storeRoot: temporaryFolder() })).choices);
}

it('says whether a size is assumed, stated by the office or the hospital’s own', async () => {
  const [plain, stated] = [await termsOf({}), await termsOf({ expectedRows: '5000' })];
  expect(plain).not.toHaveProperty('expected');
  expect(stated.expected).toEqual({ rows: 5000 });
  const requests = [{ terms: plain }, { terms: stated, own: { tokens: 90 } }];
  expect(requests.map((request) => renderMessage(costRows(sampleCost(request))[0]?.says))).toEqual([
    '1,000 training rows (assumed) of 500 tokens (assumed)',
    '5,000 training rows (stated by the study office) of 90 tokens (your data)',
  ]);
  await expect(termsOf({ expectedRows: '0' })).rejects.toThrow('--expected-rows');
});

it.each<GivenFlags>([
  {},
  { together: 'steps', unattested: true, differentialPrivacy: false },
  { together: 'steps', epsilon: '3' },
  { task: 'spans', together: 'steps' },
  { task: 'multi-label', adapter: 'head', together: 'steps' },
])('grows with the rows, and stays within the pad book, for %j', async (flags) => {
  const terms = await termsOf(flags);
  const costOf = (rows: number) => studyCostSchema.parse(sampleCost({ terms, own: { rows } }));
  const [small, large] = [costOf(5000), costOf(50_000)];
  expect(large.computeSeconds / small.computeSeconds).toBeGreaterThan(5);
  expect(large.computeSeconds / small.computeSeconds).toBeLessThan(10);
  const traffic = Math.max(large.bytesUp, large.bytesDown);
  const { suggested, expected, toBegin } = padSizesOf({ ...terms, waitsForPads: true }, 50_000);
  expect(suggested).toBeGreaterThan(Math.max(traffic, expected, toBegin));
  expect(suggested).toBeLessThan(3 * traffic + 45e6);
  expect(sampleCost({ terms, validates: true }).bytesUp).toBeLessThan(small.bytesUp);
});

it('counts the hidden states of a split study, and warns of truncation', async () => {
  const terms = await termsOf({ cut: '3', maxTokens: '100', expectedRows: '8000', expectedTokens: '300' });
  const cost = sampleCost({ terms });
  expect(cost.bytesUp / (9000 * 100 * 384 * 2)).toBeCloseTo(1, 2);
  expect(renderMessage(costWarnings(cost))).toContain('truncated to 100 tokens');
});

it('names the weights and the length that fit into the memory', async () => {
  const {
    recipe: { window: _window, ...recipe },
    ...rest
  } = await termsOf({ expectedTokens: '200' });
  const federation = { ...recipe.federation, linear: undefined };
  const terms: StudyTerms = {
    ...rest,
    recipe: { ...recipe, federation, task: 'generation', maxTokens: 4096, batch: 1 },
  };
  const weightBytes = { stored: 16e9, int8: 8e9, int4: 5e9 };
  const warned = (availableBytes: number, weights?: 'int4'): string =>
    renderMessage(costWarnings(sampleCost({ terms, weights }, { availableBytes, weightBytes })));
  expect(warned(32e9)).toBe('');
  expect(warned(18e9)).toMatch(/allows 4,096 tokens per text, but only 2,\d+ fit/);
  expect(warned(12e9)).toContain('Choose int8 weights');
  expect(warned(12e9, 'int4')).toBe('');
  expect(warned(4e9)).toContain('needs a larger computer');
});

it('creates a shielded study in the same mode, with int8 weights, and refuses to split it', async () => {
  const [plain, terms] = [await termsOf({}), await termsOf({ shielded: true })];
  expect(terms).toEqual({ ...plain, shielded: true });
  const cost = sampleCost({ terms });
  expect(cost.choices.map(({ weights }) => weights)).toEqual(['int8']);
  expect(cost.computeSeconds).toBeGreaterThan(2 * sampleCost({ terms: plain }).computeSeconds);
  await expect(termsOf({ shielded: true, cut: '3' })).rejects.toThrow('--shielded');
});

it('is printed by `study`, and by `join` before it approves or stores anything', async () => {
  const dataRoot = temporaryFolder();
  const run = async (command: string, path: string, flags: string) => {
    const context = fakeContext({ dataRoot, nowMs: Date.now() });
    const code = await runProgram([command, join(dataRoot, path), ...flags.split(' ')], context);
    return { code, text: context.stdout.text };
  };
  const design =
    '--title Cost --office Office --purpose Test --hospitals ash,birch --together rounds --expected-rows 70';
  const lines = /^Based on +70 training rows .*\nTime +about .*\nTraffic +about .*\nMemory +about /m;
  const invitation = 'study/send/ash.cloister-study';
  expect((await run('study', 'study', `${design} --simulated --server ws://127.0.0.1:48450`)).text).toMatch(lines);
  const unapproved = await run('join', invitation, '--threads 1');
  expect(unapproved.code).not.toBe(0);
  expect(unapproved.text).toMatch(/^Cost +For 70 rows, roughly .* traffic and .* memory/m);
  expect((await run('join', invitation, '--threads 1 --full-terms')).text).toMatch(lines);
  const asked = await run('join', invitation, '--estimate --expected-rows 9 --json');
  expect(asked.code).toBe(0);
  expect(JSON.parse(asked.text)).toMatchObject({ cost: { rows: { count: 9, source: 'own' } } });
  expect(existsSync(join(dataRoot, 'studies'))).toBe(false);
});
