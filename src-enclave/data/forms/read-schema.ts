// Reads a schema file, which is a JSON Schema or a REDCap data dictionary. A dictionary goes through the same readers as any table. It
// holds no records, so the study office's unconfined process may read it too; any other table is refused at its first row.

import { readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { asFailure, Failure, failureFromRecord, recordOfFailure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { formSchema, type Form, type SchemaFile } from '../../common/schemas/tasks/fields/form.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { decodeHead } from '../readers/encoding.ts';
import { guessEncoding } from '../readers/guess-encoding.ts';
import { isTooDeep } from '../readers/tables/json-value.ts';
import { maximumJsonDepth } from '../readers/limits.ts';
import { ReadProgress } from '../readers/read-progress.ts';
import { RowLog } from '../readers/row-log.ts';
import { fileInMemory } from '../readers/source-file.ts';
import { namedAs, type Declared } from './declared.ts';
import { entriesOfJsonSchema } from './json-schema.ts';
import { dictionaryRow, entriesOfRow, type DictionaryRow } from './redcap-dictionary.ts';
import { usualDecimals } from './select-form.ts';

const maxSchemaBytes = 16_000_000;

async function bytesOf(schema: string | SchemaFile): Promise<Buffer> {
  if (typeof schema !== 'string')
    return 'text' in schema ? Buffer.from(schema.text) : Buffer.from(schema.base64, 'base64');
  const found = await stat(schema).catch(() => null);
  if (found?.isFile() !== true || found.size > maxSchemaBytes)
    throw failureFor('option-invalid', 'schemaFile', { name: schema });
  return await readFile(schema).catch((error: unknown) => {
    throw asFailure(error, `reading ${basename(schema)}`);
  });
}

/** The readers' notes that mean that a field or a label may be lost. */
const losses = new Set(['wrong-letters', 'cut-short', 'footer-rows', 'page-rows', 'quotes-over-lines']);

async function readDictionary(file: string, bytes: Buffer): Promise<Declared> {
  // The readers of all formats are slow to load.
  const [{ probeFile }, { readProbed }] = await Promise.all([
    import('../readers/probe-file.ts'),
    import('../readers/read-probed.ts'),
  ]);
  const options = { named: ['Field Type'], hiddenRows: 'read' } as const;
  const context = { options, log: new RowLog('stop'), progress: new ReadProgress({}, () => 0), sampleBytes: Infinity };
  const rows: DictionaryRow[] = [];
  for await (const { fields } of readProbed(await probeFile(fileInMemory(file, bytes), options), context)) {
    if ([...fields.values()].every((cell) => cell.trim() === '')) continue;
    const row = dictionaryRow(fields);
    if (rows.length === 0 && (row('name') === '' || row('type') === '')) break;
    rows.push(row);
  }
  const [first, ...others] = rows;
  if (first === undefined) throw failureFor('option-invalid', 'schemaUnknown', { name: file });
  const lost = context.log.summary(true).notes.flatMap(({ code, message }) => (losses.has(code) ? message : []));
  const notes = lost.length === 0 ? [] : [noteOf('dictionary-irregular', { file }, lost.join(' '))];
  // A dictionary's first field is the record ID.
  return { file, recordId: first('name'), entries: others.flatMap(entriesOfRow), notes };
}

/** Reads the form of a dataset's card, which the app passes on to the dataset's next import. */
function declaredByCard(file: string, { fields, recordId }: Form): Declared {
  const entries = fields.map((field) => {
    const named = namedAs(field.name, field.title, field.description);
    if (field.type !== 'number' || field.decimals !== usualDecimals) return { ...named, field };
    // The original schema may have left the decimal places to the data, and fixing them now would round values.
    const { decimals: _decimals, ...open } = field;
    return { ...named, field: open };
  });
  return { file, entries, notes: [], ...(recordId !== undefined && { recordId }) };
}

/** @param schema A path, or a file that the app has read. @throws Failure option-invalid. */
export async function readSchema(schema: string | SchemaFile): Promise<Declared> {
  const [file, bytes] = [typeof schema === 'string' ? basename(schema) : schema.name, await bytesOf(schema)];
  const text = decodeHead(bytes, guessEncoding(bytes).encoding).trim();
  if (text.startsWith('{') && !/^\{[^{]*"field_type"\s*:\s*"/.test(text)) {
    if (isTooDeep(text)) throw failureFor('option-invalid', 'schemaTooDeep', { name: file, limit: maximumJsonDepth });
    const json = jsonOrNull(text);
    const stored = formSchema.safeParse(json).data;
    if (stored !== undefined) return declaredByCard(file, stored);
    if (json !== null) return { file, entries: entriesOfJsonSchema(json, file), notes: [] };
    throw failureFor('option-invalid', 'schemaNotJson', { name: file });
  }
  return await readDictionary(file, bytes).catch((error: unknown) => {
    throw error instanceof Failure ? failureFromRecord({ ...recordOfFailure(error), code: 'option-invalid' }) : error;
  });
}
