// The page of a recovery sheet, in the language of the app. To be printed, kept where keys are kept, and deleted.

import { formatIn } from '../protocol/words/number-format.ts';
import type { ResultLanguage } from '../protocol/words/result-numbers.ts';
import { html } from './html-escape.ts';
import { renderPage } from './page.ts';

const texts = {
  en: {
    title: 'Recovery sheet',
    for: 'Opens the stored data of Cloister on this hospital’s computer when its passphrase is forgotten.',
    made: 'Made on',
    code: 'Code',
    use: 'Type it where Cloister asks for the passphrase. Dashes and small letters do not matter.',
    keep: 'Print this page, put it where the hospital keeps its keys, and delete the file. Whoever has the code and the computer can read the data.',
    ends: 'A newer sheet ends this one. A new passphrase does not.',
    none: 'Without passphrase, keystore and this sheet nobody can read the data again, the makers of Cloister included.',
  },
  de: {
    title: 'Wiederherstellungsblatt',
    for: 'Öffnet die gespeicherten Daten von Cloister auf dem Computer dieses Krankenhauses, wenn die Passphrase vergessen ist.',
    made: 'Erstellt am',
    code: 'Code',
    use: 'Geben Sie ihn ein, wo Cloister nach der Passphrase fragt. Striche und kleine Buchstaben sind gleichgültig.',
    keep: 'Drucken Sie diese Seite, legen Sie sie dorthin, wo das Krankenhaus seine Schlüssel verwahrt, und löschen Sie die Datei. Wer den Code und den Computer hat, kann die Daten lesen.',
    ends: 'Ein neueres Blatt macht dieses ungültig. Eine neue Passphrase tut das nicht.',
    none: 'Ohne Passphrase, Schlüsselbund und dieses Blatt kann niemand die Daten wieder lesen, auch die Hersteller von Cloister nicht.',
  },
} as const;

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
