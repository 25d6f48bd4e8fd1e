import { describe, expect, it } from 'vitest';
import { expectedOf } from '../../src-enclave/programs/desktop/runs/managed-run.ts';
import { RunFold } from '../../src-enclave/programs/desktop/runs/run-fold.ts';
import { closingTable } from '../../src-enclave/programs/cli/train/closing-table.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { simulationChoiceSchema } from '../../src-enclave/common/ipc/run-calls.ts';
import { findingLines } from '../../src-enclave/common/i18n/finding-messages.ts';
import type { Metrics, RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { findingOf } from '../../src-enclave/common/schemas/results/run-finding.ts';
import { eventMigration } from '../../src-enclave/migrations/run-events.ts';
import { renderReport } from '../../src-enclave/reports/run/render-report.ts';
import { rareFindingEvents } from '../support/screens/finding-scenarios.ts';

const events = rareFindingEvents();
const headline = 'The model found 29 of 36 cases of “yes”, with 4 false positives among 264 negative rows.';
const inApp = (told: readonly RunEvent[]): readonly string[] =>
  findingLines(findingOf(new RunFold(expectedOf(simulationChoiceSchema.parse({})), 0, told).facts), 'en');

describe('the result of a rare finding', () => {
  it('is worded the same in the app, the report and the terminal', () => {
    const lines = inApp(events);
    expect(lines).toEqual([
      headline,
      expect.any(String),
      expect.stringMatching(/^Federated training did better/),
      expect.stringMatching(/word-count baseline/),
    ]);
    const terminal = closingTable(
      expectDefined(
        events.findLast((event) => event.kind === 'result'),
        'result',
      ),
    );
    const report = renderReport(events);
    for (const line of lines) for (const page of [terminal, report]) expect(page).toContain(line);
    expect(terminal).toMatch(/Federated +29 of 36 +4 +84\.1%/);
    expect(report).toContain('ROC curve');
    for (const page of [terminal, report]) expect(page).not.toMatch(/accuracy/i);
  });

  it('compares every hospital by AUROC if one of them flags no row, although their mean F1 is usable', () => {
    const told = rareFindingEvents(true);
    const result = expectDefined(
      told.findLast((event) => event.kind === 'result'),
      'result',
    );
    expect(result.localOnly?.finding?.f1).toBeGreaterThan(72 / 336);
    const shared = result.federated?.auroc?.toFixed(3);
    const report = renderReport(told);
    for (const page of [inApp(told).join(' '), closingTable(result), report]) {
      expect(page).toContain(`AUROC ${shared}, compared with ${result.localOnly?.auroc?.toFixed(3)} with local-only`);
      expect(page).toContain(`AUROC ${shared}, the baseline ${result.federated?.baseline?.auroc?.toFixed(3)}`);
      expect(page).not.toMatch(/\+[\d.]+ (percentage )?points/);
    }
    expect(report).toContain('Gain in AUROC');
    expect(report.split(`<b>${shared}</b>`).length - 1).toBe(5);
  });

  it('is derived from the confusion matrices for a run of an older version', () => {
    const older = ({ examples, loss, accuracy, macroF1, auroc }: Metrics): Metrics => ({
      examples,
      loss,
      accuracy,
      macroF1,
      auroc,
    });
    const stored = events.map((event): RunEvent => {
      if (event.kind === 'evaluation') return { ...event, metrics: older(event.metrics) };
      if (event.kind !== 'result') return event;
      const { federated, localOnly: _alone, centralised: _pooled, ...rest } = event;
      return { ...rest, federated: older(expectDefined(federated, 'metrics')) };
    });
    const migrated = stored.map(eventMigration());
    expect(inApp(migrated)[0]).toBe(headline);
    expect(renderReport(migrated)).toContain('F1 of the positive label per round');
  });
});
