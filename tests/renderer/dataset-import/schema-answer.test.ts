// Picking a schema keeps the column edits that the user makes while the file is read and checked.

import { expect, it } from 'vitest';
import type { ImportAnswer } from '../../../src-main/contract/index.ts';
import { withSchema } from '../../../src-renderer/features/dataset-import/schema-answer.ts';

type Fields = ImportAnswer<'fields'>;

const schema = { name: 'form.json', text: '{}' };
const atPick = { text: 'text', ward: 'answer', side: 'answer', surgery: 'date' } as const;
const inSchema = ['side', 'surgery', 'drug'];

it('makes the fields of the schema the only label columns', async () => {
  const fields = await withSchema({ schema, atPick, newest: () => ({ columns: atPick }), save: async () => inSchema });
  expect(fields).toEqual({ schema, columns: { text: 'text', side: 'answer', surgery: 'answer', drug: 'answer' } });
});

it('saves an edit made while the file was read, and keeps those made while it was checked', async () => {
  const afterReading = { ...atPick, patient: 'person' } as const;
  let newest: Fields = { columns: afterReading };
  const saved: Fields[] = [];
  const save = async (fields: Fields): Promise<readonly string[]> => {
    saved.push(fields);
    await Promise.resolve();
    const { side: _leftOut, ...others } = afterReading;
    newest = { columns: { ...others, drug: 'group', fever: 'answer' }, isModelLabelled: true };
    return inSchema;
  };
  expect(await withSchema({ schema, atPick, newest: () => newest, save })).toEqual({
    schema,
    isModelLabelled: true,
    columns: { text: 'text', patient: 'person', surgery: 'answer', drug: 'group', fever: 'answer' },
  });
  expect(saved).toEqual([{ schema, columns: afterReading }]);
});
