// What leaves a hospital's image after a study.

import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exportAdapter } from '../../../../src-enclave/programs/server/image/guest/export-adapter.ts';
import { makeStudyOnDisk, type StudyChanges } from '../../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

it.each<[string, StudyChanges, string[]]>([
  ['everyone', {}, [join('exports', 'ash', 'adapter_model.safetensors')]],
  ['only the office', { modelForOffice: true }, []],
])('exports what the terms allow if %s may take the model', async (_who, changes, exported) => {
  const [state, home] = [temporaryFolder(), temporaryFolder()];
  const study = await makeStudyOnDisk(temporaryFolder(), changes);
  const invitation = join(study.folder, 'ash.cloister-study');
  writeFileSync(invitation, study.invite('ash', 'ws://127.0.0.1:1'));
  mkdirSync(join(state, 'adapter'));
  for (const name of ['adapter/adapter_model.safetensors', 'device-key.pem']) writeFileSync(join(state, name), '');

  expect(exportAdapter(invitation, state, home)).toMatch(exported.length > 0 ? /was saved/ : /no adapter leaves/);
  expect(globSync('**/*.*', { cwd: home })).toEqual(exported);
});
