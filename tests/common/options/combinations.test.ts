// Checks every refusal in the table of combinations on the command line, and that the app's forms give the same reasons.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { combinationsPage, pagePath } from '../../../build/combinations-page.ts';
import {
  parse,
  parseSimulateOptions,
  parseTrainOptions,
} from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { hoursFlag } from '../../../src-enclave/programs/cli/study/join-hours.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { optionsOf } from '../../../src-enclave/programs/desktop/runs/choice-options.ts';
import { choicesOfHospital, choicesOfRun } from '../../../src-enclave/common/options/combinations/choices.ts';
import { reasonText, refusalsOf, whyRefused } from '../../../src-enclave/common/options/combinations/refusals.ts';
import { definitionOf, type Setting } from '../../../src-enclave/common/options/combinations/settings.ts';
import { rules } from '../../../src-enclave/common/options/combinations/table.ts';
import { simulationChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { choicesOfCommand, expectCombinable } from '../../../src-enclave/common/options/conflicts.ts';
import { federationDefaults } from '../../../src-enclave/common/options/study-defaults.ts';
import { simulateSchema, studySchema, trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import {
  choicesOfForm,
  flagsOfForm,
  problemsOfForm,
  type StudyForm,
} from '../../../src-enclave/common/schemas/study/study-form.ts';
import { supports, taskNames } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { flagsOf, refusalBy } from '../../support/combinations.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { surgeryForm } from '../../support/filled-forms.ts';
import { studyForm } from '../../support/study-form.ts';

/** Neither the model nor the data exists, so nothing can have been read before a refusal. */
const machine = { cores: 1, storeRoot: 'no-such-store' };
const schemas = { train: trainSchema, simulate: simulateSchema, study: studySchema };
type Command = keyof typeof schemas;

/** Flags that choose a setting, if its title in the manual is not enough. */
const examples = (command: Command): Partial<Record<Setting, string>> => ({
  linearExtractor: '--task fields --model minilm-med',
  generativeExtractor: '--task fields',
  tuning: '--epochs 2',
  maxTokens: '--max-tokens 16',
  projection: '--adapter prefix --projection',
  question: '--question Why?',
  spf: '--spf 0.5',
  frozenLayers: '--frozen-layers 1',
  steps: '--together steps',
  rounds: '--together rounds',
  split: command === 'study' ? '--cut 1' : '--method split',
  aggregate: '--aggregate mean',
  roundRule: '--aggregate fedadam',
  individualRule: '--aggregate median',
  loraRule: '--aggregate rolora',
  secure: '--aggregate secure',
  dp: '--epsilon 3',
  flower: '--flower app.fab',
  keepModel: '--cut 1 --keep-model',
  simulation: '--no-local',
  fewHospitals: command === 'study' ? '--hospitals ash,birch' : '--hospitals 2',
  tooFewForSum: command === 'study' ? '--hospitals ash' : '--hospitals 1',
  fewValidators: '--validators fir',
  validators: '--validators fir',
  results: '--results pooled',
  validate: '--validate adapter',
  like: '--like run',
  targetSensitivity: '--target-sensitivity 90',
  batch: '--batch 8',
  folds: '--folds 3',
  predictions: '--predictions rows.csv',
  patience: '--patience 1',
  faults: '--faults cut',
});

/** Returns a check for each command that has flags for all the settings. */
function commandsWith(settings: readonly Setting[]): (() => Promise<unknown>)[] {
  return (['train', 'simulate', 'study'] as const).flatMap((command) => {
    const line = settings.map((one) => examples(command)[one] ?? definitionOf(one).title.replaceAll('`', '')).join(' ');
    const flags = flagsOf(`--model no-such-model ${line.replace(/(--aggregate \S+) --aggregate /, '$1,')}`);
    if (Object.keys(flags).some((name) => !(name in schemas[command].shape))) return [];
    return async () => {
      const { task, ...others } = flags;
      const registered = { ...machine, datasetTask: taskNames.find((name) => name === task) };
      if (command !== 'study')
        return (command === 'train' ? parseTrainOptions : parseSimulateOptions)(others, registered);
      const study = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch,cedar', ...flags };
      // These two flags name a folder from which `planStudy` takes further settings first.
      if (!/--like|--validate /.test(line)) return await planStudy(study, machine);
      const chosen = parse(studySchema, study);
      const stated = choicesOfCommand(chosen, chosen.task, Object.keys(study));
      return expectCombinable({ ...stated, ...federationDefaults(stated) });
    };
  });
}

/** These rules are tested below: a hospital chooses its own executor and hours. */
const testedBelow = new Set(['sameWeights', 'splitHours']);

it.each(rules.filter(({ reason }) => !testedBelow.has(reason)))(
  'every command refuses $reason',
  async ({ reason, sides }) => {
    const combinations = sides.reduce<Setting[][]>(
      (all, side) => all.flatMap((some) => side.map((one) => [...some, one])),
      [[]],
    );
    for (const settings of combinations) {
      const checks = commandsWith(settings);
      expect(checks, settings.join()).not.toEqual([]);
      for (const check of checks) await expect(check(), settings.join()).rejects.toThrow(reasonText(reason));
    }
  },
);

it('names the settings as the user gave them', () => {
  expect(() => parseSimulateOptions(flagsOf('--method split --epsilon 3 --batch 8'), machine)).toThrow(
    '--batch cannot be combined with --epsilon in split training. Each step samples',
  );
  expect(() => parseTrainOptions(flagsOf('--cut 1 --adapter prompt'), machine)).toThrow(
    '--adapter prompt cannot be combined with --cut.',
  );
});

it('keeps the mode that --method shielded selects', () => {
  expect(parseSimulateOptions({ method: 'shielded' }, machine).together).toBe('rounds');
  expect(parseSimulateOptions({ shielded: true }, machine).together).toBeNull();
});

it.each(taskNames)('agrees with the task %s about split training', (task) => {
  expect(refusalsOf({ command: 'simulate', method: 'split', task }).length === 0).toBe(supports(task, 'split'));
});

it('refuses training hours in a split study only', () => {
  const terms = sampleTerms();
  const split = { ...terms, recipe: { ...terms.recipe, split: { cut: 1, format: 'fp16', noise: 0 } } } as const;
  expect(hoursFlag({ hours: '19:00-07:00' }, terms).hours).toMatchObject({ from: '19:00', until: '07:00' });
  expect(() => hoursFlag({ hours: '19:00-07:00' }, split)).toThrow(reasonText('splitHours'));
  expect(hoursFlag({ hours: 'always' }, split)).toEqual({ hours: undefined });
});

it('limits the executor of a hospital by the terms', () => {
  const { recipe } = sampleTerms();
  const reasons = (change: Partial<typeof recipe>, own: Parameters<typeof choicesOfHospital>[1]) =>
    refusalsOf(choicesOfHospital({ ...sampleTerms(), recipe: { ...recipe, ...change } }, own)).map(
      ({ reason }) => reason,
    );
  const [shielded, quantised] = [{ shielded: true }, { weights: 'int8' }];
  const split = { cut: 1, format: 'fp16', noise: 0 } as const;
  expect(reasons({ split }, shielded)).toEqual(['splitShielded']);
  expect(reasons({ split }, quantised)).toEqual([]);
  for (const own of [shielded, quantised])
    expect(reasons({ sparse: { ratio: 0.5, ranking: 'joint' } }, own)).toEqual(['sameWeights']);
  expect(reasons({ task: 'fields', form: surgeryForm }, shielded)).toEqual(['linearReadsWords']);
  expect(reasons({ task: 'fields', form: surgeryForm, extractor: 'generative' }, shielded)).toEqual([]);
});

describe('the app', () => {
  const place = { cores: 1, modelsFolder: machine.storeRoot };
  const methods = [
    { kind: 'federated', isMasked: true },
    { kind: 'shielded', isMasked: true },
    { kind: 'split', cut: 1, spf: 0.5 },
  ];

  it.each(taskNames)('blocks exactly the simulations of %s that would be refused, with the same reason', (task) => {
    for (const method of methods)
      for (const change of [{}, { adapter: 'head' }, { adapter: 'prefix' }, { epsilon: 3 }, { hospitals: 2 }]) {
        const run = simulationChoiceSchema.parse({ method, dataset: 'notes', study: 'pilot', ...change });
        const start = () => optionsOf(run, 'no-such-run', { ...place, datasetTask: task });
        const reason = whyRefused(choicesOfRun(run, task), 'en');
        expect(refusalBy(start)?.replace(/^.*?\. /, '')).toBe(reason);
      }
  });

  it('shields a simulation with secure aggregation, and keeps a stored shielded choice in rounds', () => {
    const optionsFor = (method: unknown) => optionsOf(simulationChoiceSchema.parse({ method }), 'no-such-run', place);
    expect(optionsFor(methods[1])).toMatchObject({ shielding: 'book', together: 'steps', aggregate: { secure: true } });
    expect(optionsFor({ kind: 'shielded', isMasked: false })).toMatchObject({ shielding: 'book', together: null });
    expect(optionsFor({ kind: 'shielded' })).toMatchObject({ shielding: 'book', together: 'rounds' });
  });

  const changes: Partial<StudyForm>[] = [
    { task: 'chat' },
    { task: 'fields' },
    { adapter: 'head' },
    { together: 'rounds' },
    { epsilon: 3 },
    { serving: 'unattested' },
    { hospitals: 'ash\nbirch' },
    { validators: 'fir' },
    { results: 'by-hospital' },
    { compareAlone: true },
  ];
  const refusedPairs = changes
    .flatMap((one, at) =>
      changes.slice(0, at).map((other) => ({ adapter: 'lora', results: 'pooled', ...other, ...one }) as const),
    )
    .flatMap((pair) =>
      refusalsOf(choicesOfForm(studyForm(pair)))
        .slice(0, 1)
        .map(({ reason }) => [pair, reason] as const),
    );

  it.each(refusedPairs)('refuses a study with %j as the command does', async (pair, reason) => {
    const form = studyForm(pair);
    expect(problemsOfForm(form)).toContainEqual(expect.objectContaining({ code: 'combination', what: reason }));
    await expect(planStudy(flagsOfForm(form), machine)).rejects.toThrow(reasonText(reason));
  });

  it.each([
    [{ serving: 'unattested' }, 'unattestedUpdate'],
    [{ epsilon: 3 }, 'dpSharesNoise'],
  ] as const)('does not turn off secure aggregation with %j', (change, reason) => {
    const choices = { ...choicesOfForm(studyForm(change)), secureAggregation: false };
    expect(whyRefused(choices, 'de', 'notSecure')).toBe(reasonText(reason, 'de'));
  });
});

it('docs/combinations.md is up to date', async () => {
  expect(readFileSync(pagePath, 'utf8'), 'Run `node build/combinations-page.ts`.').toBe(await combinationsPage());
});
