// The single-label tasks, which assign one class to a text, to a pair of texts, or to a question with its context.

import { labelOf } from '../datasets/label-spelling.ts';
import type { TaskSpec } from './spec.ts';
import { jsonList } from './multi-label/label-lists.ts';

const use = {
  en: 'Research on sorting texts like those of the data.',
  de: 'Forschung zum Einordnen von Texten wie denen der Daten.',
};

export const classification: TaskSpec = {
  input: 'text',
  target: {
    kind: 'class',
    // Annotation tools export a single choice as a list with one item.
    read: (cell) => {
      const [only = '', ...more] = jsonList(cell) ?? [cell];
      return labelOf(more.length === 0 ? only : cell);
    },
    labelsIn: (outcome) => (outcome === '' ? [] : [outcome]),
    renamed: (outcome, rename) => rename(outcome),
    numbered: (outcome, numberOf) => ({ label: numberOf(outcome), answer: null }),
  },
  columns: ['text', 'label'],
  window: 128,
  defaults: { batch: 16, learningRate: 2e-3, enoughSteps: 400, mostEpochs: 16 },
  lacks: [],
  summary: 'the label of a text',
  words: {
    en: {
      name: 'text classification',
      choice: 'The group that a text belongs to',
      learned: (labels) => `To read a text and answer ${labels}.`,
      use: use.en,
    },
    de: {
      name: 'Einordnen von Texten',
      choice: 'Die Gruppe, zu der ein Text gehört',
      learned: (labels) => `Einen Text zu lesen und mit ${labels} zu antworten.`,
      use: use.de,
    },
  },
};

const ofTwo = {
  en: { learned: (labels: string) => `To read two texts and answer ${labels}.`, use: use.en },
  de: { learned: (labels: string) => `Zwei Texte zu lesen und mit ${labels} zu antworten.`, use: use.de },
};

export const pair: TaskSpec = {
  ...classification,
  input: 'pair',
  columns: ['text', 'pair', 'label'],
  summary: 'the label of two texts',
  words: {
    en: { ...ofTwo.en, name: 'classification of text pairs', choice: 'How two texts belong together' },
    de: { ...ofTwo.de, name: 'Einordnen von Textpaaren', choice: 'Wie zwei Texte zusammengehören' },
  },
};

export const context: TaskSpec = {
  ...pair,
  input: 'context',
  window: 256,
  summary: 'the answer to a question about a text, one of a few',
  words: {
    en: {
      ...ofTwo.en,
      name: 'classification of questions with context',
      choice: 'The answer to a question about a text, one of a few',
    },
    de: {
      ...ofTwo.de,
      name: 'Einordnen von Fragen mit Zusammenhang',
      choice: 'Die Antwort auf eine Frage zu einem Text, eine von wenigen',
    },
  },
};
