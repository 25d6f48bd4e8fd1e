// Training that starts from descriptions of the labels (`--meanings`), with the built-in model.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { optionsOf } from '../../../src-enclave/programs/desktop/runs/choice-options.ts';
import { chosenRunSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { samples } from '../../../src-enclave/common/schemas/datasets/samples.ts';
import { meaningsFlag } from '../../../src-enclave/common/schemas/dp/descriptions.ts';
import { prepareRun } from '../../../src-enclave/workflows/runs/prepare-run.ts';
import { termsSchema, type StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { runStudyHere } from '../../support/federation/study-here.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { cacheVectors } from '../../support/cached-vectors.ts';
import { changedPlan } from '../../support/federation/changed-terms.ts';

cacheVectors();

const findings = [
  'a pleural effusion',
  'a broken wrist',
  'an itching rash',
  'a migraine',
  'a kidney stone',
  'a cataract',
];

/** Writes up to 48 notes to train on and 12 to test on. One note in six has each finding. */
function writeNotes(folder: string, trainingRows = 48): readonly string[] {
  const rows = Array.from({ length: 60 }, (_, row) => ({
    note: `The ${30 + row}-year-old patient was found to have ${findings[row % 6]}.`,
    effusion: row % 6 === 0 ? 'yes' : 'no',
    codes: [['lung'], ['bone']][row % 6] ?? [],
  }));
  writeFileSync(join(folder, 'notes.jsonl'), rows.map((row) => JSON.stringify(row)).join('\n'));
  const all = [...rows.keys()];
  writeFileSync(
    join(folder, 'split.json'),
    JSON.stringify({ train: all.slice(0, trainingRows), val: [], test: all.slice(48) }),
  );
  return '--data notes.jsonl --split split.json --text note --threads 1'.split(' ');
}

const binary = '--task classification --label effusion'.split(' ');
const described = ['--meanings', 'yes=pleural effusion'];

it.each([
  'train',
  'simulate --hospitals 3 --partition iid --no-local --together steps',
  'simulate --hospitals 3 --partition iid --no-local --method split',
])('%s finds a rare label from its description, and the saved adapter gives the same result', async (command) => {
  const folder = temporaryFolder();
  const data = [...writeNotes(folder), ...binary];
  const end = await runHere([...command.split(' '), ...data, ...described, '--epsilon', '3', '--out', 'run'], folder);
  const { federated, test } = resultOf(end);
  const metrics = federated ?? test;
  expect(metrics?.auroc).toBe(1);
  expect(metrics?.finding?.found).toBe(2);
  const warning = end.events.find((event) => event.kind === 'warning' && event.code === 'positives-few');
  expect(warning).toMatchObject({ note: { code: 'positives-few-described', args: { label: 'yes', positives: 8 } } });
  const evaluated = resultOf(await runHere(['evaluate', ...data, '--adapter', 'run/adapter'], folder));
  expect(evaluated.test?.loss).toBeCloseTo(metrics?.loss ?? NaN, 1);
});

it('a private head finds a described condition in a list of past conditions', async () => {
  const folder = temporaryFolder();
  const data = [...writeNotes(folder), ...binary];
  await runHere(
    ['train', ...data, ...described, ...'--epsilon 3 --epochs 1 --head-learning-rate 1e-8 --out run'.split(' ')],
    folder,
  );
  const rows = ['pleural effusion', 'psoriasis'].map((finding, row) => ({
    note: `A 71-year-old woman with a history of gout, high blood pressure, ${finding}, a hip replacement and type 2 diabetes.`,
    effusion: row === 0 ? 'yes' : 'no',
  }));
  writeFileSync(join(folder, 'lists.jsonl'), rows.map((row) => JSON.stringify(row)).join('\n'));
  const command = 'evaluate --adapter run --data lists.jsonl --text note --part all'.split(' ');
  expect(resultOf(await runHere([...command, ...binary], folder)).test?.accuracy).toBe(1);
});

it('a simulation in rounds keeps its descriptions when it resumes without the flag', async () => {
  const folder = temporaryFolder();
  const command = 'simulate --hospitals 3 --partition iid --no-local --mode rounds --epsilon 3 --out run'.split(' ');
  const words = [...command, ...writeNotes(folder), ...binary, ...described];
  const stopped = await runHere(words, folder, (event) => event.kind === 'step' && event.step === 5);
  expect(stopped.exitCode).toBe(130);
  const { federated } = resultOf(await runHere(['simulate', '--resume', 'run'], folder));
  expect([federated?.auroc, federated?.finding?.found]).toEqual([1, 2]);
});

it('recommends a description for the rare label that has none, in a multi-label task', async () => {
  const folder = temporaryFolder();
  const flags = '--task multi-label --label codes --epsilon 3 --out run'.split(' ');
  const end = await runHere(['train', ...writeNotes(folder), ...flags, '--meanings', 'lung=pleural effusion'], folder);
  expect(resultOf(end).test?.byLabel?.find(({ label }) => label === 'lung')).toMatchObject({ cases: 2, found: 2 });
  const warning = end.events.find((event) => event.kind === 'warning' && event.code === 'positives-few');
  expect(warning).toMatchObject({ message: expect.stringMatching(/“bone” has too few positives.*--meanings/) });
});

it.each([
  ['--epsilon 3 --adapter lora', 'yes=effusion', 'With --epsilon it needs --adapter head'],
  ['', 'no=all others', 'a description of the positive label'],
  ['--epsilon 3', 'maybe=effusion', 'The labels are no, yes'],
])('refuses descriptions that a run with "%s" cannot use: %s', async (flags, meanings, reason) => {
  const folder = temporaryFolder();
  const words = [...writeNotes(folder), ...binary, ...flags.split(' ').filter(Boolean), '--meanings', meanings];
  expect(refusalOf(await runHere(['train', ...words], folder), 'option-invalid')).toContain(reason);
});

async function prepared(options: Parameters<typeof prepareRun>[0]) {
  const run = await prepareRun({ ...options, threads: 1, arithmetic: 'float32' }, null);
  await run.dispose();
  return run;
}

it.each([
  [{}, samples.letters.meanings],
  [{ meanings: meaningsFlag({ yes: 'clot; embolus', no: ' ' }) }, { yes: 'clot, embolus' }],
  [{ adapter: 'lora' }, undefined],
])('the app’s simulation of the sample with %j starts from %j', async (chosen, descriptions) => {
  const folder = temporaryFolder();
  const choice = chosenRunSchema.parse({ epsilon: 3, adapter: 'head', ...chosen });
  const { plan } = await prepared(optionsOf(choice, folder, { cores: 1, modelsFolder: folder }));
  expect(plan.privacy?.descriptions).toEqual(descriptions);
});

it('a run whose plan records no descriptions resumes without them', async () => {
  const folder = temporaryFolder();
  const options = parseTrainOptions(
    { sample: 'letters', epsilon: '3', adapter: 'head', model: 'minilm-clinical' },
    { cores: 1, storeRoot: folder },
  );
  const { plan } = await prepared(options);
  const dpSgd = { sampleRate: 0.25, steps: 120, clipNorm: 1 };
  const privacy = { ...plan.privacy, descriptions: undefined, fixedLabel: undefined };
  writeFileSync(
    join(folder, 'plan.json'),
    JSON.stringify({ ...changedPlan(plan, { dpSgd, describedLabels: undefined }), privacy }),
  );
  const resumed = { ...options, dpSgd, resume: { kind: 'folder', path: folder } } as const;
  expect((await prepared(resumed)).plan.recipe.describedLabels).toBeUndefined();
});

async function studyWith(flags: readonly string[]): Promise<{ terms: StudyTerms; printed: string }> {
  const folder = temporaryFolder();
  const study = 'study pilot --title T --office O --purpose P --hospitals ash,birch,cedar --simulated';
  const words = `${study} --task classification --labels no,yes`.split(' ');
  await cliHere([...words, ...flags], folder, join(folder, 'store'));
  const terms = termsSchema.parse(JSON.parse(readFileSync(join(folder, 'pilot', 'study.json'), 'utf8')));
  return {
    terms,
    printed: termRows(terms)
      .map(({ says }) => renderMessage(says))
      .join('\n'),
  };
}

it('a study with ε starts from the description of "yes" alone, and its terms say so', async () => {
  const plain = await studyWith(['--epsilon', '3']);
  const one = await studyWith(['--epsilon', '3', ...described]);
  const both = await studyWith(['--epsilon', '3', '--meanings', 'yes=pleural effusion; no=all others']);
  expect(plain.printed).toMatch(/without descriptions .* lowered AUROC by \d+ to \d+ points.* --meanings/);
  expect(one.printed).toContain('Training starts from the descriptions of these labels');
  expect(both.terms.recipe.describedLabels).toEqual(['yes']);
  expect([plain, one].map(({ terms }) => terms.recipe.dpSgd?.fixedLabel)).toEqual([undefined, 0]);
  expect(one.terms.initialAdapter).not.toBe(plain.terms.initialAdapter);
  expect(both.terms.initialAdapter).toBe(one.terms.initialAdapter);
});

it('every mode learns more from few rows with a description, also without ε', async () => {
  const folder = temporaryFolder();
  const data = [...writeNotes(folder, 18), ...binary, '--adapter', 'head'];
  const lossOf = async (out: string, command: string, flags = described): Promise<number> => {
    const { federated, test } = resultOf(
      await runHere([...command.split(' '), ...data, ...flags, '--out', out], folder),
    );
    return (federated ?? test)?.loss ?? NaN;
  };
  const plain = await lossOf('plain', 'train', []);
  expect(await lossOf('train', 'train')).toBeLessThan(0.7 * plain);
  expect(JSON.parse(readFileSync(join(folder, 'train/plan.json'), 'utf8'))).toMatchObject({
    recipe: { describedLabels: ['yes'] },
    adapter: { descriptions: { yes: 'pleural effusion' } },
  });
  for (const [out, mode] of Object.entries({
    steps: '--together steps',
    rounds: '--together rounds',
    split: '--method split',
  }))
    expect(await lossOf(out, `simulate --hospitals 2 --partition iid --no-local --rounds 1 ${mode}`), out).toBeLessThan(
      0.7 * plain,
    );
});

it('a study with secure aggregation fits the described head within the limits of its terms', async () => {
  const folder = temporaryFolder();
  writeNotes(folder);
  const own = [
    '--data',
    join(folder, 'notes.jsonl'),
    '--split',
    join(folder, 'split.json'),
    '--text',
    'note',
    '--label',
    'effusion',
  ];
  const flags = '--adapter head --secure-aggregation --together steps --results pooled'.split(' ');
  const { view } = await runStudyHere({
    folder,
    study: ['--task', 'classification', '--labels', 'no,yes', ...flags, ...described],
    hospitals: { ash: own, birch: own, cedar: own },
  });
  expect(view.counts?.[0]?.pooled?.model).toMatchObject({ examples: 36, accuracy: 1 });
  expect((await studyWith([...flags, ...described])).printed).toContain('A second head starts from the descriptions');
});
