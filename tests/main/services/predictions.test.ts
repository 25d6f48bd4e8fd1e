import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import type { FileQuestion } from '../../../src-enclave/common/schemas/datasets/file-questions.ts';
import { describeFailure } from '../../../src-main/services/described-failures.ts';
import { Predictions } from '../../../src-main/services/predictions.ts';
import { Tickets } from '../../../src-main/services/tickets.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { predicted } from '../../support/tried-models.ts';

it('keeps the uploaded file after a question, stop or failure until the predictions are complete, and runs one file at a time', async () => {
  const folder = temporaryFolder();
  const path = join(folder, 'upload.csv');
  writeFileSync(path, 'text\n');
  const tickets = new Tickets();
  const { ticket } = await tickets.issue(path, true);
  const failures = [new Failure('cancelled', 'Stopped.'), new Failure('disk-full', 'The disk is full.')];
  const question: FileQuestion = { kind: 'id-kind', idKinds: ['hospital'] };
  const asked: unknown[] = [];
  const predictions = new Predictions({
    tickets,
    models: {
      predict: async (order) => {
        asked.push(order);
        if (order.request.answers?.idKind === undefined) return { question };
        const failure = failures.shift();
        return await (failure === undefined ? Promise.resolve(predicted) : Promise.reject(failure));
      },
      predictRest: async () => {},
    },
    deliver: (place, saved) => ({ ...saved, download: join(place, saved.fileName) }),
    describe: (error) => describeFailure(error, []),
    onChanged: () => {},
  });
  const columns = { text: 'text', pair: null, id: null, label: null };
  const request = { reading: { encoding: null, sheet: null }, columns, format: 'csv', language: 'en' } as const;
  const order = { id: 'pilot-ash', from: 'study', request, folder } as const;
  predictions.start({ ...order, ticket });
  expect(() => predictions.start({ ...order, ticket })).toThrow('already running for another file');
  await expect.poll(() => predictions.state).toMatchObject({ state: 'stopped', question, failure: null });
  predictions.proceed({ idKind: 'hospital' });
  predictions.onProgress({ done: 1, of: 2, secondsLeft: null });
  await expect.poll(() => predictions.state).toMatchObject({ state: 'stopped', progress: { done: 1 }, failure: null });
  predictions.proceed({});
  await expect.poll(() => predictions.state).toMatchObject({ state: 'failed', failure: { code: 'disk-full' } });
  expect(existsSync(path)).toBe(true);
  predictions.proceed({});
  const result = { ...predicted, saved: { ...predicted.saved, download: join(folder, predicted.saved.fileName) } };
  await expect.poll(() => predictions.state).toMatchObject({ state: 'done', failure: null, result });
  const answered = { ...order, path, request: { ...request, answers: { idKind: 'hospital' } } };
  expect(asked).toEqual([{ ...order, path }, answered, answered, answered]);
  expect(existsSync(path)).toBe(false);

  predictions.start({ id: 'pilot-ash', from: 'study', dataset: 'letters' });
  await expect
    .poll(() => predictions.state)
    .toMatchObject({ state: 'done', fileName: null, dataset: 'letters', result: null });
});
