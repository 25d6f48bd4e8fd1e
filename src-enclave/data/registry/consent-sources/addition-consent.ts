// Applies the patients' consent to a file that is added to a dataset. Refused rows are still compared with the stored ones, because a
// stored letter must leave if its own row is now refused or restricted.

import { doubtSentence } from '../../../common/i18n/consent-reading-messages.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import {
  type ConsentAnswer,
  type ConsentFindings,
  consentCandidates,
  isIndividualConsent,
} from '../../../common/schemas/datasets/consent-reading.ts';
import { type DatasetCard, importedVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import { openConsentValues } from '../../../common/schemas/datasets/open-consent-values.ts';
import { type ConsentStatus, permitsUse } from '../../../common/schemas/datasets/patient-consent.ts';
import { fhirRefusals } from '../../../common/schemas/datasets/refusals.ts';
import { findColumn } from '../../readers/column-names.ts';
import type { Registry } from '../affected-runs.ts';
import { doubtAbout } from '../consent/change-effect.ts';
import { rowsOf } from '../card-facts.ts';
import { statusUnder } from './apply-reading.ts';
import { namesIn, planConsent, withObjection } from './plan-consent.ts';
import { type ConsentFile, type ScanControls, columnsFor } from './scan-consent.ts';

/** A row of the file, which is counted from 1. */
type FileRow = { readonly sourceRow: number; readonly person: string | null };

function isIndividual(registry: Registry, card: DatasetCard): boolean | null {
  const permissions = registry.records
    .consentsOf(card.dataset)
    .filter(({ version, withdrawnAtMs }) => version >= importedVersionOf(card) && withdrawnAtMs === null);
  if (permissions.length > 0) return permissions.some(({ lawfulBasis }) => isIndividualConsent(lawfulBasis));
  const origin = card.lettersOf && registry.datasets.find(card.lettersOf.dataset, card.lettersOf.version);
  return origin ? isIndividual(registry, origin.card) : null;
}

/** Returns the fields for a table that has the patient ID but no column of the letters, and so may hold only decisions. Otherwise null. */
export function fieldsOfDecisions(
  found: readonly string[],
  fields: ConsentFile['fields'],
): ConsentFile['fields'] | null {
  const inFile = (names: readonly string[]) => names.flatMap((name) => findColumn(found, name) ?? []);
  const [patient] = inFile(columnsFor(fields, 'person'));
  const ofLetters = inFile(columnsFor(fields, 'text', 'pair', 'answer').concat(fields.recordId ?? []));
  if (patient === undefined || ofLetters.some((name) => name !== patient)) return null;
  return { columns: { [patient]: 'person' }, notConsent: fields.notConsent };
}

/** @throws The failures of `planConsent`. */
export async function additionConsent(
  registry: Registry,
  card: DatasetCard,
  file: ConsentFile & { readonly columns: readonly string[]; readonly nowMs: number },
  { consent, notConsent: dismissed = [], signal }: ConsentAnswer & Pick<ScanControls, 'signal'>,
) {
  const notConsent = [...new Set([...(file.fields.notConsent ?? []), ...dismissed])].filter(
    (name) => !consent?.columns?.some(({ column }) => column === name),
  );
  const fields = { ...file.fields, consent, notConsent };
  const plan = await planConsent(
    registry,
    { ...file, fields, dataset: card.dataset, isIndividual: isIndividual(registry, card) },
    { signal },
  );
  const { scan, confirmed, findings } = plan;
  const patientIn = ({ sourceRow }: FileRow): string => scan.letters.get(sourceRow - 1) ?? '';
  const leavesOut = (row: FileRow): boolean => confirmed.leavesOut(row.sourceRow - 1, patientIn(row));
  return {
    request: confirmed.request,
    notes: plan.notes,
    toKeep: plan.toKeep,
    narrowed: scan.narrowed,
    notConsent,
    columns: consentCandidates(
      file.columns.map((name) => ({ name })),
      fields.columns,
    ),
    hasDecisions: scan.watch.columns.some(({ isPresent }) => isPresent) || scan.watch.sources.has(fhirRefusals.consent),
    /** True if the register or the dataset's reading changes. */
    hasEffect:
      consent !== undefined ||
      confirmed.plan.items.some((item) => item.kind === 'identifiers' || (item.kind === 'entry' && !item.isRepetition)),
    reads: (column: string): boolean =>
      namesIn(confirmed.reading).some((name) => findColumn([column], name) !== undefined),
    leavesOut,
    isBarred: ({ sourceRow }: FileRow): boolean => confirmed.isBarred(sourceRow - 1),
    /** @param status The patient's status after the whole addition, which may also merge patients. */
    permits: (row: FileRow, status: ConsentStatus): boolean =>
      row.person === null ? permitsUse(status) && !leavesOut(row) : permitsUse(statusUnder(confirmed.reading, status)),
    /**
     * Completes the findings, given the rows that would be used and the number of stored rows that are barred.
     * @param uncheckedRows The number of stored rows that stay in use although they may be outside a narrowed data period.
     */
    findingsFor(used: readonly FileRow[], barredRows: number, uncheckedRows = 0): ConsentFindings | undefined {
      if (findings === undefined) return undefined;
      const [objector] = used.flatMap((row) => plan.objectorTo(row.sourceRow - 1, patientIn(row)) ?? []);
      const isMost = doubtAbout(card.dataset, barredRows, rowsOf(card)).length > 0;
      return {
        ...(objector === undefined ? findings : withObjection(findings, objector)),
        stored: { ...findings.stored, rows: findings.stored.rows + barredRows },
        doubts: [
          ...findings.doubts,
          ...(isMost ? [{ kind: 'removes-most-rows', rows: barredRows } as const] : []),
          ...(uncheckedRows > 0 ? [{ kind: 'narrowed-period', rows: uncheckedRows } as const] : []),
        ],
      };
    },
  };
}
export type AdditionConsent = Awaited<ReturnType<typeof additionConsent>>;

/** @throws Failure data-invalid if a steward must first confirm the reading, or a warning about it. */
export function expectConfirmedReading(findings: ConsentFindings | undefined): void {
  if (findings === undefined) return;
  const {
    state,
    unconfirmed: [column],
    doubts: [doubt],
    areDoubtsConfirmed,
  } = findings;
  const open = openConsentValues(findings.values);
  if (open !== null)
    throw failureFor('data-invalid', open.isUnanswered ? 'consentUnanswered' : 'consentNew', open.args);
  if (state === 'required')
    throw column === undefined
      ? failureFor('data-invalid', 'consentDraft')
      : failureFor('data-invalid', 'consentUnconfirmed', { column });
  const ofKind = findings.doubts.find(({ kind }) => kind === 'kind-needed');
  if (ofKind !== undefined) throw failureFor('data-invalid', 'consentKindNeeded', { doubt: doubtSentence(ofKind) });
  if (doubt !== undefined && !areDoubtsConfirmed)
    throw failureFor('data-invalid', 'consentDoubted', { doubt: doubtSentence(doubt) });
}
