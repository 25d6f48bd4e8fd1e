// Completes an import whose sign-off was postponed: a data steward reviews a sample of the stored texts and signs. The signature is added
// to the existing cards, so labels and test runs keep their versions. Stored rows never change, so if the steward marks missed identifiers,
// only a new, further redacted version is signed, and the labels move to it.

import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { ContentWriter, wholeContent } from '../import/build-content.ts';
import { FindingDecisions } from '../import/finding-decisions.ts';
import { MissedIdentifiers } from '../import/missed-identifiers.ts';
import type { StagedRow } from '../import/staging.ts';
import { sampleTexts } from '../import/text-sample.ts';
import type { SignOff } from '../../common/ipc/sign-off-calls.ts';
import {
  datasetCardSchema,
  importedVersionOf,
  isSignedOff,
  type DatasetCard,
  type DatasetRow,
  tableVersionOf,
} from '../../common/schemas/datasets/dataset.ts';
import type { SamplePage, SampleRequest } from '../../common/schemas/datasets/import-view.ts';
import { sampleState } from '../../common/schemas/datasets/text-sample.ts';
import { rowsOf, creationAt } from './card-facts.ts';
import { auditEventOf, type HospitalData } from './hospital-data.ts';
import { cardToLabel, keepLabels } from './labelled-versions.ts';
import { copyDescription } from './labelling-descriptions.ts';
import { requireLocalUse } from './permission.ts';
import { redactorOf } from './questions/missed-words.ts';
import { redactEntries } from './redacted-entries.ts';
import { tablesOfRows } from './row-values.ts';
import type { PooledRow } from './stored-rows.ts';
import { storeItems } from './consent/register-store.ts';
import { copiedRemovals } from './consent/removals.ts';
import { noteUnstored, unstoredPatients } from './consent/unstored-patients.ts';
import { releaseValues, withholdValues } from './consent/withheld-values.ts';

/** @throws Failure option-invalid if the dataset is already signed, and the failures of `cardToLabel`. */
function unsignedCard(data: HospitalData, dataset: string, atMs: number): DatasetCard {
  const { card, state } = data.datasets.version(dataset, null);
  if (isSignedOff(card)) throw failureFor('option-invalid', 'alreadySigned', { title: card.title });
  if (card.form === undefined) return cardToLabel(data, dataset, atMs, { isSigning: true });
  if (state !== 'ready')
    throw failureFor('not-permitted', 'cannotSign', {
      title: card.title,
      state: englishOr(state, sentence(`failures.state-${state}`)),
    });
  // Every version of a dataset with a form has all its letters. The time limit must not prevent the signature that lifts it.
  requireLocalUse({ ...card, signByMs: undefined }, data, atMs);
  return card;
}

/** Yields the stored rows in the form of staged rows. They have no findings, because the import has redacted those already. */
async function* asStaged(
  rows: AsyncIterable<PooledRow>,
): AsyncGenerator<StagedRow & Pick<DatasetRow, 'part' | 'sourceRow' | 'addedIn' | 'file' | 'erased'>, void, undefined> {
  for await (const stored of rows) yield { ...stored, findings: [[], [], []] };
}

/** Returns the sample's seed and the number of rows that it is drawn from, which excludes those of withdrawn people. */
async function sampleFacts({ datasets }: HospitalData, card: DatasetCard) {
  return { of: card.contentSha256, texts: rowsOf(card) - (await datasets.excludedRows(card)).size };
}

/** @throws Failure dataset-missing, dataset-damaged, not-permitted, option-invalid, or disk-full if the access cannot be logged. */
export async function storedSample(
  data: HospitalData,
  dataset: string,
  request: SampleRequest,
  atMs: number,
): Promise<SamplePage> {
  const card = unsignedCard(data, dataset, atMs);
  const rows = asStaged(data.datasets.rows(card));
  const decisions = new FindingDecisions(undefined, data.vault.subkey('findings'));
  const page = await sampleTexts(rows, decisions, await sampleFacts(data, card), request);
  await data.log.append({
    action: 'rows.shown',
    role: 'steward',
    outcome: 'done',
    object: { kind: 'dataset', id: dataset },
    counts: { rows: new Set(page.texts.map(({ number }) => number)).size },
  });
  return page;
}

/**
 * Signs the dataset and returns its newest card.
 * @throws The same failures as `storedSample`.
 */
