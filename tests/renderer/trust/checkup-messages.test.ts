// Every line of a check-up has words for every verdict and each of its causes, in every language, with no argument left open.

import { beforeAll, describe, expect, it } from 'vitest';
import { checkCauses, checkLineSchema, type CheckLine } from '../../../src-main/contract/index.ts';
import { currentTexts, changeLocale } from '../../../src-renderer/i18n/use-texts.ts';
import { checkMessages, shapeOf, sortLines, summaryOf } from '../../../src-renderer/features/trust/checkup-messages.ts';
import { createFormat } from '../../../src-enclave/common/i18n/number-format.ts';
import { de } from '../../../src-enclave/common/i18n/de/screens/index.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';

const ids = checkLineSchema.shape.id.options;
const verdictSchema = checkLineSchema.shape.verdict;
const verdicts = verdictSchema.options;
const keysOf = (texts: object): readonly string[] => Object.keys(texts).toSorted();
const host = 'study.example.org:7443';
const variables = { variable: 'HTTPS_PROXY', exceptions: 'NO_PROXY', lower: 'https_proxy', upper: 'HTTPS_PROXY' };
/** As src-enclave/programs/desktop/checkup.ts and src-enclave/workflows/host/checkup fill them, for all causes at once. */
const args: Partial<Record<CheckLine['id'], CheckLine['args']>> = {
  proxy: {
    host,
    ...variables,
    proxy: 'http://proxy.example:3128',
    address: 'http://proxy.example:3128',
    code: 'ENOENT',
  },
  server: { host, proxy: 'http://proxy.example:3128', version: '0.1.0', status: 404, code: 'ECONNRESET' },
  tls: { host, signer: 'Ash Hospital Border', code: 'CERT_HAS_EXPIRED' },
  clock: { host, offMs: 4000, limitMs: 60_000, code: 'EIO' },
  isolation: { code: 'EIO' },
  engine: { engine: 'onnxruntime-node 1.30.0' },
  disk: { freeBytes: 1.4e9 },
  memory: { freeBytes: 21e9, totalBytes: 24e9 },
  processor: { cores: 2, model: 'Example CPU', avx2: 'unknown' },
  roots: { keys: 7 },
  'tfjs-node': { cause: 'the binding is missing' },
  evidence: { day: '2022-10-13' },
};
const line = (id: CheckLine['id'], verdict: CheckLine['verdict'], cause?: CheckLine['cause']): CheckLine => ({
  id,
  verdict,
  cause,
  args: args[id] ?? {},
});
const hasCauses = (id: string): id is keyof typeof checkCauses => id in checkCauses;
const causesOf = (id: CheckLine['id'], verdict: CheckLine['verdict']): readonly CheckLine['cause'][] =>
  hasCauses(id) ? checkCauses[id][verdict] : [undefined];
const cases = ids.flatMap((id) =>
  verdicts.flatMap((verdict) => causesOf(id, verdict).map((cause) => [id, verdict, cause] as const)),
);

beforeAll(() => changeLocale('en'));

describe.each(['en', 'de'] as const)('a check-up in %s', (locale) => {
  it.each(cases)('has texts for %s when it is %s (%s)', (id, verdict, cause) => {
    changeLocale(locale);
    const words = checkMessages(line(id, verdict, cause), currentTexts().say, createFormat(locale));
    const { title, found, why, fix } = words;
    for (const text of [title, found, why, ...(fix === null ? [] : [fix])]) {
      expect(text).not.toContain('trust.checkup');
      expect(text).not.toMatch(/\{\{|undefined|returned an object/);
    }
    for (const sentence of [found, why, ...(fix === null ? [] : [fix])]) expect(sentence).toMatch(/\.$/);
    // Whoever must act is told what to ask for; others are not.
    expect(fix !== null).toBe(verdict === 'caution' || verdict === 'failed');
  });

  it('has no unused texts', () => {
    const { lines } = { en, de }[locale].trust.checkup;
    for (const id of ids.filter(hasCauses)) {
      const { title, why, fix, ...byVerdict } = lines[id];
      const causes = checkCauses[id];
      expect([title, why]).not.toContain('');
      expect(keysOf(fix)).toEqual([...new Set<string>([...causes.caution, ...causes.failed])].toSorted());
      const wanted = verdicts.filter((verdict) => causes[verdict].length > 0);
      expect(keysOf(byVerdict)).toEqual(wanted.toSorted());
      for (const [verdict, texts] of Object.entries(byVerdict))
        expect(new Set(keysOf(texts))).toEqual(new Set(causesOf(id, verdictSchema.parse(verdict))));
    }
  });
});

describe('the lines of a check-up', () => {
  it('show sizes in human-readable units', () => {
    changeLocale('en');
    const { found } = checkMessages(line('disk', 'caution'), currentTexts().say, createFormat('en'));
    expect(found).toContain('Only 1.4 GB is free');
  });

  it('give a clock’s offset and the permitted limit', () => {
    const words = (locale: 'en' | 'de', offMs: number): string => {
      changeLocale(locale);
      const off = { ...line('clock', 'proved', 'behind'), args: { host, offMs, limitMs: 60_000 } };
      return checkMessages(off, currentTexts().say, createFormat(locale)).found.replaceAll('\u00a0', ' ');
    };
    expect(words('en', 4000)).toBe('This clock is 4 s behind study.example.org:7443 (limit: 60 s).');
    expect(words('en', 600_000)).toBe('This clock is 10 min behind study.example.org:7443 (limit: 60 s).');
    expect(words('de', 4000)).toBe('Diese Uhr geht gegenüber study.example.org:7443 4 s nach (Grenze: 60 s).');
  });

  it('are sorted with problems first, and otherwise keep their order', () => {
    const lines = [
      line('engine', 'proved'),
      line('clock', 'not-checked'),
      line('disk', 'failed'),
      line('memory', 'proved'),
    ];
    expect(sortLines(lines).map(({ id }) => id)).toEqual(['disk', 'engine', 'memory', 'clock']);
  });

  it('are summarised by the worst verdict', () => {
    expect(summaryOf([line('disk', 'caution'), line('engine', 'failed')])).toEqual({ kind: 'failed', count: 1 });
    expect(summaryOf([line('disk', 'caution'), line('memory', 'caution')])).toEqual({ kind: 'caution', count: 2 });
    expect(summaryOf([line('engine', 'proved'), line('clock', 'not-checked')])).toEqual({ kind: 'good', count: 0 });
  });

  it('never show a skipped check as passed', () => {
    expect(shapeOf(line('clock', 'not-checked'))).toBe('notChecked');
  });
});
