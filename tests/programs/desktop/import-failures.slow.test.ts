// The failure of an import reaches the app as a record that it can show in English and in German.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { translatedFailure } from '../../../src-enclave/common/i18n/failure-messages.ts';
import { questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { importByWizard } from '../cli/support/import-both-ways.ts';

it('names the unreadable rows of a file in both languages', async () => {
  const path = join(temporaryFolder(), 'notes.jsonl');
  const rowOf = (row: number) =>
    JSON.stringify({ text: `The wound is healing well, ${row}.`, label: row % 2 ? 'yes' : 'no' });
  const lines = Array.from({ length: 1250 }, (_, row) => (row >= 1200 && row < 1220 ? '{"text": }' : rowOf(row)));
  writeFileSync(path, `${lines.join('\n')}\n`);
  const fields = { columns: { text: 'text', label: 'answer' } } as const;
  const task = {
    task: 'classification',
    dataset: 'notes',
    title: 'Notes',
    noun: 'letter',
    description: '',
    licence: '',
  } as const;
  const { read } = await importByWizard(path, questionAnswers({ permission: { when: 'later' }, task, fields }));
  const failure = expectDefined(read.failure ?? undefined, 'failure');
  expect(failure.detail).toMatch(/^20 of 1,250 rows \(more than 1 %\) cannot be read: line 1,201, line 1,202, /);
  expect(translatedFailure(failure, 'de')).toBe(
    '20 von 1.250 Zeilen (mehr als 1 %) sind nicht lesbar: Zeile 1.201, Zeile 1.202, Zeile 1.203, Zeile 1.204, Zeile 1.205 und weitere. Der erste Fehler steht in Zeile 1.201 von notes.jsonl: die Zeile ist kein gültiges JSON.',
  );
});
