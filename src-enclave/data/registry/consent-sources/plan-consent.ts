// Works out what a file says about its patients' consent, for an import or an addition. It stores nothing. Only the reading that a steward
// has confirmed is applied. Any other source is proposed, and must be confirmed if it would keep a letter out. A value without a meaning
// always stops the file.

import { basename } from 'node:path';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type DataNote, noteOf } from '../../../common/i18n/note-messages.ts';
import {
  type ConsentFindings,
  type ConsentReading,
  listKinds,
  meaningsOf,
  needsIdKind,
} from '../../../common/schemas/datasets/consent-reading.ts';
import { dayOf } from '../../../common/schemas/datasets/days.ts';
import { fhirRefusals } from '../../../common/schemas/datasets/refusals.ts';
import { normalisedKey } from '../../../security/storage/person-key.ts';
import { findColumn } from '../../readers/column-names.ts';
import { isValidConsent } from '../../readers/consent/consent-decisions.ts';
import type { ConsentWatch } from '../../readers/consent/consent-watch.ts';
import { sha256OfSource } from '../../readers/source-digest.ts';
import type { Registry } from '../affected-runs.ts';
import { type AppliedReading, type ScannedFile, applyReading, sourcesOf } from './apply-reading.ts';
import { countsOf, doubtsAbout } from './consent-findings.ts';
import { readLists } from './consent-lists.ts';
import { type KeptConsent, keptConsent } from './kept-consent.ts';
import { type OtherPeriods, otherPeriods, periodDoubts } from './other-periods.ts';
import {
  type ConsentFile,
  type ConsentScan,
  type ScanControls,
  columnsFor,
  rowsIn,
  scanConsent,
} from './scan-consent.ts';

type ConsentQuestion = ConsentFile & {
  readonly dataset: string;
  /** The columns that inspecting the file has found. */
  readonly columns: readonly string[];
  /** Whether the legal basis is each patient's consent. Null if no permission is recorded yet. */
  readonly isIndividual: boolean | null;
  readonly nowMs: number;
};

export type ConsentPlan = {
  readonly scan: ConsentScan;
  readonly confirmed: AppliedReading;
  /** What later files of the dataset are read with. */
  readonly toKeep: KeptConsent;
  /** Undefined if the file has no source of consent. */
  readonly findings: ConsentFindings | undefined;
  /** Returns the unconfirmed source that objects to using a row, if there is one. */
  readonly objectorTo: (row: number, patientId: string) => string | undefined;
  readonly notes: readonly DataNote[];
};

/** Returns the findings for a file in which an unconfirmed source objects to a row that would be stored. */
export const withObjection = (findings: ConsentFindings, source: string): ConsentFindings => ({
  ...findings,
  state: 'required',
  unconfirmed: [...new Set([source, ...findings.unconfirmed])],
});

/** Returns the columns with a reading's decisions and their dates. */
export const namesIn = ({ columns = [] }: ConsentReading): string[] =>
  columns.flatMap(({ column, dateColumn = column }) => [column, dateColumn]);

function expectUsableChoice({ fields, columns, nowMs }: ConsentQuestion, kept: ConsentReading): void {
  const { consent = {} } = fields;
  const { date = '' } = consent;
  if (date > dayOf(nowMs)) throw failureFor('option-invalid', 'consentDateAhead', { date });
  if (columnsFor(fields, 'person').length === 0 && listKinds.some((kind) => consent[kind] !== undefined))
    throw failureFor('option-invalid', 'consentListNeedsIds');
  for (const column of namesIn(consent)) {
    if (findColumn(columnsFor(fields, 'text', 'pair', 'person'), column) !== undefined)
      throw failureFor('option-invalid', 'consentColumnInUse', { column });
    // A JSON file may have a key only after the part that was inspected, so a column whose values are known is not refused here.
    const isKnown =
      namesIn(kept).includes(column) || consent.columns?.some((one) => one.column === column && one.values);
    if (!isKnown && findColumn(columns, column) === undefined)
      throw failureFor('option-invalid', 'consentColumnMissing', { column });
  }
}

