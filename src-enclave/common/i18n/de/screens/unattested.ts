// The German translation of ../../en/screens/unattested.ts.

import type { unattested as english } from '../../en/screens/unattested.ts';
import type { Translation } from '../../message.ts';

export const unattested: Translation<typeof english> = {
  unattested: {
    tag: 'Nicht attestiert',
    title: 'Der Server ist nicht attestiert.',
    text: 'Sie können nicht prüfen, welche Software er ausführt, und sein Betreiber kann dort alles lesen und ändern.',
    sees: 'Der Betreiber sieht die Summen aller Krankenhäuser, das Modell sowie wann sich jedes Krankenhaus verbindet und wie lange es rechnet. Dieser Computer sendet Daten nur mit sicherer Aggregation.',
    can: 'Der Betreiber kann die Studie anhalten, ihr Modell und ihre Ergebnisse verfälschen und Kopien davon behalten, auch nach einem Widerruf.',
    probes:
      'Ein unehrlicher Betreiber kann mit einem manipulierten Modell zusätzliche Summen anfordern, die einzelne Texte verraten.',
    probesWithDp: 'Differential Privacy begrenzt das beim Training, aber nicht bei Testergebnissen.',
    independent: 'Nehmen Sie nur teil, wenn der Betreiber von der Studienleitung unabhängig ist.',
    policy: 'keine, weil der Server nicht attestiert ist',
    view: 'Server ansehen',
  },
  forbidden: {
    title: 'Sie können an dieser Studie nicht teilnehmen.',
    text: 'Ihre IT erlaubt auf diesem Computer nur Studien mit attestiertem Server. Bitten Sie die Studienleitung um einen attestierten Server, oder wenden Sie sich an Ihre IT.',
  },
};
