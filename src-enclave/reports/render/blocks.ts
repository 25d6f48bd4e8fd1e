// Defines the typed blocks from which every report is built. They hold text and numbers but no markup, and the renderers escape them.
// The journal report uses only the subset in common/schemas/results/paper.ts, which Word and the app's editor can also render.

import type { BlockOf } from '../../common/schemas/results/paper.ts';
import type { Drawing } from './drawing.ts';

/** A marked piece of text. `english` is text that stays English on a page in another language. */
type Span =
  | { readonly kind: 'strong' | 'english'; readonly text: string }
  /** `full` is the whole value if `text` abbreviates it. */
  | { readonly kind: 'code'; readonly text: string; readonly full?: string }
  | ({ readonly kind: 'series' } & Series);

export type Text = string | Span | readonly (string | Span)[];

/** The name of a chart's series, with a sample of how the chart draws it. */
export type Series = { readonly swatch: Drawing; readonly name: string };

/** A numbered table or figure shows its caption. Otherwise the caption is only for screen readers. */
export type Captioned = { readonly caption: string; readonly label?: string; readonly number?: number };

export type Table = Captioned & {
  readonly kind: 'table';
  readonly head: readonly string[];
  /** The first cell of each row is its header. */
  readonly rows: readonly (readonly Text[])[];
  /** The number of columns at the left that hold words. The others hold numbers. */
  readonly textColumns: number;
  readonly note?: string;
  /** True if the last row sums up the others. */
  readonly hasTotal?: boolean;
};

/** A confusion matrix, whose rows are the true labels and whose columns are the predicted ones. */
export type Matrix = {
  readonly kind: 'matrix';
  readonly title: string;
  readonly caption: string;
  readonly truth: string;
  readonly predicted: string;
  readonly labels: readonly string[];
  /** `share` is the cell's fraction of its row, and `percent` is that fraction as text, or null if the row is empty. */
  readonly cells: readonly (readonly { count: string; share: number; percent: string | null }[])[];
};

export type ChartText = {
  /** An ID that is unique within the page. */
  readonly id: string;
  readonly title: string;
  /** The text for screen readers, such as the first, last, lowest and highest values. */
  readonly description: string;
};

export type Chart = ChartText & { readonly kind: 'chart'; readonly drawing: Drawing };

/** A section at the top level is a card. One with an `id` is also a landmark for screen readers. */
export type Section = {
  readonly kind: 'section';
  readonly id?: string;
  readonly heading: string;
  readonly help?: string | null;
  readonly blocks: Blocks;
};

export type Title = {
  readonly kind: 'title';
  /** The line above the title. */
  readonly kicker?: string;
  readonly text: string;
  readonly tags?: readonly { readonly tone: 'simulated' | 'caution'; readonly text: string }[];
  /** The line below the title. */
  readonly facts?: string;
};

/** The main result as one large figure beside a sentence. */
export type Headline = {
  readonly kind: 'headline';
  readonly tone: 'good' | 'neutral' | 'caution';
  readonly figure: string;
  readonly figureLabel: string;
  readonly sentence: string;
  readonly details: readonly string[];
};

export type KeyFigure = { readonly name: string; readonly value: string; readonly note: string };

/** A term whose value is null is left out. */
export type Definition = readonly [term: string, value: Text | null];

/** `row` puts cards side by side, `beside` puts tables side by side, `columns` makes narrow columns, and `stack` makes one column. */
type Layout = 'row' | 'beside' | 'columns' | 'stack';

export type Block =
  | Title
  | Section
  | Table
  | Matrix
  | Chart
  | Headline
  | BlockOf<'field'>
  /** A `lead` states a result in large type, and a `remark` is in small type. */
  | { readonly kind: 'paragraph' | 'lead' | 'remark' | 'reference'; readonly text: Text }
  /** Says that the results are not those of a real study. `isHatched` adds the app's mark of a simulation. */
  | { readonly kind: 'notice'; readonly text: string; readonly detail?: string; readonly isHatched?: boolean }
  /** `svg` becomes markup as it is, so it must come from `svgOf`. */
  | (Captioned & { readonly kind: 'figure'; readonly svg: string })
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'warnings'; readonly label: string; readonly items: readonly Text[] }
  | { readonly kind: 'definitions'; readonly rows: readonly Definition[] }
  | { readonly kind: 'keyFigures'; readonly label: string; readonly figures: readonly KeyFigure[] }
  | { readonly kind: 'legend'; readonly series: readonly Series[] }
  /** A code in large type, which the reader copies by hand. */
  | { readonly kind: 'code'; readonly label: string; readonly text: string }
  /** A block that the reader can expand, and that is always expanded in print. */
  | { readonly kind: 'folded'; readonly summary: string; readonly block: Block }
  | { readonly kind: 'group'; readonly layout: Layout; readonly blocks: Blocks };

/** Null stands for a block that does not apply, and is left out. */
export type Blocks = readonly (Block | null)[];

export const paragraphs = (texts: readonly string[]): Block[] => texts.map((text) => ({ kind: 'paragraph', text }));

export const strong = (text: string): Span => ({ kind: 'strong', text });

export const section = (content: Omit<Section, 'kind'>): Section => ({ kind: 'section', ...content });

export const table = (caption: string, head: Table['head'], rows: Table['rows'], textColumns = 1): Table => ({
  kind: 'table',
  caption,
  head,
  rows,
  textColumns,
});

export const folded = (summary: string, block: Block): Block => ({ kind: 'folded', summary, block });

/** Arranges the blocks that apply. A single block needs no arrangement, and is returned as it is. */
export function group(layout: Layout, blocks: Blocks): Block | null {
  const shown = blocks.filter((block) => block !== null);
  return shown.length > 1 ? { kind: 'group', layout, blocks: shown } : (shown[0] ?? null);
}

/** Returns the paragraphs of a field as they are exported. An empty field has none. */
export const linesOf = ({ typed, generated }: BlockOf<'field'>): string[] =>
  (typed ?? generated).split(/\r\n?|\n/u).filter((said) => said.trim() !== '');
