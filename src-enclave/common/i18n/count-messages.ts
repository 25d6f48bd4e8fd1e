// Describes the hospitals' summed counts in sentences and tables, for the terminal, the app and the report.

import { costSentence, rareLabelNote, sizeSentence } from '../schemas/dp/noise-costs.ts';
import { minCasesForVerdict, measureOf, rareFinding } from '../schemas/results/case-figures.ts';
import {
  areTooFewForVerdict,
  aurocMargin,
  minTestRowsForVerdict,
  intervalOf,
  type Interval,
} from '../schemas/results/confidence-intervals.ts';
import { besideTrivial } from '../schemas/results/generation-metrics.ts';
import { isGuessing } from '../schemas/results/run-finding.ts';
import { aurocIntervalOf, aurocShortfall } from '../schemas/results/auroc.ts';
import { needsAllHospitals } from '../schemas/study/contributors.ts';
import { minShownCount } from '../schemas/study/count-terms.ts';
import {
  countStatus,
  otherContenders,
  type Contender,
  type CountView,
  type Feasibility,
  type Figures,
} from '../schemas/study/counts.ts';
import { decodeTerms, type StudyTerms } from '../schemas/study/study.ts';
import { noisyStudy } from '../schemas/study/term-rows.ts';
import { isGenerative } from '../schemas/tasks/index.ts';
import { sayAuroc } from './case-messages.ts';
import { fieldLines } from './field-messages.ts';
import { sayTrivialLead, writtenMessages } from './generation-messages.ts';
import { labelMessages } from './label-messages.ts';
import { noteOf, renderNote } from './note-messages.ts';
import { formatIn } from './number-format.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { renderMessage, messagesOf, sentence } from './sentence.ts';
import { formMessages, sayReview, wholeForms } from './form-messages.ts';
import { verdictMessages } from './verdict-messages.ts';
import { sayAurocGap, sayLead, sayOmissions, sayPatients, sayWithinAuroc, subgroupRows } from './unit-messages.ts';

const words = messagesOf('counts');
const maxNamed = 5;
/** A hospital's own calibration changes no ranking, so it is not compared by AUROC. */
const comparedContenders = otherContenders.filter((name) => name !== 'tuned');
/** A smaller error is lost when an interval is rounded to two decimal places. */
const minStatedAurocError = 0.005;

/** A table of formatted text. The first cell of each row is its heading. */
export type WordedTable = { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };

/** A metric between 0 and 1, with its 95% confidence interval if it has one. */
type Estimate = { readonly value: number; readonly range: Interval | null | undefined };

/** The table's main columns as numbers. Each has an estimate for each of `names`, and labels for both ends of its scale. */
export type ResultChart = {
  readonly names: readonly string[];
  readonly columns: readonly {
    readonly title: string;
    readonly ends: readonly string[];
    readonly estimates: readonly (Estimate | null)[];
  }[];
};

export type WordedCount = {
  readonly title: string;
  readonly headline: string;
  /** Present if the figures in the headline do not show that the model works. */
  readonly doubt?: { readonly kind: 'few' | 'guessing'; readonly text: string };
  /** Set if the pooled figures differ from what a single hospital can expect. */
  readonly warning?: string | null;
  readonly table: WordedTable | null;
  /** Present for test results. */
  readonly chart?: ResultChart;
  readonly notes: readonly string[];
};

export const sayCountStatus = (count: CountView, language: ResultLanguage): string =>
  renderMessage(countStatus(count), language);

type Described = Omit<WordedCount, 'title'>;
const given = (notes: readonly (string | false | null | undefined)[]): string[] =>
  notes.filter((note) => typeof note === 'string');

/** The performance that is assumed when the expected precision is stated. */
const assumed = { sensitivity: 0.8, auroc: 0.85 };

