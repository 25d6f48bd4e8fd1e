// Checks the options of `train`, `simulate` and `study` against each other before any data is read. Settings that cannot be combined are
// listed in combinations/table.ts. This file adds the options that only refine another one.

import type { z } from 'zod';
import { splitNames } from '../schemas/study/name-lists.ts';
import { aggregationProblem, minSecureSum } from '../wire/aggregation-rule.ts';
import { acceleratorProblem } from './accelerator-options.ts';
import type { commandOptions } from './commands.ts';
import type { ChosenIn } from './option-schemas.ts';
import { complainTo } from './option-values.ts';
import { hasFields, supports, type Task } from '../schemas/tasks/index.ts';
import { failureFor, terminalOr } from '../i18n/failure-messages.ts';
import { expectCombination } from './combinations/refusals.ts';
import { countOptions, shieldedFlag, type Choices as Combined } from './combinations/settings.ts';
import { keepsModelOnServer } from './model-owner.ts';

type Commands = typeof commandOptions;
type Simulate = ChosenIn<Commands['simulate']>;
type Train = ChosenIn<Commands['train']>;
type Study = ChosenIn<Commands['study']>;
type Choices = (Simulate | Train | Study) &
  Partial<Omit<Simulate & Train & Omit<Study, 'hospitals'>, 'hospitals' | 'task'>>;

const isSplit = (choices: Choices): boolean => ('title' in choices ? choices.cut !== null : choices.method === 'split');

/** The name of an option and the message about its conflict. The message is false or null if there is no conflict. */
type Conflict = readonly [option: string, says: string | false | null];

function conflictsOf(choices: Choices): readonly Conflict[] {
  const { adapter, cut, frozenLayers, delta, noise = 0 } = choices;
  const hasNoise = choices.epsilon !== null;
  const isStudy = 'title' in choices;
  const needsSplit = !isSplit(choices) && `needs ${isStudy ? '--cut' : '--method split'}`;
  const isOfForm = choices.task !== null && hasFields(choices.task);
  return [
    ['schema', choices.schema !== null && !isOfForm && `needs --task fields${isStudy ? '' : ' and --data'}`],
    [
      'keepIdentifiers',
      isStudy && choices.keepIdentifiers && choices.maskIdentifiers && 'cannot be combined with --mask-identifiers',
    ],
    ['dora', choices.dora && adapter !== 'lora' && 'needs --adapter lora'],
    ['biases', choices.biases && adapter !== 'lora' && 'needs --adapter lora'],
    ['cut', isSplit(choices) && cut === 0 && 'must be at least 1 with --method split'],
    [
      'frozenLayers',
      frozenLayers !== null &&
        cut !== null &&
        !isSplit(choices) &&
        'cannot be combined with --cut: both set the number of frozen layers',
    ],
    ['noise', noise !== 0 && needsSplit],
    ['states', isStudy && choices.states !== 'fp16' && needsSplit],
    ['keepModel', choices.keepModel === true && needsSplit],
    [
      'keepModel',
      choices.keepModel === true && (choices.modelFor ?? 'server') !== 'server' && 'contradicts --model-for',
    ],
    ['modelFor', choices.modelFor === 'server' && needsSplit && `server ${needsSplit}`],
    [
      'queryLimit',
      typeof choices.queryLimit === 'number' && !keepsModelOnServer(choices) && 'needs --model-for server',
    ],
    ['accelerator', acceleratorProblem(shieldedFlag(choices) !== false, choices)],
    ['epsilon', hasNoise && choices.differentialPrivacy === false && 'contradicts --no-differential-privacy'],
    [
      'results',
      choices.results === 'none' &&
        countOptions.some((name) => name !== 'results' && choices[name]) &&
        'none contradicts the other flags that ask for test results',
    ],
    ['delta', !hasNoise && delta !== null && 'needs --epsilon'],
    [
      'meanings',
      !isStudy &&
        choices.from !== null &&
        choices.meanings !== null &&
        'cannot be combined with --from: both set the initial head',
    ],
  ];
}

export function checkConflicts(choices: Choices, context: z.RefinementCtx): void {
  for (const [option, says] of conflictsOf(choices)) if (typeof says === 'string') complainTo(context)(option, says);
}

const countOf = (names: string | number | null | undefined) =>
  typeof names === 'string' ? splitNames(names).length : names;

/**
 * States a command's options as choices for the tables of combinations and defaults.
 * @param task The task, which may come from a dataset or a sample. @param given The names of the options that the user gave.
 */
export function choicesOfCommand(choices: Choices, task: Task, given: readonly string[]): Combined {
  const isStated = choices.secureAggregation === true || given.includes('secureAggregation');
  return {
    ...choices,
    command: 'title' in choices ? 'study' : 'hospitals' in choices ? 'simulate' : 'train',
    task,
    given,
    secureAggregation: isStated ? choices.secureAggregation : undefined,
    hospitals: 'hospitals' in choices ? countOf(choices.hospitals) : null,
    validators: countOf(choices.validators),
  };
}

/** Checks the choices, with their defaults, against the table of combinations. @throws Failure option-invalid. */
export function expectCombinable(choices: Combined): void {
  const { command, hospitals, aggregate, adapter, task } = choices;
  if (aggregate?.secure && choices.secureAggregation === false)
    throw failureFor('option-invalid', 'secureContradicted');
  expectCombination(choices);
  // The parameters of a study's rule are validated with its terms, where `--minimum` sets the number of contributions.
  if (command !== 'simulate' || !hospitals || !aggregate || !adapter || !task) return;
  const problem = aggregationProblem(aggregate, {
    contributions: hospitals,
    minSecureSum: minSecureSum(hospitals, choices),
    adapter,
    hasDora: choices.dora === true,
    hasLabels: supports(task, 'label-counts'),
    isInSteps: choices.together === 'steps',
    isSplit: choices.method === 'split',
  });
  if (problem !== null) throw failureFor('option-invalid', 'aggregationRefused', { problem: terminalOr(problem) });
}
