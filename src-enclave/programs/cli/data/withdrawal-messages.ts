// Formats the outcome of a withdrawal for the terminal. It says "Done" only if every key matched a person and every dataset could be
// searched.

import type { KeysFound } from '../../../common/schemas/datasets/data-view.ts';
import { unconfirmedOf, type Certificate } from '../../../common/schemas/datasets/records.ts';
import { formatCount, plural } from '../../../reports/format.ts';
import { describeUnknownHistory } from './history-messages.ts';

const maxListed = 20;

const quoted = (key: string): string => `"${key.length > 80 ? `${key.slice(0, 80)}…` : key}"`;

function listed(lines: readonly string[]): readonly string[] {
  const more = lines.length - maxListed;
  return [
    ...lines.slice(0, maxListed),
    ...(more > 0 ? [`and ${formatCount(more)} more (use --json for the full list).`] : []),
  ].map((line) => `  ${line}`);
}

const notSearched = (datasets: readonly string[]): readonly string[] =>
  datasets.map(
    (name) =>
      `${name} was not searched, because it was imported without a patient ID column. If it contains these patients, withdraw the dataset and import it again without them.`,
  );

export function describeKeys({ unmatched, foundAs, withoutKeys, stillIn = [] }: KeysFound): readonly string[] {
  return [
    ...(unmatched.length === 0 ? [] : [`${plural(unmatched.length, 'ID matches', 'IDs match')} no patient:`]),
    ...listed(
      unmatched.map(
        ({ key, place, near }) =>
          `line ${place}: ${quoted(key)}${near.length === 0 ? '' : `. Did you mean ${near.map(quoted).join(' or ')}?`}`,
      ),
    ),
    ...notSearched(withoutKeys),
    ...(foundAs.length === 0
      ? []
      : [`${plural(foundAs.length, 'ID was', 'IDs were')} found with a different spelling:`]),
    ...listed(foundAs.map(({ key, as }) => `${quoted(key)} as ${quoted(as)}`)),
    ...(stillIn.length === 0
      ? []
      : [
          `warning: Rows with these IDs stay in use in other datasets: ${stillIn.join(', ')}. If they are the same patients, withdraw them there too.`,
        ]),
  ];
}

export function describeReach({ appliesTo }: { readonly appliesTo?: Certificate['appliesTo'] }): readonly string[] {
  if (appliesTo === undefined) return [];
  const { datasets, idKinds } = appliesTo;
  if (idKinds.length === 0) return [`Applies to: ${datasets.join(', ') || 'all later datasets'}.`];
  const present = datasets.length === 0 ? '' : `: ${datasets.join(', ')}`;
  return [`Applies to the datasets with patient IDs of the kind ${idKinds.join(' or ')}${present}.`];
}

/** Several questions can share a letter, and each has a row for it. */
export const describeRows = ({ rows, letters = rows }: { rows: number; letters?: number | undefined }): string =>
  letters === rows
    ? plural(rows, 'row', 'rows')
    : `${plural(letters, 'letter', 'letters')} (${plural(rows, 'row', 'rows')} in several datasets)`;

/** Lists the keys that matched nobody and the datasets that could not be searched, as recorded in a certificate. */
export function describeMisses({ unmatched, notSearched: datasets = [] }: Certificate): readonly string[] {
  return [
    ...(unmatched === undefined ? [] : [`${plural(unmatched.keys, 'ID', 'IDs')} in the list matched no patient:`]),
    ...listed(
      (unmatched?.first ?? []).map(
        ({ place, nearKeys }) =>
          `line ${place}${nearKeys === 0 ? '' : ` (${plural(nearKeys, 'similar ID', 'similar IDs')} found)`}`,
      ),
    ),
    ...notSearched(datasets),
  ];
}

/** Lists what a certificate cannot confirm yet: that runs have stopped, or that a server has deleted hidden states. */
export function describeUnconfirmed(certificate: Certificate): readonly string[] {
  const { atWork, atServer } = unconfirmedOf(certificate);
  const lines = [
    ...atWork.map((run) => `It is not yet confirmed that ${run} has stopped.`),
    ...atServer.map(
      (run) =>
        `The server of ${run} has not yet confirmed that it deleted the hidden states, and can train on them until it is notified. Keep cloister join or the app running for that study.`,
    ),
  ];
  return lines.length === 0
    ? []
    : [
        ...lines,
        `After confirmation, export an updated certificate with: cloister consent certificate ${certificate.id}`,
      ];
}

