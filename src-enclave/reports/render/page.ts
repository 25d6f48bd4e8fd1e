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

/** Returns one self-contained HTML file with the given style sheet and no other. */
export function renderDocument(page: { title: string; language: string; css: string; body: Html }): string {
  const { markup } = html`<!doctype html>
    <html lang="${page.language}">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content="${policyFor(page.css)}" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>${page.title}</title>
        ${new Html(`<style>${page.css}</style>`)}
      </head>
      <body>
        ${page.body}
      </body>
    </html> `;
  return markup;
}

/** Returns one self-contained HTML file in Cloister's own design. */
export function renderPage(page: Page): string {
  return renderDocument({
    title: page.title,
    language: page.language ?? 'en',
    css: [tokensCss, fontFace(), layoutCss, contentCss, page.css ?? ''].join('\n'),
    body: html`${page.header}
      <main class="${page.mainClass ?? ''}">${page.main}</main>
      ${page.footer}`,
  });
}
