// What came of a file of new texts, in the sentences that the terminal and the app share.

import { formatIn } from './number-format.ts';
import { unsureBelow, type PredictionSummary } from '../results/predictions.ts';
import type { ResultLanguage } from './result-numbers.ts';

const en = {
  done: '{answered} of {rows} rows answered.',
  right: 'Right: {right} of the {known} with a true answer.',
  found: 'Found: {right} of the {known} true labels; {given} were given in all.',
  unknownLabels: 'Rows with a true answer that the model does not know: {unknownLabels}.',
  unsure: 'Less than {sure} sure, and worth a look: {unsure}.',
  masked: 'Identifiers were masked, as in training.',
  withoutText: 'Rows without a text: {withoutText}. Their lines say so.',
  tooLong:
    'Texts refused as longer than the {mostTokens} tokens that the model can read: {tooLong}. Their lines say so.',
  truncated: 'Texts of which only the beginning was read: {truncated}. This model reads {mostTokens} tokens.',
  otherWords:
    'These texts use other words than those that the model was trained on (similarity {similarity}; texts of one kind have 0.9 to 1). Check a sample of the answers before you rely on them.',
  otherLength: 'These texts have about {tokens} tokens; those that the model was trained on had about {trainedTokens}.',
  alike: 'In words and length, the texts are like those that it was trained on.',
};

const de: typeof en = {
  done: '{answered} von {rows} Zeilen beantwortet.',
  right: 'Richtig: {right} der {known} mit wahrer Antwort.',
  found: 'Gefunden: {right} der {known} wahren Antworten; insgesamt wurden {given} gegeben.',
  unknownLabels: 'Zeilen mit einer wahren Antwort, die das Modell nicht kennt: {unknownLabels}.',
  unsure: 'Weniger als {sure} sicher und einen Blick wert: {unsure}.',
  masked: 'Identifizierende Angaben wurden maskiert, wie im Training.',
  withoutText: 'Zeilen ohne Text: {withoutText}. Die Tabelle vermerkt es.',
  tooLong:
    'Abgelehnte Texte, länger als die {mostTokens} Token, die das Modell lesen kann: {tooLong}. Die Tabelle vermerkt es.',
  truncated: 'Texte, von denen nur der Anfang gelesen wurde: {truncated}. Dieses Modell liest {mostTokens} Token.',
  otherWords:
    'Diese Texte verwenden andere Wörter als die, mit denen das Modell trainiert wurde (Ähnlichkeit {similarity}; Texte einer Art haben 0,9 bis 1). Prüfen Sie eine Stichprobe der Antworten, bevor Sie sich darauf verlassen.',
  otherLength: 'Diese Texte haben etwa {tokens} Token; die des Trainings hatten etwa {trainedTokens}.',
  alike: 'In Wörtern und Länge gleichen die Texte denen des Trainings.',
};

type Said = {
  readonly done: string;
  /** What makes answers missing or doubtful. */
  readonly cautions: readonly string[];
  readonly remarks: readonly string[];
};

export function sayPredicted(summary: PredictionSummary, language: ResultLanguage): Said {
  const { labels, shift, isMasked, notes: _, ...counts } = summary;
  const { rows, withoutText, tooLong, truncated, unsure, unknownLabels } = counts;
  const { count, number, percent } = formatIn(language);
  const known = labels.reduce((sum, { truly }) => sum + truly, 0);
  const given = labels.reduce((sum, { predicted }) => sum + predicted, 0);
  const answered = rows - withoutText - tooLong;
  const values: Readonly<Record<string, string | number>> = {
    ...counts,
    known,
    given,
    answered,
    right: labels.reduce((sum, { right }) => sum + right, 0),
    sure: percent(unsureBelow, 0),
    ...(shift && { tokens: shift.tokens, trainedTokens: shift.trainedTokens, similarity: number(shift.similarity, 2) }),
  };
  const say = (name: keyof typeof en): string =>
    (language === 'de' ? de : en)[name].replaceAll(/\{(\w+)\}/g, (_all, key: string) => {
      const value = values[key] ?? '';
      return typeof value === 'number' ? count(value) : value;
    });
  const when = (isSo: boolean | undefined, name: keyof typeof en): string[] => (isSo === true ? [say(name)] : []);
  return {
    done: say('done'),
    cautions: [
      ...when(shift?.hasOtherWords, 'otherWords'),
      ...when(shift?.hasOtherLength, 'otherLength'),
      ...when(tooLong > 0, 'tooLong'),
      ...when(truncated > 0, 'truncated'),
      ...when(withoutText > 0, 'withoutText'),
    ],
    remarks: [
      ...when(known > 0, given === answered && known <= answered ? 'right' : 'found'),
      ...when(unknownLabels > 0, 'unknownLabels'),
      ...when(unsure > 0, 'unsure'),
      ...when(isMasked, 'masked'),
      ...when(shift !== null && !shift.hasOtherWords && !shift.hasOtherLength, 'alike'),
    ],
  };
}
