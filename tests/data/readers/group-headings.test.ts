// Tests that the rows above a table's header count as parts of its headings when consent is looked for.

import { expect, it } from 'vitest';
import { ConsentWatch } from '../../../src-enclave/data/readers/consent/consent-watch.ts';
import { readRecords } from '../../../src-enclave/data/readers/read-records.ts';
import { collect } from '../../support/collect.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { write } from './reading.ts';

it.each([
  [',,Consent,', 'Research,Contact', ['Research', 'Contact']],
  [',,Consent,', 'Surgery,Research', ['Research']],
  ['Patient,,Withdrawal of,', 'consent,ward', ['consent', 'ward']],
  ['Export of 2026\n,,Opt-out,', 'Research,Contact', ['Research', 'Contact']],
  ['Consented patients of the clinic', 'ward,consent', []],
  ['Patient,,Findings,', 'ward,fever', []],
])('below “%s”, the columns %s raise a question about %j', async (above, names, asked) => {
  const rows = [1, 2, 3, 4].map((at) => `${at},The patient came with a cough and a pulse of 5${at}.,yes,no`);
  const path = write(temporaryFolder(), 'letters.csv', [above, `patient,text,${names}`, ...rows].join('\n'));
  const consent = new ConsentWatch('patient', ['patient', 'text']);
  await collect(readRecords(path, {}, { consent }));
  expect(consent.unanswered.map(({ column }) => column)).toEqual(asked);
});
