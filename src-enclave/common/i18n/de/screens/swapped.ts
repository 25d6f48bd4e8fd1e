// The German translation of ../../en/screens/swapped.ts.

import type { swapped as english } from '../../en/screens/swapped.ts';
import type { Translation } from '../../message.ts';

export const swapped: Translation<typeof english> = {
  correct: {
    title: 'Falsche Labels zuerst korrigieren',
    text: 'Wählen Sie unter „Bedingungen“ korrigierte Daten oder eine andere Zuordnung der Labels, und informieren Sie die Studienleitung.',
    button: 'Bedingungen öffnen',
  },
  confirm: {
    title: 'Richtige Labels bestätigen',
    text: 'Die Studie wird fortgesetzt und hält wegen der Labels nicht noch einmal an. Ihre Bestätigung wird protokolliert.',
    button: 'Labels bestätigen',
  },
};
