// The multi-label classification task: a text has any number of labels, including none, such as diagnosis codes or findings. A row's stored
// outcome is the sorted JSON array of its labels.

import { classification } from '../single-label.ts';
import type { TaskSpec } from '../spec.ts';
import { jsonList, labelsInCell } from './label-lists.ts';

/** Serialises a set of labels. They are sorted by code unit, so the result is the same on every machine. */
export const outcomeOf = (labels: Iterable<string>): string =>
  JSON.stringify([...new Set(labels)].toSorted((a, b) => (a < b ? -1 : 1)));

/** The cell of a row whose labels are unknown. An empty cell means that no label applies. No source contains this character. */
export const unknownLabels = '\0';

const labelsIn = (outcome: string): readonly string[] => jsonList(outcome) ?? [];

export const multiLabel: TaskSpec = {
  ...classification,
  target: {
    kind: 'labels',
    minLabels: 1,
    takesSeveralColumns: true,
    read: (cell) => (cell === unknownLabels ? '' : outcomeOf(labelsInCell(cell, false))),
    labelsIn,
    renamed: (outcome, rename) => (outcome === '' ? '' : outcomeOf(labelsIn(outcome).map(rename))),
    numbered: (outcome, numberOf) => ({
      label: null,
      answer: null,
      annotations: labelsIn(outcome).map((label) => ({ label: numberOf(label) })),
    }),
  },
  // The task does not support these features, because they all assume exactly one label per row.
  lacks: ['restarts', 'label-counts', 'published-classifier', 'mistakes'],
  summary: 'multi-label classification: any number of labels (ICD codes)',
  words: {
    en: {
      ...classification.words.en,
      name: 'multi-label classification',
      choice: 'Multi-label classification',
      example: 'Any number of labels for each text. Example: the ICD codes of a letter.',
      learned: (labels) => `The model learned to assign any number of these labels to a text: ${labels}.`,
    },
    de: {
      ...classification.words.de,
      name: 'Multi-Label-Klassifikation',
      choice: 'Multi-Label-Klassifikation',
      example: 'Beliebig viele Labels je Text. Beispiel: die ICD-Codes eines Arztbriefs.',
      learned: (labels) => `Das Modell hat gelernt, einem Text beliebig viele dieser Labels zuzuordnen: ${labels}.`,
    },
  },
};
