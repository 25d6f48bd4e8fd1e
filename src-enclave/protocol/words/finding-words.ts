// What a run found, in the words that the app, the report and the terminal share: one sentence, and one on how sure it is or what to
// do about it. Never stronger than the numbers; nothing is claimed about patients or care.

import { sayScore } from './case-words.ts';
import { areTooFewToTell, intervalOf } from '../results/certainty.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import { hasLearnedNothing, isNoSuccess, type Comparison, type Finding } from '../results/run-finding.ts';
import { sayBaseline, sayExpected, sayFound, verdictOnBaseline, verdictWords } from './verdict-words.ts';
import { writtenLines } from './written-words.ts';
import { sayLabelled, sayWeakLabels } from './label-words.ts';

export { resultLanguages, resultNumbers, shareWithRows, type ResultLanguage } from './result-numbers.ts';

type Said = { readonly sentence: string; readonly detail: string };
type Values = Readonly<Record<string, string>>;
/** Whose training alone stands beside the shared model: the mean of those of a simulation, or this hospital's. */
type Whose = 'each' | 'own';
/** Rows that a run kept from training, or any that somebody chose: whether the model was trained on these, nobody knows. */
type Rows = 'heldOut' | 'chosen';
type Words = Readonly<Record<Exclude<Finding['kind'], 'none'>, (values: Values) => Said>> & {
  /** `advice`: where joining made it worse. */
  readonly alone: Readonly<Record<Whose, { readonly who: string; readonly advice: string }>>;
  /** Behind `who`, where noise hid people in the shared model alone; and what may be the reason then. */
  readonly besideNoise: { readonly who: string; readonly advice: string };
  /** Where a model learned nothing. */
  readonly advice: string;
  /** Behind the rows that were tested on. */
  readonly heldOut: string;
  /** Behind a result on chosen rows. */
  readonly chosen: string;
  /** Before the detail of a perplexity. */
  readonly fewWritten: (values: Values) => string;
  /** Between the two: what it was before training, on the same rows or, with `trained`, on some of them. */
  readonly before: (values: Values) => string;
  /** Where it tells apart what it does not say. */
  readonly ranked: (values: Values) => Said;
  /** Where it is right on a few rows more than the commonest answer. */
  readonly unclear: (values: Values) => Said;
};

