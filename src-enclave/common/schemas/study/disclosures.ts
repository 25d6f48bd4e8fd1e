// The table of disclosures: everything that a hospital can send in a study, with what it reveals and who can read it. The terms, the ethics
// board's page and the audit log are generated from it, and the hospital checks outgoing data against it
// (programs/hospital/disclosure-gate.ts) and sends nothing that is not listed. Each entry follows from the approved terms alone, never from a
// message of the server.

import { z } from 'zod';
import { expectDefined } from '../../base/expect.ts';
import { minTermPeople, type LinearTerms } from '../../wire/linear-sums.ts';
import { clauses, sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import type { Wording } from '../../base/failure.ts';
import { minContributors } from './contributors.ts';
import { countsAlone, countTopics, namedFor, minShownCount, type CountTopic } from './count-terms.ts';
import { decodeTerms, maxHeadRows, type DecodedTerms, type StudyRecipe, type StudyTerms } from './study.ts';
import { linearForm } from '../../options/reading.ts';
import { countsLinearStage } from './counts.ts';
import { labelsWholeTexts } from '../tasks/index.ts';
import { stepBytesOf } from './pad-use.ts';

export const disclosureKinds = [
  'row-count',
  'label-counts',
  'training-loss',
  'adapter',
  'gradient',
  'head-gradient',
  'validation-metrics',
  'hidden-states',
  'text-words',
  'question-states',
  'question-words',
  'presence',
  'linear-sums',
  'score-histograms',
  'word-sums',
  'validation-sums',
  'feasibility-counts',
  'test-counts',
  'own-test-counts',
] as const;
export type DisclosureKind = (typeof disclosureKinds)[number];

const parties = ['server', 'office', 'hospitals'] as const;
/** `clear` is readable at the end of the encrypted channel. `sealed` passes through the server, which cannot open it. */
const protections = ['clear', 'secure-sum', 'sealed'] as const;

/** What the audit log records of a disclosure. `round` is 0 outside training. */
export const loggedDisclosureSchema = z.object({
  kind: z.enum(disclosureKinds),
  protection: z.enum(protections),
  readers: z.array(z.enum(parties)).readonly(),
  minContributors: z.int().positive(),
  coveredByEpsilon: z.boolean(),
  round: z.int().nonnegative(),
  topic: z.enum(countTopics).optional(),
  /** Set in a summary, which sends nothing: the number of requests that were answered with this disclosure in the whole study. */
  responses: z.int().positive().optional(),
});
export type LoggedDisclosure = z.infer<typeof loggedDisclosureSchema>;

export type Disclosure = Omit<LoggedDisclosure, 'round' | 'topic' | 'responses'> & {
  /** What is sent, and when. */
  readonly content: Sentence;
  /** What a reader can learn from it about patients, if the content does not make that obvious. */
  readonly reveals?: Wording;
  /**
   * The check that a registered dataset must pass first. `permission`: the use is permitted, and the dataset has no privacy budget.
   * `charge`: the use is permitted, and the training that the disclosure belongs to is charged to the budget.
   */
  readonly needs: 'nothing' | 'permission' | 'charge';
};

/** The hospital whose disclosures are listed. The study office, which reads the terms for all hospitals, leaves the name out. */
export type Discloser = {
  readonly hospital?: string | undefined;
  readonly validates?: boolean | undefined;
  /** True if the hospital trains with differential privacy, as required by the terms or by its own choice. */
  readonly hasNoise: boolean;
  /** False if the hospital has not agreed to show its own test results to the study office. */
  readonly showsOwn?: boolean | undefined;
};

/** `mode` is that of the study, or `none` if the hospital does not train. */
type Study = Discloser & { readonly terms: DecodedTerms; readonly mode: DecodedTerms['mode'] | 'none' };
type Audience = Pick<Disclosure, 'protection' | 'readers' | 'minContributors'>;
type Entry = Audience &
  Pick<Disclosure, 'content' | 'reveals'> &
  Partial<Pick<Disclosure, 'needs' | 'coveredByEpsilon'>>;

const clear = (...readers: Disclosure['readers']): Audience => ({ protection: 'clear', readers, minContributors: 1 });

/** The audience of a secure sum: the server gets the total, and everybody in the study gets what is computed from it. */
const summed = (minimum: number): Audience => ({
  protection: 'secure-sum',
  readers: parties,
  minContributors: minimum,
});

/** Returns the audience of model updates, which depends on whether the study uses secure aggregation. */
const asUpdate = ({ terms }: Study): Audience =>
  terms.isSecure ? summed(minContributors(terms, 'training')) : clear('server');

const noised = ({ hasNoise }: Study) => hasNoise && ({ needs: 'charge', coveredByEpsilon: true } as const);

/** The linear extractor has only the linear stage, so its hospitals never send a gradient of the adapter. */
const takesSteps = ({ mode, terms }: Study): boolean => mode === 'steps' && !linearForm(terms.recipe);

const ifAbandoned = (content: Sentence): Sentence => sentence('disclosures.ifAbandoned', { content });

function wordSums({ maxBytes: size, countsCues, countsProfile }: LinearTerms, hasForm: boolean): Sentence {
  if (!hasForm) return sentence('disclosures.wordSums', { size });
  const sums = sentence(`forms.terms.${countsCues ? 'wordSumsAndCues' : 'wordSums'}`, { size });
  return countsProfile ? sentence('forms.terms.wordSumsAndProfile', { sums }) : sums;
}

/** Returns the table's entry for a sum of the linear stage. In rounds, a hospital with an ε of its own takes no part in that stage. */
function linearSum(describe: (stage: LinearTerms, recipe: StudyRecipe) => Pick<Entry, 'content' | 'reveals'> | false) {
  return ({ mode, terms, hasNoise }: Study): Entry | false => {
    if (mode === 'none' || terms.mode === 'split' || !terms.linear || (mode === 'rounds' && hasNoise)) return false;
    const described = describe(terms.linear, terms.recipe);
    return described && { ...summed(minContributors(terms, 'training')), ...described };
  };
}

/** Returns the topics under which the hospital's test rows are counted. */
function testTopics({ terms, hospital, mode }: Study): readonly CountTopic[] {
  if (terms.counts?.results === undefined) return [];
  if (hospital !== undefined) return [mode === 'none' ? 'validation' : 'results'];
  return (['results', 'validation'] as const).filter((topic) => namedFor(terms, topic).length > 0);
}

const isAloneIn = ({ terms, hospital }: Study, topic: CountTopic): boolean =>
  countsAlone(terms, topic, hospital ?? namedFor(terms, topic)[0] ?? '');

function testResults({ terms: { counts, recipe, privacy, linear }, mode, hasNoise }: Study): Sentence {
  const isTraining = mode !== 'none';
  const content = sentence(
    `${recipe.form ? 'forms.terms' : 'disclosures'}.${isTraining ? 'testCounts' : 'validationCounts'}`,
    {
      models: [
        sentence('disclosures.models.study'),
        countsLinearStage(linear) && sentence('disclosures.models.linear'),
        recipe.form
          ? sentence('forms.terms.keywordRule')
          : isTraining && !privacy && sentence('disclosures.models.baseline'),
        isTraining && recipe.extractor && !privacy && sentence('forms.terms.linearBaseline'),
        isTraining && counts?.alone && sentence('disclosures.models.localOnly'),
      ],
    },
  );
  const scored = counts?.trivialResponses ? sentence('disclosures.withTrivialResponses', { content }) : content;
  const all = counts?.jsonFields
    ? sentence('disclosures.withFieldCounts', { content: scored, fields: counts.jsonFields })
    : scored;
  if (!counts?.countsUnits) return all;
  const hasScores = labelsWholeTexts(recipe.task);
  return clauses(
    sentence('disclosures.withUnits', { content: all }),
    hasScores && sentence('disclosures.withOwnAuroc', { smallest: minShownCount }),
    counts.subgroups &&
      sentence('disclosures.withSubgroups', {
        subgroups: counts.subgroups.map((own) => own.join(' | ')),
        smallest: minShownCount,
      }),
    isTraining && !hasNoise && sentence('disclosures.withLeakedRows', { smallest: minShownCount }),
  );
}

/** Each function returns false if the study does not have that disclosure. */
const table: Readonly<Record<DisclosureKind, (study: Study) => Entry | false>> = {
  presence: () => ({ ...clear(...parties), content: sentence('disclosures.presence'), needs: 'nothing' }),

  'row-count': ({ mode, hasNoise, terms: { isSecure } }) => {
    const content = sentence(mode === 'rounds' ? 'disclosures.rowCountAndProgress' : 'disclosures.rowCount');
    // The row count has no entry in rounds with secure aggregation, where it is part of the adapter's sum, or in a split study, where the
    // hidden states reveal it.
    if (mode === 'steps' && isSecure)
      return !hasNoise && { protection: 'sealed', readers: ['hospitals'], minContributors: 1, content };
    // DP-SGD treats the size of the dataset as public.
    const needs = hasNoise ? 'charge' : 'permission';
    return (mode === 'rounds' || mode === 'steps') && !isSecure && { ...clear('server', 'office'), content, needs };
  },

  'label-counts': (study) => {
    const { aggregation, restarts, linear, isSecure } = study.terms;
    if (study.mode === 'rounds' && aggregation !== 'fedavg' && aggregation.adjustsLosses)
      return { ...asUpdate(study), content: sentence('disclosures.labelCountsEachRound') };
    const hasLabels = restarts > 0;
    const counted = sentence(hasLabels ? 'disclosures.labelCounts' : 'disclosures.rowTotal');
    // The linear stage already provides these totals, so they are sent only if it is abandoned.
    const content = isSecure && linear ? ifAbandoned(counted) : counted;
    return takesSteps(study) && !study.hasNoise && (hasLabels || isSecure) && { ...asUpdate(study), content };
  },

  'training-loss': ({ mode, hasNoise, terms }) =>
    mode === 'rounds' &&
    !hasNoise &&
    !terms.isSecure && { ...clear('server', 'office'), content: sentence('disclosures.loss') },

  adapter: (study) => {
    const { adapterBytes: size, isSecure } = study.terms;
    // With secure aggregation, one sum holds everything that a round reports.
    const code = !isSecure ? 'adapter' : study.hasNoise ? 'adapterWithRows' : 'adapterWithLoss';
    return (
      study.mode === 'rounds' && {
        ...asUpdate(study),
        ...noised(study),
        content: sentence(`disclosures.${code}`, { size }),
        reveals: study.hasNoise
          ? isSecure && sentence('disclosures.rowsAreExact')
          : sentence('disclosures.adapterReveals'),
      }
    );
  },

  gradient: (study) => {
    const { steps, isSecure, isLinearOnly } = study.terms;
    const size = stepBytesOf(study.terms).up;
    const code = study.hasNoise ? 'noisyGradient' : isSecure ? 'summedGradient' : 'gradient';
    const content = sentence(`disclosures.${code}`, { size, rows: steps?.leastRows });
    return (
      takesSteps(study) && {
        ...asUpdate(study),
        ...noised(study),
        content: isLinearOnly ? ifAbandoned(content) : content,
        reveals: !study.hasNoise && sentence('disclosures.gradientReveals'),
      }
    );
  },

  'head-gradient': (study) => {
    const { steps, linear } = study.terms;
    const content = sentence('disclosures.headGradient', { steps: steps?.head?.steps, rows: maxHeadRows });
    return (
      study.mode === 'steps' &&
      !study.hasNoise &&
      steps?.head !== undefined && {
        ...asUpdate(study),
        content: linear ? ifAbandoned(content) : content,
        reveals: sentence('disclosures.headGradientReveals'),
      }
    );
  },

  'validation-metrics': ({ mode, terms, hasNoise }) =>
    mode === 'rounds' &&
    terms.flower !== undefined &&
    !hasNoise && { ...clear('server'), content: sentence('disclosures.validationMetrics') },

  'hidden-states': ({ mode, terms, hasNoise }) =>
    mode === 'split' && {
      ...clear('server'),
      // In split training the server adds the DP-SGD noise, so ε covers the trained model but not the hidden states that the server
      // receives.
      needs: hasNoise ? 'charge' : 'permission',
      content: sentence(
        hasNoise ? 'disclosures.statesByPerson' : terms.linear ? 'disclosures.statesWithFolds' : 'disclosures.states',
        { layer: terms.split?.cut },
      ),
      reveals: sentence('disclosures.statesReveal'),
    },

  'text-words': ({ mode, terms }) =>
    mode === 'split' &&
    terms.linear?.words === true && {
      ...clear('server'),
      content: sentence('disclosures.textWords'),
      reveals: sentence(terms.keepsModel ? 'disclosures.textWordsKept' : 'disclosures.textWordsReveal', {
        people: minTermPeople,
      }),
    },

  'question-words': ({ mode, terms }) =>
    mode === 'split' &&
    terms.keepsModel &&
    terms.linear?.words === true && {
      ...clear('server'),
      content: sentence('disclosures.questionWords'),
      needs: 'nothing',
    },

  'question-states': ({ mode, terms }) =>
    mode === 'split' &&
    terms.keepsModel && { ...clear('server'), content: sentence('disclosures.questionStates'), needs: 'nothing' },

  'linear-sums': linearSum(({ revision, maxBytes: size }, { form }) => ({
    content: form
      ? sentence(`forms.terms.${revision ? 'countsByValue' : 'counts'}`)
      : sentence('disclosures.linearSums', { size }),
    reveals: !form && sentence('disclosures.linearSumsReveal'),
  })),

  'score-histograms': linearSum(
    (_stage, recipe) =>
      !linearForm(recipe) && {
        content: sentence('disclosures.scoreHistograms'),
        reveals: sentence('disclosures.scoreHistogramsReveal'),
      },
  ),

  'word-sums': linearSum((stage, { form }) => {
    const ofClassifier = stage.revision ? 'disclosures.wordSumsRevealPeople' : 'disclosures.wordSumsReveal';
    const reveals = sentence(form ? 'forms.terms.wordSumsReveal' : ofClassifier, { people: minTermPeople });
    return stage.words && { content: wordSums(stage, form !== undefined), reveals };
  }),

  'validation-sums': ({ mode, terms, hasNoise }) =>
    mode !== 'none' &&
    terms.hasValidationSums &&
    !hasNoise && {
      ...summed(minContributors(terms, 'training')),
      content: sentence(
        terms.recipe.labels.length > 0 ? 'disclosures.validationMatches' : 'disclosures.validationLoss',
      ),
    },

  'feasibility-counts': ({ mode, terms }) =>
    mode !== 'none' &&
    terms.counts?.feasibility === true && {
      ...summed(minContributors(terms, 'feasibility')),
      content: sentence('disclosures.feasibility'),
      reveals: sentence('disclosures.feasibilityReveals', { smallest: minShownCount }),
    },

  'test-counts': (study) => {
    const topics = testTopics(study).filter((topic) => !isAloneIn(study, topic));
    const minimum = Math.min(...topics.map((topic) => minContributors(study.terms, topic)));
    return topics.length > 0 && { ...summed(minimum), content: testResults(study) };
  },

  'own-test-counts': (study) => {
    const isAlone = testTopics(study).some((topic) => isAloneIn(study, topic));
    const isOffered = study.terms.counts?.results === 'by-hospital' && study.showsOwn !== false;
    const content = isAlone ? testResults(study) : sentence('disclosures.ownTestCounts');
    return (isAlone || isOffered) && { ...clear('server', 'office'), content };
  },
};

/** Returns everything that the hospital can send under these terms. */
export function disclosuresOf(stored: StudyTerms, discloser: Discloser): readonly Disclosure[] {
  const terms = decodeTerms(stored);
  const study: Study = { ...discloser, terms, mode: discloser.validates || terms.counts?.given ? 'none' : terms.mode };
  return disclosureKinds.flatMap((kind) => {
    const entry = table[kind](study);
    // Whatever role an invitation gives a hospital, an unattested server reads nothing of its data alone.
    if (!entry || (terms.unattested && entry.protection === 'clear' && kind !== 'presence')) return [];
    // A study on Flower has no study office that could connect.
    const readers = entry.readers.filter((reader) => reader !== 'office' || terms.flower === undefined);
    return [{ kind, needs: 'permission', coveredByEpsilon: false, ...entry, readers }];
  });
}

function describeAudience(disclosure: Disclosure, hasNoise: boolean): Sentence {
  const { protection, readers, minContributors: minimum, coveredByEpsilon, kind } = disclosure;
  const names = readers.map((reader) => sentence(`disclosures.readers.${reader}`));
  return sentences(
    sentence(`disclosures.protections.${protection}`, { readers: names, minimum }),
    hasNoise && kind !== 'presence' && sentence(coveredByEpsilon ? 'disclosures.covered' : 'disclosures.notCovered'),
  );
}

/** Disclosures that are made at the same stage of a study and have the same audience. */
export type DisclosureParagraph = { readonly stage: 'leaves' | 'sums' | 'counts'; readonly says: Sentence };

function stageOf({ kind }: Disclosure): DisclosureParagraph['stage'] {
  if (['linear-sums', 'score-histograms', 'word-sums', 'validation-sums'].includes(kind)) return 'sums';
  return kind === 'feasibility-counts' || kind === 'test-counts' || kind === 'own-test-counts' ? 'counts' : 'leaves';
}

/** Joins the contents. Those that are sent only if the linear stage is abandoned come last, and the condition is stated once. */
function listContents(contents: readonly Sentence[]): Sentence {
  const fallbacks = contents.filter(({ code }) => code === 'disclosures.ifAbandoned');
  return clauses(
    ...contents.filter((content) => !fallbacks.includes(content)),
    fallbacks.length > 0 && ifAbandoned(clauses(...fallbacks.map(({ args }) => args?.['content']))),
  );
}

/** Describes what is sent, who can read it, whether ε covers it and what it reveals. */
export function describeDisclosures(terms: StudyTerms, discloser: Discloser): readonly DisclosureParagraph[] {
  const withAudience = disclosuresOf(terms, discloser).map((disclosure) => ({
    ...disclosure,
    stage: stageOf(disclosure),
    audience: describeAudience(disclosure, discloser.hasNoise),
  }));
  const groups = Map.groupBy(withAudience, ({ stage, audience }) => JSON.stringify([stage, audience]));
  return [...groups.values()].map((group) => {
    const { stage, audience } = expectDefined(group[0], 'disclosure');
    const contents = listContents(group.map(({ content }) => content));
    return { stage, says: sentences(contents, audience, ...group.map(({ reveals }) => reveals)) };
  });
}
