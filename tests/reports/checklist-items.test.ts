import { expect, it } from 'vitest';
import { paper } from '../../src-enclave/common/i18n/en/paper.ts';
import { llmItems } from '../../src-enclave/reports/journal/items.ts';

it('has a text for exactly those items of TRIPOD-LLM that it does not share with TRIPOD+AI', () => {
  const own = Object.entries(llmItems).flatMap(([id, item]) => ('sameAs' in item ? [] : id));
  expect(Object.keys(paper.llmItems)).toEqual(own);
});
