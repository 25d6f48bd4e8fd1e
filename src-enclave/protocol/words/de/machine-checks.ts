// German text for the check-up of the engine, memory, roots of trust and attestation.

export const machineChecks = {
  engine: {
    title: 'Rechenwerk',
    why: 'Training ist Rechnen. Ein falsches Ergebnis hier machte jede Zahl falsch.',
    proved: '{{engine}} liefert die Ergebnisse der Vergleichsrechnung, bis auf Rundung.',
    caution: '{{engine}} antwortet, aber langsamer, als es sollte.',
    failed: '{{engine}} startet nicht, oder seine Ergebnisse weichen von der Vergleichsrechnung ab.',
    'not-checked': 'Das Rechenwerk wurde nicht erprobt.',
    fix: 'Das Rechenwerk von Cloister besteht seinen Selbsttest nicht. Bitte Cloister neu installieren und prüfen, ob ein Schutzprogramm seine Programmdateien zurückhält oder verändert.',
  },
  memory: {
    title: 'Speicher',
    why: 'Wird der Speicher knapp, beendet das System Programme oder wird sehr langsam.',
    proved: '{{freeBytes}} von {{totalBytes}} sind frei.',
    caution: 'Nur {{freeBytes}} von {{totalBytes}} sind frei.',
    failed: '{{freeBytes}} von {{totalBytes}} sind frei: zu wenig zum Trainieren.',
    'not-checked': 'Das System sagt nicht, wie viel frei ist.',
    fix: 'Bitte auf diesem Computer Programme schließen, die viel Speicher brauchen, oder mehr einbauen. Cloister sollte mindestens 2 GB frei haben.',
  },
  roots: {
    title: 'Vertrauensanker',
    why: 'An diesen Schlüsseln der Hersteller attestierter Hardware erkennt Cloister einen echten Server.',
    proved: 'Alle {{keys}} Schlüssel sind die mitgelieferten.',
    caution: 'Ein Schlüssel muss bald ersetzt werden.',
    failed: 'Ein Schlüssel fehlt oder wurde verändert. Kein Server einer Studie kann geprüft werden.',
    'not-checked': 'Die Schlüssel wurden nicht angesehen.',
    fix: 'Bitte installieren Sie Cloister neu und prüfen Sie, ob ein Sicherheitsprogramm Dateien seines Ordners „assets“ zurückhält oder verändert.',
  },
  evidence: {
    title: 'Nachweis eines Servers',
    why: 'Ein Server einer Studie weist nach, was auf ihm läuft, bevor etwas an ihn gesendet wird.',
    proved: 'Ein Testdokument vom {{day}} wird angenommen und nicht für ein echtes gehalten.',
    caution: 'Ein Testdokument wird unter Vorbehalt angenommen.',
    failed: 'Ein Testdokument wird falsch beurteilt. Keiner Studie kann beigetreten werden.',
    'not-checked': 'Es wurde kein Dokument angesehen.',
    fix: 'Bitte installieren Sie Cloister neu und prüfen Sie, ob ein Sicherheitsprogramm Dateien seines Ordners „assets“ zurückhält oder verändert.',
  },
};
