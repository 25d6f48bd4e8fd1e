// Tells a hospital's user before training how many rows are used for what, with any notes about them.

import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { describeHospitalPrivacy } from '../../reports/describe-privacy.ts';
import { languageWarnings } from '../../workflows/runs/plan/language-warning.ts';
import { isByPerson } from '../../workflows/runs/plan/plan-dp-sgd.ts';
import { fewCasesIn, type RunWarning } from '../../workflows/runs/plan/run-warnings.ts';
import { effectivePrivacy } from './hospital-site.ts';
import type { Opened } from './open-study-resources.ts';
import { firstRoundMaxRows } from '../../federation/shared/summand.ts';
import { isSecure } from '../../common/wire/aggregation-rule.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { subgroupOf } from '../../common/schemas/study/count-terms.ts';
import { isUnattested } from '../../common/schemas/study/unattested.ts';
import { leakageWarnings } from '../../workflows/runs/evaluation/leakage-result.ts';
import { textsByPerson } from '../../ml/training/dp/dp-sgd.ts';
import { formatCount } from '../../reports/format.ts';
import { deltaFor } from '../../common/schemas/dp/dp-plan.ts';
import { remarks } from '../../common/i18n/en/findings.ts';

export function describeRows({ invitation: { terms, validates }, job, model }: Opened): HospitalEvent[] {
  const { train, validation, test, notes } = model;
  const held = `${validation.length} for validation, ${test.length} for testing`;
  // Pooled results add up the cases of all hospitals, and say if those are too few.
  const few = terms.counts?.results === undefined ? fewCasesIn(model, model.labels) : null;
  const cases = few && `The test set has too few “${few.label}” rows (${few.count}) to measure sensitivity reliably.`;
  const privacy = validates ? null : effectivePrivacy(terms, job);
  const rows = validates ? `${test.length} for testing` : `${train.length} for training, ${held}`;
  const noise = privacy && describeHospitalPrivacy(privacy, isByPerson(train));
  const lines = [
    `Rows: ${rows}.`,
    ...notes,
    weightNote(terms, train.length),
    cases,
    subgroupNote(terms, test),
    noise,
  ].flatMap<HospitalEvent>((message) => (message === null ? [] : { kind: 'status', message }));
  // An ε of the hospital's own covers only its own patients.
  const hospitals = decodeTerms(terms).privacy ? terms.hospitals.length : 1;
  const warnings: readonly RunWarning[] = [
    ...languageWarnings({
      model: model.checkpoint.name,
      recipe: terms.recipe,
      languages: model.languages,
      isStudy: true,
    }),
    ...leakageWarnings(model.leaked),
    ...(privacy ? deltaWarnings(privacy.delta, textsByPerson(train).length, hospitals) : []),
  ];
  return [...lines, ...warnings.map((warning) => ({ kind: 'warning', ...warning }) as const)];
}

export function subgroupNote(
  { counts }: Pick<StudyTerms, 'counts'>,
  test: readonly { readonly group?: string | undefined }[],
): string | null {
  const { subgroups } = counts ?? {};
  const unlisted = subgroups ? test.filter(({ group }) => subgroupOf(subgroups, group) === undefined).length : 0;
  if (unlisted === 0) return null;
  return test.some(({ group }) => group !== undefined)
    ? `The results by subgroup leave out ${unlisted} of the ${test.length} test rows, because the terms do not list their subgroup.`
    : 'This data has no subgroup column, so it is left out of the results by subgroup. You choose that column when you import a dataset.';
}

/** Tells a very large hospital that secure aggregation in rounds caps its weight. A cap that the office chose is in the terms. */
export function weightNote(terms: StudyTerms, rows: number): string | null {
  const { mode, aggregation } = decodeTerms(terms);
  if (mode !== 'rounds' || !isSecure(aggregation)) return null;
  if (Math.min(rows, aggregation.mostRows ?? rows) <= firstRoundMaxRows) return null;
  const rounds = isUnattested(terms) ? 'every round' : 'the first round';
  return `Training uses all rows, but in ${rounds} this hospital’s weight in an average is capped at ${formatCount(firstRoundMaxRows)} rows.`;
}

/** Warns if δ exceeds 1/(10n). The terms fix δ before anybody knows n, and a hospital can only estimate n from its own size. */
export function deltaWarnings(delta: number, people: number, hospitals: number): readonly RunWarning[] {
  const all = people * hospitals;
  if (delta <= 1 / (10 * all)) return [];
  const size = `${formatCount(all)} patients${hospitals > 1 ? ` (${hospitals} hospitals of this size)` : ''}`;
  const advice = `It is ${delta} now; --delta ${deltaFor(all).toExponential(0)} suits ${size}.`;
  return [{ code: 'delta-large', message: `${remarks['delta-large']} ${advice}` }];
}
