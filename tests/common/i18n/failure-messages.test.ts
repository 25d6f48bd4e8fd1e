// A failure carries its message as a sentence, so that the app can show it in the user's language.

import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { asFailure, failureFromRecord, recordOfFailure } from '../../../src-enclave/common/base/failure.ts';
import {
  englishOr,
  failureFor,
  notesPhrase,
  quantity,
  terminalOr,
  translatedFailure,
} from '../../../src-enclave/common/i18n/failure-messages.ts';
import { sentence } from '../../../src-enclave/common/i18n/message.ts';
import { noteOf } from '../../../src-enclave/common/i18n/note-messages.ts';
import { expectCombination, whyRefused } from '../../../src-enclave/common/options/combinations/refusals.ts';
import { failureSchema } from '../../../src-enclave/common/schemas/results/run-record.ts';
import { sanitiseFailure } from '../../../src-enclave/programs/support/sanitise-errors.ts';
import { describeFailure } from '../../../src-main/services/described-failures.ts';

const stored = (record: unknown) => failureSchema.parse(JSON.parse(JSON.stringify(record)));
const inGerman = (error: unknown, paths: readonly string[] = []) =>
  translatedFailure(stored(sanitiseFailure(error, paths)), 'de');

describe('a failure from the catalogue', () => {
  it('writes its numbers in each language', () => {
    const failure = failureFor('data-invalid', 'lineTooLong', {
      line: 1234,
      size: quantity('1.5 GB'),
      limit: quantity('16 MB'),
    });
    expect(failure.message).toBe('Line 1,234 is too long (1.5 GB; the limit is 16 MB), so reading was stopped.');
    expect(inGerman(failure)).toBe(
      'Zeile 1.234 ist zu lang (1,5 GB; erlaubt sind 16 MB), daher wurde das Lesen abgebrochen.',
    );
  });

  it('keeps its arguments literal, and loses their folders when it leaves the isolated process', () => {
    const name = '/home/me/My Files/{{name}} $&.csv';
    const failure = failureFor('data-invalid', 'aboutFile', {
      name: '/home/me/a.csv',
      problem: sentence('failures.fileEmpty', { name }),
    });
    expect(inGerman(failure, ['/home/me/My Files'])).toContain('{{name}} $&.csv ist leer.');
    expect(JSON.stringify(sanitiseFailure(failure))).not.toContain('home');
  });

  it('keeps its message but not its folders when it leaves the main process', () => {
    const failure = failureFor('data-empty', 'fileEmpty', { name: '/home/me/Jane Doe/a b.csv' });
    const record = describeFailure(failure, ['/home/me']);
    expect(JSON.stringify(record)).not.toMatch(/home|Doe/);
    expect(record.detail).toMatch(/^a b\.csv is empty\./);
    expect(translatedFailure(record, 'de')).toMatch(/^a b\.csv ist leer\./);
  });

  it('names a flag in the terminal, and the field in the app', () => {
    const failure = failureFor('option-invalid', 'limitTooHigh', { limit: 512 });
    expect(failure.message).toMatch(/Set it with --max-tokens\.$/);
    expect(sanitiseFailure(failure).detail).toMatch(/Set it with “Maximum text length \(tokens\)”\.$/);
    expect(inGerman(failure)).toMatch(/Verringern Sie „Maximale Textlänge \(Token\)“\.$/);
  });

  it('has a wording of its own for the terminal where the app has no such field', () => {
    const failure = failureFor('data-invalid', 'rowMemory', { rows: 9, memory: '1 GB', limit: 5 });
    expect(failure.message).toMatch(/Use fewer rows, for example with --most-rows\.$/);
    expect(describeFailure(failure, []).detail).toMatch(/Use fewer rows\.$/);
  });

  it('shows text that exists only in English on English screens', () => {
    const failure = failureFor('data-empty', 'both', {
      first: englishOr('Odd cell.', sentence('failures.stopped')),
      second: '',
    });
    expect(sanitiseFailure(failure).detail).toContain('Odd cell.');
    expect(inGerman(failure)).toContain('Auf Anforderung beendet.');
  });

  it('keeps text for the terminal out of its sentence', () => {
    const why = notesPhrase([noteOf('row-errors', { count: 2 }, 'Add --skip.'), noteOf('formula-cells', { count: 3 })]);
    const failure = failureFor('data-empty', 'both', { first: why, second: terminalOr('Use --map.') });
    expect(failure.message).toMatch(/Add --skip\..*Use --map\.$/);
    expect(JSON.stringify(failure.sentence)).not.toContain('--');
    expect(inGerman(failure)).toMatch(/2 Zeilen.*3 /);
  });

  it('passes between processes, but does not show its sentence when it is printed', () => {
    const failure = failureFromRecord(
      stored(recordOfFailure(failureFor('data-empty', 'fileEmpty', { name: 'a.csv' }))),
    );
    expect(failure).toMatchObject({
      code: 'data-empty',
      sentence: { code: 'failures.fileEmpty', args: { name: 'a.csv' } },
    });
    expect(inspect(failure) + JSON.stringify(failure)).not.toContain('fileEmpty');
  });
});

it.each(['ENOSPC', 'EACCES', 'EBUSY'])('translates the system error %s', (code) => {
  expect(inGerman(asFailure(Object.assign(new Error('failed'), { code }), 'writing'))).toMatch(/ Sie /);
});

it('translates the reason for a refused combination', async () => {
  const choices = { command: 'train', task: 'chat', folds: 5 } as const;
  const expected = `Diese Einstellungen lassen sich nicht kombinieren. ${whyRefused(choices, 'de')}`;
  const refused = Promise.resolve(choices).then(expectCombination).catch(inGerman);
  await expect(refused).resolves.toBe(expected);
});

const nested = (depth: number): unknown =>
  depth === 0 ? 'a' : { code: 'failures.fileEmpty', args: { name: nested(depth - 1) } };

it.each([
  ['no sentence', undefined],
  ['an unknown key', { code: 'failures.fromTheFuture' }],
  ['an unknown key in an argument', { code: 'failures.fileEmpty', args: { name: [{ code: 'constructor' }] } }],
  ['a sentence of another shape', 'fileEmpty'],
  ['an argument of another shape', { code: 'failures.fileEmpty', args: { name: { text: 'a' } } }],
  ['an oversized sentence', { code: 'failures.fileEmpty', args: { name: 'a'.repeat(20_000) } }],
  ['a sentence that is nested too deeply', nested(100)],
])('a stored record with %s opens, and has no translation', (_, said) => {
  const record = stored({ code: 'data-empty', detail: 'It is empty.', sentence: said });
  expect(record.detail).toBe('It is empty.');
  expect(translatedFailure(record, 'de')).toBeNull();
});

it('gives the remedy to a failure that an earlier release stored without it', () => {
  const said = { code: 'failures.limitTooHigh', args: { limit: 512 } };
  const record = stored({ code: 'option-invalid', detail: 'This model can read at most 512 tokens.', sentence: said });
  expect(translatedFailure(record, 'en')).toContain('“Maximum text length (tokens)”');
});
