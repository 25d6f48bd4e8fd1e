// A number that a study shows twice, on a screen, in the terminal or in a report, is equal or is marked as rounded.

import { expect, it } from 'vitest';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { describeCount } from '../../src-enclave/common/i18n/count-messages.ts';
import { sayStages } from '../../src-enclave/common/i18n/stage-messages.ts';
import { resultOfHospital, resultOfOffice } from '../../src-enclave/common/schemas/results/result-model.ts';
import { progressOf } from '../../src-enclave/common/schemas/study/study-progress.ts';
import { pageOfStudy } from '../../src-enclave/programs/desktop/models/colleagues-pages.ts';
import { officeCardContent } from '../../src-enclave/programs/office/study-card.ts';
import { countLines } from '../../src-enclave/reports/describe-counts.ts';
import { describeView } from '../../src-enclave/reports/describe-office.ts';
import { factsOfHospital, factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import type { PaperFacts } from '../../src-enclave/reports/journal/facts.ts';
import { writeManuscript } from '../../src-enclave/reports/journal/manuscript.ts';
import { renderHtml } from '../../src-enclave/reports/journal/paper-files.ts';
import { recordStudy } from '../support/federation/recorded-study.ts';
import { noisyStudy } from '../support/screens/study-views.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Each hospital has fewer than five test cases of `south`, so it rounds its feasibility counts. */
function rowsOf(hospital: string): string {
  const rows = Array.from({ length: 44 }, (_, at) => {
    const ward = at % 4 === 0 ? 'south' : 'north';
    return `${hospital}${at},Letter ${at} of ${hospital} came from the ${ward} ward.,${ward}`;
  });
  return ['patient,note,ward', ...rows].join('\n');
}

const textOf = (page: string): string =>
  page
    .replaceAll(/<style[^]*?<\/style>/gu, '')
    .replaceAll(/<[^>]+>/gu, ' ')
    .replaceAll(/\s+/gu, ' ');
const journal = (facts: PaperFacts): string => textOf(renderHtml(writeManuscript(facts, {}, 'en')));

/** Runs a study, and returns the text of everything that its office and its first hospital can read. */
async function shownBy(flags: string) {
  const { terms, hospitals, officeNews } = await recordStudy({
    folder: temporaryFolder(),
    flags: `--hospitals ash,birch,cedar --mode steps --secure-aggregation --feasibility --results pooled ${flags}`,
    rowsOf,
  });
  const views = officeNews.flatMap((news) => (news.kind === 'view' ? [news.view] : []));
  const view = expectDefined(views.at(-1), 'view');
  const timed = [...hospitals.values()].map(({ events }) => events.map((event) => ({ event, atMs: 0 })));
  const progresses = timed.map((events) => progressOf(events));
  const [events, progress] = [expectDefined(timed[0], 'events'), expectDefined(progresses[0], 'progress')];
  const trainRows = progress.rounds.at(-1)?.examples ?? 0;
  const unset = { registered: null, fileName: 'ash.csv', padBook: null, accelerator: null, epsilon: null };
  const agreement = { ...unset, atMs: 0, isPaused: false, trainRows, testRows: progress.test?.examples ?? 0 };
  const hidingEpsilon = flags.includes('--epsilon') ? 2.75 : null;
  const study = { ...noisyStudy(), terms, hospital: 'ash', agreement, hidingEpsilon };
  const screen = (counts: typeof progress.counts, result: Parameters<typeof sayStages>[0]): string =>
    JSON.stringify([counts.map((count) => describeCount(count, terms, 'en')), sayStages(result, 'en')]);
  const { counts = [], completed } = view;
  const source = { study, run: 'study', events, egress: [], certificates: [] };
  const texts = {
    officeScreen: screen(counts, resultOfOffice(terms, view)),
    hospitalScreen: screen(progress.counts, resultOfHospital(study, progress)),
    terminal: [...describeView(view), ...counts.flatMap((count) => countLines(count, terms))].join('\n'),
    officeReport: journal(factsOfOffice({ terms, view, threshold: null })),
    hospitalReport: journal(factsOfHospital(study, progress, null)),
    colleagues: textOf(pageOfStudy(source, { title: 'Wards', language: 'en' }, 0)),
    card: JSON.stringify(officeCardContent(terms, expectDefined(completed.at(-1), 'round'), view)),
  };
  return { terms, view, progresses, texts };
}

/** Expects that all matches in all texts have the same number, and that at least `places` texts have one. */
function expectOneNumber(
  texts: Readonly<Record<string, string>>,
  pattern: RegExp,
  value: unknown,
  places: number,
): void {
  const found = Object.entries(texts).flatMap(([place, text]) =>
    [...text.matchAll(pattern)].map(([, number]) => ({ place, number })),
  );
  expect(
    found.filter(({ number }) => number !== String(value)),
    pattern.source,
  ).toEqual([]);
  expect(new Set(found.map(({ place }) => place)).size, pattern.source).toBeGreaterThanOrEqual(places);
}

it('agrees on rows, cases, steps, ε and scores with differential privacy', async () => {
  const { terms, view, progresses, texts } = await shownBy('--adapter head --epsilon 2.75 --rounds 2');
  const { model } = expectDefined(view.counts?.find(({ topic }) => topic === 'results')?.pooled, 'results');
  const { steps, sampleRate } = expectDefined(terms.recipe.dpSgd, 'schedule');
  expect(model.examples).toBe(sumOf(progresses.map(({ test }) => test?.examples ?? 0)));
  expectOneNumber(texts, /on (\d+) (?:rows|documents) from 3 hospitals/gu, model.examples, 6);
  expectOneNumber(texts, /With (\d+) test cases? of “south”/gu, model.finding?.cases, 2);
  expectOneNumber(texts, /(\d+) steps(?:,| in total)/gu, steps, 6);
  expectOneNumber(texts, /ε (?:= )?(\d+(?:\.\d+)?)/gu, 2.75, 3);
  expectOneNumber(texts, /random sample of ([\d.]+)%/gu, Number((100 * sampleRate).toPrecision(3)), 2);
  const specificity = (100 * (model.finding?.specificity?.value ?? 0)).toFixed(1);
  for (const [place, text] of Object.entries(texts).filter(([name]) => name !== 'card'))
    expect(text, place).toContain(`${specificity}%`);

  const { training, test, isRounded } = expectDefined(view.counts?.[0]?.feasibility, 'feasibility');
  expect(isRounded).toBe(true);
  for (const text of [
    texts.officeScreen,
    texts.hospitalScreen,
    texts.terminal,
    texts.officeReport,
    texts.hospitalReport,
  ])
    for (const count of [training.rows, test.rows, test.byLabel[0]]) expect(text).toContain(`≈ ${count}`);
  for (const report of [texts.officeReport, texts.hospitalReport]) {
    expect(report).toContain('Probabilities were not calibrated');
    expect(report).not.toMatch(/local calibration|batch size/iu);
  }
});

it('gives rows of a round that add up to the office’s total, although the steps read them several times', async () => {
  const { view, progresses, texts } = await shownBy('--adapter head --learning-rate 0.01 --rounds 1 --epochs 3');
  const rows = sumOf(progresses.map(({ rounds }) => rounds.at(-1)?.examples ?? 0));
  expect(view.completed.at(-1)?.examples).toBe(rows);
  expectOneNumber(texts, /(\d+) (?:examples at|documents in all|training examples in total)/gu, rows, 3);
  expect(progresses.map(({ rounds }) => rounds.at(-1)?.loss)).toEqual(
    progresses.map(() => view.completed.at(-1)?.loss),
  );
});
