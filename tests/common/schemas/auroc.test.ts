// The interval that is shown with an AUROC.

import { expect, it } from 'vitest';
import { caseFigures } from '../../../src-enclave/common/schemas/results/case-figures.ts';
import { figureRows, sayAuroc } from '../../../src-enclave/common/i18n/case-messages.ts';
import { sayAurocError } from '../../../src-enclave/common/i18n/count-messages.ts';
import type { Interval } from '../../../src-enclave/common/schemas/results/confidence-intervals.ts';

const finding = caseFigures({ label: 'yes', cases: 4, others: 4, found: 3, falseAlarms: 1 });

const intervalIn = (auroc: number, aurocInterval?: Interval): string | undefined =>
  figureRows({ examples: 8, loss: 1, auroc, aurocInterval, finding }, 'en').find(({ name }) => name === 'AUROC')
    ?.interval;

it('is the recorded one, or Newcombe’s for an earlier release’s result', () => {
  expect([intervalIn(13 / 16, { low: 0.305, high: 0.985 }), intervalIn(13 / 16)]).toEqual(['0.30–0.99', '0.39–0.97']);
});

it('stays wide for a perfect ranking of few rows', () => {
  expect(intervalIn(1)).toMatch(/^0\.5\d–1\.00$/);
});

it('includes the error of grouped scores', () => {
  const pooled = { auroc: 0.776, aurocInterval: { low: 0.676, high: 0.876 }, aurocError: 0.075 };
  expect(sayAuroc({ ...pooled, finding }, 'de')).toBe('0,776 (0,65–0,91)');
});

it('extends to sensitivity × specificity if grouping has lowered the AUROC below that, and a note says so', () => {
  const perfect = caseFigures({ label: 'yes', cases: 15, others: 21, found: 15, falseAlarms: 0 });
  const pooled = { examples: 36, auroc: 0.543, aurocInterval: { low: 0.353, high: 0.733 }, aurocError: 0.278 };
  expect(sayAuroc({ ...pooled, finding: perfect }, 'en')).toBe('0.543 (0.20–1.00)');
  expect(sayAurocError({ ...pooled, finding: perfect }, 'en')).toContain('understated by at least 0.457.');
  expect(sayAurocError({ ...pooled, auroc: 0.6, finding }, 'en')).not.toContain('understated');
});

it('is absent for a mean over labels', () => expect(sayAuroc({ auroc: 0.8 }, 'en')).toBe('0.800'));
