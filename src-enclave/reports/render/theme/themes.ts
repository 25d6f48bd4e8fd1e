// Provides the style sheet of each kind of page. All but the journal report share Cloister's design, in light and dark.

import { readFileSync } from 'node:fs';
import { assetPath } from '../../../common/base/assets.ts';
import { contentCss } from './content-css.ts';
import { layoutCss } from './layout-css.ts';
import { tokensCss } from './tokens-css.ts';

/** A `report` is wide and may have charts, a `summary` fits on one A4 sheet, and a `sheet` has a few paragraphs. */
export type Theme = 'report' | 'summary' | 'sheet' | 'journal';

/** Embeds the Inter typeface (SIL Open Font License 1.1, see NOTICE), so that a page looks the same on every computer. */
function fontFace(): string {
  const data = readFileSync(assetPath('brand', 'inter-latin-wght-normal.woff2')).toString('base64');
  return `@font-face{font-family:"Inter Variable";font-weight:100 900;src:url(data:font/woff2;base64,${data}) format("woff2")}`;
}

const summaryCss = `
main { max-width: 860px; gap: 12px; }
.card > header { margin-bottom: 4px; }
.card p + p, .card ul + p { margin-top: 4px; }
.card table.data :is(th, td) { padding-block: 2px; }
.row { grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 12px; align-items: stretch; }
.card > .terms { columns: 1; }
.terms > div { grid-template-columns: minmax(0, 1fr) minmax(0, 3fr); padding: 3px 0; }
@media screen and (max-width: 640px) { .row { grid-template-columns: minmax(0, 1fr); } }
@media print { html { font-size: 11.5px; } main { max-width: none; gap: 8px; padding: 8px 0 0; } section.card { padding: 8px 12px; } }
`;

const sheetCss = 'main { max-width: 720px; gap: 16px; }';

/** A manuscript is black on white in both colour schemes, as a journal prints it. */
const journalCss = `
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
th, td { padding: 2px 6px; text-align: left; vertical-align: top; }
.number { text-align: right; }
tbody th { font-weight: normal; }
tr { break-inside: avoid; }
.notice p { padding: 0.4em 0.6em; border: 1px solid #000; }
.reference { padding-left: 2em; text-indent: -2em; }
`;

export function styleSheetOf(theme: Theme): string {
  if (theme === 'journal') return journalCss;
  const own = { report: '', summary: summaryCss, sheet: sheetCss }[theme];
  return [tokensCss, fontFace(), layoutCss, contentCss, own].join('\n');
}
