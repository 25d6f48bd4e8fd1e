// A table that release 0.1.0 (fee0670) began in float32 and that was killed after 128 of 160 made-up rows.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

function interrupted() {
  const folder = temporaryFolder();
  cpSync(join(import.meta.dirname, '../fixtures/released/prediction'), folder, { recursive: true });
  const resume = async (...more: string[]): Promise<unknown> => {
    const words = 'predict --adapter adapter --data many-notes.csv --text note --id patient --out many.csv --resume';
    const { lines } = await cliHere([...words.split(' '), '--threads', '1', ...more], folder, join(folder, 'home'));
    return JSON.parse(lines.at(-1) ?? 'null');
  };
  return { at: (name: string) => join(folder, name), resume };
}

const rowsOf = (path: string) =>
  parse<Record<string, string>>(readFileSync(path), { bom: true, columns: true }).map((row) => ({
    id: row['id'],
    label: row['label'],
    share: Number(row['p(yes)']),
  }));

it('resumes after the update, in an arithmetic that reproduces the saved predictions', async () => {
  const { at, resume } = interrupted();
  const saved = readFileSync(at('many.csv.unfinished/table.csv'), 'utf8');
  expect(await resume()).toMatchObject({ kind: 'result', rows: 160 });
  expect(readFileSync(at('many.csv'), 'utf8').startsWith(saved)).toBe(true);
  expect(rowsOf(at('many.csv'))).toEqual(
    rowsOf(at('expected.csv')).map((row) => ({ ...row, share: expect.closeTo(row.share, 2.5) })),
  );
});

it('is refused and kept if this release does not reproduce the saved predictions', async () => {
  const { at, resume } = interrupted();
  const lines = at('many.csv.unfinished/table.csv');
  const other = readFileSync(lines, 'utf8').replace('0.056853,0.943147', '0.066853,0.933147');
  writeFileSync(lines, other);
  expect(await resume('--arithmetic', 'float32')).toMatchObject({ code: 'run-exists' });
  expect(readFileSync(lines, 'utf8')).toBe(other);
  expect(existsSync(at('many.csv'))).toBe(false);
});
