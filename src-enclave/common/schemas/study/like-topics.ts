// The respects in which a study can differ from the run that it is based on (`study --like`).

import { z } from 'zod';
import { sentence, type Sentence, clauses } from '../../i18n/sentence.ts';

export const likeTopicSchema = z.enum([
  'task',
  'labels',
  'model',
  'reading',
  'adapter',
  'start',
  'frozenLayers',
  'mode',
  'rounds',
  'aggregation',
  'privacy',
  'batch',
  'passes',
  'learningRates',
  'headFirst',
  'restarts',
  'wordCounts',
  'patience',
  'weights',
  'redaction',
  'other',
]);
export type LikeTopic = z.infer<typeof likeTopicSchema>;

/** Returns a sentence that lists how a study differs from the run that it is based on, or says that it does not differ. */
export function likeSentence(differences: readonly LikeTopic[]): Sentence {
  if (differences.length === 0) return sentence('like.same');
  return sentence('like.differs', { topics: clauses(...differences.map((topic) => sentence(`like.topics.${topic}`))) });
}
