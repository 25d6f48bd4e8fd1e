// Reads and writes decision.json, which holds an adapter's calibration and decision threshold. PEFT has no fields for these and ignores the
// file.

import { readFileSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { Failure, orFail } from '../../../common/base/failure.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import { decisionSchema, type Decision } from '../../../common/schemas/results/decision.ts';

export const decisionFileName = 'decision.json';
const maxBytes = 1_000_000;

/** Writes decision.json. Passing null removes any file that an earlier adapter left in this folder. */
export async function writeDecision(folder: string, decision: Decision | null): Promise<void> {
  const path = join(folder, decisionFileName);
  if (decision === null) await rm(path, { force: true });
  else await writeFileAtomically(path, `${JSON.stringify(decision, null, 2)}\n`);
}

/**
 * Reads decision.json. Returns null if the adapter has none.
 * @param classes The adapter's number of classes, if known. The file must match it.
 * @throws Failure adapter-invalid.
 */
export function readDecision(folder: string, classes?: number): Decision | null {
  const path = join(folder, decisionFileName);
  const size = statSync(path, { throwIfNoEntry: false })?.size;
  if (size === undefined) return null;
  const damaged = failureMessage('decisionDamaged', { file: decisionFileName, folder: basename(folder) });
  if (size > maxBytes) throw new Failure('adapter-invalid', damaged);
  const decision = orFail('adapter-invalid', damaged, () =>
    decisionSchema.parse(JSON.parse(readFileSync(path, 'utf8'))),
  );
  const fits = (count: number): boolean =>
    decision.labels ? decision.labels.length === count : decision.finding === null ? count > 2 : count === 2;
  if (classes !== undefined && !fits(classes)) throw new Failure('adapter-invalid', damaged);
  return decision;
}
