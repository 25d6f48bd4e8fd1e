// German text for the check-up of the engine, memory, roots of trust and attestation.

export const machineChecks = {
  engine: {
    title: 'Rechen-Engine',
    why: 'Die Rechen-Engine führt alle Berechnungen des Trainings aus. Ist sie fehlerhaft, ist kein Ergebnis verlässlich.',
    proved: '{{engine}} liefert die Referenzergebnisse, bis auf Rundungsfehler.',
    caution: '{{engine}} funktioniert, ist aber langsamer als erwartet.',
    failed: '{{engine}} startet nicht, oder die Ergebnisse weichen von der Referenz ab.',
    'not-checked': 'Die Rechen-Engine wurde nicht getestet.',
    fix: 'Die Rechen-Engine von Cloister besteht ihren Selbsttest nicht. Bitte installieren Sie Cloister neu und prüfen Sie, ob Sicherheitssoftware die nativen Bibliotheken blockiert oder verändert.',
  },
  'tfjs-node': {
    title: 'Natives TensorFlow',
    why: 'tfjs-node wurde auf diesem Computer eingerichtet, daher braucht die Engine TensorFlow.js diese Bibliothek. Die Standard-Engine braucht sie nicht.',
    proved: 'tfjs-node lässt sich laden.',
    caution: 'tfjs-node lässt sich nicht laden ({{cause}}).',
    failed: 'tfjs-node funktioniert nicht.',
    'not-checked': 'tfjs-node wurde nicht getestet.',
    fix: 'Bitte führen Sie „cloister tfjs-node install“ aus, und prüfen Sie die Variable CLOISTER_TFJS_NODE, falls sie gesetzt ist.',
  },
  memory: {
    title: 'Arbeitsspeicher',
    why: 'Wird der Speicher knapp, beendet das System Programme oder wird sehr langsam.',
    proved: '{{freeBytes}} von {{totalBytes}} sind frei.',
    caution: 'Nur {{freeBytes}} von {{totalBytes}} sind frei.',
    failed: 'Nur {{freeBytes}} von {{totalBytes}} sind frei, zu wenig für das Training.',
    'not-checked': 'Das System meldet nicht, wie viel Arbeitsspeicher frei ist.',
    fix: 'Bitte schließen Sie Programme, die viel Arbeitsspeicher belegen, oder rüsten Sie ihn auf. Cloister braucht mindestens 2 GB freien Arbeitsspeicher.',
  },
  roots: {
    title: 'Vertrauensanker',
    why: 'Mit den Wurzelschlüsseln der Hardwarehersteller prüft Cloister die Attestierung eines Servers.',
    proved: 'Alle {{keys}} Wurzelschlüssel stimmen mit den mitgelieferten überein.',
    caution: 'Ein Wurzelschlüssel muss bald ersetzt werden.',
    failed: 'Ein Wurzelschlüssel fehlt oder wurde verändert. Studienserver können nicht geprüft werden.',
    'not-checked': 'Die Wurzelschlüssel wurden nicht geprüft.',
    fix: 'Bitte installieren Sie Cloister neu und prüfen Sie, ob Sicherheitssoftware Dateien im Ordner „assets“ blockiert oder verändert.',
  },
  evidence: {
    title: 'Selbsttest der Attestierung',
    why: 'Außer bei simulierten Studien und Flower-Studien prüft Cloister vor dem Senden von Daten einen signierten Nachweis der Serversoftware (Attestierung).',
    proved: 'Cloister akzeptiert ein Test-Attestierungsdokument vom {{day}} und hält es nicht für ein echtes.',
    caution: 'Das Test-Attestierungsdokument wird mit Warnungen akzeptiert.',
    failed:
      'Cloister bewertet das Test-Attestierungsdokument falsch. Treten Sie keiner Studie bei, bis das behoben ist.',
    'not-checked': 'Der Selbsttest der Attestierung wurde nicht ausgeführt.',
    fix: 'Bitte installieren Sie Cloister neu und prüfen Sie, ob Sicherheitssoftware Dateien im Ordner „assets“ blockiert oder verändert.',
  },
};