const texts: Readonly<Record<ResultLanguage, Words>> = {
  en: {
    alone: {
      each: {
        who: 'for a hospital that trains alone',
        advice: 'Look at the hospitals before using this adapter.',
      },
      own: { who: 'for this hospital alone', advice: 'For its own cases, a model that it trains alone serves better.' },
    },
    besideNoise: {
      who: ' and without noise',
      advice: 'Noise that hides people costs accuracy, and may be why.',
    },
    advice:
      'Check that the right columns were chosen, and that a person could tell the answer from the text. Then train on more rows, for longer, or with a larger model.',
    heldOut: ', which it was not trained on',
    chosen: ' Rows that it was trained on make it look better than it is.',
    fewWritten: ({ rows }) => `Measured on ${rows}, too few to say how good it is. `,
    before: ({ untrained, trained }) =>
      trained === undefined
        ? `Before training its perplexity was ${untrained}. `
        : `On some of these rows its perplexity was ${untrained} before training, and is ${trained} after it. `,
    few: ({ right, interval }) => ({
      sentence: `Too few test rows to say how good it is: ${right} right.`,
      detail: `On other rows it may be right on ${interval} of them. Test on 200 rows or more.`,
    }),
    guessing: ({ right, share, commonest }) => ({
      sentence: `It does not learn: ${right} test rows right (${share}), where always giving the commonest answer is right on ${commonest}.`,
      detail: texts.en.advice,
    }),
    unclear: ({ right, share, commonest }) => ({
      sentence: `It is not clear that it learned anything: ${right} test rows right (${share}), where always giving the commonest answer is right on ${commonest}.`,
      detail: `More test rows may tell. ${texts.en.advice}`,
    }),
    ranked: ({ right, share, commonest, ranked }) => ({
      sentence: `Its answers are not clearly better than the commonest one: ${right} test rows right (${share}), where always giving the commonest answer is right on ${commonest}.`,
      detail: `It has learned something: of two rows, one with an answer and one without it, it tells which is which in ${ranked} of pairs. Go by its probabilities.`,
    }),
    gain: (values) => ({
      sentence: `Joining helped: ${values['together']} together, ${values['alone']} ${values['who']}.`,
      detail: `On the same ${values['rows']} test rows. The difference is ${values['difference']} points (95% interval ${values['between']}).`,
    }),
    noGain: (values) => ({
      sentence: `Joining made no clear difference: ${values['together']} together, ${values['alone']} ${values['who']}.`,
      detail: `On ${values['rows']} test rows. The difference is ${values['difference']} points, and may be anything from ${values['between']}.`,
    }),
    worse: (values) => ({
      sentence: `Joining made it worse: ${values['together']} together, ${values['alone']} ${values['who']}.`,
      detail: `On the same ${values['rows']} test rows. The difference is ${values['difference']} points (95% interval ${values['between']}). ${values['advice']}`,
    }),
    measured: ({ right, share, interval, heldOut }) => ({
      sentence: `Right on ${share} of the test rows${heldOut}: ${right}.`,
      detail: `On other rows like them, expect ${interval} (95% interval).`,
    }),
    unlearned: ({ perplexity, untrained }) => ({
      sentence: `It does not learn: its perplexity on test rows is ${perplexity}, and was ${untrained} before training.`,
      detail: texts.en.advice,
    }),
    worsePerplexity: ({ perplexity, alone, who, advice }) => ({
      sentence: `Joining made it worse: a perplexity of ${perplexity} together, ${alone} ${who}.`,
      detail: `Lower is better. ${advice}`,
    }),
    perplexity: ({ perplexity, alone, who, heldOut }) => ({
      sentence:
        alone === undefined
          ? `It reaches a perplexity of ${perplexity} on test rows${heldOut}.`
          : `On test rows its perplexity is ${perplexity} together, ${alone} ${who}.`,
      detail:
        'Lower is better: between how many words or parts of words it hesitates, on average. No interval is computed for it.',
    }),
  },
  de: {
    alone: {
      each: {
        who: 'für ein Krankenhaus, das allein trainiert',
        advice: 'Sehen Sie sich die Krankenhäuser an, bevor Sie diesen Adapter benutzen.',
      },
      own: {
        who: 'für dieses Krankenhaus allein',
        advice: 'Für seine eigenen Fälle ist ein Modell besser, das es allein trainiert.',
      },
    },
    besideNoise: {
      who: ', und zwar ohne Rauschen',
      advice: 'Rauschen, das Menschen verbirgt, kostet Genauigkeit und kann der Grund sein.',
    },
    advice:
      'Prüfen Sie, ob die richtigen Spalten gewählt sind und ein Mensch die Antwort am Text erkennen könnte. Trainieren Sie dann mit mehr Zeilen, länger oder mit einem größeren Modell.',
    heldOut: ', mit denen es nicht trainiert wurde',
    chosen: ' Mit Zeilen, mit denen es trainiert wurde, sieht es besser aus, als es ist.',
    fewWritten: ({ rows }) => `Gemessen an ${rows}, zu wenig, um zu sagen, wie gut es ist. `,
    before: ({ untrained, trained }) =>
      trained === undefined
        ? `Vor dem Training war die Perplexität ${untrained}. `
        : `Auf einem Teil dieser Zeilen war die Perplexität vor dem Training ${untrained} und ist danach ${trained}. `,
    few: ({ right, interval }) => ({
      sentence: `Zu wenige Testzeilen, um zu sagen, wie gut es ist: ${right} richtig.`,
      detail: `Auf anderen Zeilen können ${interval} richtig sein. Testen Sie mit mindestens 200 Zeilen.`,
    }),
    guessing: ({ right, share, commonest }) => ({
      sentence: `Es lernt nichts: ${right} Testzeilen richtig (${share}); immer die häufigste Antwort zu geben, trifft ${commonest}.`,
      detail: texts.de.advice,
    }),
    unclear: ({ right, share, commonest }) => ({
      sentence: `Ob es etwas gelernt hat, ist nicht klar: ${right} Testzeilen richtig (${share}); immer die häufigste Antwort zu geben, trifft ${commonest}.`,
      detail: `Mehr Testzeilen können es zeigen. ${texts.de.advice}`,
    }),
    ranked: ({ right, share, commonest, ranked }) => ({
      sentence: `Seine Antworten sind nicht klar besser als die häufigste: ${right} Testzeilen richtig (${share}); immer die häufigste Antwort zu geben, trifft ${commonest}.`,
      detail: `Gelernt hat es etwas: Von zwei Zeilen, einer mit einer Antwort und einer ohne sie, erkennt es bei ${ranked} der Paare, welche welche ist. Richten Sie sich nach den Wahrscheinlichkeiten.`,
    }),
    gain: (values) => ({
      sentence: `Gemeinsam wurde es besser: ${values['together']} gemeinsam, ${values['alone']} ${values['who']}.`,
      detail: `Auf denselben ${values['rows']} Testzeilen. Der Unterschied beträgt ${values['difference']} Punkte (95-%-Intervall ${values['between']}).`,
    }),
    noGain: (values) => ({
      sentence: `Gemeinsam macht keinen klaren Unterschied: ${values['together']} gemeinsam, ${values['alone']} ${values['who']}.`,
      detail: `Auf ${values['rows']} Testzeilen. Der Unterschied beträgt ${values['difference']} Punkte und kann alles von ${values['between']} sein.`,
    }),
    worse: (values) => ({
      sentence: `Gemeinsam wurde es schlechter: ${values['together']} gemeinsam, ${values['alone']} ${values['who']}.`,
      detail: `Auf denselben ${values['rows']} Testzeilen. Der Unterschied beträgt ${values['difference']} Punkte (95-%-Intervall ${values['between']}). ${values['advice']}`,
    }),
    measured: ({ right, share, interval, heldOut }) => ({
      sentence: `Richtig bei ${share} der Testzeilen${heldOut}: ${right}.`,
      detail: `Auf anderen Zeilen dieser Art sind ${interval} zu erwarten (95-%-Intervall).`,
    }),
    unlearned: ({ perplexity, untrained }) => ({
      sentence: `Es lernt nichts: Die Perplexität auf Testzeilen ist ${perplexity} und war vor dem Training ${untrained}.`,
      detail: texts.de.advice,
    }),
    worsePerplexity: ({ perplexity, alone, who, advice }) => ({
      sentence: `Gemeinsam wurde es schlechter: Perplexität ${perplexity} gemeinsam, ${alone} ${who}.`,
      detail: `Weniger ist besser. ${advice}`,
    }),
    perplexity: ({ perplexity, alone, who, heldOut }) => ({
      sentence:
        alone === undefined
          ? `Es erreicht eine Perplexität von ${perplexity} auf Testzeilen${heldOut}.`
          : `Die Perplexität auf Testzeilen ist ${perplexity} gemeinsam und ${alone} ${who}.`,
      detail:
        'Weniger ist besser: Sie sagt, zwischen wie vielen Wörtern oder Wortteilen es im Mittel schwankt. Ein Intervall wird dafür nicht berechnet.',
    }),
  },
};

