// The German messages on adding a file to a dataset and removing one.

export const additions = {
  byText: 'Zeilen werden an ihrem Text erkannt.',
  otherQuestion: 'Die Fragestellung „{{title}}“ erhält diese Datei ebenfalls: {{added}} neu und {{changed}} geändert.',
  unusableQuestion:
    'Die Fragestellung „{{title}}“ erhält diese Datei nicht, weil sie beschädigt ist oder ihre Erlaubnis geendet hat.',
  partOfExport:
    'Nur diese Datei wird gelesen. Wenn ihr Export weitere Dateien hat, fügen Sie den ganzen Ordner hinzu, damit keine Ablehnung oder Rücknahme übersehen wird.',
  byId: 'Zeilen werden an „{{column}}“ erkannt.',
  changedTexts: 'Texte, die ersetzt werden, während eingegebene Werte bleiben: {{rows}}.',
  keptValues: 'Zeilen, in denen ein eingegebener Wert bleibt, obwohl die Datei einen anderen enthält: {{rows}}.',
  withoutValue:
    'Zeilen mit leeren Label-Zellen: {{rows}}. Gespeicherte Zeilen behalten ihre Werte, und neue Zeilen werden erst mit einem Wert zum Training verwendet.',
  withoutPatient: 'Neue Zeilen ohne Patienten-ID, die kein Widerruf finden kann: {{rows}}.',
  likeWithdrawn:
    'Neue Zeilen mit demselben kurzen Text wie ein Patient, der widerrufen hat: {{rows}}. Prüfen Sie, ob sie zu anderen Patienten gehören.',
  newLabels:
    'Die Datei fügt diese neuen Labels hinzu: {{labels}}. Prüfen Sie, ob es andere Schreibweisen vorhandener Labels sind.',
  absentColumns: 'Neue Zeilen haben keinen Wert, weil der Datei diese Spalten fehlen: {{columns}}.',
  newColumns: 'Diese neuen Spalten werden nicht gelesen: {{columns}}.',
  manualRedaction:
    'In der ersten Datei wurden weitere Identifikatoren von Hand geschwärzt. In den neuen Texten werden sie nicht geschwärzt.',
  retracted:
    'Gespeicherte Briefe, die aus allen Versionen entfallen, weil der Export sie zurückzieht, löscht oder ersetzt: {{rows}}.',
  uncheckedRetractions:
    'Rücknahmen, die ohne FHIR-ID gespeicherte Briefe betreffen können: {{rows}}. Fügen Sie die Exporte mit diesen Briefen erneut hinzu, damit sie erkannt werden.',
  otherPatients:
    'Gespeicherte Briefe mit einer anderen Patienten-ID: {{rows}}, zuerst in Zeile {{row}}. Möglicherweise wurden Patienten zusammengeführt oder Briefe falsch zugeordnet.',
  mergedPatients:
    'Patienten, die zusammengeführt werden: {{patients}}. Ihre Entscheidungen gelten für beide IDs, und ihre Briefe kommen in denselben Teildatensatz.',
  otherDataset: 'Briefe, die auch aus dem Datensatz „{{title}}“ ({{dataset}}) entfallen: {{rows}}.',
  earlierCertificates:
    'Als diese Datei zuvor hinzugefügt wurde, sind Briefe entfallen. Diese Bescheinigungen nennen die betroffenen Modelle: {{certificates}}.',
  similarLetters: 'Briefe ohne eigene ID, die einem gespeicherten Brief ihres Patienten fast gleichen: {{rows}}.',
  similarToFile: 'Zeile {{row}} gleicht fast einem Brief aus {{storedFile}}.',
  similarLetter: 'Zeile {{row}} gleicht fast der Zeile {{storedRow}} aus {{storedFile}}.',
  movedLetters: 'Falsch zugeordnete Briefe, die zu einem anderen Patienten wechseln: {{rows}}.',
  runs: 'Diese Modelle wurden mit entfallenden Briefen trainiert und behalten das Gelernte: {{runs}}.',
  removal: {
    leaving: 'Zeilen, die aus dem Datensatz entfallen: {{rows}}.',
    leavingValues:
      'Davon Zeilen mit einem eingegebenen Wert: {{rows}}. Er kehrt zurück, wenn eine andere Datei denselben Brief enthält.',
    reverted: 'Zeilen, die ihren früheren Text oder Wert zurückerhalten: {{rows}}. Eingegebene Werte bleiben.',
    shared: 'Zeilen, die bleiben, weil auch eine andere Datei sie enthielt: {{rows}}.',
    returning:
      'Briefe, die wieder verwendet werden, weil nur diese Datei sie zurückgezogen oder verschoben hat: {{rows}}.',
    keptTexts: 'Texte aus dieser Datei, die bleiben, weil jemand darin Textstellen markiert hat: {{rows}}.',
    unrecordedFiles:
      'Eine frühere Programmversion hat nicht erfasst, welche Briefe diese Dateien wiederholten: {{files}}. Fügen Sie sie danach erneut hinzu.',
    manualRedaction:
      'Weitere Identifikatoren wurden von Hand geschwärzt. Prüfen Sie, ob die früheren Texte sie enthalten.',
    otherQuestions: 'Die Datei wird auch aus diesen Fragestellungen entfernt: {{titles}}.',
    consents: 'Patienten, deren Einwilligung mit der Datei entfällt: {{patients}}.',
    refusalsStay: 'Patienten, die nur wegen dieser Datei ausgeschlossen bleiben: {{patients}}.',
    refusalsGo:
      'Patienten, die nicht mehr ausgeschlossen sind, weil die Ablehnungen der Datei entfallen: {{patients}}.',
    mergesStay: 'Patienten-IDs, die die Datei zusammengeführt hat, bleiben zusammengeführt.',
    runsStopped: 'Diese Läufe werden gestoppt: {{runs}}.',
    runs: 'Diese Modelle wurden mit der Datei trainiert und behalten das Gelernte: {{runs}}.',
    noRuns: 'Kein Modell wurde mit der Datei trainiert.',
    unknownRuns:
      'Ein Teil des Audit-Protokolls fehlt. Daher können unbekannte Modelle mit der Datei trainiert worden sein.',
  },
  erasure: {
    erased: 'Briefe, die aus jeder Version von „{{title}}“ gelöscht werden: {{rows}}.',
    kept: 'Briefe, die in „{{title}}“ ({{dataset}}) bleiben, weil dies dort nicht gilt: {{rows}}.',
    nothing: 'Es gibt keine gespeicherten Briefe, die zu löschen wären.',
    effect:
      'Ihre Texte und Werte werden endgültig gelöscht, und eine alte Datei bringt sie nicht zurück. Ihre eigenen Dateien, Exporte und Sicherungen enthalten sie weiterhin, und Modelle behalten das Gelernte.',
  },
  leftOut: {
    erased: 'Zeilen, die weggelassen werden, weil diese Briefe entfernt oder gelöscht wurden: {{rows}}.',
    retracted:
      'Zeilen, die weggelassen werden, weil ein anderer Export sie zurückgezogen, gelöscht oder ersetzt hat: {{rows}}.',
    older: 'Zeilen, die weggelassen werden, weil ein anderer Export eine neuere Fassung enthielt: {{rows}}.',
    withdrawn: 'Zeilen, die weggelassen werden, weil die Einwilligung fehlt oder sie vertraulich sind: {{rows}}.',
    repeated: 'Zeilen, die weggelassen werden, weil die Datei sie wiederholt: {{rows}}.',
    identifiers: 'Zeilen, die weggelassen werden, weil sie Identifikatoren enthalten: {{rows}}.',
    unreadable: 'Zeilen, die weggelassen werden, weil sie nicht lesbar sind: {{rows}}.',
    withoutText: 'Zeilen, die weggelassen werden, weil sie keinen Text haben: {{rows}}.',
    outsideLimits:
      'Zeilen, die weggelassen werden, weil sie außerhalb der Jahre, der Länge oder der Sprachen des Imports liegen: {{rows}}.',
  },
};

export const revisionNotes = {
  'letters-retracted':
    'Briefe, die weggelassen werden, weil ein anderer Export sie zurückgezogen, gelöscht oder ersetzt hat: {{rows}}.',
  'retracted-elsewhere':
    'Briefe, die aus dem Datensatz „{{title}}“ entfallen, weil dieser Export sie zurückzieht: {{rows}}.',
  'letters-corrected':
    'Briefe, die ihren gespeicherten Text und Wert behalten, weil dieser Export eine ältere Fassung enthält: {{rows}}.',
  'letters-outdated':
    'Briefe, die weggelassen werden, weil ein anderer Export eine neuere Fassung enthielt: {{rows}}. Fügen Sie jenen Export nach diesem Import hinzu.',
};
