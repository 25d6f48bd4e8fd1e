// Changes the decision threshold of a saved model, using the operating points stored from its held-out rows, so that no text is read. If
// the model is in the folder of its run or study, the result at the new threshold is appended to the events there. The last event counts,
// so all views stay consistent.

import { existsSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { whileDoing } from '../../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { withFolderLock } from '../../../common/base/folder-lock.ts';
import { readDecision, writeDecision } from '../../../ml/model/adapters/decision-file.ts';
import { caseFigures, withConfusion } from '../../../common/schemas/results/case-figures.ts';
import {
  pointAtSensitivity,
  selectablePoints,
  thresholdMove,
  type Decision,
} from '../../../common/schemas/results/decision.ts';
import type { CaseFigures } from '../../../common/schemas/results/metrics.ts';
import type { Confusion, Metrics, RunEvent } from '../../../common/schemas/results/run-events.ts';
import { accuracy, macroF1OfOccurring, matthewsCorrelation } from '../../../ml/training/evaluation/confusion.ts';
import { eventsOfFolder, studyEventsFile } from '../../../security/storage/study-events.ts';
import { isUnusable } from '../../../common/schemas/results/unusable-model.ts';
import { writeUnusableMark } from '../../../ml/model/adapters/unusable-mark.ts';
import { RunFolder } from '../folder/run-folder.ts';

type Tested = { readonly metrics: Metrics; readonly confusion: Confusion | null };
type Fitted = Decision & { readonly finding: NonNullable<Decision['finding']> };

/** The outcome of moving a threshold. `test` is null if the adapter is not in the folder of a run or study with a test result. */
export type Moved = { readonly decision: Fitted; readonly test: Metrics | null };

/** Reads an adapter's decision rule. @throws Failure adapter-invalid; option-invalid if the model has no threshold. */
export function thresholdOf(adapter: string): Fitted {
  if (!existsSync(join(adapter, 'adapter_model.safetensors')))
    throw failureFor('adapter-invalid', 'adapterNotFound', { path: adapter });
  const decision = readDecision(adapter);
  if (decision === null || decision.finding === null) throw failureFor('option-invalid', 'noThreshold');
  return { ...decision, finding: decision.finding };
}

/** A target sensitivity on the held-out positives in per cent, a threshold, or null for the threshold that training chose. */
type Target = number | { readonly threshold: number } | null;

function movedTo(decision: Fitted, find: Target): Fitted {
  const { movedToFind: _before, ...finding } = decision.finding;
  if (find === null) return { ...decision, finding: { ...finding, threshold: finding.fitted } };
  if (typeof find !== 'number') {
    if (selectablePoints(finding).every((point) => point.threshold !== find.threshold))
      throw failureFor('option-invalid', 'thresholdUnknown');
    return { ...decision, finding: { ...finding, threshold: find.threshold } };
  }
  const threshold = pointAtSensitivity(finding.points, finding.cases, find)?.threshold ?? 0;
  return { ...decision, finding: { ...finding, threshold, movedToFind: find } };
}

const isMoved = ({ movedToFind, movedTo: threshold }: Pick<CaseFigures, 'movedToFind' | 'movedTo'>): boolean =>
  (movedToFind ?? threshold) !== undefined;

/** Recomputes the test metrics for a moved threshold. @param tested The metrics at the threshold that training chose. */
function atThreshold(tested: Tested, decision: Fitted): Tested {
  const { label, threshold } = decision.finding;
  const move = thresholdMove(decision.finding);
  const { mostGiven: _before, finding, ...metrics } = tested.metrics;
  const point = finding?.choices?.points.find((one) => one.threshold === threshold);
  if (!isMoved(move) || finding === undefined || point === undefined || tested.confusion === null) return tested;
  const { found, falseAlarms } = point;
  const inOrder = <T>(ofOthers: T, ofFinding: T): T[] => (label === 1 ? [ofOthers, ofFinding] : [ofFinding, ofOthers]);
  const counts = inOrder(inOrder(finding.others - falseAlarms, falseAlarms), inOrder(finding.cases - found, found));
  const confusion = { ...tested.confusion, counts };
  const moved = {
    ...metrics,
    accuracy: accuracy(counts),
    macroF1: macroF1OfOccurring(counts),
    matthews: matthewsCorrelation(counts),
    finding: { ...finding, ...caseFigures({ ...finding, found, falseAlarms }), threshold, ...move },
  };
  return { metrics: withConfusion(moved, confusion), confusion };
}

const isAsTrained = ({ split, metrics }: Tested & { readonly split: string }): boolean =>
  split === 'test' && metrics.finding?.choices !== undefined && !isMoved(metrics.finding);

function resultAt(events: readonly RunEvent[], decision: Fitted): readonly RunEvent[] {
  const before = events.filter((event) => event.kind === 'evaluation').findLast(isAsTrained);
  const result = events.findLast((event) => event.kind === 'result');
  if (before === undefined || result === undefined) return [];
  const { metrics, confusion } = atThreshold(before, decision);
  const main = result.federated === undefined ? { test: metrics } : { federated: metrics };
  return [
    { ...before, metrics, confusion },
    { ...result, ...main, unusable: isUnusable(metrics) || undefined },
  ];
}

async function moveInStudy(folder: string, adapter: string, decision: Fitted): Promise<Metrics | null> {
  const inUse = failureMessage('studyFolderInUse');
  return await withFolderLock(folder, inUse, async () => {
    const events = (await eventsOfFolder(folder)).map(({ event }) => event);
    const before = events.filter((event) => event.kind === 'evaluation').findLast(isAsTrained);
    await writeDecision(adapter, decision);
    if (before === undefined) return null;
    const tested = atThreshold(before, decision);
    await appendFile(join(folder, studyEventsFile), `${JSON.stringify({ atMs: Date.now(), ...before, ...tested })}\n`);
    return tested.metrics;
  });
}

async function save(adapter: string, decision: Fitted): Promise<Metrics | null> {
  const folder = dirname(resolve(adapter));
  const isOwn = /^(?:SIMULATED-)?adapter$/.test(basename(resolve(adapter)));
  if (isOwn && existsSync(join(folder, studyEventsFile))) return await moveInStudy(folder, adapter, decision);
  if (!isOwn || !existsSync(join(folder, 'metrics.jsonl'))) {
    await writeDecision(adapter, decision);
    return null;
  }
  const [tested] = await RunFolder.amend(folder, async (events) => {
    await writeDecision(adapter, decision);
    return resultAt(events, decision);
  });
  return tested?.kind === 'evaluation' ? tested.metrics : null;
}

/**
 * Moves the threshold and saves it.
 * @throws Failure data-folder-in-use, disk-full, no-permission, and as `thresholdOf` does.
 */
export async function moveThreshold(adapter: string, find: Target): Promise<Moved> {
  const decision = movedTo(thresholdOf(adapter), find);
  const test = await whileDoing('saving the threshold', save(adapter, decision), 'try again');
  if (test !== null) await writeUnusableMark(adapter, isUnusable(test));
  return { decision, test };
}
