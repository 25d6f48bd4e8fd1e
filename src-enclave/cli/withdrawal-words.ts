// Formats the outcome of a withdrawal for the terminal. It says "Done" only if every key matched a person and every dataset could be
// searched.

import type { KeysFound } from '../protocol/datasets/data-view.ts';
import { unconfirmedOf, type Certificate } from '../protocol/datasets/records.ts';
import { formatCount, plural } from '../report/format.ts';

const maxListed = 20;

const quoted = (key: string): string => `"${key.length > 80 ? `${key.slice(0, 80)}…` : key}"`;

function listed(lines: readonly string[]): readonly string[] {
  const more = lines.length - maxListed;
  return [...lines.slice(0, maxListed), ...(more > 0 ? [`and ${formatCount(more)} more; --json has all.`] : [])].map(
    (line) => `  ${line}`,
  );
}

const notSearched = (datasets: readonly string[]): readonly string[] =>
  datasets.map(
    (name) =>
      `Not searched: ${name} was imported without a column of people. If they are in it, withdraw the dataset and import it without them.`,
  );

export function describeKeys({ unmatched, foundAs, withoutKeys }: KeysFound): readonly string[] {
  return [
    ...(unmatched.length === 0 ? [] : [`${plural(unmatched.length, 'key matches', 'keys match')} nobody:`]),
    ...listed(
      unmatched.map(
        ({ key, place, near }) =>
          `line ${place}: ${quoted(key)}${near.length === 0 ? '' : `. Did you mean ${near.map(quoted).join(' or ')}?`}`,
      ),
    ),
    ...notSearched(withoutKeys),
    ...(foundAs.length === 0 ? [] : [`${plural(foundAs.length, 'key is', 'keys are')} stored in another writing:`]),
    ...listed(foundAs.map(({ key, as }) => `${quoted(key)} as ${quoted(as)}`)),
  ];
}

/** Lists the keys that matched nobody and the datasets that could not be searched, as recorded in a certificate. */
export function describeMisses({ unmatched, notSearched: datasets = [] }: Certificate): readonly string[] {
  return [
    ...(unmatched === undefined ? [] : [`${plural(unmatched.keys, 'key', 'keys')} of the list matched nobody:`]),
    ...listed(
      (unmatched?.first ?? []).map(
        ({ place, nearKeys }) =>
          `line ${place}${nearKeys === 0 ? '' : `, with ${plural(nearKeys, 'near key', 'near keys')}`}`,
      ),
    ),
    ...notSearched(datasets),
  ];
}

/** Lists what a certificate cannot confirm yet: that runs have stopped, or that a server has deleted hidden states. */
export function describeUnconfirmed(certificate: Certificate): readonly string[] {
  const { atWork, atServer } = unconfirmedOf(certificate);
  const lines = [
    ...atWork.map((run) => `Not confirmed yet: that ${run} has stopped.`),
    ...atServer.map(
      (run) =>
        `Not confirmed yet: that the server of ${run} has deleted its hidden states. It can learn from them until it is told: have cloister join, or the app, running for that study.`,
    ),
  ];
  return lines.length === 0
    ? []
    : [...lines, `Once it is, cloister consent certificate ${certificate.id} writes a certificate that says so.`];
}

export function describeWithdrawal(certificate: Certificate, out: string | null): readonly string[] {
  const { id, unmatched, notUndone, fromNowOn } = certificate;
  const runs = notUndone.map(
    ({ run, firstRound, lastRound, hasLaterModels, buildsOn }) =>
      `${run}${buildsOn === undefined ? '' : ` (builds on ${buildsOn})`}, rounds ${firstRound ?? 'none'} to ${lastRound ?? 'none'}${hasLaterModels && lastRound !== null ? ' and every later model of that study' : ''}`,
  );
  return [
    describeLeftOut(certificate),
    ...(fromNowOn.runsStopped.length > 0 ? [`Stopped: ${fromNowOn.runsStopped.join(', ')}.`] : []),
    ...(fromNowOn.hiddenStates ?? []).flatMap(({ run, isDeleted }) =>
      isDeleted ? [`The hidden states of ${run} are deleted, here and on its server.`] : [],
    ),
    ...describeUnconfirmed(certificate),
    ...(unmatched === undefined
      ? []
      : [
          `In no dataset of this computer: ${plural(unmatched.keys, 'key', 'keys')}, kept on the list for datasets to come.`,
        ]),
    ...(runs.length > 0 ? [`Not undone: ${runs.join('; ')}. What those models have learned stays learned.`] : []),
    ...(runs.length === 0 && certificate.people !== 0 ? ['No run had used them.'] : []),
    `Certificate ${id}${out === null ? `: cloister consent certificate ${id} --out FILE writes it` : ` is in ${out}`}.`,
  ];
}

function describeLeftOut({ people, rows, unmatched, notSearched: datasets, fromNowOn }: Certificate): string {
  if (people === 0)
    return unmatched === undefined ? 'Nothing changes: they were withdrawn before.' : 'Nobody was taken out.';
  const isWhole = unmatched === undefined && datasets === undefined;
  const whose = people === null ? '' : ` of ${plural(people, 'person', 'people')}`;
  return `${isWhole ? 'Done.' : 'Only in part.'} Left out of every load from now on: ${plural(rows, 'row', 'rows')}${whose}.${fromNowOn.contentErased ? ' The stored rows are erased.' : ''}`;
}
