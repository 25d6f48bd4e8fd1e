// The short table of a study's terms: its length, its agreement with the disclosures, and the marks for what has changed.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { renderMessage, sentence } from '../../../src-enclave/common/i18n/sentence.ts';
import { disclosuresOf } from '../../../src-enclave/common/schemas/study/disclosures.ts';
import { privacyOf, type TermsReading } from '../../../src-enclave/common/schemas/study/short-term-risks.ts';
import {
  fixedRows,
  maxTableWords,
  shortTerms,
  type ShortRow,
} from '../../../src-enclave/common/schemas/study/short-terms.ts';
import type { StudyCost } from '../../../src-enclave/common/schemas/study/study-cost.ts';
import { termsSchema, type StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { termChanges } from '../../../src-enclave/common/schemas/study/term-changes.ts';
import { describeFullTerms, describeTerms } from '../../../src-enclave/programs/cli/study/describe-terms.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const key = 'a'.repeat(64);
const secure = { rule: 'mean', secure: true } as const;
const privacy = { epsilon: 3, delta: 1e-5 };
const dpSgd = { steps: 60, sampleRate: 0.1, clipNorm: 1 };
const split = { cut: 1, format: 'int8', noise: 0 } as const;
const head = { steps: 60, rate: 1, penalty: 0, tensors: ['head'] };
const confidential = { server: 'confidential', isSimulated: false } as const;
const plain = sampleTerms({
  purpose: 'To sort letters.',
  hospitals: ['ash', 'birch', 'cedar'],
  minimumHospitals: 3,
  isSimulated: false,
  rounds: 2,
});
const termsWith = (change: TermsChange): StudyTerms => changedTerms(plain, change);

const cost: StudyCost = {
  rows: { count: 20_000, source: 'assumed' },
  tokens: { count: 500, source: 'assumed' },
  validates: false,
  computeSeconds: 100_000,
  isLengthOpen: true,
  bytesUp: 1e9,
  bytesDown: 1e9,
  networkSeconds: 1000,
  megabitsPerSecond: 10,
  memoryBytes: 1e9,
  availableBytes: 1e10,
  limit: { tokens: 512, bytes: 1e9, fittingTokens: 512 },
  cutAt: null,
  choices: [],
};

const wordsOf = (rows: readonly ShortRow[], language: 'en' | 'de' = 'en'): string =>
  rows
    .flatMap(({ topic, statements }) => [sentence(`shortTerms.topics.${topic}`), ...statements])
    .map((said) => renderMessage(said, language))
    .join(' ');
const tableOf = (reading: TermsReading, language?: 'de'): string => wordsOf(shortTerms(reading, cost), language);

const either = (...changes: readonly TermsChange[]) => fc.constantFrom<TermsChange>({}, ...changes);
const words = (count: number): string => Array.from({ length: count }, (_, place) => `word${place}`).join(' ');
const members = fc
  .tuple(fc.constantFrom(1, 2, 3, 3, 5, 60), fc.constantFrom(1, 2, 3, 60, 60), fc.constantFrom(0, 3, 12))
  .map(([count, minimum, nameWords]): TermsChange => {
    const hospitals = Array.from({ length: count }, (_, place) => `site-${place}`);
    const names = Object.fromEntries(hospitals.map((id) => [id, `${id} ${words(nameWords)}`]));
    return { hospitals, minimumHospitals: Math.min(minimum, count), ...(nameWords > 0 && { names }) };
  });
const methods: readonly TermsChange[] = [
  { aggregation: secure },
  { recipe: { privacy } },
  { aggregation: secure, recipe: { privacy } },
  { linear: { words: true, maxBytes: 1000, headTensors: ['head'] } },
  { steps: {} },
  { steps: { head, linear: { words: true, maxBytes: 1000 } } },
  { steps: { head, linear: { words: true, maxBytes: 1000 } }, aggregation: secure },
  { steps: { head, linear: { words: false, maxBytes: 1000 } }, aggregation: secure },
  { steps: {}, aggregation: secure, recipe: { privacy, dpSgd } },
  { recipe: { split } },
  { recipe: { split: { ...split, keepsModel: true } } },
  { recipe: { split, privacy, dpSgd } },
];
const changes = fc.tuple(
  members,
  either(...methods),
  either({ isSimulated: true }, { unattested: { serverKey: key } }, { flower: { app: key } }),
  either(
    { counts: { results: 'pooled', feasibility: true } },
    { counts: { results: 'by-hospital', feasibility: true, validators: ['fir'] } },
    { counts: { results: 'pooled', validators: ['fir', 'oak', 'yew'] } },
    { counts: { results: 'pooled', given: { name: 'pilot' } } },
  ),
  either({ recipe: { from: 'pilot' } }),
  either({ channel: 'pad' }),
  either({ ownKeys: true }),
  either({ mayAddHospitals: true }),
  either({ modelForOffice: true }),
  either({}, { attestsHospitals: true }),
  either({ purpose: words(400) }, { purpose: words(25) }, { purpose: '病'.repeat(4000) }),
);
const readers = fc.constantFrom<Omit<TermsReading, 'terms'>>(
  {},
  { hospital: 'site-0' },
  { hospital: 'site-0', software: confidential },
  { hospital: 'site-0', software: { server: 'tpm', isSimulated: false } },
  { hospital: 'site-0', hidingEpsilon: 1 },
  { hospital: 'fir', validates: true },
);

function changedIfValid(terms: StudyTerms, change: TermsChange): StudyTerms {
  const changed = changedTerms(terms, change);
  return termsSchema.safeParse(changed).success ? changed : terms;
}

const readings: readonly TermsReading[] = fc
  .sample(fc.tuple(changes, readers), { seed: 134, numRuns: 1200 })
  .map(([own, reader]) => ({ ...reader, terms: own.reduce(changedIfValid, plain) }))
  .filter(({ terms, validates, hidingEpsilon }) => {
    const canChoose = hidingEpsilon === undefined || terms.recipe.federation.mode === 'rounds';
    return canChoose && (!validates || terms.counts !== undefined);
  });

describe('over seeded combinations of terms', () => {
  const tables = readings.map((reading) => ({ reading, text: tableOf(reading) }));

  it('has samples of every mode on every server that allows it', () => {
    const kinds = readings.map(({ terms }) => {
      const server = terms.flower ? 'flower' : terms.unattested ? 'unattested' : terms.isSimulated ? 'simulated' : '';
      return `${terms.recipe.federation.mode} ${server}`;
    });
    expect(methods.filter((method) => changedIfValid(plain, method) === plain)).toEqual([]);
    expect(new Set(kinds).size).toBe(10);
    expect(readings.length).toBeGreaterThan(900);
  });

  it('never exceeds the word limit, and leaves no gap in either language', () => {
    const english = tables.map(({ text }) => text);
    expect(english.find((text) => text.split(/\s+/).length > maxTableWords || text.length > 2400)).toBeUndefined();
    const both = tables.flatMap(({ reading, text }) => [text, tableOf(reading, 'de')]);
    expect(both.find((text) => /shortTerms\.|Infinity|∞| {2}| \./.test(text))).toBeUndefined();
  });

  it('leaves room for at least 20 words of the purpose and the hospitals', () => {
    const lengths = readings.map((reading) => wordsOf(fixedRows(reading, cost)).split(/\s+/).length);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(maxTableWords - 20);
  });

  it('shows the purpose and the hospitals completely, or says that it does not', () => {
    for (const { reading, text } of tables) {
      const { purpose, hospitals, counts } = reading.terms;
      expect(text.includes(purpose)).toBe(!text.includes('… (shortened)'));
      const all = [...hospitals, ...(counts?.validators ?? [])];
      const shown = all.filter((id) => new RegExp(`\\b${id}\\b`).test(text));
      const [, more, unnamed] = /and (\d+) more|(\d+) hospitals? \(names? omitted/.exec(text) ?? [];
      expect(shown.length + Number(more ?? unnamed ?? 0)).toBe(all.length);
    }
  });

  it('promises totals only if no disclosure reaches the server from one hospital alone', () => {
    for (const { reading, text } of tables) {
      const discloser = { ...reading, hasNoise: privacyOf(reading) !== undefined, showsOwn: false };
      const isAlone = disclosuresOf(reading.terms, discloser).some(
        ({ kind, readers: own, minContributors }) =>
          kind !== 'presence' && own.includes('server') && minContributors < 2,
      );
      const sendsNothing = text.includes('only connection messages');
      expect(text.includes('sees only totals')).toBe(!isAlone && !sendsNothing);
      expect(text.includes('The server reads')).toBe(isAlone || sendsNothing);
    }
  });

  it('omits the operator only on attested confidential hardware', () => {
    for (const { reading, text } of tables) {
      const { isSimulated, flower, unattested } = reading.terms;
      const isHidden = !isSimulated && !flower && !unattested && reading.software?.server === 'confidential';
      expect(text.includes('operator sees the same')).toBe(!isHidden);
    }
  });
});

it.each<[string, TermsChange, Omit<TermsReading, 'terms'>, RegExp]>([
  ['rounds', {}, {}, /reads all of it.*office sees your case.*Missing: secure aggregation, differential privacy\./],
  ['split', { recipe: { split } }, {}, /as sensitive as your records.*can recover your texts/],
  ['split with ε', { recipe: { split, privacy, dpSgd } }, {}, /recover your texts\. Diff.* what the model reveals/],
  ['issued keys', { aggregation: secure }, {}, /read by the office \(which issues the keys\)/],
  ['own keys', { aggregation: secure, ownKeys: true }, {}, /office \(unless all members compare codes\)/],
  ['a pair', { minimumHospitals: 2 }, {}, /could be read by another hospital/],
  ['an own ε', {}, { hidingEpsilon: 1 }, /differential privacy \(ε 1\).*excludes case counts\./],
  ['an earlier model', { recipe: { privacy, from: 'pilot' } }, {}, /Continues an earlier.*and the earlier model\./],
  ['Flower', { flower: { app: key } }, {}, /Missing: .*attestation.*probe individual texts.*are waived/],
  [
    'a sole validator',
    { recipe: { privacy }, aggregation: secure, counts: { results: 'pooled', validators: ['fir'] } },
    { hospital: 'fir', validates: true },
    /You send test results\..*reads all of it.*Missing: secure aggregation, differential privacy\./,
  ],
])('states the risks of %s', (_name, change, reader, expected) => {
  expect(tableOf({ ...reader, terms: termsWith(change) })).toMatch(expected);
});

describe('compared with the last study', () => {
  const notesOf = (earlier: TermsChange, now: TermsChange) => {
    const { notes, summary } = termChanges({ terms: termsWith(earlier) }, { terms: termsWith(now) });
    const texts = [...notes, ['summary', summary] as const].map(([topic, own]) => [topic, renderMessage(own)]);
    return Object.fromEntries(texts);
  };

  it('marks nothing without one, or if only the values of each study differ', () => {
    expect(describeTerms(plain).join('\n')).not.toMatch(/Changed|last study/);
    const repeated = {
      ...plain,
      id: 'next',
      title: 'Next',
      initialAdapter: key,
      release: '9',
      consortium: { nonce: key },
    };
    const text = describeTerms(repeated, { previous: { terms: plain }, isFull: true }).join('\n');
    expect(text).toContain('The terms are the same');
    expect(text).not.toContain('Changed');
  });

  it('names added and missing hospitals, the earlier purpose and lost pads, and nothing else', () => {
    expect(notesOf({ channel: 'pad' }, { hospitals: ['ash', 'birch', 'elm'], purpose: 'To sell letters.' })).toEqual({
      purpose: 'Before: To sort letters.',
      hospitals: 'Added: elm., No longer listed: cedar.',
      protections: expect.stringMatching(/^Lost: pre-shared one-time pads\., Before: /),
      summary: expect.not.stringContaining('Other terms'),
    });
  });

  it('says that differential privacy is lost or weaker', () => {
    expect(notesOf({ recipe: { privacy } }, {}).protections).toMatch(/^Lost: differential privacy\..*ε 3/);
    const looser = { recipe: { privacy: { ...privacy, epsilon: 8 } } };
    expect(notesOf({ recipe: { privacy } }, looser).protections).toMatch(/is weaker.*ε 3/);
    expect(notesOf(looser, { recipe: { privacy } }).protections).not.toMatch(/weaker|Lost/);
  });

  it('marks changes in the parts that the table shortens', () => {
    const hospitals = Array.from({ length: 300 }, (_, place) => `site-${place}`);
    const notes = notesOf(
      { hospitals, purpose: words(400) },
      { hospitals: hospitals.slice(0, -1), purpose: `${words(400)} and more` },
    );
    expect(notes).toMatchObject({
      hospitals: 'No longer listed: site-299.',
      purpose: expect.stringMatching(/^Before/),
    });
  });

  it('marks an earlier model, weaker hardware and another server key', () => {
    expect(notesOf({}, { recipe: { from: 'pilot' } }).purpose).toBe('New: Continues an earlier model.');
    const onTpm = { software: { server: 'tpm', isSimulated: false }, hospital: 'ash' } as const;
    expect(describeTerms(plain, { ...onTpm, previous: { terms: plain, software: confidential } }).join('\n')).toMatch(
      /\[Changed] New: Its operator sees the same[^]*\[Changed] Lost: confidential hardware/,
    );
    const [first, second] = [key, 'b'.repeat(64)].map((serverKey) => ({ unattested: { serverKey } }));
    expect(notesOf({ ...first }, { ...second }).summary).toContain('Other terms differ');
  });

  it('points to the full terms for any other difference, and marks it there', () => {
    const terms = termsWith({ recipe: { seed: 77 } });
    const display = { previous: { terms: plain } };
    const table = describeTerms(terms, display).join('\n');
    expect(table).toContain('Other terms differ too');
    expect(table).not.toContain('[Changed]');
    const full = describeFullTerms(terms, display);
    expect(full.filter((line) => line.includes('[Changed]'))).toEqual([expect.stringMatching(/^Settings .*Seed 77/)]);
    expect(full.join('\n')).toMatch(/Only in the last study:\nSettings .*\n\nChanged fields: recipe\.seed$/);
  });
});
