// A dataset of made-up letters to which further files are added, through the app's own calls.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { noteOf } from './model-reader.ts';
import { DatasetTable, type JoinedRow } from '../../src-enclave/data/registry/table/dataset-table.ts';
import {
  type ImportAnswer,
  type ImportAnswers,
  importStepIds,
} from '../../src-enclave/common/schemas/datasets/import-steps.ts';
import type { Task } from '../../src-enclave/common/schemas/tasks/index.ts';
import { importFile, pilotApproval, pilotStudy, questionAnswers } from './steward.ts';
import { keepValues } from '../../src-enclave/data/registry/table/keep-values.ts';
import { openGranted } from '../../src-enclave/programs/hospital/data-questions.ts';
import { serviceIn } from './label-service.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { toLabelSchema } from '../../src-enclave/common/schemas/datasets/labelling.ts';
import { withdraw } from './withdraw.ts';

export type Letter = Readonly<Record<string, string>>;

/** Letter `at` belongs to one of 40 patients. Both IDs have leading zeros. */
export const letter = (at: number, change: Letter = {}): Letter => ({
  note_id: String(at).padStart(4, '0'),
  patient: String(1 + (at % 40)).padStart(3, '0'),
  note: `${at % 2 ? 'left' : 'right'} ${noteOf(`letter ${at}`)}`,
  ward: at % 2 ? 'north' : 'south',
  ...change,
});

export const letters = (from: number, to: number, change: Letter = {}): Letter[] =>
  Array.from({ length: to - from }, (_, at) => letter(from + at, change));

export function letterFile(rows: readonly Letter[], columns = Object.keys(rows[0] ?? {})): string {
  const path = join(temporaryFolder(), 'letters.csv');
  const lines = [columns, ...rows.map((row) => columns.map((name) => `"${row[name]?.replaceAll('"', '""')}"`))];
  writeFileSync(path, lines.map((cells) => `${cells.join()}\n`).join(''));
  return path;
}

export async function openGrowing(home: string) {
  const opened = await serviceIn(home);
  const { data, labels } = opened;
  const dataset = 'letters';
  return {
    ...opened,
    async add(
      rows: readonly Letter[],
      { columns, replacesTexts = false }: { columns?: string[]; replacesTexts?: boolean } = {},
    ) {
      const summary = await labels.planAddition({ dataset, path: letterFile(rows, columns) });
      await labels.add({ dataset, replacesTexts });
      return summary;
    },
    async rows(version: number | null = null): Promise<JoinedRow[]> {
      const rows: JoinedRow[] = [];
      for await (const row of new DatasetTable(data, dataset, Date.now, version).rows()) rows.push(row);
      return rows;
    },
    async withdraw(patient: string, from: string | null = null) {
      const request = { scope: 'list', keys: [patient], dataset: from } as const;
      return await data.log.use(
        async (log) => await withdraw(request, { ...data, log, hospital: 'Ash', nowMs: Date.now }),
      );
    },
    label: async (row: number, label: number) =>
      await labels.decide({ dataset, row, labels: [label], by: 'Dr Ash', resolves: false }),
    /** Saves the entered values, and returns the rows that a training under the import's permission gets. */
    async train() {
      await keepValues(data, dataset, Date.now());
      const granted = await opened.service.open({ dataset, study: 'pilot', kind: 'train' });
      return { card: granted.card, ...(await openGranted(async (key) => await granted.grantTo(key))).examples };
    },
  };
}

type Start = {
  readonly task?: Task;
  readonly rows?: readonly Letter[];
  readonly fields?: Partial<ImportAnswer<'fields'>>;
  readonly answers?: ImportAnswers;
};

export async function growingDataset({ task = 'classification', rows = letters(0, 30), fields, answers }: Start = {}) {
  const opened = await openGrowing(temporaryFolder());
  for (const record of [pilotStudy, pilotApproval]) opened.data.records.add(record, Date.now());
  const all = questionAnswers({
    task: { task, dataset: 'letters', title: 'Letters', noun: 'letter', description: '', licence: '' },
    fields: { columns: { patient: 'person', note: 'text', ward: 'answer' }, recordId: 'note_id', ...fields },
    split: {
      split: { kind: 'ratio', train: 0.7, validation: 0, test: 0.3, seed: 1 },
      duplicates: 'one-side',
      dropsLaterLetters: true,
    },
    ...answers,
  });
  const importRows = async (again: readonly Letter[]) => await importFile(opened.data, letterFile(again), all);
  await importRows(rows);
  /** Reads a file for a second dataset, and returns the import before it is signed. */
  async function beginSecond(path: string, change: ImportAnswers = {}) {
    const { imports } = opened.data;
    const { id } = await imports.begin(path);
    const given = { ...all, ...change, task: { ...all.task, ...change.task, dataset: 'second', title: 'Second' } };
    for (const step of importStepIds) await imports.answer(id, step, given[step]);
    return await imports.work(id);
  }
  return { ...opened, importRows, beginSecond };
}

export const labelledInApp: Partial<ImportAnswer<'fields'>> = {
  columns: { patient: 'person', note: 'text' },
  toLabel: toLabelSchema.parse({ labels: ['north', 'south'], question: 'Which ward?', proposes: false }),
};
