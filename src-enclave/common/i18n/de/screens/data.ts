// The German translation of ../../en/screens/data.ts.

import type { data as english } from '../../en/screens/data.ts';
import type { Translation } from '../../message.ts';
import { catalogues } from '../../catalogues.ts';

export const data: Translation<typeof english> = {
  samples: catalogues.de.sampleTitles,
  answers: { no: 'nein', yes: 'ja' },
  detail: {
    split: 'Aufteilung',
    labels: 'Labels',
    columnsValue: '{{used}} von {{all}}: {{names}}',
  },
  import: 'Datensatz importieren …',
  list: {
    misread: 'Möglicher Importfehler',
    version: 'Version {{version}}',
    approval: 'Erlaubnis',
    people_one: '{{people}} Patient',
    people_other: '{{people}} Patienten',
  },
  states: {
    ready: 'Bereit',
    'awaiting-signature': 'Zweite Unterschrift fehlt',
    damaged: 'Beschädigt',
    removed: 'Entfernt',
  },
  privacy: {
    title: 'Privacy-Budget',
    help: 'Gesamt-ε aller Läufe mit Differential Privacy, falls ein Angreifer alle ihre Modelle sieht',
    spentOf: 'ε {{spent}} von {{budget}}',
    nothing: 'Noch kein Lauf mit Differential Privacy hat diesen Datensatz verwendet.',
    guesses:
      'Differential Privacy begrenzt, was Modelle über einen Patienten verraten. Bei ε = {{epsilon}} errät ein Angreifer, der alle diese Modelle und alle übrigen Einträge kennt, in höchstens etwa {{right}} von 100 Fällen, ob ein Patient in diesem Datensatz ist (Zufall: 50). Ohne Patienten-ID gilt diese Grenze nur je Zeile.',
    withoutNoise_one:
      '{{count}} Lauf hat diesen Datensatz ohne Differential Privacy verwendet. Sein Modell kann Informationen über einzelne Patienten preisgeben.',
    withoutNoise_other:
      '{{count}} Läufe haben diesen Datensatz ohne Differential Privacy verwendet. Ihre Modelle können Informationen über einzelne Patienten preisgeben.',
    shared:
      'Patienten dieses Datensatzes kommen auch in {{datasets}} vor. Die Läufe all dieser Datensätze zählen mit, und es gilt das kleinste Budget.',
    budget: 'Maximales Gesamt-ε aller Läufe',
    budgetHelp:
      'Ein kleineres ε schützt Patienten besser, senkt aber die Genauigkeit. Läufe enden, bevor sie das Budget überschreiten; Läufe ohne Differential Privacy können nicht starten.',
    set: 'Budget festlegen',
    change: 'Budget ändern',
  },
  card: {
    missing: 'Dieser Datensatz wurde auf diesem Computer nicht gefunden.',
    missingText:
      'Der Datensatz liegt möglicherweise auf einem anderen Computer, oder die gespeicherten Daten sind gesperrt.',
    all: 'Alle Fragestellungen',
    newVersionTitle: 'Neue Version importieren',
    newVersionHelp:
      'Damit ändern Sie Spalten oder Schwärzung; verwenden Sie sonst „Briefe hinzufügen“. Wählen Sie eine Datei mit allen Zeilen. Unveränderte Zeilen behalten die hier eingegebenen Labels und Formulare.',
    restorable: 'Labels oder Formulare, die sich aus früheren Versionen übernehmen lassen: {{rows}}.',
    restore: 'Werte übernehmen',
    openVersion: 'Version {{version}} öffnen',
    newVersion: 'Neue Version importieren …',
    verify: 'Gespeicherte Kopie prüfen',
    whole: 'Die gespeicherten Zeilen stimmen mit der unterschriebenen Version überein.',
    damaged:
      'Die gespeicherte Kopie passt nicht zu ihrer Prüfsumme und ist nicht verwendbar. Importieren Sie den Datensatz erneut, oder spielen Sie eine Sicherung ein.',
    permitted: 'Erlaubnis',
    misread:
      'Eine ältere Version von Cloister hat diesen Datensatz importiert und die Datei möglicherweise falsch gelesen.',
    misreadRemedy:
      'Importieren Sie {{file}} als neue Version und erteilen Sie die Erlaubnis erneut. Patienten mit Widerruf bleiben ausgeschlossen. Vorhandene Modelle ändern sich erst durch ein neues Training.',
    permittedHelp: 'welche Projekte diesen Datensatz verwenden dürfen, und bis wann',
    noConsent: 'Noch darf kein Projekt diese Version verwenden.',
    figures: 'Inhalt',
    facts: 'Steckbrief',
    source: 'Quelle',
    withLaterFiles: '{{file}} und spätere Dateien',
    sourceValue: '{{file}}, {{rows}} Zeilen gelesen, {{errors}} nicht lesbar',
    rowsInUse: 'Verwendete Zeilen',
    columns: 'Behaltene Spalten',
    split: {
      patient: 'nach Patienten',
      row: 'nach Zeilen (die Quelle hat keine Patienten-ID)',
      overlap: 'nach einer Datei, die einige Patienten in mehrere Teile legt',
      unchecked: 'nach einer Datei, die Patienten womöglich in mehrere Teile legt',
    },
    leftOut: 'Beim Import ausgeschlossen',
    leftOutValue:
      '{{empty}} ohne Text oder Label, {{identifiers}} mit Identifikatoren, {{duplicates}} Duplikate, {{outside}} außerhalb der Jahres-, Längen- oder Sprachgrenzen',
    withdrawnValue_one: '{{people}} Patient, seit dem Widerruf von allen Läufen ausgeschlossen',
    withdrawnValue_other: '{{people}} Patienten, seit dem Widerruf von allen Läufen ausgeschlossen',
    check: 'Prüfung auf Identifikatoren',
    values: 'Formularwerte',
    valuesRemoved: '{{values}} als Identifikatoren entfernt',
    checkValue: '{{findings}} Identifikatoren mit Version {{version}} der Prüfung gefunden. {{sample}}',
    sampleNone: 'Es wurden keine geschwärzten Texte kontrolliert.',
    sampleRead:
      '{{read}} geschwärzte Texte wurden kontrolliert. {{left}} enthielten übersehene Identifikatoren, die danach an {{again}} Stellen geschwärzt wurden.',
    use: 'Erlaubte Nutzung',
    useNone: 'noch nicht festgelegt',
    signedValue: '{{name}}, {{time}}',
    size: 'Speicherbedarf',
    lineage: 'Verwendung',
    lineageHelp: 'Läufe, die mit diesem Datensatz trainiert haben, und ihre Modelle',
    lineageNone: 'Kein Lauf hat diesen Datensatz verwendet.',
    roundsNone: 'noch keine',
    remove: 'Patientendaten oder Datensatz widerrufen …',
  },
};
