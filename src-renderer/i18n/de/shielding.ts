// Abgeschirmte Läufe: was ihr Beschleuniger kostet, wie er steht, und was er erfahren kann und was nicht.

import type { shielding as english } from '../en/shielding.ts';
import type { Texts } from '../texts.ts';

export const shielding: Texts<typeof english> = {
  method: 'Abgeschirmt',
  methodHelp:
    'Wie föderiert, aber ein Beschleuniger, dem niemand trauen muss, berechnet die festen Schichten. Er sieht nur Zahlen unter Einmalmasken. Langsamer.',
  slower: 'Langsamer als Training ohne Beschleuniger',
  unknown:
    'Auf diesem Computer teilt sich der Beschleuniger den Prozessor, und gerechnet wird doppelt. Anderswo dauerte ein Schritt 3- bis 8-mal so lang. Messen Sie, um es zu wissen.',
  measured:
    'Hier gemessen am {{date}}: Ein Trainingsschritt dauert {{shielded}} s statt {{plain}} s, {{ratio}}-mal so lang. Der Beschleuniger teilt sich den Prozessor dieses Computers.',
  measure: 'Hier messen',
  again: 'Noch einmal messen',
  accelerator: 'Beschleuniger',
  state: {
    starting: 'Er wird gestartet. Er bekommt die öffentlichen Gewichte des Modells und sonst nichts.',
    working: 'Er berechnet die festen Schichten und sieht Zahlen unter Einmalmasken. Bisher war jede Antwort richtig.',
    waiting: 'Er wartet, solange der Lauf pausiert.',
    none: 'Es läuft keiner. Für jeden abgeschirmten Lauf wird einer gestartet, und er endet mit ihm.',
  },
  study: {
    title: 'Wer die festen Schichten berechnet',
    help: 'Sie können es jederzeit ändern; das Training geht von seinem letzten Schritt an weiter.',
    places: {
      none: { title: 'Der isolierte Prozess dieser Studie', help: 'Auf diesem Computer am schnellsten.' },
      here: {
        title: 'Ein Beschleuniger auf diesem Computer',
        help: 'Ein Prozess außerhalb der Isolation. Er sieht nur Zahlen unter Einmalmasken, und jede Antwort wird geprüft. Langsamer.',
      },
      elsewhere: {
        title: 'Ein Beschleuniger in Ihrem Netz',
        help: 'Dasselbe auf einem anderen Computer, dem niemand trauen muss. Auf ihm läuft: cloister accelerator',
      },
    },
    address: 'Adresse des Beschleunigers',
    addressHelp: 'Name oder IP-Adresse und Port, wie gpu.hospital.example:7500',
    noAddress: 'Geben Sie die Adresse mit ihrem Port ein.',
    same: 'Das wird jetzt verwendet.',
    use: 'Ab jetzt verwenden',
    done: 'Es wird ab dem nächsten Schritt verwendet.',
  },
  trust: 'Der Beschleuniger eines abgeschirmten Laufs',
  trustHelp: 'ein Prozess außerhalb der Isolation',
  facts: {
    values: {
      title: 'Erfährt nichts über die Daten',
      text: 'Er sieht zu jeder Zahl eine zufällige addiert, die nur einmal verwendet wird: gleichmäßiges Rauschen, was auch immer im Text steht. Die Masken verlassen den isolierten Prozess nie.',
    },
    results: {
      title: 'Kann kein Ergebnis verändern',
      text: 'Jede Antwort wird geprüft. Eine falsche beendet den Lauf, und das Prüfprotokoll nennt die Schicht. Übersehen würde sie einmal in 2⁶⁴ Fällen.',
    },
    shapes: {
      title: 'Erfährt Formen, Anzahlen und Zeiten',
      text: 'Das Modell, wie viele Texte ein Batch hat und wie lang sie sind, wie viele Schritte es gibt, und wann dieses Krankenhaus rechnet.',
    },
  },
};
