// Suggests flags to copy when the user named a data file but not its task and columns. It is loaded only in that case.

import { Failure } from '../../../common/base/failure.ts';
import { suggestAnswers } from '../../../data/import/suggest.ts';
import { isSafeToQuote, quoteIfSafe } from '../../../data/readers/safe-to-quote.ts';
import type { ColumnUse } from '../../../common/schemas/datasets/dataset.ts';
import { sourceFacts } from '../../../data/registry/source-facts.ts';
import { targetColumnOf } from '../../../common/schemas/tasks/index.ts';
import { optionalText } from '../read-flags.ts';
import type { GivenFlags } from '../invocation.ts';
import { shellWord } from './run-to-end.ts';

const columnFlags = ['text', 'pair', 'label', 'answer', 'person'] as const;

/** Extends an error about the flags with flags that would fit the file, or with the reason why the file cannot be read. */
export async function withSuggestion(given: GivenFlags, failure: Failure): Promise<Failure> {
  const path = optionalText(given, 'data');
  if (path === null) return failure;
  const suggested = await flagsFor(path, given).catch((error: unknown) => {
    if (error instanceof Failure) return error.message;
    throw error;
  });
  return new Failure(failure.code, `${failure.message} ${suggested}`);
}

async function flagsFor(path: string, given: GivenFlags): Promise<string> {
  const asFound = { kind: null, encoding: null, delimiter: null, hasHeader: null, onRowError: 'skip' } as const;
  const facts = await sourceFacts(path, { ...asFound, sheet: optionalText(given, 'sheet') });
  const { task, fields } = suggestAnswers(facts, facts.fileName);
  const columns = Object.entries(fields?.columns ?? {});
  const columnFor = (use: ColumnUse): string | undefined => columns.find(([, found]) => found === use)?.[0];
  const outcome = columnFor('answer');
  const role = targetColumnOf(task?.task ?? 'classification');
  const named: Readonly<Record<(typeof columnFlags)[number], string | undefined>> = {
    text: columnFor('text'),
    pair: columnFor('pair'),
    label: role === 'label' ? outcome : undefined,
    answer: role === 'answer' ? outcome : undefined,
    person: facts.columns.find(({ name, distinct, filled }) => name === columnFor('person') && distinct < filled)?.name,
  };
  const columnsThere = `The columns of ${facts.fileName} are: ${quoteIfSafe(facts.columns.map(({ name }) => name))}.`;
  if (named.text === undefined) return columnsThere;
  const flags = columnFlags.flatMap((flag) => {
    const name = named[flag];
    return name === undefined ? [] : [{ flag, name }];
  });
  if (!flags.every(({ name }) => isSafeToQuote(name))) return columnsThere;
  const words = flags.map(({ flag, name }) => `--${flag} ${quoted(name)}`);
  const suggested = `Suggested flags for ${facts.fileName}: --task ${task?.task ?? 'classification'} ${words.join(' ')}`;
  return outcome === undefined ? `${columnsThere} ${suggested} --label COLUMN` : suggested;
}

/** Quotes a column name, with double quotes where possible so that Windows shells accept it too. */
const quoted = (name: string): string =>
  /^[\w.-]+$/.test(name) ? name : /["$`\\%!]/.test(name) ? shellWord(name) : `"${name}"`;