/** A source that was confirmed for the dataset stays until a steward replaces it, or declares that it means something else. */
function withKept(fields: ConsentFile['fields'], kept: ConsentReading): ConsentFile['fields'] {
  const { consent = {}, notConsent = [] } = fields;
  const { columns: given = [] } = consent;
  const replaced = [...notConsent, ...given.map(({ column }) => column)];
  const columns = [
    ...(kept.columns ?? []).filter(({ column }) => findColumn(replaced, column) === undefined),
    ...given.map((one) => (one.values ? { ...one, values: { ...meaningsOf(kept, one.column), ...one.values } } : one)),
  ];
  const fhirKinds = consent.fhirKinds ? { ...kept.fhirKinds, ...consent.fhirKinds } : kept.fhirKinds;
  return { ...fields, consent: { ...kept, ...consent, columns, fhirKinds } };
}

/** Returns the reading of these sources, with every value's meaning and the rule for patients without a decision. */
function readingOf(names: readonly string[], watch: ConsentWatch, { fields, isIndividual }: ConsentQuestion) {
  const cells = watch.columns.filter(({ given }) => names.includes(given.column));
  const has = (name: string): boolean => names.includes(name) && !fields.notConsent?.includes(name);
  const fhir = has(fhirRefusals.consent);
  const isOptIn = fhir || cells.some((one) => one.isOptIn);
  const columns = cells.map((one) => ({ ...one.given, values: one.meanings() }));
  const kinds = watch.values.flatMap(({ column, value, meaning }) =>
    column === fhirRefusals.consent && meaning !== null ? [[value, meaning] as const] : [],
  );
  // A source in which nobody has consented is probably kept only for objections.
  const hasConsents =
    columns.some(({ values }) => Object.values(values).includes('consented')) ||
    (fhir && watch.fhir.decisions.some(({ decision }) => decision === 'consented'));
  const { withoutDecision = isIndividual === null && hasConsents ? 'leave-out' : 'use' } = fields.consent ?? {};
  const reading: ConsentReading = {
    ...(columns.length > 0 && { columns }),
    ...(fhir && { fhir, fhirKinds: { ...fields.consent?.fhirKinds, ...Object.fromEntries(kinds) } }),
    ...(has(fhirRefusals.restricted) && { securityLabels: true }),
    ...(isOptIn && { withoutDecision: isIndividual ? 'leave-out' : withoutDecision }),
  };
  return { reading, isOptIn };
}

/** An empty cell is no objection, unless the legal basis requires each patient's consent. */
function objects({ scan, nowMs }: ScannedFile, name: string, row: number, patientId: string): boolean {
  const source = scan.watch.sources.get(name);
  if (name !== fhirRefusals.consent && source?.hasRefused(patientId, row)) return true;
  const own = source?.rows.get(row) ?? source?.patients.get(normalisedKey(patientId));
  const isOutside = name === fhirRefusals.consent && scan.outsidePeriod.has(row);
  return isOutside || (own !== undefined && own.remark !== 'void' && !isValidConsent(own, nowMs));
}

const ignoresFhir = ({ notConsent = [] }: ConsentFile['fields']): boolean => notConsent.includes(fhirRefusals.consent);

async function scanFile(
  { vault, datasets }: Registry,
  question: ConsentQuestion,
  kept: KeptConsent,
  others: OtherPeriods,
  controls: ScanControls,
) {
  const { dataset, path, fields, nowMs } = question;
  const { consent = {} } = fields;
  const [patientColumn] = columnsFor(fields, 'person');
  const periods = ignoresFhir(fields) ? {} : kept.periods;
  const scan = await scanConsent(vault, question, [periods, ...others.map((one) => one.periods)], nowMs, controls);
  const lists = await readLists(consent, dataset, [...scan.patients.keys()], nowMs);
  const hasPatientIds = patientColumn !== undefined;
  const request = {
    dataset,
    idKind: hasPatientIds ? consent.idKind : undefined,
    statements: lists.flatMap(({ statements }) => statements),
    merges: scan.merges,
    file: {
      patients: [...scan.patients.values()],
      identifiers: scan.identifiers,
      rows: () => rowsIn(vault, question, { signal: controls.signal }),
    },
  };
  const hasStoredLetters = datasets.find(dataset, null) !== null;
  return {
    scan,
    lists,
    request,
    hasPatientIds,
    hasStoredLetters,
    hasStoredUnderConsent: hasStoredLetters && question.isIndividual === true,
    refusedLetters: kept.refusedLetters,
    nowMs,
    fileName: basename(path),
    sha256: hasPatientIds && scan.watch.sources.size > 0 ? await sha256OfSource(path) : undefined,
    date: consent.date,
  };
}

