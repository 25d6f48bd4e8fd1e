// Detects options that cannot be combined in `train`, `simulate` and `study`. Conflicts are reported before any data is read.

import type { z } from 'zod';
import { aggregationProblem, defaultAggregation, needsRounds, type AggregationRule } from '../wire/aggregation-rule.ts';
import { acceleratorProblem } from './accelerator-options.ts';
import type { commandOptions } from './commands.ts';
import type { ChosenIn } from './option-schemas.ts';
import { complainTo } from './option-values.ts';
import { hasFields, supports } from '../tasks/index.ts';
import { isLinearExtractor } from '../tasks/fields/options.ts';

type Commands = typeof commandOptions;
type Simulate = ChosenIn<Commands['simulate']>;
type Train = ChosenIn<Commands['train']>;
type Study = ChosenIn<Commands['study']>;
type Choices = (Simulate | Train | Study) &
  Partial<Omit<Simulate & Train & Omit<Study, 'hospitals'>, 'hospitals' | 'task'>>;

/** Returns the training method and the flag that selected it. */
function methodOf(choices: Choices): readonly [method: Simulate['method'], flag: string] {
  if (choices.method !== undefined) return [choices.method, `--method ${choices.method}`];
  if (choices.shielded === true) return ['shielded', '--shielded'];
  return 'title' in choices && choices.cut !== null ? ['split', '--cut'] : ['federated', ''];
}

/** The name of an option and the message about its conflict. The message is false or null if there is no conflict. */
type Conflict = readonly [option: string, says: string | false | null];

function frozenLayersProblem(choices: Choices, frozenLayers: number): string | null {
  const [method, flag] = methodOf(choices);
  if (method === 'split')
    return `cannot be combined with ${flag}: a split model already freezes the layers at the hospitals`;
  if (choices.cut !== null) return 'cannot be combined with --cut: both set the number of frozen layers';
  if (frozenLayers === 0) return null;
  if (method === 'shielded') return `cannot be combined with ${flag}: shielded training adapts all layers`;
  if (choices.adapter !== 'lora') return 'needs --adapter lora';
  return choices.targets.includes('embeddings')
    ? 'cannot be combined with --targets embeddings: the embeddings lie below the frozen layers'
    : null;
}

