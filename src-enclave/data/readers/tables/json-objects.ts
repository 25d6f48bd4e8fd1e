// Reads rows from JSON Lines or a JSON array of objects, which may be plain, prompt and completion, or chat messages. Numbers and booleans
// become text, a nested object gives columns such as `report.text`, and an array stays JSON for the tasks that read lists.

import { annotatedObjects } from '../annotations/tool-exports.ts';
import { addChat, chatOf } from './chat-messages.ts';
import { findColumn } from '../column-names.ts';
import { isObject, jsonText, member, parseJson } from './json-value.ts';
import { splitJsonList } from './json-list.ts';
import { listUnder } from './json-nested.ts';
import { maximumColumns } from '../limits.ts';
import { holdsNul, nulRow, readText } from '../read-context.ts';
import type { ReadContext, Records } from '../read-context.ts';
import { formatCount } from '../source-failure.ts';
import type { SourceFile } from '../source-file.ts';
import type { Encoding, RowErrorKind } from '../source-types.ts';
import { splitLines } from '../text-lines.ts';

type JsonLine = { readonly line: number; readonly value: object };

const badJson: Readonly<Record<'not-json' | 'too-deep' | 'not-an-object', string>> = {
  'not-json': 'the row is not valid JSON. Each line or list entry must be one complete object.',
  'too-deep': 'the row is nested more than 64 levels deep. Export the rows as flat objects.',
  'not-an-object': 'the row is not a JSON object. Each line or list entry must be one object.',
};

const tornJson =
  'the file or line ends in the middle of an object. Check that the file was exported and copied completely.';

export type JsonForm = {
  readonly encoding: Encoding;
  /** True for an array or for multi-line objects; false for one object per line. */
  readonly isList: boolean;
  /** The path of the array, if it is a member of one enclosing object. */
  readonly under?: string | null;
};

export async function* readJsonObjects(
  file: SourceFile,
  { encoding, isList, under = null }: JsonForm,
  context: ReadContext,
  isWanted: (text: string) => boolean = () => true,
): AsyncGenerator<JsonLine, void, undefined> {
  const whole = readText(file, encoding, context, { hasNul: false }, !isList);
  const texts = !isList ? splitLines(whole) : splitJsonList(under === null ? whole : listUnder(whole, under));
  const codes = context.options.codes?.flatMap((name) => [name, name.slice(name.lastIndexOf('.') + 1)]) ?? [];
  const holdsCodes = (key: string): boolean =>
    /^(?:\d+|code)$/.test(key) || codes.some((name) => findColumn([key], name) !== undefined);
  for await (const { line, text } of texts) {
    if (text.trim() === '' || !isWanted(text)) continue;
    const parsed = parseJson(text, codes.length === 0 ? undefined : holdsCodes);
    // A sample may end in the middle of an object.
    if (parsed.kind !== 'value' && isList && Number.isFinite(context.sampleBytes)) return;
    if (parsed.kind !== 'value') {
      const isTorn = parsed.kind === 'not-json' && /^\s*\{/.test(text) && !/\}\s*$/.test(text);
      context.log.reject(file.name, line, parsed.kind, isTorn ? tornJson : badJson[parsed.kind]);
    } else if (!isObject(parsed.value)) context.log.reject(file.name, line, 'not-an-object', badJson['not-an-object']);
    else yield { line, value: parsed.value };
  }
}

export async function* readJsonTable(file: SourceFile, form: JsonForm, context: ReadContext): Records {
  for await (const { line, value } of annotatedObjects((given) => readJsonObjects(file, form, given), context)) {
    const fields = fieldsOfObject(value, context);
    if (fields instanceof Map) yield { file: file.name, line, fields };
    else context.log.reject(file.name, line, fields.kind, fields.message);
  }
}

type Refused = { readonly kind: RowErrorKind; readonly message: string };

/** Flattens an object into fields, or returns why it is refused. The Parquet reader uses this too, since its rows are objects. */
export function fieldsOfObject(value: object, context: ReadContext): Map<string, string> | Refused {
  const chat = chatOf(value, context);
  if (typeof chat === 'string') return { kind: 'messages', message: chat };
  const { response, readerVersion } = context.options;
  const fields = new Map<string, string>();
  const add = (members: object, within: string): Refused | null => {
    for (const [name, entry] of Object.entries(members)) {
      const text = textOf(entry);
      if (text !== null) fields.set(within + name, text);
      else if (chat?.from.includes(within + name)) continue;
      else if (isObject(entry)) {
        if (response !== undefined && findColumn([within + name], response) !== undefined) {
          if (readerVersion === 1) context.log.note('earlier-reading');
          else fields.set(within + name, jsonText(entry));
        }
        // Label Studio's JSON-MIN has one choice as a string and several as {"choices": […]}, under the same name.
        const choices = member(entry, 'choices');
        if (
          Array.isArray(choices) &&
          choices.every((one) => typeof one === 'string') &&
          Object.keys(entry).length === 1
        )
          fields.set(within + name, JSON.stringify(choices));
        const refused = add(entry, `${within}${name}.`);
        if (refused !== null) return refused;
      } else fields.set(within + name, jsonText(entry));
      if (fields.size > maximumColumns)
        return {
          kind: 'too-many-columns',
          message: `the row has more than ${formatCount(maximumColumns)} fields. Keep only the fields that you need.`,
        };
    }
    return null;
  };
  const refused = add(value, '');
  if (refused !== null) return refused;
  if (chat !== null) addChat(fields, chat);
  return holdsNul(fields) ? { kind: 'nul', message: nulRow } : fields;
}

function textOf(value: unknown): string | null {
  switch (typeof value) {
    case 'string':
      return value;
    case 'number':
    case 'boolean':
    case 'bigint':
      return String(value);
    default:
      if (value === null || value === undefined) return '';
      return value instanceof Date && Number.isFinite(value.getTime()) ? value.toISOString() : null;
  }
}
