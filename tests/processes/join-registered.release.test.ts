// A hospital takes part in a study with a registered dataset, from outside: real processes, real sockets, the real store.

import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { startServer } from '../support/federation/server-process.ts';
import { makeStudyOnDisk } from '../support/federation/study-on-disk.ts';
import {
  importFile,
  openStewardData,
  pilotApproval,
  pilotPermission,
  pilotStudy,
  questionAnswers,
  writePassphrase,
} from '../support/steward.ts';
import { builtProgram } from '../support/built-programs.ts';

let folder = '';

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-join-registered-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The exit code, and the last line as JSON. */
async function cloister(
  words: readonly string[],
): Promise<{ readonly exitCode: number | null; readonly last: unknown }> {
  const child = spawn(process.execPath, [builtProgram('cloister'), ...words, '--json'], {
    cwd: folder,
    env: {
      ...process.env,
      CLOISTER_HOME: join(folder, 'home'),
      CLOISTER_PASSPHRASE_FILE: join(folder, 'passphrase.txt'),
    },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (piece: string) => (text += piece));
  const exitCode = await new Promise<number | null>((resolve) => {
    child.on('close', resolve);
  });
  return { exitCode, last: JSON.parse(text.trimEnd().split('\n').at(-1) ?? 'null') };
}

describe('cloister join with a registered dataset', () => {
  it('trains only if the permission covers these terms, and the enclave and the relay count the same bytes sent', async () => {
    const study = await makeStudyOnDisk(folder, { hospitals: ['ash', 'birch'], rounds: 2 });
    writePassphrase(folder);
    const server = await startServer({ ...study, state: join(folder, 'state') });
    onTestFinished(async () => void (await server.end('SIGKILL')));
    const { termsHash } = readInvitation(Buffer.from(study.invite('ash', 'ws://127.0.0.1:1')));
    const data = join(folder, 'data.csv');
    const steward = await openStewardData(join(folder, 'home'));
    steward.records.add({ ...pilotStudy, termsHash }, Date.now());
    steward.records.add({ ...pilotStudy, id: 'here-only' }, Date.now());
    steward.records.add({ ...pilotApproval, studies: ['pilot', 'here-only'] }, Date.now());
    await importFile(steward, data, questionAnswers());
    const elsewhere = { ...pilotPermission, study: 'here-only' };
    await importFile(steward, data, questionAnswers({ permission: elsewhere }));
    steward.close();

    const joined = async (hospital: string, rows: readonly string[]) => {
      const file = join(folder, `${hospital}.cloister-study`);
      writeFileSync(file, study.invite(hospital, `ws://127.0.0.1:${server.port}`));
      return await cloister(['join', file, '--approve', termsHash, '--threads', '1', ...rows]);
    };
    const refused = await joined('ash', ['--dataset', 'questions', '--study', 'here-only']);
    expect(refused).toMatchObject({ exitCode: 4, last: { code: 'not-permitted' } });
    const fromFile = ['--data', data, '--text', 'chq', '--pair', 'faq', '--label', 'entails'];
    const ends = await Promise.all([
      joined('ash', ['--dataset', 'questions@1', '--study', 'pilot']),
      joined('birch', fromFile),
    ]);
    expect(ends.map(({ exitCode }) => exitCode)).toEqual([0, 0]);
    const left = ends.reduce((sum, { last }) => sum + z.object({ bytesUp: z.int() }).parse(last).bytesUp, 0);
    expect((await cloister(['egress'])).last).toMatchObject({
      studies: [{ enclaveTotal: left, relayTotal: left, mismatches: 0 }],
    });
    const after = await openStewardData(join(folder, 'home'));
    expect(after.datasets.usesOf('questions')).toMatchObject([
      { kind: 'join', study: 'pilot', version: 1, firstRound: 1, lastRound: 2 },
    ]);
    after.close();
    // The stored agreement names the dataset and its project.
    const compared = await cloister(['join', 'ash.cloister-study', '--resume', '--alone']);
    expect(compared).toMatchObject({ exitCode: 0, last: { alone: { examples: expect.any(Number) } } });
    // The hospital can save the rows behind its test result.
    const { adapter } = z.object({ adapter: z.string() }).parse(ends[0]?.last);
    const figures = z.object({ examples: z.int(), accuracy: z.number(), auroc: z.number() });
    const { together } = z.object({ together: figures }).parse(compared.last);
    const again = ['--adapter', adapter, '--dataset', 'questions@1', '--study', 'pilot', '--threads', '1'];
    expect(await cloister(['evaluate', ...again, '--predictions', 'rows.jsonl'])).toMatchObject({
      last: { test: together },
    });
    expect(readFileSync(join(folder, 'rows.jsonl'), 'utf8').trim().split('\n')).toHaveLength(together.examples);
  });
});
