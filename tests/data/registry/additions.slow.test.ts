// Adding the rows of further files to a dataset.

import { cpSync, readdirSync } from 'node:fs';
import { join, basename } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import {
  growingDataset,
  labelledInApp,
  letter,
  letterFile,
  letters,
  openGrowing,
  type Letter,
} from '../../support/growing-dataset.ts';
import { DatasetTable, type JoinedRow } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { compareRows } from '../../../src-enclave/workflows/runs/table/compare-models.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { isLockFile } from '../../../src-enclave/common/base/folder-lock.ts';
import { caseCount } from '../../support/soak.ts';
import { maskAll } from '../../support/steward.ts';
import { noLabelFilter } from '../../../src-enclave/common/schemas/datasets/label-review.ts';
import { isScored, predictTable } from '../../../src-enclave/workflows/runs/table/predict-table.ts';
import { saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { unseenBy } from '../../../src-enclave/data/registry/table/unseen-rows.ts';

const dataset = 'letters';
const unlabelled = { columns: ['note_id', 'patient', 'note'] };

it('merges by record ID, keeps a correction with its history, and leaves out a withdrawn patient', async () => {
  const site = await growingDataset();
  await site.label(0, 0);
  await site.withdraw('004');
  const file = [
    letter(0),
    letter(1, { ward: 'South' }),
    letter(2, { note: 'right knee, call 020 7946 0958' }),
    ...letters(3, 50),
    letter(49),
  ];
  const planned = await site.labels.planAddition({ dataset, path: letterFile(file) });
  expect(planned).toMatchObject({
    matchedBy: 'note_id',
    added: 19,
    changed: 2,
    unchanged: 27,
    changedTexts: 1,
    keptValues: 1,
    leftOut: { withdrawn: 2, repeated: 1 },
  });
  expect(site.data.datasets.nextVersion(dataset)).toBe(2);
  await site.labels.add({ dataset, replacesTexts: false });
  const rows = await site.rows();
  expect(rows.slice(0, 2)).toMatchObject([
    { human: ['north'], status: 'corrected' },
    { human: ['south'], status: 'imported' },
  ]);
  expect([rows.length, rows.at(-1)?.id, rows[2]?.source.first]).toEqual([48, '0049', 'right knee, call [PHONE]']);
  expect((await site.labels.text({ dataset, row: 0 })).history).toMatchObject([{ values: ['south'], by: null }]);
  expect((await site.labels.text({ dataset, row: 1 })).history).toMatchObject([
    { values: ['north'], fileName: 'letters.csv' },
  ]);
  expect((await site.rows(1)).map(({ id, source }) => [id, source.first])).toEqual(
    letters(0, 30)
      .toSpliced(3, 1)
      .map(({ note_id, note }) => [note_id, note]),
  );
  expect(await site.add(file)).toMatchObject({ added: 0, changed: 0, unchanged: 48 });
  const { card, train, test } = await site.train();
  expect([card.version, [...train, ...test].find(({ row }) => row === 0)?.label]).toEqual([3, 0]);

  await site.importRows(letters(0, 30));
  await site.labels.restore({ dataset });
  expect((await site.rows())[0]).toMatchObject({ human: ['north'], status: 'corrected' });
  site.data.datasets.remove(dataset);
  await site.data.datasets.eraseRemoved();
  expect(readdirSync(join(site.home, 'vault/content'))).toEqual([]);
});

it('merges by text without an ID, with the site’s patterns, and reads columns in another order and case', async () => {
  const sitePatterns = [{ name: 'Bed', pattern: 'BED-\\d+', class: 'record-number' }];
  const site = await growingDataset({
    fields: { recordId: undefined },
    answers: { identifiers: { ...maskAll, sitePatterns } },
  });
  const file = [...letters(25, 35), letter(35, { note: 'moved to BED-7' })].map(({ note = '', patient = '' }) => ({
    Clinic: 'A',
    Note: note,
    Patient: patient,
  }));
  expect(await site.add(file)).toMatchObject({
    matchedBy: null,
    added: 6,
    unchanged: 5,
    newColumns: ['Clinic'],
    absentColumns: ['ward'],
  });
  expect((await site.rows()).at(-1)).toMatchObject({
    status: 'empty',
    source: { first: expect.not.stringContaining('BED') },
  });
  const { train, test } = await site.train();
  expect(train.length + test.length).toBe(30);
});

it.each([true, false])('keeps a text that an earlier release redacted differently (record IDs: %s)', async (hasIds) => {
  const site = await growingDataset({
    rows: [letter(0, { note: 'seen by [NAME] today' }), ...letters(1, 30)],
    fields: hasIds ? {} : { recordId: undefined },
  });
  site.data.vault.database.run('delete from import_choices');
  site.data.vault.database.run(`update dataset_version set card = json_set(card, '$.identifiers.version', 'earlier')`);
  expect(await site.add([letter(0, { note: 'seen by the cook today' }), letter(30)])).toMatchObject({
    added: 1,
    changed: 0,
    unchanged: 1,
  });
});

it('names the cause of a file that does not fit, and changes nothing', async () => {
  const site = await growingDataset();
  await site.withdraw('0099');
  const before = await site.rows();
  const files: readonly (readonly [readonly Letter[], string])[] = [
    [[{ note_id: '0030', patient: '001', text: 'fever', ward: 'north' }], 'no column “note”'],
    [[letter(30), letter(31, { note_id: '0030' })], 'Rows 1 and 2 have the same record ID'],
    [[letter(7, { note_id: '7' })], '“note_id” in row 1 differs from the stored IDs in its leading zeros'],
    [[letter(30), letter(31, { note_id: '31' })], '“note_id” in row 2 differs'],
    [[letter(41, { patient: '2' })], 'patient ID in row 1 differs from a known one only in its leading zeros'],
    [[letter(31, { note_id: '0001' })], 'belongs to another patient'],
    [[letter(1, { note: 'another letter' })], 'come with another text'],
    [[letter(30, { ward: 'east' })], 'a label that Letters does not use (north, south)'],
  ];
  for (const [rows, cause] of files) await expect(site.add(rows)).rejects.toThrow(cause);
  expect(await site.add([letter(41, { patient: '99' })])).toMatchObject({ added: 0, leftOut: { withdrawn: 1 } });
  expect([await site.rows(), site.data.datasets.nextVersion(dataset)]).toEqual([before, 2]);

  await site.labels.planAddition({ dataset, path: letterFile([letter(30)]) });
  await site.withdraw('031');
  await expect(site.labels.add({ dataset, replacesTexts: false })).rejects.toMatchObject({ code: 'not-permitted' });
});

const side = (label: string): string => JSON.stringify([{ start: 0, end: 4, label }]);

it.each([
  ['multi-label', '["b"]', '["a","b"]', 'a; b'],
  ['spans', side('b'), side('a'), 'a: right'],
  ['generation', 'rest', 'sleep', 'sleep'],
  ['fields', undefined, 'south', 'south'],
] as const)('adds rows with and without values to a dataset for %s', async (task, first, later, shown) => {
  const site = await growingDataset({
    task,
    rows: letters(0, 30, first ? { ward: first } : {}),
    answers: { identifiers: { ...maskAll, confirmedReading: true } },
  });
  expect(await site.add([letter(29, first ? { ward: first } : {}), letter(30, { ward: later })])).toMatchObject({
    added: 1,
    unchanged: 1,
  });
  expect(await site.add(letters(30, 32), unlabelled)).toMatchObject({ added: 1, unchanged: 1 });
  expect((await site.rows()).slice(-2).map(({ human }) => human)).toEqual([[shown], null]);
  const [row, by] = [31, 'Dr Ash'];
  if (task === 'multi-label') await site.label(row, 1);
  else if (task === 'fields')
    await saveForm(
      site.data,
      { dataset, version: 3, row, by, entries: [{ name: 'ward', entry: 'north' }] },
      Date.now(),
    );
  else
    await site.labels.correct({
      dataset,
      row,
      by,
      value: task === 'spans' ? [{ start: 0, end: 4, label: 'a' }] : 'call 020 7946 0958',
    });
  const { train, test } = await site.train();
  const entered = { 'multi-label': 'a', spans: 'a: left', generation: 'call [PHONE]', fields: 'north' }[task];
  expect([train.length + test.length, (await site.rows()).at(-1)]).toMatchObject([
    32,
    { id: '0031', human: [entered], by },
  ]);
  expect((await site.rows(2)).at(-1)?.id).toBe('0030');
});

it('checks the model on a sample of added test rows, which show no prediction', async () => {
  const site = await growingDataset();
  await site.add(letters(30, 200), unlabelled);
  const predict = async (rows: readonly unknown[]) => rows.map(() => [{ value: 'north', isConfident: false }]);
  const watching = { signal: new AbortController().signal, onProgress: () => {}, isUnseen: () => true };
  await predictTable(
    new DatasetTable(site.data, dataset, Date.now),
    { identity: 1, chunkRows: 50, predict },
    { id: 'run', from: 'run', isTestRun: false },
    watching,
  );
  const page = async () =>
    await site.labels.page({ dataset, page: 0, filter: { ...noLabelFilter, part: 'test', isToReview: true } });
  const { rows, sample } = await page();
  expect([sample, rows.filter(({ predicted }) => predicted !== null)]).toEqual([
    { open: 20, checked: 0, right: 0 },
    [],
  ]);
  for (const [at, { row }] of rows
    .filter(({ status }) => status === 'sample')
    .slice(0, 3)
    .entries())
    await site.label(row, at % 2);
  expect((await page()).sample).toEqual({ open: 17, checked: 3, right: 2 });
});

it.each([
  [6, 0, 'better'],
  [5, 0, 'unclear'],
  [2, 10, 'worse'],
  [1000, 1000, 'unclear'],
])('judges a model that gains %i rows and loses %i as %s', (gained, lost, verdict) => {
  const rightIf = (isGained: boolean) =>
    new Map(Array.from({ length: gained + lost }, (_, row) => [row, row < gained === isGained]));
  expect(compareRows(rightIf(false).set(-1, true), rightIf(true))).toEqual({
    rows: gained + lost,
    rightInUse: lost,
    rightOther: gained,
    verdict,
  });
});

const seeds = Array.from({ length: caseCount({ usual: 2, soak: 40 }) }, (_, seed) => seed);

it.each(seeds)(
  'loses no entered label and scores no model on a seen row, through additions, withdrawals and kills (seed %i)',
  async (seed) => {
    const random = createRandom(seed, 'additions');
    let site: Awaited<ReturnType<typeof openGrowing>> = await growingDataset(seed % 2 ? { fields: labelledInApp } : {});
    const entered = new Map<string | null, string>();
    const sets = new Map<string | null, string>();
    const withdrawn = new Set<string | undefined>();
    const models: Awaited<ReturnType<typeof site.train>>[] = [];
    const label = async ({ row, id }: JoinedRow): Promise<void> => {
      const chosen = random.integer(2);
      await site.label(row, chosen);
      entered.set(id, chosen ? 'south' : 'north');
    };
    const add = async () => {
      const from = random.integer(120);
      // Some letters are revised, and some repeat the text of another patient's.
      const file = letters(from, from + 15).map((one) =>
        random.integer(5) > 0
          ? one
          : { ...one, note: letter(random.integer(120))['note'] ?? '', ward: random.integer(2) ? 'north' : 'south' },
      );
      await site
        .add(file, { replacesTexts: true, ...(random.integer(2) === 0 && unlabelled) })
        .catch((error: unknown) => {
          // A repeated text may be that of a withdrawn patient.
          if (!String(error).includes('text of a withdrawn patient')) throw error;
        });
    };
    /** A copy that is made between two turns of the event loop is what a kill would leave on the disk. */
    const kill = async (work: Promise<unknown>): Promise<void> => {
      const [files, home] = [() => readdirSync(join(site.home, 'vault/content')).join(), temporaryFolder()];
      const state = { isDone: false };
      const ended = work.finally(() => (state.isDone = true));
      for (let [left, before] = [random.integer(5), files()]; left > 0 && !state.isDone; await nextTurn())
        if (before !== (before = files())) left--;
      // A file may be renamed by a call that is already under way, so the copy waits for that.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
      cpSync(site.home, home, { recursive: true, filter: (path) => !isLockFile(basename(path)) });
      await ended;
      site = await openGrowing(home);
    };
    const steps = [
      add,
      async () => await kill(add()),
      async () => await kill(site.train()),
      async () => void models.push(await site.train()),
      async () => await label(expectDefined(random.shuffle(await site.rows())[0], 'row')),
      async () => {
        const { patient = '' } = letter(random.integer(40));
        withdrawn.add(patient);
        await site.withdraw(patient);
      },
    ];
    for (const row of await site.rows()) await label(row);
    models.push(await site.train());
    for (let step = 0; step < 20; step++) {
      await steps[random.integer(steps.length)]?.();
      const rows = await site.rows();
      const values = new Map(rows.map(({ id, human }) => [id, human?.[0]]));
      expect(values.size).toBe(rows.length);
      for (const [id, value] of entered)
        expect(values.get(id), `${id}`).toBe(withdrawn.has(letter(Number(id))['patient']) ? undefined : value);
      for (const {
        source: { person },
        part,
      } of rows)
        expect(sets.set(person, sets.get(person) ?? part).get(person)).toBe(part);
      for (const { card, train } of models) {
        const isUnseen = await unseenBy(site.data, [card]);
        const scored = rows.filter((row) => isScored(row, isUnseen));
        expect(scored.length).toBeGreaterThan(0);
        expect(
          scored.filter(({ source }) =>
            train.some(({ first, person }) => first === source.first || person === source.person),
          ),
        ).toEqual([]);
      }
    }
  },
);