/** Formats a count from before training. Any of them may have been rounded if `isRounded` is set, also a total. */
export function sayFeasibilityCount(
  { isRounded }: Pick<Feasibility, 'isRounded'>,
  value: number | null | undefined,
  language: ResultLanguage,
): string {
  if (value === null || value === undefined) return `< ${minShownCount}`;
  return `${isRounded ? '≈ ' : ''}${formatIn(language).count(value)}`;
}

/** Says how the counts from before training were rounded. Returns null if they are exact. */
export function sayRounding({ isRounded }: Feasibility, isRandom: boolean, language: ResultLanguage): string | null {
  return isRounded ? words[language][isRandom ? 'approximate' : 'rounded']({ smallest: minShownCount }) : null;
}

/**
 * States how wide the 95% intervals of the sensitivity and the AUROC will be for the rarest label that occurs. Returns no sentences if no
 * label does, or if one of two labels has no count: the other label's interval would then overstate the precision.
 * @param rows The number of test rows.
 * @param isRounded True if the counts may have been rounded.
 */
export function expectedPrecision(
  labels: readonly { readonly label: string; readonly cases: number }[],
  rows: number,
  language: ResultLanguage,
  isRounded = false,
): readonly string[] {
  const [rarest] = labels.filter(({ cases }) => cases > 0).toSorted((a, b) => a.cases - b.cases);
  if (rarest === undefined || (labels.length === 2 && labels.some(({ cases }) => cases === 0))) return [];
  const { label, cases } = rarest;
  const [say, { interval, wholePercent }, { number }] = [words[language], resultNumbers(language), formatIn(language)];
  const range = interval(intervalOf({ share: assumed.sensitivity, examples: cases }));
  const sensitivity = say.precision({
    label,
    count: cases,
    cases: sayFeasibilityCount({ isRounded }, cases, language),
    sensitivity: wholePercent(assumed.sensitivity),
    range,
  });
  if (labels.length !== 2 || rows <= cases) return [sensitivity, say.formula];
  const margin = number(aurocMargin(assumed.auroc, cases, rows - cases), 2);
  return [sensitivity, say.aurocPrecision({ auroc: number(assumed.auroc, 2), margin }), say.formulas];
}

function describeFeasibility(
  feasibility: Feasibility,
  hospitals: readonly string[],
  terms: StudyTerms,
  language: ResultLanguage,
  isTerminal: boolean,
): Described {
  const say = words[language];
  const { training, test, people, isRounded } = feasibility;
  const { labels } = terms.recipe;
  const { privacy } = decodeTerms(terms);
  const shown = (value: number | null = null): string => sayFeasibilityCount(feasibility, value, language);
  const scarce = ({ byLabel }: Feasibility['test']): string[] => {
    const all = labels.filter((_, at) => (byLabel[at] ?? 0) < minCasesForVerdict);
    return all.length > maxNamed ? [...all.slice(0, maxNamed), say.more({ count: all.length - maxNamed })] : all;
  };
  const sizes = { test: shown(test.rows), hospitals: hospitals.length };
  const [fewRows, fewOf] = [areTooFewForVerdict(test.rows ?? 0), scarce(test)];
  const tested = labels.map((label, at) => ({ label, cases: test.byLabel[at] ?? 0 }));
  const total = say.total({ ...sizes, rows: shown((training.rows ?? 0) + (test.rows ?? 0)) });
  const [headline = total, ...precision] = given([
    fewRows ? say.fewRows(sizes) : fewOf.length > 0 && say.fewCases({ labels: fewOf }),
    ...expectedPrecision(tested, test.rows ?? 0, language, isRounded),
    !fewRows && total,
  ]);
  const run = privacy && { ...noisyStudy(terms), epsilon: privacy.epsilon };
  const positives = labels.map((name, at) => ({ label: name, positives: training.byLabel[at] ?? null }));
  const rare = run && rareLabelNote(run, positives, terms.recipe.describedLabels);
  return {
    headline,
    table: {
      head: [say.columns.label, say.columns.training, say.columns.test],
      rows: [
        [say.columns.all, shown(training.rows), shown(test.rows)],
        ...labels.map((name, at) => [name, shown(training.byLabel[at]), shown(test.byLabel[at])]),
      ],
    },
    notes: given([
      (fewRows || fewOf.length > 0) &&
        labels.length > 0 &&
        say.needed({ cases: minCasesForVerdict, rows: minTestRowsForVerdict }),
      fewRows && terms.counts?.results !== undefined && say.withheld({ rows: minShownCount }),
      ...precision,
      scarce(training).length > 0 && say.fewToLearn({ cases: minCasesForVerdict, labels: scarce(training) }),
      run && renderMessage(sizeSentence(run, people ?? 0) ?? costSentence(run, people ?? 0), language),
      rare && (isTerminal ? noteOf(rare.code, rare.args).message : renderNote(rare, language)),
      sayRounding(feasibility, terms.counts?.hidesSmallCounts === true, language),
      run && isRounded && say.roundedToo,
      say.inSum({ names: hospitals }),
    ]),
  };
}

