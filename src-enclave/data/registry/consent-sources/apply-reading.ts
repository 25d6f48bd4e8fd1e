// Applies one reading to a scanned file: it builds the request to the register, and decides which rows may be stored.

import type { ConsentReading } from '../../../common/schemas/datasets/consent-reading.ts';
import {
  type ConsentStatus,
  type DecisionSource,
  permitsUse,
} from '../../../common/schemas/datasets/patient-consent.ts';
import { fhirRefusals } from '../../../common/schemas/datasets/refusals.ts';
import {
  type FileDecision,
  type PatientDecision,
  isValidConsent,
  prevailingOf,
} from '../../readers/consent/consent-decisions.ts';
import type { Registry } from '../affected-runs.ts';
import { type ChangePlan, planChange } from '../consent/plan-change.ts';
import type { RegisterRequest, Statement } from '../consent/register-request.ts';
import { dayOfDecision } from '../consent/steward-request.ts';
import type { KeptConsent } from './kept-consent.ts';
import type { ConsentScan } from './scan-consent.ts';

export type ScannedFile = {
  readonly scan: ConsentScan;
  readonly fileName: string;
  /** The hash of the file, if it has decisions of patients. */
  readonly sha256: string | undefined;
  readonly hasPatientIds: boolean;
  /** The day of the decisions whose source has no dates. */
  readonly date: string | undefined;
  /** The request without the file's own decisions. */
  readonly request: RegisterRequest;
  readonly hasStoredLetters: boolean;
  /** True if the dataset already has letters that may be used only with each patient's consent. */
  readonly hasStoredUnderConsent: boolean;
  readonly refusedLetters: KeptConsent['refusedLetters'];
  readonly nowMs: number;
};

export type AppliedReading = {
  readonly reading: ConsentReading;
  readonly request: RegisterRequest;
  readonly plan: ChangePlan;
  /** The prevailing decision of each patient whom the file mentions. */
  readonly decisions: readonly (PatientDecision & { readonly source: string })[];
  /** The status of each patient with a row. One who is left out for lack of a decision is `unknown`. */
  readonly statuses: ReadonlyMap<string, ConsentStatus>;
  readonly refusedLetters: KeptConsent['refusedLetters'];
  /** True if the row itself is refused or restricted, whatever its patient has decided. */
  readonly isBarred: (row: number) => boolean;
  readonly leavesOut: (row: number, patientId: string) => boolean;
};

export const sourcesOf = ({ columns = [], fhir, securityLabels }: ConsentReading): readonly string[] => [
  ...columns.map(({ column }) => column),
  ...(fhir ? [fhirRefusals.consent] : []),
  ...(securityLabels ? [fhirRefusals.restricted] : []),
];

export const statusUnder = ({ withoutDecision }: ConsentReading, status: ConsentStatus): ConsentStatus =>
  status === 'not-recorded' && withoutDecision === 'leave-out' ? 'unknown' : status;

function decisionsIn({ scan }: ScannedFile, reading: ConsentReading): AppliedReading['decisions'] {
  const all = sourcesOf(reading).flatMap((source) =>
    Array.from(scan.watch.sources.get(source)?.patients ?? [], ([key, decision]) => ({ ...decision, key, source })),
  );
  return [...Map.groupBy(all, ({ key }) => key).values()].flatMap((own) => prevailingOf(own) ?? []);
}

export const sourceIn = (column: string, fileName?: string): DecisionSource =>
  column === fhirRefusals.consent ? { kind: 'fhir', fileName } : { kind: 'column', fileName, column };

function statementsOf(
  { fileName, sha256, date, nowMs }: ScannedFile,
  { columns }: ConsentReading,
  decisions: AppliedReading['decisions'],
): Statement[] {
  return [...Map.groupBy(decisions, ({ source }) => source)].flatMap(([column, ofSource]) =>
    Array.from(
      Map.groupBy(ofSource, ({ decision }) => decision),
      ([decision, own]): Statement => {
        // An empty cell in a date column may hide an old consent, which the file's date must not make recent.
        const hasDateColumn = columns?.some((one) => one.column === column && one.dateColumn !== undefined);
        const ofFile = date === undefined || hasDateColumn ? null : dayOfDecision(date, decision, nowMs);
        const isDated = own.some(({ atMs, untilMs }) => atMs !== null || untilMs !== undefined);
        return {
          decision,
          source: { ...sourceIn(column, fileName), sha256, fileDateMs: ofFile ?? undefined },
          patientIds: own.map(({ patientId }) => patientId),
          dates: isDated ? own.map(({ atMs, untilMs }) => ({ atMs: atMs ?? ofFile, untilMs })) : { atMs: ofFile },
        };
      },
    ),
  );
}

