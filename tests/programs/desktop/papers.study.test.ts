// The texts of a report for a journal, in the real enclave process.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openRunFiles } from '../../../src-enclave/programs/desktop/runs/run-files.ts';
import { simulationChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { enclaveInTest } from '../../support/enclave-in-test.ts';
import type { EnclaveUnderTest } from '../../support/enclave-process.ts';
import { rareFindingEvents } from '../../support/screens/finding-scenarios.ts';
import { passphrase, prepareStore } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function finishedRun(home: string) {
  const files = openRunFiles(join(home, 'runs'));
  const id = await files.create({
    schema: 1,
    createdAtMs: Date.now(),
    name: 'Effusion',
    choice: simulationChoiceSchema.parse({}),
    wanted: 'run',
    failure: null,
    finishedAtMs: Date.now(),
    seconds: 1,
    starts: 1,
    vainStarts: 0,
    last: null,
  });
  const lines = rareFindingEvents().map((event) => `${JSON.stringify(event)}\n`);
  writeFileSync(join(files.folder(id), 'metrics.jsonl'), lines.join(''));
  return { run: { of: 'run', id } as const, folder: files.folder(id) };
}

async function kill({ child, exit }: EnclaveUnderTest): Promise<void> {
  child.kill('SIGKILL');
  await exit;
}

it('finds an acknowledged text after the enclave is killed, and encrypts it once the vault is open', async () => {
  const home = temporaryFolder();
  prepareStore(home);
  const { run, folder } = await finishedRun(home);
  const typedIn = async ({ client }: EnclaveUnderTest) => {
    const { sections } = await client.papers.get({ ...run, language: 'en' });
    const blocks = sections.flatMap(({ parts }) => parts.flatMap((part) => part.blocks));
    return blocks.flatMap((block) => (block.kind === 'field' ? (block.typed ?? []) : []));
  };
  const first = enclaveInTest(home);
  await first.client.papers.edit({ ...run, field: 'abstract', text: 'Quillfeather\n😀' });
  await kill(first);

  const second = enclaveInTest(home);
  expect(await typedIn(second)).toEqual(['Quillfeather\n😀']);
  await second.client.vault.unlock({ passphrase });
  await Promise.all([
    second.client.papers.edit({ ...run, field: 'outcome', text: 'Dropped' }),
    second.client.papers.edit({ ...run, field: 'limitations', text: 'One site.' }),
    second.client.papers.edit({ ...run, field: 'outcome', text: null }),
  ]);
  await kill(second);
  for (const file of readdirSync(folder))
    expect(readFileSync(join(folder, file), 'latin1')).not.toContain('Quillfeather');

  const third = enclaveInTest(home);
  const { papers, vault } = third.client;
  await expect(papers.edit({ ...run, field: 'abstract', text: '' })).rejects.toMatchObject({ code: 'vault-locked' });
  await vault.unlock({ passphrase });
  expect(await typedIn(third)).toEqual(['Quillfeather\n😀', 'One site.']);

  const target = temporaryFolder();
  const { fileName } = await papers.export({ ...run, language: 'de', format: 'word', folder: target });
  expect([fileName, ...readdirSync(join(target, fileName))]).toEqual([
    'SIMULATED-report-effusion',
    'SIMULATED-figure-1-flow.svg',
    'SIMULATED-figure-2-curves.svg',
    'SIMULATED-report.docx',
  ]);
  await third.client.runs.remove({ id: run.id });
  await expect(papers.edit({ ...run, field: 'abstract', text: '' })).rejects.toMatchObject({ code: 'run-missing' });
  expect(existsSync(folder)).toBe(false);
});