export async function signOff(data: HospitalData, given: SignOff, atMs: number): Promise<DatasetCard> {
  const { vault, datasets, log } = data;
  const { dataset, name, sample } = given;
  const source = unsignedCard(data, dataset, atMs);
  const facts = await sampleFacts(data, source);
  const { read = 0, textsLeft = 0 } =
    sampleState({ answers: { identifiers: { sample: { ...sample, of: facts.of } } }, facts: { sample: facts } }) ?? {};
  const signed = (card: DatasetCard, maskedAgain: number): DatasetCard => ({
    ...card,
    identifiers: { ...card.identifiers, sample: read + textsLeft === 0 ? null : { read, textsLeft, maskedAgain } },
    signatures: [{ name, role: 'steward', atMs }],
  });
  if (sample.left.length > 0) return await signRedactedCopy(data, source, { left: sample.left, signed, atMs });
  await log.append(auditEventOf({ kind: 'signed', card: signed(source, 0) }));
  vault.database.transaction(() => {
    for (const { card } of datasets.versionsOf(dataset))
      if (importedVersionOf(card) === importedVersionOf(source))
        vault.database.run('update dataset_version set card = ? where dataset = ? and version = ?', [
          JSON.stringify(datasetCardSchema.parse(signed(card, 0))),
          dataset,
          card.version,
        ]);
  });
  return datasets.version(dataset, null).card;
}

type Review = {
  /** The positions of the missed identifiers. */
  readonly left: readonly string[];
  readonly signed: (card: DatasetCard, maskedAgain: number) => DatasetCard;
  readonly atMs: number;
};

/** Registers a signed copy without the missed identifiers. Every row keeps its position and its set, so the labels still apply. */
async function signRedactedCopy(data: HospitalData, source: DatasetCard, review: Review): Promise<DatasetCard> {
  const { vault, datasets, log } = data;
  const { dataset, task, statistics } = source;
  const { left, signed, atMs } = review;
  const secret = vault.subkey('findings');
  const missed = await MissedIdentifiers.of(asStaged(datasets.allRows(source)), left, secret);
  const decisions = new FindingDecisions(undefined, secret, missed);
  const writer = await ContentWriter.create(vault.content, task, source.form && source.labels);
  const { sealed } = await writer.whole(async () => {
    for await (const row of asStaged(datasets.allRows(source)))
      await writer.add({
        part: row.part,
        ...decisions.masked(row, task),
        sourceRow: row.sourceRow,
        addedIn: row.addedIn,
        file: row.file,
        erased: row.erased,
      });
    return { people: statistics.people ?? 0, lengths: statistics.lengths };
  });
  const wasLabelled = datasets.version(dataset, null).card.labelled !== undefined;
  const card: DatasetCard = {
    ...signed(source, decisions.maskedAgain),
    version: datasets.nextVersion(dataset),
    ...(source.reviewed && { reviewed: { ...source.reviewed, of: datasets.nextVersion(dataset) } }),
    ...creationAt(atMs),
    ...wholeContent(sealed),
    table: undefined,
    addition: undefined,
  };
  try {
    await log.append(auditEventOf({ kind: 'signed', card }));
    await copyDescription(vault, source, card);
    const redact = redactorOf(source, missed.words);
    const redacted: PooledRow[] = [];
    for await (const stored of datasets.allRows(source)) if (redact(stored) !== stored) redacted.push(stored);
    const removals = await copiedRemovals(data, source, card);
    // The dataset may have been erased, or have got a version with more forms, while the copy was written.
    if (unsignedCard(data, dataset, atMs).version !== source.version)
      throw failureFor('option-invalid', 'signAgain', { title: source.title });
    vault.database.transaction(() => {
      datasets.register(card, 'ready');
      moveLabels(vault, source, card.version);
      storeItems(vault, removals);
      noteUnstored(vault, card, unstoredPatients(vault, source));
      // Withheld forms may quote the identifiers too.
      releaseValues(vault, card, new Set());
      redactEntries(vault, card, redacted, redact);
    });
  } catch (error) {
    await datasets.eraseRemoved(card);
    throw error;
  }
  await withholdValues(data);
  return wasLabelled ? await keepLabels(data, dataset, atMs) : card;
}

/** Moves the labels to another version with the same rows. */
function moveLabels(vault: HospitalData['vault'], card: DatasetCard, to: number): void {
  for (const name of tablesOfRows(vault))
    vault.database.run(`update ${name} set version = ? where dataset = ? and version = ?`, [
      to,
      card.dataset,
      tableVersionOf(card),
    ]);
}
