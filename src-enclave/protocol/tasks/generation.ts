// A question, and the completion that a decoder learns to write.

import type { TaskSpec } from './spec.ts';

export const generation: TaskSpec = {
  input: 'question',
  target: {
    kind: 'text',
    read: (cell) => cell,
    labelsIn: () => [],
    renamed: (outcome) => outcome,
    numbered: (answer) => ({ label: null, answer }),
  },
  columns: ['text', 'answer'],
  window: null,
  // Long completions teach with every token.
  defaults: { batch: 8, learningRate: 1e-3, enoughSteps: 60, mostEpochs: 8 },
  // No model that writes comes with the program for a trial; the rest needs labels.
  lacks: ['trial', 'labelling', 'head-first', 'folds', 'restarts', 'label-counts', 'published-classifier'],
  summary: 'the answer to a question, in words',
  words: {
    en: {
      name: 'answering questions',
      choice: 'An answer in words',
      learned: () => 'To answer questions in words.',
      use: 'Research on answering questions like those of the data.',
    },
    de: {
      name: 'Beantworten von Fragen',
      choice: 'Eine Antwort in Worten',
      learned: () => 'Fragen in Worten zu beantworten.',
      use: 'Forschung zum Beantworten von Fragen wie denen der Daten.',
    },
  },
};
