// Builds the part of a dataset card that reports the identifier check: the findings by class and the decisions on them.

import { identifierCheckVersion } from '../identifiers/identifier-class.ts';
import type { DatasetCard, SinglyDecided } from '../../common/schemas/datasets/dataset.ts';
import type { ReadingFacts } from '../../common/schemas/datasets/import-facts.ts';
import type { ImportAnswer } from '../../common/schemas/datasets/import-steps.ts';

type Report = Omit<DatasetCard['identifiers'], 'sample'>;

/**
 * @param singly The decisions made on individual findings.
 * @param undecided The classes that have findings but no decision.
 * @param at The time of the second signature, if there is one.
 */
export function identifierReportOf(
  reading: ReadingFacts,
  answer: ImportAnswer<'identifiers'> | undefined,
  { singly, undecided }: { readonly singly: SinglyDecided; readonly undecided: readonly string[] },
  at: Date,
): Report {
  const decisions = answer?.decisions ?? {};
  const classes = reading.identifiers.map((entry) => ({ ...entry, decision: decisions[entry.class] ?? null }));
  const findings = classes.reduce((sum, entry) => sum + entry.findings, 0);
  const keepsOthers = singly.keep > 0 || Boolean(reading.recordIds);
  return {
    version: identifierCheckVersion,
    texts: reading.rows,
    textsWithFindings: reading.textsWithFindings,
    findings,
    classes,
    detectors: reading.detectors,
    singly,
    ...(reading.recordIds !== undefined && { recordIds: reading.recordIds }),
    verdict:
      undecided.length > 0
        ? { kind: 'undecided', classes: [...undecided] }
        : verdictOf(classes, answer, keepsOthers, at),
    summary: `identifiers check: ${findings} ${findings === 1 ? 'finding' : 'findings'}, version ${identifierCheckVersion}`,
  };
}

/** @param keepsOthers True if single findings or identifying record IDs are kept. */
function verdictOf(
  classes: Report['classes'],
  answer: ImportAnswer<'identifiers'> | undefined,
  keepsOthers: boolean,
  at: Date,
): Report['verdict'] {
  const found = classes.filter((entry) => entry.findings > 0);
  const override = answer?.override ?? null;
  if (override !== null && (keepsOthers || found.some((entry) => entry.decision === 'keep')))
    return { kind: 'override', ...override, confirmedAt: at.toISOString() };
  return { kind: found.length === 0 ? 'pass' : 'mask' };
}
