// Spans stay on their words: whichever way a tool counted, and through masking.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src-enclave/common/base/random.ts';
import { loadDataset, type DatasetOptions } from '../../../../src-enclave/data/rows/task-data.ts';
import {
  markedUp,
  moved,
  movedSpans,
  invertEdits,
} from '../../../../src-enclave/common/schemas/tasks/spans/offsets.ts';
import { checkedSpans } from '../../../../src-enclave/common/schemas/tasks/spans/span-cell.ts';
import { lines } from '../../../data/readers/reading.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

function read(text: string, ...spans: unknown[]): string {
  const checked = checkedSpans(JSON.stringify(spans), text);
  return 'wrong' in checked ? checked.wrong : [markedUp(text, checked.spans), ...checked.remarks].join(' ! ');
}
const span = (start: number, end: number, label = 'D') => ({ start, end, label });

describe('a cell of spans', () => {
  it.each([
    ['code points', span(8, 14)],
    ['Label Studio', { start: 8, end: 14, text: 'asthma', labels: ['D'] }],
    ['doccano, in UTF-16 units', [9, 15, 'D']],
    ['doccano with relations', { id: 1, start_offset: 9, end_offset: 15, label: 'D' }],
    ['CR LF as one', { ...span(7, 13), text: 'asthma' }],
    ['with a space', span(8, 15)],
  ])('is read as %s', (_, written) => {
    expect(read('🫁 Has:\r\nasthma today', written)).toBe('🫁 Has:\r\n[asthma](D) today');
  });

  it('counts a byte order mark in the offsets if the quoted text requires it', () => {
    expect(read('asthma today', { ...span(1, 7), text: 'asthma' })).toBe('[asthma](D) today');
    expect(read('a\r\nb\r\nflu', { ...span(5, 8), text: 'flu' })).toBe('a\r\nb\r\n[flu](D)');
  });

  it('reads offsets as bytes or graphemes if the quoted text requires it', () => {
    expect(read('Übel, Gicht', { ...span(7, 12), text: 'Gicht' })).toBe('Übel, [Gicht](D)');
    expect(read('U\u0308bel, Gicht', { ...span(6, 11), text: 'Gicht' })).toBe('U\u0308bel, [Gicht](D)');
  });

  it('treats each Chinese character as a word', () => {
    expect(read('患有哮喘病', span(2, 4))).toBe('患有[哮喘](D)病');
  });

  it('keeps the longest of overlapping spans, widens spans to whole words, and reports both', () => {
    expect(read('lung cancer', span(0, 4, 'O'), span(0, 11))).toBe('[lung cancer](D) ! spans-overlap');
    expect(read('asthmatic', span(0, 6))).toBe('[asthmatic](D) ! spans-within-words');
    expect(read('flu', span(0, 3), span(0, 3))).toBe('[flu](D)');
  });

  it.each([
    [span(4, 9), /from 4 to 9 lies outside the text, which has 7 characters/],
    [span(-1, 3), /outside/],
    [span(3, 3), /must end after it starts/],
    [span(3, 4), /contains no words/],
    [{ ...span(0, 3), text: 'Meier' }, /quotes words that do not match/],
    [{ start: 0, end: 3 }, /from 0 to 3 has no label/],
    [{ ...span(0, 3), quote: 'flu' }, /quotes words that do not match/],
    [span(0.5, 3), /must be a JSON list/],
    ['flu', /must be a JSON list/],
  ])('is refused with %j', (written, message) => {
    expect(read('Has flu', written)).toMatch(message);
  });
});

describe('edits', () => {
  it('map an untouched range to the same characters, in both directions', () => {
    const random = createRandom(1, 'edits');
    for (let trial = 0; trial < 200; trial++) {
      let [before, after] = ['', ''];
      const [edits, kept]: [{ start: number; end: number; length: number }[], { start: number; end: number }[]] = [
        [],
        [],
      ];
      for (const letter of 'abcdefgh') {
        const [part, mask] = [letter.repeat(1 + random.integer(4)), '#'.repeat(1 + random.integer(6))];
        const at = { start: before.length, end: before.length + part.length };
        const isEdited = random.integer(2) === 0;
        if (isEdited) edits.push({ ...at, length: mask.length });
        else kept.push(at);
        [before, after] = [before + part, after + (isEdited ? mask : part)];
      }
      for (const at of kept) {
        const now = moved(at, edits);
        expect(after.slice(now.start, now.end)).toBe(before.slice(at.start, at.end));
        expect(moved(now, invertEdits(edits))).toEqual(at);
      }
    }
  });

  it('assign a redaction placeholder that two spans share to the first', () => {
    const edits = [{ start: 3, end: 13, length: 6 }];
    expect(markedUp('Ms [NAME] coughs', movedSpans([span(3, 7, 'A'), span(8, 13, 'B'), span(14, 20)], edits))).toBe(
      'Ms [[NAME]](A) [coughs](D)',
    );
  });
});

describe('the rows of a file', () => {
  async function load(rows: readonly object[], more: Partial<DatasetOptions> = {}) {
    const path = join(temporaryFolder(), 'notes.jsonl');
    writeFileSync(path, lines(...rows));
    return await loadDataset({ path, task: 'spans', text: 'text', label: 'spans', split: '100/0/0', seed: 1, ...more });
  }
  const well = { text: 'Well.', spans: [] };

  it.each([Infinity, 0])('keep their spans through redaction, with %d characters held', async (maxCharacters) => {
    const text = 'Dr. Okafor saw Me\u0301nie\u0300re on 3 May 2024, and asthma.';
    const spans = [span(15, 24), span(text.length - 7, text.length - 1)];
    const { examples, readAgain } = await load([{ text, spans }, well], { masks: 'words', maxCharacters });
    const example = examples.train.find(({ row }) => row === 0);
    let masked = example?.first ?? '';
    for await (const { row, first } of readAgain?.() ?? []) if (row === 0) masked = first;
    expect(masked).not.toMatch(/Okafor|May/);
    expect(example?.annotations?.map(({ start, end }) => masked.slice(start, end))).toEqual([
      'Me\u0301nie\u0300re',
      'asthma',
    ]);
    expect(examples.train).toHaveLength(2);
  });

  it('are reported by number if a span is invalid or was changed', async () => {
    await expect(load([well, { text: 'flu', spans: [span(0, 9)] }])).rejects.toThrow(
      /^Row 2 \(notes\.jsonl, line 2\): the span from 0 to 9 lies outside/,
    );
    const nested = { text: 'lung cancer', spans: [span(0, 4), span(0, 11)] };
    const { notes } = await load([well, nested, nested]);
    expect(notes.map(({ message }) => message)).toEqual([expect.stringContaining('Spans overlap in 2 rows (2, 3).')]);
  });
});
