// Words the results for which the hospital, the patient or a subgroup is the unit, for the terminal, the app and the reports.

import { sumBy } from '../base/sums.ts';
import { intervalOf, isSignificant, type Estimate } from '../schemas/results/confidence-intervals.ts';
import type { Figures } from '../schemas/study/counts.ts';
import { aurocWithRange } from './case-messages.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

const words = messagesOf('units');
const countWords = messagesOf('counts');

/** A smaller difference between the pooled AUROC and the one within hospitals is not worth a warning. */
const minStatedGap = 0.03;

export const sayWithinAuroc = ({ withinHospitals: within }: Figures, language: ResultLanguage): string | null =>
  within ? aurocWithRange(within.auroc, within.interval ?? null, language) : null;

/** Returns a warning if the two AUROCs differ. Grouped scores can lower the pooled one, so their error is allowed for on that side. */
export function sayAurocGap(
  { auroc, aurocError = 0, withinHospitals }: Figures,
  language: ResultLanguage,
): string | null {
  if (typeof auroc !== 'number' || withinHospitals === undefined) return null;
  const { value } = resultNumbers(language).scaleOf('auroc');
  const [gap, values] = [auroc - withinHospitals.auroc, { pooled: value(auroc), within: value(withinHospitals.auroc) }];
  if (gap > minStatedGap) return words[language].pooledHigher(values);
  return -gap > minStatedGap + aurocError ? words[language].pooledLower(values) : null;
}

/** Compares the study's model with another one. A lead over a model that ranks no better than chance is not called better. */
export function sayLead(name: string, { withinHospitals: within }: Figures, language: ResultLanguage): string | null {
  if (within?.lead === undefined) return null;
  const [lead, say, scale] = [within.lead, words[language], resultNumbers(language).scaleOf('auroc')];
  const verdict = !isSignificant(lead)
    ? 'same'
    : lead.difference < 0
      ? 'worse'
      : within.auroc > 0.5
        ? 'better'
        : 'trivial';
  return say.lead({
    name,
    verdict: say.verdicts[verdict],
    difference: scale.difference(lead.difference),
    between: scale.between(lead),
  });
}

/** Says which rows and figures were left out of a study's results, and why. */
export function sayOmissions(
  { examples, groups, leftOut, withheld = [] }: Figures,
  language: ResultLanguage,
): string[] {
  const [say, { min = 0, max = 0 }] = [words[language], leftOut ?? {}];
  const rows = min === max ? say.leftOut({ rows: min }) : say.leftOutBetween({ min, max });
  const rest = groups && leftOut ? examples - sumBy(groups, (group) => group.examples) : 0;
  return [
    ...(max > 0 ? [rows] : []),
    ...withheld.map((name) => say.withheld[name]),
    ...(rest > 0 ? [say.subgroupRest({ rest, rows: examples })] : []),
  ];
}

/** Returns a sentence if some patients have several rows, and otherwise none. */
export const sayPatients = (
  { examples, patients = examples }: Pick<Figures, 'examples' | 'patients'>,
  language: ResultLanguage,
): string[] => (patients < examples ? [words[language].patients({ rows: examples, count: patients })] : []);

/** Returns the subgroups as further rows of a study's table of results. */
export const subgroupRows = ({ groups = [] }: Pick<Figures, 'groups'>, language: ResultLanguage) =>
  groups.map(({ group, right, ...own }): { readonly name: string; readonly figures: Figures } => ({
    name: words[language].inSubgroup({ group }),
    figures: { ...own, accuracy: right / own.examples },
  }));

/** Returns the results by subgroup, or null if there are none. */
export function subgroupTable({ groups = [] }: Pick<Figures, 'groups'>, language: ResultLanguage) {
  if (groups.length === 0) return null;
  const [say, { columns }, { count, percent, interval }] = [
    words[language],
    countWords[language],
    resultNumbers(language),
  ];
  const share = (estimate: Estimate | null): string =>
    estimate ? `${percent(estimate.value)} (${interval(estimate)})` : '–';
  const rows = groups.map(({ group, examples, right, designEffect, finding }) => [
    group,
    count(examples),
    ...(finding ? [count(finding.cases), share(finding.sensitivity), share(finding.specificity)] : []),
    share({ value: right / examples, ...intervalOf({ share: right / examples, examples, designEffect }) }),
  ]);
  const ofFinding = groups[0]?.finding ? [say.positives, columns.sensitivity, columns.specificity] : [];
  return {
    title: say.subgroups,
    help: say.subgroupsHelp,
    heads: [say.subgroup, columns.rows, ...ofFinding, columns.accuracy],
    rows,
  };
}
