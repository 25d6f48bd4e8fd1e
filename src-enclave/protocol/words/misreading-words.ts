// What may be wrong in a dataset that earlier readers have read: a part of note-words.ts.

export const misreadingWords = {
  en: {
    misread:
      'The dataset {dataset} was imported by an older Cloister, which misread some files without saying so. Its page in the app, or cloister dataset show, says what may be wrong. Import it again.',
    'misread-documents':
      'In letters, µg may have become mg, 10⁹ have become 109, and a corrected dose “4020 mg”. Hidden words may be in the texts; check boxes, answers in forms, footnotes and Chinese in PDFs may be missing.',
    'misread-attachments':
      'Of attachments in CDA, the name and address of the patient may be in the text unmasked. Of several attachments only the first was read.',
    'misread-markup':
      'Where texts were formatted, or kept as RTF or HTML, µg may have become mg and 10⁹ have become 109. Words after “<” may be missing, and names with accents unmasked.',
    'misread-cells':
      'Cells of workbooks may differ from what they show: keys without their leading zeros or as dates, dates four years early, 45% as 0.45.',
    'misread-hidden-rows':
      'If a filter hid rows, such as those without consent, they were imported too. A hidden sheet may have been read.',
    'misread-numbers': 'Numbers of more than 15 digits were rounded, so that two people may have one key.',
    'misread-exports':
      'A text over numbered rows stands as pieces. Where line breaks were written as \\n, or texts in base64 or hexadecimal, identifiers may be unmasked.',
  },
  de: {
    misread:
      'Der Datensatz {dataset} wurde mit einem älteren Cloister importiert, das manche Dateien falsch las, ohne es zu sagen. Seine Seite in der App oder cloister dataset show sagt, was falsch sein kann. Importieren Sie ihn neu.',
    'misread-documents':
      'In Briefen kann mg statt µg stehen, 109 statt 10⁹ und „4020 mg“ statt einer berichtigten Dosis. Ausgeblendete Wörter können im Text stehen; Kästchen, Antworten in Formularen, Fußnoten und Chinesisch in PDFs können fehlen.',
    'misread-attachments':
      'Bei Anhängen in CDA können Name und Anschrift des Patienten unmaskiert im Text stehen. Von mehreren Anhängen wurde nur der erste gelesen.',
    'misread-markup':
      'Wo Texte formatiert oder als RTF oder HTML gespeichert waren, kann mg statt µg und 109 statt 10⁹ stehen. Wörter nach „<“ können fehlen und Namen mit Akzenten unmaskiert sein.',
    'misread-cells':
      'Zellen von Arbeitsmappen können von dem abweichen, was sie zeigen: Kennungen ohne führende Nullen oder als Datum, Datumsangaben vier Jahre zu früh, 45% als 0.45.',
    'misread-hidden-rows':
      'Falls ein Filter Zeilen ausblendete, etwa die ohne Einwilligung, wurden sie mit importiert. Auch ein ausgeblendetes Blatt kann gelesen worden sein.',
    'misread-numbers':
      'Zahlen mit mehr als 15 Stellen wurden gerundet, sodass zwei Personen dieselbe Kennung haben können.',
    'misread-exports':
      'Ein Text über nummerierte Zeilen steht in Stücken da. Wo Zeilenumbrüche als \\n oder Texte in Base64 oder hexadezimal geschrieben waren, können Kennzeichen unmaskiert sein.',
  },
} as const;
