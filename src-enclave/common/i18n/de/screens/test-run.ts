// The German translation of ../../en/screens/test-run.ts.

import type { trial as english } from '../../en/screens/test-run.ts';
import type { Translation } from '../../message.ts';

export const trial: Translation<typeof english> = {
  own: {
    title: 'Mit eigenen Briefen ausprobieren',
    text: 'Finden Sie etwas, füllen Sie ein Formular aus oder generieren Sie Text. Für den Anfang brauchen Sie weder Studie noch Genehmigung.',
    file: 'Eigene Datei wählen …',
    folder: 'Ordner wählen …',
    sample: 'Beispiel testen …',
  },
  sample: {
    title: 'Mitgeliefertes Beispiel',
    letters: 'Erfundene Entlassbriefe mit Thrombose-Labels von einem Modell.',
    forms: 'Erfundene Briefe einer Herzambulanz. Die Hälfte der Formulare ist leer, der Rest stammt von einem Modell.',
    answers: 'Erfundene Patientenfragen mit kurzen Antworten, von einem Modell geschrieben.',
    use: 'Beispiel verwenden',
  },
  goal: {
    question: 'Was möchten Sie tun?',
    find: 'Etwas finden',
    findHelp: 'Welche Briefe berichten eine Thrombose?',
    form: 'Formular ausfüllen',
    formHelp: 'Alter, Diagnose und Dosis aus jedem Brief',
    generate: 'Text generieren',
    generateHelp: 'Antworten wie in Ihren Beispielen',
  },
  rows: 'Erste Zeilen, geschwärzt',
  columns: { text: 'Eingabetext', pair: 'Zweiter Text', answer: 'Label oder Antwort' },
  mayUse: 'Ich bin befugt, diese Datei für einen Testlauf auf diesem Computer zu verwenden.',
  untold: 'Bestätigen Sie, dass Sie diese Datei verwenden dürfen',
  start: 'Testlauf starten',
  rowsHidden:
    'Hat die Datei keine Spalte mit der Patienten-ID, zählt jede Zeile als ein Patient. Differential Privacy schützt Patienten mit mehreren Zeilen dann schwächer.',
  kept: 'Ein Testlauf gehört nie zu einer Studie. Ergebnis und Modell werden nach {{days}} Tagen gelöscht. Die Briefe werden nicht gespeichert.',
  keptCopy:
    'Ein Testlauf gehört nie zu einer Studie. Ergebnis, Modell und diese Kopie der Datei werden nach {{days}} Tagen gelöscht.',
  how: 'Trainingseinstellungen',
  problems: {
    'no-text': 'Wählen Sie die Textspalte.',
    'no-answer': 'Wählen Sie die Label-Spalte, oder vergeben Sie Labels in Cloister.',
    words:
      'Wählen Sie eine Spalte mit wenigen verschiedenen Labels. Für Freitextantworten wählen Sie „Text generieren“.',
    'same-column': 'Wählen Sie für Text und Label verschiedene Spalten.',
    'one-answer': 'Jede Zeile hat dasselbe Label. Wählen Sie eine andere Spalte.',
    'too-many':
      'Diese Spalte hat zu viele verschiedene Labels für einen Testlauf. Wählen Sie eine andere, oder importieren Sie die Datei als Datensatz.',
  },
  label: 'Labels vergeben …',
  questions: {
    person: 'Spalte mit der Patienten-ID',
    personHelp: 'Mehrere Spalten könnten den Patienten bezeichnen. Die Zeilen jedes Patienten bleiben zusammen.',
    meaning: 'Bedeutung von „{{value}}“ in „{{column}}“',
    notConsent: 'Die Spalte betrifft keine Einwilligung in diese Nutzung',
    idKindHelp:
      'Patienten mit einigen IDs dieser Datei haben abgelehnt. Sind es dieselben Patienten, werden sie ausgelassen.',
    sameIds: 'Dieselben IDs wie in {{idKind}}',
    period: 'Ich habe geprüft, dass die Einwilligungen das Datum dieser Texte abdecken',
    periodHelp:
      'Patienten mit einigen IDs dieser Datei haben nur für Texte aus einem bestimmten Zeitraum eingewilligt. Cloister prüft das Datum nur in einem importierten FHIR-Export.',
    language: 'Mit ungeschwärzten Texten trainieren',
    languageHelp:
      'Die De-Identifizierung unterstützt die Sprache dieser Texte nicht. Das Modell kann Namen und Datumsangaben preisgeben.',
    open: 'Beantworten Sie zuerst die Frage zur Datei.',
  },
  reading: {
    labels: 'Zeilen je Label:',
    firstLabels: 'Zeilen je Label, unter den ersten {{rows}}:',
    more: 'und {{more}} weitere',
    example: 'Zeile {{row}}: {{labels}}',
    none: 'kein Label',
    examples: 'Gelesene Beispiele zeigen',
    doubt: 'Die Datei wurde womöglich falsch gelesen.',
    confirm: 'Ich habe es geprüft: Die Daten wurden richtig gelesen.',
    unconfirmed: 'Bestätigen Sie, dass die Daten richtig gelesen wurden, oder wählen Sie andere Spalten.',
  },
  fullImport: 'Vollständiger Import …',
  quick: {
    description: 'Wonach suchen Sie?',
    descriptionHelp: 'Ergänzen Sie andere Wörter dafür, mit Kommas. Zum Beispiel: Pleuraerguss, Hydrothorax',
    noDescription: 'Geben Sie den Befund ein, den Sie suchen.',
    name: 'Ihr Name',
    noName: 'Geben Sie Ihren Namen ein. Er wird mit Ihren Labels gespeichert.',
    text: 'Textspalte',
    person: 'Spalte mit Patienten-ID',
    noPerson: 'Keine',
    personHelp:
      '{{patients}} Patienten in den ersten {{rows}} Zeilen. Kein Patient ist zugleich im Trainings- und im Testdatensatz.',
    noPersonHelp:
      'Jede Zeile zählt als eigener Patient. Testergebnisse können zu optimistisch sein, und ein Widerruf für einzelne Patienten ist nicht möglich.',
    sameColumn: 'Wählen Sie für Text und Patienten-ID verschiedene Spalten.',
    promise:
      'Erkannte Identifikatoren werden geschwärzt, und nichts verlässt diesen Computer. Verwenden Sie nur Dateien, zu deren Nutzung Sie befugt sind.',
    hasLabels: 'Enthält die Datei bereits Labels?',
    useColumn: '„{{column}}“ verwenden',
    chooseColumn: 'Spalte wählen …',
    preparing: '{{file}} wird vorbereitet',
    leftOut: 'Einige Zeilen wurden nicht importiert: {{empty}} ohne Text, {{duplicates}} als Duplikate.',
  },
  needs: {
    signBy: 'Ab dem {{date}} brauchen auch das Labeln und Testläufe die Unterschrift. Es wird nichts gelöscht.',
    signOff:
      'Eine datenverantwortliche Person muss diesen Datensatz unterschreiben, bevor eine Studie oder ein dauerhaftes Modell ihn nutzen kann.',
    sign: 'Prüfen und unterschreiben …',
    permission:
      'Dieser Datensatz braucht eine Erlaubnis, bevor eine Studie oder ein dauerhaftes Modell ihn nutzen kann.',
  },
  signOff: {
    title: '{{title}} unterschreiben',
    found:
      'Diese Identifikatoren wurden automatisch geschwärzt: {{list}}. Die Prüfung kann einzelne übersehen; lesen Sie daher eine Stichprobe.',
    none: 'Die automatische Prüfung hat keine Identifikatoren gefunden. Sie kann einzelne übersehen; lesen Sie daher eine Stichprobe.',
    read: 'Gelesene Texte: {{read}}',
    marked_one:
      'Mit der Unterschrift wird der markierte Identifikator in einer neuen Version geschwärzt. Alle Labels bleiben erhalten, frühere Testläufe müssen Sie aber wiederholen.',
    marked_other:
      'Mit der Unterschrift werden die {{count}} markierten Identifikatoren in einer neuen Version geschwärzt. Alle Labels bleiben erhalten, frühere Testläufe müssen Sie aber wiederholen.',
    sign: 'Unterschreiben',
    notYet: 'Noch nicht',
  },
  tag: 'Testlauf',
  note: {
    title: 'Testlauf mit eigener Datei.',
    sample: 'Testlauf mit einem Beispiel.',
    dataset: 'Testlauf mit Ihrem Datensatz.',
    text: 'Der Lauf bleibt auf diesem Computer und gehört zu keiner Studie. Er wird am {{until}} gelöscht, oder wenn Sie seine Datei hier importieren.',
    import: 'Als Datensatz importieren …',
  },
  import: {
    title: 'Datei des Testlaufs importieren',
    help: 'Ihre Angaben aus dem Testlauf sind bereits eingetragen.',
  },
};
