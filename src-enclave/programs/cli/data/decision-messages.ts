// Formats changes to the register of patients' decisions, and one patient's entries, for the terminal.

import { assertNever } from '../../../common/base/expect.ts';
import { doubtSentence, sayLetterPlaces } from '../../../common/i18n/consent-reading-messages.ts';
import { renderMessage } from '../../../common/i18n/sentence.ts';
import type {
  ConsentStatus,
  DecisionScope,
  DecisionSource,
  Doubt,
  PatientLookup,
  RecordedDecision,
} from '../../../common/schemas/datasets/patient-consent.ts';
import type { ChangeEffect } from '../../../data/registry/consent/plan-change.ts';
import type { StewardDecision } from '../../../data/registry/consent/steward-request.ts';
import { formatCount, plural } from '../../../reports/format.ts';
import { localDate } from '../../../reports/local-time.ts';
import { describeUnknownHistory } from './history-messages.ts';
import { printable } from '../invocation.ts';
import { describeReach, describeRows } from './withdrawal-messages.ts';

const amount = (counts: Pick<ChangeEffect, 'people' | 'rows' | 'letters'>): string =>
  `${describeRows(counts)} from ${plural(counts.people ?? 0, 'patient', 'patients')}`;

export function describeDoubt(doubt: Doubt, action: StewardDecision['action'] | undefined): string {
  switch (doubt.kind) {
    case 'malformed':
      return `${plural(doubt.lines, 'line does', 'lines do')} not look like one patient ID, first line ${doubt.firstLine}. If the list is a table, name its column of IDs with --column.`;
    case 'matches-nobody':
      return 'The list matches no patient. It may use another kind of patient ID.';
    case 'removes-most': {
      const most = `This would remove most patients of ${doubt.dataset}: ${formatCount(doubt.patients)} of ${formatCount(doubt.of)}.`;
      if (action === 'keep') return `${most} If the list names those who opted out, use cloister consent opt-out.`;
      return action === undefined ? most : `${most} If the list names those who may stay, use cloister consent keep.`;
    }
    case 'lifts-refusals':
      return `This would lift the refusal of ${plural(doubt.patients, 'patient', 'patients')}.`;
    case 'same-ids':
    case 'kind-needed':
      return `${doubt.name} keeps using ${plural(doubt.patients, 'patient', 'patients')} with these IDs, and nobody has declared its kind of patient ID. Declare it with cloister consent id-kind: hospital if these are the same patients, and ${doubt.idKind} otherwise.`;
    case 'inferred-kind':
      return `These datasets may be unrelated, because their kind of patient ID was only inferred from the form of the IDs: ${doubt.names.join(', ')}. Declare the kind of each with cloister consent id-kind, or pass --dataset.`;
    case 'encoding':
    case 'shared-ids':
    case 'merges-many':
      return renderMessage(doubtSentence(doubt), 'en');
    default:
      return assertNever(doubt);
  }
}

const named = (ids: readonly string[]): string => ids.map(printable).join(', ');

const maxNamed = 20;

function firstNamed(ids: readonly string[]): string {
  const more = ids.length > maxNamed ? ` and ${formatCount(ids.length - maxNamed)} more (--json lists them all)` : '';
  return named(ids.slice(0, maxNamed)) + more;
}

export const describeLifted = ({ lifted, liftedLetters = [] }: ChangeEffect): readonly string[] => [
  ...(lifted.length === 0 ? [] : [`Patients whose refusal is lifted by this change: ${named(lifted)}.`]),
  ...(liftedLetters.length === 0 ? [] : ['Some patients’ refusals no longer apply under this kind of patient ID.']),
  ...sayLetterPlaces(liftedLetters, 'en').map(printable),
];

const describeStillRefused = ({ notApplied }: ChangeEffect): readonly string[] =>
  notApplied.length === 0
    ? []
    : [
        `warning: The refusal of ${plural(notApplied.length, 'listed patient', 'listed patients')} still stands: ${firstNamed(notApplied)}. Only cloister consent grant with a later date lifts any refusal. A list of those who may stay lifts only what an earlier such list caused.`,
      ];

export function describePreview(effect: ChangeEffect): readonly string[] {
  const runs = effect.notUndone.map(({ run }) => run);
  return [
    ...describeReach(effect),
    `This would exclude ${amount(effect)}.`,
    ...describeLifted(effect),
    ...(effect.returning.rows > 0 ? [`It would bring back ${amount(effect.returning)}.`] : []),
    ...(runs.length > 0 ? [`These runs have already used the rows: ${runs.join(', ')}.`] : []),
    ...describeStillRefused(effect),
  ];
}

export const describeReturn = (effect: ChangeEffect): readonly string[] => [
  ...describeLifted(effect),
  ...(effect.returning.rows > 0
    ? [
        `Back in use for new runs: ${amount(effect.returning)}. Their record IDs were deleted, and letters that arrived in the meantime were not stored. Add those files again to restore both.`,
      ]
    : []),
  ...describeStillRefused(effect),
];

const statuses: Readonly<Record<ConsentStatus, string>> = {
  consented: 'consented',
  'not-recorded': 'no decision is recorded',
  refused: 'refused',
  expired: 'the consent has ended',
  unknown: 'left out, because no consent is known',
};

const sources: Readonly<Record<DecisionSource['kind'], string>> = {
  withdrawal: 'a withdrawal',
  steward: 'a steward’s entry',
  column: 'the column',
  fhir: 'a FHIR Consent',
  'opt-out-list': 'an opt-out list',
  'keep-list': 'a list of those who may stay',
};

function describeScope(scope: DecisionScope): string {
  if (scope.kind === 'dataset') return `the dataset ${scope.dataset}`;
  return scope.kind === 'id-kind' ? `all datasets with IDs of the kind ${scope.idKind}` : 'all datasets';
}

function describeDecision({
  decision,
  source,
  scope,
  decidedAtMs,
  recordedAtMs,
  untilMs,
  certificate,
}: RecordedDecision): string {
  return [
    `${decision}${decidedAtMs === null ? '' : ` on ${localDate(decidedAtMs)}`}${untilMs === null ? '' : ` until ${localDate(untilMs - 1)}`}`,
    `recorded on ${localDate(recordedAtMs)} from ${sources[source.kind]}${source.column ? ` ${source.column}` : ''}${source.fileName ? ` in ${source.fileName}` : ''}`,
    `for ${describeScope(scope)}${certificate === null ? '' : ` (${certificate})`}`,
  ].join(', ');
}

export function describeLookup({ decisions, datasets, historyUnknownSinceMs }: PatientLookup): readonly string[] {
  return [
    decisions.length === 0 ? 'No decision is recorded under this ID.' : 'Decisions:',
    ...decisions.map((one) => `  ${describeDecision(one)}`),
    datasets.length === 0 ? 'No dataset has this ID.' : 'Datasets:',
    ...datasets.flatMap(({ dataset, idKind, status, rowsStored, rowsInUse, runs }) => [
      `  ${dataset} (IDs of the kind ${idKind}): ${statuses[status]}; ${formatCount(rowsInUse)} of ${plural(rowsStored, 'stored row', 'stored rows')} in use`,
      ...runs.map(
        ({ run, buildsOn, isOnlyLogged }) =>
          `    ${isOnlyLogged ? 'possibly used' : 'used'} by ${run}${buildsOn === undefined ? '' : `, which builds on ${buildsOn}`}`,
      ),
    ]),
    ...describeUnknownHistory(historyUnknownSinceMs ?? undefined),
  ];
}
