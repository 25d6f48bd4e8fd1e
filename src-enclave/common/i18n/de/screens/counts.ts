// The German translation of ../../en/screens/counts.ts.

import type { counts as english } from '../../en/screens/counts.ts';
import type { Translation } from '../../message.ts';

export const counts: Translation<typeof english> = {
  begin: 'Training starten',
  yours: 'Die Fallzahlen liegen vor. Die Krankenhäuser warten auf Ihre Entscheidung.',
  testing: 'Das Modell wird mit den Daten dieses Krankenhauses getestet.',
  validated: 'Das Modell wurde mit den Daten dieses Krankenhauses validiert.',
  local: 'Lokales Ergebnis',
  pooledHelp: 'die Vorschau fasst die Krankenhäuser zusammen, der Testdatensatz ist lokal',
  localHelp: 'nur an den Zeilen dieses Krankenhauses gemessen',
  localCurve: 'Lokal: nur Zeilen dieses Krankenhauses, über alle Schwellenwerte',
  validates: 'nur Validierung',
  invite: {
    title: 'Ein Krankenhaus zur Validierung einladen',
    name: 'Name des Krankenhauses',
    button: 'Zur Validierung einladen',
  },
  showsOwn: 'Einzelergebnisse dieses Krankenhauses der Studienleitung zeigen',
  agreed: 'Sie haben zugestimmt. Zeilen zum Testen: {{rows}}.',
  seers: 'Server, Studienleitung und Krankenhäuser',
  sees: 'die Summen der in den Studienbedingungen genannten Zahlen. Differential Privacy schützt diese Summen nicht.',
};
