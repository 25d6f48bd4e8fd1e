// Applies the patients' consent to an import, so that only the letters that may be stored are staged, counted and shown.

import { createSecretKey } from 'node:crypto';
import { expectDefined } from '../../../common/base/expect.ts';
import {
  type ConsentFindings,
  needsConfirmation,
  isIndividualConsent,
} from '../../../common/schemas/datasets/consent-reading.ts';
import type { ReadingFacts } from '../../../common/schemas/datasets/import-facts.ts';
import { hasFixedColumns } from '../../../common/schemas/datasets/source-kinds.ts';
import { type RowFilters, patientOf } from '../../import/read-source.ts';
import type { PreviewConsent } from '../../import/sample-rows.ts';
import type { Registry } from '../affected-runs.ts';
import { gateOfKind } from '../consent/id-kinds.ts';
import type { Draft } from '../import-draft.ts';
import { fileOf, pendingOf } from './pending-consent.ts';
import type { PendingConsent } from './pending-schema.ts';
import { planConsent, withObjection } from './plan-consent.ts';
import { type ConsentFile, type ScanControls, columnsFor, watchFor } from './scan-consent.ts';

const isIndividual = ({ answers: { permission } }: Draft): boolean | null =>
  permission?.when === 'now' ? isIndividualConsent(permission.lawfulBasis) : null;

/** True if the legal basis, which is chosen after the file is read, forbids using patients whom the reading has let in. */
export function isStricterBasis(draft: Draft): boolean {
  const { consent } = draft.facts;
  const isStrict = consent?.state === 'confirmed' && consent.reading.withoutDecision === 'leave-out';
  return isIndividual(draft) === true && consent !== undefined && consent.isOptIn && !isStrict;
}

type ConsentedReading = {
  readonly findings: ConsentFindings | undefined;
  /** Null if a steward must answer before any row may be staged. */
  readonly staged: { readonly reading: ReadingFacts; readonly pending: PendingConsent } | null;
};

/** Finds the file's decisions, and then lets `stage` read the rows that may be stored. */
export async function readWithConsent(
  registry: Registry,
  draft: Draft,
  { nowMs, ...controls }: ScanControls & { readonly nowMs: number },
  stage: (filters: RowFilters) => Promise<ReadingFacts>,
): Promise<ConsentedReading> {
  const { dataset } = expectDefined(draft.answers.task, 'task');
  const columns = draft.facts.source?.columns.map(({ name }) => name) ?? [];
  const fixedColumns = draft.facts.source && hasFixedColumns(draft.facts.source) ? columns : undefined;
  const plan = await planConsent(
    registry,
    { ...fileOf(draft), dataset, columns, fixedColumns, isIndividual: isIndividual(draft), nowMs },
    controls,
  );
  const { findings, confirmed, scan } = plan;
  if (findings && needsConfirmation(findings)) return { findings, staged: null };
  const maxRows = draft.answers.minimise?.mostRows ?? Infinity;
  const leftOut = new Map<number, string>();
  const objectors: string[] = [];
  const read = await stage({
    skips(record, row) {
      const patientId = scan.watch.patientIdOf(record);
      const isLeftOut = confirmed.leavesOut(row, patientId);
      if (isLeftOut && row < maxRows) leftOut.set(row, scan.letters.get(row) ?? '');
      else leftOut.delete(row);
      return isLeftOut;
    },
    async *amend(rows) {
      for await (const row of rows) {
        const objector = plan.objectorTo(row.row, row.patientId ?? '');
        if (objector !== undefined) return void objectors.push(objector);
        yield row;
      }
    },
  });
  if (findings && objectors[0] !== undefined) return { findings: withObjection(findings, objectors[0]), staged: null };
  const withoutConsent = [...leftOut.keys()].filter((row) => scan.letters.has(row)).length;
  const reading = {
    ...read,
    ...(withoutConsent > 0 && { withoutConsent }),
    withoutText: read.withoutText + leftOut.size - withoutConsent,
    notes: [...read.notes, ...confirmed.plan.notes, ...plan.notes],
  };
  return { findings, staged: { reading, pending: pendingOf(plan, new Set(leftOut.values())) } };
}

/** Returns what hides refused letters from a preview. The file is not read yet, so its IDs may be of any kind. */
export function previewConsent(
  { vault, datasets }: Registry,
  draft: Draft,
  columns: ConsentFile['fields']['columns'],
): PreviewConsent {
  const { answers, createdAtMs } = draft;
  const fields = { ...answers.fields, columns };
  const dataset = answers.task?.dataset ?? '';
  const { register } = datasets.consent;
  const gates = [
    datasets.consent.gateOf(dataset),
    ...register.idKinds.map((idKind) => gateOfKind(register, idKind, createdAtMs)),
  ];
  const secret = createSecretKey(vault.subkey('person-key'));
  const [patientColumn = null] = columnsFor(fields, 'person');
  return {
    patientColumn,
    watchFor: (column) => watchFor(fields, column, createdAtMs),
    isExcluded: (record) => gates.some((gate) => gate.statusOf(patientOf(secret, record, patientColumn)) === 'refused'),
  };
}
