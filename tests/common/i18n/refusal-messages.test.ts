import { expect, it } from 'vitest';
import { refusalCodeSchema } from '../../../src-enclave/common/wire/federation-messages.ts';
import { sayRefusal } from '../../../src-enclave/common/i18n/refusal-messages.ts';
import { refusalReason } from '../../../src-enclave/common/i18n/server-messages.ts';

it('says why something was refused in the language of the window, whatever the server wrote', () => {
  for (const code of refusalCodeSchema.options) {
    const refusal = { code, round: 2, reason: refusalReason(code, 2) };
    expect(sayRefusal(refusal, 'en')).toBe(refusal.reason);
    expect(sayRefusal(refusal, 'de')).not.toBe(refusal.reason);
  }
});

it('repeats a newer server where its code is unknown', () => {
  expect(sayRefusal({ code: 'constructor', round: 2, reason: 'Too warm.' }, 'de')).toBe('Too warm.');
});
