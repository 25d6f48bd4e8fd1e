// A study as the app takes part in it: the services of the browser shell, a real enclave process, a real hospital process, and
// a server as an operator would start it.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readSidecar } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { verifyEvidenceFile } from '../../src-enclave/security/attestation/evidence-file.ts';
import type { StudyView } from '../../src-main/contract/index.ts';
import type { FalseKind } from '../../src-enclave/workflows/simulation/false-evidence.ts';
import { falseServer } from '../../src-enclave/workflows/simulation/false-server.ts';
import { startHospital } from '../../src-enclave/workflows/host/hospital-host.ts';
import { openApp, type OpenApp } from '../support/open-app.ts';
import { startServer, type ServerProcess } from '../support/federation/server-process.ts';
import { makeStudyOnDisk, simulatedPolicy, type StudyOnDisk } from '../support/federation/study-on-disk.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
} from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { builtProgram } from '../support/built-programs.ts';
import { refusingPort } from '../support/refusing-port.ts';

let study: StudyOnDisk;
const shared = mkdtempSync(join(tmpdir(), 'cloister-studies-'));
afterAll(() => rmSync(shared, { recursive: true, force: true }));
beforeAll(async () => {
  study = await makeStudyOnDisk(shared, { hospitals: ['ash', 'birch'], rounds: 3 });
});

const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null };

async function served(state: string): Promise<ServerProcess> {
  const server = await startServer({ ...study, state: join(study.folder, state) });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  return server;
}

async function invitation(name: string, url: string, policy = simulatedPolicy): Promise<string> {
  const file = join(study.folder, `${name}.cloister-study`);
  await writeFile(file, study.invite('ash', url, undefined, policy));
  return file;
}

/** Opens the invitation and agrees to it, with rows of a file. */
async function join_(app: OpenApp, file: string): Promise<StudyView> {
  const view = await app.api.studies.open({ ticket: await app.ticket(file) });
  const ticket = await app.ticket(join(study.folder, 'data.csv'));
  expect(await app.api.studies.columns({ ticket })).toEqual(expect.arrayContaining(['chq', 'faq', 'entails']));
  return await app.api.studies.agree({
    id: view.id,
    termsHash: view.termsHash,
    data: { ticket, columns },
    padBook: null,
  });
}

function otherHospital(url: string, state: string): void {
  const job = { ...study.job('birch', study.invite('birch', url)), folder: join(study.folder, state) };
  const other = startHospital({ job, modulePath: builtProgram('hospital'), onEvent: () => {} });
  onTestFinished(() => other.kill());
}

