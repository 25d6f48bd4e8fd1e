// Converts the tags of a sentence's tokens to spans. Tags in IOB1, IOB2, IOBES or BILOU are interpreted as conlleval does.

import type { Span } from '../../../common/schemas/tasks/spans/offsets.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';

/** A label may not contain white space or "|" before another tag, because that is two cells or two stacked tags. */
const tagPattern = /^(?:O|([BIESLU])(?:[-_]((?:(?![|\s](?:[BIESLU]-|O$)).)+))?)$/;
/** The label for tags that have no entity type, such as a bare B or I. */
const unnamed = 'entity';

/** The usual names of a table's column that holds lists of tokens. */
export const tokenColumns = ['tokens', 'words'];

/** True for a column that is needed to convert tags, even if it is not selected. */
export const isSourceOfTags = (column: string): boolean => column === 'text' || tokenColumns.includes(column);

export const isTag = (tag: string): boolean => tag === 'O' || tagPattern.test(tag);

/** Returns the spans of the tokens at `ranges`. A value that is not a tag counts as O. */
export function spansOfTags(ranges: readonly TextRange[], tags: readonly string[]): readonly Span[] {
  const spans: { start: number; end: number; label: string }[] = [];
  let isOpen = false;
  for (const [at, { start, end }] of ranges.entries()) {
    const tag = tags[at] ?? 'O';
    const [, prefix = 'O', label = unnamed] = (tag === 'O' ? null : tagPattern.exec(tag)) ?? [];
    const last = spans.at(-1);
    if (isOpen && last?.label === label && 'IEL'.includes(prefix)) last.end = end;
    else if (prefix !== 'O') spans.push({ start, end, label });
    isOpen = 'BI'.includes(prefix);
  }
  return spans;
}
