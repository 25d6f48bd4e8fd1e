// Renders a page of blocks as one HTML file. It has no scripts, makes no requests, and has one style element that the Content Security
// Policy allows by its hash. All content is already escaped by `html`, so the policy is a second line of defence.

import { createHash } from 'node:crypto';
import type { Blocks } from './blocks.ts';
import { blocksHtml } from './html-blocks.ts';
import { html, Html } from './html-escape.ts';
import { arch, textures } from './html-symbols.ts';
import { styleSheetOf, type Theme } from './theme/themes.ts';

/** The bar above a page. `mark` is shown at its right end. */
type Masthead = { readonly subtitle: string; readonly mark: string | null };

/** The bar below a page, which says what is inside and outside this computer, like the app's boundary bar. */
type Boundary = Readonly<Record<'inside' | 'insideText' | 'gate' | 'outside' | 'outsideText', string>>;

export type Page = {
  readonly title: string;
  readonly language: string;
  readonly theme: Theme;
  readonly masthead?: Masthead;
  readonly blocks: Blocks;
  readonly boundary?: Boundary;
};

function mastheadOf({ subtitle, mark }: Masthead): Html {
  return html`<header class="page-head">
    <p class="brand">${arch}<b>Cloister</b><span>${subtitle}</span></p>
    ${mark === null ? null : html`<span class="quiet">${mark}</span>`}
  </header>`;
}

function boundaryOf({ inside, insideText, gate, outside, outsideText }: Boundary): Html {
  return html`<footer class="boundary">
    <p>
      ${arch}<span><b>${inside}</b> ${insideText}</span>
    </p>
    <p class="gate"><b>${gate}</b></p>
    <p>
      <span><b>${outside}</b> ${outsideText}</span>
    </p>
  </footer>`;
}

function policyFor(css: string): string {
  const hash = createHash('sha256').update(css).digest('base64');
  return `default-src 'none'; style-src 'sha256-${hash}'; font-src data:; base-uri 'none'; form-action 'none'`;
}

/** Returns one self-contained HTML file. */
export function renderPage({ title, language, theme, masthead, blocks, boundary }: Page): string {
  const css = styleSheetOf(theme);
  const { markup } = html`<!doctype html>
    <html lang="${language}">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content="${policyFor(css)}" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>${title}</title>
        ${new Html(`<style>${css}</style>`)}
      </head>
      <body>
        ${masthead ? mastheadOf(masthead) : null}
        <main>${theme === 'report' ? textures : null}${blocksHtml(blocks)}</main>
        ${boundary ? boundaryOf(boundary) : null}
      </body>
    </html> `;
  return markup;
}
