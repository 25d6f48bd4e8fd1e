// Formats the hospitals' pooled counts as lines of text for the terminal.

import type { CountView, Figures } from '../common/schemas/study/counts.ts';
import type { StudyTerms } from '../common/schemas/study/study.ts';
import { describeCount, type WordedTable } from '../common/i18n/count-messages.ts';
import { modelsTable, sayKept } from '../common/i18n/kept-messages.ts';
import { sayLeakage } from '../common/i18n/leakage-messages.ts';

function linesOf({ head, rows }: WordedTable): readonly string[] {
  const all = [head, ...rows];
  const widths = head.map((_, column) => Math.max(...all.map((row) => row[column]?.length ?? 0)));
  const padded = (cell: string, column: number): string =>
    cell[column === 0 ? 'padEnd' : 'padStart'](widths[column] ?? 0);
  return all.map((row) => `  ${row.map(padded).join('  ')}`);
}

export function countLines(count: CountView, terms: StudyTerms): readonly string[] {
  const { title, headline, doubt, warning, table, notes } = describeCount(count, terms, 'en', { isTerminal: true });
  const heading = `${title}${title.endsWith('?') ? '' : ':'} ${headline}${doubt ? ` ${doubt.text}` : ''}`;
  return [
    heading,
    ...(warning ? [`warning: ${warning}`] : []),
    ...(table === null ? [] : linesOf(table)),
    ...notes.map((note) => `  ${note}`),
  ];
}

/** Reports any leakage, says which model a study kept, and compares it with the simpler models on this hospital's test rows. */
export function keptLines(figures: Figures): readonly string[] {
  const table = modelsTable(figures, 'en');
  const compared = table
    ? ['On this hospital’s test rows only:', ...linesOf({ head: table.heads, rows: table.rows })]
    : [];
  return [...sayLeakage(figures, 'en'), ...sayKept(figures.fineTuning, 'en', figures.keptRound), ...compared];
}
