// Evidence that real hardware made belongs to others and is no part of the project: suites read it from ../shared where that is,
// and are skipped where it is not. Made-up makers (made-*.ts) keep each verifier covered without it.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const folder = join(import.meta.dirname, '../../../shared/evidence');

export const hasGenuineEvidence = existsSync(folder);
export const genuinePath = (name: string): string => join(folder, name);
/** Empty where there is none: a suite that is skipped is still collected. */
export const genuine = (name: string): Buffer =>
  hasGenuineEvidence ? readFileSync(genuinePath(name)) : Buffer.alloc(0);

/** Of the cases with their verdicts: $EVIDENCE_DIR names another folder of the same layout. */
export const evidenceFolder = resolve(process.env['EVIDENCE_DIR'] ?? folder);
export const hasCases = existsSync(join(evidenceFolder, 'CASES.json'));
