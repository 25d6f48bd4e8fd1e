// Draws headings and cells, also from words that Cloister has never seen. Without a person's answer, only a plain value under a plain
// heading may let a patient in. The plain ones are listed here independently of the reader.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ConsentColumn } from '../../../src-enclave/common/schemas/datasets/consent-reading.ts';
import { ConsentWatch } from '../../../src-enclave/data/readers/consent/consent-watch.ts';

const settings = { seed: 131, numRuns: 1500 };
const plainHeadings = ['consent', 'Research consent', 'Einwilligung', 'opt_out', 'withdrawn', 'Widerruf'];
const plainCells = ['yes', 'no', 'ja', 'nein', 'TRUE', 'false', '1', '0', 'consented', 'granted', 'N/A'];

/** No word on Cloister's lists contains "zq". */
const unseenWord = fc.oneof(
  fc.string({ unit: 'grapheme', maxLength: 6 }).map((text) => `zq${text}`),
  fc.stringMatching(/^[a-zäßéłя]{0,5}zq[a-z]{0,5}$/),
);
const qualifier = fc.oneof(
  unseenWord,
  fc.constantFrom(
    'without',
    'ohne',
    'not',
    'never',
    'keine',
    'sans',
    'bez',
    'unable to',
    'rescinded',
    'except',
    '!',
    '≠',
  ),
);

/** Draws a plain phrase with further words before or after it. */
const qualified = (phrases: readonly string[]) =>
  fc
    .tuple(
      fc.constantFrom(...phrases),
      fc.array(qualifier, { minLength: 1, maxLength: 3 }),
      fc.nat(3),
      fc.constantFrom(' ', '_', '-', ': ', ', ', ' (', '.'),
    )
    .map(([phrase, words, at, separator]) => words.toSpliced(at, 0, phrase).join(separator));

const unclearCell = fc.oneof(qualified([...plainCells, 'consent', '2026-01-05']), unseenWord);
const anyCells = fc.array(fc.oneof(fc.constantFrom(...plainCells), unclearCell), { minLength: 1, maxLength: 25 });

/** Reads one patient for each cell as `--accept-consent` does, under a legal basis that needs no consent. */
function read(heading: string, cells: readonly string[], { group = '', columns = [] as ConsentColumn[] } = {}) {
  const watch = new ConsentWatch('patient', [], { columns, acceptsProposal: true });
  for (const [row, cell] of cells.entries()) {
    const fields = new Map([
      ['patient', `p${row}`],
      [heading, cell],
    ]);
    watch.addRecord({ file: 'a.csv', line: row, fields, ...(group && { groups: new Map([[heading, group]]) }) }, row);
  }
  const decisions = watch.sources.get(heading)?.patients.values() ?? [];
  return {
    stops: watch.unanswered.length > 0,
    usable: cells.filter((_, row) => watch.mayUse(`p${row}`, row, 'use')),
    // The register lifts a refusal only for a consent.
    consenting: [...decisions].flatMap(({ decision, patientId }) =>
      decision === 'consented' ? cells[Number(patientId.slice(1))] : [],
    ),
  };
}

const nobody = { stops: true, usable: [], consenting: [] };

it('stops at a cell that is not plain, and neither admits its patient nor records a consent', () => {
  const law = fc.property(fc.constantFrom(...plainHeadings), anyCells, unclearCell, (heading, others, cell) => {
    const { stops, usable, consenting } = read(heading, [...others, cell]);
    expect(stops).toBe(true);
    expect(plainCells).toEqual(expect.arrayContaining([...usable, ...consenting]));
  });
  fc.assert(law, settings);
});

it('admits nobody under a heading that mentions consent but is not plain', () => {
  const law = fc.property(qualified(plainHeadings), anyCells, (heading, cells) => {
    expect(read(heading, cells)).toEqual(nobody);
  });
  fc.assert(law, settings);
});

it('admits nobody if consent is mentioned in a group heading, or below one', () => {
  const law = fc.property(fc.constantFrom(...plainHeadings), qualifier, anyCells, (plain, other, cells) => {
    expect(read(plain, cells, { group: other })).toEqual(nobody);
    expect(read(other, cells, { group: plain })).toEqual(nobody);
  });
  fc.assert(law, { ...settings, numRuns: 300 });
});

it('applies an answer to its own value only', () => {
  const law = fc.property(fc.stringMatching(/^zq[a-z]{1,6}$/), qualifier, anyCells, (answered, word, others) => {
    const columns = [{ column: 'state', values: { [answered]: 'consented' } } as const];
    const cells = [answered, `${word} ${answered}`, ...others.filter((cell) => !cell.toLowerCase().includes(answered))];
    expect(read('state', cells, { columns })).toEqual({ stops: true, usable: [answered], consenting: [answered] });
  });
  fc.assert(law, { ...settings, numRuns: 300 });
});

it('needs no answer for plain values under a plain heading', () => {
  expect(read('consent', ['yes', 'no'])).toEqual({ stops: false, usable: ['yes'], consenting: ['yes'] });
  expect(read('opt_out', ['yes', 'no'])).toEqual({ stops: false, usable: ['no'], consenting: [] });
});
