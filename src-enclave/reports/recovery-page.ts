// Renders the recovery sheet in the app's language. The user prints it, stores it with the hospital's keys and deletes the file.

import { formatIn } from '../common/i18n/number-format.ts';
import type { ResultLanguage } from '../common/i18n/result-numbers.ts';
import { html } from './render/html-escape.ts';
import { renderPage } from './render/page.ts';
import { messagesOf } from '../common/i18n/sentence.ts';

const texts = messagesOf('recovery');

const css = `
.sheet { max-width: 720px; gap: 16px; }
.sheet .code { font: 600 1.5rem/1.6 var(--font-mono); letter-spacing: 0.06em; overflow-wrap: anywhere; }
`;

export function recoveryPage(code: string, language: ResultLanguage, atMs: number): string {
  const words = texts[language];
  return renderPage({
    title: `${words.title} – Cloister`,
    language,
    css,
    mainClass: 'sheet',
    header: html``,
    main: html`<div class="title">
        <h1>${words.title}</h1>
        <p class="facts">${words.made} ${formatIn(language).longDateOf(atMs)}</p>
      </div>
      <p>${words.for}</p>
      <section class="card" aria-label="${words.code}"><p class="code">${code}</p></section>
      <p>${words.use}</p>
      <p><b>${words.keep}</b></p>
      <p>${words.ends} ${words.none}</p>`,
    footer: html``,
  });
}
