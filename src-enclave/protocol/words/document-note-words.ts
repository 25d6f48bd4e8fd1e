// Notes on what documents hold and their texts do not: a part of note-words.ts.

export const documentNoteWords = {
  en: {
    'hidden-text': [
      '{count} text has comments, or words that are hidden, deleted or struck out. These are left out.',
      '{count} texts have comments, or words that are hidden, deleted or struck out. These are left out.',
    ],
    'unknown-signs': [
      '{count} text has signs that could not be read. They stand as \uFFFD: look whether a unit or a tick is among them.',
      '{count} texts have signs that could not be read. They stand as \uFFFD: look whether a unit or a tick is among them.',
    ],
    'parts-left-out': [
      '{count} text has a part that could not be read, such as a chart, a formula or an embedded file. It is left out.',
      '{count} texts have parts that could not be read, such as charts, formulas or embedded files. These are left out.',
    ],
    pictures: [
      '{count} text has pictures. Words in them are not read.',
      '{count} texts have pictures. Words in them are not read.',
    ],
    'page-heads': [
      '{count} letter has a header or footer, which is left out.',
      '{count} letters have headers or footers, which are left out.',
    ],
    'text-cut': [
      '{count} text breaks off before its end and is read that far. Does the export limit the length?',
      '{count} texts break off before their end and are read that far. Does the export limit the length?',
    ],
    'other-files': [
      '{count} file in the folder is of a kind that is not read, and is left out: {endings}.',
      '{count} files in the folder are of kinds that are not read, and are left out: {endings}.',
    ],
  },
  de: {
    'hidden-text': [
      '{count} Text enthält Kommentare oder ausgeblendete, gelöschte oder durchgestrichene Wörter. Sie werden weggelassen.',
      '{count} Texte enthalten Kommentare oder ausgeblendete, gelöschte oder durchgestrichene Wörter. Sie werden weggelassen.',
    ],
    'unknown-signs': [
      '{count} Text enthält Zeichen, die nicht lesbar sind. Sie stehen als \uFFFD: Sehen Sie nach, ob eine Einheit oder ein Haken darunter ist.',
      '{count} Texte enthalten Zeichen, die nicht lesbar sind. Sie stehen als \uFFFD: Sehen Sie nach, ob eine Einheit oder ein Haken darunter ist.',
    ],
    'parts-left-out': [
      '{count} Text enthält einen Teil, der nicht lesbar ist, etwa ein Diagramm, eine Formel oder eine eingebettete Datei. Er wird weggelassen.',
      '{count} Texte enthalten Teile, die nicht lesbar sind, etwa Diagramme, Formeln oder eingebettete Dateien. Sie werden weggelassen.',
    ],
    pictures: [
      '{count} Text enthält Bilder. Wörter darin werden nicht gelesen.',
      '{count} Texte enthalten Bilder. Wörter darin werden nicht gelesen.',
    ],
    'page-heads': [
      '{count} Brief hat eine Kopf- oder Fußzeile, die weggelassen wird.',
      '{count} Briefe haben Kopf- oder Fußzeilen, die weggelassen werden.',
    ],
    'text-cut': [
      '{count} Text bricht vor seinem Ende ab und wird bis dahin gelesen. Begrenzt der Export die Länge?',
      '{count} Texte brechen vor ihrem Ende ab und werden bis dahin gelesen. Begrenzt der Export die Länge?',
    ],
    'other-files': [
      '{count} Datei im Ordner ist von einer Art, die nicht gelesen wird, und wird weggelassen: {endings}.',
      '{count} Dateien im Ordner sind von Arten, die nicht gelesen werden, und werden weggelassen: {endings}.',
    ],
  },
} as const;
