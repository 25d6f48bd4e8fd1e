// The German notes on data dictionaries, tables of filled forms, and files for REDCap.

export const formTableNotes = {
  'dictionary-irregular':
    'Einige Zeilen oder Zeichen von {{file}} ließen sich nicht wie geschrieben lesen. Prüfen Sie, ob das Formular alle Felder hat.',
  'fields-identifier':
    'Das Data Dictionary kennzeichnet diese Felder als Identifikatoren, daher werden sie weggelassen: {{names}}. Soll das Modell eines davon lernen, wählen Sie seine Spalte als Label.',
  'identifiers-learned':
    'Sie haben Felder gewählt, die das Data Dictionary als Identifikatoren kennzeichnet: {{names}}. Die Vorhersagen werden sie enthalten, und ein generatives Modell kann sie sich merken.',
  'fields-calculated': 'REDCap berechnet diese Felder, daher werden sie weggelassen: {{names}}.',
  'fields-long-list':
    'Diese Felder haben mehr als 100 Optionen und werden weggelassen: {{names}}. Wenn Sie eines wählen, wird sein Wert aus dem Brief zitiert.',
  'fields-checkbox': 'Diese Kontrollkästchen werden weggelassen, sofern Sie sie nicht wählen: {{names}}.',
  'fields-without-column':
    'Diesen Feldern ließ sich keine Spalte der Tabelle zuordnen, daher werden sie weggelassen: {{names}}.',
  'choices-numbered':
    'Diese Felder haben Optionen ohne Code, die der Reihe nach nummeriert wurden: {{names}}. Prüfen Sie, ob REDCap dieselben Codes verwendet.',
  'missing-codes_one':
    '{{count}} Zelle von „{{field}}“ enthält einen Code für fehlende Daten ({{codes}}) und wird als „nicht angegeben“ gelesen.',
  'missing-codes_other':
    '{{count}} Zellen von „{{field}}“ enthalten einen Code für fehlende Daten ({{codes}}) und werden als „nicht angegeben“ gelesen.',
  'thousands-read':
    'Die Briefe zeigen, dass die Zellen von „{{field}}“ ein Tausendertrennzeichen enthalten, daher werden sie als ganze Zahlen gelesen.',
  'serials-read':
    'Die Briefe zeigen, dass die Zahlen in „{{field}}“ Datumswerte einer Tabellenkalkulation sind, daher werden sie als Datum gelesen.',
  'field-copied':
    '„{{field}}“ wurde in andere Zeilen desselben REDCap-Datensatzes übernommen. Lassen Sie das Feld weg, wenn sein Wert nicht für die Briefe all dieser Zeilen gilt.',
  'events-incomplete':
    'Einige REDCap-Events haben keine Werte für {{names}}, daher gelten ihre Formulare als nicht ausgefüllt. Um auch aus diesen Events zu lernen, trainieren Sie ein Modell ohne diese Felder.',
  'events-disjoint':
    'Kein REDCap-Event hat Werte für alle diese Felder: {{names}}. Wo ein Feld nicht erhoben wurde, wird es als „nicht angegeben“ gelernt, daher wird das Modell Werte übersehen. Trainieren Sie je Event ein Modell mit dessen Feldern.',
  'letters-ordered':
    '„first“ und „last“ richten sich nach den Dateinamen, wobei Zahlen nach ihrem Wert sortiert werden. Ist das nicht die zeitliche Reihenfolge, beginnen Sie jeden Namen mit JJJJ-MM-TT.',
  'record-ids-kept': 'Die Record-ID „{{column}}“ enthält identifizierende Angaben, die ungeschwärzt exportiert werden.',
  'record-ids-unapproved':
    'Die Record-ID „{{column}}“ enthält identifizierende Angaben, die eine frühere Version ungeprüft gespeichert hat. Sie werden ungeschwärzt exportiert. Löschen Sie diese Spalte, bevor Sie die Datei weitergeben.',
  'redcap-other-id':
    'REDCap erkennt Records an „{{wanted}}“, aber die Record-ID dieses Datensatzes ist „{{kept}}“. Importieren Sie die Datei mit „{{wanted}}“ als Record-ID, um für REDCap zu exportieren.',
  'redcap-unknown-id':
    'Die Record-ID des Data Dictionary ist „{{wanted}}“, daher lehnt REDCap einen Export mit „{{kept}}“ ab. Benennen Sie diese Spalte nur um, wenn sie dieselben IDs enthält. Sonst überschreibt REDCap die Werte anderer Patienten.',
  'redcap-id-renamed':
    'Die Spalte „{{kept}}“ wird für REDCap als „{{wanted}}“ geschrieben. Importieren Sie die Datei nur, wenn es dieselben IDs sind. Sonst überschreibt REDCap die Werte anderer Patienten.',
  'redcap-places':
    'Die REDCap-Datei behält die Spalten {{names}}, daher werden nur Briefe zusammengeführt, die darin übereinstimmen. Entfernen Sie eine Spalte aus der Eingabe, um darüber hinweg zusammenzuführen.',
  'redcap-events-merged':
    'Die Spalte „Event Name“ enthält die Labels der Events. REDCap importiert nur deren eindeutige Namen, daher werden die Events zusammengeführt. Exportieren Sie Rohdaten, um sie getrennt zu halten.',
  'redcap-instances-merged':
    'Die Eingabe hat die Labels von REDCap als Überschriften, daher werden die Instanzen eines wiederholten Instruments zusammengeführt. Exportieren Sie Rohdaten, um sie getrennt zu halten.',
  'redcap-without-codes':
    'Die Optionen von {{names}} haben keine REDCap-Codes und werden so geschrieben, wie sie gelernt wurden. REDCap lehnt Labels in einem Auswahlfeld ab.',
  'redcap-unlisted': 'Ein Wert von {{names}}, der keine Option des Feldes ist, bleibt in der REDCap-Datei leer.',
  'misread-form-events': 'Ein Wert eines REDCap-Events kann in die Briefe anderer Events übernommen worden sein.',
  'misread-form-signs': 'In einer Spalte mit „+“ und „-“ wurde jedes „-“ als „nicht angegeben“ gelesen.',
};
