import { expect, it } from 'vitest';
import { refusalCodeSchema } from '../../../src-enclave/common/wire/federation-messages.ts';
import { sayRefusal } from '../../../src-enclave/common/i18n/refusal-messages.ts';
import { renderMessage, sentence } from '../../../src-enclave/common/i18n/sentence.ts';

it('explains a refusal in the app’s language, whatever text the server sent', () => {
  for (const code of refusalCodeSchema.options) {
    const refusal = { code, round: 2, reason: renderMessage(sentence(`refusals.${code}`, { round: '2' })) };
    expect(sayRefusal(refusal, 'en')).toBe(refusal.reason);
    expect(sayRefusal(refusal, 'de')).not.toBe(refusal.reason);
  }
});

it('shows a newer server’s own text if its code is unknown', () => {
  expect(sayRefusal({ code: 'constructor', round: 2, reason: 'Too warm.' }, 'de')).toBe('Too warm.');
});
