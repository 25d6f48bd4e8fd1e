// The enclave's data service with a labelled dataset, in the test's own process.

import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createDataService } from '../../src-enclave/programs/desktop/data/data-service.ts';
import type { ImportAnswers } from '../../src-enclave/common/schemas/datasets/import-steps.ts';
import { noKeystore } from '../../src-enclave/security/storage/keystore.ts';
import { labelAll } from './labelled-letters.ts';
import { importFile, modelsInTest, passphrase, pilotApproval, pilotStudy, prepareStore } from './steward.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { labellingAnswers, writeUnlabelledLetters } from './unlabelled-letters.ts';

export async function serviceIn(home: string) {
  prepareStore(home);
  const options = { dataRoot: home, keystore: noKeystore, nowMs: () => Date.now(), paths: [], ...modelsInTest };
  const service = createDataService({ ...options, emit: () => {}, onTestRunImported: () => {} });
  onTestFinished(service.end);
  await service.vault.unlock(passphrase);
  return { home, service, data: service.vault.expectOpen(), labels: service.handlers.labels };
}

type Letters = {
  readonly write?: (path: string) => void;
  readonly answers?: ImportAnswers;
  readonly labelsOf?: Parameters<typeof labelAll>[2];
};

/** Imports the dataset `letters`, by default 60 letters of 30 patients, and labels it unless the file has labels. */
export async function labelledService({ write, answers = labellingAnswers(), labelsOf }: Letters = {}) {
  const opened = await serviceIn(temporaryFolder());
  const path = join(temporaryFolder(), 'letters.csv');
  if (write === undefined) writeUnlabelledLetters(path, 60);
  else write(path);
  for (const record of [pilotStudy, pilotApproval]) opened.data.records.add(record, Date.now());
  const card = await importFile(opened.data, path, answers);
  if (card.toLabel !== undefined) await labelAll(opened.data, card, labelsOf);
  return { ...opened, card };
}
