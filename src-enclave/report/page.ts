// Renders the HTML document around a report. It has no scripts, makes no requests, and has one style element that the Content Security
// Policy allows by its hash. All content is already escaped by `html`, so the policy is a second line of defence.

import { createHash } from 'node:crypto';
import { html, Html } from './html-escape.ts';
import { fontFace } from './theme/font.ts';
import { contentCss } from './theme/content-css.ts';
import { layoutCss } from './theme/layout-css.ts';
import { tokensCss } from './theme/tokens-css.ts';

export type Page = {
  readonly title: string;
  readonly language?: string;
  readonly header: Html;
  readonly main: Html;
  readonly mainClass?: string;
  readonly footer: Html;
  /** CSS in addition to the styles that all pages share. */
  readonly css?: string;
};

function policyFor(css: string): string {
  const hash = createHash('sha256').update(css).digest('base64');
  return `default-src 'none'; style-src 'sha256-${hash}'; font-src data:; base-uri 'none'; form-action 'none'`;
}

/** Returns one self-contained HTML file. */
export function renderPage(page: Page): string {
  const css = [tokensCss, fontFace(), layoutCss, contentCss, page.css ?? ''].join('\n');
  const { markup } = html`<!doctype html>
    <html lang="${page.language ?? 'en'}">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content="${policyFor(css)}" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>${page.title}</title>
        ${new Html(`<style>${css}</style>`)}
      </head>
      <body>
        ${page.header}
        <main class="${page.mainClass ?? ''}">${page.main}</main>
        ${page.footer}
      </body>
    </html> `;
  return markup;
}
