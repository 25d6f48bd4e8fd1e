// The German translation of ../../en/screens/joining.ts.

import type { joining as english } from '../../en/screens/joining.ts';
import type { Translation } from '../../message.ts';

export const joining: Translation<typeof english> = {
  changePad: 'Daten oder Schlüsselbuch ändern …',
  padWanted: 'Dieses Krankenhaus wartet auf ein Schlüsselbuch.',
  padLack: {
    missing:
      'Der Server hat seine Seite dieses Buchs noch nicht. Bitten Sie die Studienleitung, sie dem Betreiber zu überbringen.',
    empty:
      'Seine Bücher sind aufgebraucht. Bitten Sie die Studienleitung um ein Buch mit {{size}} MB, und öffnen Sie die Einladung im neuen Ordner.',
    small:
      'Sein Buch ist für die erste Stufe der Studie zu klein. Bitten Sie die Studienleitung um ein Buch mit {{size}} MB, und öffnen Sie die Einladung im neuen Ordner.',
  },
  signAndJoin: 'Unterschreiben und teilnehmen',
  permits:
    'Ich bin befugt, die Nutzung dieses Datensatzes zu den Bedingungen von „{{title}}“ zu erlauben, und kann dies jederzeit widerrufen.',
  isPublic: 'Dieser Datensatz enthält nur öffentliche oder erfundene Daten.',
  isPublicHelp: 'Bitten Sie die Studienleitung für Patientendaten um eine echte Studie.',
  blockedPublic: 'Bestätigen Sie, dass die Daten öffentlich oder erfunden sind.',
  title: 'Nutzen der Studienteilnahme',
  help: 'alle Krankenhäuser im Vergleich zu nur diesem, am selben Testdatensatz',
  what: 'Sehen Sie, was dieses Krankenhaus ohne die Studie erreichen würde. Dieser Computer trainiert dasselbe Modell nur mit Ihren {{rows}} Zeilen und wertet beide Modelle an denselben {{test}} Testzeilen aus.',
  stays:
    'Es werden keine Daten gesendet, und das Vergleichsmodell wird danach gelöscht. Das Training kann so lange dauern wie die Studie.',
  few: '{{test}} Testzeilen sind zu wenige, um kleine Unterschiede zu erkennen.',
  kept: 'Dieser Vergleich ist nicht möglich, weil das Modell der Studie auf dem Server bleibt und auf diesem Computer nicht ausgewertet werden kann.',
  noNoise:
    'Das Modell nur für dieses Krankenhaus wird ohne Differential Privacy trainiert, da es nicht weitergegeben wird.',
  button: 'Mit lokalem Training vergleichen',
  again: 'Erneut vergleichen',
  preparing: 'Daten und Modell werden geladen',
  training: 'Training nur mit den Daten dieses Krankenhauses',
  testing: 'Beide Modelle werden am Testdatensatz ausgewertet',
  step: 'Schritt {{step}} von {{steps}}',
  together: 'Alle Krankenhäuser',
  alone: 'Nur dieses Krankenhaus',
  difference: 'Unterschied',
  auroc: '{{difference}} (95-%-KI {{between}})',
  points: '{{difference}} Prozentpunkte (95-%-KI {{between}})',
  measured: '{{share}}: {{right}} Zeilen richtig (95-%-KI {{interval}})',
};
