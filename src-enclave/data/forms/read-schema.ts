// Reads a schema file, which is a JSON Schema or a REDCap data dictionary, and selects the fields of a form from it.

import { isUtf8 } from 'node:buffer';
import { readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { parse } from 'csv-parse/sync';
import { asFailure, Failure, orFail } from '../../base/failure.ts';
import { jsonOrNull } from '../../base/json.ts';
import { checkedForm, fieldFailure, type Field, type Form, type SchemaFile } from '../../protocol/tasks/fields/form.ts';
import { declaredByDictionary, declaredByJsonSchema, type Declared } from '../../protocol/tasks/fields/schema-files.ts';
import { noteOf, type DataNote } from '../../protocol/words/note-words.ts';
import { findColumn } from '../readers/column-names.ts';

const maxSchemaBytes = 16_000_000;
/** The decimal places of a number field for which neither the schema nor any data gives them. */
const usualDecimals = 2;

/** @throws Failure option-invalid. */
export async function openSchema(path: string): Promise<SchemaFile> {
  const file = basename(path);
  const found = await stat(path).catch(() => null);
  if (found?.isFile() !== true || found.size > maxSchemaBytes)
    throw new Failure(
      'option-invalid',
      `${path} is not a file of at most 16 MB. Give --schema a JSON Schema or a REDCap data dictionary.`,
    );
  const bytes = await readFile(path).catch((error: unknown) => {
    throw asFailure(error, `reading ${file}`);
  });
  // Excel saves an edited dictionary in the Windows code page, and in many countries with semicolons.
  return { name: file, text: new TextDecoder(isUtf8(bytes) ? 'utf-8' : 'windows-1252').decode(bytes) };
}

/** @throws Failure option-invalid. */
function readSchema({ name: file, text: written }: SchemaFile): Declared {
  const text = written.trim();
  if (text.startsWith('{')) return declaredByJsonSchema(jsonOrNull(text), file);
  // A schema holds no records, so it is not read by `readRecords`, which the study office's unconfined process may not call.
  const format = { delimiter: /[,;\t]/.exec(text)?.[0] ?? ',', relax_column_count: true, skip_empty_lines: true };
  const [heads = [], ...rows] = orFail(
    'option-invalid',
    `${file} is neither valid JSON nor valid CSV. Download the data dictionary again.`,
    () => parse(text, format),
  );
  return declaredByDictionary(
    rows
      .filter((cells) => cells.some((cell) => cell !== ''))
      .map((cells) => new Map(heads.map((head, at) => [head, cells[at] ?? '']))),
    file,
  );
}

function declaredAs({ fields }: Declared, column: string) {
  const own = findColumn(
    fields.map(({ name }) => name),
    column,
  );
  return fields.find(({ name }) => name === own);
}

type SchemaForm = {
  /** The form as the schema alone defines it. */
  readonly form: Form;
  /** The names of the number fields whose decimal places the schema leaves open. */
  readonly open: readonly string[];
  readonly notes: readonly DataNote[];
};

/**
 * @param asked The fields to take. By default these are all but those in `others`, the columns that have another use.
 * @throws Failure option-invalid, which names the field.
 */
export function formOfSchema(
  file: SchemaFile,
  asked: readonly string[] | undefined,
  others: readonly string[],
): SchemaForm {
  return selectForm(readSchema(file), file.name, asked, others);
}

function selectForm(
  declared: Declared,
  file: string,
  asked: readonly string[] | undefined,
  others: readonly string[],
): SchemaForm {
  const { recordId, isProject } = declared;
  const taken = new Set(others.map((name) => declaredAs(declared, name)));
  const all =
    asked?.map((name) => declaredAs(declared, name) ?? { name, problem: `is not in ${file}` }) ??
    declared.fields.filter((field) => !taken.has(field));
  const skipped = isProject && asked === undefined ? all.filter((field) => 'problem' in field) : [];
  const chosen = all.flatMap((field) => {
    if (!('problem' in field)) return field;
    if (skipped.includes(field)) return [];
    throw fieldFailure(field.name, `${field.problem}. Correct the schema, or choose other fields.`, 'option-invalid');
  });
  const fields = chosen.map((field): Field =>
    field.type === 'number' ? { ...field, decimals: field.decimals ?? usualDecimals } : field,
  );
  return {
    form: checkedForm({ fields, ...(recordId !== undefined && { recordId }) }),
    open: chosen.filter((field) => field.type === 'number' && field.decimals === undefined).map(({ name }) => name),
    notes:
      skipped.length === 0 ? [] : [noteOf('fields-skipped', { names: skipped.map(({ name }) => name).join(', ') })],
  };
}

/**
 * Returns the columns of a table that are fields of the schema, apart from those in `others`.
 * @throws Failure option-invalid if the schema gives no valid form for them, or for a table that has none of them.
 */
export function columnsInSchema(file: SchemaFile, columns: readonly string[], others: readonly string[]): string[] {
  const declared = readSchema(file);
  const found = columns.filter((name) => {
    const field = others.includes(name) ? undefined : declaredAs(declared, name);
    return field !== undefined && !(declared.isProject && 'problem' in field);
  });
  selectForm(declared, file.name, found.length > 0 ? found : undefined, others);
  return found;
}