/** @throws Failure option-invalid, and those of reading the file or a list. */
export async function planConsent(
  registry: Registry,
  asked: ConsentQuestion,
  controls: ScanControls,
): Promise<ConsentPlan> {
  const kept = keptConsent(registry.vault, asked.dataset);
  expectUsableChoice(asked, kept.reading);
  const question = { ...asked, fields: withKept(asked.fields, kept.reading) };
  const { consent: choice = {} } = question.fields;
  const others = ignoresFhir(question.fields) ? [] : otherPeriods(registry, asked.dataset);
  const file = await scanFile(registry, question, kept, others, controls);
  const { scan, lists } = file;
  const whole = readingOf([...sourcesOf(choice), ...scan.watch.sources.keys()], scan.watch, question);
  const unconfirmed = choice.acceptsProposal
    ? []
    : sourcesOf(whole.reading).filter((name) => !sourcesOf(choice).includes(name));
  const proposal = await applyReading(registry, file, whole.reading);
  const confirmed =
    unconfirmed.length === 0
      ? proposal
      : await applyReading(registry, file, readingOf(sourcesOf(choice), scan.watch, question).reading);
  const objectorTo = (row: number, patientId: string): string | undefined => {
    if (unconfirmed.length === 0 || confirmed.leavesOut(row, patientId)) return undefined;
    const isRefused = question.isIndividual
      ? proposal.leavesOut(row, patientId)
      : proposal.statuses.get(patientId) === 'refused';
    return unconfirmed.find((name) => objects(file, name, row, patientId)) ?? (isRefused ? unconfirmed[0] : undefined);
  };
  const reachesStored =
    proposal.plan.effect.rows > confirmed.plan.effect.rows &&
    (question.isIndividual ||
      proposal.decisions.some(
        ({ source, patientId }) => unconfirmed.includes(source) && objects(file, source, -1, patientId),
      ));
  const hasOpenValues = scan.watch.values.some(({ meaning, isNew }) => meaning === null || isNew);
  const isRequired = choice.isDraft || reachesStored || hasOpenValues;
  const hasSource = sourcesOf(whole.reading).length + lists.length > 0;
  const doubts = [
    ...lists.flatMap((list) => list.doubts),
    ...doubtsAbout(file, proposal),
    ...(await periodDoubts(registry, others, file, proposal)),
  ];
  const findings: ConsentFindings = {
    ...countsOf(file, proposal),
    state: isRequired ? 'required' : unconfirmed.length > 0 ? 'proposed' : 'confirmed',
    unconfirmed,
    isOptIn: whole.isOptIn,
    lists: lists.map(({ kind, fileName }) => ({ kind, fileName })),
    doubts,
    areDoubtsConfirmed: choice.confirmsDoubts === true && !needsIdKind(doubts),
  };
  return {
    scan,
    confirmed,
    toKeep: {
      reading: confirmed.reading,
      periods: confirmed.reading.fhir ? scan.periods : {},
      refusedLetters: confirmed.refusedLetters,
      ...(confirmed.reading.columns && { isStated: true }),
    },
    findings: hasSource || choice.isDraft || findings.doubts.length > 0 ? findings : undefined,
    objectorTo,
    notes: unconfirmed.map((column) =>
      noteOf('consent-unconfirmed', { column }, 'To confirm it, add --accept-consent.'),
    ),
  };
}
