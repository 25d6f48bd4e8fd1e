// Describes the quality of a model's generated text, for the app, the report and the terminal.

import type { Metrics } from '../schemas/results/metrics.ts';
import type { UnsupportedCounts, WrittenScores } from '../schemas/results/generation-metrics.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

export const writtenMessages = messagesOf('written');

/**
 * Returns the lines of the result, headline first, or none if nothing was generated.
 * @param alone The ROUGE-1 score of the local-only model.
 */
export function writtenLines(metrics: Metrics, alone: number | null, language: ResultLanguage): readonly string[] {
  const { answers, rouge1, untrained, unsupported, unsupportedInWanted, json } = metrics;
  if (answers === undefined || rouge1 === undefined) return [];
  const { count, percent, testRows } = resultNumbers(language);
  const words = writtenMessages[language];
  const before = untrained === undefined ? '' : `, ${words.before({ value: percent(untrained.rouge1) })}`;
  const lines = [
    `${words.overlap({ share: percent(rouge1) })}${before}.`,
    `${alone === null ? '' : `${words.alone({ share: percent(alone) })} `}${words.measured({ rows: testRows(answers) })}`,
  ];
  if (unsupported !== undefined) {
    const { numbers, doses, names } = unsupported;
    const beside = [
      ...(untrained?.unsupported ? [words.before({ value: count(untrained.unsupported.answers) })] : []),
      ...(unsupportedInWanted ? [words.wanted({ count: count(unsupportedInWanted.answers) })] : []),
    ];
    const kinds = words.counts({ numbers: count(numbers), doses: count(doses), names: count(names) });
    const found = `${words.unsupported({ some: count(unsupported.answers), all: count(answers) })}: ${kinds}`;
    lines.push(unsupported.answers === 0 ? `${words.supported}.` : `${found} (${beside.join('; ')}).`);
  }
  return json === undefined ? lines : [...lines, words.json({ valid: percent(json.valid), f1: percent(json.f1) })];
}

/** Returns the headline figures, or null if nothing was generated. */
export function writtenFigures(metrics: Metrics, language: ResultLanguage) {
  const { answers, rouge1, untrained, unsupported, unsupportedInWanted } = metrics;
  if (answers === undefined || rouge1 === undefined) return null;
  const { count, percent, testRows } = resultNumbers(language);
  const words = writtenMessages[language];
  const detail = [...(untrained ? [words.before({ value: percent(untrained.rouge1) })] : []), testRows(answers)].join(
    ' · ',
  );
  const overlap = { id: 'rouge1', label: 'ROUGE-1', figure: percent(rouge1), detail };
  if (unsupported === undefined || unsupportedInWanted === undefined) return [overlap];
  const added = {
    id: 'unsupported',
    label: words.figures.answers,
    figure: count(unsupported.answers),
    unit: `${words.of} ${count(answers)}`,
    detail: words.wanted({ count: count(unsupportedInWanted.answers) }),
  };
  return [overlap, added];
}

type WrittenRow = Readonly<Record<keyof typeof writtenMessages.en.columns, string>>;

/** Returns the rows of the metrics table. A cell is empty if that value was not measured. */
export function writtenRows(metrics: Metrics, language: ResultLanguage): readonly WrittenRow[] {
  const { count, percent } = resultNumbers(language);
  const { figures, field: ofField } = writtenMessages[language];
  const { untrained, unsupportedInWanted: wanted, json } = metrics;
  const share = (
    figure: string,
    of: (scores: Pick<Metrics, keyof WrittenScores>) => number | undefined,
  ): WrittenRow => {
    const [model = '', before = ''] = [of(metrics), of(untrained ?? {})].map((value) =>
      value === undefined ? '' : percent(value),
    );
    return { figure, model, before, wanted: '' };
  };
  const counted = (name: keyof UnsupportedCounts): WrittenRow => {
    const cell = (counts: UnsupportedCounts | undefined): string => (counts === undefined ? '' : count(counts[name]));
    const model = cell(metrics.unsupported);
    return { figure: figures[name], model, before: cell(untrained?.unsupported), wanted: cell(wanted) };
  };
  return [
    share('ROUGE-1', ({ rouge1 }) => rouge1),
    share('ROUGE-2', ({ rouge2 }) => rouge2),
    share('ROUGE-L', ({ rougeL }) => rougeL),
    share(figures.exactMatch, ({ exactMatch }) => exactMatch),
    ...(['answers', 'numbers', 'doses', 'names'] as const).map(counted),
    share(figures.valid, (scores) => scores.json?.valid),
    share(figures.f1, (scores) => scores.json?.f1),
    ...(json?.fields ?? []).map(({ field }) =>
      share(ofField({ name: field }), (scores) => scores.json?.fields.find((one) => one.field === field)?.f1),
    ),
  ].filter(({ model }) => model !== '');
}
