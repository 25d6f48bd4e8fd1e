// Builds the dataset card of a completed import from its answers, counts and decisions.

import { expectDefined } from '../../common/base/expect.ts';
import type { WrittenContent } from '../import/build-content.ts';
import type { FindingDecisions } from '../import/finding-decisions.ts';
import type { DatasetCard, SinglyDecided } from '../../common/schemas/datasets/dataset.ts';
import {
  needsSecondSignature,
  undecidedClasses,
  unsignedImporter,
  type ImportAnswer,
} from '../../common/schemas/datasets/import-steps.ts';
import { sampleState } from '../../common/schemas/datasets/text-sample.ts';
import type { Draft } from './import-draft.ts';
import { creationAt } from './card-facts.ts';
import { identifierCheckVersion } from '../identifiers/identifier-class.ts';
import type { ReadingFacts } from '../../common/schemas/datasets/import-facts.ts';

const maxUnsignedMs = 90 * 24 * 3_600_000;

export function cardOfImport(
  draft: Draft,
  written: WrittenContent,
  {
    version,
    atMs,
    decisions,
  }: { readonly version: number; readonly atMs: number; readonly decisions: FindingDecisions },
): DatasetCard {
  const source = expectDefined(draft.facts.source, 'source');
  const reading = expectDefined(draft.facts.reading, 'reading');
  const split = expectDefined(draft.facts.split, 'split');
  const task = expectDefined(draft.answers.task, 'task');
  const importedBy = unsignedImporter(draft);
  const { permission, fields, split: splitAnswer } = draft.answers;
  const { withoutConsent = 0 } = reading;
  const uses = fields?.columns ?? {};
  const given = expectDefined(splitAnswer, 'split').split;
  const { maskedAgain, valuesRemoved } = decisions;
  const sample = sampleState(draft);
  return {
    schema: 1,
    dataset: task.dataset,
    version,
    title: task.title,
    noun: task.noun,
    description: task.description,
    licence: task.licence,
    task: task.task,
    labels: [...written.labels],
    ...(reading.form && { form: reading.form }),
    ...(reading.declaredForm && { declaredForm: reading.declaredForm }),
    contentSha256: written.sealed.sha256,
    contentBytes: written.sealed.bytes,
    ...creationAt(atMs),
    source: {
      fileName: draft.fileName,
      kind: source.kind,
      encoding: source.encoding,
      sizeBytes: source.sizeBytes,
      rows: reading.rows + reading.withoutText + reading.withoutLabel + reading.outsideWindow + withoutConsent,
      rowErrors: reading.rowErrors,
      ...(reading.readers === undefined ? {} : { readers: reading.readers }),
      ...(task.fingerprint !== undefined && { fingerprint: task.fingerprint }),
    },
    columns: source.columns.map(({ name }) => ({ name, use: uses[name] ?? 'leave-out' })),
    ...(fields?.recordId !== undefined && { recordId: fields.recordId }),
    rows: { ...split.rows },
    leftOut: {
      withoutText: reading.withoutText,
      withoutLabel: reading.withoutLabel,
      identifiers: split.dropped,
      duplicates: split.repeated,
      outsideWindow: reading.outsideWindow,
      ...(withoutConsent > 0 && { withoutConsent }),
    },
    split: {
      kind: given.kind,
      seed: given.kind === 'ratio' ? given.seed : 0,
      isByPerson: split.isByPerson,
      ...(given.kind === 'file' && { hasOverlap: split.hasOverlap }),
    },
    statistics: written.statistics,
    identifiers: {
      ...identifierReportOf(
        reading,
        draft.answers.identifiers,
        { singly: split.singly, undecided: undecidedClasses(draft) },
        new Date(atMs),
      ),
      ...(reading.form && { valuesRemoved }),
      sample:
        sample === null || sample.read === 0 ? null : { read: sample.read, textsLeft: sample.textsLeft, maskedAgain },
    },
    permittedUse: permission?.when === 'now' ? permission.permittedUse : [],
    ...(importedBy === null
      ? { signatures: signaturesOf(draft, atMs) }
      : { signatures: [], importedBy, signByMs: atMs + maxUnsignedMs }),
    ...(fields?.toLabel && { toLabel: fields.toLabel }),
    ...(fields?.isModelLabelled === true && fields.toLabel === undefined && { isModelLabelled: true }),
  };
}

function signaturesOf(draft: Draft, atMs: number): DatasetCard['signatures'] {
  const { name, secondName } = expectDefined(draft.answers['sign-off'], 'sign-off');
  const first = { name, role: 'steward', atMs } as const;
  return secondName !== null && needsSecondSignature(draft)
    ? [first, { name: secondName, role: 'second-steward', atMs }]
    : [first];
}

type Report = Omit<DatasetCard['identifiers'], 'sample'>;

/**
 * Reports the identifier check: the findings by class and the decisions on them.
 * @param singly The decisions made on individual findings.
 * @param undecided The classes that have findings but no decision.
 * @param at The time of the second signature, if there is one.
 */
function identifierReportOf(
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
