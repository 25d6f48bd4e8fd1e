// Gathers the facts for the report of a study, at its office or at a hospital. It uses the terms, the counts that the server reported to
// this computer and, at a hospital, that hospital's own results.

import { z } from 'zod';
import { productVersion } from '../../common/base/assets.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import { adapterSentence, optionClauses } from '../../common/options/recorded.ts';
import {
  isCalledOff,
  type CountView,
  type Figures,
  type Pooled,
  otherContenders,
} from '../../common/schemas/study/counts.ts';
import { officeViewSchema } from '../../common/schemas/study/office.ts';
import type { StudyProgress, StudyRecord } from '../../common/schemas/study/study-record.ts';
import { decodeTerms, termsSchema, type StudyTerms } from '../../common/schemas/study/study.ts';
import { isUnattested } from '../../common/schemas/study/unattested.ts';
import { labelMeanings } from '../../common/schemas/study/term-rows.ts';
import { withHospitalNames } from '../../common/i18n/hospital-names.ts';
import { clauses, sentence } from '../../common/i18n/sentence.ts';
import { simplerModelsOf, type Evaluation, type PaperDataset, type PaperFacts, type Training } from './facts.ts';
import { sendsTexts } from '../sends-texts.ts';
import {
  besideEpsilon,
  resultOfHospital,
  resultOfOffice,
  type ResultModel,
} from '../../common/schemas/results/result-model.ts';
import { corruptsSummaries } from '../../common/options/tuning-policy.ts';
import { averagedModels } from '../../migrations/recipe.ts';
import { wasDecodedByHospital } from '../../migrations/study-results.ts';

/** What a study office stores for its report when the study ends. */
export const officeSourceSchema = z.object({
  terms: termsSchema,
  view: officeViewSchema,
  /** The final model's threshold for the probability of one label. Null if the office has no model with two labels. */
  threshold: z.object({ label: z.string(), probability: z.number() }).nullable(),
});
export type OfficeSource = z.infer<typeof officeSourceSchema>;
export const officeSourceFile = 'report-source.json';

type Known = Pick<OfficeSource, 'terms' | 'threshold'> & {
  readonly counts: readonly CountView[];
  readonly hospitals: readonly { readonly hospital: string; readonly validates?: boolean | undefined }[];
  readonly invited: number | null;
  readonly result: ResultModel;
};

function trainingOf(terms: StudyTerms, result: ResultModel): Training {
  const { mode, recipe, fitted, totalEpochs, aggregation, privacy } = decodeTerms(terms);
  const adapted = [...new Set([...fitted, ...(recipe.hasSmallerBatches ? (['batch'] as const) : [])])];
  const ofRounds = mode === 'split' ? recipe.epochs * result.rounds.done : recipe.epochs;
  return {
    ...result,
    aggregation,
    adapter: adapterSentence(recipe),
    describedLabels: recipe.describedLabels,
    keywords: recipe.keywords,
    corruptsSummaries: corruptsSummaries(recipe),
    averagesModels: averagedModels(recipe, result.linear ?? undefined),
    targetSensitivity: recipe.targetSensitivity,
    isLora: recipe.adapter === 'lora',
    settings: clauses(
      optionClauses('adapter', recipe),
      optionClauses('training', {
        ...recipe,
        frozenLayers: recipe.frozenLayers || undefined,
        ...(privacy && { batch: null }),
      }),
    ),
    sampling: privacy ? (recipe.dpSgd ?? 'byHospital') : null,
    fitted: privacy ? [] : adapted.flatMap((name) => (name === 'epochs' ? [] : sentence(`options.${name}`))),
    epochs: fitted.includes('epochs') ? null : mode === 'steps' ? totalEpochs : Math.round(ofRounds),
    from: recipe.from ?? null,
  };
}

function withThreshold(figures: Figures, threshold: Known['threshold']): Figures {
  const { finding } = figures;
  if (finding === undefined || threshold === null) return figures;
  const { label, probability } = threshold;
  return { ...figures, finding: { ...finding, threshold: label === finding.label ? probability : 1 - probability } };
}

/** Returns the pooled results, followed by those of each hospital that is not part of the sum. */
function evaluationsOf({ topic, pooled, hospitals, byHospital }: CountView, { threshold, terms }: Known): Evaluation[] {
  if (topic === 'feasibility') return [];
  // Under differential privacy no hospital calibrates its copy, so those results only repeat the model's.
  const compared = otherContenders.filter((name) => name !== 'tuned' || !decodeTerms(terms).privacy);
  const of = (names: readonly string[], { model, ...rest }: Pooled): Evaluation => ({
    kind: topic,
    hospitals: names,
    model: withThreshold(model, threshold),
    others: compared.flatMap((name) => (rest[name] ? { name, figures: rest[name] } : [])),
  });
  const apart = byHospital.filter(({ hospital }) => pooled === undefined || !hospitals.includes(hospital));
  return [...(pooled ? [of(hospitals, pooled)] : []), ...apart.map((one) => of([one.hospital], one.pooled))];
}

