import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { resolveRunOptions, simulateSchema } from '../../../src-enclave/common/options/run-options.ts';
import { openStoredRun } from '../../../src-enclave/workflows/runs/folder/stored-run.ts';
import { simulateHere } from '../../support/simulate-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { wardNotes } from '../../support/ward-notes.ts';

it('opens a simulated classifier from its journal, even if its cloister.json is damaged', async () => {
  const folder = temporaryFolder();
  const [run, data] = [join(folder, 'run'), join(folder, 'notes.csv')];
  writeFileSync(data, wardNotes('ash', 40));
  const model = await writeTinyModel(join(folder, 'tiny'));
  const optionsWith = (place: object) => {
    const columns = { data, task: 'classification', text: 'note', label: 'ward' };
    const given = { ...columns, model, hospitals: 2, partition: 'iid', rounds: 1, local: false, threads: 1, ...place };
    const surroundings = { cores: 1, storeRoot: join(folder, 'store/models'), given: Object.keys(given) };
    return resolveRunOptions('simulate', simulateSchema.parse(given), surroundings);
  };
  for await (const event of simulateHere(optionsWith({ out: run }), new AbortController().signal))
    expect(event.kind).toBeDefined();
  writeFileSync(join(run, 'adapter/cloister.json'), '{');

  const stored = await openStoredRun(run, optionsWith({ resume: run }));
  onTestFinished(async () => await stored.dispose());
  expect(stored).toMatchObject({ round: 1, decoding: undefined });
});