type Column = keyof (typeof words)['en']['columns'];

const estimate = (value: number | null | undefined, range?: Interval | null): Estimate | null =>
  typeof value === 'number' ? { value, range } : null;

/** Returns the main metrics, which the chart shows. Each is null if the figures do not include it. */
function estimatesOf(figures: Figures) {
  const { finding, accuracy, examples, designEffect } = figures;
  const isRare = rareFinding(figures) !== null;
  const whole = figures.form && wholeForms(figures.form, examples);
  return {
    forms: estimate(whole?.share, whole),
    sensitivity: estimate(finding?.sensitivity?.value, finding?.sensitivity),
    specificity: estimate(finding?.specificity?.value, finding?.specificity),
    ppv: isRare ? estimate(finding?.ppv?.value, finding?.ppv) : null,
    accuracy:
      isRare || accuracy === undefined
        ? null
        : estimate(accuracy, intervalOf({ share: accuracy, examples, designEffect })),
    microF1: estimate(figures.microF1, figures.microF1Interval),
    macroF1: finding === undefined ? estimate(figures.macroF1) : null,
    auroc: estimate(figures.auroc, aurocIntervalOf(figures)),
    rouge1: estimate(figures.rouge1, figures.rouge1Interval),
  } satisfies Partial<Record<Column, Estimate | null>>;
}

/** Formats each metric as a table cell, which is null if the figures do not include that metric. */
function cellsOf(figures: Figures, language: ResultLanguage) {
  const { percent, interval, perplexity } = resultNumbers(language);
  const share = (one: Estimate | null): string | null =>
    one && `${percent(one.value)}${one.range ? ` (${interval(one.range)})` : ''}`;
  const estimates = estimatesOf(figures);
  return {
    forms: share(estimates.forms),
    sensitivity: share(estimates.sensitivity),
    specificity: share(estimates.specificity),
    ppv: share(estimates.ppv),
    accuracy: share(estimates.accuracy),
    microF1: share(estimates.microF1),
    precision: share(estimate(figures.microPrecision)),
    recall: share(estimate(figures.microRecall)),
    macroF1: share(estimates.macroF1),
    auroc: sayAuroc(figures, language),
    within: sayWithinAuroc(figures, language),
    rouge1: share(estimates.rouge1),
    rougeL: share(estimate(figures.rougeL)),
    perplexity: figures.perplexity === undefined ? null : perplexity(figures.perplexity),
  } satisfies Partial<Record<Column, string | null>>;
}

const figureColumns = [
  'forms',
  'accuracy',
  'sensitivity',
  'specificity',
  'ppv',
  'microF1',
  'precision',
  'recall',
  'macroF1',
  'auroc',
  'within',
  'rouge1',
  'rougeL',
  'perplexity',
] as const;

