// The whole design in a real consortium: the packaged app trains with LoRA, and shows consent, attestation and accuracy, while its traffic
// goes under one-time pads to the measured image. A second study, with P-tuning v2, follows on the same boot and needs no members' code.
// `.ci/release whole-design` builds both. The image runs under QEMU with a software TPM, and the other two hospitals use the command line.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { WebSocket, WebSocketServer } from 'ws';
import { openSafetensors } from '../../../src-enclave/ml/model/weights/safetensors.ts';
import { readPadBookStatus } from '../../../src-enclave/security/channel/pad-book.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { alterImage, attachStudy, tpmKeyOfMachine, whileServing } from '../../support/emulated-server.ts';
import { freePort } from '../../support/free-port.ts';
import { writtenBytes } from '../../support/state-disk.ts';
import {
  importFile,
  openStewardData,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
  writePassphrase,
} from '../../support/steward.ts';
import { hasDelirium, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { expect as expectSoon, test, withApp, type RunningApp } from '../app/app-fixture.ts';
import { effortOf } from '../app/effort.ts';
import { choose } from '../app/permission-form.ts';
import { openDetails } from '../result-details.ts';

const expect = expectSoon.configure({ timeout: 180_000 });
const images = process.env['CLOISTER_IMAGE'] ?? '';
const image = join(images, 'cloister.img');
const title = 'Diagnosis';
const reasons = ['pneumonia', 'hip', 'heart', 'cellulitis', 'urinary', 'gout', 'anaemia'];
/** With this many labels and the low rates below, the model needs more than one round. */
const labels = reasons.flatMap((reason) => [reason, `${reason}-delirium`]);
const labelOf = (letter: string): string =>
  `${reasons.find((reason) => letter.includes(reason))}${hasDelirium(letter) ? '-delirium' : ''}`;
const partners = ['birch', 'cedar'];
/** A learning rate that is set turns the linear stage off, so every gain comes from the adapter and its head. */
const adapters = {
  lora: '--mode steps --learning-rate 0.0005 --head-learning-rate 0.001',
  prefix: '--mode rounds --learning-rate 0.006 --head-learning-rate 0.0015 --warmup 0.6',
};

let [folder, passphraseFile] = ['', ''];
const at = (...names: readonly string[]): string => join(folder, ...names);
const stopped = new AbortController();
test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'design-'));
  passphraseFile = writePassphrase(folder);
});
test.afterAll(() => {
  stopped.abort();
  rmSync(folder, { recursive: true, force: true });
});

async function cloister(party: string, line: string): Promise<string> {
  const env = { ...process.env, CLOISTER_HOME: at(party), CLOISTER_PASSPHRASE_FILE: passphraseFile };
  const args = [builtProgram('cloister'), ...line.split(' ')];
  return (await promisify(execFile)(process.execPath, args, { cwd: folder, env, signal: stopped.signal })).stdout;
}

/** The app's hospital has 160 letters of 80 patients, two of whom refuse. The others have registered 100 letters each. */
async function prepareLetters(): Promise<void> {
  writeUnlabelledLetters(at('letters.csv'), 360);
  const [, ...letters] = readFileSync(at('letters.csv'), 'utf8').split('\n');
  const rows = letters.map((row) => `${row},${labelOf(row)}`);
  const header = 'patient_id,letter,diagnosis';
  const own = rows.slice(200).map((row, place) => `${row},${place < 4 ? 'no' : 'yes'}`);
  writeFileSync(at('ash.csv'), [`${header},consent`, ...own].join('\n'));
  for (const [place, name] of partners.entries()) {
    writeFileSync(at(`${name}.csv`), [header, ...rows.slice(100 * place, 100 * place + 100)].join('\n'));
    const data = await openStewardData(at(name));
    for (const record of [{ ...pilotStudy, title }, pilotApproval]) data.records.add(record, Date.now());
    const answers = questionAnswers({
      task: { task: 'classification', dataset: 'letters', title, noun: 'letter', description: '', licence: '' },
      fields: { columns: { patient_id: 'person', letter: 'text', diagnosis: 'answer' } },
    });
    await importFile(data, at(`${name}.csv`), answers);
    data.close();
  }
}

type Study = { readonly adapter: keyof typeof adapters; readonly termsHash: string };
const drive = (): string => at('drive');

async function createStudy(adapter: Study['adapter'], flags: string): Promise<Study> {
  const made = await cloister(
    'office',
    `study ${adapter} --title ${title} --purpose Triage --recommended --task classification --labels ${labels.join()} ` +
      `--adapter ${adapter} ${adapters[adapter]} --rounds 3 --epochs 1 --expected-rows 200 ${flags} --json`,
  );
  return { adapter, termsHash: String(JSON.parse(made).termsHash) };
}

