// The pictures in the guides, which `npm run pictures:guides` writes to docs/pictures. Each shows a scenario of the contract's double,
// so all data and results are made up.

import type { Locator, Page } from '@playwright/test';
import { scenarios, type Scenario } from '../support/screens/app-scenarios.ts';

export type Picture = Scenario & {
  /** Height of the window in CSS pixels, if the screen needs another than the default. */
  readonly height?: number;
  /** Brings the opened scenario into the state that the picture shows. */
  readonly prepare?: (page: Page) => Promise<void>;
  /** The part of the window that the picture shows, if not the whole. */
  readonly part?: (page: Page) => Locator;
};

/** @throws Error if no scenario has the name `scenarioName`. */
function picture(name: string, scenarioName: string, changes: Partial<Picture> = {}): Picture {
  const scenario = scenarios.find((one) => one.name === scenarioName);
  if (scenario === undefined) throw new Error(`The picture ${name} needs the scenario ${scenarioName}.`);
  return { ...scenario, name, ...changes };
}

const card = (title: string) => (page: Page) =>
  page.locator('section.card', { has: page.getByRole('heading', { name: title, exact: true }) });

async function describeStudy(page: Page): Promise<void> {
  const texts = {
    Title: 'Discharge-note triage',
    'Study office': 'Northfield General',
    Purpose: 'To find the discharge notes that a physician should read on the same day.',
    'Definition of label 1': 'Can wait for the next visit',
    'Definition of label 2': 'A physician should read it today',
  };
  for (const [name, text] of Object.entries(texts)) await page.getByRole('textbox', { name, exact: true }).fill(text);
}

async function lookUpPatient(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Patient ID' }).fill('4071042');
  await page.getByRole('button', { name: 'Look up patient' }).click();
}

export const guidePictures: readonly Picture[] = [
  picture('importing', 'import-fields'),
  picture('labelling', 'labelling'),
  picture('review', 'review'),
  picture('dataset-table', 'question', { height: 780 }),
  picture('reviewing-labels', 'labels-mistakes'),
  picture('reviewing-forms', 'forms-review', { height: 960 }),
  picture('predictions', 'try-file-done', { height: 780 }),
  picture('export', 'run-export', { part: (page) => page.getByRole('dialog') }),
  picture('journal-report', 'paper-office'),
  picture('new-study', 'study-like-run', { prepare: describeStudy }),
  picture('study-approval', 'study-invited-signed', { height: 1500, part: (page) => page.getByRole('tabpanel') }),
  picture('training-hours', 'study-hours', { height: 1000, part: card('Training hours') }),
  picture('pooled-results', 'study-pooled'),
  picture('withdrawal', 'withdraw', { height: 1260, prepare: lookUpPatient }),
  picture('members-code', 'unattested-compare'),
];
