// The German translation of ../../en/screens/method.ts.

import type { method as english } from '../../en/screens/method.ts';
import type { Translation } from '../../message.ts';

export const method: Translation<typeof english> = {
  title: 'Verfahren',
  andAdapter: 'Verfahren und Adapter',
  federated: 'Föderiert',
  federatedHelp: 'Die Akten bleiben im Krankenhaus, das alles selbst berechnet.',
  shielded: 'Abgeschirmt (Methode 1)',
  split: 'Split (Methode 2)',
  splitHelp: 'Die Krankenhäuser rechnen am wenigsten, aber der Server könnte ihre Texte rekonstruieren.',
  loraHelp: 'Trainiert kleine Zusatzmatrizen; meist am genauesten.',
  notAdded: 'Das Modell {{model}} fehlt auf diesem Computer. Fügen Sie es hinzu oder wählen Sie ein anderes.',
  prefixHelp: 'Trainiert virtuelle Token; gleicher Schutz, manchmal ungenauer.',
  headHelp: 'Am schnellsten; ungenauer, außer mit Differential Privacy.',
  needsGenerative: 'Diese Aufgabe braucht ein generatives Modell.',
  needsEncoder: 'Diese Aufgabe braucht einen Encoder.',
  builtIn:
    'minilm-notes ist für klinische Notizen gemacht, minilm-clinical ist sein Vorgänger, und minilm-med liest allgemeine medizinische Texte.',
  paper:
    'Bei Methode 1 rechnet ein nicht vertrauenswürdiger Beschleuniger mit maskierten Werten, bei Methode 2 trainiert der Server die späteren Schichten (Huang et al., arXiv 2401.09796).',
  masks: 'Sichere Aggregation verwenden',
  masksHelp:
    'Der Server sieht nur die Summe der Updates aller Krankenhäuser. Bei zwei Krankenhäusern kann jedes das Update des anderen errechnen. Bei mehr als zweien kostet Differential Privacy weniger Genauigkeit.',
  splitLeaves:
    'Bei Split-Training senden Krankenhäuser Hidden States, aus denen sich der Text rekonstruieren lässt. Sie werden verschlüsselt und in einer echten Studie nur an einen Server gesendet, der die Hardware-Attestierung besteht.',
  combinedSplit:
    'keines: Die Schichten nach Schicht {{layers}} wurden mit den Hidden States aller Zeilen in einem Prozess trainiert',
  states: {
    compute: 'Berechnet',
    send: 'Gesendet',
    both: 'Von den Krankenhäusern berechnet und gesendet',
    bytes: '{{done}} von {{total}} · {{share}}',
  },
  compare: {
    open: 'Methoden vergleichen',
    help: 'Jede Methode wird auf denselben Zeilen simuliert und mit einfachem föderiertem Training verglichen. Sie können jederzeit anhalten und fortsetzen.',
    estimating: 'Dauer wird geschätzt',
    about: 'Etwa {{time}}',
    start: 'Vergleich starten',
    resume: 'Vergleich fortsetzen',
    restarted: 'Die Zeilen haben sich geändert. Deshalb werden alle Methoden erneut ausgeführt.',
    show: 'Vergleich anzeigen',
    partOf: 'Dieser Lauf gehört zu einem Vergleich der Methoden.',
    export: 'Exportieren',
    asHtml: 'Tabelle und Diagramm als HTML',
    asPdf: 'Tabelle und Diagramm als PDF',
    runs: 'Läufe',
    waiting: 'Nicht gestartet',
    chart: 'Diagramm der Ergebnisse, Differenzen, Dauer und des Datenverkehrs aus der Tabelle',
  },
  cut: 'Von den Krankenhäusern berechnete Schichten',
  cutHelp: 'Standard: ein Achtel der Schichten, bei Klassifikation die Hälfte. Der Server trainiert mindestens eine.',
  cutHelpOf:
    'Standard: ein Achtel der Schichten, bei Klassifikation die Hälfte. {{model}} hat {{layers}}; der Server trainiert mindestens eine.',
  tooDeep:
    'Die Krankenhäuser können höchstens {{most}} Schichten dieses Modells berechnen, da der Server mindestens eine trainieren muss.',
  oneLayer: 'Dieses Modell hat eine Schicht und lässt sich nicht teilen.',
  spf: 'Trainierter Anteil der Basismodell-Gewichte',
  spfHelp:
    'Trainiert zusätzlich die Attention-Heads und Matrixzeilen mit den größten Gewichten (SPF). Leer lassen, um nur den Adapter zu trainieren.',
};
