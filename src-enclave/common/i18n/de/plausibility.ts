// The German notes of the plausibility check, and those on datasets that an earlier release may have misread.

export const plausibilityNotes = {
  'prompts-templated':
    'In {{count}} von {{rows}} Zeilen enthält die Eingabe bereits die Markierungen einer Chat-Vorlage, etwa [INST]. Cloister wendet die Vorlage des Modells an, sodass das Modell beide erhielte. Exportieren Sie Eingaben und Antworten als reinen Text oder als Nachrichten.',
  'context-unused':
    'Die Aufgabe Chat verbindet eine Spalte namens instruction, prompt oder question mit ihrem Kontext.',
  'texts-numbers':
    'In {{count}} von {{rows}} Zeilen besteht der Text nur aus Zahlen oder Satzzeichen. Prüfen Sie, ob die richtige Spalte als Text verwendet wird.',
  'labels-fragments':
    'In {{count}} von {{rows}} Zeilen besteht ein Label aus Satzzeichen oder enthält überzählige Klammern oder Anführungszeichen: {{labels}}. Eine Liste von Labels wurde womöglich an den falschen Stellen getrennt.',
  'labels-joined':
    '{{count}} von {{all}} Labels bestehen aus anderen Labels: {{labels}}. Falls es Listen sind, trennen Sie die Einträge mit Semikolons und wählen Sie die Multi-Label-Klassifikation.',
  'label-stray':
    'In Zeile {{line}} enthält ein Label eine überzählige Klammer oder ein Anführungszeichen. Eine Liste von Labels wurde womöglich an der falschen Stelle getrennt.',
  'label-joined':
    'In Zeile {{line}} besteht ein Label aus anderen Labels. Falls es eine Liste ist, trennen Sie die Einträge in jeder Zeile mit Semikolons.',
  'labels-moved':
    'Zeile {{line}} hat nicht für jede Spalte ein Feld, sodass ihre Labels fehlen oder in der falschen Spalte stehen können. Prüfen Sie die Trennzeichen.',
  'labels-one-two':
    'Die Labels 1 und 2 sagen nicht, welche Klasse der Befund ist. Sensitivität und Schwellenwert beziehen sich auf 1, es sei denn, weniger als ein Viertel der Zeilen hat 2. Falls das falsch ist, benennen Sie die Labels in ja und nein um.',
  'spans-shifted':
    'In {{count}} der ersten {{rows}} annotierten Zeilen zerschneiden die Textstellen Wörter, ob ihre Positionen nun Zeichen, Bytes oder Grapheme zählen. Die Positionen müssen ab 0 zählen und das Ende ausschließen, und der Text darf nicht geändert worden sein.',
  'labels-everywhere_one': 'Fast jede Zeile hat das Label {{labels}}. Prüfen Sie, ob es als Label gemeint ist.',
  'labels-everywhere_other': 'Fast jede Zeile hat die Labels {{labels}}. Prüfen Sie, ob sie als Labels gemeint sind.',
  'fields-ignored_one':
    'Die Spalte {{columns}} wird ignoriert, obwohl sie ihrem Namen nach den Text, das Label oder die Auswahl der Zeilen betrifft.',
  'fields-ignored_other':
    'Die Spalten {{columns}} werden ignoriert, obwohl sie ihren Namen nach den Text, das Label oder die Auswahl der Zeilen betreffen.',
  'misread-label-values':
    'Vektoren wie [1, 0, 0, 1] oder die Werte von Ja/Nein-Spalten wurden womöglich als Namen von Labels gelesen.',
  'misread-label-lists':
    'Listen von Labels aus doccano, Label Studio, NumPy oder R wurden womöglich an den falschen Stellen getrennt.',
  'misread-codes':
    'Codes, die sich nur in Nullen am Ende unterscheiden, etwa 250.0 und 250.00, wurden womöglich zusammengelegt.',
  'misread-choices': 'Zeilen mit mehreren Auswahlen aus Label Studio haben womöglich ihre Labels verloren.',
  'misread-conll':
    'Wenn eine CoNLL-Datei ihre Token nummeriert hat, wurden die Nummern als Wörter gelesen. Von mehreren Spalten mit Tags wurde nur die letzte gelesen.',
  'misread-annotators':
    'Wenn der Ordner eine Datei pro annotierender Person enthielt, wurde jeder Text mehrfach gelesen, auch dort, wo er nicht annotiert war.',
  'misread-offsets':
    'Wenn die Positionen Bytes oder Grapheme zählten oder ein Text nach der Annotation geändert wurde, können Textstellen die falschen Wörter umfassen.',
  'misread-ratings':
    'Antworten, die als schlecht markiert oder vom Training ausgeschlossen waren, etwa mit „label: false“ oder „loss: false“, wurden als gute Antworten importiert.',
  'misread-responses': 'Antworten haben womöglich ihr Reasoning oder ihre HTML-Auszeichnung verloren.',
  'misread-parts':
    'Wurde eine OMOP-Tabelle in mehreren Dateien exportiert, etwa note.csv und note_2.csv, wurden womöglich nicht alle gelesen. Notizen oder Angaben zu ihren Patienten können fehlen.',
  'misread-form-values':
    'Die Zahlen und Datumsangaben der Formulare wurden nicht auf Identifikatoren geprüft. Eine Fallnummer oder ein Alter über 89 kann gespeichert sein, obwohl der Wert im Text geschwärzt wurde.',
  'misread-embedded':
    'Ein Brief, der als Base64 in ein XML-Dokument eingebettet war, wurde womöglich undekodiert gespeichert, sodass Identifikatoren darin nicht erkannt wurden.',
};