/** Under individual consent, a patient who has no decision is recorded as undecided, so that stored letters leave too. */
async function planDecisions(
  registry: Registry,
  file: ScannedFile,
  reading: ConsentReading,
  decisions: AppliedReading['decisions'],
) {
  const [source] = sourcesOf(reading);
  const needsDecision = file.hasStoredUnderConsent && reading.withoutDecision === 'leave-out';
  const requiredSource = needsDecision && source !== undefined ? sourceIn(source, file.fileName) : undefined;
  const planOf = async (all: AppliedReading['decisions']) => {
    const own = file.hasPatientIds ? statementsOf(file, reading, all) : [];
    const request = { ...file.request, requiredSource, statements: own.concat(file.request.statements ?? []) };
    return { request, plan: await planChange(registry, request, file.nowMs) };
  };
  // A broad consent with only other policies never displaces a stored decision.
  const firm = decisions.filter(({ remark }) => remark !== 'no-research-policy');
  const silent = new Set(
    decisions.flatMap(({ remark, patientId }) => (remark === 'no-research-policy' ? patientId : [])),
  );
  const stated = await planOf(firm);
  if (source === undefined) return stated;
  const unknown = [...file.scan.patients.values()]
    .filter(({ patientId }) => needsDecision || silent.has(patientId))
    .filter((patient) => stated.plan.statusOf(patient) === 'not-recorded')
    .map(({ patientId }) => ({ patientId, source, decision: 'undecided', atMs: null }) as const);
  return unknown.length === 0 ? stated : await planOf([...firm, ...unknown]);
}

/** Decides the rows that have a decision of their own. As in the register, only a consent of a later date lifts an earlier refusal. */
function rowDecisions(file: ScannedFile, reading: ConsentReading) {
  const { scan, date, nowMs } = file;
  const sources = sourcesOf(reading).flatMap((name) => scan.watch.sources.get(name) ?? []);
  const dated = (own: FileDecision): FileDecision =>
    own.atMs !== null || date === undefined ? own : { ...own, atMs: dayOfDecision(date, own.decision, nowMs) };
  const ofRow = (row: number): FileDecision | undefined => {
    const stated = sources.flatMap(({ rows }) => rows.get(row) ?? []).map(dated);
    const atMs = file.refusedLetters[scan.letterHashes.get(row) ?? ''];
    return prevailingOf(atMs === undefined ? stated : [...stated, { decision: 'refused', atMs }]);
  };
  const refused = new Map(Object.entries(file.refusedLetters));
  for (const [row, hash] of scan.letterHashes) {
    const own = ofRow(row);
    if (own?.decision === 'refused') refused.set(hash, own.atMs ?? nowMs);
    else if (own?.decision === 'consented') refused.delete(hash);
  }
  return { ofRow, refusedLetters: Object.fromEntries(refused) };
}

/** @throws The failures of `planChange`. */
export async function applyReading(
  registry: Registry,
  file: ScannedFile,
  reading: ConsentReading,
): Promise<AppliedReading> {
  const { scan, nowMs } = file;
  const { statements: lists = [] } = file.request;
  const decisions = decisionsIn(file, reading);
  const { request, plan } = await planDecisions(registry, file, reading, decisions);
  const statuses = new Map(
    Array.from(scan.patients, ([id, patient]) => [id, statusUnder(reading, plan.statusOf(patient))]),
  );
  const { ofRow, refusedLetters } = rowDecisions(file, reading);
  const isBarred = (row: number): boolean => {
    const own = ofRow(row);
    return (own !== undefined && !isValidConsent(own, nowMs)) || (reading.fhir === true && scan.outsidePeriod.has(row));
  };
  const hasKeepList = lists.some(({ source }) => source.kind === 'keep-list');
  const leavesOut = (row: number, patientId: string): boolean => {
    if (isBarred(row)) return true;
    const status = statuses.get(patientId);
    if (status !== undefined) return !permitsUse(status);
    return hasKeepList || (reading.withoutDecision === 'leave-out' && ofRow(row) === undefined);
  };
  return { reading, request, plan, decisions, statuses, refusedLetters, isBarred, leavesOut };
}
