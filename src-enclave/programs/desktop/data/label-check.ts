// Checks one batch of a dataset's training rows for likely labelling mistakes, in the background. The model's outputs stay in memory.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { createRandom } from '../../../common/base/random.ts';
import type { LikelyMistakes } from '../../../common/schemas/datasets/label-review.ts';
import { hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import { listed, type LabelledRow, type LabelList } from '../../../data/registry/label-list.ts';
import { disagreementOf, outOfFoldOdds } from '../../../workflows/runs/label-mistakes.ts';
import type { ReadText, TextReader } from '../../../workflows/runs/labelling/text-reader.ts';

/** Every text of a batch is run through the frozen model, so the batch size bounds the wait. */
const maxBatchRows = 1000;
const maxLabels = 100;
const textsAtOnce = 8;

export class LabelCheck {
  readonly batch: number;
  readonly #list: LabelList;
  readonly #batches: number;
  readonly #rows: readonly LabelledRow[];
  readonly #abort = new AbortController();
  readonly #work: Promise<void>;
  #encoded = 0;
  #outcome: { readonly odds: readonly (readonly number[] | null)[] } | { readonly error: unknown } | null = null;

  /** @throws Failure option-invalid. */
  constructor(list: LabelList, batch: number, openReader: () => Promise<TextReader>) {
    if (list.names.length > maxLabels)
      throw failureFor('option-invalid', 'checkTooManyLabels', { limit: String(maxLabels) });
    const training = list.all().filter(({ part, isSkipped }) => part === 'train' && !isSkipped);
    [this.batch, this.#list, this.#batches] = [batch, list, Math.ceil(training.length / maxBatchRows)];
    this.#rows = createRandom(1, 'label-check')
      .shuffle(training)
      .filter((_, at) => at % this.#batches === batch % this.#batches);
    this.#work = this.#score(openReader).catch((error: unknown) => {
      this.#outcome = { error };
    });
  }

  async #score(openReader: () => Promise<TextReader>): Promise<void> {
    const { signal } = this.#abort;
    const texts: ReadText[] = [];
    const reader = await openReader();
    try {
      while (texts.length < this.#rows.length) {
        signal.throwIfAborted();
        const some = this.#rows.slice(texts.length, texts.length + textsAtOnce);
        this.#encoded = texts.push(...(await reader.read(some, signal)));
      }
    } finally {
      await reader.dispose();
    }
    const { names, card } = this.#list;
    const shape = { width: reader.width, classes: names.length, isMultiLabel: hasLabelSets(card.task), names };
    const labelled = this.#rows.map(({ labels, person }, at) => ({
      ...expectDefined(texts[at], 'text'),
      labels,
      person,
    }));
    this.#outcome = { odds: await outOfFoldOdds(labelled, shape, { signal }) };
  }

  /** Returns the progress, or the result for the labels as they are now. @throws The error that stopped the check. */
  view(): LikelyMistakes {
    const outcome = this.#outcome;
    // Fitting the models counts as the last tenth of the work.
    if (outcome === null) return { state: 'working', fraction: (0.9 * this.#encoded) / Math.max(1, this.#rows.length) };
    if ('error' in outcome) throw outcome.error;
    const checked = outcome.odds.filter((odds) => odds !== null).length;
    if (checked === 0) return { state: 'too-few' };
    const [isReviewed, isMultiLabel] = [this.#list.reviewed(), hasLabelSets(this.#list.card.task)];
    const found = this.#rows.flatMap((row, at) => {
      const odds = outcome.odds[at] ?? null;
      const disagreement = odds === null || isReviewed(row) ? null : disagreementOf(odds, row.labels, isMultiLabel);
      return disagreement === null ? [] : [{ row, ...disagreement }];
    });
    const rows = found
      .toSorted((a, b) => b.strength - a.strength)
      .map(({ row, suggested }) => ({ ...listed(row), suggested }));
    return { state: 'done', checked, batches: this.#batches, rows };
  }

  async end(): Promise<void> {
    this.#abort.abort();
    await this.#work;
  }
}