function conflictsOf(choices: Choices): readonly Conflict[] {
  const {
    adapter,
    cut,
    frozenLayers,
    delta,
    together,
    engine,
    aggregate,
    noise = 0,
    faults = [],
    patience = 0,
  } = choices;
  const [method, flag] = methodOf(choices);
  const [isSplit, isPlain, hasNoise] = [method === 'split', method === 'federated', choices.epsilon !== null];
  const sharesNoise = hasNoise && together === 'steps';
  const isStudy = 'title' in choices;
  const needsSplit = `needs ${isStudy ? '--cut' : '--method split'}`;
  const isOfForm = choices.task !== null && hasFields(choices.task);
  const isLinear = isLinearExtractor(choices);
  const { secure: _secure, ...rule } = aggregate ?? defaultAggregation;
  const needsSums = 'cannot be used for --task fields: the linear extractor is fitted from sums over all hospitals';
  return [
    ['schema', choices.schema !== null && !isOfForm && `needs --task fields${isStudy ? '' : ' and --data'}`],
    [
      'method',
      isOfForm &&
        (choices.method ?? 'federated') !== 'federated' &&
        `${method} cannot be used for --task fields: an extractor needs the whole model at each hospital`,
    ],
    ['together', isLinear && together === 'rounds' && (choices.validate ?? null) === null && `rounds ${needsSums}`],
    ['aggregate', isLinear && needsRounds(rule) && `with this rule ${needsSums}`],
    ['channel', isLinear && choices.channel === 'pad' && `pad ${needsSums}, which would use up a pad book`],
    ['dora', choices.dora && adapter !== 'lora' && 'needs --adapter lora'],
    ['biases', choices.biases && adapter !== 'lora' && 'needs --adapter lora'],
    ['cut', method === 'shielded' && cut !== null && `cannot be combined with ${flag}`],
    ['cut', isSplit && cut === 0 && `must be at least 1 with ${flag}`],
    ['cut', choices.method === 'federated' && (cut ?? 0) > 0 && adapter !== 'lora' && 'needs --adapter lora'],
    ['frozenLayers', frozenLayers !== null && frozenLayersProblem(choices, frozenLayers)],
    ['noise', !isSplit && noise !== 0 && needsSplit],
    ['states', isStudy && !isSplit && choices.states !== 'fp16' && needsSplit],
    ['keepModel', !isSplit && choices.keepModel === true && needsSplit],
    ['faults', !isPlain && faults.length > 0 && 'needs --method federated'],
    ['together', !isPlain && together === 'steps' && `steps cannot be combined with ${flag}`],
    ['weights', isSplit && (choices.weights ?? 'stored') !== 'stored' && 'needs --method federated'],
    ['engine', !isPlain && engine === 'tfjs' && `cannot be tfjs with ${flag}`],
    ['accelerator', acceleratorProblem(method === 'shielded' || choices.shielded === true, choices)],
    ['shielded', choices.shielded === true && isSplit && `cannot be combined with ${flag}: this is not implemented`],
    ['engine', isPlain && choices.shielded === true && engine === 'tfjs' && 'cannot be tfjs with --shielded'],
    // Only simulations are checked here. A study's aggregation rule is validated with its terms, which hospitals check too.
    [
      choices.secureAggregation === true && aggregate === null ? 'secureAggregation' : 'aggregate',
      'hospitals' in choices &&
        typeof choices.hospitals === 'number' &&
        aggregationProblem(ruleOf(choices) ?? 'fedavg', {
          contributions: choices.hospitals,
          adapter,
          hasDora: choices.dora,
          hasLabels: choices.task === null || supports(choices.task, 'label-counts'),
          isInSteps: together === 'steps',
          isSplit,
        }),
    ],
    [
      'flower',
      (choices.flower ?? null) !== null &&
        together === 'steps' &&
        (choices.dora || choices.projection || (choices.spf ?? null) !== null) &&
        'cannot be combined with --dora, --projection or --spf: the Flower app saves the trained tensors unconverted, and PEFT could not load them',
    ],
    [
      'attestedHospitals',
      choices.attestedHospitals === true &&
        (isSplit || choices.simulated === true || (choices.flower ?? null) !== null) &&
        'cannot be combined with --simulated, --cut or --flower',
    ],
    [
      'like',
      (choices.like ?? null) !== null &&
        (choices.validate ?? null) !== null &&
        'cannot be combined with --validate: a validation study does not train a model',
    ],
    ['delta', !hasNoise && delta !== null && 'needs --epsilon'],
    [
      'meanings',
      !isStudy &&
        !hasNoise &&
        choices.meanings !== null &&
        'needs --epsilon: label descriptions are used only with differential privacy',
    ],
    [
      'meanings',
      !isStudy &&
        choices.from !== null &&
        choices.meanings !== null &&
        'cannot be combined with --from: both set the initial head',
    ],
    [
      'batch',
      (sharesNoise || (hasNoise && isSplit)) &&
        choices.batch !== null &&
        `cannot be combined with --epsilon ${isSplit ? `and ${flag}` : 'in synchronous training'}: each step samples a fixed fraction of all patients, and their number is not disclosed`,
    ],
    [
      'aggregate',
      sharesNoise &&
        aggregate?.mostRows !== undefined &&
        'cannot include most-rows with --epsilon in synchronous training',
    ],
    [
      'epsilon',
      hasNoise &&
        aggregate?.adjustsLosses === true &&
        'cannot be combined with --aggregate adjusted: hospitals would reveal their label counts',
    ],
    [
      'folds',
      hasNoise &&
        (choices.folds ?? null) !== null &&
        'cannot be combined with --epsilon: each fold would spend the privacy budget of the same patients again',
    ],
    [
      'patience',
      hasNoise &&
        patience > 0 &&
        'cannot be combined with --epsilon: the stopping point could reveal information about individual patients',
    ],
  ];
}

export function checkConflicts(choices: Choices, context: z.RefinementCtx): void {
  for (const [option, says] of conflictsOf(choices)) if (typeof says === 'string') complainTo(context)(option, says);
}

/**
 * True if the other options imply training in rounds when `--together` is not given, for example by setting the number of rounds, the
 * epochs in them, or a deadline. One-time pads also imply rounds, because synchronous training would soon use up a pad book.
 */
export function impliesRounds(choices: Choices, given: readonly string[]): boolean {
  const { aggregate = null, epsilon, channel } = choices;
  return (
    methodOf(choices)[0] !== 'federated' ||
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
