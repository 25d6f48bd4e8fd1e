// A conversation, of which a decoder learns every turn of the assistant. Its text is all before the last answer (data/conversation.ts).

import { generation } from './generation.ts';
import type { TaskSpec } from './spec.ts';

export const chat: TaskSpec = {
  ...generation,
  input: 'conversation',
  usualColumns: { text: 'conversation', answer: 'completion' },
  // A split model's server is told one answer of each text.
  lacks: [...generation.lacks, 'split'],
  summary: 'chat: responses in a conversation (messages, ShareGPT, Alpaca)',
  words: {
    en: {
      name: 'chat',
      choice: 'Chat',
      example: 'Responds over several turns. Example: a dialogue about discharge instructions.',
      learned: () => 'To answer in a conversation.',
      use: 'Research on conversations like those of the data.',
    },
    de: {
      name: 'Chat',
      choice: 'Chat',
      example: 'Antwortet im Gesprächsverlauf. Beispiel: ein Dialog über Hinweise zur Entlassung.',
      learned: () => 'In einem Gespräch zu antworten.',
      use: 'Forschung zu Gesprächen wie denen der Daten.',
    },
  },
};
