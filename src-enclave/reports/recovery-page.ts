// Renders the recovery sheet in the app's language. The user prints it, stores it with the hospital's keys and deletes the file.

import { formatIn } from '../common/i18n/number-format.ts';
import type { ResultLanguage } from '../common/i18n/result-numbers.ts';
import { strong } from './render/blocks.ts';
import { renderPage } from './render/page.ts';
import { messagesOf } from '../common/i18n/sentence.ts';

const texts = messagesOf('recovery');

export function recoveryPage(code: string, language: ResultLanguage, atMs: number): string {
  const words = texts[language];
  return renderPage({
    title: `${words.title} – Cloister`,
    language,
    theme: 'sheet',
    blocks: [
      { kind: 'title', text: words.title, facts: `${words.made} ${formatIn(language).longDateOf(atMs)}` },
      { kind: 'paragraph', text: words.for },
      { kind: 'code', label: words.code, text: code },
      { kind: 'paragraph', text: words.use },
      { kind: 'paragraph', text: strong(words.keep) },
      { kind: 'paragraph', text: `${words.ends} ${words.none}` },
    ],
  });
}
