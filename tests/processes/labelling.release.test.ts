// Labelling in the enclave as it is shipped, with the built-in model: killed in the middle of keys, then tried.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { enclaveInTest } from '../support/enclave-in-test.ts';
import { importFile, openStewardData, passphrase } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { hasDelirium, labellingAnswers, writeUnlabelledLetters } from '../support/unlabelled-letters.ts';

const dataset = 'letters';

it('loses no entered label when it is killed, and evaluates a test run on the test set', async () => {
  const [home, path] = [temporaryFolder(), join(temporaryFolder(), 'letters.csv')];
  writeUnlabelledLetters(path, 80);
  const data = await openStewardData(home);
  await importFile(data, path, labellingAnswers());
  data.close();
  const start = async () => {
    const enclave = enclaveInTest(home);
    await enclave.client.vault.unlock({ passphrase });
    return enclave;
  };
  let enclave = await start();
  const key = async ({ shown }: Awaited<ReturnType<typeof enclave.client.labelling.show>>) => {
    const labels = [hasDelirium(shown?.first ?? '') ? 0 : 1];
    return await enclave.client.labelling.answer({ dataset, row: shown?.row ?? 0, state: 'given', labels, by: 'A' });
  };
  let view = await enclave.client.labelling.describe({ dataset, description: 'confusion' });
  for (const isKeyUnderWay of [false, true]) {
    for (let keys = 0; keys < 10; keys++) view = await key(view);
    const last = isKeyUnderWay ? key(view).catch(() => view) : view;
    enclave.child.kill('SIGKILL');
    const { given: taken, byLabel } = (await last).progress;
    await enclave.exit;
    enclave = await start();
    view = await enclave.client.labelling.show({ dataset });
    expect(isKeyUnderWay ? [taken, taken + 1] : [10]).toContain(view.progress.given);
    for (const [label, count] of byLabel.entries()) expect(view.progress.byLabel[label]).toBeGreaterThanOrEqual(count);
    expect(view.description).toBe('confusion');
  }
  const fitted = enclave.waitFor('labelling.progress', () => true);
  while (view.progress.given < 32) view = await key(view);
  expect((await fitted).hasModelFailed).toBe(false);
  await enclave.client.labelling.keep({ dataset });
  await enclave.client.labelling.close();
  const [entry] = await enclave.client.datasets.list();
  expect(entry?.card.labelled?.proposed).toBeGreaterThan(0);

  const ended = enclave.waitFor('runs.changed', ({ state }) => state === 'finished' || state === 'failed');
  const { id } = await enclave.client.trials.onLabels({ dataset });
  // So few cases would be cross-validated, were the training rows a random sample.
  expect(await ended).toMatchObject({ state: 'finished', trial: { dataset: 'letters@2' }, test: { examples: 8 } });
  await expect(enclave.client.runs.exportAdapter({ id, folder: temporaryFolder() })).rejects.toThrow(
    'a test run, and must stay',
  );
});
