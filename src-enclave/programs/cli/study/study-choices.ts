// Turns the flags of `cloister study` into the settings of a new study.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { nameFailure } from '../../../common/i18n/name-failure.ts';
import { slugOf } from '../../../common/schemas/datasets/record-ids.ts';
import { hasAmbiguousCommas, splitNames } from '../../../common/schemas/study/name-lists.ts';
import { samples } from '../../../common/schemas/datasets/samples.ts';
import { type StudyChoices, resolveStudyRecipe } from '../../../workflows/studies/create-study.ts';
import type { GivenFlags } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { withEarlierFlags } from '../train/from-adapter-flags.ts';
import { parseTrainOptions, parse, parseSimulateOptions, withDefaultModel } from '../train/parse-options.ts';
import { defaultAggregation, isSecure, minSecureSum, type Aggregation } from '../../../common/wire/aggregation-rule.ts';
import { studySchema, type TrainOptions } from '../../../common/options/run-options.ts';
import { flowerFlag } from './flower-flags.ts';
import { requiredText, optionalText } from '../read-flags.ts';
import { choicesOfCommand, expectCombinable } from '../../../common/options/conflicts.ts';
import { refusalsOf } from '../../../common/options/combinations/refusals.ts';
import type { Choices } from '../../../common/options/combinations/settings.ts';
import { defaultResults, federationDefaults, studyDefaults } from '../../../common/options/study-defaults.ts';
import {
  asksForUnattested,
  expectEpsilonCombinable,
  expectEpsilonUseful,
  getsDefaultEpsilon,
} from './default-epsilon.ts';
import { adapterOptions, trainingOptions } from '../../../common/options/table.ts';
import { countTermsOf, countTopics, namedFor } from '../../../common/schemas/study/count-terms.ts';
import { withGivenFlags } from '../../../workflows/studies/given-adapter.ts';
import type { FederationOptions } from '../../../ml/recipe/facts.ts';
import type { Proposal } from '../../../ml/training/federated/recommend-mode.ts';
import { usesOfOptions } from '../../../common/schemas/datasets/stated-uses.ts';
import { meaningsOf } from '../../../workflows/runs/label-descriptions.ts';
import { likeRun, withNumbersOf, type EarlierRun, type LikeRun } from '../../../workflows/studies/like-run.ts';
import { readRunPlan } from '../../../workflows/runs/folder/read-plan.ts';
import { chosenOptions } from '../../../workflows/runs/plan/chosen-options.ts';
import { identifierOf, nameProblem, namesInTerms } from '../../../common/schemas/study/real-names.ts';
import { readForm, type FormChoice } from '../../../data/forms/read-form.ts';
import { linearForm } from '../../../common/options/reading.ts';
import { isLinearExtractor } from '../../../common/schemas/tasks/fields/options.ts';
import { hasTwoClasses, hasFields } from '../../../common/schemas/tasks/index.ts';
import { redactsByDefault } from '../../../common/schemas/study/model-inputs.ts';
import { defaultMinimum } from '../../../common/schemas/study/study-options.ts';
import { builtInLicence, isBuiltInModel } from '../../../common/options/built-in-models.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import { keepsModelOnServer, defaultQueriesPerDay } from '../../../common/options/model-owner.ts';

/** The default deadlines in seconds. A synchronous step has a shorter deadline than a round, except for the first step (`start`). */
const defaultDeadline = { rounds: 86_400, steps: 600, start: 3 * 86_400 } as const;
/** A default deadline grows to this multiple of the slowest hospital's measured time. */
const deadlineFactor = 4;

type Machine = Pick<CliContext, 'cores' | 'storeRoot'>;
type Chosen = z.output<typeof studySchema>;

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

/** A real study stops rather than lose secure aggregation as a side effect of another flag. @throws Failure option-invalid. */
function expectSecurePossible(choices: Choices, minimum: number | null): void {
  const [first] = refusalsOf(choices);
  const isTooLow = minimum !== null && minimum < minSecureSum(choices.hospitals ?? Infinity, choices);
  const reason = first?.reason ?? (isTooLow ? 'secureNeedsHospitals' : null);
  if (reason !== 'secureNeedsHospitals' && reason !== 'flowerAggregates') return;
  throw failureFor('option-invalid', 'secureImpossible', { reason: { code: `combinations.${reason}` } });
}

/**
 * Applies the table of defaults, and checks the result against the table of combinations.
 * @param hasDefaultEpsilon True if ε is only the default, which then has no say in the training mode.
 * @throws Failure option-invalid.
 */
