// What a study office chooses, from the flags of cloister study.

import { Failure } from '../base/failure.ts';
import { samples } from '../protocol/datasets/samples.ts';
import { recipeOf, type StudyChoices } from '../studies/create-study.ts';
import type { GivenFlags } from './asked.ts';
import type { CliContext } from './cli-context.ts';
import { parseTrainOptions } from './parse-options.ts';
import {
  combiningText,
  defaultCombining,
  fewestInSum,
  isSecure,
  needsRounds,
  type Aggregation,
} from '../protocol/wire/aggregation-rule.ts';
import { usualDelta } from '../protocol/dp/dp-plan.ts';
import { splitSchema, togetherSchema, type Together, type TrainingNumber } from '../protocol/results/run-events.ts';
import type { TrainOptions } from '../protocol/options/run-options.ts';
import type { Recipe } from '../protocol/study/study.ts';
import { taskSchema, taskList, supports } from '../protocol/tasks/index.ts';
import { flowerFlag } from './flower-flags.ts';
import { neededText } from './given-flags.ts';

/** What belongs to the study itself; everything else is how its hospitals train. */
const studyFlagNames = [
  'title',
  'office',
  'purpose',
  'hospitals',
  'minimum',
  'rounds',
  'deadline',
  'channel',
  'licence',
  'simulated',
  'labels',
  'task',
  'cut',
  'states',
  'noise',
  'keepModel',
  'together',
  'line',
  'aggregate',
  'closed',
  'server',
  'policy',
  'days',
  'flower',
  'authority',
] as const;

export function textFlag(given: GivenFlags, name: string, otherwise: string | null): string {
  return (given[name] === undefined && otherwise !== null ? otherwise : neededText(given, name)).trim();
}

export function wholeFlag(given: GivenFlags, name: string, otherwise: number, least = 1): number {
  const value = given[name] === undefined ? otherwise : Number(given[name]);
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw new Failure('option-invalid', `--${name} must be a whole number of at least ${least}.`);
}

const idOf = (title: string): string =>
  title
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-+|-+$/g, '')
    .slice(0, 60);

/** A study is split when it is told where. */
function splitFlags(given: GivenFlags): Pick<Recipe, 'split'> {
  if (given['cut'] === undefined) {
    if (['states', 'noise', 'keepModel'].every((name) => given[name] === undefined)) return {};
    throw new Failure(
      'option-invalid',
      '--cut is needed with --states, --noise and --keep-model: how many layers stay at hospitals.',
    );
  }
  const split = splitSchema.safeParse({
    cut: Number(given['cut']),
    format: given['states'] ?? 'fp16',
    noise: Number(given['noise'] ?? 0),
    ...(given['keepModel'] === true ? { keepsModel: true } : {}),
  });
  if (split.success) return { split: split.data };
  throw new Failure(
    'option-invalid',
    '--cut must be a number of layers, --states fp32, fp16 or int8, and --noise a share from 0 to 100.',
  );
}

/** Whoever names rounds, or how long one may take, means them; so does a split study. Steps would soon use up a pad book. */
function togetherFlag(given: GivenFlags): Together {
  const aggregation = aggregationFlag(given);
  const meansRounds =
    given['channel'] === 'pad' ||
    (aggregation !== 'fedavg' && needsRounds(aggregation)) ||
    ['rounds', 'epochs', 'deadline', 'cut', 'flower', 'epsilon'].some((name) => given[name] !== undefined);
  const together = togetherSchema.safeParse(given['together'] ?? (meansRounds ? 'rounds' : 'steps'));
  if (!together.success) throw new Failure('option-invalid', '--together must be steps or rounds.');
  if (together.data === 'steps' && given['cut'] !== undefined)
    throw new Failure('option-invalid', '--together steps does not go with --cut: the server trains there.');
  if (together.data === 'steps' && given['epsilon'] !== undefined)
    throw new Failure(
      'option-invalid',
      '--together steps does not go with --epsilon: noise for each person needs rounds.',
    );
  return together.data;
}

function privacyOf(training: TrainOptions, given: GivenFlags): Pick<Recipe, 'privacy'> {
  if (training.epsilon === null) return {};
  if (given['cut'] !== undefined)
    throw new Failure('option-invalid', '--epsilon does not go with --cut: there, what leaves are hidden states.');
  return { privacy: { epsilon: training.epsilon, delta: training.delta ?? usualDelta } };
}

/** Of the slowest hospital; null where a person chose how to train together. */
function lineFlag(given: GivenFlags): number | null {
  const line = Number(given['line'] ?? 10);
  if (!(line > 0 && line <= 1e6)) throw new Failure('option-invalid', '--line must be Mbit/s, from 0.01 to 1000000.');
  return given['together'] === undefined ? line : null;
}

/** What may follow the rows of all hospitals; `open` is what nobody chose, but for the passes. */
function fittedOf(given: GivenFlags, open: readonly TrainingNumber[]): TrainingNumber[] {
  const arePassesOpen = given['rounds'] === undefined && given['epochs'] === undefined;
  return arePassesOpen ? ['epochs', ...open] : [...open];
}