const joinLine = ({ termsHash }: Study): string =>
  `join --approve ${termsHash} --dataset letters --sign Steward --threads 1`;

const press = async (page: Page, name: string): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).click();
const see = async (page: Page, text: string | RegExp): Promise<void> =>
  await expect(page.getByText(text).first()).toBeVisible();

async function photograph(page: Page, name: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(test.info().project.outputDir, 'pictures', `${name}-${colorScheme}.png`) });
  }
}

async function openStudies(page: Page): Promise<void> {
  await page
    .getByRole('link', { name: /^(?:Studies|Join a study)/ })
    .first()
    .click();
}

async function openInvitation(app: RunningApp): Promise<void> {
  const { page } = app;
  await openStudies(page);
  await app.pick(
    join(drive(), 'diagnosis-for-ash/ash.cloister-study'),
    async () => await press(page, 'Open invitation…'),
  );
  await see(page, /^Memory$/);
}

/** Returns the clicks from an app without stored data to a joined study, without the one that confirms the consent column. */
async function importAndJoin(app: RunningApp): Promise<number> {
  const { page } = app;
  const { clicks } = await effortOf('import and join', page, async () => {
    await openInvitation(app);
    await photograph(page, '1-invitation');
    for (const field of await page.locator('input[type="password"]').all()) await field.fill(passphrase);
    await app.pick(at('ash.csv'), async () => await press(page, 'Import a file…'));
    await press(page, 'Check for identifiers');
    await see(page, '78 consented, 2 refused');
    await photograph(page, '2-consent');
    await press(page, 'Confirm this reading');
    await press(page, 'Continue to sign-off');
    await choose(page, /Legal basis/, /public interest/);
    await page.getByLabel('Committee').fill('Ash Research Ethics Committee');
    await page.getByLabel('Reference').fill('AREC 26/0417');
    await page.locator('input[type="date"]').fill('2099-09-30');
    await page.getByLabel('Your name (as signature)').fill('A. Steward');
    for (const statement of await page.getByText(/I have confirmed this code|I am authorised/).all())
      await statement.click();
    await press(page, 'Sign and join');
    await see(page, /^Agreed\./);
  });
  return clicks - 1;
}

/** Passes connections on to the server, and counts the messages that the hospital sends on each. */
async function countMessages(port: number, serverPort: number, work: () => Promise<void>): Promise<readonly number[]> {
  const counts: number[] = [];
  const relay = new WebSocketServer({ host: '127.0.0.1', port });
  relay.on('connection', (hospital) => {
    const place = counts.push(0) - 1;
    const server = new WebSocket(`ws://127.0.0.1:${serverPort}`);
    const opened = once(server, 'open');
    hospital.on('message', (message) => {
      counts[place] = (counts[place] ?? 0) + 1;
      void opened.then(() => server.send(message));
    });
    hospital.on('close', () => server.close());
    server.on('message', (message) => hospital.send(message)).on('error', () => hospital.close());
  });
  await work().finally(() => relay.close());
  return counts;
}

const padBook = (): string => globSync(join(drive(), 'diagnosis-for-ash/pads/*')).join();
const laneOf = (page: Page) => page.getByRole('list', { name: 'Connections' });

/** Lets all three hospitals confirm the members' code, and trains under one-time pads. */
async function trainFirst({ page }: RunningApp, study: Study): Promise<void> {
  const joinAll = (flags: string) =>
    partners.map(
      async (name) => await cloister(name, `${joinLine(study)} ${join(drive(), `diagnosis-for-${name}`)}${flags}`),
    );
  const unconfirmed = await Promise.allSettled(joinAll(''));
  expect(unconfirmed).toMatchObject(partners.map(() => ({ reason: { code: 4 } })));
  await page.getByText('Each of the other hospitals has read me this same code.').click({ timeout: 300_000 });
  const code = await page.getByText(/^(?:\d{5} ){11}\d{5}$/).innerText();
  await page.getByRole('button', { name: 'Confirm code' }).click();
  const joined = joinAll(` --members-code ${code.replaceAll(' ', '')}`);
  await see(page, 'Traffic is encrypted with pre-shared one-time pads.');
  const padLeft = async (): Promise<number> =>
    Number(await laneOf(page).getByRole('meter').getAttribute('aria-valuenow'));
  const padBefore = await padLeft();
  await watchTraining(page, study, joined);
  await expect.poll(padLeft).toBeLessThan(padBefore - 500_000);
}

/** Takes the office's offer at all three hospitals, none of which is given a file or a code. */
async function trainSecond({ page }: RunningApp, study: Study): Promise<void> {
  const joined = partners.map(async (name) => await cloister(name, joinLine(study)));
  await openStudies(page);
  const { clicks } = await effortOf('join a further study', page, async () => {
    await press(page, 'Check for new studies');
    await page.getByText(/I am authorised/).click();
    await photograph(page, '6-offer');
    await press(page, 'Agree and join');
  });
  expect(clicks).toBeLessThanOrEqual(4);
  await watchTraining(page, study, joined);
  for (const output of await Promise.all(joined)) expect(output).toContain('so the code needs no comparison');
}

