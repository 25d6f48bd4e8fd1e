// Renders the confusion matrix as a table whose cells are shaded by their share of the true label's row. Unlike an image, a table lets
// every count be copied and read aloud. The diagonal has a border as well as a shade.

import { sumOf } from '../../common/base/sums.ts';
import { html, type Html } from '../render/html-escape.ts';
import type { Confusion } from '../../common/schemas/results/run-events.ts';
import type { RunView } from '../run/run-view.ts';

const shades = 7;
/** With more labels the columns are numbered, because their names would not fit. */
const maxNamedColumns = 5;

function shadeOf(share: number): number {
  return share <= 0 ? 0 : Math.max(1, Math.ceil(share * (shades - 1)));
}

/** Rows are true labels, columns predicted ones. */
export function confusionTable(confusion: Confusion, { say, numbers }: Pick<RunView, 'say' | 'numbers'>): Html {
  const { caption, truth, predicted } = say.confusion;
  const { labels, counts } = confusion;
  const isNumbered = labels.length > maxNamedColumns;
  const heads = labels.map((label, index) =>
    isNumbered
      ? html`<th scope="col" title="${label}">${index + 1}<span class="unseen"> ${label}</span></th>`
      : html`<th scope="col">${label}</th>`,
  );
  const rows = labels.map((label, row) => {
    const cells = counts[row] ?? [];
    const total = sumOf(cells);
    const shaded = labels.map((_, column) => {
      const count = cells[column] ?? 0;
      const share = total > 0 ? count / total : 0;
      const percent = isNumbered || total === 0 ? null : html`<span class="share">${numbers.percent(share, 0)}</span>`;
      const diagonal = row === column ? ' diagonal' : '';
      return html`<td class="heat heat-${shadeOf(share)}${diagonal}">${numbers.count(count)}${percent}</td>`;
    });
    const number = isNumbered ? html`<span class="row-number">${row + 1}</span> ` : null;
    return html`<tr>
      <th scope="row">${number}${label}</th>
      ${shaded}
    </tr>`;
  });
  return html`<table class="confusion">
    <caption class="unseen">
      ${caption}
    </caption>
    <thead>
      <tr>
        <th scope="col">${truth} <span class="quiet">↓</span> ${predicted} <span class="quiet">→</span></th>
        ${heads}
      </tr>
    </thead>
    <tbody>
      ${rows}
    </tbody>
  </table>`;
}
