// The German translation of ../en/forms.ts.

import type { forms as english } from '../en/forms.ts';
import type { Texts } from '../texts.ts';

export const forms: Texts<typeof english> = {
  fields: 'Felder des Formulars',
  columnsHelp: 'Wählen Sie „{{use}}“ für jedes Feld des Formulars. Eine leere Zelle bedeutet „nicht angegeben“.',
  linearExtractor: 'Linearer Extraktor',
  extractor: 'Das eingebaute Modell trainiert einen linearen Extraktor, der keine Trainingseinstellungen hat.',
  datesRead: 'Das Formular hat ein Datumsfeld. Datumsangaben in Ihren Texten werden daher vor der Schwärzung gelesen.',
  schema: 'Formulardefinition',
  schemaHelp: 'Wählen Sie ein JSON Schema oder ein REDCap Data Dictionary.',
  schemaOptional: 'Ohne Definition werden die Feldtypen aus den Spalten abgeleitet.',
  schemaRefused: 'Diese Datei wurde nicht übernommen.',
  removeSchema: 'Definition entfernen',
  noColumns:
    'Keine Spalte ist ein Feld dieses Formulars, daher sind alle Formulare zunächst leer. Sie können sie nach dem Import in einer Prüfung ausfüllen.',
  needsSchema:
    'Das Formular dieses Datensatzes wurde aus seinen Zeilen abgeleitet, und Differential Privacy deckt es nicht ab. Importieren Sie die Tabelle erneut mit einer Formulardefinition.',
  published:
    'Alle Krankenhäuser sehen diese Felder. Differential Privacy deckt keine Typen oder Optionen ab, die aus Ihren Zeilen abgeleitet wurden.',
  schemaTooLarge:
    'Diese Datei wurde nicht übernommen, weil sie größer als {{size}} ist. Entfernen Sie die Felder, die Sie nicht brauchen.',
  letter: 'Text mit hervorgehobenen Textstellen',
  value: 'Wert',
  confidence: 'Konfidenz',
  doubt: 'Grund für die Prüfung',
  review: {
    title: 'Formulare prüfen',
    help: 'Vergleichen Sie die Werte des Modells mit den Briefen. Gespeicherte Formulare werden zu Labels.',
    noDataset: 'Importieren Sie zuerst auf der Seite „Daten“ eine Tabelle für die strukturierte Extraktion.',
    described:
      'Ein generatives Modell schlägt Werte allein anhand der Feldbeschreibungen vor. Gespeicherte Formulare werden zu Labels.',
    noModel:
      'Fügen Sie auf der Seite „Modelle“ ein generatives Modell hinzu, oder trainieren Sie ein Modell und wählen Sie „Dieses Modell verwenden“.',
    start: 'Prüfung starten',
    filling: 'Die Formulare werden ausgefüllt',
    position: 'Brief {{at}} von {{rows}}, unsicherste zuerst',
    letter: 'Brief',
    confidence: '{{share}} Konfidenz',
    differs: 'ersetzt einen anderen Wert im Datensatz',
    save: 'Speichern und weiter',
    skip: 'Überspringen',
    previous: 'Vorheriger Brief',
    keys: 'Tab wechselt zum nächsten Wert, Strg+Eingabe (⌘+Eingabe) speichert. Ein leerer Wert bedeutet „nicht angegeben“.',
    invalid: {
      number: 'Geben Sie eine einzelne Zahl ohne Tausendertrennzeichen ein.',
      date: 'Geben Sie das Datum als JJJJ-MM-TT ein.',
      text: 'Geben Sie Wörter ein, die im Brief vorkommen.',
    },
    batchEnd: 'Sie haben das Ende dieses Stapels von Briefen erreicht.',
    more: 'Weitere Briefe prüfen',
    end: 'Es gibt keine weiteren Briefe. Übersprungene Briefe erscheinen bei der nächsten Prüfung wieder.',
    keep: 'Datensatzversion erstellen',
    reviewed: 'Geprüfte Formulare in dieser Version: {{forms}}.',
  },
};