function factsOf(known: Known): PaperFacts {
  const { terms, invited, result } = known;
  // Hospitals' names enter the report only here.
  const [counts, hospitals] = [withHospitalNames(terms, known.counts), withHospitalNames(terms, known.hospitals)];
  const { recipe } = terms;
  const given = terms.counts?.given?.name ?? null;
  const names = (validate: boolean): string[] =>
    hospitals.filter(({ validates = false }) => (validates || given !== null) === validate).map((one) => one.hospital);
  const counted = counts.find(({ feasibility }) => feasibility !== undefined);
  const isTrained =
    given === null &&
    result.rounds.done > 0 &&
    !isCalledOff(counts) &&
    (result.hospitals > 0 || result.participation === 'unknown');
  const evaluations = (['results', 'validation'] as const).flatMap((topic) =>
    counts.filter((count) => count.topic === topic).flatMap((count) => evaluationsOf(count, known)),
  );
  const models = evaluations.map(({ model }) => model);
  const isDecodedByHospital = wasDecodedByHospital({ ...recipe, split: decodeTerms(terms).split }, models);
  return {
    title: terms.title,
    affiliation: terms.office,
    notice: terms.isSimulated ? 'simulatedStudy' : isUnattested(terms) ? 'unattested' : null,
    task: recipe.task,
    labels: recipe.labels,
    baseModel: terms.model,
    reading: isDecodedByHospital ? { ...recipe, decoding: 'byHospital' } : recipe,
    training: isTrained ? trainingOf(terms, result) : null,
    connection: {
      server: terms.isSimulated ? 'simulated' : isUnattested(terms) ? 'unattested' : 'attested',
      hasPads: terms.channel === 'pad',
    },
    local: null,
    study: {
      purpose: terms.purpose,
      termsHash: termsHash(terms),
      sendsTexts: sendsTexts(terms),
      meanings: labelMeanings(terms),
      invited,
      trainers: names(false),
      validators: names(true),
      results: terms.counts?.results ?? null,
      groupsScores: terms.counts?.hidesSmallCounts === true,
      feasibility: counted?.feasibility ? { ...counted.feasibility, hospitals: counted.hospitals.length } : null,
      counts,
      given,
    },
    evaluations,
    version: productVersion(),
  };
}

export function factsOfOffice({ terms, view, threshold }: OfficeSource): PaperFacts {
  return factsOf({
    terms,
    threshold,
    result: resultOfOffice(terms, view),
    counts: view.counts ?? [],
    hospitals: view.hospitals.filter(({ state }) => state !== 'invited'),
    invited: view.hospitals.length,
  });
}

/** @param passes How often the gradient steps read each of this hospital's rows on average, if that is known. */
export function factsOfHospital(
  study: StudyRecord,
  progress: StudyProgress,
  dataset: PaperDataset | null,
  passes: number | null = null,
): PaperFacts {
  const { terms, hospital, validates, hidingEpsilon } = study;
  const isPrivate = hidingEpsilon !== null;
  const whole = resultOfHospital(study, progress);
  const result = isPrivate ? besideEpsilon(whole) : whole;
  const named = [
    ...terms.hospitals.map((name) => ({ hospital: name })),
    ...(terms.counts?.validators ?? []).map((name) => ({ hospital: name, validates: true })),
  ];
  const facts = factsOf({
    terms,
    threshold: null,
    result,
    counts: progress.counts,
    hospitals: named.some((one) => one.hospital === hospital) ? named : [...named, { hospital, validates }],
    invited: null,
  });
  const [{ training }, { test: model, localOnly, rows }] = [facts, result];
  const alone = localOnly === null ? [] : [{ name: 'alone', figures: localOnly } as const];
  const own = model && { model, others: isPrivate ? [] : [...simplerModelsOf(model), ...alone] };
  return {
    ...facts,
    training: training && {
      ...training,
      ...(isPrivate && hidingEpsilon < (result.privacy?.epsilon ?? 0) && { ownEpsilon: hidingEpsilon }),
      ...(!validates && passes !== null && { epochsRun: Math.round(10 * passes) / 10 }),
    },
    local: rows && { ...rows, dataset },
    evaluations: [...facts.evaluations, ...(own === null ? [] : [{ kind: 'own', hospitals: [], ...own } as const])],
  };
}
