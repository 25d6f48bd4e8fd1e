// Finds the events of a REDCap export in which a field was not collected. Its empty cells there do not mean "not stated": a model would
// learn that "no fever" says nothing about fever. The forms of such an event therefore count as not filled in.

import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';

/** If the other events suggest this many values, having none is unlikely to be chance (Poisson, p < 0.05). */
const minExpectedValues = 3;

/**
 * @param events The event of each sampled row, or '' if the row has no event or no letter.
 * @param columns The cells of each field in those rows.
 */
export function incompleteEvents(
  events: readonly string[],
  columns: ReadonlyMap<string, readonly string[]>,
): { readonly events: ReadonlySet<string>; readonly notes: readonly DataNote[] } {
  const groups = [...Map.groupBy([...events.keys()], (row) => events[row] ?? '')].filter(([event]) => event !== '');
  const gaps = [...columns].flatMap(([name, cells]) => {
    const isFilled = (row: number): boolean => !/^\s*(?:NA|NaN|NULL)?$/.test(cells[row] ?? '');
    const collected = groups.flatMap(([, rows]) => (rows.some(isFilled) ? rows : []));
    const share = collected.filter(isFilled).length / Math.max(1, collected.length);
    return groups
      .filter(([, rows]) => !rows.some(isFilled) && share * rows.length >= minExpectedValues)
      .map(([event]) => ({ name, event }));
  });
  const incomplete = new Set(gaps.map(({ event }) => event));
  if (gaps.length === 0) return { events: incomplete, notes: [] };
  const names = [...new Set(gaps.map(({ name }) => name))].join(', ');
  return incomplete.size < groups.length
    ? { events: incomplete, notes: [noteOf('events-incomplete', { names })] }
    : { events: new Set(), notes: [noteOf('events-disjoint', { names })] };
}
