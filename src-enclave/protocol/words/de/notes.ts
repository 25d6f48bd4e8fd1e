// German notes and warnings about source files, datasets and models, keyed by note code.

export const notes = {
  'hidden-sheets_one': 'Das Blatt {{sheets}} ist ausgeblendet und wird nicht gelesen.',
  'hidden-sheets_other': 'Diese Blätter sind ausgeblendet und werden nicht gelesen: {{sheets}}.',
  'hidden-rows_one':
    '{{count}} Zeile ist im Blatt ausgeblendet, durch einen Filter oder von Hand, und wird weggelassen.',
  'hidden-rows_other':
    '{{count}} Zeilen sind im Blatt ausgeblendet, durch einen Filter oder von Hand, und werden weggelassen.',
  'hidden-rows-read_one': '{{count}} Zeile ist im Blatt ausgeblendet und wird gelesen, wie Sie es gewählt haben.',
  'hidden-rows-read_other': '{{count}} Zeilen sind im Blatt ausgeblendet und werden gelesen, wie Sie es gewählt haben.',
  'lines-joined_one': '{{count}} Text steht in mehreren nummerierten Zeilen, die zusammengefügt werden.',
  'lines-joined_other': '{{count}} Texte stehen in mehreren nummerierten Zeilen, die zusammengefügt werden.',
  'lines-apart':
    'Die Zeilen sehen aus wie nummerierte Stücke von Texten, unterscheiden sich aber in {{column}}. Sie werden nicht zusammengefügt.',
  'lines-missing_one':
    '{{count}} zusammengefügtem Text fehlt eine seiner nummerierten Zeilen. War der Export vollständig?',
  'lines-missing_other': '{{count}} zusammengefügten Texten fehlen nummerierte Zeilen. War der Export vollständig?',
  escapes_one:
    'In {{count}} Text sind Umbrüche oder Tabulatoren ausgeschrieben, etwa als \\n. Sie werden als solche gelesen.',
  escapes_other:
    'In {{count}} Texten sind Umbrüche oder Tabulatoren ausgeschrieben, etwa als \\n. Sie werden als solche gelesen.',
  decoded_one: '{{count}} Text ist in Base64 oder hexadezimal geschrieben und wird dekodiert.',
  decoded_other: '{{count}} Texte sind in Base64 oder hexadezimal geschrieben und werden dekodiert.',
  'blobs-left-out_one':
    '{{count}} Zelle enthält in Base64 oder hexadezimal eine Datei, die kein Text ist (PDF, Word, Bild). Sie gilt als leer.',
  'blobs-left-out_other':
    '{{count}} Zellen enthalten in Base64 oder hexadezimal Dateien, die kein Text sind (PDF, Word, Bilder). Sie gelten als leer.',
  'repeating-forms_one':
    '{{count}} Zeile eines REDCap-Formulars oder -Ereignisses bekam, was zu ihrem Fall nur einmal erfragt wurde.',
  'repeating-forms_other':
    '{{count}} Zeilen von REDCap-Formularen oder -Ereignissen bekamen, was zu ihrem Fall nur einmal erfragt wurde.',
  'empty-parts_one': '{{count}} Datei des Ordners ist leer.',
  'empty-parts_other': '{{count}} Dateien des Ordners sind leer.',
  'parts-without-names_one': '{{count}} Datei des Ordners hat keine Namen über den Spalten und bekommt die der ersten.',
  'parts-without-names_other':
    '{{count}} Dateien des Ordners haben keine Namen über den Spalten und bekommen die der ersten.',
  'not-accepted_one':
    '{{count}} Zeile wurde im Annotationswerkzeug abgelehnt, übersprungen oder noch nicht annotiert und wird weggelassen.',
  'not-accepted_other':
    '{{count}} Zeilen wurden im Annotationswerkzeug abgelehnt, übersprungen oder noch nicht annotiert und werden weggelassen.',
  'spans-rejected_one': '{{count}} Textstelle wurde im Annotationswerkzeug abgelehnt und wird nicht gelernt.',
  'spans-rejected_other': '{{count}} Textstellen wurden im Annotationswerkzeug abgelehnt und werden nicht gelernt.',
  'several-annotations_one':
    '{{count}} Text wurde mehrmals annotiert. Gelesen wird seine Referenz, sonst die neueste Annotation.',
  'several-annotations_other':
    '{{count}} Texte wurden mehrmals annotiert. Gelesen wird ihre Referenz, sonst die neueste Annotation.',
  'annotations-left-out_one':
    '{{count}} Annotation ist weder Label noch Textstelle, etwa eine Relation, und wird weggelassen.',
  'annotations-left-out_other':
    '{{count}} Annotationen sind weder Labels noch Textstellen, etwa Relationen, und werden weggelassen.',
  'spans-in-parts_one': '{{count}} Textstelle hat Lücken. Jeder ihrer Teile wird als Textstelle gelesen.',
  'spans-in-parts_other': '{{count}} Textstellen haben Lücken. Jeder ihrer Teile wird als Textstelle gelesen.',
  'spans-overlap_one':
    'In Zeile {{rows}} überlappen sich Textstellen. Ein Wort kann nur zu einer gehören: Die längste bleibt.',
  'spans-overlap_other':
    'In {{count}} Zeilen überlappen sich Textstellen ({{rows}}). Ein Wort kann nur zu einer gehören: Die längste bleibt.',
  'spans-within-words_one':
    'In Zeile {{rows}} beginnt oder endet eine Textstelle mitten im Wort. Sie wird auf das ganze Wort erweitert.',
  'spans-within-words_other':
    'In {{count}} Zeilen beginnen oder enden Textstellen mitten im Wort ({{rows}}). Sie werden auf ganze Wörter erweitert.',
  'spans-masked':
    'In {{count}} der {{all}} Textstellen zum Trainieren sind identifizierende Angaben maskiert; das Modell lernt also die Masken. Soll es solche Angaben finden, behalten Sie sie in den Texten.',
  'hidden-text_one':
    '{{count}} Text enthält Kommentare oder ausgeblendete, gelöschte oder durchgestrichene Wörter. Sie werden weggelassen.',
  'hidden-text_other':
    '{{count}} Texte enthalten Kommentare oder ausgeblendete, gelöschte oder durchgestrichene Wörter. Sie werden weggelassen.',
  'unknown-signs_one':
    '{{count}} Text enthält Zeichen, die nicht lesbar sind. Sie stehen als \uFFFD: Sehen Sie nach, ob eine Einheit oder ein Haken darunter ist.',
  'unknown-signs_other':
    '{{count}} Texte enthalten Zeichen, die nicht lesbar sind. Sie stehen als \uFFFD: Sehen Sie nach, ob eine Einheit oder ein Haken darunter ist.',
  'parts-left-out_one':
    '{{count}} Text enthält einen Teil, der nicht lesbar ist, etwa ein Diagramm, eine Formel oder eine eingebettete Datei. Er wird weggelassen.',
  'parts-left-out_other':
    '{{count}} Texte enthalten Teile, die nicht lesbar sind, etwa Diagramme, Formeln oder eingebettete Dateien. Sie werden weggelassen.',
  pictures_one: '{{count}} Text enthält Bilder. Wörter darin werden nicht gelesen.',
  pictures_other: '{{count}} Texte enthalten Bilder. Wörter darin werden nicht gelesen.',
  'page-heads_one': '{{count}} Brief hat eine Kopf- oder Fußzeile, die weggelassen wird.',
  'page-heads_other': '{{count}} Briefe haben Kopf- oder Fußzeilen, die weggelassen werden.',
  'text-cut_one': '{{count}} Text bricht vor seinem Ende ab und wird bis dahin gelesen. Begrenzt der Export die Länge?',
  'text-cut_other':
    '{{count}} Texte brechen vor ihrem Ende ab und werden bis dahin gelesen. Begrenzt der Export die Länge?',
  'other-files_one':
    '{{count}} Datei im Ordner ist von einer Art, die nicht gelesen wird, und wird weggelassen: {{endings}}.',
  'other-files_other':
    '{{count}} Dateien im Ordner sind von Arten, die nicht gelesen werden, und werden weggelassen: {{endings}}.',
  misread:
    'Der Datensatz {{dataset}} wurde mit einer älteren Version von Cloister importiert, die manche Dateien ohne Hinweis falsch las. Seine Seite in der App oder cloister dataset show sagt, was falsch sein kann. Importieren Sie ihn neu.',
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
    'Ein Text über nummerierte Zeilen steht in Stücken da. Wo Zeilenumbrüche als \\n oder Texte in Base64 oder hexadezimal geschrieben waren, können Identifikatoren unmaskiert sein.',
  'encoding-guessed': 'Die Datei ist kein UTF-8 und sagt nicht, was sie ist. Sie sieht aus wie {{encoding}}.',
  'no-header': 'Die erste Zeile sieht nach Daten aus, nicht nach Namen. Die Spalten heißen 1, 2, 3…',
  'title-rows': 'Die Tabelle beginnt in Zeile {{line}}; was darüber steht, wird weggelassen.',
  'columns-renamed_one': '{{count}} Spalte hat keinen eigenen Namen und bekam einen.',
  'columns-renamed_other': '{{count}} Spalten haben keinen eigenen Namen und bekamen einen.',
  'short-rows_one': '{{count}} Zeile endet früher. Ihre letzten Zellen gelten als leer.',
  'short-rows_other': '{{count}} Zeilen enden früher. Ihre letzten Zellen gelten als leer.',
  'footer-rows_one': '{{count}} Zeile unter der Tabelle gehört nicht dazu und wird weggelassen.',
  'footer-rows_other': '{{count}} Zeilen unter der Tabelle gehören nicht dazu und werden weggelassen.',
  'header-again_one': 'Die Namen der Spalten kommen in {{count}} Zeile wieder, die weggelassen wird.',
  'header-again_other': 'Die Namen der Spalten kommen in {{count}} Zeilen wieder, die weggelassen werden.',
  'page-rows_one':
    '{{count}} Zeile in der Tabelle gehört nicht dazu, etwa eine Summe oder Seitenzahl, und wird weggelassen.',
  'page-rows_other':
    '{{count}} Zeilen in der Tabelle gehören nicht dazu, etwa Summen und Seitenzahlen, und werden weggelassen.',
  'quotes-over-lines_one':
    '{{count}} Text in Anführungszeichen geht über Zeilen, die eigene sein könnten. Sehen Sie nach, ob ein Zeichen fehlt.',
  'quotes-over-lines_other':
    '{{count}} Texte in Anführungszeichen gehen über Zeilen, die eigene sein könnten. Sehen Sie nach, ob ein Zeichen fehlt.',
  'wrong-letters_one': '{{count}} Buchstabe ist nicht in der Kodierung der Datei und steht als \uFFFD im Text.',
  'wrong-letters_other': '{{count}} Buchstaben sind nicht in der Kodierung der Datei und stehen als \uFFFD im Text.',
  'saved-twice_one':
    '{{count}} Text wurde zweimal als UTF-8 gespeichert, sodass aus ä Ã¤ wurde. Gelesen wird er, wie er war.',
  'saved-twice_other':
    '{{count}} Texte wurden zweimal als UTF-8 gespeichert, sodass aus ä Ã¤ wurde. Gelesen werden sie, wie sie waren.',
  'marked-up_one': '{{count}} Text ist als RTF oder HTML geschrieben. Gelesen wird, was er zeigt.',
  'marked-up_other': '{{count}} Texte sind als RTF oder HTML geschrieben. Gelesen wird, was sie zeigen.',
  'no-value_one': '{{count}} Zelle enthält NULL, NaN oder einen Fehler von Excel. Sie gilt als leer.',
  'no-value_other': '{{count}} Zellen enthalten NULL, NaN oder einen Fehler von Excel. Sie gelten als leer.',
  'cut-short': 'Die Datei endet mitten in einer Zeile. Wurde sie ganz exportiert und kopiert?',
  sheet: 'Die Arbeitsmappe hat mehrere Blätter. Gelesen wird „{{sheet}}“.',
  scans_one: '{{count}} PDF ist ein Scan ohne Text und wird weggelassen. Lassen Sie den Text zuerst erkennen.',
  scans_other: '{{count}} PDFs sind Scans ohne Text und werden weggelassen. Lassen Sie den Text zuerst erkennen.',
  'file-table': '{{file}} nennt die Briefe. Die übrigen Spalten gehören zu ihnen.',
  'entered-in-error_one': '{{count}} Eintrag ist als Fehleingabe markiert und wird weggelassen.',
  'entered-in-error_other': '{{count}} Einträge sind als Fehleingabe markiert und werden weggelassen.',
  'older-versions_one': '{{count}} ältere Fassung wird weggelassen: Gelesen wird die neueste.',
  'older-versions_other': '{{count}} ältere Fassungen werden weggelassen: Gelesen werden die neuesten.',
  deleted_one: '{{count}} Eintrag wurde auf dem Server gelöscht und wird weggelassen.',
  deleted_other: '{{count}} Einträge wurden auf dem Server gelöscht und werden weggelassen.',
  superseded_one: '{{count}} Dokument gilt als abgelöst und wird gelesen.',
  superseded_other: '{{count}} Dokumente gelten als abgelöst und werden gelesen.',
  extension: 'Der Name {{file}} sagt es nicht, aber der Inhalt ist: {{kind}}.',
  'several-kinds': 'Der Ordner enthält auch andere Arten von Daten, die weggelassen werden: {{kinds}}.',
  'links-left-out_one': '{{count}} Verknüpfung im Ordner wird nicht verfolgt.',
  'links-left-out_other': '{{count}} Verknüpfungen im Ordner werden nicht verfolgt.',
  'formula-cells_one': '{{count}} Zelle beginnt mit = oder @. Sie gilt als Text und wird nie ausgeführt.',
  'formula-cells_other': '{{count}} Zellen beginnen mit = oder @. Sie gelten als Text und werden nie ausgeführt.',
  'more-pages':
    '{{file}} ist eine Seite von dem, was der Server fand. Speichern Sie die nächsten in denselben Ordner und wählen Sie diesen.',
  'conversations-flattened_one':
    '{{count}} Gespräch hat eine Systemanweisung oder mehrere Wortwechsel, und die Spalte „prompt“ macht daraus eine einzige Frage. Die Aufgabe für Gespräche lässt es, wie es ist.',
  'conversations-flattened_other':
    '{{count}} Gespräche haben eine Systemanweisung oder mehrere Wortwechsel, und die Spalte „prompt“ macht aus jedem eine einzige Frage. Die Aufgabe für Gespräche lässt sie, wie sie sind.',
  'nested-left-out_one':
    '{{count}} Liste innerhalb einer Zeile wird weggelassen. Um aus ihrem Inhalt zu lernen, exportieren Sie eine Zeile je Eintrag.',
  'nested-left-out_other':
    '{{count}} Listen innerhalb von Zeilen werden weggelassen. Um aus ihrem Inhalt zu lernen, exportieren Sie eine Zeile je Eintrag.',
  'without-text_one': '{{count}} Eintrag enthält keinen Text und wird weggelassen.',
  'without-text_other': '{{count}} Einträge enthalten keinen Text und werden weggelassen.',
  'without-person_one': '{{count}} Eintrag gehört zu niemandem in der Liste der Patienten.',
  'without-person_other': '{{count}} Einträge gehören zu niemandem in der Liste der Patienten.',
  'attachments-left-out_one': '{{count}} Anhang ist kein Text (PDF, Bild) oder leer und wird weggelassen.',
  'attachments-left-out_other': '{{count}} Anhänge sind kein Text (PDF, Bilder) oder leer und werden weggelassen.',
  'outside-references_one':
    '{{count}} Anhang liegt anderswo und wurde nicht geholt. Exportieren Sie mit den Anhängen darin.',
  'outside-references_other':
    '{{count}} Anhänge liegen anderswo und wurden nicht geholt. Exportieren Sie mit den Anhängen darin.',
  'ids-unchecked_one': 'Die letzte Zeile wurde nicht auf doppelte Kennungen geprüft: Es sind zu viele.',
  'ids-unchecked_other': 'Die letzten {{count}} Zeilen wurden nicht auf doppelte Kennungen geprüft: Es sind zu viele.',
  'row-errors_one': '{{count}} Zeile ist nicht lesbar und wird beiseitegelegt.',
  'row-errors_other': '{{count}} Zeilen sind nicht lesbar und werden beiseitegelegt.',
  'rows-incomplete':
    '{{left}} von {{rows}} Zeilen werden weggelassen: {{withoutText}} ohne Text, {{withoutAnswer}} ohne Antwort.',
  'rows-drawn': '{{drawn}} von {{rows}} Zeilen wurden zufällig gezogen.',
  'answers-alike':
    '{{others}} von {{answers}} Antworten unterscheiden sich von einer anderen nur durch Groß- und Kleinschreibung und werden als eigene gelernt.',
  'one-answer':
    'Alle Zeilen zum Trainieren haben die Antwort {{answer}}. Andere Krankenhäuser haben die übrigen, also kann dieses teilnehmen.',
  'text-is-answer':
    'In {{same}} von {{rows}} Zeilen ist der Text selbst die Antwort, also sagt das Ergebnis nichts über andere Texte.',
  'cases-few_one':
    'Die Testzeilen haben {{count}} Fall mit „{{label}}“, zu wenig, um zu sagen, wie gut es gefunden wird. Eine Kreuzvalidierung testet an allen {{all}}.',
  'cases-few_other':
    'Die Testzeilen haben {{count}} Fälle mit „{{label}}“, zu wenige, um zu sagen, wie gut es gefunden wird. Eine Kreuzvalidierung testet an allen {{all}}.',
  'cases-few-labelled':
    'Die Testzeilen haben zu wenige Fälle mit „{{label}}“, um zu sagen, wie gut es gefunden wird. Vergeben Sie weitere Labels.',
  'positives-few':
    'Das Label „{{label}}“ hat zu wenige positive Fälle für ε {{epsilon, epsilon}}: Die Trainingsdaten enthalten {{positives}}, nötig sind etwa {{needed}}. Das Modell lernt darüber möglicherweise wenig oder nichts.',
  'positives-few-undescribed':
    'Das Label „{{label}}“ hat zu wenige positive Fälle für ε {{epsilon, epsilon}}: Die Trainingsdaten enthalten {{positives}}, nötig sind etwa {{needed}}. Das Modell lernt darüber möglicherweise wenig oder nichts. Beschreiben Sie den Befund mit --meanings in wenigen Worten; das verbraucht kein Privacy-Budget.',
  'positives-few-described':
    'Das Label „{{label}}“ hat wenige positive Fälle für ε {{epsilon, epsilon}}: Die Trainingsdaten enthalten {{positives}}, zum Lernen sind etwa {{needed}} nötig. Das Modell stützt sich vor allem auf die Beschreibung und kann daher auch Texte melden, die den Befund verneinen.',
  'labels-commas':
    'Kommas in „{{column}}“ gelten als Trennung von Antworten. Enthält eine Antwort ein Komma, trennen Sie mit Semikolons.',
  'labels-none_one': '{{count}} Zeile hat keine Antwort; es gilt, dass keine zutrifft.',
  'labels-none_other': '{{count}} Zeilen haben keine Antwort; es gilt, dass keine zutrifft.',
  'labels-unjoined_one': '{{count}} Kennung aus {{file}} gehört zu keinem Text. Ihre Antworten werden weggelassen.',
  'labels-unjoined_other':
    '{{count}} Kennungen aus {{file}} gehören zu keinem Text. Ihre Antworten werden weggelassen.',
  'labels-others_one': '{{count}} Antwort ist nicht unter den verlangten und wird weggelassen.',
  'labels-others_other': '{{count}} Antworten sind nicht unter den verlangten und werden weggelassen.',
  'labels-rare_one':
    '{{count}} von {{all}} Antworten hat weniger als {{fewest}} Trainingszeilen, wenig zum Lernen: {{labels}}.',
  'labels-rare_other':
    '{{count}} von {{all}} Antworten haben weniger als {{fewest}} Trainingszeilen, wenig zum Lernen: {{labels}}.',
  'labels-outside-noise':
    'Die Liste der Antworten stammt aus den Zeilen und hat kein Rauschen: Das Modell verrät, dass jede davon vorkommt.',
  'labels-proposed':
    'Ein Modell hat vorgeschlagen, welche Trainingszeilen ein Label bekommen. Die Testzeilen sind zufällig gezogen. Ein ε deckt diese Auswahl nicht ab.',
  'model-labelled':
    'Die Labels stammen von einem Modell: Die Kennzahlen sagen, wie gut dieses Modell mit jenem übereinstimmt.',
  'last-layer-left-out':
    'Das Modell kam mit einer letzten Schicht, die keine Texte einordnet. Sie wird weggelassen, und eine neue beginnt.',
  'pooling-ignored':
    'Cloister unterstützt diese Teile der sentence-transformers-Konfiguration des Modells nicht oder kann sie nicht lesen: {{parts}}. Sie werden ignoriert, daher kann das Modell weniger genau sein als veröffentlicht.',
  'classifier-left-out':
    'Das Modell kam mit einer Einordnung in andere Antworten ({{answers}}). Sie wird weggelassen, und eine neue beginnt.',
};
