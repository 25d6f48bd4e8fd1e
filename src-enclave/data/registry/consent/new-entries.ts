// Turns a statement into the register's entries. What a nightly file only repeats is not recorded again.
//
// An undated refusal counts from its arrival, so an old file would undo every later consent if its statement were not remembered.

import { sha256Hex } from '../../../common/base/digest.ts';
import type { DecisionScope } from '../../../common/schemas/datasets/patient-consent.ts';
import { datasetOf, isKeepList, packHashes, type Entry, type FileStatement } from './register-content.ts';
import type { Statement } from './register-request.ts';
import type { PatientDecision, Register } from './register.ts';

/** The patients of a statement that an entry is made for, by their positions in the statement. */
export type Named = {
  readonly positions: readonly number[];
  readonly hashesAt: (at: number) => readonly number[];
};

type Dates = Pick<Entry, 'decidedAtMs' | 'untilMs'>;

/** How an entry is marked, depending on what the register already has about its patients. */
const marks = {
  new: {},
  shared: { isShared: true },
  repetition: { isRepetition: true },
  'shared-repetition': { isRepetition: true, isShared: true },
} as const;

type Stated = Pick<Statement, 'decision' | 'source' | 'dates'>;

function datesAt({ dates, source }: Stated, at: number, recordedAtMs: number): Dates {
  const { atMs = null, untilMs = null } = (dates && 'atMs' in dates ? dates : dates?.[at]) ?? {};
  // A steward who gives no date states today's decision. A date in the future is wrong, and counts as none.
  if (atMs === null) return { decidedAtMs: source.kind === 'steward' ? recordedAtMs : null, untilMs };
  return { decidedAtMs: atMs > recordedAtMs ? null : atMs, untilMs };
}

/**
 * Returns the item by which a file's statement is remembered, unless the dataset already has it under this file name. `isRepeated` is true
 * if the same file has made the statement before, under any name.
 */
export function rememberedStatement(
  register: Register,
  { decision, source, patientIds, dates }: Statement,
  { scope, recordedAtMs }: Pick<Entry, 'scope' | 'recordedAtMs'>,
): { readonly items: FileStatement[]; readonly isRepeated: boolean } {
  const dataset = datasetOf(scope);
  if (source.sha256 === undefined || dataset === null) return { items: [], isRepeated: false };
  const digest = sha256Hex(JSON.stringify([source.sha256, source.column, decision, patientIds, dates])).slice(0, 24);
  const earlier = register.statements.filter((one) => one.digest === digest && register.applies(one, dataset));
  const isKnown = earlier.some((one) => one.source.fileName === source.fileName && register.cameWith(one, dataset));
  return {
    items: isKnown ? [] : [{ kind: 'statement', decision, source, scope, recordedAtMs, digest }],
    isRepeated: earlier.length > 0,
  };
}

export function newEntries(
  register: Register,
  statement: Stated,
  { positions, hashesAt }: Named,
  { scope, recordedAtMs }: { readonly scope: DecisionScope; readonly recordedAtMs: number },
): Entry[] {
  const { decision, source } = statement;
  const hasOwnDates = Array.isArray(statement.dates);
  const common: Entry = {
    kind: 'entry',
    decision,
    source,
    scope,
    recordedAtMs,
    certificate: null,
    patients: '',
    ...(hasOwnDates ? { decidedAtMs: null, untilMs: null } : datesAt(statement, 0, recordedAtMs)),
  };
  const scopeText = JSON.stringify(scope);
  const alike = new Set(
    register.entries.filter((entry) => entry.source.kind === source.kind && JSON.stringify(entry.scope) === scopeText),
  );
  const noveltyAt = (at: number): keyof typeof marks | 'known' => {
    const earlier = register.decisionsUnder(hashesAt(at)[0] ?? 0);
    const { decidedAtMs, untilMs } = datesAt(statement, at, recordedAtMs);
    const hasSameDates = (one: Dates): boolean => one.decidedAtMs === decidedAtMs && one.untilMs === untilMs;
    const isOfThisFile = ({ entry }: PatientDecision): boolean =>
      alike.has(entry) && entry.decision === decision && entry.source.sha256 === source.sha256;
    if (source.sha256 !== undefined && earlier.some((one) => isOfThisFile(one) && hasSameDates(one))) return 'known';
    // A decision counts as new again once another one has come between.
    const otherMs = earlier.reduce(
      (latest, one) => (one.entry.decision === decision ? latest : Math.max(latest, one.recordedAtMs)),
      -Infinity,
    );
    const same = earlier.filter((one) => alike.has(one.entry) && one.recordedAtMs > otherMs);
    if (same.length === 0 || isKeepList(common)) return 'new';
    const replacesAnother = earlier.some(({ entry }) => alike.has(entry) && entry.isRepetition);
    const repetition = replacesAnother ? 'shared-repetition' : 'repetition';
    // An undated refusal counts from now, so it also outweighs a consent that was given since its last mention.
    if (decision === 'refused' && decidedAtMs === null) return repetition;
    const equal = same.filter(hasSameDates);
    if (equal.length === 0) return decision === 'refused' && !hasOwnDates ? repetition : 'new';
    if (source.sha256 === undefined || equal.some(({ entry }) => entry.isShared)) return 'known';
    // A second file's word is recorded too, so that the decision outlasts the removal of the first. A third refusal stands for all further ones.
    if (equal.length === 1) return 'new';
    return decision === 'refused' ? 'shared' : 'known';
  };
  return [...Map.groupBy(positions, noveltyAt)].flatMap(([novelty, own]): Entry[] => {
    if (novelty === 'known') return [];
    const entry: Entry = { ...common, ...marks[novelty], patients: packHashes(own.flatMap((at) => hashesAt(at))) };
    if (entry.isRepetition || !hasOwnDates) return [entry];
    const dated = own
      .flatMap((at) => hashesAt(at).map((hash) => ({ hash, ...datesAt(statement, at, recordedAtMs) })))
      .toSorted((one, other) => one.hash - other.hash);
    return [{ ...entry, dates: dated.map(({ decidedAtMs, untilMs }) => [decidedAtMs, untilMs]) }];
  });
}
