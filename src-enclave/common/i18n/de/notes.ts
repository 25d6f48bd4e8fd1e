// German notes and warnings about source files, datasets and models, keyed by note code.

import { plausibilityNotes } from './plausibility.ts';

export const notes = {
  ...plausibilityNotes,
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
    'Die Zeilen sehen aus wie nummerierte Teile längerer Texte, unterscheiden sich aber in {{column}} und werden daher nicht zusammengefügt.',
  'lines-missing_one':
    '{{count}} zusammengefügtem Text fehlt eine seiner nummerierten Zeilen. Prüfen Sie, ob der Export vollständig ist.',
  'lines-missing_other':
    '{{count}} zusammengefügten Texten fehlen nummerierte Zeilen. Prüfen Sie, ob der Export vollständig ist.',
  escapes_one:
    '{{count}} Text enthält Escape-Sequenzen wie \\n. Sie werden in Zeilenumbrüche oder Tabulatoren umgewandelt.',
  escapes_other:
    '{{count}} Texte enthalten Escape-Sequenzen wie \\n. Sie werden in Zeilenumbrüche oder Tabulatoren umgewandelt.',
  decoded_one: '{{count}} Text ist in Base64 oder hexadezimal geschrieben und wird dekodiert.',
  decoded_other: '{{count}} Texte sind in Base64 oder hexadezimal geschrieben und werden dekodiert.',
  'blobs-left-out_one':
    '{{count}} Zelle enthält in Base64 oder hexadezimal eine Datei, die kein Text ist (PDF, Word, Bild). Sie gilt als leer.',
  'blobs-left-out_other':
    '{{count}} Zellen enthalten in Base64 oder hexadezimal Dateien, die kein Text sind (PDF, Word, Bilder). Sie gelten als leer.',
  'repeating-forms_one':
    '{{count}} Zeile eines wiederholten REDCap-Formulars oder -Ereignisses wurde um die einmalig erhobenen Felder ihres Falls ergänzt.',
  'repeating-forms_other':
    '{{count}} Zeilen wiederholter REDCap-Formulare oder -Ereignisse wurden um die einmalig erhobenen Felder ihres Falls ergänzt.',
  'files-not-read_one': '{{count}} Datei im Ordner wird nicht gelesen: {{files}}.',
  'files-not-read_other': '{{count}} Dateien im Ordner werden nicht gelesen: {{files}}.',
  'empty-parts_one': '{{count}} Datei des Ordners ist leer.',
  'empty-parts_other': '{{count}} Dateien des Ordners sind leer.',
  'parts-without-names_one':
    '{{count}} Datei im Ordner hat keine Kopfzeile, daher gelten die Spaltennamen der ersten Datei.',
  'parts-without-names_other':
    '{{count}} Dateien im Ordner haben keine Kopfzeile, daher gelten die Spaltennamen der ersten Datei.',
  'not-accepted_one':
    '{{count}} Zeile wurde im Annotationswerkzeug abgelehnt, übersprungen oder noch nicht annotiert und wird weggelassen.',
  'not-accepted_other':
    '{{count}} Zeilen wurden im Annotationswerkzeug abgelehnt, übersprungen oder noch nicht annotiert und werden weggelassen.',
  'spans-rejected_one':
    '{{count}} Textstelle wurde im Annotationswerkzeug abgelehnt und wird nicht zum Training verwendet.',
  'spans-rejected_other':
    '{{count}} Textstellen wurden im Annotationswerkzeug abgelehnt und werden nicht zum Training verwendet.',
  'several-annotations_one':
    '{{count}} Text wurde mehrmals annotiert. Es gilt die Referenzannotation oder, wenn sie fehlt, die neueste.',
  'several-annotations_other':
    '{{count}} Texte wurden mehrmals annotiert. Es gilt die Referenzannotation oder, wenn sie fehlt, die neueste.',
  'annotations-left-out_one':
    '{{count}} Annotation ist weder Label noch Textstelle, etwa eine Relation, und wird weggelassen.',
  'annotations-left-out_other':
    '{{count}} Annotationen sind weder Labels noch Textstellen, etwa Relationen, und werden weggelassen.',
  'spans-in-parts_one': '{{count}} Textstelle hat Lücken. Jeder ihrer Teile wird als Textstelle gelesen.',
  'spans-in-parts_other': '{{count}} Textstellen haben Lücken. Jeder ihrer Teile wird als Textstelle gelesen.',
  'spans-unlabelled_one': '{{count}} markierte Textstelle hat kein Label und wird weggelassen.',
  'spans-unlabelled_other': '{{count}} markierte Textstellen haben kein Label und werden weggelassen.',
  'other-layers_one': '{{count}} Annotation gehört zu einer anderen Ebene und wird weggelassen.',
  'other-layers_other': '{{count}} Annotationen gehören zu anderen Ebenen und werden weggelassen.',
  'features-left-out_one':
    '{{count}} Attribut einer Textstelle, etwa eine Verneinung oder ein Kommentar, wird weggelassen.',
  'features-left-out_other':
    '{{count}} Attribute von Textstellen, etwa Verneinungen oder Kommentare, werden weggelassen.',
  'span-columns':
    'Die Labels der Spalte „spans“ stammen aus: {{layers}}. Um nur eine Ebene zu lernen, wählen Sie eine dieser Spalten: {{columns}}.',
  'tags-unnamed_one':
    'Die Tags von {{count}} Zeile sind Zahlen ohne Namen. Exportieren Sie den Datensatz als Parquet, oder wählen Sie einen Ordner, der auch seine dataset_info.json enthält.',
  'tags-unnamed_other':
    'Die Tags von {{count}} Zeilen sind Zahlen ohne Namen. Exportieren Sie den Datensatz als Parquet, oder wählen Sie einen Ordner, der auch seine dataset_info.json enthält.',
  'offsets-bytes_one': 'Die Positionen der Textstellen zählen UTF-8-Bytes. Sie werden in {{count}} Zeile umgerechnet.',
  'offsets-bytes_other':
    'Die Positionen der Textstellen zählen UTF-8-Bytes. Sie werden in {{count}} Zeilen umgerechnet.',
  'offsets-graphemes_one':
    'Die Positionen der Textstellen zählen Grapheme (sichtbare Zeichen). Sie werden in {{count}} Zeile umgerechnet.',
  'offsets-graphemes_other':
    'Die Positionen der Textstellen zählen Grapheme (sichtbare Zeichen). Sie werden in {{count}} Zeilen umgerechnet.',
  'annotators-agree_one':
    '{{count}} Text steht mit denselben Annotationen in mehreren Dateien und wird einmal gelesen.',
  'annotators-agree_other':
    '{{count}} Texte stehen mit denselben Annotationen in mehreren Dateien und werden einmal gelesen.',
  'annotators-one_one':
    '{{count}} Text ist in der Datei einer Person annotiert und in einer anderen nicht. Die annotierte Fassung wird verwendet.',
  'annotators-one_other':
    '{{count}} Texte sind in der Datei einer Person annotiert und in einer anderen nicht. Die annotierten Fassungen werden verwendet.',
  'annotators-differ_one':
    'Bei {{count}} Text widersprechen sich die Annotationen. Er wird weggelassen. Klären Sie die Unterschiede im Annotationswerkzeug, oder wählen Sie die Dateien einer Person.',
  'annotators-differ_other':
    'Bei {{count}} Texten widersprechen sich die Annotationen. Sie werden weggelassen. Klären Sie die Unterschiede im Annotationswerkzeug, oder wählen Sie die Dateien einer Person.',
  'annotators-curated_one':
    '{{count}} Annotationsdatei wird weggelassen, weil es eine kuratierte Fassung ihres Dokuments gibt.',
  'annotators-curated_other':
    '{{count}} Annotationsdateien werden weggelassen, weil es kuratierte Fassungen ihrer Dokumente gibt.',
  'spans-differ_one':
    'Zeile {{rows}} wiederholt einen früheren Text mit anderen Textstellen. Beide Zeilen werden verwendet. Prüfen Sie, ob sich die Annotationen widersprechen.',
  'spans-differ_other':
    '{{count}} Zeilen wiederholen einen früheren Text mit anderen Textstellen ({{rows}}). Alle werden verwendet. Prüfen Sie, ob sich die Annotationen widersprechen.',
  'spans-overlap_one':
    'In Zeile {{rows}} überlappen sich Textstellen. Ein Wort kann nur zu einer gehören: Die längste bleibt.',
  'spans-overlap_other':
    'In {{count}} Zeilen überlappen sich Textstellen ({{rows}}). Ein Wort kann nur zu einer gehören: Die längste bleibt.',
  'spans-within-words_one':
    'In Zeile {{rows}} beginnt oder endet eine Textstelle mitten im Wort. Sie wird auf das ganze Wort erweitert.',
  'spans-within-words_other':
    'In {{count}} Zeilen beginnen oder enden Textstellen mitten im Wort ({{rows}}). Sie werden auf ganze Wörter erweitert.',
  'spans-masked':
    'In {{count}} der {{all}} Textstellen im Trainingsdatensatz sind Identifikatoren geschwärzt; das Modell lernt also die Platzhalter. Soll es Identifikatoren finden, behalten Sie diese in den Texten.',
  'hidden-text_one':
    '{{count}} Text enthält Kommentare oder ausgeblendete, gelöschte oder durchgestrichene Wörter. Sie werden weggelassen.',
  'hidden-text_other':
    '{{count}} Texte enthalten Kommentare oder ausgeblendete, gelöschte oder durchgestrichene Wörter. Sie werden weggelassen.',
  'unknown-signs_one':
    '{{count}} Text enthält unlesbare Zeichen, dargestellt als \uFFFD. Prüfen Sie, ob eine Einheit oder ein Häkchen verloren ging.',
  'unknown-signs_other':
    '{{count}} Texte enthalten unlesbare Zeichen, dargestellt als \uFFFD. Prüfen Sie, ob eine Einheit oder ein Häkchen verloren ging.',
  'parts-left-out_one':
    '{{count}} Text enthält einen unlesbaren Teil, etwa ein Diagramm, eine Formel oder eine eingebettete Datei. Dieser Teil wird weggelassen.',
  'parts-left-out_other':
    '{{count}} Texte enthalten unlesbare Teile, etwa Diagramme, Formeln oder eingebettete Dateien. Diese Teile werden weggelassen.',
  pictures_one: '{{count}} Text enthält Bilder. Wörter darin werden nicht gelesen.',
  pictures_other: '{{count}} Texte enthalten Bilder. Wörter darin werden nicht gelesen.',
  'page-heads_one': '{{count}} Dokument hat eine Kopf- oder Fußzeile, die weggelassen wird.',
  'page-heads_other': '{{count}} Dokumente haben Kopf- oder Fußzeilen, die weggelassen werden.',
  'text-cut_one':
    '{{count}} Text ist abgeschnitten; nur der vorhandene Teil wird gelesen. Prüfen Sie, ob der Export die Textlänge begrenzt.',
  'text-cut_other':
    '{{count}} Texte sind abgeschnitten; nur der vorhandene Teil wird gelesen. Prüfen Sie, ob der Export die Textlänge begrenzt.',
  'other-files_one': '{{count}} Datei im Ordner hat einen nicht unterstützten Typ und wird weggelassen: {{endings}}.',
  'other-files_other':
    '{{count}} Dateien im Ordner haben nicht unterstützte Typen und werden weggelassen: {{endings}}.',
  misread:
    'Der Datensatz {{dataset}} wurde mit einer älteren Version von Cloister importiert, die manche Dateien ohne Warnung falsch las. Einzelheiten zeigt die Seite des Datensatzes in der App. Importieren Sie den Datensatz erneut.',
  'misread-documents':
    'In Dokumenten kann mg statt µg stehen, 109 statt 10⁹ und „4020 mg“ statt einer von 40 auf 20 mg korrigierten Dosis. Ausgeblendete Wörter können enthalten sein. Kontrollkästchen, Formularfelder, Fußnoten und chinesischer Text in PDFs können fehlen.',
  'misread-attachments':
    'Text aus CDA-Anhängen kann Name und Anschrift des Patienten ungeschwärzt enthalten. Von mehreren Anhängen wurde nur der erste gelesen.',
  'misread-markup':
    'In formatierten Texten, RTF oder HTML kann mg statt µg und 109 statt 10⁹ stehen. Wörter nach „<“ können fehlen, und Namen mit Akzenten können ungeschwärzt sein.',
  'misread-cells':
    'Importierte Zellen können von der Anzeige in der Arbeitsmappe abweichen: Kennungen ohne führende Nullen oder als Datum, Datumsangaben vier Jahre zu früh, 45% als 0.45.',
  'misread-hidden-rows':
    'Falls ein Filter Zeilen ausblendete, etwa die ohne Einwilligung, wurden sie mit importiert. Auch ein ausgeblendetes Blatt kann gelesen worden sein.',
  'misread-numbers':
    'Zahlen mit mehr als 15 Stellen wurden gerundet, sodass zwei Patienten dieselbe Kennung haben können.',
  'misread-exports':
    'Texte, die sich über nummerierte Zeilen erstrecken, wurden in Einzelteilen importiert. In Texten mit \\n als Zeilenumbruch, in Base64 oder in Hexadezimalform können Identifikatoren ungeschwärzt sein.',
  'encoding-guessed': 'Die Datei ist kein UTF-8 und gibt ihre Kodierung nicht an. Vermutlich ist es {{encoding}}.',
  'no-header': 'Die erste Zeile sieht nach Daten aus, nicht nach einer Kopfzeile. Die Spalten heißen 1, 2, 3…',
  'title-rows': 'Die Tabelle beginnt in Zeile {{line}}. Die Zeilen darüber werden weggelassen.',
  'columns-renamed_one': '{{count}} Spalte hat einen leeren oder doppelten Namen und wurde umbenannt.',
  'columns-renamed_other': '{{count}} Spalten haben leere oder doppelte Namen und wurden umbenannt.',
  'short-rows_one': '{{count}} Zeile hat zu wenige Zellen. Die fehlenden Zellen gelten als leer.',
  'short-rows_other': '{{count}} Zeilen haben zu wenige Zellen. Die fehlenden Zellen gelten als leer.',
  'footer-rows_one': '{{count}} Zeile unter der Tabelle gehört nicht dazu und wird weggelassen.',
  'footer-rows_other': '{{count}} Zeilen unter der Tabelle gehören nicht dazu und werden weggelassen.',
  'header-again_one': '{{count}} Zeile wiederholt die Kopfzeile und wird weggelassen.',
  'header-again_other': '{{count}} Zeilen wiederholen die Kopfzeile und werden weggelassen.',
  'page-rows_one':
    '{{count}} Zeile in der Tabelle gehört nicht dazu, etwa eine Summe oder Seitenzahl, und wird weggelassen.',
  'page-rows_other':
    '{{count}} Zeilen in der Tabelle gehören nicht dazu, etwa Summen und Seitenzahlen, und werden weggelassen.',
  'quotes-over-lines_one':
    '{{count}} Text in Anführungszeichen umfasst Zeilen, die wie eigene Tabellenzeilen aussehen. Prüfen Sie, ob ein Anführungszeichen fehlt.',
  'quotes-over-lines_other':
    '{{count}} Texte in Anführungszeichen umfassen Zeilen, die wie eigene Tabellenzeilen aussehen. Prüfen Sie, ob Anführungszeichen fehlen.',
  'wrong-letters_one': '{{count}} Zeichen ist in der Kodierung der Datei ungültig und erscheint im Text als \uFFFD.',
  'wrong-letters_other':
    '{{count}} Zeichen sind in der Kodierung der Datei ungültig und erscheinen im Text als \uFFFD.',
  'saved-twice_one':
    '{{count}} Text wurde doppelt als UTF-8 kodiert, sodass aus ä Ã¤ wurde. Die ursprünglichen Zeichen werden wiederhergestellt.',
  'saved-twice_other':
    '{{count}} Texte wurden doppelt als UTF-8 kodiert, sodass aus ä Ã¤ wurde. Die ursprünglichen Zeichen werden wiederhergestellt.',
  'marked-up_one': '{{count}} Text liegt als RTF oder HTML vor. Nur der sichtbare Text wird gelesen.',
  'marked-up_other': '{{count}} Texte liegen als RTF oder HTML vor. Nur der sichtbare Text wird gelesen.',
  'no-value_one': '{{count}} Zelle enthält NULL, NaN oder einen Fehler von Excel. Sie gilt als leer.',
  'no-value_other': '{{count}} Zellen enthalten NULL, NaN oder einen Fehler von Excel. Sie gelten als leer.',
  'cut-short': 'Die Datei endet mitten in einer Zeile. Prüfen Sie, ob sie vollständig exportiert und kopiert wurde.',
  sheet: 'Die Arbeitsmappe hat mehrere Blätter. Gelesen wird „{{sheet}}“.',
  'scanned-pages_one':
    '{{count}} Dokument scheint gescannte Seiten zu haben, deren Wörter nicht gelesen werden. Führen Sie zuerst eine Texterkennung (OCR) aus.',
  'scanned-pages_other':
    '{{count}} Dokumente scheinen gescannte Seiten zu haben, deren Wörter nicht gelesen werden. Führen Sie zuerst eine Texterkennung (OCR) aus.',
  scans_one:
    '{{count}} PDF ist ein Scan ohne Text, abgesehen von Stempeln, und wird weggelassen. Führen Sie zuerst eine Texterkennung (OCR) aus.',
  scans_other:
    '{{count}} PDFs sind Scans ohne Text, abgesehen von Stempeln, und werden weggelassen. Führen Sie zuerst eine Texterkennung (OCR) aus.',
  'file-table':
    '{{file}} listet die Dokumente nach Dateinamen auf. Die übrigen Spalten werden den passenden Dokumenten zugeordnet.',
  'entered-in-error_one': '{{count}} Eintrag ist als Fehleingabe markiert und wird weggelassen.',
  'entered-in-error_other': '{{count}} Einträge sind als Fehleingabe markiert und werden weggelassen.',
  'older-versions_one': '{{count}} ältere Fassung wird weggelassen: Gelesen wird die neueste.',
  'older-versions_other': '{{count}} ältere Fassungen werden weggelassen: Gelesen werden die neuesten.',
  deleted_one: '{{count}} Eintrag wurde auf dem Server gelöscht und wird weggelassen.',
  deleted_other: '{{count}} Einträge wurden auf dem Server gelöscht und werden weggelassen.',
  superseded_one: '{{count}} Dokument ist als ersetzt markiert, wird aber trotzdem gelesen.',
  superseded_other: '{{count}} Dokumente sind als ersetzt markiert, werden aber trotzdem gelesen.',
  extension: 'Die Endung von {{file}} passt nicht zum Inhalt. Erkanntes Format: {{kind}}.',
  'several-kinds': 'Der Ordner enthält auch Daten in anderen Formaten, die weggelassen werden: {{kinds}}.',
  'links-left-out_one': '{{count}} symbolischer Link im Ordner wird übersprungen.',
  'links-left-out_other': '{{count}} symbolische Links im Ordner werden übersprungen.',
  'formula-cells_one': '{{count}} Zelle beginnt mit = oder @. Sie gilt als Text und wird nie ausgeführt.',
  'formula-cells_other': '{{count}} Zellen beginnen mit = oder @. Sie gelten als Text und werden nie ausgeführt.',
  'more-pages':
    '{{file}} ist nur eine Seite der Suchergebnisse des Servers. Speichern Sie die übrigen Seiten im selben Ordner, und importieren Sie diesen Ordner.',
  'conversations-flattened_one':
    '{{count}} Gespräch hat eine Systemanweisung oder mehrere Beiträge, die die Spalte „prompt“ zu einem Prompt zusammenfasst. Wählen Sie die Aufgabe Chat, um die Beiträge zu erhalten.',
  'conversations-flattened_other':
    '{{count}} Gespräche haben eine Systemanweisung oder mehrere Beiträge, die die Spalte „prompt“ zu je einem Prompt zusammenfasst. Wählen Sie die Aufgabe Chat, um die Beiträge zu erhalten.',
  'rows-excluded_one':
    '{{count}} Zeile ist als schlechte Antwort markiert, etwa mit „label: false“, und wird ausgelassen.',
  'rows-excluded_other':
    '{{count}} Zeilen sind als schlechte Antworten markiert, etwa mit „label: false“, und werden ausgelassen.',
  'earlier-reading_one':
    'Dieser Lauf begann mit Cloister 0.3.0 oder älter und liest {{count}} Zeile weiterhin wie jene Version: Er lässt die Spalte „context“, Dialoge mit anderen Spaltennamen und Antworten in Form von JSON-Objekten aus. Starten Sie einen neuen Lauf, um sie einzubeziehen.',
  'earlier-reading_other':
    'Dieser Lauf begann mit Cloister 0.3.0 oder älter und liest {{count}} Zeilen weiterhin wie jene Version: Er lässt die Spalte „context“, Dialoge mit anderen Spaltennamen und Antworten in Form von JSON-Objekten aus. Starten Sie einen neuen Lauf, um sie einzubeziehen.',
  'responses-excluded_one': '{{count}} Antwort ist vom Training ausgeschlossen, etwa mit „loss: false“.',
  'responses-excluded_other': '{{count}} Antworten sind vom Training ausgeschlossen, etwa mit „loss: false“.',
  'reasoning-left-out_one': 'Das Reasoning von {{count}} Trainingsantwort wird ausgelassen.',
  'reasoning-left-out_other': 'Das Reasoning von {{count}} Trainingsantworten wird ausgelassen.',
  'reasoning-earlier-turns_one':
    '{{count}} Antwort mit Reasoning ist nicht die letzte ihres Gesprächs und dient daher nur als Kontext. Um sie zu trainieren, ergänzen Sie eine Zeile, die mit ihr endet.',
  'reasoning-earlier-turns_other':
    '{{count}} Antworten mit Reasoning sind nicht die letzten ihres Gesprächs und dienen daher nur als Kontext. Um sie zu trainieren, ergänzen Sie Zeilen, die mit ihnen enden.',
  'entity-across-items_one':
    '{{count}} Trainingszeile enthält eine Entität, die in den nächsten Listenpunkt oder Absatz reicht. Das Modell findet jeden Teil als eigene Entität.',
  'entity-across-items_other':
    '{{count}} Trainingszeilen enthalten eine Entität, die in den nächsten Listenpunkt oder Absatz reicht. Das Modell findet jeden Teil als eigene Entität.',
  'system-not-saved_one':
    '{{count}} Trainingsgespräch hat eine eigene Systemanweisung, die nicht mit dem Modell gespeichert wird. Senden Sie sie mit jeder Anfrage.',
  'system-not-saved_other':
    '{{count}} Trainingsgespräche haben eine eigene Systemanweisung, die nicht mit dem Modell gespeichert wird. Senden Sie sie mit jeder Anfrage.',
  'nested-left-out_one':
    '{{count}} Liste innerhalb einer Zeile wird weggelassen. Um aus ihrem Inhalt zu lernen, exportieren Sie eine Zeile je Eintrag.',
  'nested-left-out_other':
    '{{count}} Listen innerhalb von Zeilen werden weggelassen. Um aus ihrem Inhalt zu lernen, exportieren Sie eine Zeile je Eintrag.',
  'without-text_one': '{{count}} Eintrag enthält keinen Text und wird weggelassen.',
  'without-text_other': '{{count}} Einträge enthalten keinen Text und werden weggelassen.',
  'without-person_one': '{{count}} Eintrag passt zu niemandem in der Patientenliste.',
  'without-person_other': '{{count}} Einträge passen zu niemandem in der Patientenliste.',
  'attachments-left-out_one': '{{count}} Anhang ist kein Text (PDF, Bild) oder leer und wird weggelassen.',
  'attachments-left-out_other': '{{count}} Anhänge sind kein Text (PDF, Bilder) oder leer und werden weggelassen.',
  'outside-references_one':
    '{{count}} Anhang ist extern gespeichert und wurde nicht heruntergeladen. Exportieren Sie die Daten mit eingebetteten Anhängen.',
  'outside-references_other':
    '{{count}} Anhänge sind extern gespeichert und wurden nicht heruntergeladen. Exportieren Sie die Daten mit eingebetteten Anhängen.',
  'ids-unchecked_one': 'Die letzte Zeile wurde nicht auf doppelte Kennungen geprüft, weil es zu viele Zeilen gibt.',
  'ids-unchecked_other':
    'Die letzten {{count}} Zeilen wurden nicht auf doppelte Kennungen geprüft, weil es zu viele Zeilen gibt.',
  'row-errors_one': '{{count}} Zeile ist nicht lesbar und wird weggelassen.',
  'row-errors_other': '{{count}} Zeilen sind nicht lesbar und werden weggelassen.',
  'rows-incomplete':
    '{{left}} von {{rows}} Zeilen werden weggelassen: {{withoutText}} ohne Text, {{withoutAnswer}} ohne Label oder Antwort.',
  'rows-on-disk':
    'Um Arbeitsspeicher zu sparen, belegt die lineare Stufe etwa {{gigabytes}} GB in verschlüsselten temporären Dateien.',
  'patients-withdrawn':
    'Patienten in dieser Datei, für deren ID in dieser oder anderer Schreibweise ein Widerruf vorliegt: {{patients}}. Ihre Zeilen werden nicht verwendet.',
  'refusals-outweighed':
    'Patienten, deren Daten weiter verwendet werden, weil sie nach dem Datum dieser Ablehnung eingewilligt haben: {{patients}}. Wenn das Datum falsch ist, erfassen Sie einen Widerruf.',
  'retraction-without-id':
    'Dieser Export löscht oder ersetzt Ressourcen, ohne ihre IDs zu nennen. Gespeicherte Briefe werden daher vielleicht weiter verwendet. Exportieren Sie diese Briefe mit dem Status entered-in-error.',
  'letters-withdrawn':
    'Patienten mit einem Widerruf für {{title}}, deren Texte auch in dieser Datei stehen: {{patients}}. Ihre Zeilen werden nicht verwendet.',
  'ids-withdrawn-elsewhere':
    'Patienten-IDs in dieser Datei, deren Widerruf nur für {{title}} gilt: {{patients}}. Ihre Zeilen werden hier verwendet. Wenn es dieselben Patienten sind, wenden Sie den Widerruf auf alle Datensätze an.',
  'consent-refused':
    'Laut „{{column}}“ haben einige Patienten nicht eingewilligt, aber ihre Zeilen werden verwendet: {{rows}}. Entfernen Sie diese Patienten aus der Datei, sofern die Spalte nichts anderes bedeutet.',
  'consent-unclear':
    'Zeilen, in denen „{{column}}“ leer ist oder weder Ja noch Nein enthält: {{rows}}. Sie werden nicht ausgelassen. Prüfen Sie, ob diese Patienten eingewilligt haben.',
  'rows-restricted':
    'Dokumente, die trotz der Vertraulichkeitsstufe „restricted“ oder „very restricted“ verwendet werden: {{rows}}. Entfernen Sie sie aus dem Export, sofern Ihre Erlaubnis sie nicht abdeckt.',
  'patients-recognised':
    'Die Spalte „{{column}}“ bezeichnet die Patienten, daher bleiben die Zeilen jedes Patienten zusammen.',
  'rows-without-consent':
    'Ausgelassene Zeilen, für die die Datei eine Ablehnung, eine Sperre oder keine Einwilligung enthält: {{rows}}.',
  'rows-withdrawn':
    'Ausgelassene Zeilen von Patienten, deren Ablehnung oder Widerruf auf diesem Computer vermerkt ist: {{rows}}.',
  'rows-unredactable':
    'Ausgelassene Zeilen, deren Sprache die De-Identifizierung nicht unterstützt: {{rows}}. Die erste ist Zeile {{first}}.',
  'rows-drawn': '{{drawn}} von {{rows}} Zeilen wurden zufällig gezogen.',
  'notes-joined':
    'Die Texte jedes Patienten wurden zu einem Text zusammengefügt (Zeilen: {{rows}}, Patienten: {{patients}}). In den Ergebnissen ist eine Zeile ein Patient.',
  'labels-of-patients':
    'Alle Zeilen eines Patienten haben jeweils dasselbe Label. Wenn das Label den Patienten beschreibt und nicht aus jedem Text hervorgeht, trainieren Sie mit Labels auf Patientenebene.',
  'answers-alike':
    '{{others}} von {{answers}} Labels unterscheiden sich von einem anderen nur durch Groß- und Kleinschreibung oder einen Punkt und gelten als eigene Labels.',
  'one-answer':
    'Alle Trainingszeilen haben das Label {{answer}}. Dieses Krankenhaus kann trotzdem teilnehmen, weil andere Krankenhäuser die übrigen Labels beisteuern können.',
  'text-is-answer':
    'In {{same}} von {{rows}} Zeilen ist der Text mit dem Label oder der Antwort identisch, daher sagt das Ergebnis nichts über andere Texte.',
  'cases-few_one':
    'Der Testdatensatz hat {{count}} Fall mit „{{label}}“, zu wenig, um die Sensitivität zu messen. Mit einer Kreuzvalidierung testen Sie an allen {{all}} Fällen.',
  'cases-few_other':
    'Der Testdatensatz hat {{count}} Fälle mit „{{label}}“, zu wenige, um die Sensitivität zu messen. Mit einer Kreuzvalidierung testen Sie an allen {{all}} Fällen.',
  'cases-few-labelled':
    'Der Testdatensatz hat zu wenige Fälle mit „{{label}}“, um die Sensitivität zu messen. Vergeben Sie weitere Labels.',
  'positives-few':
    'Das Label „{{label}}“ hat zu wenige positive Fälle für ε {{epsilon, epsilon}}: Die Trainingsdaten enthalten {{positives}}, nötig sind etwa {{needed}}. Das Modell lernt darüber möglicherweise wenig oder nichts.',
  'positives-few-undescribed':
    'Das Label „{{label}}“ hat zu wenige positive Fälle für ε {{epsilon, epsilon}}: Die Trainingsdaten enthalten {{positives}}, nötig sind etwa {{needed}}. Das Modell lernt darüber möglicherweise wenig oder nichts. Beschreiben Sie den Befund mit $t(controls.descriptions) in wenigen Worten; das verbraucht kein Privacy-Budget.',
  'positives-few-described':
    'Das Label „{{label}}“ hat wenige positive Fälle für ε {{epsilon, epsilon}}: Die Trainingsdaten enthalten {{positives}}, zum Lernen sind etwa {{needed}} nötig. Das Modell stützt sich vor allem auf die Beschreibung und kann daher auch Texte melden, die den Befund verneinen.',
  'labels-commas':
    'Kommas in „{{column}}“ gelten als Trennzeichen zwischen Labels. Enthält ein Label ein Komma, trennen Sie die Labels mit Semikolons.',
  'labels-vectors':
    '„{{column}}“ enthält Multi-Hot-Vektoren. Ihre {{positions}} Positionen werden der Reihe nach als diese Labels gelesen: {{labels}}.',
  'labels-zeros': 'Diese Labels unterscheiden sich nur durch Nullen und gelten als verschiedene Codes: {{labels}}.',
  'labels-punctuation': 'Diese Codes wurden trotz abweichender Zeichensetzung zugeordnet: {{labels}}.',
  'labels-none_one': '{{count}} Zeile hat kein Label und gilt für jedes Label als negativ.',
  'labels-none_other': '{{count}} Zeilen haben kein Label und gelten für jedes Label als negativ.',
  'labels-unjoined_one': '{{count}} Kennung aus {{file}} passt zu keinem Text. Ihre Labels werden weggelassen.',
  'labels-unjoined_other': '{{count}} Kennungen aus {{file}} passen zu keinem Text. Ihre Labels werden weggelassen.',
  'labels-others_one': '{{count}} Label gehört nicht zu den gewählten Labels und wird weggelassen.',
  'labels-others_other': '{{count}} Labels gehören nicht zu den gewählten Labels und werden weggelassen.',
  'labels-rare_one':
    '{{count}} von {{all}} Labels hat weniger als {{fewest}} Trainingszeilen und wird möglicherweise schlecht gelernt: {{labels}}.',
  'labels-rare_other':
    '{{count}} von {{all}} Labels haben weniger als {{fewest}} Trainingszeilen und werden möglicherweise schlecht gelernt: {{labels}}.',
  'labels-outside-noise':
    'Die Liste der Labels stammt aus den Daten, und Differential Privacy deckt sie nicht ab: Das Modell verrät, dass jedes Label in den Daten vorkommt.',
  'labels-proposed':
    'Ein Modell hat vorgeschlagen, welche Trainingszeilen ein Label bekommen; Differential Privacy (ε) deckt diese Auswahl nicht ab. Die Testzeilen wurden zufällig gezogen.',
  'model-labelled':
    'Die Labels stammen von einem anderen Modell, daher zeigen die Kennzahlen nur, wie gut beide Modelle übereinstimmen.',
  'last-layer-left-out':
    'Die letzte Schicht des Basismodells ist kein Klassifikationskopf für Texte. Sie wird durch einen neuen Kopf ersetzt.',
  'pooling-ignored':
    'Cloister unterstützt diese Teile der sentence-transformers-Konfiguration des Modells nicht oder kann sie nicht lesen: {{parts}}. Sie werden ignoriert, daher kann das Modell weniger genau sein als veröffentlicht.',
  'classifier-left-out':
    'Das Basismodell hat einen Klassifikationskopf für andere Labels ({{answers}}). Er wird durch einen neuen Kopf ersetzt.',
};
