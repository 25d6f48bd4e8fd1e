// Wie Krankenhäuser gemeinsam trainieren: die Wahl im Formular einer neuen Simulation, und was aus ihr folgt.

import type { method as english } from '../en/method.ts';
import type { Texts } from '../texts.ts';

export const method: Texts<typeof english> = {
  title: 'Wie Krankenhäuser gemeinsam trainieren',
  federated: 'Föderiert',
  federatedHelp:
    'Jedes Krankenhaus lernt aus seinen eigenen Zeilen, Schritt für Schritt mit den anderen. Übertragen werden nur ein kleiner Adapter und seine Änderungen.',
  masks: 'Maskieren, was jedes Krankenhaus sendet',
  masksHelp:
    'Ab drei Krankenhäusern: Der Server sieht nur ihre Summe. Rauschen, falls gewählt, wird geteilt und kostet weniger Genauigkeit.',
  split: 'Geteilt',
  splitHelp:
    'Jedes Krankenhaus berechnet einmal die ersten Schichten des Modells. Der Server trainiert die übrigen mit dem, was herauskommt. Für Krankenhäuser mit schwachen Computern.',
  splitLeaves:
    'Was ein Krankenhaus in einer geteilten Studie verlässt, lässt sich in Text zurückverwandeln. Es ist versiegelt, und nur ein Server, dessen Hardware sich ausgewiesen hat, darf es öffnen.',
  combinedSplit:
    'keines: hinter Schicht {{layers}} mit dem trainiert, was die ersten Schichten aus allen Zeilen machten, in einem Prozess',
  states: {
    compute: 'Berechnet',
    send: 'Gesendet',
    both: 'Von den Krankenhäusern berechnet und gesendet',
    bytes: '{{done}} von {{total}} · {{share}}',
  },
  cut: 'Schichten, die in den Krankenhäusern bleiben',
  cutHelp: 'Leer: die Hälfte. Der Server trainiert mindestens eine.',
  cutHelpOf: 'Leer: die Hälfte. {{model}} hat {{layers}}; der Server trainiert mindestens eine.',
  tooDeep:
    'Höchstens {{most}} Schichten dieses Modells können in den Krankenhäusern bleiben: Der Server trainiert mindestens eine.',
  oneLayer: 'Dieses Modell hat eine Schicht und lässt sich nicht teilen.',
  spf: 'Anteil der eigenen Gewichte des Modells, der trainiert wird',
  spfHelp: 'Die Köpfe und Zeilen mit den größten Gewichten (SPF), neben dem Adapter. Leer: nur der Adapter.',
};
