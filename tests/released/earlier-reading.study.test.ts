// A run resumes with the rules by which it first read its file. Release 0.4.0 began to join the column `context` to the question.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { loadDataset } from '../../src-enclave/data/rows/task-data.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { journalEvery } from '../../src-enclave/workflows/runs/run-context.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf, type CliEnd } from '../support/cli-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeChats } from '../support/tiny-chats.ts';
import { sha256OfSource } from '../../src-enclave/data/readers/source-digest.ts';

const exchanges = Array.from({ length: 20 }, (_, bed) => ({
  instruction: `How is bed ${bed}?`,
  input: '',
  output: `Bed ${bed} is well.`,
}));
const withContext = exchanges.map((row) => ({ ...row, context: 'Ward round.' }));
const writeRows = (file: string, rows: readonly object[]): void =>
  writeFileSync(file, rows.map((row) => JSON.stringify(row)).join('\n'));

const readingWarnings = ({ events }: CliEnd): readonly string[] =>
  events.flatMap((event) => (event.kind === 'warning' && event.note?.code === 'earlier-reading' ? event.message : []));

/** Interrupts a run on `rows`, and removes the options that an earlier release did not record. */
async function interruptedRun(command: string, rows: readonly object[], unrecorded: readonly string[]) {
  const folder = temporaryFolder();
  await writeChats(folder);
  writeRows(join(folder, 'rows.jsonl'), rows);
  const flags = '--model tiny --task chat --data rows.jsonl --answers 0 --epochs 2 --batch 1 --out run';
  const words = `${command} ${flags}`.split(' ');
  const isJournalled = (event: RunEvent): boolean => event.kind === 'step' && event.step > journalEvery;
  expect((await runHere(words, folder, isJournalled)).error?.code).toBe('cancelled');
  const file = join(folder, 'run/options.json');
  const options = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(file, 'utf8')));
  expect(options['readerVersion']).toBe(4);
  writeFileSync(
    file,
    JSON.stringify(options, (key, value: unknown) => (unrecorded.includes(key) ? undefined : value)),
  );
  const resume = async (run: string) => await runHere([...words.slice(0, 1), '--resume', run], folder);
  return { folder, resume };
}

it.each(['train', 'simulate --hospitals 2 --rounds 1'])(
  'a run of 0.3.0 resumes without the context, and warns: %s',
  async (command) => {
    const { folder, resume } = await interruptedRun(command, exchanges, ['readerVersion', 'patientLevel']);
    cpSync(join(folder, 'run'), join(folder, 'plain'), { recursive: true });
    expect(readingWarnings(await resume('plain'))).toEqual([]);

    // Release 0.3.0 read the same texts from a file with a context, so only the file's hash differs in its run.
    const data = join(folder, 'rows.jsonl');
    const plan = join(folder, 'run/plan.json');
    const plainHash = await sha256OfSource(data);
    writeRows(data, withContext);
    writeFileSync(plan, readFileSync(plan, 'utf8').replace(plainHash, await sha256OfSource(data)));
    const end = await resume('run');
    expect(resultOf(end).resumed).toBe(true);
    expect(readingWarnings(end)).toEqual([expect.stringMatching(/0\.3\.0.* 20 rows .*“context”/)]);
    const weightsOf = (run: string): Buffer => readFileSync(join(folder, run, 'adapter/adapter_model.safetensors'));
    expect(weightsOf('run').equals(weightsOf('plain'))).toBe(true);
  },
);

it('a run of 0.4.0 resumes with the context', async () => {
  const { resume } = await interruptedRun('train', withContext, ['readerVersion']);
  const end = await resume('run');
  expect(resultOf(end).resumed).toBe(true);
  expect(readingWarnings(end)).toEqual([]);
});

it.each([
  [1, 20],
  [2, 22],
] as const)('version %i of the reader finds %i exchanges in a file of mixed formats', async (readerVersion, count) => {
  const path = join(temporaryFolder(), 'rows.jsonl');
  writeRows(path, [
    ...exchanges,
    { question: 'Who?', answer: 'A nurse.' },
    { instruction: 'Dose?', output: { mg: 5 } },
  ]);
  const columns = { text: 'conversation', answer: 'completion' };
  const { examples } = await loadDataset({
    path,
    task: 'chat',
    ...columns,
    split: '80/10/10',
    seed: 1,
    reading: { readerVersion },
  });
  expect(Object.values(examples).flat()).toHaveLength(count);
});
