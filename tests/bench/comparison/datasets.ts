// The public datasets of the comparison, and the rows that it takes from each. Rows are chosen by a hash of their content, so the choice
// does not depend on the order of a file and nobody picks it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { sha256OfJson } from '../../../src-enclave/common/base/digest.ts';
import type { Task } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { sentencesOfAbstract, sentencesOfReport } from './entity-rows.ts';

type Part = 'train' | 'validation' | 'test';
export type Row = Readonly<Record<string, string>>;

export type Dataset = {
  readonly title: string;
  readonly file: string;
  readonly task: Task;
  readonly measure: 'auroc' | 'accuracy' | 'microF1' | 'perplexity';
  /** Turns a row of the file into the rows to choose from. */
  readonly derive?: (row: unknown) => readonly Row[];
  /** The system prompt of a generative model. */
  readonly system?: string;
  /** The file's column for each flag of `cloister simulate`. */
  readonly columns: { readonly text: string } & Row;
  /** The column that dependent rows share, by default the text. Without a published split, only one row of each group is taken. */
  readonly group?: string;
  /** The column that holds the publisher's own split. */
  readonly part?: string;
  /** The dataset's entry in splits.json, which fills that column if the publisher made no split. */
  readonly storedSplit?: string;
  readonly sizes: Readonly<Record<Part, number>>;
  readonly isEligible?: (row: Row) => boolean;
  /** True if the model is the one that `--encoder` names, instead of the built-in one. */
  readonly hasOwnEncoder?: true;
  /** A published score on the same test set. tests/bench/README.md names its source. */
  readonly published?: string;
};

const shortTexts = { train: 400, validation: 100, test: 600 };
const longTexts = { train: 240, validation: 60, test: 300 };

const codiEsp = {
  file: 'codiesp-en.jsonl',
  task: 'classification',
  columns: { text: 'text', label: 'label' },
  part: 'part',
} as const;

const adverseEffects = {
  file: 'ade.csv',
  task: 'classification',
  measure: 'auroc',
  columns: { text: 'sentence', label: 'adverse' },
  group: 'pmid',
} as const;

const ncbi = {
  file: 'ncbi-disease.jsonl',
  derive: sentencesOfAbstract,
  task: 'spans',
  measure: 'microF1',
  columns: { text: 'text', label: 'spans' },
  group: 'article',
  part: 'part',
} as const;

const symptoms = {
  file: 'symptoms.csv',
  task: 'classification',
  measure: 'accuracy',
  columns: { text: 'symptoms', label: 'condition' },
} as const;

/** Leaves out MTS-Dialog's first test set, because MEDIQA-Sum 2023 used only the second. */
function withoutFirstTestSet(stored: unknown): readonly Row[] {
  const row = z.record(z.string(), z.string()).parse(stored);
  return row['id']?.startsWith('TestSet-1-') ? [] : [row];
}

/** These have their whole training sets, or 2,000 rows of a larger one. */
export const largeDatasets: Readonly<Record<string, Dataset>> = {
  'ade-2000': {
    ...adverseEffects,
    title: 'Adverse drug effects',
    part: 'part',
    storedSplit: 'ade',
    sizes: { train: 2000, validation: 200, test: 800 },
  },
  'ncbi-2000': {
    ...ncbi,
    title: 'NCBI diseases',
    sizes: { train: 2000, validation: 200, test: 891 },
    published: '85.3',
  },
  sections: {
    title: 'MTS-Dialog sections',
    file: 'mts-dialog.jsonl',
    derive: withoutFirstTestSet,
    task: 'classification',
    measure: 'accuracy',
    columns: { text: 'text', label: 'label' },
    part: 'part',
    sizes: { train: 1201, validation: 100, test: 200 },
    published: '80',
  },
  'codiesp-500': {
    ...codiEsp,
    title: 'CodiEsp cancer',
    measure: 'auroc',
    sizes: { train: 500, validation: 100, test: 250 },
  },
  'symptoms-698': {
    ...symptoms,
    title: 'Symptom2Disease',
    part: 'part',
    storedSplit: 'symptoms',
    sizes: { train: 698, validation: 95, test: 342 },
  },
};

const wholeNcbi = { ...ncbi, sizes: { train: 5197, validation: 890, test: 891 }, published: '85.3' };
const smallNcbi = { ...ncbi, sizes: { train: 400, validation: 60, test: 300 } };

