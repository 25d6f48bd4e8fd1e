// Reads the rows of one file with the reader for its detected format.

import { assertNever } from '../../common/base/expect.ts';
import { readConll } from './annotations/conll.ts';
import { addChat, chatOf, mayHoldChat } from './tables/chat-messages.ts';
import { readDelimited } from './tables/delimited.ts';
import { readFhir } from './clinical/fhir.ts';
import { readJsonTable } from './tables/json-objects.ts';
import { openParquet, readParquet } from './tables/parquet.ts';
import type { ProbedFile } from './probe-file.ts';
import type { ReadContext, Records } from './read-context.ts';
import { readWorkbook } from './tables/workbook.ts';

export async function* readProbed({ file, form }: ProbedFile, context: ReadContext): Records {
  switch (form.kind) {
    case 'csv':
      return yield* withChats(readDelimited(file, form, context), context);
    case 'json-lines':
      return yield* readJsonTable(file, form, context);
    case 'fhir-ndjson':
      return yield* readFhir({ files: [{ file, form }], root: null }, context);
    case 'workbook':
      return yield* withChats(readWorkbook(file, form, context), context);
    case 'parquet':
      return yield* readParquet(await openParquet(file), context);
    case 'conll':
      return yield* readConll(file, form.encoding, context);
    default:
      assertNever(form);
  }
}

async function* withChats(records: Records, context: ReadContext): Records {
  for await (const record of records) {
    const chat = mayHoldChat(record.fields) ? chatOf(Object.fromEntries(record.fields), context) : null;
    if (typeof chat === 'string') context.log.reject(record.file, record.line, 'messages', chat);
    else yield chat === null ? record : { ...record, fields: addChat(new Map(record.fields), chat) };
  }
}
