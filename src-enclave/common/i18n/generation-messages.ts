// Describes the quality of a model's generated text, for the app, the report and the terminal.

import type { Metrics } from '../schemas/results/metrics.ts';
import { besideTrivial, type UnsupportedCounts, type WrittenScores } from '../schemas/results/generation-metrics.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

export const writtenMessages = messagesOf('written');

const kinds = ['numbers', 'doses', 'names', 'findings', 'sides', 'denials', 'relatives'] as const;

/** States the model's lead over the better trivial response. Returns null if that has no interval. */
export function sayTrivialLead(
  metrics: Pick<Metrics, 'rouge1' | 'trivialResponses'>,
  language: ResultLanguage,
): string | null {
  const best = besideTrivial(metrics);
  if (best?.lead === undefined) return null;
  const between = resultNumbers(language).pointsBetween({
    ...best.lead,
    difference: (metrics.rouge1 ?? 0) - best.rouge1,
  });
  return writtenMessages[language].trivial[best.isUsable && best.lead.low <= 0 ? 'unclear' : 'lead']({ between });
}

/** Says how the model compares with the responses that need no model, and what helps if it does not beat them. */
function trivialLines(metrics: Metrics, language: ResultLanguage): readonly string[] {
  const { copy, commonest } = metrics.trivialResponses ?? {};
  const best = besideTrivial(metrics);
  if (best === null || copy === undefined) return [];
  const { percent } = resultNumbers(language);
  const words = writtenMessages[language].trivial;
  const scores = commonest
    ? words.both({ copy: percent(copy.rouge1), commonest: percent(commonest.rouge1) })
    : words.copy({ copy: percent(copy.rouge1) });
  const between = sayTrivialLead(metrics, language);
  return [between ? `${scores} ${between}` : scores, ...(best.isUsable ? [] : [words.advice])];
}

function unsupportedLines(
  { answers = 0, untrained, unsupported, unsupportedInWanted }: Metrics,
  language: ResultLanguage,
): readonly string[] {
  if (unsupported === undefined) return [];
  const { count } = resultNumbers(language);
  const words = writtenMessages[language];
  if (unsupported.answers === 0) return [`${unsupported.findings === undefined ? words.supported : words.unmarked}.`];
  const beside = [
    ...(untrained?.unsupported ? [words.before({ value: count(untrained.unsupported.answers) })] : []),
    ...(unsupportedInWanted ? [words.wanted({ count: count(unsupportedInWanted.answers) })] : []),
  ];
  const counts = kinds.flatMap((kind) => (unsupported[kind] ? `${words.kinds[kind]} ${count(unsupported[kind])}` : []));
  const found = words.unsupported({ some: count(unsupported.answers), all: count(answers) });
  return [`${found}: ${counts.join(', ')} (${beside.join('; ')}).`];
}

/**
 * Returns the lines of the result, headline first, or none if nothing was generated.
 * @param alone The ROUGE-1 score of the local-only model.
 */
export function writtenLines(metrics: Metrics, alone: number | null, language: ResultLanguage): readonly string[] {
  const { answers, rouge1, rouge1Interval, untrained, unsupported, json } = metrics;
  if (answers === undefined || rouge1 === undefined) return [];
  const { count, percent, interval, testRows } = resultNumbers(language);
  const words = writtenMessages[language];
  const before = untrained === undefined ? '' : `, ${words.before({ value: percent(untrained.rouge1) })}`;
  const best = besideTrivial(metrics);
  const verdict = best?.isUsable === false ? `${words.trivial.notUsable[best.name]} ` : '';
  // The app shows only the first two lines until its details are opened.
  const measured = [
    rouge1Interval && words.interval({ between: interval(rouge1Interval) }),
    ...trivialLines(metrics, language),
    alone !== null && words.alone({ share: percent(alone) }),
    words.measured({ rows: testRows(answers) }),
  ];
  return [
    `${verdict}${words.overlap({ share: percent(rouge1) })}${before}.`,
    measured.filter(Boolean).join(' '),
    ...unsupportedLines(metrics, language),
    ...(unsupported?.redrafted ? [words.redrafted({ some: count(unsupported.redrafted), all: count(answers) })] : []),
    ...(json ? [words.json({ valid: percent(json.valid), f1: percent(json.f1) })] : []),
  ];
}

/** Returns the headline figures, or null if nothing was generated. */
export function writtenFigures(metrics: Metrics, language: ResultLanguage) {
  const { answers, rouge1, untrained, unsupported, unsupportedInWanted } = metrics;
  if (answers === undefined || rouge1 === undefined) return null;
  const { count, percent, testRows } = resultNumbers(language);
  const words = writtenMessages[language];
  const best = besideTrivial(metrics);
  const detail = [
    ...(untrained ? [words.before({ value: percent(untrained.rouge1) })] : []),
    ...(best ? [words.trivial.short[best.name]({ value: percent(best.rouge1) })] : []),
    testRows(answers),
  ].join(' · ');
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

/** Returns the columns of the metrics table that have any value, after the metric's name. */
export const writtenColumns = (rows: readonly WrittenRow[]) =>
  (['model', 'before', 'copy', 'commonest', 'wanted'] as const).filter((id) => rows.some((row) => row[id] !== ''));

/** Returns the rows of the metrics table. A cell is empty if that value was not measured. */
export function writtenRows(metrics: Metrics, language: ResultLanguage): readonly WrittenRow[] {
  const { count, percent } = resultNumbers(language);
  const { figures, field: ofField } = writtenMessages[language];
  const { untrained, trivialResponses: trivial, unsupportedInWanted: wanted, json } = metrics;
  const share = (
    figure: string,
    of: (scores: Pick<Metrics, keyof WrittenScores>) => number | undefined,
  ): WrittenRow => {
    const [model = '', before = '', copy = '', commonest = ''] = [metrics, untrained, trivial?.copy, trivial?.commonest]
      .map((scores) => of(scores ?? {}))
      .map((value) => (value === undefined ? '' : percent(value)));
    return { figure, model, before, copy, commonest, wanted: '' };
  };
  const counted = (name: keyof UnsupportedCounts): WrittenRow => {
    const cell = (counts: UnsupportedCounts | undefined): string =>
      counts?.[name] === undefined ? '' : count(counts[name]);
    const model = cell(metrics.unsupported);
    return {
      figure: figures[name],
      model,
      before: cell(untrained?.unsupported),
      copy: '',
      commonest: '',
      wanted: cell(wanted),
    };
  };
  return [
    share('ROUGE-1', ({ rouge1 }) => rouge1),
    share('ROUGE-2', ({ rouge2 }) => rouge2),
    share('ROUGE-L', ({ rougeL }) => rougeL),
    share(figures.exactMatch, ({ exactMatch }) => exactMatch),
    ...(['answers', ...kinds, 'redrafted'] as const).map(counted),
    share(figures.valid, (scores) => scores.json?.valid),
    share(figures.f1, (scores) => scores.json?.f1),
    ...(json?.fields ?? []).map(({ field }) =>
      share(ofField({ name: field }), (scores) => scores.json?.fields.find((one) => one.field === field)?.f1),
    ),
  ].filter(({ model }) => model !== '');
}
