// Words the verdict on a run for the app, the report and the terminal: a headline sentence, then details on its uncertainty or on what to
// do. The wording never claims more than the numbers show, and claims nothing about patients or care.

import { sayScore } from './case-messages.ts';
import { areTooFewForVerdict, intervalOf } from '../schemas/results/confidence-intervals.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { hasLearnedNothing, isNoSuccess, type Comparison, type Finding } from '../schemas/results/run-finding.ts';
import {
  sayBaseline,
  sayKeywordSearch,
  sayExpected,
  sayFound,
  verdictOnBaseline,
  verdictMessages,
} from './verdict-messages.ts';
import { writtenLines } from './generation-messages.ts';
import { labelMessages, sayLabelled, sayWeakLabels } from './label-messages.ts';
import { messagesOf, renderMessage, type Sentence } from './sentence.ts';
import { sayForms } from './form-messages.ts';
import { sayKept } from './kept-messages.ts';
import { sayLeakage } from './leakage-messages.ts';
import { sayPatients } from './unit-messages.ts';

export { resultLanguages, resultNumbers, shareWithRows, type ResultLanguage } from './result-numbers.ts';

type VerdictText = { readonly sentence: string; readonly detail: string };
type Values = Readonly<Record<string, string>>;
/** The local-only result that the federated model is compared with: the mean over a simulation's hospitals, or this hospital's own. */
type LocalOnlyScope = 'each' | 'own';
/** The rows that were evaluated: held out by the run, or chosen by the user, in which case the model may have been trained on them. */
type Rows = 'heldOut' | 'chosen';
type Words = typeof texts.en;

const texts = messagesOf('finding');

type Verdict = Exclude<Finding['kind'], 'none'> | 'ranked' | 'unclear' | 'perplexityTogether';

function verdictText(verdict: Verdict, values: Values, language: ResultLanguage): VerdictText {
  const args = { advice: texts[language].advice, ...values };
  const say = (part: keyof VerdictText): string =>
    renderMessage({ code: `finding.${verdict}.${part}`, args } satisfies Sentence, language);
  return { sentence: say('sentence'), detail: say('detail') };
}

function sayComparison(
  finding: Extract<Finding, Comparison>,
  language: ResultLanguage,
  whose: LocalOnlyScope,
): VerdictText {
  const { kind, measure, together, alone, difference } = finding;
  const { count, scaleOf } = resultNumbers(language);
  const scale = scaleOf(measure);
  const values = {
    ...aloneWords(finding, texts[language], whose),
    together: sayScore(measure ?? 'accuracy', together.share, language),
    alone: scale.value(alone.share),
    rows: count(alone.examples),
    difference: scale.difference(difference.difference),
    between: scale.between(difference),
  };
  const said = verdictText(kind, values, language);
  if (finding.isOnOwnLabels) return { ...said, detail: `${said.detail} ${texts[language].onOwnLabels}` };
  return measure === 'auroc' ? { ...said, detail: texts[language].byAuroc(values) } : said;
}

/** If at least this fraction of the text was truncated, truncation is a likely cause of a poor result. */
const truncationWarningShare = 0.05;

/** Returns the verdict as a headline and a detail, or null if there is no result yet. It takes the same arguments as `findingLines`. */
export function sayFinding(...given: Parameters<typeof findingLines>): VerdictText | null {
  const [sentence, ...rest] = findingLines(...given);
  return sentence === undefined ? null : { sentence, detail: rest.join(' ') };
}

