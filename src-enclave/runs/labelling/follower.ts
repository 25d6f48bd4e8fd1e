// Supports a person who is labelling, by active learning in the background. It runs the texts through the frozen model, refits a linear
// model after each label and scores the uncertainty of each row. Labelling never waits for it, and everything that it derives from the
// texts stays in memory.

import { isAbort } from '../../base/failure.ts';
import type { DatasetRow } from '../../protocol/datasets/dataset.ts';
import type { LabelGain } from '../../protocol/datasets/labelling.ts';
import { uncertaintyOf, fitLabelModel, gainOf, type LabelModel, type LabelShape } from './label-model.ts';
import type { ReadText, TextReader } from './text-reader.ts';

type Row = Pick<DatasetRow, 'part' | 'first' | 'second'> & { readonly row: number };

type ActiveLearnerOptions = Omit<LabelShape, 'width'> & {
  /** All rows that can be labelled, in random order. */
  readonly pool: readonly Row[];
  /** If false, the follower only measures progress and proposes no rows. */
  readonly proposes: boolean;
  readonly openReader: () => Promise<TextReader>;
  readonly onChanged: () => void;
};

/** The maximum number of unlabelled training rows to choose proposals from. More would take longer to encode. */
const maxCandidates = 600;
const textsAtOnce = 8;
/** The number of labels between two measurements of the gain. A verdict that changed with every label would be useless as advice. */
const measuredEvery = 10;

export class ActiveLearner {
  doubts = new Map<number, number>();
  gain: LabelGain | null = null;
  hasFailed = false;
  readonly #options: ActiveLearnerOptions;
  readonly #abort = new AbortController();
  readonly #read = new Map<number, ReadText>();
  #reader: TextReader | null = null;
  #model: LabelModel | null = null;
  #given: ReadonlyMap<number, readonly number[]> = new Map();
  #isStale = false;
  #measuredAt = 0;
  #work: Promise<void> | null = null;

  constructor(options: ActiveLearnerOptions) {
    this.#options = options;
  }

  /** Starts catching up with new labels in the background. @param given The labels by row, in the order in which they were given. */
  follow(given: ReadonlyMap<number, readonly number[]>): void {
    this.#given = given;
    this.#isStale = true;
    if (!this.hasFailed && !this.#abort.signal.aborted) this.#work ??= this.#catchUp();
  }

  /** Resolves when all labels given so far have been processed. */
  async settled(): Promise<void> {
    await this.#work;
  }

  async end(): Promise<void> {
    this.#abort.abort();
    await this.#work;
    await this.#reader?.dispose();
    this.#reader = null;
  }

  async #catchUp(): Promise<void> {
    const { signal } = this.#abort;
    const { pool, proposes, openReader, onChanged } = this.#options;
    try {
      this.#reader ??= await openReader();
      while (!signal.aborted) {
        const isUnread = ({ row }: Row): boolean => !this.#read.has(row);
        const labelled = pool.filter((one) => this.#given.has(one.row) && isUnread(one));
        const open = pool.filter(({ row, part }) => part === 'train' && !this.#given.has(row));
        const candidates = open.slice(0, proposes ? maxCandidates : 0).filter(isUnread);
        // Every pass also encodes some candidates, so that they still get encoded when the user labels quickly.
        const some = [...labelled.slice(0, textsAtOnce), ...candidates.slice(0, textsAtOnce)];
        if (some.length === 0 && !this.#isStale) break;
        for (const [at, text] of (await this.#reader.read(some, signal)).entries())
          this.#take(some[at]?.row ?? -1, text);
        if (this.#isStale && labelled.length <= textsAtOnce) await this.#fit(this.#reader.width);
      }
    } catch (error) {
      if (isAbort(error, signal)) return;
      // Labelling continues without the follower, and the screen reports the failure.
      [this.hasFailed, this.doubts, this.gain] = [true, new Map(), null];
      onChanged();
    } finally {
      this.#work = null;
    }
  }

  #take(row: number, text: ReadText): void {
    this.#read.set(row, text);
    if (this.#model !== null) this.doubts.set(row, uncertaintyOf(this.#model(text)));
  }

  async #fit(width: number): Promise<void> {
    const { pool, proposes, classes, isMultiLabel, onChanged } = this.#options;
    const [shape, patience] = [{ width, classes, isMultiLabel }, { signal: this.#abort.signal }];
    const isTrain = new Set(pool.filter(({ part }) => part === 'train').map(({ row }) => row));
    const all = [...this.#given].flatMap(([row, labels]) => {
      const text = this.#read.get(row);
      return text === undefined ? [] : [{ ...text, row, labels }];
    });
    this.#isStale = all.length < this.#given.size;
    const [labelled, aside] = [all.filter(({ row }) => isTrain.has(row)), all.filter(({ row }) => !isTrain.has(row))];
    const model = await fitLabelModel(labelled, shape, patience);
    this.#model = proposes ? model : null;
    this.doubts = new Map();
    for (const [row, text] of this.#read) this.#take(row, text);
    if (Math.abs(all.length - this.#measuredAt) < measuredEvery) return;
    this.#measuredAt = all.length;
    this.gain = model && (await gainOf(model, { labelled, aside }, shape, patience));
    onChanged();
  }
}
