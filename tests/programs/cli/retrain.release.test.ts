// After a withdrawal: the run that had learned from the rows is trained again without them, and the certificate says so.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { connectedCommands } from '../../../src-enclave/programs/cli/train/connected-commands.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { certificateOf, verifyCertificate } from '../../../src-enclave/data/registry/withdrawal.ts';
import { shortRows } from '../../support/cli-data.ts';
import {
  importFile,
  openStewardData,
  pilotApproval,
  pilotStudy,
  questionAnswers,
  writePassphrase,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { fakeContext } from './support/fake-context.ts';
import { withdraw } from '../../support/withdraw.ts';

it('retrains a run without the withdrawn rows, and signs the certificate again', async () => {
  const folder = temporaryFolder();
  const dataRoot = join(folder, 'home');
  const passphraseFile = writePassphrase(folder);
  const steward = async <Result>(work: (data: HospitalData) => Promise<Result>): Promise<Result> => {
    const data = await openStewardData(dataRoot);
    return await work(data).finally(() => data.close());
  };
  const cloister = async (...words: string[]) => {
    const context = fakeContext({ dataRoot, nowMs: Date.now(), commands: connectedCommands(join(dataRoot, 'ledger')) });
    const exitCode = await runProgram([...words, '--passphrase-file', passphraseFile, '--json'], context);
    return { exitCode, last: context.stdout.objects.at(-1) };
  };
  const rows = shortRows(60);
  const source = join(folder, 'data.csv');
  writeFileSync(source, ['pid,chq,faq,entails', ...rows, ''].join('\n'));
  await steward(async (data) => {
    data.records.add(pilotStudy, Date.now());
    data.records.add(pilotApproval, Date.now());
    await importFile(data, source, questionAnswers());
  });

  const model = await writeTinyModel(join(folder, 'tiny'));
  const dataset = ['--dataset', 'questions', '--study', 'pilot'];
  const small = ['--model', model, '--epochs', '1', '--batch', '8', '--max-tokens', '32', '--threads', '1'];
  const trained = await cloister('train', ...dataset, ...small, '--out', join(folder, 'alone'));
  expect(trained.last).toMatchObject({ kind: 'result' });
  const keys = rows.slice(0, 10).map((row) => row.split(',')[0] ?? '');
  await steward(async (data) => {
    const request = { scope: 'list', keys, dataset: null } as const;
    const options = { ...data, hospital: 'Northern General', nowMs: () => Date.now() };
    await data.log.use(async (log) => await withdraw(request, { ...options, log }));
  });

  const again = await cloister('consent', 'retrain', 'WC-0001');
  expect(again).toMatchObject({ exitCode: 0, last: { certificate: { certificate: { id: 'WC-0001' } } } });
  await steward(async ({ vault, datasets }) => {
    const [before, after] = datasets.usesOf('questions');
    const signed = certificateOf(vault, 'WC-0001');
    expect(signed.certificate.retrained).toEqual([{ run: before?.run, by: after?.run, atMs: expect.any(Number) }]);
    expect(signed.certificate.notUndone[0]?.models).toEqual(before?.models.map(({ sha256 }) => sha256));
    expect(verifyCertificate(Buffer.from(JSON.stringify(signed)), null).isGenuine).toBe(true);
    expect((before?.rowsUsed ?? 0) - (after?.rowsUsed ?? 0)).toBe(10);
    expect(after?.models[0]?.sha256).not.toBe(before?.models[0]?.sha256);
    await Promise.resolve();
  });
  expect(await cloister('consent', 'retrain', 'WC-0001')).toMatchObject({ exitCode: 2, last: { code: 'run-missing' } });
});
