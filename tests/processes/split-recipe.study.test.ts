// A split study with the whole recipe of a classifier, as `cloister study --cut` creates it.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { askServer } from '../../src-enclave/programs/hospital/query-split-model.ts';
import type { ServerAnswer } from '../../src-enclave/common/schemas/study/hospital-events.ts';
import { rowsUsed } from '../../src-enclave/common/schemas/study/rows-used.ts';
import { openRecordedStudy, recordStudy } from '../support/federation/recorded-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wardNotes } from '../support/ward-notes.ts';
import { sumBy } from '../../src-enclave/common/base/sums.ts';
import { floatTensors, readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';

const rowsOf = (hospital: string): string => wardNotes(hospital, 60);

it('publishes the linear stage first, and tells hospitals and office which model was kept', async () => {
  const flags = '--hospitals ash,birch,cedar --cut 1 --adapter prefix --rounds 3 --epochs 1 --results pooled';
  const { terms, hospitals, officeNews } = await recordStudy({ folder: temporaryFolder(), flags, rowsOf });
  const { events } = expectDefined(hospitals.get('ash'), 'ash');
  expect(events.findLast(({ kind }) => kind === 'members')).toMatchObject({ awaited: [] });
  expect(new Set(events.flatMap((event) => (event.kind === 'server-step' ? event.round : [])))).toEqual(
    new Set([2, 3]),
  );
  expect(rowsUsed(terms, events, false)).toMatchObject({
    rounds: [1, 2, 3],
    passes: 3,
    participation: { stages: [{ stage: 'linear' }, { stage: 'rounds', sums: 2, own: 2 }] },
  });
  // One word gives the label away, so fine-tuning cannot improve on the linear stage.
  expect(events.findLast(({ kind }) => kind === 'evaluation')).toMatchObject({
    split: 'test',
    metrics: { accuracy: 1, keptModel: 'linear-stage', fineTuning: 'discarded' },
  });
  expect(officeNews.findLast(({ kind }) => kind === 'view')).toMatchObject({ view: { fineTuning: 'discarded' } });
});

it('keeps SPF’s deltas on the server until the end, and then gives the same ones to hospital, validator and office', async () => {
  const folder = temporaryFolder();
  const flags =
    '--hospitals ash --validators birch --results by-hospital --cut 1 --spf 0.5 --rounds 2 --epochs 1 --learning-rate 0.002';
  const { terms, hospitals, officeNews } = await recordStudy({ folder, flags, rowsOf });
  const deltasIn = (adapter: string) => floatTensors(readSafetensorsFile(join(adapter, 'sparse_deltas.safetensors')));
  const [first, last] = officeNews.flatMap((news) => (news.kind === 'saved' ? [deltasIn(news.folder)] : []));
  const deltas = [...expectDefined(last, 'deltas').values()];
  expect(deltas.every(({ values }) => values.some((value) => value !== 0))).toBe(true);
  expect(first).not.toEqual(last);
  expect(terms.deltaBytes).toBe(sumBy(deltas, ({ values }) => values.byteLength));
  for (const [name, { events, frames }] of hospitals) {
    expect(deltasIn(events.find((event) => event.kind === 'finished')?.folder ?? '')).toEqual(last);
    expect(frames.filter((frame) => Buffer.from(frame).includes('"want-delta"'))).toHaveLength(deltas.length);
    expect(existsSync(join(folder, name, 'sparse-deltas'))).toBe(false);
  }
});

it('answers with the word features of a model that the server keeps, and logs the words of the query', async () => {
  const folder = temporaryFolder();
  const flags = '--hospitals ash --cut 1 --spf 0.5 --rounds 1 --epochs 1 --keep-model';
  const study = await openRecordedStudy({ folder, flags, rowsOf });
  await study.join('ash');
  const [answers, logged] = [new Array<ServerAnswer>(), new Set<string>()];
  const invitation = readFileSync(join(folder, 'study/send/ash.cloister-study'), 'utf8');
  const link = { invitation, officeKey: null, padFolder: null, reattestEveryMs: 3_600_000 };
  const computer = { folder: join(folder, 'ash'), storeRoot: join(folder, 'store/models'), threads: 1 };
  const how = { pair: null, maxNewTokens: 1, temperature: 0, topP: 1, seed: 1 };
  for (const side of ['left', 'right'])
    await askServer(
      { isAsking: true, ...link, ...computer, ...how, question: `mild pain of the ${side} knee with fever` },
      {
        connect: study.connectAs('ash'),
        emit: () => undefined,
        log: async (entries) => await Promise.resolve(entries.forEach(({ kind }) => logged.add(kind))),
        signal: study.stop.signal,
      },
      (answer) => answers.push(answer),
    );
  const [left, right] = answers.map((answer) => (answer.kind === 'classified' ? answer.classes[0]?.share : null));
  expect(left).toBeGreaterThan(0.9);
  expect(right).toBeLessThan(0.1);
  expect(logged).toEqual(new Set(['question-states', 'question-words']));
});
