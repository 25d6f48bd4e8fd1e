// A failure carries its message as a sentence, so that the app can show it in the user's language.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { asFailure, failureFromRecord, recordOfFailure } from '../../../src-enclave/common/base/failure.ts';
import { failures as german } from '../../../src-enclave/common/i18n/de/failures.ts';
import {
  englishOr,
  failureFor,
  notesPhrase,
  phrase,
  quantity,
  translatedFailure,
} from '../../../src-enclave/common/i18n/failure-messages.ts';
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
      problem: phrase('fileEmpty', { name }),
    });
    expect(inGerman(failure, ['/home/me/My Files'])).toContain('{{name}} $&.csv ist leer.');
    expect(JSON.stringify(sanitiseFailure(failure))).not.toContain('home');
  });

  it('loses its sentence with its message if that would show a folder of the main process', () => {
    const record = describeFailure(failureFor('data-empty', 'fileEmpty', { name: '/home/me/a.csv' }), []);
    expect(JSON.stringify(record)).not.toContain('home');
    expect(translatedFailure(record, 'de')).toBe('Die Aktion ist fehlgeschlagen. Versuchen Sie es erneut.');
  });

  it('keeps text for the terminal out of its sentence', () => {
    const why = notesPhrase([noteOf('row-errors', { count: 2 }, 'Add --skip.'), noteOf('formula-cells', { count: 3 })]);
    const failure = failureFor('data-empty', 'both', { first: why, second: englishOr('Use --map.') });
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
])('a stored record with %s opens, and has no translation', (_, sentence) => {
  const record = stored({ code: 'data-empty', detail: 'It is empty.', sentence });
  expect(record.detail).toBe('It is empty.');
  expect(translatedFailure(record, 'de')).toBeNull();
});

it('has no German message that names a flag or a command', () => {
  expect(Object.values(german).filter((text) => /--[a-z]|\bcloister [a-z]/.test(text))).toEqual([]);
});

it('builds every failure of the readers, rows, imports and forms from the catalogue', () => {
  const files = globSync(join(import.meta.dirname, '../../../src-enclave/data/{readers,rows,import,forms}/**/*.ts'));
  const takesEnglish = /\b(?:new Failure|orFail|fieldFailure)\(|\bsuper\('[\w-]+',\s*['`]/;
  expect(files.length).toBeGreaterThan(50);
  expect(files.filter((file) => takesEnglish.test(readFileSync(file, 'utf8')))).toEqual([]);
});
