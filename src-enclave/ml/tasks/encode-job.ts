// Tokenises examples on any thread (base/parallel).

import { expectDefined } from '../../common/base/expect.ts';
import type { Job } from '../../common/base/parallel/job.ts';
import type { Example } from '../../data/rows/task-data.ts';
import type { ModelConfig } from '../model/config.ts';
import { restoreTokenizer } from '../model/tokenizer/load.ts';
import type { TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import type { EncodeOptions, FreshText } from '../training/batching/encode.ts';
import { encodeExamples } from './index.ts';

type Encoding = {
  /** A worker receives the tokenizer in its serialised form. */
  readonly tokenizer: TextTokenizer | string;
  readonly config: ModelConfig;
  readonly options: EncodeOptions;
};

/** The time and memory for building a tokenizer grow with its vocabulary. */
const usualVocabulary = 50_000;

const tokenizerOf = ({ tokenizer }: Encoding) =>
  typeof tokenizer === 'string' ? restoreTokenizer(tokenizer) : tokenizer;

export const encodeJob: Job<Encoding, Example, FreshText> = {
  name: 'encode',
  open: (context) => {
    const [tokenizer, { config, options }] = [tokenizerOf(context), context];
    return { each: (example) => expectDefined(encodeExamples([example], tokenizer, config, options).texts[0], 'text') };
  },
  portable: (context) => ({ ...context, tokenizer: expectDefined(tokenizerOf(context).serialise, 'serialise')() }),
  startCost: (context) => {
    const { serialise, vocabSize } = tokenizerOf(context);
    // The texts of a generative extractor refer to their tokenizer, so they cannot leave the thread.
    const isBound = context.options.extractor === 'generative';
    return serialise === undefined || isBound ? Infinity : Math.max(1, vocabSize / usualVocabulary);
  },
};
