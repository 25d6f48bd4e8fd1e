// Every training mode computes the loss against corrupted references, by default.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ModelDefinition } from '../../../src-enclave/ml/model/model-definition.ts';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { wordsOf } from '../../support/command-words.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeChats } from '../../support/tiny-chats.ts';

const study = 'simulate --hospitals 3 --partition iid --no-local --rounds 1';

it.each([
  'train',
  'train --epsilon 8',
  'train --shielded',
  `${study} --mode rounds`,
  `${study} --mode steps`,
  `${study} --method split --cut 1`,
])('%s', async (command) => {
  const folder = temporaryFolder();
  await writeChats(folder);
  const rows = Array.from({ length: 20 }, (_, bed) => ({
    text: `Bed ${bed} has a cough and no fever. The night was quiet.`,
    summary: `Bed ${bed} has no fever.`,
  }));
  writeFileSync(join(folder, 'summaries.jsonl'), rows.map((row) => JSON.stringify(row)).join('\n'));
  const programs = vi.spyOn(ModelDefinition.prototype, 'program');
  onTestFinished(() => programs.mockRestore());
  const data = '--task generation --data summaries.jsonl --text text --answer summary --keep-identifiers';
  resultOf(await runHere(wordsOf(`${command} ${data} --model tiny --epochs 1 --answers 0 --out run`), folder));
  const trained = programs.mock.calls.filter(([, mode]) => mode !== 'evaluate');
  expect(trained.some(([bucket]) => bucket.wrongTokens !== undefined)).toBe(true);
});
