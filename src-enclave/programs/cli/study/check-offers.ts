// Asks the servers of this computer's consortia for offers, for `cloister offers` and for `cloister join` without an invitation.

import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dataFolders } from '../../../common/base/data-root.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { Failure } from '../../../common/base/failure.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { renderMessage, sentence } from '../../../common/i18n/sentence.ts';
import type { FetchedOffers } from '../../../common/schemas/study/consortium.ts';
import { egressNameOf, type ConsortiumView } from '../../../common/schemas/study/known-members.ts';
import { simulatedBooks, storedBook, type BookStore } from '../../../data/registry/member-book.ts';
import { localDate } from '../../../reports/local-time.ts';
import { eventsOfFolder } from '../../../security/storage/study-events.ts';
import { pathsIn, vaultFolder } from '../../../security/storage/vault-paths.ts';
import { consortiaIn, fetchKeeper } from '../../../workflows/runs/consortium/membership.ts';
import { takeOffers } from '../../../workflows/runs/consortium/take-offers.ts';
import { StudyFolder } from '../../../workflows/runs/study-folder.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import { withDatasets, type WithDatasets } from '../train/run-datasets.ts';
import { runHospital } from './run-hospital-process.ts';

export type KeptConsortium = { readonly book: BookStore; readonly consortium: ConsortiumView };

/** @throws Failure vault-locked, passphrase-wrong. */
export async function consortiaHere(store: WithDatasets['store'], dataRoot: string): Promise<KeptConsortium[]> {
  const stored = existsSync(pathsIn(vaultFolder(dataRoot)).key) ? [storedBook((await store()).vault)] : [];
  const all: KeptConsortium[] = [];
  for (const book of [...stored, ...(await simulatedBooks(dataRoot))])
    for (const consortium of await consortiaIn(book)) all.push({ book, consortium });
  return all;
}

/** Saves the new offers, and warns of those that are refused. Returns the failures of the servers that could not be asked. */
export async function checkOffers(all: readonly KeptConsortium[], { context, tell }: Invocation): Promise<Failure[]> {
  const warn = (message: string): void => tell({ kind: 'warning', message }, `warning: ${message}`);
  const failures: Failure[] = [];
  for (const { book, consortium } of all)
    try {
      const fetched: FetchedOffers[] = [];
      const options = { member: fetchKeeper(book, consortium), onOffers: (one: FetchedOffers) => fetched.push(one) };
      await runHospital(
        { ...options, job: { isFetching: true }, study: egressNameOf(consortium) },
        context,
        'Stopped.',
      );
      const { problems } = await takeOffers(book, consortium, expectDefined(fetched[0], 'offers'), context);
      for (const { code, name } of problems) warn(renderMessage(sentence(`consortium.problems.${code}`, { name })));
    } catch (error) {
      if (!(error instanceof Failure) || error.code === 'cancelled') throw error;
      failures.push(error);
      if (all.length > 1) warn(`The server of ${consortium.office} could not be asked. ${error.message}`);
    }
  return failures;
}

/** Returns the studies that came as offers, with whether each awaits approval or has not ended yet. */
async function offeredStudies({ dataRoot, nowMs }: Invocation['context']) {
  const root = dataFolders(dataRoot).studies;
  const studies = [];
  for (const id of existsSync(root) ? (await readdir(root)).toSorted() : []) {
    const folder = StudyFolder.of(dataRoot, id);
    const checked = await folder.invitation().catch(() => null);
    if (!checked?.invitation.terms.consortium?.isSubmitted) continue;
    const { terms, hospital, expiresAt } = checked.invitation;
    const isAgreed = (await folder.agreement()) !== null;
    const hasEnded = (await eventsOfFolder(folder.path)).some(({ event }) => event.kind === 'finished');
    studies.push({
      id,
      title: terms.title,
      office: terms.office,
      hospital: hospitalNameIn(terms, hospital),
      termsHash: checked.termsHash,
      expiresAt,
      isWaiting: !isAgreed && Date.parse(expiresAt) > nowMs(),
      isRunning: isAgreed && !hasEnded && (await folder.leftAtMs()) === null,
    });
  }
  return studies;
}

/** Asks every server. @throws Failure option-invalid if there is no consortium, or the failure of a server if none could be asked. */
async function checkAll(store: WithDatasets['store'], asked: Invocation): Promise<void> {
  const all = await consortiaHere(store, asked.context.dataRoot);
  if (all.length === 0)
    throw new Failure(
      'option-invalid',
      'This computer belongs to no consortium yet. Join the first study with its invitation: cloister join FILE',
    );
  const [failure, ...others] = await checkOffers(all, asked);
  if (failure !== undefined && others.length + 1 === all.length) throw failure;
}

/** Returns the id of the offered study that `cloister join` is to take. @throws Failure option-invalid unless there is exactly one. */
export async function offeredStudy(store: WithDatasets['store'], asked: Invocation): Promise<string> {
  const hash = optionalText(asked.given, 'approve');
  const matching = async () =>
    (await offeredStudies(asked.context)).filter(({ termsHash, isWaiting, isRunning }) =>
      hash === null ? isWaiting || isRunning : termsHash === hash,
    );
  const isHere = hash !== null && (await matching()).some(({ isWaiting, isRunning }) => isWaiting || isRunning);
  if (!isHere) await checkAll(store, asked);
  const [study, ...others] = await matching();
  if (study === undefined)
    throw new Failure(
      'option-invalid',
      `No offered study ${hash === null ? 'is waiting' : 'has this hash'}. Ask the study office to offer it, or pass an invitation file.`,
    );
  if (others.length === 0) return study.id;
  const ids = [study, ...others].map(({ id }) => id).join(', ');
  throw new Failure('option-invalid', `Several studies are open: ${ids}. Name one: cloister join ${study.id}`);
}

/** @throws Failure. */
export async function listOffers(asked: Invocation): Promise<void> {
  await withDatasets(asked, async ({ store }) => await checkAll(store, asked));
  const offers = (await offeredStudies(asked.context))
    .filter(({ isWaiting }) => isWaiting)
    .map(({ isWaiting: _waiting, isRunning: _running, ...offer }) => offer);
  asked.print(
    { offers },
    offers.length === 0
      ? 'No study is waiting for approval.'
      : offers.flatMap(({ id, title, office, hospital, expiresAt }) => [
          `${title}, offered to ${hospital} by ${office} until ${localDate(expiresAt)}`,
          `  To read its terms, run: cloister join ${id}`,
        ]),
  );
}
