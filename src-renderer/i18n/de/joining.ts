// Was ein Krankenhaus von der Teilnahme an einer Studie hat: der Vergleich mit dem Training allein.

import type { joining as english } from '../en/joining.ts';
import type { Texts } from '../texts.ts';

export const joining: Texts<typeof english> = {
  title: 'Was die Teilnahme diesem Krankenhaus gebracht hat',
  help: 'gemeinsam und allein, auf denselben Testzeilen',
  what: 'Finden Sie heraus, was dieses Krankenhaus ohne die Studie hätte: Dasselbe Modell wird auf diesem Computer nur mit seinen {{rows}} Zeilen trainiert, und beide werden an denselben {{test}} Testzeilen erprobt.',
  stays:
    'Nichts verlässt diesen Computer, und das Modell dafür wird danach gelöscht. Es kann so lange dauern wie die Studie.',
  few: '{{test}} Testzeilen sind zu wenige, um kleine Unterschiede zu erkennen.',
  kept: 'Das lässt sich nicht herausfinden: Der Server behält das Modell, also kann es hier nicht neben einem erprobt werden, das dieses Krankenhaus allein trainiert.',
  noNoise:
    'Das Modell nur für dieses Krankenhaus wird ohne Differential Privacy trainiert, da es nicht weitergegeben wird.',
  button: 'Mit dem Training allein vergleichen',
  again: 'Noch einmal vergleichen',
  preparing: 'Zeilen und Modell werden gelesen',
  training: 'Training nur mit den Zeilen dieses Krankenhauses',
  testing: 'Beide Modelle werden an den Testzeilen erprobt',
  step: 'Schritt {{step}} von {{steps}}',
  together: 'Gemeinsam',
  alone: 'Allein',
  difference: 'Unterschied',
  points: '{{difference}} Prozentpunkte (95-%-KI {{between}})',
  measured: '{{share}}: {{right}} Zeilen richtig (95-%-KI {{interval}})',
};
