// Continued pre-training: plain text without labels, of which a decoder learns every token.

import { generation } from './generation.ts';
import type { TaskSpec } from './spec.ts';

export const pretraining: TaskSpec = {
  ...generation,
  input: 'text',
  // The text is its own target: no row lacks one.
  target: { ...generation.target, read: () => '-', numbered: () => ({ label: null, answer: null }) },
  columns: ['text'],
  usualColumns: { text: 'text' },
  window: 1024,
  defaults: { ...generation.defaults, mostEpochs: 3 },
  // A split model's server would be sent every token.
  lacks: [...generation.lacks, 'split', 'system-prompt'],
  summary: 'the language of the texts themselves, without labels',
  words: {
    en: {
      name: 'continued pre-training',
      choice: 'The language of the texts themselves',
      learned: () => 'To continue texts like those of the data.',
      use: 'Research on the language of texts like those of the data.',
    },
    de: {
      name: 'Weiteres Vortraining',
      choice: 'Die Sprache der Texte selbst',
      learned: () => 'Texte wie die der Daten fortzusetzen.',
      use: 'Forschung zur Sprache von Texten wie denen der Daten.',
    },
  },
};
