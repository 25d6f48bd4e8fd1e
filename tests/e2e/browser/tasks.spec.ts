// Five things that a physician comes for, done from Home by the words on the screens alone, with the clicks counted: a press on what
// is called so. More clicks than today fail, so that a way does not grow longer unseen.

import { expect, type Page } from '@playwright/test';
import { confirmationCode, type StudyView } from '../../../src-main/contract/index.ts';
import { scenarioRun } from '../../support/screens/scenario-run.ts';
import { pictureNowMs, type AppState, type Scenario } from '../../support/screens/app-double.ts';
import { datasetEntry, withData } from '../../support/screens/data-samples.ts';
import { auditLines, certificate } from '../../support/screens/governance-samples.ts';
import { invitedStudy, studyView } from '../../support/screens/study-views.ts';
import { scenarioNamed, test } from './stage-fixture.ts';
import { emptyData } from '../../support/screens/data-double.ts';

/** A study with the same labels as the sample, which can therefore be chosen. */
function invitation(): StudyView {
  const study = invitedStudy();
  const { terms } = study;
  return { ...study, terms: { ...terms, recipe: { ...terms.recipe, labels: ['false', 'true'] } } };
}

/** Home with a result from yesterday, a dataset and an invitation. */
function state(): AppState {
  const run = scenarioRun({ id: '2026-11-26-1610-b07c', state: 'finished', agoMs: 86_400_000 });
  return {
    ...withData({ registered: [datasetEntry()], certificates: [certificate()] }),
    runs: [run],
    studies: [invitation()],
  };
}
const home: Scenario = { name: 'tasks', place: '#/home', state };

function clicking(page: Page) {
  let clicks = 0;
  return {
    clicks: () => clicks,
    on: async (name: string | RegExp): Promise<void> => {
      clicks += 1;
      const named = (role: 'button' | 'link' | 'checkbox' | 'radio' | 'rowheader' | 'tab') =>
        page.getByRole(role, { name }).first();
      const target = named('button')
        .or(named('link'))
        .or(named('checkbox'))
        .or(named('radio'))
        .or(named('rowheader'))
        .or(named('tab'))
        .or(page.locator('summary', { hasText: name }))
        .first();
      // The hidden input of a checkbox or a radio button lies under its words.
      const type = await target.getAttribute('type');
      await (type === 'checkbox' || type === 'radio' ? page.getByText(name).first() : target).click();
    },
  };
}

test('start a test run on the user’s own file in three clicks', async ({ page, show }) => {
  await using _opened = await show(home);
  const { on, clicks } = clicking(page);
  const chooser = page.waitForEvent('filechooser');
  await on('Use my own file…');
  const buffer = Buffer.from('letter,label\nChest pain at rest.,cardiology\n');
  await (await chooser).setFiles({ name: 'letters.csv', mimeType: 'text/csv', buffer });
  await on('I am authorised to use this file for a test run on this computer.');
  await on('Start test run');
  await expect(page).toHaveURL(/\/live$/);
  expect(clicks()).toBe(3);
});

test('open the letters that need a review', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('home-questions'));
  await page.getByRole('table', { name: 'Questions' }).getByRole('link', { name: '88' }).click();
  await expect(page).toHaveURL(/\/review$/);
});

test('watch a run from Home', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('home-running'));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Home');
  await page.getByRole('region', { name: 'In progress' }).getByRole('button', { name: 'Open' }).click();
  await expect(page.getByRole('region', { name: 'Hospitals and server' })).toBeVisible();
});

test('the status bar counts the stored datasets while a study runs', async ({ page, show }) => {
  const running = (): AppState => ({ ...state(), studies: [studyView()] });
  await using _opened = await show({ ...home, state: running });
  await expect(page.getByRole('contentinfo')).toContainText('1 dataset, ');
});

test('the terms of a study without differential privacy do not cite it as a protection', async ({ page, show }) => {
  await using _opened = await show(scenarioNamed('unattested-invited'));
  await expect(page.getByText('The operator can falsify results and probe individual texts')).toBeVisible();
  await page.getByText('All terms', { exact: true }).click();
  await expect(page.getByText('a dishonest operator can also request extra sums')).toBeVisible();
  await expect(page.getByText('Differential privacy limits this')).toHaveCount(0);
});

test('see which hospitals gained from federated training in two clicks', async ({ page, show }) => {
  await using _opened = await show(home);
  const { on, clicks } = clicking(page);
  await on(/^Medical question pairs/);
  await on('Details');
  await expect(page.getByRole('row', { name: /^Ash .*\bbetter\b/ })).toBeVisible();
  expect(clicks()).toBe(2);
});