function comparisonValues({ measure, together, alone, difference }: Comparison, language: ResultLanguage): Values {
  const { percent, count, points, pointsBetween } = resultNumbers(language);
  return {
    together: sayScore(measure ?? 'accuracy', together.share, language),
    alone: percent(alone.share),
    rows: count(alone.examples),
    difference: points(difference.difference),
    between: pointsBetween(difference),
  };
}

/** From this share on, what was not read may well be why a model is poor. */
const muchUnread = 0.05;

/** Null where nothing was found yet. @param whose Training alone, where the finding has one beside the shared model. */
export function sayFinding(...given: Parameters<typeof findingLines>): Said | null {
  const [sentence, ...rest] = findingLines(...given);
  return sentence === undefined ? null : { sentence, detail: rest.join(' ') };
}

/** The same, a line for each subject; the first is the headline. */
export function findingLines(
  finding: Finding,
  language: ResultLanguage,
  whose: Whose = 'each',
  rows: Rows = 'heldOut',
): readonly string[] {
  const said = sayWithoutReason(finding, language, whose, rows);
  if (said === null) return [];
  const { count, percent } = resultNumbers(language);
  const words = verdictWords[language];
  const { baseline, folds, unread, movedToFind } = finding;
  const isVain = finding.kind === 'guessing' || finding.kind === 'unlearned';
  const isBeaten = baseline !== undefined && verdictOnBaseline(baseline.paired, baseline.examples) === 'worse';
  const missesMost = finding.cases !== undefined && 2 * finding.cases.found < finding.cases.cases;
  const isSuspect = unread !== undefined && unread >= muchUnread && (isVain || isBeaten || missesMost);
  // Less than is written would be said as none.
  const share = percent(Math.max(0.001, unread ?? 0));
  const [sentence = '', ...details] = sayAnswers(finding, said, language, rows);
  const { advice, besideNoise } = texts[language];
  const noise = isVain && finding.isNoisy === true ? `${besideNoise.advice} ` : '';
  return [
    sentence,
    ...(isSuspect ? [words.suspect(share)] : []),
    // With such a suspect, more rows are not the advice.
    ...details
      .map((detail, index) => `${index === 0 ? noise : ''}${isSuspect ? detail.replace(advice, '') : detail}`.trim())
      .filter((detail) => detail !== ''),
    ...(baseline === undefined ? [] : [sayBaseline(baseline.paired, baseline.examples, language)]),
    ...(folds === undefined ? [] : [words.folds(count(folds))]),
    ...(movedToFind === undefined ? [] : [words.moved(count(movedToFind))]),
    ...(unread === undefined || isSuspect ? [] : [words.unread(share)]),
  ];
}

