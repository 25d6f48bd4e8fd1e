// "Generate text" by the words on the screens: from a chat file to a test run, a chat and an exported model.

import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { conversationText } from '../../../src-enclave/data/rows/conversation.ts';
import { trainingChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { startHub, type HubFiles } from '../../support/hub-server.ts';
import { lettersConsent } from '../../support/partly-labelled.ts';
import { passphrase, pilotApproval, pilotStudy } from '../../support/steward.ts';
import { writeChats } from '../../support/tiny-chats.ts';
import { expect, openDialog, test, withApp, type RunningApp } from './app-fixture.ts';
import { answerNotInFile } from './consent-answer.ts';
import { untilState } from './tiny-runs.ts';
import { builtProgram } from '../../support/built-programs.ts';

const repo = 'HuggingFaceTB/SmolLM2-135M-Instruct';
const smollm2 = process.env['CLOISTER_SMOLLM2'];

let folder = '';
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cloister-chats-'));
  await writeChats(folder);
});
test.afterAll(async () => await rm(folder, { recursive: true }));

async function cloister(home: string, ...args: readonly string[]): Promise<string> {
  const env = { ...process.env, CLOISTER_HOME: home };
  return (await promisify(execFile)(process.execPath, [builtProgram('cloister'), ...args], { env })).stdout.trim();
}

const press = async ({ page }: RunningApp, name: string | RegExp): Promise<void> =>
  await page.getByRole('button', { name, exact: true }).click();

const chooseFile = async (app: RunningApp, name: string): Promise<void> =>
  await app.pick(join(folder, name), async () => await press(app, 'Use my own file…'));

async function suggestingHub(files: HubFiles) {
  const hub = await startHub(files, { repo });
  return { ...hub, [Symbol.asyncDispose]: async () => await hub.close() };
}

/** Serves the tiny model under the suggested model's name. */
async function tinyHub() {
  const names = await readdir(join(folder, 'tiny'));
  const files = await Promise.all(
    names.map(async (name) => [name, await readFile(join(folder, 'tiny', name))] as const),
  );
  return await suggestingHub(Object.fromEntries(files));
}

async function startRun(app: RunningApp): Promise<string> {
  await expect(app.page.getByText(/^Estimate: \d.* of memory\.$/)).toBeVisible({ timeout: 120_000 });
  // A toast would cover the button.
  expect(await app.page.getByRole('button', { name: 'Dismiss' }).count()).toBe(0);
  await press(app, 'Start test run');
  await expect(app.page).toHaveURL(/live$/);
  return (await app.api.runs.list())[0]?.id ?? '';
}

/** Goes from the welcome screen to the first training step, with a download on the way. */
async function trainInFourClicks(app: RunningApp, hubMirror: string): Promise<string> {
  const { page, api } = app;
  await api.settings.change({ hubMirror });
  let clicks = 0;
  await page.exposeFunction('countClick', () => clicks++);
  await page.evaluate(`addEventListener('pointerdown', () => countClick(), true)`);
  await chooseFile(app, 'rows.jsonl');
  await expect(page.getByRole('radio', { name: /^Generate text/ })).toBeChecked();
  await press(app, 'Download model');
  await page.getByText('I am authorised to use this file').click({ timeout: 120_000 });
  const id = await startRun(app);
  await expect(page.getByRole('heading', { name: 'Loss' })).toBeVisible({ timeout: 120_000 });
  expect(clicks).toBe(4);
  return id;
}

/** Returns the responses of the trained model and the base model. */
async function say({ page }: RunningApp, text: string): Promise<readonly string[]> {
  await page.getByRole('textbox', { name: 'Message' }).fill(text);
  await page.keyboard.press('Enter');
  await expect(page.locator('.chat-turn').last()).toContainText(text);
  await expect(page.getByRole('button', { name: 'Send' })).toBeVisible({ timeout: 120_000 });
  return await page.locator('.chat-turn').last().locator('article p').allTextContents();
}

test('four clicks lead from a chat file to training SmolLM2', { tag: '@release' }, async () => {
  test.skip(smollm2 === undefined, 'needs SmolLM2 (CLOISTER_SMOLLM2)');
  test.setTimeout(300_000);
  await using hub = await suggestingHub({ 'smollm2.gguf': await readFile(smollm2 ?? '') });
  await withApp(async (app) => {
    const id = await trainInFourClicks(app, hub.url);
    expect((await app.api.runs.get({ id })).plan?.model.parameters).toBeGreaterThan(134e6);
    expect((await app.api.runs.list())[0]?.model).toMatch(/^SmolLM2/);
    await app.api.runs.stop({ id });
  });
});

async function importRun(app: RunningApp): Promise<void> {
  const { page, api } = app;
  await api.vault.unlock({ passphrase });
  await press(app, 'Import as dataset…');
  await answerNotInFile(page);
  await press(app, 'Check for identifiers');
  await press(app, 'Continue to approval');
  await page.getByText('Later', { exact: true }).click();
  await press(app, 'Continue to preview');
  await press(app, 'Continue to sign-off');
  await page.getByText('I know of no other information').click();
  await page.getByText('I am authorised to register this dataset').click();
  await page.getByLabel('Your name (as signature)').fill('M. Okafor');
  await press(app, 'Sign and register');
}

