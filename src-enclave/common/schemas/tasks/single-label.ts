// The single-label tasks, which assign one class to a text, to a pair of texts, or to a question with its context.

import type { TaskSpec } from './spec.ts';
import { classInCell } from './multi-label/label-lists.ts';

const use = {
  en: 'Research on classifying texts similar to the training data.',
  de: 'Forschung zur Klassifikation von Texten, die den Trainingsdaten ähneln.',
};

export const classification: TaskSpec = {
  input: 'text',
  target: {
    kind: 'class',
    minLabels: 2,
    takesSeveralColumns: false,
    read: classInCell,
    labelsIn: (outcome) => (outcome === '' ? [] : [outcome]),
    renamed: (outcome, rename) => rename(outcome),
    numbered: (outcome, numberOf) => ({ label: numberOf(outcome), answer: null }),
  },
  columns: ['text', 'label'],
  window: 128,
  exportsAs: 'classifier',
  defaults: { batch: 16, learningRate: 2e-3, enoughSteps: 400, maxEpochs: 16 },
  lacks: [],
  summary: 'classification: one label for each text (thrombosis: yes or no)',
  words: {
    en: {
      name: 'text classification',
      choice: 'Classification',
      example: 'One label for each text. Example: does this letter report a thrombosis?',
      learned: (labels) => `The model learned to classify a text as ${labels}.`,
      use: use.en,
    },
    de: {
      name: 'Textklassifikation',
      choice: 'Klassifikation',
      example: 'Ein Label je Text. Beispiel: Berichtet dieser Arztbrief eine Thrombose?',
      learned: (labels) => `Das Modell hat gelernt, einen Text als ${labels} zu klassifizieren.`,
      use: use.de,
    },
  },
};

const ofTwo = {
  en: { learned: (labels: string) => `The model learned to classify a pair of texts as ${labels}.`, use: use.en },
  de: {
    learned: (labels: string) => `Das Modell hat gelernt, ein Textpaar als ${labels} zu klassifizieren.`,
    use: use.de,
  },
};

export const pair: TaskSpec = {
  ...classification,
  input: 'pair',
  columns: ['text', 'pair', 'label'],
  summary: 'text pairs: one label for two texts (same question or not)',
  words: {
    en: {
      ...ofTwo.en,
      name: 'classification of text pairs',
      choice: 'Text pairs',
      example: 'One label for two texts. Example: do these two questions ask the same thing?',
    },
    de: {
      ...ofTwo.de,
      name: 'Klassifikation von Textpaaren',
      choice: 'Textpaare',
      example: 'Ein Label für zwei Texte. Beispiel: Meinen diese beiden Fragen dasselbe?',
    },
  },
};

export const context: TaskSpec = {
  ...pair,
  input: 'context',
  window: 256,
  summary: 'question answering: a fixed choice about a text (yes, no or maybe)',
  words: {
    en: {
      ...ofTwo.en,
      name: 'question answering',
      choice: 'Question answering',
      example: 'One of a few fixed answers about a text. Example: did the drug help (yes, no, maybe)?',
    },
    de: {
      ...ofTwo.de,
      name: 'Fragebeantwortung',
      choice: 'Fragebeantwortung',
      example: 'Eine von wenigen festen Antworten zu einem Text. Beispiel: Half das Mittel (ja, nein, vielleicht)?',
    },
  },
};
