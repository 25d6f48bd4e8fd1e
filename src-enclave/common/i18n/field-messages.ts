// Describes a study's pooled results for the fields of JSON responses, for the terminal, the app and the report.

import type { JsonScores } from '../schemas/results/generation-metrics.ts';
import type { Figures } from '../schemas/study/counts.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

const words = messagesOf('jsonFields');

/**
 * Returns a line for the share of valid JSON, and one for each field that the terms list.
 * @param rows The rows of the results table, beginning with the study's model.
 */
export function fieldLines(
  fields: readonly string[] | undefined,
  rows: readonly { readonly name: string; readonly figures: Figures }[],
  language: ResultLanguage,
): readonly string[] {
  if (fields === undefined) return [];
  const [say, { percent }] = [words[language], resultNumbers(language)];
  const scoresOf = (score: (json: JsonScores) => number | undefined): string[] =>
    rows.flatMap(({ name, figures: { json } }) => {
      const value = json && score(json);
      return value === undefined ? [] : `${name}: ${percent(value)}`;
    });
  const lead = rows[0]?.figures.json;
  const missing = fields.filter((name) => lead?.fields.some(({ field }) => field === name) !== true);
  return [
    ...(lead ? [say.valid({ scores: scoresOf(({ valid }) => valid) })] : []),
    ...(lead?.fields ?? []).map(({ field, answers }) =>
      say.field({
        field,
        count: answers,
        scores: scoresOf((json) => json.fields.find((one) => one.field === field)?.f1),
      }),
    ),
    ...(missing.length > 0 ? [say.missing({ fields: missing })] : []),
  ];
}
