import { describe, expect, it } from 'vitest';
import { refusals } from '../../../src-enclave/common/i18n/en/refusals.ts';
import { resultLanguages } from '../../../src-enclave/common/i18n/result-numbers.ts';
import { renderWarning } from '../../../src-enclave/common/i18n/warning-messages.ts';
import { swapWarning } from '../../../src-enclave/programs/hospital/swap-warning.ts';

describe.each(resultLanguages)('in %s', (language) => {
  it('has a text for every refusal by a server', () => {
    expect(Object.keys(refusals).filter((code) => renderWarning({ code }, language) === null)).toEqual([]);
  });

  it('shows the arguments of a note', () => {
    expect(renderWarning(swapWarning(['no', 'sepsis'], [1], 'test'), language)).toMatch(/: sepsis\.$/);
  });
});

it('names the field that keeps more of each text', () => {
  const note = { code: 'text-truncated', args: { count: 1, all: 1200, maxTokens: 128 } };
  expect(renderWarning({ code: 'text-truncated', note }, 'de')).toBe(
    '1 von 1.200 Texten ist länger als 128 Token und wurde gekürzt. Erhöhen Sie „Maximale Textlänge (Token)“, um mehr von jedem Text zu behalten.',
  );
});

it('falls back to the general text if a newer release wrote the note, and has none for an unknown code', () => {
  const note = { code: 'made-up', args: {} };
  expect(renderWarning({ code: 'rounds-shortened', note }, 'en')).toMatch(/^The number of rounds was reduced/);
  expect(renderWarning({ code: 'made-up' }, 'en')).toBeNull();
});
