// Manages one review of a dataset's labels: it runs the check for likely mistakes, and leads a second annotator
// through a random sample without revealing the first labels.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { createRandom } from '../../../common/base/random.ts';
import type {
  AgreementView,
  LabelText,
  LikelyMistakes,
  SecondSample,
} from '../../../common/schemas/datasets/label-review.ts';
import { cohensKappa } from '../../../common/schemas/results/kappa.ts';
import { hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { listed, type LabelList } from '../../../data/registry/label-list.ts';
import { datasetAgreement, SecondLabels } from '../../../data/registry/second-labels.ts';
import type { TextReader } from '../../../workflows/runs/labelling/text-reader.ts';
import { LabelCheck } from './label-check.ts';
import { logOnVersion } from '../../../data/registry/dataset-log.ts';
import { LabelQueue, type RowAnswer } from './label-queue.ts';

export type ReviewOptions = { readonly openReader: () => Promise<TextReader>; readonly nowMs: () => number };

const comparable = (name: string | null): string | undefined =>
  name?.normalize('NFKC').toLowerCase().replaceAll(/[\s.]/g, '');

export class LabelReview extends LabelQueue<RowAnswer, RowAnswer> {
  readonly list: LabelList;
  readonly #data: HospitalData;
  readonly #options: ReviewOptions;
  readonly #second: SecondLabels;
  readonly #shown = new Set<number>();
  #check: LabelCheck | null = null;

  constructor(data: HospitalData, list: LabelList, options: ReviewOptions) {
    super(list.card);
    [this.#data, this.list, this.#options] = [data, list, options];
    this.#second = new SecondLabels(data.vault, list.card);
  }

  /** Returns a row's redacted text. The audit log counts each row once per review. @throws Failure option-invalid, disk-full. */
  async #text(row: number): Promise<LabelText> {
    const { first, second } = this.list.get(row);
    if (!this.#shown.has(row)) await logOnVersion(this.#data.log, this.list.card, 'rows.shown', { rows: 1 });
    this.#shown.add(row);
    return { first, second };
  }

  /** @throws Failure option-invalid, engine-failed. The next call then starts the check again. */
  async mistakes(batch: number): Promise<LikelyMistakes> {
    if (this.#check?.batch !== batch) await this.end();
    this.#check ??= new LabelCheck(this.list, batch, this.#options.openReader);
    try {
      return this.#check.view();
    } catch (error) {
      await this.end();
      throw error;
    }
  }

  /** Draws up to `rows` rows that no sample contains yet and that `by` has not labelled or corrected. @throws Failure option-invalid. */
  drawSample(by: string, rows: number): void {
    this.list.expectLabelledHere();
    const earlier = this.#second.all();
    if (earlier.some(({ isFinal }) => !isFinal)) throw failureFor('option-invalid', 'sampleOpen');
    const [sampled, name] = [new Set(earlier.map(({ row }) => row)), comparable(by)];
    const eligible = this.list
      .all()
      .filter(({ row, isSkipped }) => !isSkipped && !sampled.has(row))
      .filter((one) => comparable(one.by) !== name && comparable(one.correctedFrom) !== name);
    if (eligible.length === 0) throw failureFor('option-invalid', 'sameAnnotator');
    const drawn = createRandom(1, 'second-sample', this.list.card.contentSha256, sampled.size)
      .shuffle(eligible)
      .slice(0, rows)
      .map(({ row, labels, by: firstBy, person }) => ({ row, firstLabels: labels, firstBy: firstBy ?? '', person }));
    this.#second.addSample(drawn, by, this.#options.nowMs());
  }

  /** Returns the unfinished sample with its first unanswered row. @throws Failure option-invalid, disk-full. */
  async view(): Promise<SecondSample> {
    const { rows, progress } = this.#unfinished();
    if (progress === null) throw failureFor('option-invalid', 'noSample');
    const open = rows.find(({ state }) => state === 'open');
    const shown = open === undefined ? null : { row: open.row, labels: open.labels, ...(await this.#text(open.row)) };
    return { ...progress, canUndo: this.canUndo, shown };
  }

  protected store(answer: RowAnswer): true {
    if (this.#second.answer(answer, this.#options.nowMs())) return true;
    throw failureFor('option-invalid', 'rowNotInSample');
  }

  protected stored(row: number): RowAnswer | undefined {
    return this.#unfinished().rows.find((one) => one.row === row);
  }

  protected reopen({ row }: RowAnswer, ticked: number[]): void {
    this.store({ row, state: 'open', labels: ticked });
  }

  finishSample(): void {
    this.#second.finishSample();
    this.forgetAnswers();
  }

  agreement(): AgreementView {
    const { card, names } = this.list;
    const compared = this.#second.compared();
    const ofLabel = (label: number) =>
      cohensKappa(compared.map(({ firstLabels, labels }) => [firstLabels.includes(label), labels.includes(label)]));
    return {
      unfinished: this.#unfinished().progress,
      overall: datasetAgreement(this.#data, card),
      byLabel: hasLabelSets(card.task) ? names.flatMap((_, label) => ofLabel(label) ?? []) : [],
      skipped: this.#second.all().filter(({ isFinal, state }) => isFinal && state === 'skipped').length,
      disagreements: compared
        .filter(({ firstLabels, labels }) => firstLabels.join() !== labels.join())
        .map(({ row, firstLabels, firstBy, labels, by, resolvedBy }) => ({
          ...listed(this.list.get(row)),
          first: { labels: firstLabels, by: firstBy },
          second: { labels, by },
          resolvedBy,
        })),
    };
  }

  /** Stops the check for likely mistakes. */
  async end(): Promise<void> {
    const check = this.#check;
    this.#check = null;
    await check?.end();
  }

  #unfinished() {
    const rows = this.#second.all().filter(({ isFinal }) => !isFinal);
    const done = rows.filter(({ state }) => state !== 'open').length;
    return { rows, progress: rows[0] === undefined ? null : { by: rows[0].by, done, rows: rows.length } };
  }
}
