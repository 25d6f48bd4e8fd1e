// The German translation of ../../en/screens/forms.ts.

import type { forms as english } from '../../en/screens/forms.ts';
import type { Translation } from '../../message.ts';

export const forms: Translation<typeof english> = {
  fields: 'Felder des Formulars',
  columnsHelp:
    'Enthält eine Spalte die Werte eines Felds, wählen Sie „{{use}}“. Eine leere Zelle bedeutet „nicht angegeben“.',
  linearExtractor: 'Linearer Extraktor',
  extractor: 'Das eingebaute Modell trainiert einen linearen Extraktor, der keine Trainingseinstellungen hat.',
  schema: 'Formulardefinition',
  schemaHelp: 'Wählen Sie ein JSON Schema oder ein REDCap Data Dictionary.',
  schemaOptional: 'Ohne Definition werden die Feldtypen aus den Spalten abgeleitet.',
  schemaRefused: 'Diese Definition wurde nicht übernommen.',
  removeSchema: 'Definition entfernen',
  noColumns:
    'Keine Spalte ist ein Feld dieses Formulars, daher sind alle Formulare zunächst leer. Sie können sie nach dem Import ausfüllen.',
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
  fill: 'Formulare ausfüllen',
  load: 'JSON Schema oder REDCap Dictionary laden…',
  useColumns: 'Vorhandene Werte aus den Spalten {{columns}} übernehmen',
  someColumns: 'Felder ohne Spalte werden nicht in das Formular übernommen.',
  startBlank: 'Alle Felder behalten und leer beginnen',
  datesNeedSigning:
    'Ein Datumsfeld braucht ungeschwärzte Datumsangaben. Dafür müssen zwei Personen unterschreiben, daher folgt der vollständige Import.',
  missing_one: 'Füllen Sie zuerst mindestens ein weiteres Formular aus.',
  missing_other: 'Füllen Sie zuerst mindestens {{count}} weitere Formulare aus.',
  editor: {
    open: 'Felder definieren…',
    apply: 'Diese Felder verwenden',
    add: 'Feld hinzufügen',
    field: 'Feld {{number}}',
    actions: 'Feld {{number}} verschieben oder entfernen',
    up: 'Nach oben',
    down: 'Nach unten',
    remove: 'Feld entfernen',
    title: 'Feldname',
    kind: 'Typ',
    unit: 'Einheit (optional)',
    options: 'Optionen (a, b, c)',
    description: 'Beschreibung (optional)',
    kinds: {
      integer: 'Ganze Zahl',
      number: 'Zahl',
      boolean: 'Ja oder nein',
      category: 'Auswahl',
      date: 'Datum',
      text: 'Kurzer Text',
    },
    problems: {
      noName: 'Benennen oder entfernen Sie dieses Feld.',
      twice: 'Ein anderes Feld hat diesen Namen. Ändern Sie ihn.',
      taken: 'Die Text- oder ID-Spalte hat diesen Namen. Ändern Sie ihn.',
      unit: 'Diese Einheit ist unbekannt. Verwenden Sie etwa kg, % oder mg/dL, oder keine.',
      options: 'Geben Sie mindestens zwei Optionen ein, alle verschieden und durch Kommas getrennt.',
    },
  },
  review: {
    model: 'Vorschläge von',
    trained: 'Das gewählte Modell',
    filling: 'Die nächsten Briefe werden vorbereitet',
    learning: 'Das Modell lernt aus Ihren letzten Formularen',
    unanswered: 'Sie haben {{fields}} nicht ausgefüllt.',
    saveUnanswered: 'Als „nicht angegeben“ speichern',
    blank: 'Vorschläge erscheinen, sobald sie sich an Ihren gespeicherten Formularen bewährt haben.',
    suggested: 'Vorschlag: {{value}}',
    score: '{{right}} von {{given}} stimmten bei ausgefüllten Formularen',
    hidden:
      'Der importierte Wert ist verborgen, weil er nicht im Brief steht. Lassen Sie das Feld leer, um ihn zu behalten.',
    title: 'Formulare prüfen',
    help: 'Vergleichen Sie die Werte des Modells mit den Briefen. Gespeicherte Formulare werden zu Labels.',
    noDataset: 'Importieren Sie zuerst auf der Startseite eine Tabelle für die strukturierte Extraktion.',
    start: 'Prüfung starten',
    invalid: {
      integer: 'Geben Sie eine einzelne ganze Zahl ohne Tausendertrennzeichen ein.',
      number: 'Geben Sie eine einzelne Zahl ohne Tausendertrennzeichen ein.',
      date: 'Geben Sie das Datum als JJJJ-MM-TT ein.',
      text: 'Geben Sie Wörter ein, die im Brief vorkommen.',
    },
    end: 'Es gibt keine weiteren Briefe. Übersprungene Briefe erscheinen bei der nächsten Prüfung wieder.',
    reviewed: 'Geprüfte Formulare in dieser Version: {{forms}}.',
  },
};