test('find the most confident errors in four clicks', async ({ page, show }) => {
  await using _opened = await show(home);
  const { on, clicks } = clicking(page);
  await on(/^Medical question pairs/);
  await on('Details');
  await on('Errors');
  await on('Show most confident errors');
  await expect(
    page.getByText('The model predicted “yes” with 99.1% confidence. The correct label is “no”.'),
  ).toBeVisible();
  expect(clicks()).toBe(4);
});

test('reload a page whose script failed to load', async ({ page, show }) => {
  await using _opened = await show(home);
  const { on } = clicking(page);
  await page.route(/run-screen.*\.js$/, (route) => route.abort());
  await on(/^Medical question pairs/);
  await expect(page.getByText('This page crashed.').last()).toBeVisible();
  await page.unrouteAll();
  await on('Reload');
  await expect(page.getByText(/^Federated training did better/).first()).toBeVisible();
});

test('the audit log hides its signature entries until they are requested', async ({ page, show }) => {
  const head = { index: 10, atMs: 0, hash: 'a'.repeat(64), kind: 'head', event: null } as const;
  const signed = (): AppState => withData({ audit: [...auditLines(), head] });
  await using _opened = await show({ name: 'signed', place: '#/activity', state: signed });
  await expect(page.getByText('Dataset signed')).toBeVisible();
  await expect(page.getByText('All earlier entries signed')).toHaveCount(0);
  await clicking(page).on('Show signatures');
  await expect(page.getByText('All earlier entries signed')).toBeVisible();
});

test('join a study', async ({ page, show }) => {
  await using _opened = await show(home);
  const { on, clicks } = clicking(page);
  await on('Review invitation');
  await expect(page.getByRole('heading', { level: 1, name: invitedStudy().terms.title })).toBeVisible();
  await expect(page.getByRole('radio', { name: /^Built-in sample data/ })).not.toBeChecked();
  await on('Built-in sample data');
  await expect(page.getByText(confirmationCode(invitedStudy().officeKey)).first()).toBeVisible();
  await on(/^I have confirmed this code/);
  await on(/^I am authorised to give this permission/);
  await on('Agree and join');
  await expect(page.getByText(/^Agreed\./).first()).toBeVisible();
  expect(clicks()).toBe(5);
});

const afterRestore = () =>
  withData({
    registered: [datasetEntry()],
    missing: [{ id: 'WC-0002', kind: 'withdrawal', dataset: null, atMs: pictureNowMs }],
    effect: { ...emptyData().effect, historyUnknownSinceMs: pictureNowMs },
  });

test('the withdrawal page warns that its history may be incomplete, and lets the steward settle a missing withdrawal', async ({
  page,
  show,
}) => {
  await using _opened = await show({ name: 'missing', place: '#/withdraw', state: afterRestore }, { language: 'en' });
  await page.getByRole('textbox', { name: 'Patient ID' }).fill('1042');
  await page.getByRole('button', { name: 'Preview effect' }).click();
  await expect(page.getByText('may be missing here')).toBeVisible();
  await expect(page.getByText('No run has trained')).toBeHidden();
  await expect(page.getByText('Withdrawal WC-0002')).toBeVisible();
  await page.getByRole('button', { name: 'Mark as settled' }).click();
  await expect(page.getByText('Withdrawal WC-0002')).toBeHidden();
});

test('withdraw a person', async ({ page, show }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await using _opened = await show(home);
  const { on, clicks } = clicking(page);
  await on(datasetEntry().card.title);
  await on(/^Consent: /);
  await page.getByRole('textbox', { name: 'Patient ID' }).fill('1042');
  await on('Preview effect');
  await expect(page.getByRole('button', { name: 'Withdraw and issue certificate' })).toBeInViewport();
  await on('Withdraw and issue certificate');
  await expect(page.getByText(/^Withdrawal completed at/)).toBeInViewport();
  expect(clicks()).toBe(4);
});

test('the summary that a steward signs names the record ID, and does not count it as excluded', async ({
  page,
  show,
}) => {
  const scenario = scenarioNamed('import-sign-off-record-id');
  await using _opened = await show(scenario, { theme: 'light', language: 'en' });
  await expect(page.getByText('hospital_no: contains identifiers (Medical record numbers)')).toBeVisible();
  // Of the 11 columns, three have a use and one is the record ID.
  await expect(page.getByText('; 7 excluded')).toBeVisible();
});
