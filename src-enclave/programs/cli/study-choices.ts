// Turns the flags of `cloister study` into the settings of a new study.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { nameFailure } from '../../common/i18n/name-failure.ts';
import { slugOf } from '../../common/schemas/datasets/record-ids.ts';
import { hasAmbiguousCommas, splitNames } from '../../common/schemas/study/name-lists.ts';
import { samples } from '../../common/schemas/datasets/samples.ts';
import { type StudyChoices, resolveStudyRecipe } from '../../workflows/studies/create-study.ts';
import type { GivenFlags } from './invocation.ts';
import type { CliContext } from './cli-context.ts';
import { withEarlierFlags } from './from-adapter-flags.ts';
import { parseTrainOptions, parse, parseSimulateOptions, withDefaultModel } from './parse-options.ts';
import { defaultAggregation, isSecure, type Aggregation } from '../../common/wire/aggregation-rule.ts';
import { studySchema, type TrainOptions } from '../../common/options/run-options.ts';
import { flowerFlag } from './flower-flags.ts';
import { requiredText, optionalText } from './read-flags.ts';
import { expectCombinable, impliesRounds, ruleOf } from '../../common/options/conflicts.ts';
import { adapterOptions, trainingOptions } from '../../common/options/table.ts';
import { countTermsOf } from '../../common/schemas/study/count-terms.ts';
import { isUnattested } from '../../common/schemas/study/unattested.ts';
import { withGivenFlags } from '../../workflows/studies/given-adapter.ts';
import type { FederationOptions } from '../../ml/recipe/facts.ts';
import type { Proposal } from '../../ml/training/federated/recommend-mode.ts';
import { meaningsOf } from '../../workflows/runs/label-descriptions.ts';
import { likeRun, withNumbersOf, type EarlierRun, type LikeRun } from '../../workflows/studies/like-run.ts';
import { readRunPlan } from '../../workflows/runs/folder/run-folder.ts';
import { chosenOptions } from '../../workflows/runs/plan/chosen-options.ts';
import { identifierOf, nameProblem, namesInTerms } from '../../common/schemas/study/real-names.ts';
import { readForm, type FormChoice } from '../../data/forms/read-form.ts';
import { isLinearExtractor } from '../../common/schemas/tasks/fields/options.ts';
import { hasTwoClasses, hasFields } from '../../common/schemas/tasks/index.ts';
import { defaultMinimum } from '../../common/schemas/study/study-options.ts';
import { builtInLicence, isBuiltInModel } from '../../common/options/built-in-models.ts';
import type { Recipe } from '../../ml/recipe/recipe.ts';
import { keepsModelOnServer, defaultQueriesPerDay } from '../../common/options/model-owner.ts';

/** The default deadlines in seconds. A synchronous step has a shorter deadline than a round, except for the first step (`start`). */
const defaultDeadline = { rounds: 86_400, steps: 600, start: 3 * 86_400 } as const;
/** A default deadline grows to this multiple of the slowest hospital's measured time. */
const deadlineFactor = 4;

type Machine = Pick<CliContext, 'cores' | 'storeRoot'>;
type Chosen = z.output<typeof studySchema>;

const asksForUnattested = ({ unattested, flower, simulated }: GivenFlags): boolean =>
  isUnattested({
    unattested: unattested === true || undefined,
    flower: flower ?? undefined,
    isSimulated: simulated === true,
  });

/** True if the server could isolate a hospital by subtracting the totals of different sets of hospitals. */
const needsFixedMembers = (chosen: Chosen, aggregation: Aggregation): boolean =>
  asksForUnattested(chosen) && isSecure(aggregation);

function minimumOf(chosen: Chosen, aggregation: Aggregation, hospitals: number): number {
  const { minimum, simulated, epsilon } = chosen;
  const protections = {
    isSecure: isSecure(aggregation),
    isUnattested: asksForUnattested(chosen),
    isPrivate: epsilon !== null,
  };
  const least = minimum ?? defaultMinimum(hospitals, protections);
  if (least > 1 || hospitals === 1 || simulated) return least;
  throw failureFor('option-invalid', 'minimumOfOne');
}

/**
 * Translates `--secure-aggregation` into the `secure` option of `--aggregate`. On Flower it also defaults to synchronous training, the only
 * mode that supports secure aggregation there. `--unattested` implies secure aggregation without clipping, and has the same default.
 */