/** Answers that are written have no labels to be judged by. */
function restartsOf({ restarts, task }: TrainOptions): { readonly restarts?: number } {
  return restarts === null || restarts === 0 || !supports(task, 'restarts') ? {} : { restarts };
}

function aggregationFlag(given: GivenFlags): Aggregation {
  if (given['aggregate'] === undefined)
    return given['cut'] === undefined && given['flower'] === undefined ? defaultCombining : 'fedavg';
  const combining = combiningText.safeParse(given['aggregate']);
  if (combining.success) return combining.data;
  throw new Failure('option-invalid', `--aggregate ${combining.error.issues[0]?.message}.`);
}

/** Seconds; steps wait shorter than rounds, but longer for the first. */
const defaultDeadline = { rounds: 86_400, steps: 600, start: 3 * 86_400 } as const;

function deadlineFlag(given: GivenFlags, together: Together): number | null {
  if (given['deadline'] === undefined) return given['cut'] === undefined ? defaultDeadline[together] : null;
  if (given['deadline'] === 'none') return null;
  const deadline = Number(given['deadline']);
  if (deadline > 0 && deadline <= 31_536_000) return deadline;
  throw new Failure('option-invalid', '--deadline must be the seconds of a round, from 1 to 31536000, or none.');
}

function minimumFlag(given: GivenFlags, hospitals: readonly string[]): number {
  const aggregation = aggregationFlag(given);
  const usual = isSecure(aggregation) ? fewestInSum : 2;
  const minimum = wholeFlag(given, 'minimum', Math.min(usual, hospitals.length));
  if (minimum > 1 || hospitals.length === 1 || given['simulated'] === true) return minimum;
  throw new Failure(
    'option-invalid',
    'With --minimum 1 a round could end with one hospital, and all others would get what it alone learned, as it is. Text can be worked out from that. Give 2 or more; only simulated studies may do with 1.',
  );
}

/** `--secure-aggregation` is a word of `--aggregate`. */
function withSecure({ secureAggregation, ...given }: GivenFlags): GivenFlags {
  if (secureAggregation !== true) return given;
  const { aggregate } = given;
  return { ...given, aggregate: typeof aggregate === 'string' ? `${aggregate},secure` : 'secure' };
}

/** What the office chooses, from its flags. @throws Failure option-invalid. */
export async function choicesOf(flags: GivenFlags, context: CliContext): Promise<StudyChoices> {
  const given = withSecure(flags);
  const rest = Object.fromEntries(
    Object.entries(given).filter(([name]) => !studyFlagNames.some((own) => own === name)),
  );
  const training = parseTrainOptions({ epochs: '1', ...rest }, context);
  const title = textFlag(given, 'title', null);
  const hospitals = textFlag(given, 'hospitals', null)
    .split(',')
    .map((name) => name.trim());
  const channel = textFlag(given, 'channel', 'keystream');
  if (channel !== 'keystream' && channel !== 'pad')
    throw new Failure('option-invalid', '--channel must be keystream or pad.');
  const { data: task } = taskSchema.safeParse(textFlag(given, 'task', 'pair'));
  if (task === undefined) throw new Failure('option-invalid', `--task must be ${taskList}.`);
  const sampleLabels = given['task'] === undefined ? samples.pairs.labels.join(',') : '';
  const labels = typeof given['labels'] === 'string' ? given['labels'] : sampleLabels;
  const together = togetherFlag(given);
  const deadlineSeconds = deadlineFlag(given, together);
  return {
    id: idOf(title),
    title,
    office: textFlag(given, 'office', null),
    purpose: textFlag(given, 'purpose', null),
    isSimulated: given['simulated'] === true,
    hospitals,
    ...(given['closed'] === true || given['cut'] !== undefined ? {} : { mayAddHospitals: true as const }),
    minimumHospitals: minimumFlag(given, hospitals),
    rounds: wholeFlag(given, 'rounds', 3),
    ...(together === 'steps'
      ? {
          together: {
            fitted: fittedOf(given, training.open),
            line: lineFlag(given),
            ...restartsOf(training),
            startSeconds: deadlineSeconds === null ? null : defaultDeadline.start,
            roundSeconds: given['deadline'] === undefined ? defaultDeadline.rounds : deadlineSeconds,
          },
        }
      : {}),
    aggregation: aggregationFlag(given),
    deadlineSeconds,
    channel,
    ...flowerFlag(given),
    model: training.model,
    licence: textFlag(given, 'licence', training.model === 'minilm-med' ? 'Apache-2.0' : null),
    storeRoot: context.storeRoot,
    recipe: {
      ...recipeOf(
        { ...training, task },
        labels
          .split(',')
          .map((label) => label.trim())
          .filter((label) => label !== ''),
        { ...splitFlags(given), ...privacyOf(training, given) },
      ),
      maxTokens: training.maxTokens,
      ...(training.headFirst && given['cut'] !== undefined ? { headFirst: true } : {}),
      ...(training.open.includes('batch') ? { hasSmallerBatches: true } : {}),
    },
  };
}
