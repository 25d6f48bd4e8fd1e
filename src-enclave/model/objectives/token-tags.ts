// Token classification: softmax cross-entropy at each token that has a tag.

import { padded, type Objective, type Targeted } from './objective.ts';

/** Of a token that the loss leaves out: the model's own, and all of a word but its first. */
export const noTag = -1;

/** O, and a B and an I for each label. */
export const tagCount = (labels: number): number => 2 * labels + 1;

/** One for each token; none for another target. */
const tokenTags = ({ target }: Targeted): Int16Array => (target.kind === 'tokens' ? target.tags : new Int16Array());

export const countedTags = (text: Targeted): readonly number[] => [...tokenTags(text)].filter((tag) => tag !== noTag);

export const taggedTokens: Objective = {
  count: (text) => countedTags(text).length,
  collate: (texts, { batch, tokens }) => {
    const rows = texts.flatMap((text, row) =>
      [...tokenTags(text)].flatMap((tag, position) => (tag === noTag ? [] : [row * tokens + position])),
    );
    // As many as there can be: logits of so few classes cost less than a program for each number of them.
    const labelled = batch * tokens;
    return { labelled, inputs: { labels: padded(texts.flatMap(countedTags), labelled), rows: padded(rows, labelled) } };
  },
  numbers: (target) => [...tokenTags({ target })],
};
