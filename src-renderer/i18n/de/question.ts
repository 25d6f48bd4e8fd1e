// The German texts of a question's page.

import type { question as english } from '../en/question.ts';
import type { Texts } from '../texts.ts';

export const question: Texts<typeof english> = {
  list: 'Fragestellungen',
  locked: 'Ihre Fragestellungen erscheinen, sobald die gespeicherten Daten entsperrt sind.',
  otherRuns: 'Weitere Läufe',
  tabs: {
    letters: 'Briefe',
    mistakes: 'Wahrscheinliche Fehler',
    agreement: 'Zweitbewertung',
    models: 'Modelle und Studien',
    details: 'Erlaubnis und Details',
  },
  columns: {
    question: 'Fragestellung',
    changed: 'Letzte Version',
    model: 'Modell',
    data: 'Daten',
    result: 'Lokales Testergebnis',
  },
  model: 'Modell {{number}}',
  inUse: 'Im Einsatz',
  isInUse: 'Modell {{number}} ist im Einsatz.',
  noneInUse: 'Es ist noch kein Modell im Einsatz.',
  deletedInUse: 'Das Modell, von dem diese Vorhersagen stammen, wurde gelöscht.',
  use: 'Modell {{number}} einsetzen',
  predictedBy: 'Vorhersage von Modell {{number}}',
  noModels: 'Mit diesen Briefen wurde noch kein Modell trainiert.',
  modelsHelp: 'jeweils mit der eigenen Version getestet; der Vergleich nutzt dieselben Zeilen',
  ofStudy: 'Studie: {{title}}',
  trainedOn: '{{rows}} Zeilen der Version {{version}}, {{date}}',
  trainAgain: 'Erneut trainieren',
  repeat: 'Studie wiederholen',
  repeatHelp:
    'Das Formular geht von der früheren Studie aus. Dieser Computer wird zur Studienleitung, und jedes Krankenhaus stimmt erneut zu. Einstellungen ohne eigenes Feld stehen am Ende.',
  created: 'Erstellt',
  earlier: 'Version {{version}} (schreibgeschützt)',
  withoutValue: 'Zeilen ohne Wert, die weder zum Training noch zum Test dienen: {{rows}}.',
  add: {
    open: 'Briefe hinzufügen …',
    title: 'Briefe hinzufügen',
    added: 'Neu',
    changed: 'Geändert',
    unchanged: 'Unverändert',
    help: 'Spalten, Schwärzung und Erlaubnis des Datensatzes gelten auch für die neuen Zeilen. Es wurde noch nichts gespeichert.',
    confirm: 'Hinzufügen',
    nothing: 'Die Datei enthält nichts Neues.',
    replaces: 'Diese IDs bezeichnen dieselben Briefe wie zuvor. Ihre Texte sollen ersetzt werden.',
    replacesHelp:
      'Die meisten bekannten IDs haben einen anderen Text. Falls jeder Export seine Zeilen ab 1 nummeriert, brechen Sie ab und exportieren Sie dauerhafte IDs.',
  },
  compare: {
    open: 'Modell {{number}} vergleichen',
    working: 'Beide Modelle werden bewertet',
    better: 'Modell {{number}} ist besser als das eingesetzte Modell.',
    worse: 'Modell {{number}} ist schlechter als das eingesetzte Modell.',
    unclear: 'Diese Zeilen zeigen keinen klaren Unterschied zwischen Modell {{number}} und dem eingesetzten Modell.',
    noRows:
      'Keine Testzeile mit einem Wert ist für beide Modelle neu. Fügen Sie zuerst Briefe hinzu und prüfen Sie sie.',
    help: 'Gezählt werden exakte Vorhersagen auf den Testzeilen, die keines der Modelle gesehen hat. Sie können jederzeit zu einem früheren Modell zurückkehren.',
    keep: 'Eingesetztes Modell behalten',
  },
  sample: {
    checked: 'In einer Stichprobe neuer Briefe lag das Modell bei {{right}} von {{checked}} richtig.',
    open_one:
      'Prüfen Sie den als „Stichprobe“ markierten Brief, um zu sehen, ob das Modell noch richtig liegt. Die Vorhersage bleibt bis zu Ihrer Entscheidung verborgen.',
    open_other:
      'Prüfen Sie die {{count}} als „Stichprobe“ markierten Briefe, um zu sehen, ob das Modell noch richtig liegt. Die Vorhersage bleibt bis zu Ihrer Entscheidung verborgen.',
  },
  history: {
    title: 'Frühere Werte',
    value: 'Bis {{time}}: {{value}} ({{by}}).',
    text: 'Bis {{time}} hatte die Zeile einen anderen Text.',
    replacedBy: 'Die Änderung stammt aus {{file}}.',
  },
  edit: {
    prefilled: 'Die Vorhersage ist vorausgefüllt. Prüfen Sie sie, denn nach dem Speichern gilt sie als Ihr Wert.',
    unanswered: 'Markieren Sie, was zutrifft, oder wählen Sie „Keines trifft zu“.',
    response: 'Antwort',
    empty: 'Geben Sie eine Antwort ein.',
    words: 'Zu markierende Wörter',
    mark: 'Nächste Stelle markieren',
    unmark: '„{{words}}“ nicht markieren',
    notFound: 'Geben Sie Wörter ein, die im Text unmarkiert vorkommen.',
  },
};
