// Walks through every sentence with a number in it and computes the number again from the record: a sentence that nobody can
// compute fails, so that a new one needs its truth beside it.

import { expect, type Page } from '@playwright/test';
import { pageOfRun, pageOfStudy } from '../../../src-enclave/programs/desktop/models/colleagues-pages.ts';
import { productVersion } from '../../../src-enclave/common/base/assets.ts';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { pictureNowMs, type AppState } from '../../support/screens/app-double.ts';
import { scenarioRun } from '../../support/screens/scenario-run.ts';
import { datasetEntry, withData } from '../../support/screens/data-samples.ts';
import { certificate, studyEgress } from '../../support/screens/governance-samples.ts';
import {
  sentencesOfDataset,
  sentencesOfInside,
  sentencesOfPage,
  sentencesOfStudyPage,
  sentencesOfTraffic,
  sentencesOfWithdrawal,
} from '../../support/screens/true-pages.ts';
import { comparedStudy, hardwareStudy } from '../../support/screens/study-views.ts';
import { moment, sentencesOfRun, sentencesOfStudy } from '../../support/screens/true-sentences.ts';
import { sentencesOfDiagram, sentencesOfServer, sentencesOfWork } from '../../support/screens/true-work.ts';
import { scenarioNamed, test } from './stage-fixture.ts';
import { openDetails } from '../result-details.ts';

/** The texts of the smallest blocks that have a digit, as a person reads them. */
async function sentencesWithNumbers(page: Page): Promise<readonly string[]> {
  return await page.evaluate(() => {
    const found = new Set<string>();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      if (!/\d/.test(node.textContent ?? '')) continue;
      let element = node.parentElement;
      while (element?.parentElement != null && getComputedStyle(element).display.startsWith('inline'))
        element = element.parentElement;
      if (element !== null) found.add(element.innerText.replaceAll(/\s+/g, ' ').trim());
    }
    // A closed disclosure shows no text.
    return [...found].filter(Boolean);
  });
}

async function sentencesOfAllTabs(page: Page): Promise<readonly string[]> {
  const found: string[] = [];
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await page.getByRole('tabpanel').locator('.card').first().waitFor();
    found.push(...(await sentencesWithNumbers(page)));
  }
  return found;
}

/** Fixed words that have a digit in them. */
const fixed = new Set([
  'Difference in points (95% interval)',
  'Model hash (SHA-256)',
  'Data hash (SHA-256)',
  'SHA-256',
  'Enter the ID as it appears in your export. For a folder of letters, enter the file’s path, such as “Ward 3/Letter 12.docx”. The ID is stored only as a keyed hash.',
  'Select 2 to 4 runs in the list to compare them.',
  'AES-256',
  'computational security: as strong as AES-256',
  'Traffic is encrypted with AES-256, without a pad book. The study also includes birch, cedar, and elm. Other computers do not share their figures.',
  'There is no pad book, so messages are encrypted with AES-256 only.',
  'Someone with physical access to the server and special hardware could forge this report (TEE.fail, 2025). Against that, you rely on the operator and on your list of enrolled chips.',
]);

const digitsOf = (sentences: readonly string[]): readonly string[] =>
  sentences
    .flatMap((sentence) => sentence.match(/\d[\d.,]*\d|\d/g) ?? [])
    .map((number) => number.replaceAll(/[.,]/g, ''));

const hospitalNames = ['Ash', 'Birch', 'Cedar', 'Elm'];

/** Of all that a state holds. */
function truthsOf({ info, egress, runs, studies, datasets, hospital }: AppState): ReadonlySet<string> {
  const { registered, privacy } = hospital;
  return new Set([
    ...fixed,
    runs.length === 1 ? '1 entry' : `${runs.length} entries`,
    ...runs.flatMap(sentencesOfDiagram),
    ...runs.flatMap(sentencesOfRun),
    ...runs.flatMap((run) => (run.now === null ? [] : sentencesOfWork(run, hospitalNames, pictureNowMs))),
    ...studies.flatMap((study) => (study.progress.test === null ? sentencesOfServer(study) : sentencesOfStudy(study))),
    ...sentencesOfTraffic(egress, info, hospital.egress),
    `${datasets.reduce((sum, { rows }) => sum + rows, 0).toLocaleString('en-US')} synthetic sample rows · isolated process idle`,
    ...registered.flatMap((dataset) => sentencesOfDataset(dataset, privacy)),
    ...sentencesOfInside(registered),
  ]);
}

const names = [
  'home-idle',
  'live-running',
  'run-finished',
  'run-worse',
  'runs-list',

  'study-finished',
  'study-compared',
  'trust-server',
  'trust-server-hardware',
  'trust-left',
  'trust-left-studies',
  'home-registered',
  'dataset',
];

