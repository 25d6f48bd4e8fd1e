// Renders blocks as HTML. The class names belong to the style sheets in the folder `theme`.

import { assertNever } from '../../common/base/expect.ts';
import type { BlockOf } from '../../common/schemas/results/paper.ts';
import { linesOf } from './blocks.ts';
import type { Block, Blocks, Captioned, Chart, Headline, Matrix, Section, Table, Text, Title } from './blocks.ts';
import { svgElementOf, type Drawing } from './drawing.ts';
import { html, Html } from './html-escape.ts';
import { cautionMark, hatchMark } from './html-symbols.ts';

const attribute = (name: string, value: string | undefined): Html | null =>
  value === undefined ? null : html` ${name}="${value}"`;

/** Returns nothing for a text that is absent or empty. */
const optional = (className: string, text: string | null | undefined): Html | null =>
  text ? html`<p class="${className}">${text}</p>` : null;

/** Wraps wide content in a scrolling box that can receive keyboard focus. */
const scrollable = (name: string, content: Html): Html =>
  html`<div class="scroll" role="group" tabindex="0" aria-label="${name}">${content}</div>`;

const sizeOf = ({ width, height }: Drawing): Html =>
  html`width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;

/** A tenth of a pixel is precise enough on a page, and keeps a chart with thousands of points small. */
const marksOf = ({ marks }: Drawing): Html => new Html(marks.map((mark) => svgElementOf(mark, 1)).join(''));

const swatchOf = (swatch: Drawing): Html =>
  html`<svg class="swatch" ${sizeOf(swatch)} aria-hidden="true">${marksOf(swatch)}</svg>`;

function textOf(text: Text): Html {
  if (typeof text === 'string') return html`${text}`;
  if (!('kind' in text)) return html`${text.map(textOf)}`;
  switch (text.kind) {
    case 'strong':
      return html`<b>${text.text}</b>`;
    case 'english':
      return html`<span lang="en">${text.text}</span>`;
    case 'code':
      return html`<code${attribute('title', text.full)}>${text.text}</code>`;
    case 'series':
      return html`<span class="named">${swatchOf(text.swatch)}<bdi>${text.name}</bdi></span>`;
    default:
      return assertNever(text);
  }
}

const numberedCaption = ({ label, number, caption }: Captioned): Html | null =>
  label === undefined || number === undefined ? null : html`<b>${label} ${number}.</b> ${caption}`;

function tableOf(table: Table): Html {
  const { caption, head, rows, textColumns, note, hasTotal } = table;
  const alignment = (column: number): Html | null => (column < textColumns ? null : attribute('class', 'number'));
  const cellOf = (cell: Text, column: number): Html =>
    column === 0 ? html`<th scope="row">${textOf(cell)}</th>` : html`<td${alignment(column)}>${textOf(cell)}</td>`;
  const body = rows.map(
    (cells) =>
      html`<tr>
        ${cells.map(cellOf)}
      </tr>`,
  );
  const shown = numberedCaption(table);
  const element = html`<table class="${hasTotal ? 'data with-total' : 'data'}">
    <caption${shown ? null : attribute('class', 'unseen')}>${shown ?? caption}</caption>
    <thead>
      <tr>${head.map((cell, column) => html`<th scope="col" ${alignment(column)}>${cell}</th>`)}</tr>
    </thead>
    <tbody>${body}</tbody>
  </table>`;
  return html`${shown ? element : scrollable(caption, element)}${optional('note', note)}`;
}

const shades = 7;
/** With more labels a matrix's columns are numbered, because their names would not fit. */
const maxNamedColumns = 5;

/** A matrix is a table and not an image, so that every count can be copied and read aloud. Its diagonal has a border as well as a shade. */
function matrixOf({ title, caption, truth, predicted, labels, cells }: Matrix): Html {
  const isNumbered = labels.length > maxNamedColumns;
  const heads = labels.map((label, index) =>
    isNumbered
      ? html`<th scope="col" title="${label}">${index + 1}<span class="unseen"> ${label}</span></th>`
      : html`<th scope="col">${label}</th>`,
  );
  const rows = labels.map((label, row) => {
    const shaded = (cells[row] ?? []).map(({ count, share, percent }, column) => {
      const className = `heat heat-${Math.ceil(share * (shades - 1))}${row === column ? ' diagonal' : ''}`;
      const below = isNumbered || percent === null ? null : html`<span class="share">${percent}</span>`;
      return html`<td class="${className}">${count}${below}</td>`;
    });
    const number = isNumbered ? html`<span class="row-number">${row + 1}</span> ` : null;
    return html`<tr>
      <th scope="row">${number}${label}</th>
      ${shaded}
    </tr>`;
  });
  return scrollable(
    title,
    html`<table class="confusion">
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
    </table>`,
  );
}

function figureOf(figure: Extract<Block, { kind: 'figure' }>): Html {
  const [image, caption] = [new Html(figure.svg), numberedCaption(figure)];
  if (caption === null) return scrollable(figure.caption, image);
  return html`<figure>
    ${image}
    <figcaption>${caption}</figcaption>
  </figure>`;
}

function chartOf({ id, title, description, drawing }: Chart): Html {
  return html`<svg class="chart" ${sizeOf(drawing)} role="img" aria-labelledby="${id}-title ${id}-description">
    <title id="${id}-title">${title}</title>
    <desc id="${id}-description">${description}</desc>
    ${marksOf(drawing)}
  </svg>`;
}

function fieldOf(field: BlockOf<'field'>): Html {
  const lines = linesOf(field);
  if (field.field === 'title') return html`<h1>${lines.join(' ') || field.placeholder}</h1>`;
  if (lines.length === 0) return html`<p><mark>${field.placeholder}</mark></p>`;
  return html`${lines.map((line) => html`<p>${line}</p>`)}`;
}

function titleOf({ kicker, text, tags = [], facts }: Title): Html {
  const marks = tags.map(
    (tag) => html`<span class="tag tag-${tag.tone}">${tag.tone === 'simulated' ? hatchMark : null}${tag.text}</span>`,
  );
  return html`<div class="title">
    ${optional('crumbs', kicker)}
    <h1><bdi>${text}</bdi> ${marks}</h1>
    ${optional('facts', facts)}
  </div>`;
}

function headlineOf({ tone, figure, figureLabel, sentence, details }: Headline): Html {
  return html`<section class="card headline headline-${tone}" aria-labelledby="headline">
    <div class="figure">
      <p class="figure-value">${figure}</p>
      <p class="figure-label">${figureLabel}</p>
    </div>
    <div class="finding">
      <h2 id="headline">${sentence}</h2>
      ${details.map((line) => html`<p>${line}</p>`)}
    </div>
  </section>`;
}

function sectionOf({ id, heading, help, blocks }: Section, isNested: boolean): Html {
  const content = blocksHtml(blocks, true);
  if (isNested)
    return html`<div>
      <h3>${heading}</h3>
      ${optional('help', help)}${content}
    </div>`;
  return html`<section class="card" ${attribute('aria-labelledby', id)}>
    <header><h2${attribute('id', id)}>${heading}</h2>${optional('help', help)}</header>
    ${content}
  </section>`;
}

function blockOf(block: Block, isNested: boolean): Html {
  switch (block.kind) {
    case 'title':
      return titleOf(block);
    case 'section':
      return sectionOf(block, isNested);
    case 'table':
      return tableOf(block);
    case 'matrix':
      return matrixOf(block);
    case 'figure':
      return figureOf(block);
    case 'chart':
      return chartOf(block);
    case 'headline':
      return headlineOf(block);
    case 'field':
      return fieldOf(block);
    case 'paragraph':
      return html`<p>${textOf(block.text)}</p>`;
    case 'lead':
    case 'remark':
    case 'reference':
      return html`<p class="${block.kind}">${textOf(block.text)}</p>`;
    case 'notice':
      return html`<div class="notice">
        ${block.isHatched ? html`<span class="hatch">${hatchMark}</span>` : null}
        <p><b>${block.text}</b> ${block.detail ?? null}</p>
      </div>`;
    case 'list':
      return html`<ul class="points">
        ${block.items.map((item) => html`<li>${item}</li>`)}
      </ul>`;
    case 'warnings': {
      const items = block.items.map((item) => html`<li>${cautionMark}<span>${textOf(item)}</span></li>`);
      return html`<ul class="warnings" aria-label="${block.label}">
        ${items}
      </ul>`;
    }
    case 'definitions': {
      const rows = block.rows.map(([term, value]) =>
        value === null
          ? null
          : html`<div>
              <dt>${term}</dt>
              <dd>${textOf(value)}</dd>
            </div>`,
      );
      return html`<dl class="terms">${rows}</dl>`;
    }
    case 'keyFigures': {
      const figures = block.figures.map(
        ({ name, value, note }) =>
          html`<div>
            <dt>${name}</dt>
            <dd class="value">${value}</dd>
            <dd class="note">${note}</dd>
          </div>`,
      );
      return html`<dl class="card figures" aria-label="${block.label}">${figures}</dl>`;
    }
    case 'legend': {
      const items = block.series.map(({ swatch, name }) => html`<li>${swatchOf(swatch)}<span>${name}</span></li>`);
      return html`<ul class="legend">
        ${items}
      </ul>`;
    }
    case 'code':
      return html`<section class="card" aria-label="${block.label}"><p class="code">${block.text}</p></section>`;
    case 'folded':
      return html`<details>
        <summary>${block.summary}</summary>
        ${blockOf(block.block, isNested)}
      </details>`;
    case 'group':
      return html`<div class="${block.layout}">${blocksHtml(block.blocks, isNested)}</div>`;
    default:
      return assertNever(block);
  }
}

/** @param isNested True inside a section, where a further section has a heading of the next level. */
export function blocksHtml(blocks: Blocks, isNested = false): Html {
  return html`${blocks.map((block) => block && blockOf(block, isNested))}`;
}
