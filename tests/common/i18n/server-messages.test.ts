import { expect, it } from 'vitest';
import { renderMessage, sentence, sentences } from '../../../src-enclave/common/i18n/sentence.ts';
import { ownLatenessSentence } from '../../../src-enclave/common/schemas/study/lateness.ts';
import { shortageSentences } from '../../../src-enclave/common/schemas/study/shortage.ts';
import { render } from '../../../src-enclave/common/i18n/render.ts';
import { catalogues } from '../../../src-enclave/common/i18n/server-catalogues.ts';

it.each([
  sentences(...shortageSentences({ minimum: 3, available: 1, left: ['ash'], away: ['birch'] })),
  ownLatenessSentence({ missed: 2, state: 'slow', tookMs: 90_000, limitMs: 60_000 }),
  sentence('members.waiting', { hospitals: ['ash', 'birch'] }),
  sentence('counts.waits.results', { names: ['ash'] }),
])('the server’s part of the catalogue renders message %# like the full catalogue', (said) => {
  expect(render(said, { catalogue: catalogues.en, language: 'en' })).toBe(renderMessage(said));
});