function chartOf(rows: readonly { name: string; figures: Figures }[], language: ResultLanguage): ResultChart {
  const { number, percent } = formatIn(language);
  const metrics = rows.map(({ figures }): Partial<Record<Column, Estimate | null>> => estimatesOf(figures));
  const columns = figureColumns.map((column) => ({
    title: words[language].columns[column],
    ends: [0, 1].map((end) => (column === 'auroc' ? number(end, 0) : percent(end, 0))),
    estimates: metrics.map((ofRow) => ofRow[column] ?? null),
  }));
  return {
    names: rows.map(({ name }) => name),
    columns: columns.filter(({ estimates }) => estimates.some((one) => one !== null)),
  };
}

function leadOf(figures: Figures, language: ResultLanguage): string {
  const say = words[language];
  const rare = rareFinding(figures);
  if (rare !== null) return say.found({ ...rare, alarms: rare.falseAlarms });
  const cells = cellsOf(figures, language);
  const column =
    (['forms', 'rouge1', 'perplexity'] as const).find((name) => cells[name] !== null) ?? measureOf(figures);
  if (column === 'f1') return '';
  return `${say.columns[column]} ${cells[column] ?? resultNumbers(language).percent(figures.macroF1 ?? 0)}`;
}

/** Says how binned scores affect the AUROC. Returns null if it was computed from exact scores. */
export function sayAurocError(figures: Figures, language: ResultLanguage): string | null {
  const { aurocError, finding } = figures;
  if (!aurocError) return null;
  const [say, { number }] = [words[language], formatIn(language)];
  if (finding === undefined) return say.aurocError({ error: number(Math.ceil(1000 * aurocError) / 1000, 3) });
  const shortfall = aurocShortfall(figures);
  if (shortfall < minStatedAurocError) return say.aurocWidened;
  return `${say.aurocWidened} ${say.aurocTooLow({ shortfall: number(shortfall, 3) })}`;
}

function doubtOf(
  figures: Figures,
  baseline: Figures | undefined,
  language: ResultLanguage,
): Pick<WordedCount, 'doubt'> {
  if (areTooFewForVerdict(figures.examples) || (rareFinding(figures)?.cases ?? Infinity) < minCasesForVerdict)
    return { doubt: { kind: 'few', text: words[language].fewToTell } };
  const [trivial, { notUsable, advice }] = [besideTrivial(figures), writtenMessages[language].trivial];
  if (trivial?.isUsable === false) return { doubt: { kind: 'guessing', text: `${notUsable[trivial.name]} ${advice}` } };
  // The baseline of a generative model is the model before training.
  if (
    (figures.rouge1 ?? Infinity) <= (baseline?.rouge1 ?? -1) ||
    (figures.perplexity ?? 0) >= (baseline?.perplexity ?? Infinity)
  )
    return { doubt: { kind: 'guessing', text: labelMessages[language].nothing } };
  const isChance = isGuessing(figures) || (figures.withinHospitals?.interval?.low ?? 1) <= 0.5;
  return isChance ? { doubt: { kind: 'guessing', text: verdictMessages[language].chance } } : {};
}

