// A study's page shows each warning of the hospital's process in the user's language.

import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { DataWarnings } from '../../../src-renderer/features/studies/data-warnings.tsx';
import { studyView } from '../../support/screens/study-views.ts';
import { changeLocale } from '../../../src-renderer/i18n/use-texts.ts';

// This button connects to the app when it is loaded.
vi.mock('../../../src-renderer/features/models/offer-model-button.tsx', () => ({ OfferModelButton: () => null }));

const warnings = [
  { code: 'linear-stage-abandoned', atMs: 0 },
  { code: 'pad-book-small', note: { code: 'pad-book-small', args: { left: 425e6, needed: 516e6 } }, atMs: 0 },
  { code: 'late', atMs: 0 },
];

/** Returns the markup that is in view, and that of the collapsed section. */
function render(state: StudyView['state']): readonly string[] {
  changeLocale('de');
  onTestFinished(() => changeLocale('en'));
  const view = studyView();
  const study = { ...view, state, progress: { ...view.progress, warnings } };
  return renderToString(createElement(DataWarnings, { study, padBooks: [] })).split('<details');
}

it('keeps the warnings that need an action in view while the study runs', () => {
  const [inView, collapsed] = render('running');
  expect(inView).toContain('Die lineare Stufe wurde aufgegeben');
  expect(inView).toMatch(/noch 425\sMB.*516\sMB/);
  expect(collapsed).toContain('Ein Update kam zu spät an');
});

it('keeps only the warnings about its results in view after the study', () => {
  const [inView, collapsed] = render('finished');
  expect(inView).toContain('Die lineare Stufe wurde aufgegeben');
  expect(collapsed).toContain('Schlüsselbuch');
});
