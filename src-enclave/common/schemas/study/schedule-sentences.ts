// States in a study's terms how often a hospital sends each disclosure, and how many rows a step's secure sum covers.

import { minRowsInSum } from '../../wire/masked-steps.ts';
import type { ResultLanguage } from '../../i18n/result-numbers.ts';
import { clauses, renderMessage, sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import type { Wording } from '../../base/failure.ts';
import { disclosuresOf, type Discloser, type DisclosureKind } from './disclosures.ts';
import { assumedRows, maxDuplicates } from './response-limits.ts';
import { decodeTerms, type StudyTerms, type TermsIn } from './study.ts';

/** Describes the limits that programs/hospital/study-schedule.ts enforces. Returns false for terms that state none. */
export function describeLimits(terms: StudyTerms, discloser: Discloser): Sentence | false {
  const { limits, steps, isSimulated } = decodeTerms(terms);
  if (limits === undefined) return false;
  const kinds = new Set(disclosuresOf(terms, discloser).map(({ kind }) => kind));
  const has = (...some: DisclosureKind[]): boolean => some.some((kind) => kinds.has(kind));
  const growsWithRows = has('gradient') && limits.gradientsPerThousandRows > 0;
  const maxima = [
    has('linear-sums') && sentence('schedule.linearSums', limits),
    has('head-gradient') && sentence('schedule.headGradients', { steps: steps?.head?.steps }),
    has('gradient') && sentence(growsWithRows ? 'schedule.gradientsByRows' : 'schedule.gradients', limits),
    has('adapter') && sentence('schedule.adapters'),
    has('linear-sums', 'validation-sums') && limits.validationSums > 0 && sentence('schedule.validationSums', limits),
    has('validation-metrics') && sentence('schedule.validationMetrics'),
    has('test-counts', 'own-test-counts') && sentence('schedule.testResults'),
  ].filter((one) => one !== false);
  return sentences(
    maxima.length > 0 && sentence('schedule.maxima', { maxima: clauses(...maxima) }),
    growsWithRows && sentence('schedule.assumedRows', { rows: assumedRows }),
    has('gradient', 'adapter', 'linear-sums') && sentence('schedule.repeats', { ...limits, duplicates: maxDuplicates }),
    sentence(maxima.length > 0 ? 'schedule.rest' : 'schedule.constant'),
    has('gradient') && !isSimulated && sentence('schedule.secretRows'),
  );
}

const isSentence = (said: Wording): said is Sentence => typeof said === 'object' && said !== null && 'code' in said;
const partsOf = (said: Wording): readonly Sentence[] =>
  isSentence(said) ? [said.args?.['parts']].flat().filter(isSentence) : [];

/** Words the result of `describeLimits` as one paragraph for each sentence, with the maxima as the items of a list. */
export function limitParagraphs(limits: Wording, language: ResultLanguage): { text: string; items: string[] }[] {
  return partsOf(limits).map(({ code, args: { maxima, ...args } = {} }) => {
    const text = renderMessage({ code, args }, language).trimEnd();
    const items = partsOf(maxima).map((item) => renderMessage(item, language));
    return { text: `${text.charAt(0).toUpperCase()}${text.slice(1)}${items.length > 0 ? '' : '.'}`, items };
  });
}

/** Describes the rows of a step with secure aggregation (federation/shared/step-rows.ts). */
export function describeRowsInSum({ recipe, steps, totalEpochs: passes, fitted }: TermsIn<'steps'>): Sentence {
  const { minOtherRows } = steps;
  const rows = fitted.includes('batch') ? minRowsInSum : Math.max(minRowsInSum, recipe.batch);
  return minOtherRows === undefined
    ? sentence('schedule.meanRows', { rows, passes })
    : sentence('schedule.minRows', { rows, passes, others: minOtherRows, all: 2 * rows, rest: 2 * minOtherRows });
}
