// What an operator is given, and how it is found.

import { cpSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { layOutParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { readOfficeFolder, writeForOperator } from '../../../src-enclave/federation/server/office-folder.ts';
import { readStudyFiles } from '../../../src-enclave/federation/server/study-files.ts';
import { expectSendable } from '../../../src-enclave/workflows/runs/plan/sent-adapter.ts';
import { makeStudyOnDisk, simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';

it('the operator’s file has all that a server needs, also when it is in a mounted folder, but not the office’s key', async () => {
  const { study, terms, folder } = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
  const office = readOfficeFolder(study);
  const file = expectDefined(
    await writeForOperator(office, 'wss://study.example:7443', simulatedPolicy),
    'server file',
  );
  const mounted = join(folder, 'mounted');
  mkdirSync(mounted);
  cpSync(file, join(mounted, 'small.cloister-server'));
  for (const named of [file, mounted])
    expect(readStudyFiles(named)).toMatchObject({
      terms,
      officeKey: office.officeKey,
      server: 'wss://study.example:7443',
      policyBytes: Buffer.from(simulatedPolicy),
    });
  expect(readdirSync(mounted)).toEqual(['small.cloister-server']);
  // As servers were started before there was such a file.
  expect(readStudyFiles(study)).toMatchObject({ terms, officeKey: office.officeKey });
});

it('a study whose adapter is too large for a message is refused before anything is computed', () => {
  const adapter = (rows: number, ...sparse: string[]) => ({
    layout: layOutParameters([['a', [rows, 1024]]]),
    sparseParameterNames: new Set(sparse),
  });
  expect(() => expectSendable(adapter(190_000))).toThrow(/778 MB.* at most 512 MiB.*--rank/);
  expect(() => expectSendable(adapter(1000))).not.toThrow();
  const spf = adapter(190_000, 'a');
  expect(() => expectSendable(spf)).toThrow(/smaller --spf/);
  expect(() => expectSendable(spf, { split: { cut: 1 } })).not.toThrow();
});
