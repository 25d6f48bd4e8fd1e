// Controls a hospital's use of a registered dataset in a study, for both the CLI and the app. It decides whether training may begin or
// continue, and charges the privacy budget. host/permitted-hospital.ts asks these questions and acts on the answers.

import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { sha256OfJson } from '../../common/base/digest.ts';
import { whileDoing } from '../../common/base/failure.ts';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import type { Permit, PermitAnswer, PermitQuestion } from '../host/permitted-hospital.ts';
import { trainsEmbeddings } from '../../common/options/recorded.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import type { StudyModel } from '../../data/registry/close-releases.ts';
import type { OpenDataset, OpenDatasets, UseEnd } from '../../data/registry/dataset-access.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { modelOnlyFile } from '../../security/storage/backup-models.ts';
import { hiddenStatesFolder, maybeAtServer } from '../../security/storage/sent-states.ts';
import { eventsOfFolder } from '../../security/storage/study-events.ts';
import type { ExactSum, SumConflict } from '../../common/schemas/study/exact-sums.ts';
import { expectDefined } from '../../common/base/expect.ts';

export const runNameFile = 'run-name';

type Part = { readonly folder: string; readonly terms: Pick<StudyTerms, 'id'>; readonly hospital: string };

export type StudyUse = Part & {
  readonly terms: StudyTerms;
  readonly dataset: string;
  /** The name of the study in the hospital's permission records. */
  readonly study: string;
  readonly termsHash: string;
  /** The hospital's own ε, if it has chosen one. */
  readonly epsilon?: number | undefined;
  /** True if the rows are used only to measure the benefit of joining. No model that is trained on them is kept. */
  readonly isCompared: boolean;
};

/**
 * Returns the run name under which the records know this participation. It is read from the folder, because two studies may have the same
 * title. Earlier releases derived it from the title.
 */
export async function runOfStudy({ folder, terms, hospital }: Part): Promise<{ run: string; isResumed: boolean }> {
  const kept = await readTextIfThere(join(folder, runNameFile));
  if (kept !== null) return { run: kept.trim(), isResumed: true };
  return { run: `study-${terms.id}-${hospital}`, isResumed: (await eventsOfFolder(folder)).length > 0 };
}

/** False if the hospital only validates a model. */
function trainsHere({ terms, hospital }: StudyUse): boolean {
  const { counts } = decodeTerms(terms);
  return counts?.given === undefined && counts?.validators?.includes(hospital) !== true;
}

const trainsPrivately = (use: StudyUse): boolean =>
  trainsHere(use) && (decodeTerms(use.terms).privacy ?? use.epsilon) !== undefined;

async function modelOf(use: StudyUse): Promise<StudyModel> {
  const { terms, folder } = use;
  const { recipe, hospitals, linear, keepsModel, privacy } = decodeTerms(terms);
  const isTrainedHere = trainsHere(use);
  const hasWords = linear?.words === true && !keepsModel;
  const hasTokens = trainsEmbeddings(recipe) && privacy === undefined;
  const listsTokensAgain =
    isTrainedHere && hasTokens && (await eventsOfFolder(folder)).every(({ event }) => event.kind !== 'finished');
  return {
    listsWords: isTrainedHere && (hasWords || hasTokens),
    listsTokensAgain,
    hospitals: sha256OfJson(hospitals.toSorted()),
  };
}

export class StudyPermit implements Permit {
  readonly #open: OpenDatasets;
  readonly #use: StudyUse;
  #dataset: OpenDataset | null = null;

  constructor(open: OpenDatasets, use: StudyUse) {
    this.#open = open;
    this.#use = use;
  }

  /** @throws Failure vault-locked, not-permitted, people-withdrawn, versions-too-close, dataset-missing, dataset-damaged. */
  async begin(): Promise<void> {
    await this.end('cancelled');
    const { folder, isCompared } = this.#use;
    if (!isCompared && existsSync(join(folder, modelOnlyFile))) throw failureFor('study-invalid', 'studyModelOnly');
    const { run, isResumed } = await runOfStudy(this.#use);
    const dataset = await this.#opened();
    const name = await dataset.begin(
      isCompared
        ? { run: `${run}-alone`, folder: null, isResumed: false }
        : {
            run,
            folder: resolve(folder),
            isResumed,
            isPrivate: trainsPrivately(this.#use),
            model: await modelOf(this.#use),
          },
    );
    this.#dataset = dataset;
    // The local-only model is trained without differential privacy, so check now: a dataset with a privacy budget does not allow that.
    if (isCompared) await this.ask({ hasNews: false });
    if (isCompared || isResumed) return;
    await whileDoing(`creating ${folder}`, mkdir(folder, { recursive: true, mode: 0o700 }), 'join the study again');
    await whileDoing(
      `writing to ${folder}`,
      writeFileAtomically(join(folder, runNameFile), `${name}\n`, 0o600),
      'join the study again',
    );
  }

  /**
   * Lets the study resume without the withdrawn rows after a withdrawal stopped it.
   * @throws Failure vault-locked, not-permitted, dataset-missing.
   */
  async goOnWithout(): Promise<void> {
    await (await this.#opened()).goOnWithout((await runOfStudy(this.#use)).run);
  }

  async grantTo(publicKey: string): Promise<string> {
    // The process that holds this permit was restarted, so the dataset must be opened again.
    if (this.#dataset === null) await this.begin();
    return await (this.#dataset ?? (await this.#opened())).grantTo(publicKey);
  }

  async ask({ learning, hasNews }: PermitQuestion): Promise<PermitAnswer> {
    const dataset = this.#dataset;
    if (dataset === null) return 'read-again';
    if (hasNews) await dataset.catchUp();
    // No privacy budget is spent if the rows must first be read again because of a withdrawal.
    const isStale = await dataset.hasLostPeople();
    await dataset.expectPermitted(isStale ? undefined : this.#use.isCompared ? null : learning);
    return isStale ? 'read-again' : 'go-on';
  }

  async recordSum(sum: ExactSum): Promise<SumConflict | null> {
    // The process that holds this permit was restarted, so the dataset must be opened again.
    if (this.#dataset === null) await this.begin();
    return await expectDefined(this.#dataset, 'dataset').recordSum(sum, this.#use.terms.title);
  }

  async hasStatesAtServer(): Promise<boolean> {
    return await Promise.resolve(maybeAtServer(join(this.#use.folder, hiddenStatesFolder)));
  }

  async end(how: UseEnd): Promise<void> {
    const dataset = this.#dataset;
    this.#dataset = null;
    await dataset?.end(how);
  }

  async #opened(): Promise<OpenDataset> {
    const { dataset, study, termsHash, isCompared } = this.#use;
    return await this.#open({ dataset, study, termsHash, kind: isCompared ? 'evaluate' : 'join' });
  }
}