function describeFigures(
  { pooled, byHospital, hospitals }: CountView,
  terms: StudyTerms,
  language: ResultLanguage,
): Described | null {
  const say = words[language];
  const [first] = byHospital;
  const whole = pooled ?? (byHospital.length === 1 ? first?.pooled : undefined);
  const lead = whole?.model ?? first?.pooled.model;
  if (lead === undefined) return null;
  const nameOf = (contender: Contender): string =>
    contender === 'baseline' && terms.recipe.form
      ? formMessages[language].linearHead
      : say.contenders[contender === 'baseline' && isGenerative(terms.recipe.task) ? 'untrained' : contender];
  const rows = [
    ...(['model', ...otherContenders] as const).flatMap((name) =>
      whole?.[name] ? [{ name: nameOf(name), figures: whole[name] }] : [],
    ),
    ...(['copy', 'commonest'] as const).flatMap((name) => {
      const scores = whole?.model.trivialResponses?.[name];
      return scores ? [{ name: say.contenders[name], figures: { ...scores, examples: lead.examples } }] : [];
    }),
    ...subgroupRows(whole?.model ?? {}, language),
    ...byHospital
      .filter((one) => one.pooled !== whole)
      .map(({ hospital, pooled: own }) => ({ name: say.contenders.at({ hospital }), figures: own.model })),
  ]
    .map(({ name, figures }) => ({ name, figures, rows: figures.examples, cells: cellsOf(figures, language) }))
    // Leave out the row for per-hospital thresholds if they do not change any result.
    .filter(
      ({ name, cells }, _, [model]) =>
        name !== say.contenders.tuned ||
        figureColumns.some(
          (column) => column !== 'auroc' && column !== 'within' && cells[column] !== model?.cells[column],
        ),
    );
  const columns = figureColumns.filter((column) => rows.some(({ cells }) => cells[column] !== null));
  const ofTrivial = sayTrivialLead(lead, language);
  const names = pooled === undefined ? (first?.hospital ?? '') : say.hospitals({ count: hospitals.length });
  return {
    headline: say.on({ figure: leadOf(lead, language), rows: say.rows({ count: lead.examples }), names }),
    warning: sayAurocGap(lead, language),
    ...doubtOf(lead, whole?.baseline, language),
    table: {
      head: [say.columns.what, say.columns.rows, ...columns.map((column) => say.columns[column])],
      rows: rows.map(({ name, rows: count, cells }) => [
        name,
        renderMessage(count, language),
        ...columns.map((column) => cells[column] ?? '–'),
      ]),
    },
    chart: chartOf(rows, language),
    notes: given([
      ...comparedContenders.map((name) => whole?.[name] && sayLead(nameOf(name), whole[name], language)),
      ofTrivial && say.besideTrivial({ lead: ofTrivial }),
      ...sayOmissions(lead, language),
      ...(isGenerative(terms.recipe.task) ? [] : sayPatients(lead, language)),
      lead.withinHospitals && renderMessage(sentence('units.meaning'), language),
      lead.form && sayReview(lead.form, lead.examples, language),
      ...fieldLines(terms.counts?.jsonFields, rows, language),
      decodeTerms(terms).privacy && say.exact,
      !isGenerative(terms.recipe.task) && say.intervals,
      (lead.aurocError ?? 0) >= minStatedAurocError && sayAurocError(lead, language),
      terms.counts?.hidesSmallCounts &&
        terms.recipe.labels.length > 0 &&
        byHospital.some(({ hospital }) => !hospitals.includes(hospital)) &&
        say.rareLabels({ smallest: minShownCount }),
      pooled && say.inSum({ names: hospitals }),
    ]),
  };
}

export function describeCount(
  count: CountView,
  terms: StudyTerms,
  language: ResultLanguage,
  { isTerminal = false } = {},
): WordedCount {
  const say = words[language];
  const { topic, feasibility, hospitals, deadline, state } = count;
  const title = say.titles[topic === 'results' && count.pooled ? 'pooled' : topic];
  const described = feasibility
    ? describeFeasibility(feasibility, hospitals, terms, language, isTerminal)
    : describeFigures(count, terms, language);
  if (described !== null) return { title, ...described };
  const atDeadline = needsAllHospitals(terms, topic) ? say.untilAll : say.until;
  const until = deadline !== null && atDeadline({ time: formatIn(language).dateTime(Date.parse(deadline)) });
  const { left } = count;
  const missing = left === undefined ? say.tooFew : say.departed({ names: left });
  const isWithheld = state === 'too-few' && topic === 'results' && left === undefined;
  return {
    title,
    headline: state === 'too-few' ? missing : sayCountStatus(count, language),
    table: null,
    notes: given([until, isWithheld && say.withheld({ rows: minShownCount })]),
  };
}
