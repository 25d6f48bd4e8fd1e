// What reports say about the records follows the table of disclosures.

import { expect, it } from 'vitest';
import { factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import { writeManuscript } from '../../src-enclave/reports/journal/manuscript.ts';
import { renderHtml } from '../../src-enclave/reports/journal/paper-files.ts';
import { sendsTexts } from '../../src-enclave/reports/sends-texts.ts';
import { officeSource } from '../support/screens/paper-samples.ts';

it.each([false, true])('says that the records remained only if no hidden states are sent (split: %s)', (isSplit) => {
  const source = officeSource({ recipe: isSplit ? { split: { cut: 2, format: 'fp16', noise: 0 } } : {} });
  const page = renderHtml(writeManuscript(factsOfOffice(source), {}, 'en'));
  expect(page.includes('The patient records remained at the hospitals')).toBe(!isSplit);
  expect(page.includes('The text can be recovered')).toBe(isSplit);
  // A hospital that only validates sends no hidden states.
  expect(sendsTexts(source.terms, true)).toBe(false);
});
