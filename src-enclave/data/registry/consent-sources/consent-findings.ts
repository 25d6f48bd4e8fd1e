// Counts what a reading makes of a file, for the steward who confirms it.

import type { ConsentFindings, ConsentRemark } from '../../../common/schemas/datasets/consent-reading.ts';
import { permitsUse } from '../../../common/schemas/datasets/patient-consent.ts';
import { fhirRefusals } from '../../../common/schemas/datasets/refusals.ts';
import { normalisedKey } from '../../../security/storage/person-key.ts';
import type { AppliedReading, ScannedFile } from './apply-reading.ts';

function remarksOn(
  { scan, hasPatientIds }: ScannedFile,
  { decisions, statuses, plan }: AppliedReading,
): ConsentFindings['remarks'] {
  const { watch, letters, outsidePeriod } = scan;
  const remarks: ConsentFindings['remarks'] = {};
  const add = (remark: ConsentRemark, count = 1): void => {
    if (count > 0) remarks[remark] = (remarks[remark] ?? 0) + count;
  };
  for (const { remark } of decisions) if (remark !== undefined) add(remark);
  for (const { unclearDates } of watch.columns) add('unclear-dates', unclearDates);
  const sources = [...watch.sources.values()];
  for (const [id, status] of statuses)
    if (permitsUse(status) && sources.some(({ refused }) => refused.has(normalisedKey(id)))) add('superseded');
  for (const id of hasPatientIds ? letters.values() : []) if (id === '') add('without-patient');
  add('restricted', watch.sources.get(fhirRefusals.restricted)?.rows.size ?? 0);
  add('outside-period', outsidePeriod.size);
  add('returning', plan.effect.returning.rows);
  return remarks;
}

export function countsOf(
  file: ScannedFile,
  applied: AppliedReading,
): Pick<
  ConsentFindings,
  'reading' | 'values' | 'idKind' | 'patients' | 'rows' | 'stored' | 'remarks' | 'lifted' | 'notApplied'
> {
  const { watch, letters } = file.scan;
  const { reading, statuses, leavesOut, plan } = applied;
  const patients = { consented: 0, 'not-recorded': 0, refused: 0, expired: 0, unknown: 0 };
  for (const status of new Map(Array.from(statuses, ([id, own]) => [normalisedKey(id), own])).values())
    patients[status]++;
  let leftOut = 0;
  for (const [row, id] of letters) if (leavesOut(row, id)) leftOut++;
  return {
    reading,
    values: [...watch.values],
    idKind: file.hasPatientIds ? plan.idKind : null,
    patients,
    rows: { all: letters.size, leftOut },
    stored: { rows: plan.effect.rows, runs: plan.effect.notUndone.length },
    remarks: remarksOn(file, applied),
    lifted: plan.effect.lifted,
    notApplied: plan.effect.notApplied,
  };
}

export function doubtsAbout(
  { scan: { watch, letters, unreadableRows }, hasStoredLetters }: ScannedFile,
  { reading, plan }: AppliedReading,
): ConsentFindings['doubts'] {
  const resources = reading.fhir ? watch.fhir.unattributed : 0;
  const missing = letters.size === 0 ? [] : watch.columns.filter(({ isPresent }) => !isPresent);
  const lines = watch.unreadableLines(unreadableRows);
  return [
    ...(lines > 0 ? [{ kind: 'unreadable', lines } as const] : []),
    ...watch.doubts(hasStoredLetters),
    ...plan.effect.doubts,
    ...missing.map(({ given }) => ({ kind: 'column-missing', column: given.column }) as const),
    ...(resources > 0 ? [{ kind: 'unattributed', resources } as const] : []),
  ];
}
