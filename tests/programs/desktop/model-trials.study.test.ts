// A trained model of a study is tried like any other: on one case, with the words that decided, and on a file of cases.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { predictedSchema } from '../../../src-enclave/common/schemas/results/predictions.ts';
import { createModelTrials } from '../../../src-enclave/programs/desktop/models/model-trials.ts';
import { openRunFiles } from '../../../src-enclave/programs/desktop/runs/run-files.ts';
import { RunManager } from '../../../src-enclave/programs/desktop/runs/run-manager.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const adapter = join(import.meta.dirname, '../../fixtures/released/stored/finished-adapter');

it('makes predictions with the model of a study', async () => {
  const home = temporaryFolder();
  const files = openRunFiles(join(home, 'runs'));
  const runs = await RunManager.open({
    files,
    canContinue: () => false,
    work: async function* () {},
    onChanged: () => {},
    onRemoved: () => {},
    onPatch: () => {},
    notices: () => ({ moved: () => {}, flush: () => {} }),
    onStart: async () => {},
    nowMs: () => 0,
    paths: [],
  });
  const told: unknown[] = [];
  const { handlers, release } = createModelTrials({
    dataRoot: home,
    files,
    runs: () => runs,
    surroundings: { cores: 1, modelsFolder: join(home, 'models') },
    studyAdapter: async () => await Promise.resolve({ folder: adapter, isRedacted: true }),
    openDataset: async () => await Promise.reject(new TypeError('no dataset')),
    studyRows: async () => await Promise.reject(new TypeError('no rows')),
    studyDataset: async () => await Promise.resolve(null),
    storedData: async () => await Promise.reject(new TypeError('no stored data')),
    nowMs: () => 0,
    log: openAuditLog(join(home, 'ledger'), () => 0),
    emit: (_, payload) => void told.push(payload),
  });
  onTestFinished(release);
  const tried = { id: 'pilot-ash', from: 'study' as const };
  const typed = {
    text: 'Can I take aspirin with warfarin when my head hurts in the morning and nothing else has helped for a week?',
    pair: null,
  };
  const { labels, said, adapter: shares } = await handlers.tryIt({ ...tried, ...typed });
  expect(shares.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 5);
  const words = await handlers.decidingWords({ ...tried, ...typed });
  expect(said).toBe(labels[shares.indexOf(Math.max(...shares))]);
  expect(words?.answer).toBe(said);
  expect(words?.texts.map((ofText) => ofText.map(({ text }) => text).join(' '))).toEqual([typed.text]);

  expect(await handlers.rest(tried)).toBeNull();
  await expect(handlers.predictRest({ ...tried, dataset: 'letters' })).rejects.toMatchObject({
    code: 'option-invalid',
  });

  const path = join(home, 'cases.csv');
  const rows = [`007,A,${typed.text},TRUE`, '008,B,,false', '009,A,Is it safe to drive after an anaesthetic?,true'];
  writeFileSync(path, ['Case no,Ward,Question,Truth', ...rows].join('\n'));
  const reading = { encoding: null, sheet: null };
  const { labelled, suggested } = await handlers.fileColumns({ ...tried, path, reading });
  expect({ labelled, suggested }).toMatchObject({
    labelled: ['Truth'],
    suggested: { text: 'Question', id: 'Case no' },
  });
  const columns = { text: 'Question', pair: null, id: 'Case no', label: 'Truth' };
  const asked = { ...tried, path, folder: home, request: { reading, columns, format: 'csv', language: 'de' } } as const;
  const { summary, saved } = predictedSchema.parse(await handlers.predict(asked));
  expect(summary).toMatchObject({ rows: 3, withoutText: 1, shift: null, isMasked: true });
  expect(told.at(-1)).toMatchObject({ done: 3, of: 3 });
  const lines = readFileSync(join(home, saved.fileName), 'utf8').split('\r\n');
  expect(lines[0]).toBe('\uFEFFZeile;Kennung;Antwort;p(false);p(true);Textstelle;wahre Antwort;Hinweis');
  const [, id, , share = ''] = lines[1]?.split(';') ?? [];
  expect(id).toBe('"007"');
  expect(Number(share.replace(',', '.'))).toBeCloseTo(shares[0] ?? 0, 3);
  expect(lines[2]).toBe('2;"008";;;;;false;nicht beantwortet: kein Text');
  writeFileSync(path, `Case no,Question,Truth\n1,${typed.text.repeat(20)},true\n`);
  expect(await handlers.predict(asked)).toMatchObject({
    saved: { fileName: 'answers-cases-2.csv' },
    summary: { truncated: 1 },
  });

  writeFileSync(path, `Case no,Question,Truth,Consent\n1,${typed.text},true,yes\n2,${typed.text},true,B\n`);
  expect(await handlers.predict(asked)).toMatchObject({ question: { kind: 'consent', values: [{ value: 'b' }] } });
  const answered = { ...asked, request: { ...asked.request, answers: { consentValues: 'Consent::b=refused' } } };
  expect(await handlers.predict(answered)).toMatchObject({ summary: { rows: 1 } });
});
