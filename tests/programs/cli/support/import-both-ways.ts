// Imports a file into a new store, with the `import` command or with the service that the wizard calls.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { runProgram } from '../../../../src-enclave/programs/cli/program.ts';
import { createDataService } from '../../../../src-enclave/programs/desktop/data/data-service.ts';
import type { ImportAnswers } from '../../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { importViewSchema, type ImportView } from '../../../../src-enclave/common/schemas/datasets/import-view.ts';
import { noKeystore } from '../../../../src-enclave/security/storage/keystore.ts';
import { modelsInTest, passphrase, prepareStore, writePassphrase } from '../../../support/steward.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { fakeContext } from './fake-context.ts';

export async function importByCommand(path: string, answers: ImportAnswers) {
  const [folder, home] = [temporaryFolder(), temporaryFolder()];
  prepareStore(home);
  writeFileSync(join(folder, 'answers.json'), JSON.stringify(answers));
  const context = fakeContext({ dataRoot: home, environment: { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) } });
  const exitCode = await runProgram(['import', path, '--answers', join(folder, 'answers.json'), '--json'], context);
  return { home, exitCode, last: context.stdout.objects.at(-1) };
}

export async function importByWizard(path: string, answers: ImportAnswers) {
  const home = temporaryFolder();
  prepareStore(home);
  let onSettled: ((view: ImportView) => void) | undefined;
  const service = createDataService({
    dataRoot: home,
    keystore: noKeystore,
    emit: (call, payload) => {
      const view = call === 'imports.changed' ? importViewSchema.parse(payload) : null;
      if (view !== null && view.state !== 'working') onSettled?.(view);
    },
    nowMs: () => Date.now(),
    paths: [path],
    ...modelsInTest,
    onTestRunImported: () => {},
  });
  onTestFinished(async () => await service.end());
  const after = async (action: () => unknown): Promise<ImportView> => {
    const settled = new Promise<ImportView>((resolve) => (onSettled = resolve));
    await action();
    return await settled;
  };
  const { vault, imports } = service.handlers;
  await vault.unlock({ passphrase });
  const { id, suggestions } = await imports.begin({ path, isOwned: false });
  const read = await after(async () => await imports.answer({ id, answers }));
  if (read.state === 'ready-to-sign') await after(async () => await imports.sign({ id }));
  await service.end();
  return { home, suggestions, read };
}
