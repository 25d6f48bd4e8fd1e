// The German texts of the review view, and of questions that share their letters.

import type { review as english } from '../../en/screens/review.ts';
import type { Translation } from '../../message.ts';

export const review: Translation<typeof english> = {
  sample: {
    checked: 'In einer Stichprobe neuer Briefe lag das Modell bei {{right}} von {{checked}} richtig.',
    open: 'Offene Stichproben: {{rows}}.',
  },
  history: {
    title: 'Frühere Werte',
    value: 'Bis {{time}}: {{value}} ({{by}}).',
    text: 'Bis {{time}} hatte die Zeile einen anderen Text.',
    replacedBy: 'Die Änderung stammt aus {{file}}.',
  },
  letter: 'Brief',
  answer: 'Wert',
  titleOfColumn: 'Prüfung: {{column}}',
  position: 'Brief {{at}} von {{rows}}',
  accept: 'Vorhersage übernehmen',
  save: 'Speichern und weiter',
  previous: 'Vorheriger Brief',
  saved: 'Gespeicherter Wert',
  leastProbability: 'Geringste Wahrscheinlichkeit',
  response: 'Antwort',
  findLabel: 'Label suchen',
  warnings: 'Prüfen Sie diese Vorhersage besonders sorgfältig: {{warnings}}.',
  blind: 'Dieser Brief gehört zum Testdatensatz. Er zeigt keine Vorhersage, damit das Modell fair gemessen wird.',
  searchLost:
    'Eine Suche bleibt beim Neuladen der Seite nicht erhalten. Suchen Sie erneut, um die Prüfung fortzusetzen.',
  notTaken: 'Alle früheren Werte sind gespeichert.',
  notUndone:
    'Dieser Wert bleibt gespeichert, weil sich die Briefe inzwischen geändert haben oder Cloister neu gestartet wurde. Korrigieren Sie ihn stattdessen.',
  end: 'Es gibt keine weiteren Briefe. Gespeichert: {{saved}}. Übersprungen: {{skipped}}.',
  savedCount: 'gespeichert: {{saved}}',
  probabilityOf: 'Wahrscheinlichkeit für „{{label}}“',
  passages:
    'Laut Modell spricht eine markierte Textstelle am stärksten für das Label dahinter. Das Modell kann etwas übersehen, lesen Sie daher auch den Rest.',
  keys: {
    label: 'Die Taste eines Labels speichert dieses Label und führt zum nächsten Brief.',
    labels: 'Die Taste eines Labels schaltet es ein oder aus, und die Eingabetaste speichert.',
    entities:
      'Wählen Sie Wörter mit der Maus oder der Leertaste aus. Die Taste eines Labels markiert sie, und die Eingabetaste speichert.',
    response:
      'Die Leertaste führt zur Antwort. Dort speichert Strg+Eingabe (⌘+Eingabe), und Esc führt zum Brief zurück.',
    form: 'Die Leertaste führt zum Formular, Tab zum nächsten Wert. Dort speichert Strg+Eingabe (⌘+Eingabe). Ein leerer Wert bedeutet „nicht angegeben“.',
    selection:
      'Die Pfeiltasten verschieben die Auswahl um Wörter und Sätze, Umschalt+→ erweitert sie. Entf löscht eine Markierung, und Esc beendet die Auswahl.',
  },
  empty: {
    labels:
      'Sie haben kein Label gewählt. Wählen Sie die zutreffenden, oder bestätigen Sie mit Strg+Eingabe, dass keines zutrifft.',
    entities:
      'Sie haben nichts markiert. Markieren Sie die Entitäten, oder bestätigen Sie mit Strg+Eingabe, dass es keine gibt.',
  },
  entities: {
    list: 'Markierte Entitäten',
    select: 'Wählen Sie zuerst Wörter im Brief aus.',
    unmark: '„{{words}}“ nicht markieren',
  },
  redact: {
    open: 'Identifikator schwärzen …',
    select: 'Wählen Sie den Identifikator zuerst im Brief aus, mit der Maus oder mit Umschalt+→.',
    ask: '„{{words}}“ überall schwärzen?',
    letters_one: '{{count}} Brief von „{{title}}“ enthält diese Wörter.',
    letters_other: '{{count}} Briefe von „{{title}}“ enthalten diese Wörter.',
    effect:
      'Diese Wörter werden zu [NAME], in jeder Groß- und Kleinschreibung, auch in später hinzugefügten Briefen. Frühere Versionen dieser Briefe lassen sich nicht mehr öffnen oder zum Training verwenden. Das lässt sich nicht rückgängig machen.',
    done: 'Der Identifikator wurde geschwärzt. Ein eingesetztes Modell sagt diese Briefe nun erneut vorher.',
    runs: 'Diese Modelle wurden mit den Wörtern trainiert und behalten das Gelernte: {{runs}}.',
    stopped: 'Diese Läufe werden gestoppt: {{runs}}.',
    confirm: 'Überall schwärzen',
  },
  ask: {
    open: 'Neue Fragestellung …',
    title: 'Neue Fragestellung zu diesen Briefen',
    help: 'Die neue Fragestellung verwendet die Briefe von „{{title}}“ mit ihrer Schwärzung, den Einwilligungen und der Aufteilung in Trainings- und Testdaten. Später hinzugefügte Briefe dienen beiden. Zum Trainieren und zum Export von Entitäten oder Textfeldern braucht sie eine eigene Erlaubnis.',
    name: 'Titel der Fragestellung',
    noName: 'Geben Sie einen Titel ein, etwa „Rauchen in Briefen“.',
    task: 'Was möchten Sie über jeden Brief wissen?',
    tasks: {
      classification: 'Ein Label, etwa ja oder nein',
      'multi-label': 'Mehrere Labels, etwa Diagnosen',
      spans: 'Entitäten im Text, etwa Medikamente',
      fields: 'Ein Formular mit mehreren Feldern',
    },
    fromFile: 'Das Label jedes Briefs aus einer Datei übernehmen …',
    inApp: 'Stattdessen in Cloister vergeben',
    column: 'Spalte von {{file}} mit den Labels',
    columnLabels_one: '{{name}} ({{count}} Label)',
    columnLabels_other: '{{name}} ({{count}} Labels)',
    chooseColumn: 'Wählen Sie eine Spalte.',
    noColumn: '{{file}} hat keine weitere Spalte mit wenigen wiederkehrenden Werten, die als Labels dienen könnten.',
    create: 'Fragestellung anlegen',
    done: 'Die Fragestellung wurde angelegt. {{withValue}} ihrer {{rows}} Briefe haben einen Wert.',
    notStored_one: 'Die Datei enthält {{count}} weiteren Brief, den „Briefe hinzufügen …“ aufnehmen kann.',
    notStored_other: 'Die Datei enthält {{count}} weitere Briefe, die „Briefe hinzufügen …“ aufnehmen kann.',
    keepLetters:
      'Diese Fragestellungen haben dieselben Briefe und behalten sie, bis Sie auch sie zurückziehen: {{titles}}.',
    shareDecisions: 'Das gilt auch für diese Fragestellungen mit denselben Briefen: {{titles}}.',
  },
};