function withDefaults(asked: Chosen, given: readonly string[], hasDefaultEpsilon: boolean) {
  const stated = { ...choicesOfCommand(asked, asked.task, given), ...(hasDefaultEpsilon && { epsilon: null }) };
  const { gaveWay, ...federation } = federationDefaults(stated);
  const choices = { ...stated, ...federation };
  if (choices.secureAggregation && !(asked.secureAggregation || asked.aggregate?.secure || asked.unattested))
    expectSecurePossible(choices, asked.minimum);
  expectCombinable(choices);
  if (hasDefaultEpsilon) expectEpsilonCombinable(choices);
  const chosen: Chosen = { ...asked, ...federation, results: asked.results ?? defaultResults(choices) };
  return { chosen, gaveWay };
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

function federationOf(chosen: Chosen): FederationOptions {
  const { rounds, line, cut, states: format, noise } = chosen;
  return {
    rounds,
    line,
    together: chosen.together,
    ...(chosen.expectedRows !== null && { expectedRows: chosen.expectedRows * splitNames(chosen.hospitals).length }),
    keepsRounds: chosen.channel === 'pad',
    lacksCoordinator: chosen.flower !== null || chosen.validate !== null,
    aggregation: chosen.aggregate ?? (cut === null && chosen.flower === null ? defaultAggregation : 'fedavg'),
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
  if (!(recipe.split ?? recipe.federation)?.linear || validate !== null)
    throw failureFor('option-invalid', 'sensitivityNeedsLinearStage');
  return { ...recipe, targetSensitivity };
}

/**
 * True if the study has secure sums that are protected by keys which the hospitals make. Such keys cannot protect an update that is sent
 * without secure aggregation: the office could free another hospital's place, take it without presenting a key, and subtract its own part.
 */
function needsOwnKeys(study: Pick<StudyChoices, 'hospitals' | 'counts' | 'recipe'>): boolean {
  const { hospitals, counts, recipe } = study;
  if (isSecure(recipe.federation?.aggregation ?? 'fedavg')) return true;
  const hasLinearExtractor = linearForm(recipe) !== undefined;
  const sendsUpdates = recipe.split === undefined && counts?.given === undefined && !hasLinearExtractor;
  const poolsCounts = countTopics.some((topic) => namedFor(study, topic).length > 1);
  return !sendsUpdates && (poolsCounts || (hasLinearExtractor && hospitals.length > 1));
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
  /** Why the study trains in rounds, although the study office did not choose that. */
  readonly whyInRounds: string | undefined;
};

/**
 * Turns the flags of `cloister study` into the study's settings, with a resolved recipe.
 * @param namedLabels Replaces `--labels`, which cannot express a label that contains a comma.
 * @param givenForm Replaces `--schema` in the app, which has no paths.
 * @param omitsLinearStage True if the hospitals would refuse its sums (further-study.ts).
 * @throws Failure option-invalid, model-missing.
 */
export async function planStudy(
  flags: GivenFlags,
  context: Machine,
  namedLabels?: readonly string[],
  givenForm?: FormChoice,
  omitsLinearStage = false,
): Promise<PlannedStudy> {
  const { storeRoot } = context;
  const folder = optionalText(flags, 'like');
  const run = folder === null ? null : await earlierRun(folder, context);
  const hasDefaultEpsilon = getsDefaultEpsilon(flags) && run?.plan.privacy === undefined;
  const own = {
    // Declining differential privacy also cancels the ε of the run.
    ...(flags['differentialPrivacy'] === false && { epsilon: undefined }),
    ...flags,
    ...(hasDefaultEpsilon && { epsilon: String(studyDefaults.epsilon) }),
  };
  const like = run && (await likeRun(run, own, storeRoot));
  const given = await withEarlierFlags(await withGivenFlags(like?.flags ?? own, storeRoot), storeRoot);
  const parsed = withDefaultModel(parse(studySchema, given), given);
  // Of the settings that were copied, only a declined default counts as the user's own choice.
  const stated = [...Object.keys(flags), ...(given['secureAggregation'] === false ? ['secureAggregation'] : [])];
  const { chosen, gaveWay } = withDefaults(parsed, stated, hasDefaultEpsilon);
  if (!chosen.simulated && given['task'] === undefined) throw failureFor('option-invalid', 'studyNeedsTask');
  const { title, office, purpose, cut, deadline, channel, model, line } = chosen;
  const federation = federationOf(chosen);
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
  const uses = usesOfOptions(chosen);
  const study = {
    id: slugOf(title) || 'study',
    title,
    office,
    purpose,
    ...(uses && { uses }),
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
    ...(chosen.validate === null && {
      redactsInputs:
        chosen.maskIdentifiers ||
        (!chosen.keepIdentifiers && redactsByDefault({ task: chosen.task, labels: [...labels] })),
    }),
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
  const { recipe, proposal } = await resolveStudyRecipe({
    ...training,
    headFirst: training.headFirst && !omitsLinearStage,
    classes: labels,
    form,
    federation,
  });
  if (hasDefaultEpsilon) expectEpsilonUseful({ ...study, recipe }, chosen.recommended);
  const together = recipe.federation?.steps ? 'steps' : 'rounds';
  const deadlineSeconds = deadline === 'none' ? null : (deadline ?? (cut === null ? defaultDeadline[together] : null));
  const start = together === 'steps' && deadlineSeconds !== null && { startSeconds: defaultDeadline.start };
  const isTimed = cut === null && (together === 'steps' || !('flower' in study));
  const measured = deadline === null && isTimed && { deadlineFactor };
  return {
    choices: {
      ...study,
      recipe: withTargetSensitivity(recipe, chosen),
      deadlineSeconds,
      ...start,
      ...measured,
      ...(needsOwnKeys({ ...study, recipe }) && { ownKeys: true as const }),
      ...(!('flower' in study) && { consortium: {} }),
    },
    proposal,
    line,
    like,
    aboutForm: notes.map(({ message }) => message),
    whyInRounds: gaveWay.together,
  };
}
