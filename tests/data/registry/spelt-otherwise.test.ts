// Exports write the same person and the same answer in more than one way: a withdrawal reaches all of them, and nobody sees an
// answer twice.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import { shortRows } from '../../support/cli-data.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { withdraw } from '../../support/withdraw.ts';

it('withdraws a patient whose ID one export writes as 1007 and another as 1007.0', async () => {
  const nowMs = (): number => Date.now();
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  data.records.add(pilotStudy, nowMs());
  data.records.add(pilotApproval, nowMs());
  const rows = shortRows(60).map((row) => row.split(',').slice(1));
  const { task } = questionAnswers();
  for (const [dataset, ending] of [
    ['plain', ''],
    ['floats', '.0'],
  ] as const) {
    const path = join(temporaryFolder(), 'data.csv');
    // Copied from a web page, every seventh answer ends with a blank of another kind and a sign that nobody sees.
    const written = rows.map(([chq, faq, entails], index) =>
      [1000 + index + ending, chq, faq, index % 7 === 0 ? `${entails}\u00a0\u200b` : entails].join(','),
    );
    writeFileSync(path, ['pid,chq,faq,entails', ...written, ''].join('\n'));
    if (task === undefined) throw new TypeError('no task is answered');
    const card = await importFile(data, path, questionAnswers({ task: { ...task, dataset } }));
    expect(card.labels).toEqual(['false', 'true']);
  }

  const { signed, unmatched } = await data.log.use(
    async (log) =>
      await withdraw(
        { scope: 'list', keys: ['1007', '1008.0'], dataset: null },
        { ...data, log, hospital: 'Northern General', nowMs },
      ),
  );
  expect(signed.certificate).toMatchObject({ people: 2, rows: 4 });
  expect(unmatched).toEqual([]);
  for (const dataset of ['plain', 'floats']) expect((await datasetView(dataset, data)).withdrawn).toBe(2);
});
