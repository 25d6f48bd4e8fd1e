import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished, vi } from 'vitest';
import { listInParallel, mapInParallel } from '../../../src-enclave/common/base/parallel/in-parallel.ts';
import { workerPool } from '../../../src-enclave/common/base/parallel/worker-pool.ts';
import { findingsJob } from '../../../src-enclave/data/import/findings-job.ts';
import { redactJob } from '../../../src-enclave/data/rows/redact-job.ts';
import type { Example } from '../../../src-enclave/data/rows/task-data.ts';
import { embeddedModels } from '../../../src-enclave/ml/model/built-in.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { RowStore } from '../../../src-enclave/security/storage/row-store.ts';
import { encodeJob } from '../../../src-enclave/ml/tasks/encode-job.ts';
import { expectSameWithWorkers, withWorkers } from '../../support/with-threads.ts';

const notes = Array.from({ length: 100 }, (_, at) => `${'No fever. '.repeat(at)}Seen on 3 May 2024 as ward-${at}.`);
const same = <Value>(value: Value): Value => value;
const ofNotes = { items: notes, inputOf: (note: string) => ({ texts: [note] }) };

it('finds and redacts the same identifiers, in the order of the rows', async () => {
  const patterns = [{ name: 'ward', pattern: String.raw`ward-\d+`, class: 'date' }];
  const found = await expectSameWithWorkers(['findings'], () => listInParallel(findingsJob, patterns, ofNotes, same));
  expect(found.map(([own]) => own?.[0]?.start)).toEqual(notes.map((note) => note.indexOf('3 May')));
  expect(found.at(-1)?.[0]?.at(-1)?.detector).toBe('site: ward');
  const rows = { items: notes, inputOf: (first: string) => ({ first, second: null, outcome: first }) };
  const redacted = await expectSameWithWorkers(['redact'], () =>
    listInParallel(redactJob, { masking: { style: 'words' }, task: 'generation' }, rows, same),
  );
  expect(JSON.stringify(redacted)).not.toContain('3 May');
});

it('gives the same tokens, and names the same row if a text is too long', async () => {
  const checkpoint = openCheckpoint(embeddedModels()['minilm-med']);
  onTestFinished(() => checkpoint.close());
  const onDisk = new RowStore<Example>(['first'], 0);
  const inputOf = (first: string, row: number) => onDisk.keep({ row, first, second: null, label: 0, answer: null });
  const encode = (maxTokens: number) => {
    const options = { task: 'classification', maxTokens, window: 64, whole: true } as const;
    const context = { tokenizer: checkpoint.tokenizer(), config: checkpoint.config, options };
    return listInParallel(encodeJob, context, { items: notes, inputOf }, same);
  };
  expect((await expectSameWithWorkers(['encode'], () => encode(1000))).at(-1)?.windows?.length).toBeGreaterThan(5);
  const refusal = await expectSameWithWorkers(['encode'], () =>
    encode(200).catch(({ code, message }) => `${code}: ${message}`),
  );
  expect(refusal).toMatch(/^data-invalid: The text in row \d\d exceeds/);
});

it('reads only a little ahead of an endless source, and closes it when cancelled', async () => {
  const [source, stop] = [{ read: 0, isClosed: false }, new AbortController()];
  async function* endless() {
    try {
      for (;;) yield source.read++;
    } finally {
      source.isClosed = true;
    }
  }
  const working = withWorkers(2, ['findings'], async () => {
    const items = { items: endless(), inputOf: () => ({ texts: ['well'] }), signal: stop.signal };
    for await (const [row] of mapInParallel(findingsJob, [], items)) if (row === 100) stop.abort();
  });
  await expect(working).rejects.toMatchObject({ code: 'cancelled' });
  expect(source.isClosed).toBe(true);
  expect(source.read).toBeLessThan(3000);
});

it('fails if a worker dies, and starts a new one for the next job', async () => {
  const find = () => withWorkers(1, ['findings'], () => listInParallel(findingsJob, [], ofNotes, same));
  const post = vi.spyOn(Worker.prototype, 'postMessage').mockImplementationOnce(function die(this: Worker) {
    void this.terminate();
  });
  onTestFinished(() => post.mockRestore());
  await expect(find()).rejects.toMatchObject({ code: 'engine-failed' });
  expect(await find()).toHaveLength(notes.length);
});

it.each([
  ['a second of work', { threads: 4, workedMs: 200 }, 800, 1, 0],
  ['three seconds of work', { threads: 4, workedMs: 200 }, 2800, 1, 3],
  ['the same with a large tokenizer', { threads: 4, workedMs: 200 }, 2800, 5, 0],
  ['a short job after long ones', { threads: 4, workedMs: 60_000 }, 30, 1, 0],
  ['a minute of work', { threads: 2, workedMs: 200 }, 60_000, 1, 2],
  ['--threads 1', { threads: 1, workedMs: 200 }, 60_000, 1, 0],
])('chooses the number of workers for %s', (_, pool, leftMs, startCost, workers) => {
  expect(workerPool.sizeFor.call(pool, 200, leftMs, startCost)).toBe(workers);
});
