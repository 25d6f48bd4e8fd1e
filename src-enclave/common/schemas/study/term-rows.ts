// Turns a study's terms into the list of rows that a user reads before approving them. The terminal and the app display the same list.

import {
  hasOptionalParts,
  isForManyLabels,
  minTermPeople,
  type LinearTerms,
  type Revised,
} from '../../wire/linear-sums.ts';
import { attackAccuracyPercent, type WantedPrivacy } from '../dp/dp-plan.ts';
import { epsilonInTwoHospitals, gaussianAttackAccuracy } from '../dp/gaussian-noise.ts';
import { choiceSentences } from '../dp/costly-choices.ts';
import { costSentence, noisyRecipe, sizeSentence, type NoisyRun } from '../dp/noise-costs.ts';
import { linearForm, isReadWhole } from '../../options/reading.ts';
import { adapterSentence, optionClauses, trainsEmbeddings } from '../../options/recorded.ts';
import { hasPair } from '../tasks/index.ts';
import { aggregationClauses } from '../../wire/aggregation-clauses.ts';
import type { Catalogue } from '../../i18n/en/index.ts';
import { clauses, sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import type { Wording } from '../../base/failure.ts';
import { declinedSentence } from './declined-defaults.ts';
import { describeDisclosures } from './disclosures.ts';
import { deadlineSentence, leavingSentence } from './dropout-sentences.ts';
import { describeLimits, describeRowsInSum } from './schedule-sentences.ts';
import { decodeTerms, maxHeadRows, type DecodedTerms, type StudyTerms, type TermsIn } from './study.ts';
import { minContributors } from './contributors.ts';
import { countsAlone, countTopics, namedFor } from './count-terms.ts';
import { sumCautions } from './sum-cautions.ts';
import { allowsProbing, isUnattested, unattestedCautions } from './unattested.ts';
import { nameInList } from './name-lists.ts';
import { hospitalNameIn } from '../../i18n/hospital-names.ts';
import { hasDates } from '../tasks/fields/form.ts';
import { fieldSentence } from '../../i18n/form-messages.ts';
import { lengthDefaults } from '../../options/tuning-policy.ts';
import { positiveByName } from './positive-label.ts';
import { scheduleOfSplit } from '../recipe.ts';
import { averagedModels } from '../../../migrations/recipe.ts';

/** One row of the terms. Its heading is the catalogue entry `terms.topics.<topic>`. */
export type TermRow = { readonly topic: keyof Catalogue['terms']['topics']; readonly says: Wording };

/** Candidate rows. A row whose content is false or undefined is left out. */
type Rows = readonly (readonly [TermRow['topic'], Wording])[];

type Reader = { readonly hospital?: string | undefined; readonly validates?: true | undefined };

const namesOf = (terms: StudyTerms, ids: readonly string[]): string[] =>
  ids.map((id) => nameInList(hospitalNameIn(terms, id)));

function describeUses({ research, disease, isCommercial }: NonNullable<StudyTerms['uses']>): Sentence {
  const isNamed = research === 'disease' && disease !== undefined;
  return sentences(
    isNamed ? sentence('terms.uses.named', { disease }) : research && sentence(`terms.uses.${research}`),
    isCommercial !== undefined && sentence(isCommercial ? 'terms.uses.commercial' : 'terms.uses.nonCommercial'),
  );
}

/** The topics that also apply to a hospital that only validates. */
const validatorTopics: ReadonlySet<TermRow['topic']> = new Set([
  'purpose',
  'uses',
  'hospitals',
  'server',
  'model',
  'owner',
  'labels',
  'texts',
  'stays',
  'channel',
]);

/**
 * Returns the rows of the terms.
 * @param privacy This hospital's privacy setting, if it is stricter than that of the terms.
 */
export function termRows(
  terms: StudyTerms,
  privacy = decodeTerms(terms).privacy,
  reader: Reader = {},
): readonly TermRow[] {
  const decoded = decodeTerms(terms);
  const { hospitals, model, recipe, flower, mode, isSecure, keepsModel } = decoded;
  const discloser = { ...reader, hasNoise: privacy !== undefined };
  const disclosed: Rows = [
    ...describeDisclosures(terms, discloser).map(({ stage, says }) => [stage, says] as const),
    ['limits', describeLimits(terms, discloser)],
  ];
  const cautions = sumCautions(terms, privacy, reader).map((says) => ['caution', says] as const);
  const rows: Rows = [
    ['office', terms.office],
    ['purpose', terms.purpose],
    ['uses', terms.uses && describeUses(terms.uses)],
    [
      'hospitals',
      clauses(
        namesOf(terms, hospitals),
        terms.mayAddHospitals && sentence('terms.mayAdd'),
        terms.attestsHospitals && sentence('terms.attested'),
      ),
    ],
    ...unattestedRows(terms, privacy !== undefined && !reader.validates),
    ['model', sentence('terms.model', model)],
    ['model', recipe.from !== undefined && !terms.counts?.given && sentence('terms.from', { from: recipe.from })],
    ['owner', modelOwnerSentence(terms)],
    [
      'labels',
      recipe.form
        ? sentence('forms.terms.fields', { fields: recipe.form.fields.map(fieldSentence) })
        : recipe.labels.length > 0 && sentence('terms.labels', { labels: recipe.labels }),
    ],
    ...labelMeanings(terms).map((said) => ['meaning', sentence('terms.meaning', said)] as const),
    [
      'texts',
      isReadWhole(recipe) || recipe.form ? sentence('terms.whole') : sentence('terms.cut', { count: recipe.maxTokens }),
    ],
    [
      'texts',
      terms.redactsInputs !== undefined &&
        sentence(terms.redactsInputs ? 'terms.redactsInputs' : 'terms.keepsIdentifiers'),
    ],
    ['texts', recipe.patientLevel && sentence('terms.patientLevel')],
    ['texts', recipe.question !== undefined && sentence('terms.question', { question: recipe.question })],
    ['texts', hasDates(recipe.form) && sentence(recipe.extractor ? 'forms.terms.datesLearned' : 'forms.terms.dates')],
    ...training(decoded),
    [
      'training',
      recipe.keepsBestRound &&
        sentences(sentence('terms.bestRound'), mode === 'rounds' && sentence('terms.bestRoundInTurns')),
    ],
    ['training', terms.shielded && sentence('terms.shielded')],
    ...disclosed,
    ...linearCautions(decoded),
    ...countRows(terms, reader),
    ['stays', sentence(mode === 'split' ? 'terms.staysSplit' : 'terms.stays')],
    ['channel', sentence(`terms.channels.${flower ? 'flower' : terms.channel}`)],
    ['channel', terms.waitsForPads && sentence('terms.waitsForPads')],
    ...(mode === 'split' ? splitRows(decoded) : aggregationRows(decoded)),
    [
      'office',
      !flower &&
        sentence(keepsModel ? 'terms.officeCounts' : 'terms.officeGets', {
          whose: sentence(isSecure ? 'terms.allGave' : 'terms.eachGave'),
        }),
    ],
    ['caution', terms.minimumHospitals === 1 && hospitals.length > 1 && sentence('terms.alone')],
    ['caution', isSecure && terms.minimumHospitals === 2 && sentence('terms.pair')],
    ['caution', trainsEmbeddings(recipe) && sentence('terms.wordTable')],
    ...(privacy ? privacyRows(terms, privacy) : ([['people', sentence('terms.noNoise')]] as const)),
    ...cautions,
    ['declined', declinedSentence(terms)],
    ['privacy', protection(terms, privacy !== undefined)],
  ];
  const given = terms.counts?.given;
  const tested: Rows = [
    ['office', terms.office],
    ...rows.filter(([topic]) => validatorTopics.has(topic)),
    ['trains', given ? sentence('counts.terms.given', { name: given.name }) : sentence('counts.terms.youValidate')],
    ...disclosed,
    ...countRows(terms, reader),
    ...cautions,
    ['privacy', validatorProtection(terms, reader)],
  ];
  return (reader.validates || given ? tested : rows).flatMap(([topic, says]) => (says ? [{ topic, says }] : []));
}

/** Says who may take the model, and how far that is enforced. */
function modelOwnerSentence(terms: StudyTerms): Sentence {
  const { modelFor, queriesPerDay: limit } = decodeTerms(terms);
  return sentences(
    sentence(`terms.owner.${modelFor}`),
    limit !== undefined && sentence('terms.owner.limit', { limit }),
  );
}

/** Says what the operator of an unattested server can see and do. */
function unattestedRows(terms: StudyTerms, hasNoise: boolean): Rows {
  const { unattested, counts, isSecure } = decodeTerms(terms);
  if (!isUnattested(terms)) return [];
  const minimum = Math.min(minContributors(terms, 'training'), counts?.validators?.length ?? Infinity);
  return [
    [
      'server',
      sentences(sentence('terms.unattested.server'), unattested && sentence('terms.unattested.key', unattested)),
    ],
    ['server', isSecure && sentence('terms.unattested.sees', { minimum })],
    ['server', sentence('terms.unattested.can')],
    [
      'server',
      allowsProbing(terms, hasNoise) &&
        sentences(sentence('terms.unattested.probes'), hasNoise && sentence('terms.unattested.probesWithDp')),
    ],
    ['server', sentence('terms.unattested.independent')],
    ...unattestedCautions(terms).map((says) => ['caution', says] as const),
  ];
}

/** Says what protects a hospital's updates from the server's operator. */
function protection(terms: StudyTerms, hasNoise: boolean): Sentence {
  const { isSecure, flower, isSimulated } = decodeTerms(terms);
  if (isSecure) return sentence(isUnattested(terms) ? 'terms.unattested.restsOn' : 'terms.restsOnMasks');
  if (flower) return sentence(hasNoise ? 'terms.flowerNoise' : 'terms.flowerNone');
  return sentence(isSimulated ? 'terms.restsOnOperator' : 'terms.restsOnEvidence');
}

/** Says what protects a validating hospital's counts from the server's operator. It sends no updates. */
function validatorProtection(terms: StudyTerms, { hospital = terms.hospitals[0] ?? '' }: Reader): Sentence {
  if (!countsAlone(terms, 'validation', hospital)) return sentence('terms.restsOnSummedCounts');
  return sentence(terms.isSimulated ? 'terms.restsOnOperator' : 'terms.restsOnEvidence');
}

function countRows(terms: StudyTerms, { hospital, validates }: Reader): Rows {
  const { counts, privacy, mayAddHospitals } = decodeTerms(terms);
  if (counts === undefined) return [];
  const { results, validators, given } = counts;
  const trains = !validates && !given;
  const topics = countTopics.filter(
    (topic) =>
      (hospital === undefined || trains === (topic !== 'validation')) &&
      (validates ?? namedFor(terms, topic).length > 0),
  );
  const single = topics.flatMap((topic) =>
    (hospital === undefined ? namedFor(terms, topic) : [hospital]).filter((name) => countsAlone(terms, topic, name)),
  );
  const sums = topics.filter((topic) => !countsAlone(terms, topic, hospital ?? namedFor(terms, topic)[0] ?? ''));
  const fewest = Math.min(...sums.map((topic) => minContributors(terms, topic)));
  return [
    ['counts', trains && validators && sentence('counts.terms.validators', { names: namesOf(terms, validators) })],
    ['counts', trains && results && mayAddHospitals && sentence('counts.terms.mayValidate')],
    ['caution', fewest === 2 && sentence('counts.terms.two')],
    ['caution', single.length > 0 && sentence('counts.terms.single', { names: namesOf(terms, single) })],
    ['caution', privacy && sentence('counts.terms.noNoise')],
  ];
}

/** Returns the labels that have a description, with those descriptions, in label order. */
export function labelMeanings({ recipe, meanings = {} }: StudyTerms): readonly { label: string; meaning: string }[] {
  const said = new Map(Object.entries(meanings));
  return recipe.labels.flatMap((label) => {
    const meaning = said.get(label);
    return meaning === undefined ? [] : [{ label, meaning }];
  });
}

function training(terms: DecodedTerms): Rows {
  const { mode, recipe, rounds, steps, linear, privacy, isLinearOnly, totalEpochs: passes } = terms;
  if (linearForm(recipe))
    return [
      ['trains', sentence('forms.terms.trains')],
      ['caution', sentence('forms.terms.abandoned')],
    ];
  const { dpSgd, epochs } = recipe;
  const batch = recipe.hasSmallerBatches ? sentence('terms.upTo', { batch: recipe.batch }) : recipe.batch;
  const drawn = dpSgd
    ? sentence('terms.dpSchedule', { sampleRate: dpSgd.sampleRate, steps: dpSgd.steps })
    : scheduleOfSplit(terms.split)
      ? splitPasses(terms)
      : privacy && recipe.hasSmallerBatches && sentence('terms.dpBatches', { epochs });
  const summed = mode === 'steps' && terms.isSecure && describeRowsInSum(terms);
  const schedule = steps
    ? sentence('terms.inSteps', {
        each: drawn || summed || sentence('terms.stepRows', { batch, passes }),
      })
    : sentence('terms.inRounds', { count: rounds, each: drawn || sentence('terms.roundRows', { batch, epochs }) });
  const course = isLinearOnly ? sentence('terms.linear.course', { course: schedule }) : schedule;
  return [
    ['trains', sentence('terms.trains', { adapter: adapterSentence(recipe), task: recipe.task, course })],
    ['passes', steps && !dpSgd && sentences(isLinearOnly && sentence('terms.linear.passes'), morePasses(terms))],
    [
      'first',
      mode !== 'split' && linear
        ? linearStage(linear, recipe, mode === 'rounds')
        : steps?.head &&
          sentence(steps.head.isUnweighed ? 'terms.headStepsUnweighed' : 'terms.headSteps', {
            steps: steps.head.steps,
            rows: maxHeadRows,
          }),
    ],
    ['adapter', optionClauses('adapter', recipe)],
    // The batch size is stated together with the passes, and patient-level labels and a question with the texts.
    [
      'training',
      optionClauses('training', {
        ...recipe,
        batch: null,
        patientLevel: null,
        question: null,
        frozenLayers: recipe.frozenLayers || undefined,
      }),
    ],
  ];
}

const thenTuned = (linear: Revised, recipe: StudyTerms['recipe']): Sentence =>
  sentence(averagedModels(recipe, linear) ? 'terms.linear.thenCombined' : 'terms.linear.thenSteps');

const thresholdRule = ({ targetSensitivity: target, labels }: StudyTerms['recipe']): Sentence | false =>
  target !== undefined && sentence('terms.linear.target', { target, label: labels[positiveByName(labels)] });

function linearStage(
  { words, isFinal, revision, maxServerRate, hasIntercepts, hasCharBaseline }: LinearTerms,
  recipe: StudyTerms['recipe'],
  isInRounds: boolean,
): Sentence {
  const { task, describedLabels } = recipe;
  return sentences(
    sentence(words ? 'terms.linear.stage' : 'terms.linear.headOnly'),
    describedLabels && hasOptionalParts({ revision }) && sentence('terms.linear.described'),
    recipe.keywords && sentence('terms.linear.keywords'),
    words && hasPair(task) && hasOptionalParts({ revision }) && sentence('terms.linear.overlap'),
    hasCharBaseline && sentence('terms.linear.charBaseline'),
    words && isForManyLabels({ revision }) && sentence('terms.linear.manyLabels'),
    isFinal ? sentence('terms.linear.isFinal') : thenTuned({ revision }, recipe),
    hasIntercepts && sentence('terms.linear.intercepts'),
    thresholdRule(recipe),
    maxServerRate !== undefined && sentence('terms.linear.serverRate', { rate: maxServerRate }),
    isInRounds && sentence('terms.linear.inRounds'),
  );
}

function linearCautions({ mode, linear, aggregation, isSecure, recipe }: DecodedTerms): Rows {
  if (mode === 'split' || !linear) return [];
  const isClipped = aggregation !== 'fedavg' && aggregation.clip !== undefined && !isSecure;
  return [
    ['caution', isClipped && sentence('terms.linear.unclipped')],
    [
      'caution',
      linear.words &&
        sentence(recipe.form ? 'forms.terms.wordList' : 'terms.linear.wordList', { people: minTermPeople }),
    ],
  ];
}

/**
 * Describes how far the server may exceed the planned passes (see ml/training/scale-to-dataset.ts, federation/coordinators/adaptive-schedule.ts and federation/coordinators/batch-schedule.ts).
 */
function morePasses({ recipe, totalEpochs: passes, fitted, restarts, rounds }: DecodedTerms): Sentence {
  const isOpen = fitted.includes('epochs');
  const planned = isOpen ? Math.max(passes, lengthDefaults(recipe).maxEpochs) : passes;
  // A restart repeats at most the first round, and an open-ended last round at most doubles in length.
  const most = Math.ceil((planned * (rounds + restarts + (isOpen && rounds > 1 ? 1 : 0))) / rounds);
  return sentences(most > passes && sentence('terms.maxPasses', { most }), sentence('terms.ownPasses'));
}

function aggregationRows(terms: TermsIn<'rounds' | 'steps'>): Rows {
  const { mode, recipe, flower, aggregation, isSecure } = terms;
  if (linearForm(recipe)) return [['deadline', deadlineSentence(terms)]];
  const how = aggregationClauses(aggregation, mode);
  return [
    [
      'combined',
      flower ? sentences(sentence('terms.flowerApp', flower), isSecure ? how : sentence('terms.flowerSees')) : how,
    ],
    ['deadline', deadlineSentence(terms)],
    ['leaving', leavingSentence(terms)],
  ];
}

function splitPasses({ recipe, totalEpochs: passes, fitted }: DecodedTerms): Sentence {
  const { batch } = recipe;
  const most = Math.max(passes, lengthDefaults({ ...recipe, isSplit: true }).maxEpochs);
  return sentence('terms.stepRows', {
    batch: fitted.includes('batch') ? sentence('terms.upTo', { batch }) : batch,
    passes: fitted.includes('epochs') ? sentence('terms.upTo', { batch: most }) : passes,
  });
}

function splitRows(terms: TermsIn<'split'>): Rows {
  const { deadlineSeconds: time, minimumHospitals: minimum, linear, fitsHeadFirst, keepsModel } = terms;
  const { cut: layer, format, noise } = terms.split;
  const oneList = linear?.words && !keepsModel && sentence('terms.linear.oneWordList');
  const intercepts = linear?.hasIntercepts && sentence('terms.linear.serverIntercepts');
  const stage = sentence(linear?.words ? 'terms.linear.stage' : 'terms.linear.headOnly');
  return [
    [
      'first',
      linear && sentences(stage, thenTuned(linear, terms.recipe), intercepts, oneList, thresholdRule(terms.recipe)),
    ],
    ['caution', linear?.words && sentence('terms.linear.wordList', { people: minTermPeople })],
    ['states', sentence(noise > 0 ? 'terms.noisyStates' : 'terms.states', { format, noise })],
    [
      'trained',
      sentences(
        sentence(fitsHeadFirst ? 'terms.behindCutFromHead' : 'terms.behindCut', { layer }),
        !terms.isSimulated && sentence('terms.onlyHardware'),
        sentence('terms.withdraw'),
      ),
    ],
    ['begins', time === null ? sentence('terms.beginsWithAll') : sentence('terms.beginsAt', { time, minimum })],
    ['leaving', leavingSentence(terms)],
    [
      'result',
      keepsModel
        ? sentence('terms.keptModel')
        : sentence(terms.deltaBytes ? 'terms.finalModel' : 'terms.sharedModel', {
            size: terms.adapterBytes + (terms.deltaBytes ?? 0),
          }),
    ],
  ];
}

const noiseSentences = { rounds: 'terms.noise', steps: 'terms.sharedNoise', split: 'terms.serverNoise' } as const;

/** Returns the settings for estimating the cost of differential privacy, as far as the terms determine them. */
export const noisyStudy = ({ recipe, hospitals }: StudyTerms): Omit<NoisyRun, 'epsilon'> =>
  noisyRecipe(recipe, hospitals.length);

function privacyRows(terms: StudyTerms, { epsilon, delta }: WantedPrivacy): Rows {
  const { mode, recipe } = decodeTerms(terms);
  const run = { ...noisyStudy(terms), epsilon };
  const right = attackAccuracyPercent({ rightGuesses: gaussianAttackAccuracy(epsilon, delta) });
  const isOneSum = mode !== 'rounds';
  return [
    ['people', sentence(noiseSentences[mode], { right, epsilon, delta })],
    [
      'caution',
      sentence('terms.unit', { epsilon: Math.ceil(10 * epsilonInTwoHospitals(epsilon, delta, isOneSum)) / 10 }),
    ],
    ['caution', recipe.from !== undefined && sentence('terms.parentOutsideEpsilon', { from: recipe.from })],
    ['cost', costSentence(run, null)],
    ['caution', sizeSentence(run, null)],
    ...choiceSentences(run, recipe).map((said) => ['cost', said] as const),
  ];
}
