// The German texts of the review view, and of questions that share their letters.

import type { review as english } from '../en/review.ts';
import type { Texts } from '../texts.ts';

export const review: Texts<typeof english> = {
  sample: {
    checked: 'In einer Stichprobe neuer Briefe lag das Modell bei {{right}} von {{checked}} richtig.',
    open_one:
      'Prüfen Sie den als „Stichprobe“ markierten Brief, um zu sehen, ob das Modell noch richtig liegt. Die Vorhersage bleibt bis zu Ihrer Entscheidung verborgen.',
    open_other:
      'Prüfen Sie die {{count}} als „Stichprobe“ markierten Briefe, um zu sehen, ob das Modell noch richtig liegt. Die Vorhersage bleibt bis zu Ihrer Entscheidung verborgen.',
  },
  history: {
    title: 'Frühere Werte',
    value: 'Bis {{time}}: {{value}} ({{by}}).',
    text: 'Bis {{time}} hatte die Zeile einen anderen Text.',
    replacedBy: 'Die Änderung stammt aus {{file}}.',
  },
  edit: {
    prefilled: 'Die Vorhersage ist vorausgefüllt. Prüfen Sie sie, denn nach dem Speichern gilt sie als Ihr Wert.',
    unanswered: 'Markieren Sie, was zutrifft, oder wählen Sie „Keines trifft zu“.',
    response: 'Antwort',
    empty: 'Geben Sie eine Antwort ein.',
    words: 'Zu markierende Wörter',
    mark: 'Nächste Stelle markieren',
    unmark: '„{{words}}“ nicht markieren',
    notFound: 'Geben Sie Wörter ein, die im Text unmarkiert vorkommen.',
  },
};
