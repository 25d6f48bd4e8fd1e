// The server of a split model learns every response of a conversation, without receiving the other turns' tokens.

import { expect, it } from 'vitest';
import { cutTextSchema } from '../../../src-enclave/common/wire/split-messages.ts';
import { textsBehindCut, withoutWords } from '../../../src-enclave/ml/training/activations/cut-parts.ts';

const target = {
  kind: 'completion',
  start: 6,
  learned: [
    [2, 4],
    [6, 7],
  ],
} as const;
const sent = withoutWords({ ids: [10, 11, 12, 13, 14, 15, 16, 17], typeIds: [], target });

it('sends only the responses, and restores them in their places', () => {
  expect(sent).toEqual({ tokens: 8, label: -1, answer: [12, 13, 16], spans: target.learned });
  expect(textsBehindCut([cutTextSchema.parse(sent)])).toEqual([
    { ids: [0, 0, 12, 13, 0, 0, 16, 0], typeIds: [], target },
  ]);
});

it.each([
  ['overlap', '[[2, 4], [3, 4]]'],
  ['leave the text', '[[6, 9]]'],
  ['do not match the tokens', '[[2, 4]]'],
  ['begin at the first token', '[[0, 3]]'],
])('refuses ranges that %s', (_, spans) => {
  expect(cutTextSchema.safeParse({ ...sent, spans: JSON.parse(spans) }).success).toBe(false);
});
