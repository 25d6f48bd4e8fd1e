// The chat task: a decoder learns every assistant turn of a conversation. A row's text is everything before the last response (see
// data/rows/conversation.ts).

import { generation } from './generation.ts';
import type { TaskSpec } from './spec.ts';

export const chat: TaskSpec = {
  ...generation,
  input: 'conversation',
  usualColumns: { text: 'conversation', answer: 'completion' },
  summary: 'chat: responses in a conversation (messages, ShareGPT, Alpaca)',
  words: {
    en: {
      name: 'chat',
      choice: 'Chat',
      example: 'Responds over several turns. Example: a dialogue about discharge instructions.',
      learned: () => 'The model learned to respond in a conversation.',
      use: 'Research on conversations similar to the training data.',
    },
    de: {
      name: 'Chat',
      choice: 'Chat',
      example: 'Antwortet im Gesprächsverlauf. Beispiel: ein Dialog über Hinweise zur Entlassung.',
      learned: () => 'Das Modell hat gelernt, in einem Gespräch zu antworten.',
      use: 'Forschung zu Gesprächen, die den Trainingsdaten ähneln.',
    },
  },
};
