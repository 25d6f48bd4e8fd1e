// Renders a manuscript as one HTML file for reading and printing. It has no scripts, and its figures are inline SVG.

import { html, Html } from '../render/html-escape.ts';
import { renderDocument } from '../render/page.ts';
import { linesOf, nameOf, type Block, type Manuscript, type Table } from './exhibits.ts';

const css = `
@page { size: A4; margin: 25mm; }
html { color-scheme: light; color: #000; background: #fff; font: 11pt/1.5 "Times New Roman", Times, serif; }
main { max-width: 160mm; margin: 2em auto; overflow-wrap: break-word; }
h1, h2, h3, table, figcaption, .note { font-family: Arial, Helvetica, sans-serif; }
h1, h2, h3 { line-height: 1.25; break-after: avoid; }
h1 { font-size: 18pt; } h2 { font-size: 13pt; margin-top: 1.6em; } h3 { font-size: 11pt; }
figure { margin: 1.5em 0; break-inside: avoid; }
svg { max-width: 100%; height: auto; }
table, figcaption, .note { font-size: 9pt; }
table { width: 100%; margin-top: 1.8em; border-collapse: collapse; border-bottom: 1px solid #000; }
caption { padding-bottom: 0.5em; text-align: left; }
thead th { border-top: 1px solid #000; border-bottom: 1px solid #000; vertical-align: bottom; }
th, td { padding: 2px 6px; text-align: right; vertical-align: top; }
th:first-child, .words th, .words td { text-align: left; }
tbody th { font-weight: normal; }
tr { break-inside: avoid; }
.notice { padding: 0.4em 0.6em; border: 1px solid #000; font-weight: bold; }
.reference { padding-left: 2em; text-indent: -2em; }
`;

function tableOf(table: Table): Html {
  const { caption, head, rows, note, hasWords } = table;
  const rowOf = ([name = '', ...cells]: readonly string[]): Html =>
    html`<tr>
      <th scope="row">${name}</th>
      ${cells.map((cell) => html`<td>${cell}</td>`)}
    </tr>`;
  return html`<table class="${hasWords ? 'words' : 'numbers'}">
      <caption>
        <b>${nameOf(table)}.</b>
        ${caption}
      </caption>
      <thead>
        <tr>
          ${head.map((cell) => html`<th scope="col">${cell}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(rowOf)}
      </tbody>
    </table>
    ${note === '' ? null : html`<p class="note">${note}</p>`}`;
}

function htmlOf(block: Block): Html {
  if (block.kind === 'table') return tableOf(block);
  // `svgOf` has escaped every text in the figure.
  if (block.kind === 'figure')
    return html`<figure>
      ${new Html(block.svg)}
      <figcaption><b>${nameOf(block)}.</b> ${block.caption}</figcaption>
    </figure>`;
  if (block.kind !== 'field') return html`<p class="${block.kind}">${block.text}</p>`;
  const lines = linesOf(block);
  if (block.field === 'title') return html`<h1>${lines.join(' ') || block.placeholder}</h1>`;
  if (lines.length === 0) return html`<p><mark>${block.placeholder}</mark></p>`;
  return html`${lines.map((said) => html`<p>${said}</p>`)}`;
}

export function renderHtml({ language, title, isSimulated, front, sections }: Manuscript): string {
  const body = sections.map(
    ({ heading, parts }) =>
      html`<section>
        <h2>${heading}</h2>
        ${parts.map((part) => [part.heading === null ? null : html`<h3>${part.heading}</h3>`, part.blocks.map(htmlOf)])}
      </section>`,
  );
  return renderDocument({
    title: `${isSimulated ? 'SIMULATED – ' : ''}${title}`,
    language,
    css,
    body: html`<main>${front.map(htmlOf)}${body}</main>`,
  });
}
