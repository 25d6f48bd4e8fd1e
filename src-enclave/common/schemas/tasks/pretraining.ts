// The continued pre-training task: a decoder learns every token of plain, unlabelled text.

import { generation } from './generation.ts';
import type { TaskSpec } from './spec.ts';

export const pretraining: TaskSpec = {
  ...generation,
  input: 'text',
  // The text is its own target, so a constant placeholder marks every row as having one.
  target: { ...generation.target, read: () => '-', numbered: () => ({ label: null, answer: null }) },
  columns: ['text'],
  usualColumns: { text: 'text' },
  window: 1024,
  // A long text is divided into windows, and so is never truncated.
  reading: {},
  defaults: { ...generation.defaults, maxEpochs: 3 },
  // Split training is not supported, because the server would receive every token as a target.
  lacks: [...generation.lacks, 'trial', 'split', 'system-prompt'],
  summary: 'continued pre-training: texts without labels (ward notes)',
  words: {
    en: {
      name: 'continued pre-training',
      choice: 'Continued pre-training',
      example: 'Adapts a model to texts without labels. Example: the vocabulary of your ward notes.',
      learned: () => 'The model learned to continue texts similar to the training data.',
      use: 'Research on the language of texts similar to the training data.',
    },
    de: {
      name: 'Fortgesetztes Vortraining',
      choice: 'Fortgesetztes Vortraining',
      example: 'Passt ein Modell an Texte ohne Labels an. Beispiel: das Vokabular Ihrer Stationsnotizen.',
      learned: () => 'Das Modell hat gelernt, Texte fortzusetzen, die den Trainingsdaten ähneln.',
      use: 'Forschung zur Sprache von Texten, die den Trainingsdaten ähneln.',
    },
  },
};
