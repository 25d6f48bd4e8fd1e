// What stands in the table of predictions: its heads, and a line for each row of the file, also for one that has no answer.

import type { PredictedColumns } from '../../protocol/results/predictions.ts';
import type { ResultLanguage } from '../../protocol/words/result-numbers.ts';
import type { NewRow } from './new-rows.ts';
import type { Prediction } from './predict-texts.ts';
import type { Cell } from './table-formats.ts';

const words = {
  en: {
    row: 'row',
    id: 'id',
    label: 'label',
    answer: 'answer',
    passage: 'passage',
    truth: 'true label',
    note: 'note',
    empty: 'not answered: no text',
    'too-long': 'not answered: longer than the model can read',
    truncated: 'only the beginning was read',
  },
  de: {
    row: 'Zeile',
    id: 'Kennung',
    label: 'Antwort',
    answer: 'Antwort',
    passage: 'Textstelle',
    truth: 'wahre Antwort',
    note: 'Hinweis',
    empty: 'nicht beantwortet: kein Text',
    'too-long': 'nicht beantwortet: länger, als das Modell lesen kann',
    truncated: 'nur der Anfang wurde gelesen',
  },
} as const;

type Column = readonly [head: string, cell: (row: NewRow, prediction: Prediction) => Cell];

/** @param labels None for a model that writes. */
export function tableColumns(
  labels: readonly string[],
  { id, label }: PredictedColumns,
  language: ResultLanguage,
): readonly Column[] {
  const say = words[language];
  const ofLabel =
    (cell: (prediction: Extract<Prediction, { kind: 'label' }>) => Cell): Column[1] =>
    (_, prediction) =>
      prediction.kind === 'label' ? cell(prediction) : '';
  const answers: readonly Column[] =
    labels.length === 0
      ? [[say.answer, (_, prediction) => (prediction.kind === 'written' ? prediction.answer : '')]]
      : [
          [say.label, ofLabel((said) => labels[said.label] ?? '')],
          ...labels.map((name, index): Column => [
            `p(${name})`,
            ofLabel(({ probabilities }) => Number(probabilities[index]?.toFixed(6))),
          ]),
          [say.passage, ofLabel(({ passage }) => passage.text.replaceAll(/\s+/g, ' '))],
        ];
  const ids: readonly Column[] = id === null ? [] : [[say.id, (row) => row.id ?? '']];
  const truths: readonly Column[] = label === null ? [] : [[say.truth, ({ truth }) => truth ?? '']];
  return [
    [say.row, ({ row }) => row],
    ...ids,
    ...answers,
    ...truths,
    [say.note, (_, said) => ('read' in said ? (said.read.isTruncated ? say.truncated : '') : say[said.kind])],
  ];
}
