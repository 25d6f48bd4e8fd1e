// Provides the parts that all charts share: the SVG element with its accessible name and description, the axes, and label placement without
// overlaps. Sizes are in SVG units, which the page shows at about one pixel each.

import { html, type Html } from '../render/html-escape.ts';
import { round1 } from './series-style.ts';

export type ChartText = {
  /** An ID that is unique within the page. */
  readonly id: string;
  readonly title: string;
  /** The text for screen readers, such as the first, last, lowest and highest values. */
  readonly description: string;
};

export const chartWidth = 520;

export function drawing(text: ChartText, height: number, content: Html): Html {
  const size = html`width="${chartWidth}" height="${round1(height)}" viewBox="0 0 ${chartWidth} ${round1(height)}"`;
  return html`<svg class="chart" ${size} role="img" aria-labelledby="${text.id}-title ${text.id}-description">
    <title id="${text.id}-title">${text.title}</title>
    <desc id="${text.id}-description">${text.description}</desc>
    ${content}
  </svg>`;
}

export type Tick = { readonly at: number; readonly label: string };

/** Draws horizontal grid lines, with their labels to the left of `left`. */
export function leftAxis(ticks: readonly Tick[], left: number, right: number): Html {
  return html`${ticks.map(
    (tick) =>
      html`<path class="grid" d="M${left} ${round1(tick.at)}H${right}" /><text
          x="${left - 8}"
          y="${round1(tick.at + 4)}"
          text-anchor="end"
          >${tick.label}</text
        >`,
  )}`;
}

export function bottomAxis(ticks: readonly Tick[], left: number, right: number, y: number, label: string): Html {
  const marks = ticks.map(
    (tick) => html`<text x="${round1(tick.at)}" y="${y + 18}" text-anchor="middle">${tick.label}</text>`,
  );
  return html`<path class="axis" d="M${left} ${y}H${right}" />${marks}<text x="${right}" y="${y + 33}" text-anchor="end"
      >${label}</text
    >`;
}

/** Draws vertical grid lines for horizontal bars, with their labels below. */
export function valueAxis(ticks: readonly Tick[], top: number, bottom: number): Html {
  return html`${ticks.map(
    (tick) =>
      html`<path class="grid" d="M${round1(tick.at)} ${top}V${bottom}" /><text
          x="${round1(tick.at)}"
          y="${bottom + 16}"
          text-anchor="middle"
          >${tick.label}</text
        >`,
  )}`;
}

/**
 * Moves positions apart so that neighbours are at least `gap` apart and, if they fit, all lie within [top, bottom]. The result is in the
 * same order as the input.
 */
export function spread(wanted: readonly number[], gap: number, top: number, bottom: number): readonly number[] {
  const order = wanted.map((at, index) => ({ at, index })).toSorted((a, b) => a.at - b.at || a.index - b.index);
  let floor = top;
  for (const label of order) {
    label.at = Math.max(label.at, floor);
    floor = label.at + gap;
  }
  let ceiling = bottom;
  for (const label of order.toReversed()) {
    label.at = Math.min(label.at, ceiling);
    ceiling = label.at - gap;
  }
  return order.toSorted((a, b) => a.index - b.index).map((label) => label.at);
}
