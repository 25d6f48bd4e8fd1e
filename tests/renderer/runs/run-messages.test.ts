// The figures, rows and settings of runs, in words.

import { beforeAll, describe, expect, it } from 'vitest';
import { hospitalRows, worseOff } from '../../../src-renderer/features/runs/hospital-rows.ts';
import { describePartition, describeRates } from '../../../src-renderer/features/runs/plan-messages.ts';
import { summaryFigures } from '../../../src-renderer/features/runs/summary-figures.ts';
import { createFormat } from '../../../src-enclave/common/i18n/number-format.ts';
import { resultMessagesFor } from '../../../src-renderer/app/result-messages.ts';
import { metrics, plan, point, record, summary } from '../records.ts';
import { currentTexts, changeLocale } from '../../../src-renderer/i18n/use-texts.ts';

const format = createFormat('en', 'UTC');
beforeAll(() => {
  changeLocale('en');
});

const finished = summary({
  state: 'finished',
  seconds: 96,
  roundsDone: 4,
  federated: metrics(0.97),
  localOnly: metrics(0.63),
  exchangedBytes: 9_600_000,
});

describe('the figures of a run', () => {
  const figuresOf = (...args: [Parameters<typeof summaryFigures>[0], Parameters<typeof summaryFigures>[1]]) =>
    new Map(
      summaryFigures(...args, currentTexts().t, format, resultMessagesFor('en')).map(({ id, figure, detail }) => [
        id,
        `${figure} | ${typeof detail === 'string' ? detail : ''}`,
      ]),
    );

  it('include the row counts and confidence intervals behind them', () => {
    const figures = figuresOf(finished, null);
    expect(figures.get('accuracy')).toMatch(/^97\.0% \| 582 of 600 test rows correct · 95% interval 95–99%$/);
    expect(figures.get('gain')).toMatch(
      /^\+34\.0 \| 63\.0% local-only → 97\.0% federated · 95% interval \+29\.9 to \+38\.1$/,
    );
    expect(figures.get('left')).toContain('0 bytes');
    expect(figures.get('time')).toMatch(/^96\u00a0s/);
  });

  it('are pending for an unfinished run, with the latest validation accuracy', () => {
    const run = summary({ state: 'stopped', roundsDone: 2 });
    const figures = figuresOf(run, record({ summary: run, points: [point(2, null, 0.8)] }));
    expect(figures.get('accuracy')).toMatch(
      /^pending \| 80\.0% of \d+ \(\d+–\d+%\) on the validation set after round 2$/,
    );
    expect(figures.get('gain')).toMatch(/^pending/);
    expect(figures.has('time')).toBe(false);
  });

  it('show the gain as not measured without a local-only baseline', () => {
    expect(figuresOf({ ...finished, localOnly: null }, null).get('gain')).toMatch(/^not measured/);
  });
});

describe('the rows of hospitals', () => {
  it('give each hospital’s row count and results, with the total last', () => {
    const hospitals = [
      { id: 'hospital-1', examples: 400, labelCounts: [100, 300] },
      { id: 'hospital-2', examples: 100, labelCounts: [100, 0] },
    ];
    const federation = { hospitals, rounds: 4, partition: 'iid', aggregation: 'fedavg' as const, compare: false };
    const rows = hospitalRows(
      record({
        summary: finished,
        plan: plan({ federation }),
        points: [
          point(1, 'hospital-1', 0.7),
          point(2, 'hospital-1', 0.8),
          point(1, 'hospital-1', 0.6, { setting: 'localOnly', round: null, split: 'test' }),
        ],
      }),
    );
    expect(rows).toMatchObject([
      {
        id: 'hospital-1',
        examples: 400,
        share: 0.75,
        comparison: { alone: { share: 0.6 }, together: { share: 0.97 } },
      },
      { id: 'hospital-2', examples: 100, share: 0, comparison: null },
      { id: null, examples: 500, share: 0.6, comparison: { alone: { share: 0.63 } } },
    ]);
    expect(worseOff(rows)).toEqual([]);
    const spoiled = { ...finished, federated: metrics(0.4) };
    expect(
      worseOff(
        hospitalRows(
          record({
            summary: spoiled,
            plan: plan({ federation }),
            points: [point(1, 'hospital-1', 0.6, { setting: 'localOnly', round: null, split: 'test' })],
          }),
        ),
      ),
    ).toEqual(['hospital-1']);
  });
});

describe('the settings of a run', () => {
  it('are formatted as readable text', () => {
    expect(describePartition('dirichlet:0.5', currentTexts().t, format)).toBe('different (Dirichlet, α 0.5)');
    expect(describePartition('iid', currentTexts().t, format)).toBe('similar: rows assigned at random');
    expect([0.02, 0.015, 1, 5e-5].map((rate) => describeRates(rate, format))).toEqual([
      '0.02',
      '0.015',
      '1',
      '0.00005',
    ]);
  });
});
