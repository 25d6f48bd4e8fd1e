// A study that splits the model, on real processes: the app at one hospital, another hospital beside it, and a server as an
// operator would start it.

import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readInvitation } from '../../src-enclave/security/channel/invitation.ts';
import { startHospital } from '../../src-enclave/workflows/host/hospital-host.ts';
import type { StudyRecipe, StudyView } from '../../src-main/contract/index.ts';
import { falseServer } from '../../src-enclave/workflows/simulation/false-server.ts';
import { openApp, type OpenApp } from '../support/open-app.ts';
import { sampleTerms } from '../support/federation/sample-terms.ts';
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
import { builtProgram } from '../support/built-programs.ts';

let folder = '';
let study: StudyOnDisk;
const recipe: StudyRecipe = {
  ...sampleTerms().recipe,
  labels: ['false', 'true'],
  batch: 8,
  split: { cut: 1, format: 'fp32', noise: 0, keepsModel: true },
};

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-split-study-'));
  study = await makeStudyOnDisk(folder, { hospitals: ['ash', 'birch'], rounds: 1, recipe });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function served(state: string): Promise<ServerProcess> {
  const server = await startServer({ ...study, state: join(folder, state) });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  return server;
}

const columns = { text: 'chq', pair: 'faq', label: 'entails', answer: null };

async function joined(app: OpenApp, url: string, { invite } = study): Promise<StudyView> {
  const file = join(app.home, 'ash.cloister-study');
  writeFileSync(file, invite('ash', url));
  const { id, termsHash } = await app.api.studies.open({ ticket: await app.ticket(file) });
  const ticket = await app.ticket(join(folder, 'data.csv'));
  return await app.api.studies.agree({ id, termsHash, data: { ticket, columns }, padBook: null });
}

async function activationsSent(app: OpenApp): Promise<number> {
  const { sinceLaunch } = await app.api.app.egress();
  return sinceLaunch.find(({ kind }) => kind === 'activations')?.bytesOut ?? 0;
}

const hasSent = ({ progress }: StudyView): boolean => progress.phase === 'waiting-result';

describe('a study that splits the model', () => {
  it('sends hidden states once despite interruptions, and answers queries when it has finished', async () => {
    const server = await served('state');
    const url = `ws://127.0.0.1:${server.port}`;
    const app = await openApp();
    const { id } = await joined(app, url);
    const sending = await app.until(({ progress }) => progress.states !== null);
    expect(sending.progress.states?.totalBytes).toBeGreaterThan(0);
    await app.api.studies.pause({ id });
    await app.api.studies.resume({ id });
    await app.until(hasSent);
    const sent = await activationsSent(app);
    expect(sent).toBeGreaterThan(10_000);
    await app.api.studies.pause({ id });
    await app.until(({ state, processId }) => state === 'paused' && processId === null);
    await app.api.studies.resume({ id });
    await app.until(hasSent);
    expect(await activationsSent(app)).toBe(sent);

    const question = { id, question: 'is it a cold', pair: 'what is a cold' };
    await expect(app.api.studies.ask(question)).rejects.toMatchObject({ code: 'option-invalid' });
    const birch = startHospital({
      job: study.job('birch', study.invite('birch', url)),
      modulePath: builtProgram('hospital'),
      onEvent: () => {},
    });
    await birch.ended;
    await app.until(({ state }) => state === 'finished');
    const answer = await app.api.studies.ask(question);
    expect(answer).toMatchObject({ text: '', classes: [{ label: 'false' }, { label: 'true' }], others: 0 });
    expect(answer.classes?.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1, 5);
    await expect(app.api.studies.ask({ ...question, pair: null })).rejects.toMatchObject({ code: 'option-invalid' });
    await expect(app.api.studies.compare({ id })).rejects.toMatchObject({ code: 'option-invalid' });

    await server.end('SIGKILL');
    const asking = app.api.studies.ask(question);
    await app.until(({ progress }) => progress.link.state === 'offline');
    await expect(app.api.studies.ask(question)).rejects.toMatchObject({ code: 'run-busy' });
    await app.api.studies.stopAsking({ id });
    await expect(asking).rejects.toMatchObject({ code: 'cancelled' });
    expect((await app.api.studies.list()).map(({ state }) => state)).toEqual(['finished']);
  });

  it('gives hospitals the model, which each can compare with local-only training', async () => {
    const own = join(folder, 'given');
    const split = { cut: 1, format: 'fp32', noise: 0 } as const;
    const given = await makeStudyOnDisk(own, { hospitals: ['ash', 'birch'], rounds: 1, recipe: { ...recipe, split } });
    const server = await startServer({ ...given, state: join(own, 'state') });
    onTestFinished(async () => void (await server.end('SIGKILL')));
    const url = `ws://127.0.0.1:${server.port}`;
    const app = await openApp();
    const { id } = await joined(app, url, given);
    const birch = startHospital({
      job: given.job('birch', given.invite('birch', url)),
      modulePath: builtProgram('hospital'),
      onEvent: () => {},
    });
    await birch.ended;
    const { progress } = await app.until(({ state }) => state === 'finished');
    await app.api.studies.compare({ id });
    const compared = await app.until((one) => one.progress.compared !== null);
    const examples = progress.test?.examples;
    expect(examples).toBeGreaterThan(0);
    expect(compared.progress.compared).toMatchObject({ together: { examples }, alone: { examples } });
    expect(compared.progress.compared?.together.accuracy).toBe(progress.test?.accuracy);
  });

  it('has the server delete what a hospital sent when it leaves', async () => {
    const server = await served('state-left');
    const app = await openApp();
    const { id } = await joined(app, `ws://127.0.0.1:${server.port}`);
    await app.until(hasSent);
    const cache = join(folder, 'state-left/hidden-states/ash');
    expect(readdirSync(cache).length).toBeGreaterThan(0);
    await app.api.studies.leave({ id });
    await app.until(({ progress }) => progress.leftToldAtMs !== null);
    expect(existsSync(cache)).toBe(false);
  });

  it('sends no hidden states to a server with simulated evidence, whatever the policy allows', async () => {
    const own = join(folder, 'hardware');
    const hardware = await makeStudyOnDisk(own, { hospitals: ['ash', 'birch'], isSimulated: false, recipe });
    const server = await falseServer('honest', simulatedPolicy);
    onTestFinished(server.close);
    const app = await openApp();
    const file = join(own, 'ash.cloister-study');
    writeFileSync(file, hardware.invite('ash', server.url));
    const { termsHash } = readInvitation(Buffer.from(hardware.invite('ash', server.url)));
    const steward = await openStewardData(app.home);
    steward.records.add({ ...pilotStudy, termsHash }, Date.now());
    steward.records.add(pilotApproval, Date.now());
    await importFile(steward, join(own, 'data.csv'), questionAnswers());
    steward.close();
    await app.api.vault.unlock({ passphrase });
    const { id } = await app.api.studies.open({ ticket: await app.ticket(file) });
    const data = { dataset: 'questions', study: 'pilot' };
    await app.api.studies.agree({ id, termsHash, data, padBook: null });
    const { progress } = await app.until(({ state }) => state === 'failed');
    expect(progress).toMatchObject({ link: { state: 'refused' }, refusal: { code: 'simulated-not-allowed' } });
    expect(await activationsSent(app)).toBe(0);
  });
});
