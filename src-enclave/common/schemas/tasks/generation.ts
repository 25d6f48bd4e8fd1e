// The text generation task: a decoder learns to write the completion of a prompt.

import type { TaskSpec } from './spec.ts';

export const generation: TaskSpec = {
  input: 'question',
  target: {
    kind: 'text',
    minLabels: 0,
    takesSeveralColumns: false,
    read: (cell) => cell,
    labelsIn: () => [],
    renamed: (outcome) => outcome,
    numbered: (answer) => ({ label: null, answer }),
  },
  columns: ['text', 'answer'],
  window: null,
  reading: { truncation: 'middle' },
  needs: 'decoder',
  exportsAs: 'generator',
  // Every token of a long completion provides a training signal, so small batches and few steps are enough.
  defaults: {
    batch: 8,
    learningRate: 1e-3,
    enoughSteps: 60,
    maxEpochs: 8,
    targetsIfCheap: 'all',
    shrinksBatchesFirst: true,
  },
  // These features need labels.
  lacks: ['labelling', 'head-first', 'folds', 'restarts', 'label-counts', 'published-classifier'],
  summary: 'text generation: free text for a prompt (a reply to a question)',
  words: {
    en: {
      name: 'text generation',
      choice: 'Text generation',
      example: 'Writes free text for a prompt. Example: a reply to a patient’s question.',
      learned: () => 'The model learned to answer questions in free text.',
      use: 'Research on answering questions similar to the training data.',
    },
    de: {
      name: 'Textgenerierung',
      choice: 'Textgenerierung',
      example: 'Schreibt freien Text zu einer Eingabe. Beispiel: die Antwort auf eine Patientenfrage.',
      learned: () => 'Das Modell hat gelernt, Fragen in Freitext zu beantworten.',
      use: 'Forschung zur Beantwortung von Fragen, die den Trainingsdaten ähneln.',
    },
  },
};
