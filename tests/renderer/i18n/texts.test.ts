// Each language has the same keys, the same arguments and no empty text.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { de } from '../../../src-enclave/common/i18n/de/screens/index.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';
import { de as sharedDe } from '../../../src-enclave/common/i18n/de/index.ts';
import { en as sharedEn } from '../../../src-enclave/common/i18n/en/index.ts';

type Leaf = readonly [key: string, text: string];

function leaves(tree: object, path = ''): readonly Leaf[] {
  return Object.entries(tree).flatMap(([key, value]): readonly Leaf[] => {
    const at = path === '' ? key : `${path}.${key}`;
    if (typeof value === 'string') return [[at, value]];
    return typeof value === 'object' && value !== null ? leaves(value, at) : [];
  });
}

const argumentsOf = (text: string): readonly string[] =>
  [...text.matchAll(/\{\{\s*(\w+)/g)].map(([, name]) => name ?? '').sort();

const english = new Map(leaves({ ...en, shared: sharedEn }));
const german = leaves({ ...de, shared: sharedDe });

describe('German', () => {
  test.each(german)('%s has the same arguments as in English', (key, text) => {
    const source = english.get(key);
    // Plural forms that English does not have take the arguments of its “other”.
    const fallback = english.get(key.replace(/_[a-z]+$/, '_other'));
    expect(source ?? fallback, 'a key that English has not').toBeDefined();
    expect(argumentsOf(text)).toEqual(argumentsOf(source ?? fallback ?? ''));
  });
});

test('every key of the report texts appears in the reports’ source code', () => {
  const files = globSync(join(import.meta.dirname, '../../../src-enclave/reports/**/*.ts'));
  const named = new Set(files.flatMap((file) => readFileSync(file, 'utf8').split(/\W+/)));
  // These groups are indexed by a value whose type is defined outside the reports.
  const indexed = /^(?:run\.plan\.masks|paper\.methods\.(?:split|decoding)|paper\.models)\./;
  const { report, colleaguesPage, paper } = sharedEn;
  const keys = leaves({ run: report, colleaguesPage, paper }).map(([key]) => key.replace(/_(?:one|other)$/, ''));
  expect(keys.filter((key) => !indexed.test(key) && !named.has(key.replace(/.*\./, '')))).toEqual([]);
});

test('no text is empty or holds two spaces', () => {
  expect([...english, ...german].filter(([, text]) => text === '' || text.includes('  '))).toEqual([]);
});

// These words make promises that nobody can keep.
test('no English text contains a banned phrase', () => {
  const never = /HIPAA compliant|GDPR compliant|\banonymous\b|unbreakable|\btrusted\b|Something went wrong|Oops/i;
  expect([...english].filter(([, text]) => never.test(text))).toEqual([]);
});

// The channel's keystream is not a one-time pad. Shielding has pads of its own, which are never shared.
test('outside shielding, only a pre-shared pad is called a one-time pad', () => {
  const unqualified = /(?<!pre-shared )one-time pad(?! \(pre-shared\))/i;
  const shielding = /^(?:shielding|shared\.report\.page\.shielded|shared\.report\.plan\.masks)\./;
  // A failure that names a pad book is about a pre-shared pad.
  const texts = [...english].filter(([key]) => !shielding.test(key) && !key.startsWith('shared.failures.pad'));
  expect(texts.filter(([, text]) => unqualified.test(text))).toEqual([]);
});