for (const name of names)
  test(`every number on ${name} matches the underlying data`, async ({ page, show }) => {
    const scenario = scenarioNamed(name);
    const truths = truthsOf(scenario.state());
    const read = name.startsWith('run-') ? sentencesOfAllTabs : sentencesWithNumbers;
    await using opened = await show(scenario, { charts: 'table', language: 'en' });
    if (/^(?:run|study)-/.test(name)) await openDetails(page);
    await page.locator('table, [role="grid"], .key-figures, .trust-head').first().waitFor();
    const english = await read(page);
    expect(english.length).toBeGreaterThan(
      { 'home-registered': 4, 'home-idle': 6, 'trust-server': 2, 'trust-left': 7 }[name] ?? 8,
    );
    expect(english.filter((sentence) => !truths.has(sentence))).toEqual([]);
    // The same numbers in German, whatever stands around them.
    await opened.change({ language: 'de' });
    await page.locator('html[lang="de"]').waitFor();
    const german = new Set(digitsOf(await read(page)));
    expect(digitsOf(english).filter((number) => !german.has(number))).toEqual([]);
  });

const run = scenarioRun({ id: '2026-11-26-1610-b07c', state: 'finished' });
/** Of somebody whose rows that run had used. */
function signed(): ReturnType<typeof certificate> {
  const { certificate: sample, signature } = certificate();
  const notUndone = [{ run: run.summary.id, study: 'pilot', firstRound: 1, lastRound: 4, models: [] }];
  return { certificate: { ...sample, notUndone }, signature };
}

test('every number in a withdrawal and its certificate matches the underlying data', async ({ page, show }) => {
  const { certificate: written } = signed();
  const effect = { people: 1, rows: written.rows, unmatched: [], foundAs: [], withoutKeys: [], runsStopped: [] };
  const data = { registered: [datasetEntry()], certificates: [signed()] };
  const state = (): AppState => ({
    ...withData({ ...data, effect: { ...effect, notUndone: written.notUndone } }),
    runs: [run],
  });
  const name = `Medical question pairs, ${moment(run.summary.createdAtMs)}`;
  const truths = new Set([
    ...truthsOf(state()),
    ...sentencesOfWithdrawal({ ...effect, notUndone: written.notUndone }, signed(), name),
  ]);
  await using _opened = await show({ name: 'withdrawal', place: '#/withdraw', state }, { language: 'en' });
  const untrue = async () => (await sentencesWithNumbers(page)).filter((sentence) => !truths.has(sentence));
  await page.getByRole('textbox', { name: 'Patient ID' }).fill('1042');
  await page.getByRole('button', { name: 'Preview effect' }).click();
  await page.getByText('were already trained on these rows').waitFor();
  expect(await untrue()).toEqual([]);
  await page.getByRole('button', { name: 'Withdraw and issue certificate' }).click();
  await page.getByText('Excluded from now on').waitFor();
  expect(await untrue()).toEqual([]);
});

const made = { nowMs: pictureNowMs, version: productVersion() };

async function expectTrue(page: Page, truths: readonly string[]): Promise<void> {
  const sentences = await sentencesWithNumbers(page);
  expect(sentences.length).toBeGreaterThan(8);
  expect(sentences.filter((sentence) => !fixed.has(sentence) && !truths.includes(sentence))).toEqual([]);
}

test('every number in a run’s one-page summary matches the underlying data', async ({ page }) => {
  const { plan } = run;
  if (plan === null) throw new TypeError('the run has a plan');
  const own = {
    ...run,
    plan: { ...plan, data: { ...plan.data, fields: { ...plan.data.fields, dataset: 'letters' } } },
  };
  const request = { title: 'Letters', language: 'en' } as const;
  await page.setContent(pageOfRun(own, [signed()], request, pictureNowMs));
  await expectTrue(page, [...sentencesOfRun(own), ...sentencesOfPage(own, signed(), made)]);
});

test('every number in a study’s one-page summary matches the underlying data', async ({ page }) => {
  const study = comparedStudy();
  const { proof } = hardwareStudy().progress;
  const { test: metrics, confusion, compared, rounds } = study.progress;
  const egress = studyEgress()
    .map((one) => ({ ...one, study: study.terms.id }))
    .slice(0, 1);
  const [sent] = egress;
  if (proof === null || metrics === null || compared === null || sent === undefined)
    throw new TypeError('not compared');
  const finishedAtMs = pictureNowMs - 86_400_000;
  const adapterHash = 'a'.repeat(64);
  const events: readonly HospitalEvent[] = [
    { kind: 'verified', proof, isAgain: false },
    ...rounds.flatMap(({ round }): HospitalEvent[] => [
      {
        kind: 'step',
        round,
        step: 1,
        steps: 1,
        passes: study.terms.recipe.epochs,
        loss: 1,
        learningRate: 1,
        gradientNorm: 1,
        tokens: 1,
        seconds: 1,
      },
      { kind: 'contributed', round, examples: 1, loss: 1 },
    ]),
    ...rounds.map(({ round, hospitals, loss }) => ({
      kind: 'published' as const,
      round,
      hospitals: hospitals ?? 0,
      loss: loss ?? 0,
      adapterHash,
    })),
    { kind: 'evaluation', round: rounds.length, isShared: true, split: 'test', metrics, confusion },
    { kind: 'finished', adapterHash, rounds: rounds.length, folder: null },
    { kind: 'compared', ...compared },
  ];
  const source = {
    study,
    run: 'study',
    events: events.map((event) => ({ event, atMs: finishedAtMs })),
    egress,
    certificates: [],
  };
  await page.setContent(pageOfStudy(source, { title: study.terms.title, language: 'en' }, pictureNowMs));
  await expectTrue(page, [...sentencesOfStudy(study), ...sentencesOfStudyPage(study, sent, { ...made, finishedAtMs })]);
});
