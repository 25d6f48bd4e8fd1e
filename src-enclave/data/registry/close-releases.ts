// Finds the models that have left this computer and whose training rows differ from a run's in only a few people. Whoever has the word lists
// of two such models can subtract them and read those people's words (a differencing attack). It reads row marks, never any text.

import { failureFor, terminalOr } from '../../common/i18n/failure-messages.ts';
import type { AuditLog } from '../../security/ledger/audit-log.ts';
import { auditName } from '../../common/schemas/datasets/audit-event.ts';
import { isSmallCount, minShownCount } from '../../common/schemas/study/count-terms.ts';
import type { HospitalData } from './hospital-data.ts';
import { lostRuns } from './history/lost-runs.ts';
import { skippedRows } from './consent/run-rows.ts';
import { mayHaveWordFile } from '../../migrations/audit-log.ts';

type Registry = Pick<HospitalData, 'vault' | 'datasets'> & { readonly log: AuditLog };

/** What a study's model passes on. `hospitals` is a hash of the names of its training hospitals. */
export type StudyModel = {
  readonly listsWords: boolean;
  readonly hospitals: string;
  /** True if rounds are still to come whose changes to the token embeddings list the tokens of that round's rows. */
  readonly listsTokensAgain?: boolean;
};

export type CloseRelease = {
  readonly run: string;
  /** True if its model listed words, and was trained by the same hospitals or likewise on this computer alone. */
  readonly hasComparableWords: boolean;
};

type Training = {
  readonly dataset: string;
  readonly version: number;
  /** Null for a run that is about to begin. */
  readonly run: string | null;
  readonly isStudy: boolean;
  readonly hospitals?: string | undefined;
};

/** Returns an entry for each export of a run's model and each start of a study. An entry may name only the run. */
export async function loggedReleases(log: AuditLog) {
  return await log.use(async (chain) => {
    const releases: { run: string; listsWords: number | undefined; hospitals: string | undefined }[] = [];
    for (const { event } of await chain.history()) {
      if (event.outcome !== 'done') continue;
      const { action, ids, object, counts, hashes } = event;
      const isJoined = action === 'run.started' && ids?.['kind'] === 'join';
      const run = isJoined ? object?.id : action === 'adapter.exported' ? ids?.['run'] : undefined;
      if (run !== undefined)
        releases.push({ run, listsWords: counts?.['listsWords'], hospitals: hashes?.['hospitals'] });
    }
    return releases;
  });
}

/** Returns the person of each training row, by the row's mark. It is null if the rows have been erased or are damaged. */
async function trainingRows({ dataset, version, run }: Training, { vault, datasets }: Registry) {
  const found = datasets.find(dataset, version);
  if (!found || found.state === 'removed' || found.state === 'damaged') return null;
  const recorded = run === null ? null : await skippedRows({ vault, datasets }, run, found.card);
  const skipped = recorded ?? (await datasets.excludedRows(found.card));
  const rows = new Map<string, number>();
  for (const [row, { part, person, text, isUnlabelled }] of [...(await datasets.marks.of(found.card))].entries())
    if (part === 'train' && !isUnlabelled && !skipped.has(row)) rows.set(`${person} ${text}`, person ?? text);
  return rows;
}

const peopleOnlyIn = (rows: ReadonlyMap<string, number>, others: ReadonlyMap<string, number>): readonly number[] =>
  [...rows].flatMap(([row, person]) => (others.has(row) ? [] : person));

function trainingsIn(registry: Registry) {
  const { datasets } = registry;
  const known = datasets
    .names()
    .flatMap((dataset) => datasets.usesOf(dataset).map((use) => ({ ...use, dataset, isStudy: use.kind === 'join' })));
  // If a run's version was lost in a restore, it may have had the rows of any stored version.
  const lost = lostRuns(registry).flatMap((run) =>
    datasets
      .versionsOf(run.dataset)
      .flatMap(({ card: { version } }) =>
        (run.version ?? version) === version ? { ...run, version, firstRound: 1 } : [],
      ),
  );
  return [...known, ...lost];
}

/** @throws Failure dataset-damaged, dataset-missing. */
async function releasesCloseTo(own: Training, registry: Registry): Promise<readonly CloseRelease[]> {
  const logged = await loggedReleases(registry.log);
  const entriesOf = (run: string | null) => logged.filter((entry) => entry.run === auditName(run ?? ''));
  const released = trainingsIn(registry).filter(
    ({ run, firstRound }) => run !== own.run && firstRound !== null && entriesOf(run).length > 0,
  );
  const rows = released.length === 0 ? null : await trainingRows(own, registry);
  if (rows === null) return [];
  const close: CloseRelease[] = [];
  for (const other of released) {
    if (close.some(({ run }) => run === other.run)) continue;
    const theirs = await trainingRows(other, registry);
    if (!theirs || !isSmallCount(new Set([...peopleOnlyIn(rows, theirs), ...peopleOnlyIn(theirs, rows)]).size))
      continue;
    const { run, isStudy } = other;
    const groups = new Set([own, ...entriesOf(own.run), ...entriesOf(run)].flatMap(({ hospitals }) => hospitals ?? []));
    const hasWords = entriesOf(run).some(({ listsWords }) =>
      listsWords === undefined ? mayHaveWordFile(registry.datasets.placeOf(run)?.folder ?? null) : listsWords > 0,
    );
    close.push({ run, hasComparableWords: hasWords && isStudy === own.isStudy && groups.size <= 1 });
  }
  return close;
}

/** @param rows `current` compares the rows that the run would get if it were repeated now, instead of those that it had. */
export async function releasesCloseToRun(
  run: string | null,
  registry: Registry,
  rows: 'trained' | 'current' = 'trained',
) {
  const own = trainingsIn(registry).find((training) => training.run === run);
  return own ? await releasesCloseTo({ ...own, run: rows === 'trained' ? run : null }, registry) : [];
}

/** Explains why no further word list may leave. Returns null if one may. */
export function wordListConflict(close: readonly CloseRelease[]): string | null {
  const run = close.find(({ hasComparableWords }) => hasComparableWords)?.run;
  if (run === undefined) return null;
  return `The model of ${run} has already been shared, and its training data differs in fewer than ${minShownCount} patients. Comparing the word lists of the two models would reveal those patients’ words.`;
}

/** @throws Failure versions-too-close. */
export function expectNoWordListConflict(close: readonly CloseRelease[], remedy: string): void {
  const conflict = wordListConflict(close);
  if (conflict !== null)
    throw failureFor('versions-too-close', 'wordListTooClose', {
      conflict: terminalOr(conflict),
      remedy: terminalOr(remedy),
      minimum: minShownCount,
    });
}

/**
 * Checks the models that a study has yet to publish against those that have left, including its own earlier rounds. Call it whenever the
 * hospital reads its rows, which it does again after a withdrawal. A study publishes one word list, with its first round.
 * @throws Failure versions-too-close.
 */
export async function expectRoundsMayLeave(
  { run, ...rows }: Pick<Training, 'dataset' | 'version'> & { readonly run: string },
  { listsWords, listsTokensAgain, hospitals }: StudyModel,
  registry: Registry,
): Promise<void> {
  const hasPublished = registry.datasets.modelsOf(run).length > 0;
  if (!(hasPublished ? listsTokensAgain : listsWords)) return;
  const close = await releasesCloseTo({ ...rows, run: null, isStudy: true, hospitals }, registry);
  expectNoWordListConflict(
    close.filter((other) => hasPublished || other.run !== run),
    'No data was sent. Ask the study office for a study without a word list (--no-words, or a generative extractor) and without trained embeddings',
  );
}
