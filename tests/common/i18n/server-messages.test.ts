import { expect, it } from 'vitest';
import { renderMessage, sentence, sentences } from '../../../src-enclave/common/i18n/sentence.ts';
import { renderOnServer } from '../../../src-enclave/common/i18n/server-messages.ts';
import { ownLatenessSentence } from '../../../src-enclave/common/schemas/study/lateness.ts';
import { shortageSentences } from '../../../src-enclave/common/schemas/study/shortage.ts';

it.each([
  sentences(...shortageSentences({ minimum: 3, available: 1, left: ['ash'], away: ['birch'] })),
  ownLatenessSentence({ missed: 2, state: 'slow', tookMs: 90_000, limitMs: 60_000 }),
  sentence('members.waiting', { hospitals: ['ash', 'birch'] }),
  sentence('counts.waits.results', { names: ['ash'] }),
])('the server’s part of the catalogue renders message %# like the full catalogue', (said) => {
  expect(renderOnServer(said)).toBe(renderMessage(said));
});
