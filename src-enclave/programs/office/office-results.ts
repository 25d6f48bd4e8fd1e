// Saves a study's results in a folder at the study office: each round's adapter in PEFT format, with a model card that says who took part.

import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { asFailure, whileDoing } from '../../common/base/failure.ts';
import { withFolderLock } from '../../common/base/folder-lock.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { rename } from '../../common/base/rename.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { adapterHash } from '../../federation/shared/adapter-hash.ts';
import type { OfficeJob } from '../../common/schemas/study/hospital-job.ts';
import {
  finalModelName,
  officeViewSchema,
  reportFiles,
  type OfficeRound,
  type OfficeView,
} from '../../common/schemas/study/office.ts';
import type { OfficeFolder } from '../../federation/server/office-folder.ts';
import { factsOfTerms, savePublishedModel } from '../../workflows/runs/folder/run-adapter.ts';
import { unpackModel, fineTuningIn, keptRoundIn } from '../../ml/training/linear/published-model.ts';
import { openStudyModel, type StudyModel } from '../hospital/hospital-model.ts';
import { officeLineage } from '../../workflows/runs/provenance/office-lineage.ts';
import { adapterFacts } from '../../workflows/runs/release/adapter-facts.ts';
import { modelCard, withPeftFiles } from '../../workflows/runs/release/model-card.ts';
import { officeCardContent } from './study-card.ts';
import { writeOfficeReport } from './office-report.ts';
import { readDecision } from '../../ml/model/adapters/decision-file.ts';
import type { OfficeSource } from '../../reports/journal/facts-of-study.ts';
import { wordColumns } from '../../ml/model/adapters/word-file.ts';
import { withFineTuning } from '../../common/schemas/results/provenance.ts';
import { DeltaFiles } from '../../federation/shared/sparse-deltas.ts';
import { writeUnusableMark } from '../../ml/model/adapters/unusable-mark.ts';
import { isUnusable } from '../../common/schemas/results/unusable-model.ts';
import { mainCount } from '../../common/schemas/study/counts.ts';

const endFile = 'study-ended.json';
/** The process that holds the lock may be downloading a large adapter. */
const lockPatienceMs = 1_800_000;

type AdapterOf = (delta?: number) => Promise<NamedTensors>;

export class OfficeResults {
  readonly #study: OfficeFolder;
  readonly #folder: string;
  readonly #place: Pick<OfficeJob, 'storeRoot' | 'threads'>;
  /** The base model, which is opened when the first round is saved. */
  #model: StudyModel | null = null;

  private constructor(study: OfficeFolder, folder: string, place: Pick<OfficeJob, 'storeRoot' | 'threads'>) {
    this.#study = study;
    this.#folder = folder;
    this.#place = place;
  }

  /** @throws Failure disk-full, no-permission. */
  static async open(
    study: OfficeFolder,
    { results, storeRoot, threads }: Pick<OfficeJob, 'results' | 'storeRoot' | 'threads'>,
  ): Promise<OfficeResults> {
    const folder = results ?? join(study.path, 'results');
    const made = mkdir(folder, { recursive: true, mode: 0o700 });
    await whileDoing(`creating ${folder}`, made, 'run the same command again');
    return new OfficeResults(study, folder, { storeRoot, threads });
  }