/** Waits for the partners, and reads the result from the screen. */
async function watchTraining(page: Page, { adapter }: Study, joined: readonly Promise<string>[]): Promise<void> {
  const lane = laneOf(page);
  await expect(lane).toContainText('Permission given');
  await expect(lane).toContainText('Consent: 78 of 80 patients');
  await expect(lane).toContainText('Attested without an enclave');
  const chart = page.getByRole('heading', { name: 'Accuracy after each round' });
  await Promise.race([expect(chart).toBeVisible({ timeout: 900_000 }), ...joined]);
  await photograph(page, `4-${adapter}-training`);

  await Promise.all(joined);
  await openDetails(page, 300_000);
  await see(page, /^Pooled test results$/);
  await photograph(page, `5-${adapter}-result`);
  const table = page.getByRole('table', { name: 'Rounds' });
  const column = (await table.getByRole('columnheader').allInnerTexts()).indexOf('Joint model');
  const scores = await table.locator(`tbody tr > :nth-child(${column + 1})`).allInnerTexts();
  process.stdout.write(`${adapter}, from the last round to the first: ${scores.join(', ')}\n`);
  expect(Number.parseFloat(scores[0] ?? '')).toBeGreaterThan(Number.parseFloat(scores.at(-1) ?? ''));
}

function tensorsOf(path: string): ReadonlyMap<string, Float32Array> {
  const file = openSafetensors(path);
  const tensors = new Map([...file.tensors.keys()].map((name) => [name, file.read(name)]));
  file.close();
  return tensors;
}

/** Checks that training has changed every tensor of the adapter, and not only the head. */
function expectTrained(home: string, { adapter }: Study): void {
  const initial = [...tensorsOf(at(adapter, 'initial-adapter.safetensors'))]
    .filter(([name]) => !name.includes('classifier'))
    .map(([name, values]) => ({ name: name.replace('prompt_encoder.embedding.weight', 'prompt_embeddings'), values }));
  const saved = globSync(join(home, 'studies/*/adapter/adapter_model.safetensors'))
    .map(tensorsOf)
    .find((tensors) => initial.every(({ name }) => tensors.has(name)));
  expect(initial.length).toBeGreaterThan(0);
  // A saved LoRA adapter also holds the built-in model's own, so its values are compared regardless of their places.
  for (const { name, values } of initial) {
    const before = new Set(values);
    expect(saved?.get(name)?.filter((value) => before.has(value)).length, name).toBeLessThan(values.length / 2);
  }
}

test('the packaged app trains under one-time pads with the attested image, and refuses an altered one', async () => {
  test.skip(images === '', 'CLOISTER_IMAGE must name the folder of a server image.');
  test.setTimeout(3_600_000);
  const [machine, port, hiddenPort] = [at('server'), await freePort(), await freePort()];
  await prepareLetters();
  await cloister('office', `policy ${images} --tpm-key ${tpmKeyOfMachine(machine)}`);
  const parties = `--office Northfield --hospitals ash,${partners.join()}`;
  const lora = await createStudy(
    'lora',
    `${parties} --channel pad --server ws://127.0.0.1:${port} --policy policy.json`,
  );
  await cloister('office', `pad issue lora ${drive()}`);
  const attach = (): void => attachStudy(machine, join(drive(), 'diagnosis-operator'), 'diagnosis');
  alterImage(image, at('altered.img'));

  await withApp(async (app) => {
    const { page } = app;
    const unused = await readPadBookStatus(padBook());
    attach();
    await whileServing(machine, at('altered.img'), hiddenPort, async () => {
      const messages = await countMessages(port, hiddenPort, async () => {
        // The members' code adds two clicks later.
        expect(await importAndJoin(app)).toBeLessThanOrEqual(10);
        await see(page, 'The refused server received only a handshake.');
      });
      // The first message is the hello of the handshake. A pad's key and updates could only follow it.
      expect(new Set(messages)).toEqual(new Set([1]));
    });
    await see(page, 'The server is running software your hospital has not approved.');
    await see(page, 'Evidence refused');
    await photograph(page, '3-altered-image');
    expect((await readPadBookStatus(padBook())).left).toEqual(unused.left);

    attach();
    await whileServing(machine, image, port, async () => {
      await page.getByRole('button', { name: 'Try again' }).first().click();
      await trainFirst(app, lora);
      expectTrained(app.home, lora);
      const prefix = await createStudy('prefix', '--after lora');
      await trainSecond(app, prefix);
      expectTrained(app.home, prefix);
    });
    expect(writtenBytes(join(machine, 'state.img')).plain).toBe(0);
  });
});
