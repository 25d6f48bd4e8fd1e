import { describe, expect, it } from 'vitest';
import { containsLines } from '../../../src-enclave/workflows/runs/predict/saved-lines.ts';
import { tableWriter, type Cell } from '../../../src-enclave/workflows/runs/predict/table-formats.ts';

describe.each([
  ['csv', 'en'],
  ['csv', 'de'],
  ['xlsx', 'de'],
] as const)('the saved lines of a %s table in %s', (format, language) => {
  const writer = tableWriter(format, language);
  const rows = [
    ['row', 'label', 'p(no)', 'p(yes)', 'passage'],
    [1, 'yes', 0, 1, 'Fell twice.\nTook 2 tablets.'],
    [2, 'no', 0.75, 0.25, 'Slept well.'],
  ];
  const saved = writer.start + rows.map(writer.line).join('');

  it.each<[string, Cell[], boolean]>([
    ['the same row', [2, 'no', 0.75, 0.25, 'Slept well.'], true],
    ['other rounding', [1, 'yes', 0.000_002, 0.999_998, 'Fell twice.\nTook 2 tablets.'], true],
    ['another probability', [2, 'no', 0.752, 0.248, 'Slept well.'], false],
    ['another label', [2, 'yes', 0.75, 0.25, 'Slept well.'], false],
    ['another passage', [1, 'yes', 0, 1, 'Fell twice.\nTook 3 tablets.'], false],
    ['the answer of another row', [1, 'no', 0.75, 0.25, 'Slept well.'], false],
  ])('saved prediction lines are compared with %s', (_, cells, isContained) => {
    expect(containsLines(saved, writer.line(cells), writer)).toBe(isContained);
  });
});