function withSecure({ secureAggregation, ...given }: GivenFlags): GivenFlags {
  const { aggregate, flower, unattested, cut, channel } = given;
  if (secureAggregation !== true && unattested !== true) return given;
  const words = typeof aggregate === 'string' ? aggregate.split(',').filter((word) => word.trim() !== 'secure') : [];
  const isInSteps = flower !== undefined || (unattested === true && cut === undefined && channel !== 'pad');
  if (unattested === true) words.push('unclipped');
  return { ...(isInSteps && { together: 'steps' }), ...given, aggregate: [...words, 'secure'].join(',') };
}

/** Expands `--recommended`. A training mode or results that the user chose stay. */
function withRecommended(given: GivenFlags): GivenFlags {
  if (given['recommended'] !== true) return given;
  return { together: 'steps', results: 'pooled', ...given, secureAggregation: true };
}

/** Reads the training flags as `cloister train` does, with one pass in each round unless differential privacy needs more. */
function trainingOf(given: GivenFlags, chosen: Chosen, context: Machine): TrainOptions {
  const { task, model, epsilon, delta } = chosen;
  const own = Object.entries(given).filter(
    ([name]) => name in adapterOptions || name in trainingOptions || name === 'words',
  );
  const asked = parseTrainOptions(
    {
      ...(epsilon === null && !isLinearExtractor({ task, model }) && { epochs: '1' }),
      ...Object.fromEntries(own),
      model,
    },
    { ...context, datasetTask: task, isSplit: chosen.cut !== null },
  );
  const arePassesOpen = given['rounds'] === undefined && given['epochs'] === undefined;
  // An unattested server could use the sums about words to look up a rare one.
  const words = asked.words && !asksForUnattested(chosen);
  return { ...asked, epsilon, delta, words, open: arePassesOpen ? ['epochs', ...asked.open] : asked.open };
}

function federationOf(given: GivenFlags, chosen: Chosen): FederationOptions {
  const { rounds, line, cut, states: format, noise } = chosen;
  return {
    rounds,
    line,
    together: chosen.together ?? (impliesRounds(chosen, Object.keys(given)) ? 'rounds' : null),
    ...(chosen.expectedRows !== null && { expectedRows: chosen.expectedRows * splitNames(chosen.hospitals).length }),
    keepsRounds: chosen.channel === 'pad',
    lacksCoordinator: chosen.flower !== null || chosen.validate !== null,
    aggregation: ruleOf(chosen) ?? (cut === null && chosen.flower === null ? defaultAggregation : 'fedavg'),
    split: cut === null ? null : { cut, format, noise, ...(keepsModelOnServer(chosen) && { keepsModel: true }) },
  };
}

/** Reads the run that `--like` names. @throws Failure run-missing, run-invalid. */
export async function earlierRun(folder: string, context: Machine): Promise<EarlierRun> {
  if (!existsSync(join(folder, 'plan.json'))) throw failureFor('run-missing', 'likeRunMissing', { folder });
  const plan = await readRunPlan(folder);
  const given = (plan.command === 'simulate' ? parseSimulateOptions : parseTrainOptions)({ resume: folder }, context);
  return { plan, options: (await chosenOptions(given)).options };
}

/** Converts the typed names of the hospitals and validators to identifiers, and keeps the real names. @throws Failure option-invalid. */
function hospitalsOf(chosen: Chosen): Pick<StudyChoices, 'hospitals' | 'names' | 'counts'> {
  const lists = [chosen.hospitals, chosen.validators ?? ''];
  const list = lists.find(hasAmbiguousCommas);
  if (list !== undefined) throw failureFor('option-invalid', 'hospitalListAmbiguous', { list });
  const [training = [], validating = []] = lists.map(splitNames);
  const all = [...training, ...validating];
  const problem = nameProblem(all);
  if (problem !== null) throw nameFailure(problem);
  const validators = chosen.validators === null ? null : validating.map((name) => identifierOf(name)).join(',');
  return {
    hospitals: training.map((name) => identifierOf(name)),
    ...namesInTerms(all),
    ...countTermsOf({ ...chosen, validators }),
  };
}

function expectedOf({ expectedRows: rows, expectedTokens: tokens }: Chosen): Pick<StudyChoices, 'expected'> {
  if (rows === null && tokens === null) return {};
  return { expected: { ...(rows !== null && { rows }), ...(tokens !== null && { tokens }) } };
}

/** @throws Failure option-invalid if the study fits no shared threshold. */
function withTargetSensitivity(recipe: Recipe, { targetSensitivity, validate }: Chosen): Recipe {
  if (targetSensitivity === null) return recipe;
  if (!hasTwoClasses(recipe)) throw failureFor('option-invalid', 'sensitivityNeedsTwoLabels');
  if (!recipe.federation?.linear || validate !== null)
    throw failureFor('option-invalid', 'sensitivityNeedsLinearStage');
  return { ...recipe, targetSensitivity };
}

