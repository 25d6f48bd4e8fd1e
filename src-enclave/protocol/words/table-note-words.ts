// Notes on what workbooks hide and on how hospital systems export tables: a part of note-words.ts.

export const tableNoteWords = {
  en: {
    'hidden-sheets': [
      'The sheet {sheets} is hidden and is not read.',
      'These sheets are hidden and are not read: {sheets}.',
    ],
    'hidden-rows': [
      '{count} row is hidden in the sheet, by a filter or by hand, and is left out.',
      '{count} rows are hidden in the sheet, by a filter or by hand, and are left out.',
    ],
    'hidden-rows-read': [
      '{count} row is hidden in the sheet and is read, as you chose.',
      '{count} rows are hidden in the sheet and are read, as you chose.',
    ],
    'lines-joined': [
      '{count} text stands in several numbered rows, which are joined.',
      '{count} texts stand in several numbered rows, which are joined.',
    ],
    'lines-apart': 'The rows look like numbered pieces of texts, but differ in {column}. They are not joined.',
    'lines-missing': [
      '{count} joined text lacks one of its numbered rows. Was the export complete?',
      '{count} joined texts lack some of their numbered rows. Was the export complete?',
    ],
    escapes: [
      '{count} text has line breaks or tabs written out, as \\n. They are read as such.',
      '{count} texts have line breaks or tabs written out, as \\n. They are read as such.',
    ],
    decoded: [
      '{count} text is written in base64 or hexadecimal, and is decoded.',
      '{count} texts are written in base64 or hexadecimal, and are decoded.',
    ],
    'blobs-left-out': [
      '{count} cell holds a file in base64 or hexadecimal that is no text (PDF, Word, image). It is taken as empty.',
      '{count} cells hold files in base64 or hexadecimal that are no text (PDF, Word, images). They are taken as empty.',
    ],
    'repeating-forms': [
      '{count} row of a REDCap form or event got what was asked once of its record.',
      '{count} rows of REDCap forms or events got what was asked once of their record.',
    ],
    'empty-parts': ['{count} file of the folder is empty.', '{count} files of the folder are empty.'],
    'parts-without-names': [
      '{count} file of the folder has no names above its columns and gets those of the first.',
      '{count} files of the folder have no names above their columns and get those of the first.',
    ],
  },
  de: {
    'hidden-sheets': [
      'Das Blatt {sheets} ist ausgeblendet und wird nicht gelesen.',
      'Diese Blätter sind ausgeblendet und werden nicht gelesen: {sheets}.',
    ],
    'hidden-rows': [
      '{count} Zeile ist im Blatt ausgeblendet, durch einen Filter oder von Hand, und wird weggelassen.',
      '{count} Zeilen sind im Blatt ausgeblendet, durch einen Filter oder von Hand, und werden weggelassen.',
    ],
    'hidden-rows-read': [
      '{count} Zeile ist im Blatt ausgeblendet und wird gelesen, wie Sie es gewählt haben.',
      '{count} Zeilen sind im Blatt ausgeblendet und werden gelesen, wie Sie es gewählt haben.',
    ],
    'lines-joined': [
      '{count} Text steht in mehreren nummerierten Zeilen, die zusammengefügt werden.',
      '{count} Texte stehen in mehreren nummerierten Zeilen, die zusammengefügt werden.',
    ],
    'lines-apart':
      'Die Zeilen sehen aus wie nummerierte Stücke von Texten, unterscheiden sich aber in {column}. Sie werden nicht zusammengefügt.',
    'lines-missing': [
      '{count} zusammengefügtem Text fehlt eine seiner nummerierten Zeilen. War der Export vollständig?',
      '{count} zusammengefügten Texten fehlen nummerierte Zeilen. War der Export vollständig?',
    ],
    escapes: [
      'In {count} Text sind Umbrüche oder Tabulatoren ausgeschrieben, etwa als \\n. Sie werden als solche gelesen.',
      'In {count} Texten sind Umbrüche oder Tabulatoren ausgeschrieben, etwa als \\n. Sie werden als solche gelesen.',
    ],
    decoded: [
      '{count} Text ist in Base64 oder hexadezimal geschrieben und wird dekodiert.',
      '{count} Texte sind in Base64 oder hexadezimal geschrieben und werden dekodiert.',
    ],
    'blobs-left-out': [
      '{count} Zelle enthält in Base64 oder hexadezimal eine Datei, die kein Text ist (PDF, Word, Bild). Sie gilt als leer.',
      '{count} Zellen enthalten in Base64 oder hexadezimal Dateien, die kein Text sind (PDF, Word, Bilder). Sie gelten als leer.',
    ],
    'repeating-forms': [
      '{count} Zeile eines REDCap-Formulars oder -Ereignisses bekam, was zu ihrem Fall nur einmal erfragt wurde.',
      '{count} Zeilen von REDCap-Formularen oder -Ereignissen bekamen, was zu ihrem Fall nur einmal erfragt wurde.',
    ],
    'empty-parts': ['{count} Datei des Ordners ist leer.', '{count} Dateien des Ordners sind leer.'],
    'parts-without-names': [
      '{count} Datei des Ordners hat keine Namen über den Spalten und bekommt die der ersten.',
      '{count} Dateien des Ordners haben keine Namen über den Spalten und bekommen die der ersten.',
    ],
  },
} as const;
