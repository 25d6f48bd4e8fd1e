// Helpers for governance records, such as their dates and which approvals cover which study.

import {
  dayOf,
  type Approval,
  type GovernanceRecord,
  type PermissionForm,
  type RecordDates,
  type StudyEntry,
} from '../../../src-main/contract/index.ts';

export { dayOf, recordId } from '../../../src-main/contract/index.ts';

export const momentOf = (day: string): Date => new Date(`${day}T12:00:00`);

export const isOrdered = (from: string, until: string): boolean => from <= until;

export function studiesOf(records: readonly GovernanceRecord[]): readonly StudyEntry[] {
  return records.filter((record) => record.kind === 'study');
}

export function approvalsFor(records: readonly GovernanceRecord[], study: string | null): readonly Approval[] {
  return records
    .filter((record) => record.kind === 'approval')
    .filter(({ studies }) => study !== null && studies.includes(study));
}

export function recordDates(
  { study, approval }: Pick<PermissionForm, 'study' | 'approval'>,
  records: readonly GovernanceRecord[],
): RecordDates {
  const found = records.find((record) => record.kind === 'approval' && record.id === approval);
  return {
    approvalEnds: found?.kind === 'approval' ? found.validUntil : null,
    studyEnds: studiesOf(records).find(({ id }) => id === study)?.endsOn ?? null,
    today: dayOf(Date.now()),
  };
}

export const firstDay = (...days: readonly string[]): string => days.toSorted()[0] ?? '';

/** Returns the i18n key of a Data Use Ontology (DUO) term, for use with `say`. */
export const termKey = (code: string): string => `governance.uses.${code.replace(':', '-')}`;