/** Says what a certificate cannot know about the runs that used the data. */
export function describeUnknownRuns({ notUndone, historyUnknownSinceMs }: Certificate): readonly string[] {
  const runs = notUndone.flatMap(({ run, isOnlyLogged }) => (isOnlyLogged ? run : []));
  return [
    ...(runs.length > 0
      ? [
          `These runs are known only from the audit log, and may have trained on the withdrawn data: ${runs.join(', ')}.`,
        ]
      : []),
    ...describeUnknownHistory(historyUnknownSinceMs),
  ];
}

export function describeWithdrawal(certificate: Certificate, out: string | null): readonly string[] {
  const { id, unmatched, notUndone, fromNowOn } = certificate;
  const unknown = describeUnknownRuns(certificate);
  const runs = notUndone
    .filter(({ isOnlyLogged }) => !isOnlyLogged)
    .map(
      ({ run, firstRound, lastRound, hasLaterModels, buildsOn }) =>
        `${run}${buildsOn === undefined ? '' : ` (builds on ${buildsOn})`}, rounds ${firstRound ?? 'none'} to ${lastRound ?? 'none'}${hasLaterModels && lastRound !== null ? ' and every later model of that study' : ''}`,
    );
  return [
    describeLeftOut(certificate),
    ...describeReach(certificate),
    ...(fromNowOn.runsStopped.length > 0 ? [`Stopped runs: ${fromNowOn.runsStopped.join(', ')}.`] : []),
    ...(fromNowOn.hiddenStates ?? []).flatMap(({ run, isDeleted }) =>
      isDeleted ? [`The hidden states of ${run} were deleted from this computer and from the server.`] : [],
    ),
    ...describeUnconfirmed(certificate),
    ...(unmatched === undefined
      ? []
      : [
          `${plural(unmatched.keys, 'ID was', 'IDs were')} not found in any dataset on this computer, and will be excluded from future imports.`,
        ]),
    ...(runs.length > 0
      ? [
          `Already trained on the withdrawn data: ${runs.join('; ')}. The withdrawal does not remove what these models have learned.`,
        ]
      : []),
    ...(certificate.caution === undefined ? [] : [certificate.caution]),
    ...notUndone.flatMap(({ run, hasUnattestedServer }) =>
      hasUnattestedServer
        ? [
            `The server of ${run} is not attested. Its operator may have kept totals and models that include the withdrawn data.`,
          ]
        : [],
    ),
    ...unknown,
    ...(runs.length + unknown.length === 0 && certificate.people !== 0 ? ['No run had used the withdrawn data.'] : []),
    `Certificate ${id}${out === null ? ` was issued. Export it with cloister consent certificate ${id} --out FILE` : ` was saved to ${out}`}.`,
  ];
}

function describeLeftOut(certificate: Certificate): string {
  const { scope, people, unmatched, notSearched: datasets, fromNowOn } = certificate;
  // A misfiled letter is used again under its own patient, and a removed one if the right file brings it.
  if (scope === 'letters') return `Retracted, removed or moved to another patient: ${describeRows(certificate)}.`;
  if (people === 0)
    return unmatched === undefined
      ? 'No row was excluded: these patients have no rows in use, or have consented since.'
      : 'No patient was withdrawn.';
  const isWhole = unmatched === undefined && datasets === undefined;
  const whose = people === null ? '' : ` from ${plural(people, 'patient', 'patients')}`;
  return `${isWhole ? 'Done.' : 'Only partly done.'} Excluded from all future use: ${describeRows(certificate)}${whose}.${fromNowOn.contentErased ? ' The stored rows were erased.' : ''}`;
}

/** Says what a permission that rests on individual consent has taken out of use. */
export const describeUndecided = (certificate: Certificate | null): readonly string[] =>
  certificate === null
    ? []
    : [
        `warning: The legal basis is individual consent, so patients without a recorded decision are now out of use: ${describeRows(certificate)} (certificate ${certificate.id}). Add a file with their decisions to bring them back.`,
      ];
