// A description of a finding, such as "pleural effusion, hydrothorax", applied to texts without any label. It is the model that training
// starts from (ml/training/head-first/description-start.ts): its keywords decide, and the encoder ranks.

import { isMatch, phrasesOf, strongestOf, type Mention } from '../../../common/notes/keyword-search.ts';
import { statementsOf } from '../../../common/notes/statements.ts';
import type { Highlight, MatchStatus, SearchSummary } from '../../../common/schemas/datasets/labelling.ts';
import { affirmativeLabel } from '../../../common/schemas/results/decision.ts';
import { mentionReader } from '../../../ml/model/heads/keyword-head.ts';
import { predictedClass } from '../../../ml/training/evaluation/metrics.ts';
import { descriptionStartOf, type DescriptionStart } from '../../../ml/training/head-first/description-start.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { windowLogits } from '../../../ml/training/head-first/dense-head.ts';
import type { KeywordStart } from '../../../ml/training/linear/keyword-part.ts';
import type { ReadText } from './text-reader.ts';

/** A description stands for the second of these labels. */
export const findingLabels = ['no', 'yes'];

type Source = ReadText['source'];
type FoundMention = Mention & Pick<Highlight, 'text'>;
export type Evidence = Highlight & { readonly status: MatchStatus; readonly phrase: string | null };

/**
 * Returns the label that a description stands for: the only label, the one that means yes, or the only one whose name is in the
 * description. Otherwise it returns null.
 */
export function describedLabel(description: string, labels: readonly string[], isMultiLabel: boolean): number | null {
  if (labels.length === 1) return 0;
  const padded = (text: string): string =>
    ` ${text
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
      .trim()} `;
  const named = labels.flatMap((label, index) => (padded(description).includes(padded(label)) ? [index] : []));
  return (isMultiLabel ? null : affirmativeLabel(labels)) ?? (named.length === 1 ? (named[0] ?? null) : null);
}

export class Description {
  readonly text: string;
  /** What training would start from. It is set once, when the encoder has loaded, and only keywords count until then. */
  start: KeywordStart | null = null;
  readonly #start: DescriptionStart;
  readonly #summary: SearchSummary;

  constructor(text: string) {
    this.text = text;
    const recipe = { labels: findingLabels, describedLabels: findingLabels.slice(1), keywords: [text] };
    this.#start = expectDefined(descriptionStartOf(recipe), 'keywords');
    const phrases = phrasesOf(text).map((phrase) => ({ phrase, found: 0, denied: 0 }));
    this.#summary = { searched: 0, found: 0, denied: 0, phrases };
  }

  /** @param head The result of `TextReader.describe`. */
  setHead(head: Float32Array): void {
    this.start = { ...this.#start, head };
  }

  /** Counts the texts that `search` has been given. A text is denied if it has mentions, but only denied ones. */
  get summary(): SearchSummary {
    return structuredClone(this.#summary);
  }

  /** Adds a text to the summary, and returns its strongest mention. */
  search(source: Source): Mention | undefined {
    const [mentions, summary] = [this.#mentionsIn(source), this.#summary];
    const count = (counts: { found: number; denied: number }, own: readonly Mention[]): void => {
      if (own.length > 0) counts[own.some(isMatch) ? 'found' : 'denied']++;
    };
    summary.searched++;
    count(summary, mentions);
    for (const [phrase, counts] of summary.phrases.entries())
      count(
        counts,
        mentions.filter((one) => one.phrase === phrase),
      );
    return strongestOf(mentions);
  }

  /** Returns the statement with the strongest mention, or else the one that the encoder finds similar, or else null. */
  evidenceIn({ source, vectors }: Pick<ReadText, 'source'> & Partial<ReadText>): Evidence | null {
    const mention = strongestOf(this.#mentionsIn(source));
    if (mention !== undefined) return { ...mention, phrase: this.#summary.phrases[mention.phrase]?.phrase ?? null };
    if (this.start === null || vectors === undefined || source.length > 1) return null;
    const classes = findingLabels.length;
    const shape = { width: this.start.head.length / classes - 1, classes };
    const logits = windowLogits(shape, vectors, Float64Array.from(this.start.head)).filter(
      (_, at) => at % classes === 1,
    );
    const [statements, best] = [statementsOf(source[0] ?? ''), predictedClass(logits)];
    // Each window is a statement, unless a statement was too long for one.
    const statement = statements.length === logits.length && (logits[best] ?? 0) > 0 ? statements[best] : undefined;
    if (statement === undefined) return null;
    return { text: 'first', start: statement.start, end: statement.end, status: 'similar', phrase: null };
  }

  #mentionsIn(source: Source): readonly FoundMention[] {
    const read = mentionReader(this.#start.keywords.descriptions);
    return source.flatMap((whole, index) =>
      read(whole)
        .flat()
        .map((mention) => ({ ...mention, text: index === 0 ? ('first' as const) : ('second' as const) })),
    );
  }
}
