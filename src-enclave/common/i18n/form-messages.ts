// Words a form and the results of structured extraction for the terminal, the report, the study terms and the app.

import { areTooFewForVerdict, intervalOf } from '../schemas/results/confidence-intervals.ts';
import type { FormFigures, Metrics } from '../schemas/results/metrics.ts';
import type { Field } from '../schemas/tasks/fields/form.ts';
import { formatIn } from './number-format.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { sentence, messagesOf, type Sentence } from './sentence.ts';
import type { Wording } from '../base/failure.ts';

export const formMessages = messagesOf('forms');

/** Describes a field's type, as in "number in kg" or "female, male". */
export function typeSentence(field: Field): Wording {
  if (field.type === 'category') return field.options.map(({ label }) => label);
  return field.type === 'number' && field.unit
    ? sentence('forms.inUnit', { unit: field.unit })
    : sentence(`forms.types.${field.type}`);
}

export const fieldSentence = (field: Field): Sentence =>
  sentence('forms.field', { name: field.name, type: typeSentence(field) });

/** Returns the share of forms in which every field is right, with its confidence interval. */
export function wholeForms({ right, designEffect }: FormFigures, examples: number) {
  const share = right / Math.max(1, examples);
  return { share, ...intervalOf({ share, examples, designEffect }) };
}

/** Returns the share of values that are marked, and the error rate among the others, if any. "Not stated" counts as a value. */
export function reviewCost({ toReview, wrongUnmarked, fields, suppressedFields = 0 }: FormFigures, examples: number) {
  const values = examples * (fields.length + suppressedFields);
  const errorRate = values > toReview ? wrongUnmarked / (values - toReview) : null;
  return { values, marked: toReview / Math.max(1, values), errorRate };
}

export function sayReview(form: FormFigures, examples: number, language: ResultLanguage): string {
  const [{ percent }, words] = [resultNumbers(language), formMessages[language]];
  const { values, marked, errorRate } = reviewCost(form, examples);
  const cost = words.review({ toReview: form.toReview, values, share: percent(marked) });
  return errorRate === null
    ? cost
    : `${cost} ${words.unmarked({ wrong: form.wrongUnmarked, share: percent(errorRate) })}`;
}

/** Returns the headline, and the details on its uncertainty, the baseline and the values to review. */
export function sayForms(
  form: FormFigures,
  examples: number,
  language: ResultLanguage,
): readonly [string, string, string] {
  const { percent, interval } = resultNumbers(language);
  const words = formMessages[language];
  const { right, baselineRight } = form;
  const whole = wholeForms(form, examples);
  return [
    areTooFewForVerdict(examples)
      ? words.few({ right, examples })
      : words.reached({ right, examples, share: percent(whole.share) }),
    `${words.interval({ interval: interval(whole) })} ${words[form.baseline === 'linear' ? 'linearBaseline' : 'baseline']({ share: percent(baselineRight / examples) })}`,
    sayReview(form, examples, language),
  ];
}

/** Returns the table of results by field, in the order of the form. Null if the metrics are not those of a form. */
export function fieldTable({ form, examples }: Pick<Metrics, 'form' | 'examples'>, language: ResultLanguage) {
  if (form === undefined) return null;
  const [{ percent, interval }, { count, significant }] = [resultNumbers(language), formatIn(language)];
  const { title, help, heads, linearHead } = formMessages[language];
  const rows = form.fields.map(({ name, tolerance, stated, right, missed, invented, baselineRight }) => [
    tolerance === undefined ? name : `${name} ±${significant(tolerance)}`,
    percent(right / examples),
    interval(intervalOf({ share: right / examples, examples, designEffect: form.designEffect })),
    ...[stated, examples - right - missed - invented, missed, invented].map((value) => count(value)),
    percent(baselineRight / examples),
  ]);
  return { title, help, heads: Object.values({ ...heads, ...(form.baseline && { baseline: linearHead }) }), rows };
}
