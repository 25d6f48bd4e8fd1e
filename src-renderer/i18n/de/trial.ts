// Ein erster Lauf mit einer eigenen Datei, bevor es Studie und Genehmigung gibt.

import type { trial as english } from '../en/trial.ts';
import type { Texts } from '../texts.ts';

export const trial: Texts<typeof english> = {
  own: {
    title: 'Mit eigenen Briefen ausprobieren',
    text: 'Ein erstes Ergebnis in ein, zwei Minuten, auf diesem Computer. Ohne Studie und ohne Genehmigung.',
    file: 'Eigene Datei wählen …',
    folder: 'Ordner wählen …',
  },
  title: 'Probelauf mit {{file}}',
  help: 'Drei Zeilen ansehen, dann starten. Namen und andere Identifikatoren sind maskiert, hier und in dem, was gelernt wird.',
  rows: 'Erste Zeilen, Identifikatoren maskiert',
  columns: { text: 'Text, aus dem gelernt wird', pair: 'Zweiter Text', answer: 'Antwort, die vorhergesagt wird' },
  mayUse: 'Ich darf diese Datei hier verwenden, für einen Probelauf auf diesem Computer.',
  untold: 'Bestätigen Sie, dass Sie sie verwenden dürfen',
  start: 'Probelauf starten',
  rowsHidden: 'Ein Probelauf behandelt jede Zeile als eigene Person: Wer mehrere Zeilen hat, ist schwächer geschützt.',
  kept: 'Ein Probelauf gehört nie zu einer Studie. Das Ergebnis und das Gelernte werden nach {{days}} Tagen gelöscht, oder sobald die Datei importiert ist. Die Briefe werden nicht aufbewahrt.',
  keptCopy:
    'Ein Probelauf gehört nie zu einer Studie. Das Ergebnis, das Gelernte und diese Kopie der Datei werden nach {{days}} Tagen gelöscht, oder sobald die Datei importiert ist.',
  how: 'Wie trainiert wird',
  problems: {
    'no-text': 'Wählen Sie die Spalte mit dem Text.',
    'no-answer': 'Wählen Sie die Spalte mit der Antwort, oder vergeben Sie hier Labels.',
    words:
      'Wählen Sie eine Spalte mit wenigen verschiedenen Antworten. Antworten in Worten brauchen ein Modell, das schreibt.',
    'same-column': 'Text und Antwort brauchen verschiedene Spalten.',
    'one-answer': 'Jede Zeile hat dieselbe Antwort. Wählen Sie eine andere Spalte.',
    'too-many': 'Fast jede Zeile hat eine eigene Antwort. Wählen Sie eine Spalte mit wenigen verschiedenen.',
  },
  tag: 'Probelauf',
  note: {
    title: 'Probelauf mit eigener Datei.',
    text: 'Er bleibt auf diesem Computer, gehört zu keiner Studie und wird am {{until}} gelöscht, oder sobald die Datei importiert ist.',
    import: 'Vollständig importieren …',
  },
  import: {
    title: 'Die Datei des Probelaufs importieren',
    help: 'Was Sie für den Probelauf bestätigt haben, ist ausgefüllt.',
  },
};
