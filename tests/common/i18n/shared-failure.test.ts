// Code that a server runs, and code below the catalogue's layer, builds failures that the app can translate too.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { recordOfFailure } from '../../../src-enclave/common/base/failure.ts';
import { failures } from '../../../src-enclave/common/i18n/en/failures.ts';
import { sharedFailures } from '../../../src-enclave/common/i18n/en/shared-failures.ts';
import { translatedFailure, failureFor } from '../../../src-enclave/common/i18n/failure-messages.ts';
import { warningOf } from '../../../src-enclave/federation/participants/participant-notices.ts';
import { sanitiseFailure } from '../../../src-enclave/programs/support/sanitise-errors.ts';

it('names the flag in the terminal, and the field in the app', () => {
  const failure = failureFor('option-invalid', 'cutTooDeep', { limit: 5, layers: 6 });
  expect(failure.message).toMatch(/^--cut must be at most 5/);
  expect(translatedFailure(recordOfFailure(failure), 'en')).toMatch(/^“Layers computed by the hospitals” must be/);
  expect(translatedFailure(recordOfFailure(failure), 'de')).toMatch(/^„Von den Krankenhäusern berechnete Schichten“/);
});

it('translates the reason of a server’s refusal by its code', async () => {
  const refusal = { kind: 'refuse', participant: 'ash', code: 'wrong-round', reason: 'Not now.', round: 3 } as const;
  const refused = Promise.resolve().then(() => warningOf(refusal, 'ash'));
  await expect(refused).rejects.toThrow('The coordinator rejected a message from ash. Not now.');
  await expect(refused).rejects.toSatisfy((error) =>
    /^Der Koordinator .* Runde 3/.test(translatedFailure(sanitiseFailure(error), 'de') ?? ''),
  );
});

it('needs no other section to word a message for the terminal', () => {
  const texts = new Map<string, string>(Object.entries(sharedFailures));
  const needsOther = (key: string): boolean => (texts.get(`${key}_terminal`) ?? texts.get(key) ?? '').includes('$t(');
  expect([...texts.keys()].filter(needsOther)).toEqual([]);
});

it('pairs texts only with keys that the catalogue has', () => {
  const keys = globSync(join(import.meta.dirname, '../../../src-enclave/**/*.ts')).flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/\btranslatable\((?!text\b|render\b)[^;]*?,\s+'(\w+)'/g)].map(
      ([, key]) => key ?? '',
    ),
  );
  expect(keys.length).toBeGreaterThan(10);
  expect(keys.filter((key) => !Object.hasOwn(failures, key))).toEqual([]);
});
