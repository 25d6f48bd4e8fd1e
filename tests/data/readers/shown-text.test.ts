// Cells that hold something else than what their writer saw: hospitals' databases keep letters as RTF, and empty cells as NULL.

import { expect, it } from 'vitest';

import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { readAll, write } from './reading.ts';

const quoted = (text: string): string => `"${text.replaceAll('"', '""')}"`;

async function shown(...cells: readonly string[]) {
  const content = `id,text\n${cells.map((cell, id) => `${id},${quoted(cell)}\n`).join('')}`;
  const { records, summary } = await readAll(write(temporaryFolder(), 'a.csv', content));
  return { texts: records.map(({ fields }) => fields['text']), notes: summary.notes };
}

it.each([
  [
    'RTF',
    String.raw`{\rtf1\ansi\ansicpg1252{\fonttbl{\f0 Arial;}}\f0 Gr\'f6\'dfe 3 cm\par „Narbe“}`,
    'Größe 3 cm\n„Narbe“',
  ],
  ['HTML', '<div>Gr&ouml;&szlig;e <b>3 cm</b></div><div>CRP < 5</div>', 'Größe 3 cm\nCRP < 5'],
  ['line breaks of HTML', 'Knee<br>Hip', 'Knee\nHip'],
])('reads the visible text of a cell of %s', async (_, written, text) => {
  const { texts, notes } = await shown(written, 'CRP < 5 and > 3, A&B', '{rtf} <5>');
  expect(texts).toEqual([text, 'CRP < 5 and > 3, A&B', '{rtf} <5>']);
  expect(notes).toMatchObject([{ code: 'marked-up', args: { count: 1 } }]);
});

it('treats NULL and Excel errors as empty, but keeps words such as None and NA', async () => {
  const { texts, notes } = await shown('NULL', '#NV', String.raw`\N`, 'None', 'null', 'NULL and void', 'NA');
  expect(texts).toEqual(['', '', '', 'None', 'null', 'NULL and void', 'NA']);
  expect(notes).toMatchObject([{ code: 'no-value', args: { count: 3 } }]);
});

it('repairs double-encoded UTF-8, in column names too', async () => {
  const once = 'id,Übersicht\n1,"Größe 3 cm, ‚à gauche‘ – 5 €"\n2,São Paulo\n';
  const twice = Buffer.from(Buffer.from(once).toString('latin1'));
  const path = write(temporaryFolder(), 'a.csv', twice);
  const { records, summary } = await readAll(path);
  expect(records.map(({ fields }) => fields['Übersicht'])).toEqual(['Größe 3 cm, ‚à gauche‘ – 5 €', 'São Paulo']);
  expect(summary.notes).toMatchObject([{ code: 'saved-twice', args: { count: 2 } }]);
  expect((await inspectSource(path)).columns.map(({ name }) => name)).toEqual(['id', 'Übersicht']);
  expect((await shown('SÃO PAULO', 'Âge: 50 ans', 'Ãlvaro')).texts).toEqual(['SÃO PAULO', 'Âge: 50 ans', 'Ãlvaro']);
});
