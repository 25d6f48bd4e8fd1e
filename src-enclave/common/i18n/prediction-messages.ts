// Summarises the predictions for a file of new texts, in sentences that the terminal and the app share.

import type { Catalogue } from './en/index.ts';
import { formatIn } from './number-format.ts';
import { unsureBelow, type PredictionSummary } from '../schemas/results/predictions.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { renderMessage, sentence, type Sentence } from './sentence.ts';

type Name = keyof Catalogue['predicted'];
type PredictionText = {
  readonly done: string;
  /** The reasons why predictions are missing or unreliable. */
  readonly cautions: readonly string[];
  readonly remarks: readonly string[];
};

export function sayPredicted(summary: PredictionSummary, language: ResultLanguage): PredictionText {
  const {
    labels,
    shift,
    isMasked,
    notes: _,
    toReview,
    unlikeTraining = 0,
    otherLanguage = 0,
    unredactable = 0,
    languages = [],
    cutOff = 0,
    looping = 0,
    redrafted = 0,
    unsupported = 0,
    ...counts
  } = summary;
  const { rows, withoutText, tooLong, truncated, unsure, unknownLabels } = counts;
  const { number, percent } = formatIn(language);
  const known = labels.reduce((sum, { truly }) => sum + truly, 0);
  const given = labels.reduce((sum, { predicted }) => sum + predicted, 0);
  const answered = rows - withoutText - tooLong;
  const values: Readonly<Record<string, string | number>> = {
    ...counts,
    unlikeTraining: unlikeTraining - otherLanguage,
    otherLanguage,
    unredactable,
    languages: languages.join(', '),
    cutOff,
    looping,
    redrafted,
    unsupported,
    known,
    given,
    answered,
    right: labels.reduce((sum, { right }) => sum + right, 0),
    sure: percent(unsureBelow, 0),
    ...(shift && { tokens: shift.tokens, trainedTokens: shift.trainedTokens, similarity: number(shift.similarity, 2) }),
  };
  const say = (name: Name): string =>
    renderMessage({ code: `predicted.${name}`, args: values } satisfies Sentence, language);
  const when = (isSo: boolean | undefined, name: Name): string[] => (isSo === true ? [say(name)] : []);
  return {
    done: say('done'),
    cautions: [
      ...when(otherLanguage > 0, 'otherLanguage'),
      ...when(unredactable > 0, 'unredactable'),
      ...when(shift?.hasOtherWords, 'otherWords'),
      ...when(shift?.hasOtherLength, 'otherLength'),
      ...when(tooLong > 0, 'tooLong'),
      ...when(truncated > 0, 'truncated'),
      ...when(cutOff > 0, 'cutOff'),
      ...when(looping > 0, 'looping'),
      ...when(redrafted > 0, 'redrafted'),
      ...when(unsupported > 0, 'unsupported'),
      ...when(withoutText > 0, 'withoutText'),
    ],
    remarks: [
      ...when(known > 0, given === answered && known <= answered ? 'right' : 'found'),
      ...when(unknownLabels > 0, 'unknownLabels'),
      ...when(unlikeTraining > otherLanguage, 'unlikeTraining'),
      ...when(unsure > 0, 'unsure'),
      ...(toReview === undefined ? [] : [renderMessage(sentence('forms.toReview', { count: toReview }), language)]),
      ...when(isMasked, 'masked'),
      ...when(unlikeTraining === 0 && shift !== null && !shift.hasOtherWords && !shift.hasOtherLength, 'alike'),
    ],
  };
}
