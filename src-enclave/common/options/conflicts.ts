// Checks the options of `train`, `simulate` and `study` against each other before any data is read. Settings that cannot be combined are
// listed in combinations/table.ts. This file adds the options that only refine another one, and the options that imply a setting.

import type { z } from 'zod';
import { splitNames } from '../schemas/study/name-lists.ts';
import { aggregationProblem, defaultAggregation, needsRounds, type AggregationRule } from '../wire/aggregation-rule.ts';
import { acceleratorProblem } from './accelerator-options.ts';
import type { commandOptions } from './commands.ts';
import type { ChosenIn } from './option-schemas.ts';
import { complainTo } from './option-values.ts';
import { hasFields, supports, type Task } from '../schemas/tasks/index.ts';
import { failureFor, terminalOr } from '../i18n/failure-messages.ts';
import { expectCombination } from './combinations/refusals.ts';
import { shieldedFlag } from './combinations/settings.ts';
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
 * Checks a command's options against the table of combinations.
 * @param task The task, which may come from a dataset or a sample. @param given The names of the options that the user gave.
 * @throws Failure option-invalid.
 */
export function expectCombinable(choices: Choices, task: Task, given: readonly string[]): void {
  const command = 'title' in choices ? 'study' : 'hospitals' in choices ? 'simulate' : 'train';
  const hospitals = 'hospitals' in choices ? countOf(choices.hospitals) : null;
  const aggregate = ruleOf(choices);
  expectCombination({
    ...choices,
    command,
    task,
    given,
    aggregate,
    hospitals,
    validators: countOf(choices.validators),
  });
  // The parameters of a study's rule are validated with its terms, where `--minimum` sets the number of contributions.
  if (command !== 'simulate' || !hospitals || aggregate === null) return;
  const problem = aggregationProblem(aggregate, {
    contributions: hospitals,
    adapter: choices.adapter,
    hasDora: choices.dora,
    hasLabels: supports(task, 'label-counts'),
    isInSteps: choices.together === 'steps',
    isSplit: isSplit(choices),
  });
  if (problem !== null) throw failureFor('option-invalid', 'aggregationRefused', { problem: terminalOr(problem) });
}

/**
 * True if the other options imply training in rounds when `--mode` is not given, for example by setting the number of rounds, the
 * epochs in them, or a deadline. One-time pads also imply rounds, because synchronous training would soon use up a pad book.
 */
export function impliesRounds(choices: Choices, given: readonly string[]): boolean {
  const { aggregate = null, epsilon, channel } = choices;
  return (
    isSplit(choices) ||
    choices.method === 'shielded' ||
    (aggregate !== null && needsRounds(aggregate)) ||
    epsilon !== null ||
    channel === 'pad' ||
    ['rounds', 'epochs', 'deadline', 'flower'].some((option) => given.includes(option))
  );
}

/**
 * Returns the rule from `--aggregate`. In synchronous training, secure aggregation is forced in two cases: with differential privacy,
 * because each hospital adds only a share of the noise, and on Flower, which supports nothing else.
 */
export function ruleOf(choices: Choices): AggregationRule | null {
  const { aggregate = null, secureAggregation = false, together, epsilon, flower = null } = choices;
  const needsMasks = secureAggregation || (together === 'steps' && (epsilon !== null || flower !== null));
  return needsMasks ? { ...(aggregate ?? defaultAggregation), secure: true } : aggregate;
}
