// Prefills the import wizard from the dataset that gets a new version. The signature and any decision to keep
// identifiers are asked for again.

import {
  labellingSplit,
  type DatasetEntry,
  type ImportForms,
  type GovernanceRecord,
  type PermissionForm,
} from '../../../src-main/contract/index.ts';
import { storedSchemaOf } from '../forms/field-drafts.ts';

/** @param columns The columns of the new file. */
export function formsForVersion(
  forms: ImportForms,
  { card, toLabel }: Pick<DatasetEntry, 'card' | 'toLabel'>,
  columns: readonly string[],
): ImportForms {
  const { task, dataset, title, noun, description, licence, recordId, declaredForm, isModelLabelled } = card;
  const used = card.columns.filter(({ name, use }) => use !== 'leave-out' && columns.includes(name));
  // Withdrawals need the patient ID, so its suggested column is kept if the file has renamed it.
  const renamed = Object.entries(forms.fields.columns).filter(
    ([name, use]) =>
      use === 'person' && used.every((one) => one.use !== use) && card.columns.every((one) => one.name !== name),
  );
  const decided = card.identifiers.classes.flatMap(({ class: name, decision }) =>
    decision === null || decision === 'keep' ? [] : [[name, decision] as const],
  );
  const isLabelledHere = (toLabel ?? declaredForm) !== undefined && card.rows.validation === 0;
  const split = isLabelledHere ? ({ split: labellingSplit, duplicates: 'one-side' } as const) : forms.split;
  return {
    ...forms,
    task: { task, dataset, title, noun, description, licence, isNewVersion: true },
    fields: {
      columns: Object.fromEntries([...renamed, ...used.map(({ name, use }) => [name, use] as const)]),
      ...(recordId !== undefined && columns.includes(recordId) && { recordId }),
      ...(declaredForm && { schema: storedSchemaOf(declaredForm) }),
      ...(toLabel && { toLabel }),
      ...(isModelLabelled && { isModelLabelled }),
    },
    identifiers: {
      ...forms.identifiers,
      decisions: { ...forms.identifiers.decisions, ...Object.fromEntries(decided) },
    },
    split: split.split.kind === 'ratio' ? { ...split, split: { ...split.split, seed: card.split.seed } } : split,
  };
}

/** Proposes the dataset's permission for work on this computer again. A permission for a study's terms is given on its invitation. */
export function permissionAsBefore(
  { permissions }: Pick<DatasetEntry, 'permissions'>,
  records: readonly GovernanceRecord[],
): Partial<PermissionForm> {
  const current = permissions.findLast(
    ({ permission, termsHash }) => permission.kind === 'permitted' && termsHash === undefined,
  );
  const consent = records.find(({ id }) => id === current?.consent);
  // The form has no field for a data-use agreement, which must not be dropped unnoticed.
  if (consent?.kind !== 'consent' || consent.agreement !== null) return { when: 'later' };
  const { hospital, study, approval, lawfulBasis, validUntil, permittedUse } = consent;
  return { when: 'now', hospital, study, approval, lawfulBasis, validUntil, permittedUse };
}