test('a chat file leads to an exported model that gives the app’s responses', async () => {
  test.setTimeout(400_000);
  await using hub = await tinyHub();
  const journey = async (app: RunningApp): Promise<void> => {
    const { page, api, home } = app;
    page.setDefaultTimeout(60_000);
    await untilState(app, await trainInFourClicks(app, hub.url), 'finished');
    await importRun(app);
    await press(app, 'Start test run…');
    await expect(page.getByRole('textbox', { name: 'Epochs' })).not.toHaveValue('', { timeout: 60_000 });
    await page.getByRole('textbox', { name: 'Epochs' }).fill('12');
    await page.getByRole('textbox', { name: 'Learning rate' }).fill('0.02');
    const id = await startRun(app);
    await untilState(app, id, 'finished');
    const { plan, losses } = await api.runs.get({ id });
    expect(plan?.recipe).toMatchObject({ epochs: 12, learningRate: 0.02 });
    expect(losses?.points.filter(({ validation }) => validation !== null)).toHaveLength(12);

    await press(app, 'Use this model');
    const [first = '', ofBase] = await say(app, 'Who saw bed 12?');
    const [second] = await say(app, 'And then?');
    expect(new Set(['', first, second, ofBase]).size).toBe(4);

    for (const record of [pilotStudy, pilotApproval, { ...lettersConsent, dataset: 'rows', version: 1 }])
      await api.records.add({ record });
    await press(app, 'Keep this model…');
    await press(app, 'Export model…');
    await openDialog(page).getByText('transformers or vLLM').click();
    await mkdir(join(folder, 'saved'), { recursive: true });
    const saved = await app.saveTo(
      join(folder, 'saved'),
      async () =>
        await openDialog(page)
          .getByRole('button', { name: /^Export/ })
          .click(),
    );
    await expect(openDialog(page)).toHaveCount(0, { timeout: 60_000 });
    const model = join(saved, (await readdir(saved)).find((name) => name.includes(id) && !name.endsWith('.zip')) ?? '');
    const turns = [
      { role: 'user', content: 'Who saw bed 12?' },
      { role: 'assistant', content: first },
      { role: 'user', content: 'And then?' },
    ] as const;
    expect(await cloister(home, 'generate', '--model', model, conversationText(turns.slice(0, 1)))).toBe(first);
    expect(await cloister(home, 'generate', '--model', model, conversationText(turns))).toBe(second);

    // The built-in encoder cannot learn from this dataset, however often the run is resumed.
    const study = (await api.datasets.list())[0]?.permissions[0]?.study ?? '';
    const failed = await api.runs.start(trainingChoiceSchema.parse({ kind: 'train', dataset: 'rows', study }));
    await page.evaluate((run) => (window.location.hash = `#/runs/${run}`), failed.id);
    await expect(page.getByText('Choose a generative model, such as SmolLM2.').first()).toBeVisible();
    await expect(page.getByRole('button', { name: 'Resume' })).toHaveCount(0);
    await press(app, 'Choose another model');
    await expect(page).toHaveURL(/new-simulation\/rows$/);
  };
  await withApp(journey);
});

test(
  'an unsuitable file and a failed download show the cause and a next step, and both samples start a run',
  { tag: '@release' },
  async () => {
    test.setTimeout(300_000);
    await using hub = await tinyHub();
    hub.behaviour.corrupts = new Set(['model.safetensors']);
    const [line = ''] = (await readFile(join(folder, 'rows.jsonl'), 'utf8')).split('\n');
    await writeFile(join(folder, 'few.jsonl'), `${line}\n${line}\n`);
    await writeFile(
      join(folder, 'letters.csv'),
      'letter\nSent home after an uneventful night.\nReview in six weeks at the clinic.\n',
    );
    const journey = async (app: RunningApp): Promise<void> => {
      const { page, api } = app;
      await api.settings.change({ hubMirror: hub.url });
      await chooseFile(app, 'letters.csv');
      await page.getByText('Generate text', { exact: true }).click();
      await expect(
        page.getByText('Each example needs an input and a response. Choose these two columns'),
      ).toBeVisible();
      await chooseFile(app, 'few.jsonl');
      await expect(page.getByText('at least 10 examples, but this file has 2. Add more examples.')).toBeVisible();

      await press(app, 'Try a sample…');
      await page.getByText('Generate text', { exact: true }).click();
      await press(app, 'Use the sample');
      await press(app, 'Download model');
      await expect(page.getByRole('main').getByRole('alert')).toContainText(/checksum/);
      hub.behaviour.corrupts = new Set();
      await press(app, 'Try again');
      const id = await startRun(app);
      await expect(page.getByRole('heading', { name: 'Loss' })).toBeVisible({ timeout: 60_000 });
      await api.runs.stop({ id });

      await page.evaluate(() => (window.location.hash = '#/trial'));
      await press(app, 'Use the sample');
      await press(app, 'Start test run');
      await expect
        .poll(async () => (await api.runs.list())[0], { timeout: 60_000 })
        .toMatchObject({ task: 'classification', model: 'minilm-notes' });
      await api.runs.stop({ id: (await api.runs.list())[0]?.id ?? '' });
    };
    await withApp(journey);
  },
);
