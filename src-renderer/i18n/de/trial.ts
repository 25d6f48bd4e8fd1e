// The German translation of ../en/trial.ts.

import type { trial as english } from '../en/trial.ts';
import type { Texts } from '../texts.ts';

export const trial: Texts<typeof english> = {
  own: {
    title: 'Mit eigenen Briefen ausprobieren',
    text: 'Ein erstes Ergebnis in ein bis zwei Minuten, auf diesem Computer. Ein Testlauf braucht weder Studie noch Genehmigung.',
    file: 'Eigene Datei wählen …',
    folder: 'Ordner wählen …',
  },
  title: 'Testlauf mit {{file}}',
  help: 'Prüfen Sie drei Zeilen und starten Sie dann. Erkannte Namen und andere Identifikatoren werden in dieser Vorschau und für das Training geschwärzt.',
  rows: 'Erste Zeilen, geschwärzt',
  columns: { text: 'Eingabetext', pair: 'Zweiter Text', answer: 'Label oder Antwort' },
  mayUse: 'Ich bin befugt, diese Datei für einen Testlauf auf diesem Computer zu verwenden.',
  untold: 'Bestätigen Sie, dass Sie diese Datei verwenden dürfen',
  start: 'Testlauf starten',
  rowsHidden:
    'Ein Testlauf behandelt jede Zeile als einen Patienten. Differential Privacy schützt Patienten mit mehreren Zeilen daher schwächer.',
  kept: 'Ein Testlauf gehört nie zu einer Studie. Ergebnis und Modell werden nach {{days}} Tagen oder beim Import der Datei gelöscht. Die Briefe werden nicht gespeichert.',
  keptCopy:
    'Ein Testlauf gehört nie zu einer Studie. Ergebnis, Modell und diese Kopie der Datei werden nach {{days}} Tagen oder beim Import der Datei gelöscht.',
  how: 'Trainingseinstellungen',
  problems: {
    'no-text': 'Wählen Sie die Textspalte.',
    'no-answer': 'Wählen Sie die Label-Spalte, oder vergeben Sie Labels in Cloister.',
    words:
      'Wählen Sie eine Spalte mit wenigen verschiedenen Labels. Freitextantworten brauchen ein generatives Modell.',
    'same-column': 'Wählen Sie für Text und Label verschiedene Spalten.',
    'one-answer': 'Jede Zeile hat dasselbe Label. Wählen Sie eine andere Spalte.',
    'too-many': 'Fast jede Zeile hat ein anderes Label. Wählen Sie eine Spalte mit wenigen verschiedenen Labels.',
  },
  tag: 'Testlauf',
  note: {
    title: 'Testlauf mit eigener Datei.',
    text: 'Der Lauf bleibt auf diesem Computer und gehört zu keiner Studie. Er wird am {{until}} oder beim Import der Datei gelöscht.',
    import: 'Als Datensatz importieren …',
  },
  import: {
    title: 'Datei des Testlaufs importieren',
    help: 'Ihre Angaben aus dem Testlauf sind bereits eingetragen.',
  },
};
