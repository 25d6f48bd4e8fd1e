// Lists the files that may read stored rows without asking the register. None of them may pass a row on to a model, a screen or an export.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../../src-enclave');

const purposes = {
  'implement the gate': ['datasets', 'stored-rows', 'row-marks'],
  'recognise a stored letter in another file or version': [
    'additions/letter-versions',
    'additions/match-addition',
    'additions/other-datasets',
    'consent/file-patients',
    'versions/earlier-sets',
    'versions/form-transfers',
    'versions/match-rows',
    'questions/redact-everywhere',
  ],
  'name the file and row of a letter': ['consent/letter-places'],
  'write a version in which every row keeps its position': [
    'additions/replay-files',
    'additions/table-edit',
    'import-sign-off',
    'reviewed-forms',
    'table/edited-content',
    'table/keep-values',
  ],
};

it('lets only the listed files of the registry read unusable rows', () => {
  const callers = globSync('**/*.ts', { cwd: root }).filter((path) =>
    /\.allRows\(|\browsOf(Content|Files)\b|\bcontent\.grantOf\(/.test(readFileSync(join(root, path), 'utf8')),
  );
  const allowed = Object.values(purposes).flatMap((names) => names.map((name) => join('data/registry', `${name}.ts`)));
  expect(callers.toSorted()).toEqual(allowed.toSorted());
});