type PlannedStudy = {
  /** The run that the study is based on, or null. */
  readonly like: LikeRun | null;
  readonly choices: StudyChoices;
  /** Explains the choice between synchronous training and rounds. It is null if the study office made that choice. */
  readonly proposal: Proposal | null;
  /** The speed of the slowest hospital's connection in Mbit/s. */
  readonly line: number;
  /** Warnings about the fields of the schema, such as those that are left out. */
  readonly aboutForm: readonly string[];
};

/**
 * Turns the flags of `cloister study` into the study's settings, with a resolved recipe.
 * @param namedLabels Replaces `--labels`, which cannot express a label that contains a comma.
 * @param givenForm Replaces `--schema` in the app, which has no paths.
 * @throws Failure option-invalid, model-missing.
 */
export async function planStudy(
  flags: GivenFlags,
  context: Machine,
  namedLabels?: readonly string[],
  givenForm?: FormChoice,
): Promise<PlannedStudy> {
  const { storeRoot } = context;
  const folder = optionalText(flags, 'like');
  const like = folder === null ? null : await likeRun(await earlierRun(folder, context), flags, storeRoot);
  const completed = await withEarlierFlags(await withGivenFlags(like?.flags ?? flags, storeRoot), storeRoot);
  const given = withSecure(withRecommended(completed));
  const chosen = withDefaultModel(parse(studySchema, given), given);
  const { title, office, purpose, cut, deadline, channel, model, line } = chosen;
  expectCombinable(chosen, chosen.task, Object.keys(flags));
  const federation = federationOf(given, chosen);
  const asked = trainingOf(given, chosen, context);
  const training = like === null ? asked : withNumbersOf(like, asked, federation);
  const { hospitals, ...namesAndCounts } = hospitalsOf(chosen);
  // A validation study takes the form from its adapter.
  const choice = givenForm ?? { label: chosen.labels ?? undefined, schema: chosen.schema ?? undefined };
  const { form, notes = [] } = hasFields(chosen.task) && chosen.validate === null ? await readForm(choice, null) : {};
  const labels =
    form?.fields.map(({ name }) => name) ??
    namedLabels ??
    chosen.labels ??
    like?.labels ??
    (given['task'] === undefined ? samples.pairs.labels : []);
  const study = {
    id: slugOf(title) || 'study',
    title,
    office,
    purpose,
    ...(chosen.meanings !== null && { meanings: meaningsOf(chosen.meanings, labels) }),
    isSimulated: chosen.simulated,
    hospitals,
    ...(chosen.unattested && { unattested: true as const }),
    ...(chosen.closed || needsFixedMembers(chosen, federation.aggregation) || cut !== null
      ? {}
      : { mayAddHospitals: true as const }),
    ...(chosen.attestedHospitals && { attestsHospitals: true as const }),
    ...(chosen.shielded && { shielded: true as const }),
    ...(chosen.modelFor === 'office' && { modelForOffice: true as const }),
    ...(keepsModelOnServer(chosen) && { queriesPerDay: chosen.queryLimit ?? defaultQueriesPerDay }),
    ...expectedOf(chosen),
    minimumHospitals: minimumOf(chosen, federation.aggregation, hospitals.length),
    channel,
    ...flowerFlag(given),
    ...namesAndCounts,
    model,
    licence: chosen.licence ?? (isBuiltInModel(model) ? builtInLicence : requiredText(given, 'licence')),
    storeRoot,
    ...(training.from !== null && { from: training.from }),
  };
  const { recipe, proposal } = await resolveStudyRecipe({ ...training, classes: labels, form, federation });
  const together = recipe.federation?.steps ? 'steps' : 'rounds';
  const deadlineSeconds = deadline === 'none' ? null : (deadline ?? (cut === null ? defaultDeadline[together] : null));
  const start = together === 'steps' && deadlineSeconds !== null && { startSeconds: defaultDeadline.start };
  const isTimed = cut === null && (together === 'steps' || !('flower' in study));
  const measured = deadline === null && isTimed && { deadlineFactor };
  const keys = isSecure(recipe.federation?.aggregation ?? 'fedavg') && { ownKeys: true as const };
  return {
    choices: {
      ...study,
      recipe: withTargetSensitivity(recipe, chosen),
      deadlineSeconds,
      ...start,
      ...measured,
      ...keys,
    },
    proposal,
    line,
    like,
    aboutForm: notes.map(({ message }) => message),
  };
}
