// Rows of public sets for benchmarks, read from a folder that holds rqe_train.csv, medquad.jsonl and splits.json.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { loadDataset, type TaskDataset } from '../../src-enclave/data/rows/task-data.ts';
import { samples } from '../../src-enclave/common/schemas/datasets/samples.ts';

/** Sixteen diagnoses that 2.5 to 4.6% of CodiEsp's reports have. */
export const rareCodes = 'A15 B19 C64 E66 E78 F10 F32 G40 I25 I48 I82 J18 J90 K56 N17 R13'.split(' ');

const rows = z.array(z.int());
const splitSchema = z.object({ train: rows, val: rows, test: rows });
type Split = z.infer<typeof splitSchema>;

function splitsIn(folder: string): { readonly rqe: Split; readonly medquad_qtype: Split } {
  const splits: unknown = JSON.parse(readFileSync(join(folder, 'splits.json'), 'utf8'));
  return z.object({ rqe: splitSchema, medquad_qtype: splitSchema }).parse(splits);
}

/** The rows of medquad.jsonl on which written answers are measured. */
export function answersSplit(folder: string): Split {
  const { train, test } = splitsIn(folder).medquad_qtype;
  return { train: train.slice(0, 240), val: [], test: test.slice(0, 60) };
}

/** RQE's pairs or MedQuAD's answers; they have the columns of the samples. */
export async function publicRows(folder: string | undefined, set: 'pairs' | 'answers'): Promise<TaskDataset> {
  if (folder === undefined) throw new Error('Name the folder of the public sets first.');
  const scratch = mkdtempSync(join(tmpdir(), 'cloister-split-'));
  try {
    const split = join(scratch, 'split.json');
    writeFileSync(split, JSON.stringify(set === 'pairs' ? splitsIn(folder).rqe : answersSplit(folder)));
    const path = join(folder, set === 'pairs' ? 'rqe_train.csv' : 'medquad.jsonl');
    return await loadDataset({ task: samples[set].task, ...samples[set].columns, path, split, seed: 0 });
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
