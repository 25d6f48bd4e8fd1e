// The real enclave, confined, with the door that main keeps for it.

import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { hasLibc } from '../../../src-enclave/security/confinement/libc.ts';
import { openFileBroker, type FileBroker } from '../../../src-enclave/workflows/host/file-broker.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { testRunReadingSchema } from '../../../src-enclave/common/schemas/results/test-run.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { EnclaveSupervisor } from '../../../src-main/services/enclave-supervisor.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const reading = testRunReadingSchema.parse({});
const termsHash = 'a1'.repeat(32);

async function enclaveIn(
  dataRoot: string,
  change = (door: FileBroker): FileBroker => door,
): Promise<EnclaveSupervisor> {
  mkdirSync(join(dataRoot, 'app'), { recursive: true });
  const door = await openFileBroker(dataRoot);
  const supervisor = new EnclaveSupervisor({
    shell: { fork: nodeFork, enclaveModule: builtProgram('enclave') },
    dataRoot,
    door: door && change(door),
    onOutput: () => {},
    onStatus: () => {},
    onEnded: () => {},
    onRefused: () => {},
  });
  onTestFinished(async () => await supervisor.end());
  await supervisor.start();
  return supervisor;
}

describe.runIf(hasLibc)('the enclave’s access to the user’s files', () => {
  it('covers only the files that the user chose, also after a restart', async () => {
    const [home, outside] = [temporaryFolder(), temporaryFolder()];
    const [table, letters, other] = [join(outside, 'täble.csv'), join(outside, 'letters'), join(outside, 'other.csv')];
    writeFileSync(table, 'text,label\nFever since Monday.,yes\nNo complaints.,no\n');
    cpSync(table, other);
    for (const label of ['yes', 'no']) {
      mkdirSync(join(letters, label), { recursive: true });
      writeFileSync(join(letters, label, 'one.txt'), `The answer is ${label}.`);
    }
    const first = await enclaveIn(home);
    expect(await first.client.process.confinement()).toMatchObject({ isNetworkClosed: true, areFilesClosed: true });
    for (const path of [table, letters])
      expect((await first.client.trials.look({ path, reading })).rows.rows).toHaveLength(2);
    await first.end();
    expect(readFileSync(join(home, 'app', 'chosen-files.json'), 'utf8')).not.toContain('letters');

    // These paths reach the enclave without anybody having chosen them now.
    const { client } = await enclaveIn(home, (door) => ({ ...door, carry: async (input, call) => await call(input) }));
    expect((await client.trials.look({ path: table, reading })).rows.rows).toHaveLength(2);
    await expect(client.trials.look({ path: other, reading })).rejects.toThrow('Choose other.csv again');
  });

  it('lets a withdrawal clear command-line runs in any folder', async () => {
    const [home, outside] = [temporaryFolder(), temporaryFolder()];
    writeSmallData(outside, { train: 96, validation: 8, test: 8 });
    const steward = await openStewardData(home);
    steward.records.add({ ...pilotStudy, termsHash, onWithdrawal: 'stop' }, Date.now());
    steward.records.add(pilotApproval, Date.now());
    await importFile(steward, join(outside, 'data.csv'), questionAnswers());
    const files = { train: ['options.json', 'metrics.jsonl'], join: ['study.json', 'events.jsonl'] };
    for (const kind of ['train', 'join'] as const) {
      const folder = join(outside, kind);
      mkdirSync(join(folder, 'hidden-states'), { recursive: true });
      for (const name of [...files[kind], 'hidden-states/0.part', 'noise-key']) writeFileSync(join(folder, name), '');
      const used = await datasetAccess(steward, () => Date.now())({
        dataset: 'questions',
        study: 'pilot',
        kind,
        termsHash,
      });
      await used.begin({ run: kind, folder, isResumed: false });
    }
    steward.close();

    const { client } = await enclaveIn(home);
    await client.vault.unlock({ passphrase });
    await client.withdrawals.withdraw({ request: { scope: 'dataset', dataset: 'questions' }, hospital: 'Ash' });
    expect(readdirSync(join(outside, 'train')).sort()).toEqual(files.train.toSorted());
    expect(readdirSync(join(outside, 'join', 'hidden-states'))).toEqual(['voided']);
    expect(readdirSync(join(outside, 'join'))).not.toContain('noise-key');
    // The other waits for its server's word.
    expect((await client.withdrawals.list())[0]?.certificate.fromNowOn.runsStopping).toEqual(['join']);
  });

  it('moves exported files into the chosen folder without overwriting', async () => {
    const [home, folder] = [temporaryFolder(), temporaryFolder()];
    const { client } = await enclaveIn(home);
    await client.audit.settingChanged({ setting: 'theme', before: 'light', after: 'dark' });
    const saved = [
      await client.audit.export({ folder, isFhir: false }),
      await client.audit.export({ folder, isFhir: false }),
    ];
    expect(saved.map(({ folderName }) => folderName)).toEqual([basename(folder), basename(folder)]);
    expect(readdirSync(folder).sort()).toEqual(saved.map(({ fileName }) => fileName).sort());
    expect(saved[1]?.fileName).toMatch(/-2\.\w+$/);
    expect(readFileSync(join(folder, saved[0]?.fileName ?? ''), 'utf8')).toContain('theme');
    expect(readdirSync(join(home, 'exports', 'outbox'))).toEqual([]);
    await expect(client.audit.export({ folder: join(folder, 'gone'), isFhir: false })).rejects.toThrow(
      'destination folder no longer exists',
    );
  });
});