/** Cases found and false alarms, or the one label that all rows got, stand for how many rows were right; answers for a perplexity. */
function sayAnswers(finding: Finding, said: Said, language: ResultLanguage, rows: Rows): readonly string[] {
  const words = verdictWords[language];
  const { kind, cases, written, labelled } = finding;
  if (labelled !== undefined) {
    const { sentence, detail } = sayLabelled(labelled, kind === 'few' || kind === 'guessing' ? kind : null, language);
    const more = kind === 'guessing' ? ` ${texts[language].advice}` : rows === 'chosen' ? texts[language].chosen : '';
    const joined = 'difference' in finding ? [`${said.sentence} ${said.detail}`] : [];
    return [sentence, `${detail}${more}`, ...joined, ...sayWeakLabels(labelled, language)];
  }
  if (written !== undefined) {
    const [overlap = '', ...more] = writtenLines(written.metrics, written.alone, language);
    if (isNoSuccess(finding)) return [`${said.sentence} ${overlap}`, said.detail, ...more];
    return [overlap, ...more, `${said.sentence} ${said.detail}`];
  }
  const found = cases === undefined ? null : sayFound(cases, language);
  if (finding.kind === 'guessing') {
    const { only, measured, ranked } = finding;
    const { testRows } = resultNumbers(language);
    const reason = ranked === null ? texts[language].advice : said.detail;
    if (only !== undefined)
      return [`${words.only(only, testRows(measured.examples))}.${found === null ? '' : ` ${found}`}`, reason];
    if (found !== null) return [found, `${words.chance} ${reason}`];
  }
  if (cases === undefined || found === null) return [said.sentence, said.detail];
  const isFew = finding.kind === 'few';
  const sure = [
    ...(isFew ? [words.fewCases] : []),
    ...sayExpected(cases, language),
    ...(rows === 'chosen' ? [texts[language].chosen.trim()] : []),
  ].join(' ');
  return [found, sure, ...('difference' in finding ? [`${said.sentence} ${said.detail}`] : [])];
}

function sayWithoutReason(finding: Finding, language: ResultLanguage, whose: Whose, rows: Rows): Said | null {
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
      if (finding.kind === 'few') return words.few(values);
      if (finding.kind === 'measured') return onRows(rows, words, (heldOut) => words.measured({ ...values, heldOut }));
      const commonest = percent(finding.commonest);
      if (finding.ranked !== null) return words.ranked({ ...values, commonest, ranked: percent(finding.ranked) });
      return words[hasLearnedNothing(finding) ? 'guessing' : 'unclear']({ ...values, commonest });
    }
    case 'gain':
    case 'noGain':
    case 'worse':
      return words[finding.kind]({ ...aloneWords(finding, words, whose), ...comparisonValues(finding, language) });
    case 'perplexity':
    case 'worsePerplexity':
    case 'unlearned':
      return sayWritten(finding, language, aloneWords(finding, words, whose), rows);
  }
}

function aloneWords(finding: Finding, { alone, besideNoise }: Words, whose: Whose): Values {
  const { who, advice } = alone[whose];
  if (!('isNoisy' in finding)) return { who, advice };
  return { who: `${who}${besideNoise.who}`, advice: besideNoise.advice };
}

function onRows(rows: Rows, words: Words, say: (heldOut: string) => Said): Said {
  if (rows === 'heldOut') return say(words.heldOut);
  const said = say('');
  return { ...said, detail: `${said.detail}${words.chosen}` };
}

/** Of a model that writes. */
function sayWritten(
  finding: Extract<Finding, { readonly perplexity: number }>,
  language: ResultLanguage,
  beside: Values,
  rows: Rows,
): Said {
  const { perplexity, testRows } = resultNumbers(language);
  const words = texts[language];
  const { examples } = finding;
  const few = areTooFewToTell(examples) ? words.fewWritten({ rows: testRows(examples) }) : '';
  const reached = perplexity(finding.perplexity);
  if (finding.kind === 'unlearned') {
    const said = words.unlearned({ perplexity: reached, untrained: perplexity(finding.untrained) });
    return { ...said, detail: `${few}${said.detail}` };
  }
  const { kind, alone, before } = finding;
  const values: Values = {
    ...beside,
    perplexity: reached,
    ...(alone === null ? {} : { alone: perplexity(alone) }),
  };
  const said = onRows(rows, words, (heldOut) => words[kind]({ ...values, heldOut }));
  if (before === null) return { ...said, detail: `${few}${said.detail}` };
  // Where there are many rows, only some are tried on the untrained model too.
  const trained = before.trained === finding.perplexity ? {} : { trained: perplexity(before.trained) };
  const improved = words.before({ ...trained, untrained: perplexity(before.untrained) });
  return { ...said, detail: `${few}${improved}${said.detail}` };
}

/** What to change where a model learned nothing. */
export function learningAdvice(language: ResultLanguage, { unread = 0 }: Pick<Finding, 'unread'> = {}): string {
  if (unread < muchUnread) return texts[language].advice;
  return verdictWords[language].suspect(resultNumbers(language).percent(unread));
}