export const datasets: Readonly<Record<string, Dataset>> = {
  ...largeDatasets,
  'ncbi-all': { ...wholeNcbi, title: 'All of NCBI' },
  'ncbi-all-bert': { ...wholeNcbi, title: 'All of NCBI, with BERT', hasOwnEncoder: true },
  ade: { ...adverseEffects, title: 'Adverse drug effects, 400 sentences', sizes: shortTexts },
  ncbi: { ...smallNcbi, title: 'NCBI, 400 sentences' },
  'ncbi-bert': { ...smallNcbi, title: 'NCBI, 400 sentences, with BERT', hasOwnEncoder: true },
  meddocan: {
    ...ncbi,
    title: 'MEDDOCAN, 400 sentences',
    file: 'meddocan.jsonl',
    derive: sentencesOfReport,
    sizes: { train: 400, validation: 60, test: 600 },
  },
  notes: {
    title: 'MTS-Dialog notes',
    file: 'mts-dialog.jsonl',
    task: 'chat',
    measure: 'perplexity',
    system: 'Write the clinical note.',
    columns: { text: 'text', answer: 'answer' },
    part: 'part',
    sizes: { train: 80, validation: 12, test: 60 },
    isEligible: ({ text = '', answer = '' }) => text.length + answer.length <= 200,
  },
  codiesp: { ...codiEsp, title: 'CodiEsp cancer, 240 reports', measure: 'auroc', sizes: { ...longTexts, test: 250 } },
  cancer: {
    ...codiEsp,
    title: 'CodiEsp cancer, all reports',
    measure: 'accuracy',
    sizes: { train: 500, validation: 250, test: 250 },
  },
  abstracts: {
    title: 'Medical Abstracts',
    file: 'medical_abstracts.csv',
    task: 'classification',
    measure: 'accuracy',
    columns: { text: 'medical_abstract', label: 'condition_label' },
    sizes: longTexts,
  },

  rqe: {
    title: 'RQE question pairs',
    file: 'rqe_train.csv',
    task: 'pair',
    measure: 'accuracy',
    columns: { text: 'chq', pair: 'faq', label: 'entails' },
    sizes: shortTexts,
  },
  symptoms: { ...symptoms, title: 'Symptom2Disease, 400 texts', sizes: shortTexts },
  qtype: {
    title: 'MedQuAD question types',
    file: 'medquad.jsonl',
    task: 'classification',
    measure: 'accuracy',
    columns: { text: 'question', label: 'qtype' },
    group: 'focus',
    sizes: shortTexts,
  },
  pubmedqa: {
    title: 'PubMedQA',
    file: 'pubmedqa.jsonl',
    task: 'context',
    measure: 'accuracy',
    columns: { text: 'question', pair: 'context', label: 'decision' },
    sizes: longTexts,
  },
  answers: {
    title: 'MedQuAD answers',
    file: 'medquad.jsonl',
    task: 'generation',
    measure: 'perplexity',
    columns: { text: 'question', answer: 'answer' },
    group: 'focus',
    sizes: { train: 120, validation: 16, test: 40 },
    isEligible: ({ answer = '' }) => answer.length <= 120,
  },
};

const rowNumbers = z.array(z.int()).transform((numbers) => new Set(numbers));
const splitSchema = z.object({ train: rowNumbers, val: rowNumbers, test: rowNumbers });

/** Adds each row's part from splits.json. An unlisted row is a training row if it has a group, and no held-out row has the same. */
function withStoredParts(stored: readonly unknown[], folder: string, name: string, group = ''): readonly Row[] {
  const splits = z.looseObject({}).parse(JSON.parse(readFileSync(join(folder, 'splits.json'), 'utf8')));
  const { train, val, test } = splitSchema.parse(splits[name]);
  const rows = z.array(z.record(z.string(), z.string())).parse(stored);
  const heldOut = new Set([...val, ...test].map((place) => rows[place]?.[group]));
  return rows.flatMap((row, place) => {
    if (test.has(place)) return { ...row, part: 'test' };
    if (val.has(place)) return { ...row, part: 'validation' };
    return train.has(place) || !heldOut.has(row[group]) ? { ...row, part: 'train' } : [];
  });
}

/** @throws Error if a row lacks a column that the dataset needs. */
export function readRows(folder: string, { file, columns, group, part, derive, storedSplit }: Dataset): readonly Row[] {
  const content = readFileSync(join(folder, file), 'utf8');
  const stored: readonly unknown[] = file.endsWith('.csv')
    ? parse(content, { columns: true, bom: true })
    : content
        .trim()
        .split('\n')
        .map((line): unknown => JSON.parse(line));
  const parted = storedSplit === undefined ? stored : withStoredParts(stored, folder, storedSplit, group);
  const rows = derive ? parted.flatMap(derive) : parted;
  const needed = [...Object.values(columns), group ?? [], part ?? []].flat();
  const read = z.array(z.object(Object.fromEntries(needed.map((name) => [name, z.string().trim()])))).safeParse(rows);
  if (!read.success) throw new Error(`Every row of ${file} needs text in the columns ${needed.join(', ')}.`);
  return read.data;
}

const firstOfEach = (groups: Iterable<readonly Row[]>): readonly Row[] =>
  [...groups].flatMap((rows) => rows.slice(0, 1));

/** Keeps one row for each input, and none for an input that occurs with different targets. */
function distinct(rows: readonly Row[], { text, pair = text, label, answer }: Dataset['columns']): readonly Row[] {
  const byInput = [...Map.groupBy(rows, (row) => JSON.stringify([row[text], row[pair]])).values()];
  return firstOfEach(byInput.filter((same) => Map.groupBy(same, (row) => row[label ?? answer ?? '']).size === 1));
}

function byHash(rows: readonly Row[], keyOf: (row: Row) => unknown = (row) => row): Row[] {
  return rows
    .map((row) => ({ row, hash: sha256OfJson(keyOf(row)) }))
    .toSorted((a, b) => (a.hash < b.hash ? -1 : 1))
    .map(({ row }) => row);
}

/** Fills the test, validation and training sets in turn, in the order of the groups' hashes. @throws Error if rows run out. */
export function chooseRows(all: readonly Row[], dataset: Dataset): Readonly<Record<Part, readonly Row[]>> {
  const { file, columns, group = columns.text, part: published, sizes, isEligible = () => true } = dataset;
  const groupOf = (row: Row): string | undefined => row[group];
  const candidates = distinct(byHash(all.filter(isEligible)), columns);
  const unused = byHash(firstOfEach(Map.groupBy(candidates, groupOf).values()), groupOf);
  const take = (part: Part): readonly Row[] => {
    const isInPart = (row: Row): boolean => published !== undefined && row[published] === part;
    const whole = all.filter(isInPart);
    if (whole.length === sizes[part]) return whole;
    const pool = published === undefined ? unused : candidates.filter(isInPart);
    if (pool.length < sizes[part])
      throw new Error(`${file} has only ${pool.length} of ${sizes[part]} rows for the ${part} set.`);
    return pool.splice(0, sizes[part]);
  };
  return { test: take('test'), validation: take('validation'), train: take('train') };
}
