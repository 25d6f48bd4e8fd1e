// How a new classifier turns an encoder's hidden states into one vector, as runs and study terms record it.

import { z } from 'zod';

/** `first` is the hidden state of the first token ([CLS]), without BERT's pooler. `mean` is the mean over all real tokens. */
export const sentencePoolingSchema = z.enum(['first', 'mean']);
export type SentencePooling = z.infer<typeof sentencePoolingSchema>;
