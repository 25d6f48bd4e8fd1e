// Rows that a filter hides are asked about on the terminal, and left out at both doors where nobody says otherwise.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createInvocation } from '../../../src-enclave/programs/cli/invocation.ts';
import { runImport } from '../../../src-enclave/programs/cli/data/import-command.ts';
import type { Prompter } from '../../../src-enclave/programs/cli/prompter.ts';
import { loadChosenData } from '../../../src-enclave/workflows/runs/run-data.ts';
import { write } from '../../data/readers/reading.ts';
import { shortRows } from '../../support/cli-data.ts';
import { formattedWorkbook } from '../../support/formatted-workbook.ts';
import { prepareStore, testRunInTest, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fakeContext } from './support/fake-context.ts';

const rows = shortRows(40).map((row, at) => (at % 5 === 0 ? { hidden: row.split(',') } : row.split(',')));
const filtered = formattedWorkbook([['pid', 'chq', 'faq', 'entails'], ...rows]);

it.each([
  ['leave-out', 32],
  ['read', 40],
] as const)('%s gives %i rows', async (hiddenRows, count) => {
  const folder = temporaryFolder();
  const [data, dataRoot] = [write(folder, 'data.xlsx', filtered), join(folder, 'home')];
  prepareStore(dataRoot);
  let asked = 0;
  const prompter: Prompter = {
    select: async (message, choices, given) => {
      if (!message.includes('are hidden')) return given ?? choices[0]?.value ?? '';
      asked++;
      return hiddenRows;
    },
    input: async (_, given) => given ?? 'A. Steward',
    confirm: async (message) => !message.includes('limit the rows'),
    secret: async () => '',
  };
  const context = fakeContext({ dataRoot, environment: { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) } });
  await runImport(data, createInvocation('import', {}, false, context), prompter, testRunInTest);
  expect([asked, context.stdout.text]).toEqual([1, expect.stringContaining(`Read ${count} usable rows`)]);

  const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null, labels: null };
  const split = { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1 } as const;
  const { examples } = await loadChosenData({ data, task: 'pair', ...columns, split, seed: 1, hiddenRows });
  expect(Object.values(examples).flat()).toHaveLength(count);
});
