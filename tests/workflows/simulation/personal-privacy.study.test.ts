import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { privacyLossEpsilon, bestAttackAccuracy } from '../../../src-enclave/security/privacy/privacy-loss.ts';
import { planSchema } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { adapterDigest } from '../../support/cli-runs.ts';

const settings = '--epsilon 3 --delta 0.001 --adapter head --batch 8 --epochs 2 --max-tokens 32 --threads 1'.split(' ');
let folder = '';
let data: readonly string[] = [];

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-privacy-'));
  data = writeSmallData(folder, { train: 24, validation: 0, test: 12 });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const planOf = (run: string) => planSchema.parse(JSON.parse(readFileSync(join(folder, run, 'plan.json'), 'utf8')));

it('trains with the noise that the target ε requires, reports the guarantee, and deletes its noise key', async () => {
  resultOf(await runHere(['train', ...data, ...settings, '--out', 'hidden'], folder));
  const privacy = expectDefined(planOf('hidden').privacy, 'privacy');
  const party = expectDefined(privacy.parties['train'], 'party');
  expect(party).toMatchObject({ people: 24, steps: 6 });
  expect(party.sampleRate).toBeCloseTo(1 / 3);
  const epsilon = privacyLossEpsilon([party], 0.001);
  expect(epsilon).toBeLessThanOrEqual(3);
  expect(epsilon).toBeGreaterThan(2.99);
  expect(privacy.rightGuesses).toBe(bestAttackAccuracy([party]));
  expect(privacy.isByPerson).toBe(false);
  expect(existsSync(join(folder, 'hidden', 'noise-key'))).toBe(false);
  const report = readFileSync(join(folder, 'hidden', 'report.html'), 'utf8');
  expect(report).toContain('times in 100; a coin is right 50 times');
  // The same seed: who takes part and the noise come from the key, not from it.
  resultOf(await runHere(['train', ...data, ...settings, '--out', 'again'], folder));
  expect(adapterDigest(join(folder, 'again'))).not.toBe(adapterDigest(join(folder, 'hidden')));
});

it('counts a person once, however many rows there are', async () => {
  const rows = readFileSync(join(folder, 'data.csv'), 'utf8').trimEnd().split('\n');
  const named = rows.map((row, index) => (index === 0 ? `patient,${row}` : `p${index % 10},${row}`));
  writeFileSync(join(folder, 'data.csv'), `${named.join('\n')}\n`);
  resultOf(await runHere(['train', ...data, '--person', 'patient', ...settings, '--out', 'people'], folder));
  expect(planOf('people').privacy).toMatchObject({ isByPerson: true, parties: { train: { people: 10 } } });
});

it('limits the rows per person also when it trains on cached hidden states (--cut)', async () => {
  const flags = '--person patient --epsilon 3 --batch 10 --epochs 1 --cut 5 --max-tokens 16 --threads 1 --out cut';
  const rows = Array.from({ length: 40 }, (_, row) => `p${row % 4},${'fever '.repeat(20)},${row % 2}`);
  writeFileSync(join(folder, 'many.csv'), ['patient,note,ward', ...rows].join('\n'));
  writeFileSync(join(folder, 'many.json'), JSON.stringify({ train: [...rows.keys()].slice(4), test: [0, 1, 2, 3] }));
  const many = '--data many.csv --split many.json --task classification --text note --label ward'.split(' ');
  // Two people have each label.
  expect(refusalOf(await runHere(['train', ...many, ...flags.split(' ')], folder), 'option-invalid')).toMatch(
    /Fewer than 5 patients have 2 of the labels.*--labels/,
  );
  const { events } = await runHere(['train', ...many, '--labels', '0,1', ...flags.split(' ')], folder);
  // 4 of the 9 rows of each of 4 people.
  expect(events.flatMap((event) => (event.kind === 'step' ? [event.tokens] : []))).toEqual([4 * 4 * 16]);
});

it('evaluate uses the same test rows as the training run', async () => {
  const own = [...data.slice(0, data.indexOf('--split')), '--split', '0.6', '--without-person'];
  const trained = await runHere(['train', ...own, ...settings, '--out', 'ratio'], folder);
  const evaluated = resultOf(await runHere(['evaluate', ...own, '--adapter', 'ratio/adapter'], folder));
  expect(evaluated.test?.loss).toBeCloseTo(resultOf(trained).test?.loss ?? 0, 5);
});

it('refuses options that would break differential privacy', async () => {
  const refusal = async (...flags: readonly string[]) =>
    refusalOf(await runHere(['train', ...data, ...settings, ...flags], folder), 'option-invalid');
  expect(await refusal('--patience', '1')).toMatch(/--patience cannot be combined with --epsilon/);
  expect(await refusal('--adapter', 'lora', '--dora')).toMatch(
    /--dora cannot be combined with --epsilon\. Differential privacy needs per-patient gradients/,
  );
});

it('applies differential privacy at each hospital of a simulation', async () => {
  const flags = '--epsilon 8 --adapter head --hospitals 2 --rounds 2 --partition iid --max-tokens 32 --threads 1';
  const end = await runHere(
    ['simulate', ...data, ...flags.split(' '), '--epochs', '1', '--person', 'patient', '--out', 'hospitals'],
    folder,
  );
  const { hiding, localOnly } = resultOf(end);
  expect(hiding).toMatchObject({ epsilon: 8 });
  expect(localOnly?.examples).toBeGreaterThan(0);
  // Alone they train without noise, from their first step on.
  const alone = end.events.flatMap((event) =>
    event.kind === 'step' && event.setting === 'localOnly' ? [`${event.hospital} ${event.step}`] : [],
  );
  expect(alone).toEqual(expect.arrayContaining(['hospital-1 1', 'hospital-2 1']));
  const { privacy, federation } = planOf('hospitals');
  const hospitals = federation?.hospitals ?? [];
  expect(hospitals).toHaveLength(2);
  expect(Object.keys(privacy?.parties ?? {})).toEqual(hospitals.map(({ id }) => id));
  // Nobody is in both.
  expect(Object.values(privacy?.parties ?? {}).reduce((sum, { people }) => sum + people, 0)).toBe(10);
  // Losses of single people are not told.
  expect(end.events.flatMap((event) => (event.kind === 'contribution' ? [event.loss] : []))).toEqual([0, 0, 0, 0]);
  expect(existsSync(join(folder, 'hospitals', 'noise-key'))).toBe(false);
});
