// A hospital gets a study's estimate before it agrees in the app, and its choice of weights is kept.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { StudyFolder } from '../../../src-enclave/workflows/runs/study-folder.ts';
import { makeStudyOnDisk } from '../../support/federation/study-on-disk.ts';
import { freePort } from '../../support/free-port.ts';
import { openApp } from '../../support/open-app.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('estimates an invitation’s cost, refuses a path as the model name, and keeps the chosen weight format', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch'] });
  const { api, home, ticket } = await openApp();
  const file = join(study.folder, 'ash.cloister-study');
  await writeFile(file, study.invite('ash', `ws://127.0.0.1:${await freePort()}`));
  const { id, terms, termsHash } = await api.studies.open({ ticket: await ticket(file) });
  const [stored, quantised] = [await api.studies.cost({ terms }), await api.studies.cost({ terms, weights: 'int8' })];
  expect(quantised.memoryBytes).toBeLessThan(stored.memoryBytes);
  const other = { ...terms, model: { ...terms.model, name: study.folder } };
  await expect(api.studies.cost({ terms: other })).rejects.toMatchObject({ code: 'model-missing' });

  const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null };
  // The second agreement changes only the rows.
  for (const chosen of [{ weights: 'int8' } as const, {}]) {
    const data = { ticket: await ticket(join(study.folder, 'data.csv')), columns };
    await api.studies.agree({ id, termsHash, data, padBook: null, ...chosen });
    expect(JSON.parse(await readFile(join(StudyFolder.of(home, id).path, 'agreement.json'), 'utf8'))).toMatchObject({
      weights: 'int8',
    });
  }
});
