// Applies a schema to the import wizard's column choices. The user can keep editing them while the file is read and checked.

import type { ImportAnswer } from '../../../src-main/contract/index.ts';

type Fields = ImportAnswer<'fields'>;

type SchemaChoice = {
  readonly schema: NonNullable<Fields['schema']>;
  /** The use of each column at the time when the user picked the file. */
  readonly atPick: Fields['columns'];
  readonly newest: () => Fields;
  /** Saves the answer, and resolves to the columns that are fields of its schema. It rejects an invalid schema. */
  readonly save: (fields: Fields) => Promise<readonly string[]>;
};

/** Returns the newest choices with the schema's fields as the label columns. A column that was edited since the pick keeps its use. */
export async function withSchema({ schema, atPick, newest, save }: SchemaChoice): Promise<Fields> {
  const inSchema = await save({ ...newest(), schema });
  const fields = newest();
  const isEdited = (name: string): boolean => fields.columns[name] !== atPick[name];
  const kept = Object.entries(fields.columns).filter(([name, use]) => use !== 'answer' || isEdited(name));
  const added = inSchema.filter((name) => !isEdited(name)).map((name) => [name, 'answer'] as const);
  return { ...fields, schema, columns: Object.fromEntries([...kept, ...added]) };
}
