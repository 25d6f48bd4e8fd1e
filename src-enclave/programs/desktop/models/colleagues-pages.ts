// Gathers the facts for the summary page of a run or a study, which is meant for colleagues and the ethics board. All facts come from
// stored records.

import { productVersion } from '../../../common/base/assets.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { withLabelWords } from '../../../common/schemas/results/case-figures.ts';
import type { StudyEgress } from '../../../common/schemas/datasets/data-view.ts';
import { describeDisclosures } from '../../../common/schemas/study/disclosures.ts';
import type { TimedEvent } from '../../../common/schemas/study/hospital-events.ts';
import { gaussianAttackAccuracy } from '../../../common/schemas/dp/gaussian-noise.ts';
import { hospitalName, withHospitalNames } from '../../../common/i18n/hospital-names.ts';
import { fallbackDelta } from '../../../common/schemas/dp/dp-plan.ts';
import { isReadWhole } from '../../../common/options/reading.ts';
import { rowsUsed } from '../../../common/schemas/study/rows-used.ts';
import { unconfirmedOf, type SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import { compareWithLocalOnly, mainMetrics, verdictOn } from '../../../common/schemas/results/run-finding.ts';
import type { RunRecord } from '../../../common/schemas/results/run-record.ts';
import type { StudyRecord } from '../../../common/schemas/study/study-record.ts';
import type { PageRequest } from '../../../common/schemas/results/tried-models.ts';
import { modelFactsOf, resultFacts, type PageFacts, type TakenOut } from '../../../reports/colleagues/page-facts.ts';
import { renderColleaguesPage } from '../../../reports/colleagues/render-page.ts';
import { strictest } from '../../../workflows/runs/plan/plan-dp-sgd.ts';
import { sendsTexts } from '../../../reports/sends-texts.ts';
import { mainCount } from '../../../common/schemas/study/counts.ts';
import { describeCount } from '../../../common/i18n/count-messages.ts';
import { resultOfHospital, resultOfRun } from '../../../common/schemas/results/result-model.ts';
import { progressOf } from '../../../common/schemas/study/study-progress.ts';
import { decodeTerms } from '../../../common/schemas/study/study.ts';
import { isSmallCount } from '../../../common/schemas/study/count-terms.ts';

/** The withdrawal certificates, or null while the stored data is locked. */
type Certificates = readonly SignedCertificate[] | null;

function takenOutOf(certificates: Certificates, run: string): readonly TakenOut[] | null {
  return (
    certificates?.flatMap(({ certificate }) => {
      const { id, atMs, rows, people, notUndone } = certificate;
      const used = notUndone.find((one) => one.run === run);
      if (used === undefined) return [];
      const { firstRound: first, lastRound: last } = used;
      const isUnconfirmed = Object.values(unconfirmedOf(certificate)).flat().includes(run);
      return [
        {
          certificate: id,
          atMs,
          rows: [rows, people ?? 0].some(isSmallCount) ? null : rows,
          isUnconfirmed,
          rounds: first === null || last === null ? null : { first, last },
        },
      ];
    }) ?? null
  );
}

function worseOffOf({ points, summary }: RunRecord): readonly string[] {
  return points.flatMap(({ setting, hospital, split, metrics }) => {
    if (setting !== 'localOnly' || hospital === null || split !== 'test') return [];
    const comparison = compareWithLocalOnly(mainMetrics(summary), metrics, summary.localOnly);
    return comparison !== null && verdictOn(comparison) === 'worse' ? [hospitalName(hospital, String)] : [];
  });
}

const sampleName = { en: 'Sample dataset', de: 'Beispieldatensatz' } as const;
const sampleWords: Readonly<Record<ResultLanguage, Readonly<Record<string, string>>>> = {
  en: { true: 'yes', false: 'no' },
  de: { true: 'ja', false: 'nein', yes: 'ja', no: 'nein' },
};

/** @throws Failure run-nothing-to-export if the run has no plan yet. */
export function pageOfRun(
  record: RunRecord,
  certificates: Certificates,
  { title, language }: PageRequest,
  nowMs: number,
): string {
  const { summary, plan, confusion } = record;
  if (plan === null) throw failureFor('run-nothing-to-export', 'nothingToReport');
  const { data } = plan;
  const { labels } = plan.recipe;
  const kind = summary.trial !== null ? 'trial' : data.fields['dataset'] === undefined ? 'sample' : 'own';
  const named = (list: readonly string[]): string[] =>
    kind === 'sample' ? list.map((label) => sampleWords[language][label] ?? label) : [...list];
  const privacy = plan.adapter.from === undefined ? summary.hiding : null;
  const facts = resultFacts(resultOfRun(plan, summary), data, { privacy, language });
  return renderColleaguesPage({
    ...modelFactsOf(plan),
    ...facts,
    labels: named(labels),
    title,
    madeAtMs: nowMs,
    finishedAtMs: summary.finishedAtMs,
    kind,
    isSimulated: summary.kind === 'simulate',
    metrics: withLabelWords(facts.metrics, (label) => named([label]).join('')),
    worseOff: worseOffOf(record),
    confusion: confusion && { ...confusion, labels: named(confusion.labels) },
    used: null,
    left: null,
    // Withdrawals apply only to registered datasets, not to the sample or to test runs.
    takenOut: kind === 'own' ? takenOutOf(certificates, summary.id) : [],
    server: null,
    adapter: plan.recipe,
    version: productVersion(),
  });
}

function leftOf(study: StudyRecord, bytes: number, hasNoise: boolean): PageFacts['left'] {
  if (bytes === 0) return null;
  const { terms, hospital, validates } = study;
  const disclosures = describeDisclosures(terms, { hospital, validates, hasNoise }).map(({ says }) => says);
  return { bytes, disclosures, sendsTexts: sendsTexts(terms, validates), isFlower: terms.flower !== undefined };
}

type StudySource = {
  readonly study: StudyRecord;
  /** The run id under which the records list this hospital's part in the study. */
  readonly run: string;
  readonly events: readonly TimedEvent[];
  /** The outgoing bytes of each study, from the audit log. */
  readonly egress: readonly StudyEgress[];
  readonly certificates: Certificates;
};

/** @throws Failure not-approved if the hospital has not agreed to the study. */
export function pageOfStudy(
  { study, run, events, egress, certificates }: StudySource,
  { title, language }: PageRequest,
  nowMs: number,
): string {
  const { terms, agreement } = study;
  if (agreement === null) throw failureFor('not-approved', 'termsNotAgreed');
  const { recipe, model } = terms;
  const progress = progressOf(events);
  const proofs = events.flatMap(({ event, atMs }) =>
    event.kind === 'verified' ? { class: event.proof.class, atMs } : [],
  );
  const sent = egress.find((one) => one.study === terms.id);
  const isRegistered = agreement.registered !== null;
  const own = agreement.epsilon === null ? null : { epsilon: agreement.epsilon, delta: fallbackDelta };
  const wanted = strictest(decodeTerms(terms).privacy, own);
  const count = mainCount(progress.counts.toReversed());
  // No privacy guarantee is stated if the study started from an earlier adapter, because a hospital does not know how that was trained.
  const privacy =
    wanted === null || recipe.from !== undefined
      ? null
      : {
          ...wanted,
          rightGuesses: gaussianAttackAccuracy(wanted.epsilon, wanted.delta),
          ...(!isRegistered && { isByPerson: false }),
        };
  const name = agreement.registered?.dataset ?? agreement.fileName ?? sampleName[language];
  return renderColleaguesPage({
    ...resultFacts(resultOfHospital(study, progress), { name, sha256: null }, { privacy, language }),
    confusion: progress.confusion,
    server: proofs.at(-1) ?? null,
    finishedAtMs: progress.phase === 'finished' ? progress.phaseSinceMs : null,
    pooled: count && describeCount(withHospitalNames(terms, count), terms, language),
    title,
    madeAtMs: nowMs,
    kind: 'study',
    isSimulated: terms.isSimulated,
    task: recipe.task,
    labels: recipe.labels,
    worseOff: [],
    used: rowsUsed(
      terms,
      events.map(({ event }) => event),
      wanted !== null,
    ),
    left: leftOf(study, sent?.relayTotal ?? 0, wanted !== null),
    takenOut: isRegistered ? takenOutOf(certificates, run) : [],
    model: { name: model.name, sha256: model.sha256 },
    adapter: recipe,
    trainedNumbers: null,
    maxTokens: isReadWhole(recipe) ? null : recipe.maxTokens,
    seed: recipe.seed,
    version: productVersion(),
  });
}
