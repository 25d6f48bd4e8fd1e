// What a study office chooses, from the flags of cloister study.

import type { z } from 'zod';
import { Failure } from '../base/failure.ts';
import { slugOf } from '../protocol/datasets/record-ids.ts';
import { samples } from '../protocol/datasets/samples.ts';
import { meaningsOf } from '../runs/label-descriptions.ts';
import { withDpRecipe } from '../runs/plan/dp-options.ts';
import { recipeOf, type StudyChoices } from '../studies/create-study.ts';
import type { GivenFlags } from './asked.ts';
import type { CliContext } from './cli-context.ts';
import { withEarlierFlags } from './earlier-flags.ts';
import { parseTrainOptions, parse } from './parse-options.ts';
import { defaultAggregation, fewestInSum, isSecure, type Aggregation } from '../protocol/wire/aggregation-rule.ts';
import { usualDelta } from '../protocol/dp/dp-plan.ts';
import { studySchema, type TrainOptions } from '../protocol/options/run-options.ts';
import { flowerFlag } from './flower-flags.ts';
import { neededText } from './given-flags.ts';
import { meansRounds, ruleOf } from '../protocol/options/conflicts.ts';
import { adapterOptions, trainingOptions } from '../protocol/options/table.ts';
import { supports, hasLabelSets } from '../protocol/tasks/index.ts';
import { countTermsOf } from '../protocol/study/count-terms.ts';
import { withGivenFlags } from '../studies/given-adapter.ts';

/** Seconds; steps wait shorter than rounds, but longer for the first. */
const defaultDeadline = { rounds: 86_400, steps: 600, start: 3 * 86_400 } as const;

type Machine = Pick<CliContext, 'cores' | 'storeRoot'>;
type Chosen = z.output<typeof studySchema>;

function minimumOf({ minimum, simulated }: Chosen, aggregation: Aggregation, hospitals: number): number {
  const least = minimum ?? Math.min(isSecure(aggregation) ? fewestInSum : 2, hospitals);
  if (least > 1 || hospitals === 1 || simulated) return least;
  throw new Failure(
    'option-invalid',
    'With --minimum 1 a round could end with one hospital, and all others would get what it alone learned, as it is. Text can be worked out from that. Give 2 or more; only simulated studies may do with 1.',
  );
}

/** `--secure-aggregation` is a word of `--aggregate`. Flower has masks in steps only. */
function withSecure({ secureAggregation, ...given }: GivenFlags): GivenFlags {
  if (secureAggregation !== true) return given;
  const { aggregate, flower } = given;
  const words = typeof aggregate === 'string' ? `${aggregate},secure` : 'secure';
  return { ...(flower !== undefined && { together: 'steps' }), ...given, aggregate: words };
}

/** How hospitals train is resolved as for `cloister train`, with one pass in a round where no noise asks for more. */
async function trainingOf(given: GivenFlags, chosen: Chosen, context: Machine): Promise<TrainOptions> {
  const { task, epsilon, rounds, cut } = chosen;
  const own = Object.entries(given).filter(([name]) => name in adapterOptions || name in trainingOptions);
  const asked = parseTrainOptions(
    { ...(epsilon === null && { epochs: '1' }), ...Object.fromEntries(own) },
    { ...context, datasetTask: task },
  );
  return await withDpRecipe({ ...asked, epsilon, newHead: true }, { rounds, isSplit: cut !== null });
}

/** What the office chooses, from its flags. @throws Failure option-invalid. */
export async function choicesOf(flags: GivenFlags, context: Machine): Promise<StudyChoices> {
  const given = withSecure(await withEarlierFlags(await withGivenFlags(flags, context.storeRoot), context.storeRoot));
  const chosen = parse(studySchema, given);
  const { title, office, purpose, cut, rounds, deadline, channel, model, epsilon, delta } = chosen;
  const training = await trainingOf(given, chosen, context);
  const { open, restarts } = training;
  const hospitals = chosen.hospitals.split(',').map((name) => name.trim());
  const together = chosen.together ?? (meansRounds(chosen, Object.keys(given)) ? 'rounds' : 'steps');
  const aggregation = ruleOf(chosen) ?? (cut === null && chosen.flower === null ? defaultAggregation : 'fedavg');
  const deadlineSeconds = deadline === 'none' ? null : (deadline ?? (cut === null ? defaultDeadline[together] : null));
  const arePassesOpen = given['rounds'] === undefined && given['epochs'] === undefined;
  const labels = chosen.labels ?? (given['task'] === undefined ? samples.pairs.labels : []);
  const split = cut === null ? null : { cut, format: chosen.states, noise: chosen.noise };
  return {
    id: slugOf(title) || 'study',
    title,
    office,
    purpose,
    ...(chosen.meanings !== null && { meanings: meaningsOf(chosen.meanings, labels) }),
    isSimulated: chosen.simulated,
    hospitals,
    ...(chosen.closed || cut !== null ? {} : { mayAddHospitals: true as const }),
    ...(chosen.attestedHospitals && { attestsHospitals: true }),
    minimumHospitals: minimumOf(chosen, aggregation, hospitals.length),
    rounds,
    ...(together === 'steps' && {
      together: {
        fitted: arePassesOpen ? ['epochs', ...open] : [...open],
        line: chosen.together === null ? chosen.line : null,
        ...(restarts !== null && restarts > 0 && supports(chosen.task, 'restarts') && { restarts }),
        ...(restarts !== null && restarts > 0 && hasLabelSets(chosen.task) && { fitsHead: true }),
        startSeconds: deadlineSeconds === null ? null : defaultDeadline.start,
        roundSeconds: deadline === null ? defaultDeadline.rounds : deadlineSeconds,
      },
    }),
    aggregation,
    deadlineSeconds,
    channel,
    ...flowerFlag(given),
    ...countTermsOf(chosen),
    model,
    licence: chosen.licence ?? (model === adapterOptions.model.default ? 'Apache-2.0' : neededText(given, 'licence')),
    storeRoot: context.storeRoot,
    recipe: {
      ...recipeOf(training, labels, {
        ...(split && { split: { ...split, ...(chosen.keepModel && { keepsModel: true }) } }),
        ...(epsilon !== null && { privacy: { epsilon, delta: delta ?? usualDelta } }),
      }),
      maxTokens: training.maxTokens,
      ...(training.headFirst && cut !== null && epsilon === null && { headFirst: true }),
      ...(training.system !== null && { system: training.system }),
      ...(training.from !== null && { from: training.from }),
      ...(open.includes('batch') && { hasSmallerBatches: true }),
    },
  };
}