/** Returns the verdict with one line per subject. The first line is the headline. */
export function findingLines(
  finding: Finding,
  language: ResultLanguage,
  whose: LocalOnlyScope = 'each',
  rows: Rows = 'heldOut',
): readonly string[] {
  const said = sayWithoutReason(finding, language, whose, rows);
  if (said === null) return [];
  const { count, percent } = resultNumbers(language);
  const words = verdictMessages[language];
  const { baseline, folds, unread, movedToFind, movedTo } = finding;
  const isVain = finding.kind === 'guessing' || finding.kind === 'unlearned';
  const isGuessing = finding.kind === 'guessing' && finding.ranked === null;
  const isBeaten = baseline !== undefined && verdictOnBaseline(baseline.paired, baseline.examples) === 'worse';
  const missesMost = finding.cases !== undefined && 2 * finding.cases.found < finding.cases.cases;
  const isSuspect = unread !== undefined && unread >= truncationWarningShare && (isVain || isBeaten || missesMost);
  // Show at least 0.1%, because a smaller fraction would be displayed as zero.
  const share = percent(Math.max(0.001, unread ?? 0));
  const [sentence = '', ...details] = sayAnswers(finding, said, language, rows);
  const { advice, besideNoise } = texts[language];
  const noise = isVain && finding.isNoisy === true ? `${besideNoise.advice} ` : '';
  return [
    sentence,
    ...(finding.leaked ? sayLeakage(finding.leaked, language) : []),
    ...(isSuspect ? [words.suspect({ share })] : []),
    // If truncation is the likely cause, drop the general advice to train on more rows.
    ...details
      .map((detail, index) => `${index === 0 ? noise : ''}${isSuspect ? detail.replace(advice, '') : detail}`.trim())
      .filter((detail) => detail !== ''),
    ...(finding.clustered ? sayPatients(finding.clustered, language) : []),
    ...sayKept(finding.fineTuning, language, finding.keptRound),
    ...(baseline === undefined ? [] : [sayBaseline(baseline, language, isGuessing)]),
    ...(finding.keywordSearch ? [sayKeywordSearch(finding.keywordSearch, language)] : []),
    ...(folds === undefined ? [] : [words.folds({ folds: count(folds) })]),
    ...(finding.isUncalibrated ? [words.uncalibrated] : []),
    ...(movedToFind === undefined ? [] : [words.moved({ find: count(movedToFind) })]),
    ...(movedTo === undefined ? [] : [words.movedTo({ threshold: resultNumbers(language).percent(movedTo) })]),
    ...(unread === undefined || isSuspect ? [] : [words.unread({ share })]),
  ];
}

/**
 * Chooses the headline and details. True and false positives, multi-label scores or a constant prediction replace accuracy, and the scores
 * of generated text replace perplexity.
 */
function sayAnswers(finding: Finding, said: VerdictText, language: ResultLanguage, rows: Rows): readonly string[] {
  const words = verdictMessages[language];
  const { kind, cases, written, labelled } = finding;
  if (labelled?.form !== undefined) {
    const [sentence, detail, review] = sayForms(labelled.form, labelled.examples, language);
    const joined = 'difference' in finding ? [`${said.sentence} ${said.detail}`] : [];
    return [sentence, `${detail}${rows === 'chosen' ? texts[language].chosen : ''}`, review, ...joined];
  }
  if (labelled !== undefined) {
    const { sentence, detail } = sayLabelled(labelled, kind === 'few' || kind === 'guessing' ? kind : null, language);
    const more = kind === 'guessing' ? ` ${texts[language].advice}` : rows === 'chosen' ? texts[language].chosen : '';
    const joined = 'difference' in finding ? [`${said.sentence} ${said.detail}`] : [];
    return [sentence, `${detail}${more}`, ...joined, ...sayWeakLabels(labelled, language)];
  }
  if (written !== undefined) {
    const [overlap = '', ...more] = writtenLines(written.metrics, written.alone, language);
    if (isNoSuccess({ kind: finding.kind })) return [`${said.sentence} ${overlap}`, said.detail, ...more];
    const isFew = areTooFewForVerdict(written.metrics.examples);
    return [isFew ? `${overlap} ${labelMessages[language].few}` : overlap, ...more, `${said.sentence} ${said.detail}`];
  }
  const found = cases === undefined ? null : sayFound(cases, language);
  if (finding.kind === 'guessing') {
    const { only, measured, ranked } = finding;
    const { testRows } = resultNumbers(language);
    const reason = ranked === null ? texts[language].advice : said.detail;
    if (only !== undefined)
      return [
        `${words.only({ label: only, rows: testRows(measured.examples) })}.${found === null ? '' : ` ${found}`}`,
        reason,
      ];
    if (found !== null) return [found, `${words.chance} ${reason}`];
  }
  if (cases === undefined || found === null) return [said.sentence, said.detail];
  const isFew = finding.kind === 'few';
  const sure = [...sayExpected(cases, language), ...(rows === 'chosen' ? [texts[language].chosen.trim()] : [])].join(
    ' ',
  );
  return [
    isFew && cases.cases > 0 ? `${found} ${words.fewCases}` : found,
    sure,
    ...('difference' in finding ? [`${said.sentence} ${said.detail}`] : []),
  ];
}

