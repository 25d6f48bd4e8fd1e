// The German translation of ../../en/screens/shielding.ts.

import type { shielding as english } from '../../en/screens/shielding.ts';
import type { Translation } from '../../message.ts';

export const shielding: Translation<typeof english> = {
  methodHelp:
    'One-Time-Pads verbergen die Daten vor einem nicht vertrauenswürdigen Beschleuniger; um ein Mehrfaches langsamer.',
  inStudy:
    'Jedes Krankenhaus beginnt mit einem Beschleuniger auf dem eigenen Computer und kann einen anderen wählen. Der Server kann das nicht prüfen.',
  slower: 'Langsamer als Training ohne Beschleuniger.',
  whySlower:
    'Mit nur einem Beschleuniger multipliziert der Computer des Krankenhauses die One-Time-Pads selbst, was aufwendiger ist als das Training. Ein schnellerer Beschleuniger ändert daran nichts.',
  unknown:
    'Auf diesem Computer nutzt der Beschleuniger denselben Prozessor, und die Berechnung erfolgt doppelt. Auf anderen Computern dauerte ein Trainingsschritt 3- bis 8-mal so lang. Sie können die Verlangsamung auf diesem Computer messen.',
  measured:
    'Gemessen am {{date}}: Ein Trainingsschritt dauert {{shielded}} s statt {{plain}} s, {{ratio}}-mal so lang. Der Beschleuniger nutzt den Prozessor dieses Computers mit.',
  measure: 'Verlangsamung messen',
  again: 'Erneut messen',
  accelerator: 'Beschleuniger',
  state: {
    starting: 'Der Beschleuniger wird gestartet. Er erhält nur die öffentlichen Gewichte des Modells.',
    working:
      'Der Beschleuniger berechnet die eingefrorenen Schichten mit Werten, die durch One-Time-Pads verborgen sind. Bisher haben alle Ergebnisse die Prüfung bestanden.',
    waiting: 'Der Beschleuniger wartet, solange der Lauf angehalten ist.',
    none: 'Es läuft kein Beschleuniger. Cloister startet für jeden abgeschirmten Lauf einen und beendet ihn danach.',
  },
  study: {
    title: 'Wo die eingefrorenen Schichten berechnet werden',
    help: 'Sie können diese Einstellung jederzeit ändern. Das Training wird ab dem letzten Schritt fortgesetzt.',
    places: {
      none: { title: 'Der isolierte Prozess dieser Studie', help: 'Auf diesem Computer am schnellsten.' },
      here: {
        title: 'Ein Beschleuniger auf diesem Computer',
        help: 'Ein eigener, nicht isolierter Prozess. Er sieht nur durch One-Time-Pads verborgene Werte, und jedes Ergebnis wird geprüft.',
      },
      elsewhere: {
        title: 'Ein Beschleuniger in Ihrem Netzwerk',
        help: 'Ein Computer, dem Sie nicht vertrauen müssen: Er sieht nur durch One-Time-Pads verborgene Werte. Führen Sie dort aus: cloister accelerator',
      },
    },
    address: 'Adresse des Beschleunigers',
    addressHelp:
      'Hostname oder IP-Adresse mit Port, etwa gpu.hospital.example:7500. Hat der Beschleuniger # und einen Fingerabdruck ausgegeben, hängen Sie beides für eine verschlüsselte Verbindung an.',
    noAddress: 'Geben Sie die Adresse mit ihrem Port und gegebenenfalls dem ganzen Fingerabdruck ein.',
    same: 'Diese Einstellung wird bereits verwendet.',
    use: 'Übernehmen',
    done: 'Die neue Einstellung gilt ab dem nächsten Trainingsschritt.',
  },
  trust: 'Beschleuniger für abgeschirmte Läufe',
  trustHelp: 'ein eigener, nicht isolierter Prozess',
  facts: {
    values: {
      title: 'Kann die Daten nicht lesen',
      text: 'Jeder Wert wird durch ein One-Time-Pad verborgen: eine addierte Zufallszahl, die nur einmal verwendet wird. Der Beschleuniger sieht unabhängig vom Text gleichverteilte Zufallswerte. Die Pads verlassen den isolierten Prozess nie.',
    },
    results: {
      title: 'Kann Ergebnisse nicht unbemerkt verändern',
      text: 'Jedes Ergebnis wird geprüft. Ein falsches Ergebnis beendet den Lauf und wird im Audit-Protokoll vermerkt. Die Wahrscheinlichkeit, es zu übersehen, beträgt höchstens 1 zu 2⁶⁴.',
    },
    shapes: {
      title: 'Sieht Größen, Anzahlen und Zeitpunkte',
      text: 'Der Beschleuniger erfährt das Modell, Anzahl und Länge der Texte eines Batches, die Zahl der Schritte und wann dieses Krankenhaus trainiert.',
    },
  },
};