  /**
   * Saves a round's adapter and returns its folder. Returns null if the round has no adapter or is already saved.
   * @throws Failure disk-full, no-permission, model-missing, model-corrupt, data-folder-in-use.
   */
  async save(round: OfficeRound, view: OfficeView, adapterOf: AdapterOf): Promise<string | null> {
    const isSaved = (): boolean => existsSync(this.#folderOf(round));
    if (!round.hasAdapter || isSaved()) return null;
    return await this.#whileLocked(async () => (isSaved() ? null : await this.#download(round, view, adapterOf)));
  }

  /** The app and `cloister office follow` may follow one study at the same time, so they take turns to write its results. */
  async #whileLocked<Result>(write: () => Promise<Result>): Promise<Result> {
    const inUse = failureMessage('resultsInUse', { folder: this.#folder });
    return await withFolderLock(this.#folder, inUse, write, lockPatienceMs);
  }

  async #download(round: OfficeRound, view: OfficeView, adapterOf: AdapterOf): Promise<string> {
    const { terms } = this.#study;
    const folder = this.#folderOf(round);
    const adapter = await adapterOf();
    if (adapterHash(adapter) !== round.adapterHash)
      throw failureFor('message-invalid', 'roundHashDiffers', { round: String(round.round) });
    const deltas = new DeltaFiles(this.#folder);
    const whole = await deltas.download(adapter, adapterOf);
    const model = (this.#model ??= await openStudyModel(terms, { ...this.#place, weights: 'stored' }));
    const { definition } = model;
    const lineage = withFineTuning(
      await officeLineage(this.#study.path, terms),
      fineTuningIn(terms, adapter),
      keptRoundIn(adapter),
    );
    const facts = { ...factsOfTerms(terms), lineage };
    const part = `${folder}.part`;
    try {
      await rm(part, { recursive: true, force: true });
      await mkdir(part, { mode: 0o700 });
      const trained = { definition, session: model.session(), baseModel: terms.model.name };
      const published = unpackModel(whole, wordColumns(terms.recipe));
      await savePublishedModel(part, trained, facts, published);
      const [content, saved] = [officeCardContent(terms, round, view), adapterFacts(part, lineage)];
      const card = modelCard(withPeftFiles(content, saved), { adapter: saved });
      await writeFileAtomically(join(part, 'README.md'), card);
      // Renaming makes the folder appear either complete or not at all.
      await rename(part, folder);
      await deltas.remove();
    } catch (error) {
      throw asFailure(error, 'saving the study’s results', 'run the same command again');
    }
    return folder;
  }

  /**
   * Saves the study's final model, its final state and its report, because the server may be gone when somebody asks again.
   * @returns The path of the English report.
   */
  async keepEnd(view: OfficeView): Promise<string> {
    const { path, terms } = this.#study;
    await this.#whileLocked(async () => {
      await whileDoing('saving the final model', this.#copyFinalModel(view), 'run the same command again');
      await writeFileAtomically(join(this.#folder, endFile), `${JSON.stringify(view, null, 2)}\n`);
      await writeOfficeReport(path, this.#folder, { terms, view, threshold: this.#thresholdOf(view) });
    });
    return join(this.#folder, reportFiles.en);
  }

  /** Copies the last adapter to a path that does not depend on the number of rounds. A link would need privileges on Windows. */
  async #copyFinalModel({ completed, counts = [] }: OfficeView): Promise<void> {
    const last = completed.findLast(({ hasAdapter }) => hasAdapter);
    const folder = join(this.#folder, finalModelName(this.#study.terms));
    if (last === undefined || existsSync(folder)) return;
    const part = `${folder}.part`;
    await rm(part, { recursive: true, force: true });
    await writeUnusableMark(this.#folderOf(last), isUnusable(mainCount(counts)?.pooled?.model));
    await cp(this.#folderOf(last), part, { recursive: true });
    await rename(part, folder);
  }

  /** A model without a decision rule predicts the more probable of two labels, which is a threshold of one half. */
  #thresholdOf({ completed }: OfficeView): OfficeSource['threshold'] {
    const [last, { labels }] = [completed.at(-1), this.#study.terms.recipe];
    if (labels.length !== 2 || last?.hasAdapter !== true) return null;
    const { label = 1, fitted = 0.5 } = readDecision(this.#folderOf(last))?.finding ?? {};
    return { label: labels[label] ?? '', probability: fitted };
  }

  /** Returns the saved final state, or null if the server still has to be asked for it or for an adapter. */
  async end(): Promise<OfficeView | null> {
    try {
      const view = officeViewSchema.parse(JSON.parse(await readFile(join(this.#folder, endFile), 'utf8')));
      const isWhole = view.completed.every((round) => !round.hasAdapter || existsSync(this.#folderOf(round)));
      return isWhole ? view : null;
    } catch {
      return null;
    }
  }

  #folderOf({ round }: Pick<OfficeRound, 'round'>): string {
    return this.#pathOf(`round-${round}`);
  }

  #pathOf(name: string): string {
    return join(this.#folder, `${this.#study.terms.isSimulated ? 'SIMULATED-' : ''}${name}`);
  }

  async close(): Promise<void> {
    await this.#model?.close();
  }
}