function sayWithoutReason(
  finding: Finding,
  language: ResultLanguage,
  whose: LocalOnlyScope,
  rows: Rows,
): VerdictText | null {
  const { percent, interval, rightOf } = resultNumbers(language);
  const words = texts[language];
  switch (finding.kind) {
    case 'none':
      return null;
    case 'few':
    case 'measured':
    case 'guessing': {
      const { measured } = finding;
      const values = {
        right: rightOf(measured),
        share: percent(measured.share),
        interval: interval(intervalOf(measured)),
      };
      if (finding.kind === 'few') return verdictText('few', values, language);
      if (finding.kind === 'measured')
        return onRows(rows, words, (heldOut) => verdictText('measured', { ...values, heldOut }, language));
      const commonest = percent(finding.commonest);
      if (finding.ranked !== null)
        return verdictText('ranked', { ...values, commonest, ranked: percent(finding.ranked) }, language);
      return verdictText(hasLearnedNothing(finding) ? 'guessing' : 'unclear', { ...values, commonest }, language);
    }
    case 'gain':
    case 'noGain':
    case 'worse':
      return sayComparison(finding, language, whose);
    case 'perplexity':
    case 'worsePerplexity':
    case 'unlearned':
      return sayPerplexity(finding, language, aloneWords(finding, words, whose), rows);
  }
}

function aloneWords(finding: Finding, { alone, besideNoise }: Words, whose: LocalOnlyScope): Values {
  const { who, advice } = alone[whose];
  if (!('isNoisy' in finding)) return { who, advice };
  return { who: `${who}${besideNoise.who}`, advice: besideNoise.advice };
}

function onRows(rows: Rows, words: Words, say: (heldOut: string) => VerdictText): VerdictText {
  if (rows === 'heldOut') return say(words.heldOut);
  const said = say('');
  return { ...said, detail: `${said.detail}${words.chosen}` };
}

/** Words the perplexity verdict of a generative model. */
function sayPerplexity(
  finding: Extract<Finding, { readonly perplexity: number }>,
  language: ResultLanguage,
  beside: Values,
  rows: Rows,
): VerdictText {
  const { perplexity, testRows } = resultNumbers(language);
  const words = texts[language];
  const { examples } = finding;
  const few = areTooFewForVerdict(examples) ? words.fewWritten({ rows: testRows(examples) }) : '';
  const reached = perplexity(finding.perplexity);
  if (finding.kind === 'unlearned') {
    const said = verdictText('unlearned', { perplexity: reached, untrained: perplexity(finding.untrained) }, language);
    return { ...said, detail: `${few}${said.detail}` };
  }
  const { kind, alone, before } = finding;
  const values: Values = {
    ...beside,
    perplexity: reached,
    ...(alone === null ? {} : { alone: perplexity(alone) }),
  };
  const verdict = kind === 'perplexity' && alone !== null ? 'perplexityTogether' : kind;
  const said = onRows(rows, words, (heldOut) => verdictText(verdict, { ...values, heldOut }, language));
  if (before === null) return { ...said, detail: `${few}${said.detail}` };
  // With many rows, the untrained model is evaluated on only a subset of them.
  const untrained = perplexity(before.untrained);
  const improved =
    before.trained === finding.perplexity
      ? words.before({ untrained })
      : words.beforeOnSome({ untrained, trained: perplexity(before.trained) });
  return { ...said, detail: `${few}${improved}${said.detail}` };
}

/** Returns advice on what to change when a model has learned nothing. */
export function learningAdvice(language: ResultLanguage, { unread = 0 }: Pick<Finding, 'unread'> = {}): string {
  if (unread < truncationWarningShare) return texts[language].advice;
  return verdictMessages[language].suspect({ share: resultNumbers(language).percent(unread) });
}
