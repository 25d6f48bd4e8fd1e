// The German remarks on adding a file to a dataset.

export const additions = {
  byText: 'Zeilen werden an ihrem Text erkannt.',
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
  leftOut: {
    withdrawn: 'Zeilen, die weggelassen werden, weil ihre Patienten widerrufen haben: {{rows}}.',
    repeated: 'Zeilen, die weggelassen werden, weil die Datei sie wiederholt: {{rows}}.',
    identifiers: 'Zeilen, die weggelassen werden, weil sie Identifikatoren enthalten: {{rows}}.',
    unreadable: 'Zeilen, die weggelassen werden, weil sie nicht lesbar sind: {{rows}}.',
    withoutText: 'Zeilen, die weggelassen werden, weil sie keinen Text haben: {{rows}}.',
    outsideLimits:
      'Zeilen, die weggelassen werden, weil sie außerhalb der Jahre oder der Länge des Imports liegen: {{rows}}.',
  },
};

export const revisionNotes = {
  'letters-retracted':
    'Briefe, die weggelassen werden, weil ein anderer Export sie zurückgezogen, gelöscht oder ersetzt hat: {{rows}}.',
  'letters-corrected':
    'Briefe, die ihren gespeicherten Text und Wert behalten, weil dieser Export eine ältere Fassung enthält: {{rows}}.',
  'letters-outdated':
    'Briefe, die weggelassen werden, weil ein anderer Export eine neuere Fassung enthielt: {{rows}}. Fügen Sie jenen Export nach diesem Import hinzu.',
};