describe('a study in the app', () => {
  it('is invited, agreed to, trained to the end, exported, and its evidence can be verified again', async () => {
    const app = await openApp();
    const server = await served('state-whole');
    const url = `ws://127.0.0.1:${server.port}`;
    const invited = await app.api.studies.open({ ticket: await app.ticket(await invitation('whole', url)) });
    expect(invited).toMatchObject({
      state: 'invited',
      hospital: 'ash',
      policy: { name: 'simulated', allowsSimulated: true },
      agreement: null,
    });
    expect(JSON.stringify(invited)).not.toContain('enrolmentSecret');
    await expect(
      app.api.studies.agree({ id: invited.id, termsHash: '0'.repeat(64), data: null, padBook: null }),
    ).rejects.toMatchObject({ code: 'not-approved' });

    const agreed = await join_(app, join(study.folder, 'whole.cloister-study'));
    expect(agreed).toMatchObject({ state: 'running', agreement: { fileName: 'data.csv' } });
    otherHospital(url, 'whole-birch');
    const open_ = await app.until(({ progress }) => progress.link.state === 'open');
    expect(open_.progress.proof).toMatchObject({ kind: 'simulated', class: 'simulated' });
    await app.api.studies.checkServer({ id: agreed.id });
    await app.until(({ progress }) => (progress.proof?.atMs ?? 0) > (open_.progress.proof?.atMs ?? 0));

    const finished = await app.until(({ state, progress }) => state === 'finished' && progress.test !== null);
    expect(finished.progress.rounds).toMatchObject([
      { round: 1, hospitals: 2, own: { examples: expect.any(Number) }, shared: { examples: expect.any(Number) } },
      { round: 2, hospitals: 2 },
      { round: 3, hospitals: 2 },
    ]);
    await app.until(({ processId }) => processId === null);

    expect(finished.progress.test?.baseline?.paired.measure).toBeDefined();
    const { threshold } = await app.api.models.moveThreshold({ id: agreed.id, from: 'study', find: 90 });
    await app.until(({ progress }) => progress.test?.finding?.threshold === threshold);

    const adapter = await app.api.studies.exportAdapter({ id: agreed.id });
    expect(await readdir(join(app.exportsFolder, adapter?.fileName ?? ''))).toContain('adapter_model.safetensors');
    expect(adapter?.fileName).toMatch(/^SIMULATED-/);
    const onnx = await app.api.studies.exportAdapter({ id: agreed.id, as: { format: 'onnx' } });
    expect(await readdir(join(app.exportsFolder, onnx?.fileName ?? ''))).toContain('model.onnx');
    const saved = await app.api.studies.saveEvidence({ id: agreed.id });
    const folder = join(app.exportsFolder, saved?.fileName ?? '');
    const record: unknown = JSON.parse(await readFile(join(folder, 'accepted.json'), 'utf8'));
    expect(record).toMatchObject({
      verdict: { isAccepted: true },
      reportData: expect.stringMatching(/^[0-9a-f]{128}$/),
    });
    const again = verifyEvidenceFile(
      'simulated',
      { evidence: await readFile(join(folder, 'accepted-evidence.bin')), collateral: [] },
      { atMs: Date.now(), binding: {}, policy: { allowSimulated: true } },
    );
    expect(again.kind).toBe('simulated');

    expect(await app.activity()).toEqual(
      expect.arrayContaining(['study-opened', 'study-agreed', 'server-verified', 'study-finished', 'evidence-saved']),
    );
    const { sinceLaunch } = await app.api.app.egress();
    const bytesOf = (kind: string): number => sinceLaunch.find((row) => row.kind === kind)?.bytesOut ?? 0;
    for (const kind of ['handshake', 'adapters', 'counts']) expect(bytesOf(kind), kind).toBeGreaterThan(0);
    expect(bytesOf('hub')).toBe(0);
    // The same bytes, as both sides counted them, in the audit log.
    await expect
      .poll(async () => (await app.api.audit.egress()).map(({ sent }) => sent.adapters))
      .toEqual([bytesOf('adapters')]);
    expect((await app.api.audit.egress())[0]).toMatchObject({ study: study.terms.id, mismatches: 0 });
  });

  it('resumes after the app restarts, and waits while the network connection is off', async () => {
    const home = temporaryFolder();
    const server = await served('state-again');
    const url = `ws://127.0.0.1:${server.port}`;
    const first = await openApp(home);
    const { id } = await join_(first, await invitation('again', url));
    await first.until(({ progress }) => progress.phase === 'waiting-result');
    await first.api.studies.closeGate();
    await first.until(({ state, processId }) => state === 'paused' && processId === null);
    await first.api.studies.resume({ id });
    await first.until(({ progress }) => progress.link.state === 'open');
    await first.dispose();

    const second = await openApp(home);
    await second.until(({ progress }) => progress.link.state === 'open');
    otherHospital(url, 'again-birch');
    const { progress } = await second.until(({ state }) => state === 'finished');
    expect(progress.rounds.map(({ hospitals }) => hospitals)).toEqual([2, 2, 2]);
    await second.api.studies.leave({ id });
    expect((await second.api.studies.list()).map(({ state }) => state)).toEqual(['left']);
    await second.until(({ progress: { leftToldAtMs }, isRunning }) => leftToldAtMs !== null && !isRunning);
    await expect(second.api.studies.exportAdapter({ id })).resolves.not.toBeNull();
    await second.api.studies.remove({ id });
    expect(await second.api.studies.list()).toEqual([]);
  });

  it('trains on a registered dataset under its permission, and leaves out patients who withdraw during the study', async () => {
    const home = temporaryFolder();
    const server = await served('state-registered');
    const url = `ws://127.0.0.1:${server.port}`;
    const { termsHash } = readInvitation(Buffer.from(study.invite('ash', url)));
    const steward = await openStewardData(home);
    steward.records.add({ ...pilotStudy, termsHash, onWithdrawal: 'continue' }, Date.now());
    steward.records.add({ ...pilotStudy, id: 'here-only' }, Date.now());
    steward.records.add({ ...pilotApproval, studies: ['pilot', 'here-only'] }, Date.now());
    const path = join(study.folder, 'data.csv');
    const { rows } = await importFile(steward, path, questionAnswers());
    steward.close();

    const first = await openApp(home);
    const { id } = await first.api.studies.open({ ticket: await first.ticket(await invitation('registered', url)) });
    const agree = async (dataset: string, as = 'pilot') =>
      await first.api.studies.agree({ id, termsHash, data: { dataset, study: as }, padBook: null });
    await expect(agree('questions@1')).rejects.toMatchObject({ code: 'vault-locked' });
    await first.api.vault.unlock({ passphrase });
    await expect(agree('questions@1', 'here-only')).rejects.toMatchObject({ code: 'not-permitted' });
    expect((await agree('questions')).agreement).toMatchObject({ registered: { dataset: 'questions@1' } });
    await first.until(({ progress }) => progress.phase === 'waiting-result');
    await first.dispose();

    const second = await openApp(home);
    await second.until(({ failure }) => failure?.code === 'vault-locked');
    expect(await second.activity()).not.toContain('study-failed');
    await second.api.vault.unlock({ passphrase });
    await second.until(({ progress }) => progress.link.state === 'open');
    const keys = (await readFile(path, 'utf8'))
      .split('\n', 6)
      .slice(1)
      .map((row) => row.split(',')[0] ?? '');
    await second.api.withdrawals.withdraw({ request: { scope: 'list', keys, dataset: null }, hospital: 'Ash' });
    otherHospital(url, 'registered-birch');
    await second.until(({ state, processId }) => state === 'finished' && processId === null);
    await server.end('SIGKILL');
    await second.api.studies.compare({ id });
    const { progress } = await second.until(({ progress: { compared } }) => compared !== null);
    expect(progress.compared?.alone.examples).toBe(progress.test?.examples);
    expect(progress.compared?.together.accuracy).toBe(progress.test?.accuracy);
    // Its model is thrown away: nothing more has learned from the rows.
    const [entry] = await second.api.datasets.list();
    expect(entry?.uses).toMatchObject([
      {
        run: 'study-small-ash',
        version: 1,
        firstRound: 1,
        lastRound: 3,
        rowsUsed: rows.train + rows.validation + rows.test - keys.length,
      },
    ]);
    await expect(second.api.studies.exportAdapter({ id })).rejects.toMatchObject({ code: 'model-withdrawn' });
    const exported = await second.api.studies.exportAdapter({ id, allowsWithdrawn: true });
    const saved = join(second.exportsFolder, exported?.fileName ?? '');
    expect(readSidecar(saved)?.provenance?.lineage).toMatchObject([
      { run: 'study-small-ash', datasets: [{ kind: 'hospitals' }, { kind: 'registered', name: 'questions@1' }] },
    ]);
    expect(await readFile(join(saved, 'README.md'), 'utf8')).toContain('has since been withdrawn (WC-0001)');
  });

  it('stops after a withdrawal, until the user resumes it without the withdrawn rows', async () => {
    const home = temporaryFolder();
    // Nobody listens there: it waits for its server, and nothing is learned.
    const url = `ws://127.0.0.1:${await refusingPort()}`;
    const { termsHash } = readInvitation(Buffer.from(study.invite('ash', url)));
    const steward = await openStewardData(home);
    steward.records.add({ ...pilotStudy, termsHash, onWithdrawal: 'stop' }, Date.now());
    steward.records.add(pilotApproval, Date.now());
    const path = join(study.folder, 'data.csv');
    const { rows } = await importFile(steward, path, questionAnswers());
    steward.close();

    const { api, ticket, until } = await openApp(home);
    const { id } = await api.studies.open({ ticket: await ticket(await invitation('stopped', url)) });
    await api.vault.unlock({ passphrase });
    await api.studies.agree({ id, termsHash, data: { dataset: 'questions', study: 'pilot' }, padBook: null });
    await until(({ progress }) => progress.link.state === 'offline');
    const [key = ''] = (await readFile(path, 'utf8')).split('\n')[1]?.split(',') ?? [];
    const request = { scope: 'person' as const, keys: [key], dataset: null };
    const { signed } = await api.withdrawals.withdraw({ request, hospital: 'Ash' });
    expect(signed?.certificate.fromNowOn).toMatchObject({ runsStopped: [], runsStopping: ['study-small-ash'] });
    await until(({ failure }) => failure?.code === 'people-withdrawn');
    expect((await api.withdrawals.list())[0]?.certificate.fromNowOn.runsStopped).toEqual(['study-small-ash']);
    await api.studies.goOnWithout({ id });
    await until(({ state, progress }) => state === 'running' && progress.link.state === 'offline');
    const [entry] = await api.datasets.list();
    expect(entry?.uses).toMatchObject([
      { run: 'study-small-ash', rowsUsed: rows.train + rows.validation + rows.test - 1 },
    ]);
  });

  it('refuses servers with bad evidence, says which check failed, and tries again when it is asked to', async () => {
    const kinds: readonly (readonly [FalseKind, string, string])[] = [
      ['wrong-software', 'ash', 'measurement-not-allowed'],
      ['other-connection', 'birch', 'binding-mismatch'],
      ['altered-evidence', 'cedar', 'signature-invalid'],
      ['honest', 'elm', 'simulated-not-allowed'],
    ];
    const invited = await makeStudyOnDisk(temporaryFolder(), { hospitals: kinds.map(([, hospital]) => hospital) });
    const app = await openApp();
    for (const [kind, hospital, reason] of kinds) {
      const policy = JSON.stringify({
        schema: 1,
        policy: {
          name: 'strict',
          version: 1,
          validFrom: '2026-01-01T00:00:00Z',
          validUntil: '2036-01-01T00:00:00Z',
          accept: kind === 'honest' ? { allowSimulated: false } : { allowSimulated: true, measurement: ['ab'] },
        },
        signatures: [],
      });
      const server = await falseServer(kind, policy);
      onTestFinished(server.close);
      const file = join(invited.folder, `${hospital}.cloister-study`);
      await writeFile(file, invited.invite(hospital, server.url, undefined, policy));
      const { id } = await join_(app, file);
      const refused = await app.until((view) => view.id === id && view.state === 'failed');
      expect(refused).toMatchObject({
        failure: { code: 'attestation-refused' },
        progress: { link: { state: 'refused' }, refusal: { code: reason } },
      });
      expect(refused.progress.refusal?.checks.at(-1)?.verdict).toBe('failed');
      expect(refused.bytesOut).toBeLessThan(3000);
    }
    const [{ id } = { id: '' }] = await app.api.studies.list();
    await app.api.studies.checkServer({ id });
    await app.until((view) => view.id === id && view.state === 'running');
    await app.until((view) => view.id === id && view.state === 'failed');
    expect(await app.activity()).toEqual(expect.arrayContaining(['server-refused', 'study-failed']));
  });
});
