// Every warning that a run or a hospital's study emits has a text for the screen in each language.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { refusals } from '../../../src-enclave/common/i18n/en/refusals.ts';
import { resultLanguages } from '../../../src-enclave/common/i18n/result-numbers.ts';
import { renderWarning } from '../../../src-enclave/common/i18n/warning-messages.ts';
import { swapWarning } from '../../../src-enclave/programs/hospital/swap-warning.ts';

const folder = join(import.meta.dirname, '../../../src-enclave');
const onlyForTerminal = /programs[\\/]cli|evaluation[\\/](?:evaluate|run-split)\.ts/;
/** Matches the code in `{ code: 'x', message`, in `const code = 'x'` and in `warning('x', …)`. */
const codePattern = /(?<=code: ')[\w-]+(?=',\s+message)|(?<=const code = |\bwarning\()'[\w-]+/g;

const inSource = globSync('{federation,ml,programs,workflows}/**/*.ts', { cwd: folder })
  .filter((file) => !onlyForTerminal.test(file))
  .map((file) => readFileSync(join(folder, file), 'utf8'))
  .filter((source) => /kind: '(?:warning|pad-burned)'|RunWarning|Warnings\(/.test(source))
  .flatMap((source) => source.match(codePattern) ?? [])
  .map((code) => code.replace("'", ''));
/** These codes are passed on from a server's refusal, a note on the data or an event of the coordinator. */
const passedOn = [...Object.keys(refusals), 'consent-refused', 'rows-restricted', 'contribution-stands-out'];
/** `data-note` always has a note, and `handshake-late` is a reason for being offline rather than a warning. */
const withoutGeneralText = new Set(['data-note', 'handshake-late']);
const codes = [...new Set([...inSource, ...passedOn])].filter((code) => !withoutGeneralText.has(code));

it('finds the warnings in the source', () => {
  expect(inSource).toEqual(
    expect.arrayContaining(['steps-few', 'engine-fallback', 'test-people-known', 'pad-restored']),
  );
});

describe.each(resultLanguages)('in %s', (language) => {
  it('has a text for every code', () => {
    expect(codes.filter((code) => renderWarning({ code }, language) === null)).toEqual([]);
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
