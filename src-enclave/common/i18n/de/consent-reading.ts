// The German texts about reading the patients' consent from a file.

export const consentReading = {
  title: 'Einwilligung der Patienten',
  help: 'Texte von Patienten, die abgelehnt haben, werden nicht gespeichert, auch nicht aus späteren Dateien.',
  where: 'Wo ist die Einwilligung der Patienten erfasst?',
  sources: {
    none: 'Nicht in dieser Datei',
    column: 'In einer Spalte oder einer Patientenliste',
    fhir: 'In FHIR-Consent-Ressourcen',
  },
  sayWhere: 'Geben Sie an, wo die Einwilligung der Patienten erfasst ist.',
  seeming:
    'Die Spalte „{{column}}“ scheint die Einwilligung zu erfassen. Wenn Sie fortfahren, werden Sie gefragt, was ihre Werte bedeuten.',
  headers: { value: 'Wert', kind: 'Art des Consent', count: 'Anzahl', meaning: 'Bedeutung' },
  answerAll:
    'Wählen Sie für jeden Wert eine Bedeutung. Cloister belegt nur eindeutige Werte unter einer eindeutigen Überschrift vor.',
  resourceCount_one: '{{count}} Ressource',
  resourceCount_other: '{{count}} Ressourcen',
  proposed: 'Vorgeschlagene Zuordnung der Einwilligungen:',
  confirmed: 'Die Einwilligungen werden so gelesen:',
  column: 'Spalte „{{column}}“',
  datedColumn: 'Spalte „{{column}}“, mit dem Datum in „{{dateColumn}}“',
  empty: '(leer)',
  rows_one: '{{count}} Zeile',
  rows_other: '{{count}} Zeilen',
  meanings: {
    consented: 'Eingewilligt',
    refused: 'Abgelehnt',
    undecided: 'Ungeklärt, ausgelassen',
    none: 'Keine Entscheidung',
  },
  unanswered: 'Noch keine Antwort',
  newValue: 'Der Wert „{{value}}“ in „{{column}}“ ist neu. Vorgeschlagen wird: {{meaning}}.',
  fhir: 'FHIR-Consent-Ressourcen lesen',
  securityLabels: 'Dokumente mit der Vertraulichkeitsstufe „restricted“ oder „very restricted“ auslassen',
  lists: { optOutList: 'Liste der Widersprüche', keepList: 'Liste der Patienten, die bleiben dürfen' },
  leaveOutUnknown: 'Patienten ohne erfasste Entscheidung auslassen',
  leaveOutHelp: 'Das ist erforderlich, wenn die Rechtsgrundlage die individuelle Einwilligung ist.',
  idKind: 'Art der Patienten-ID',
  idKindHelp: 'Eine Entscheidung gilt für alle Datensätze mit derselben Art von ID.',
  idKinds: { hospital: 'Gilt im ganzen Krankenhaus', own: 'Von diesem Projekt vergeben' },
  whoseIds: {
    question: 'Wen bezeichnen die Patienten-IDs dieser Datei?',
    same: 'Dieselben Patienten wie in „{{name}}“',
    own: 'Andere Patienten, weil dieses Projekt seine Patienten selbst nummeriert',
  },
  withoutIds: 'Es ist keine Patienten-ID gewählt, daher gilt jede Entscheidung nur für ihre eigene Zeile.',
  statuses: {
    consented: '{{count}} eingewilligt',
    'not-recorded': '{{count}} ohne Entscheidung verwendet',
    refused: '{{count}} abgelehnt',
    expired: '{{count}} mit abgelaufener Einwilligung',
    unknown: '{{count}} unbekannt',
  },
  resources: 'FHIR-Consent-Ressourcen',
  restricted: 'Als vertraulich markierte Dokumente',
  withoutDecision: 'Patienten ohne Entscheidung',
  handling: { 'leave-out': 'Ausgelassen', use: 'Verwendet' },
  meaningOf: 'Bedeutung von „{{value}}“',
  patients: 'Patienten in dieser Datei',
  leftOut: 'Ausgelassene Zeilen: {{leftOut}} von {{all}}.',
  stored: 'Gespeicherte Zeilen, die nicht mehr verwendet werden: {{rows}}. Läufe, die sie gelesen haben: {{runs}}.',
  remarks: {
    conditions: 'Ausgelassene Patienten, deren Art von Consent als ungeklärt gelesen wird: {{count}}.',
    'not-started': 'Ausgelassene Patienten, deren Einwilligung noch nicht gilt: {{count}}.',
    'no-research-policy':
      'Ausgelassene Patienten, deren Broad Consent nichts zur wissenschaftlichen Nutzung sagt: {{count}}.',
    void: 'Ausgelassene Patienten, deren Einwilligung gelöscht oder irrtümlich erfasst wurde: {{count}}.',
    unreadable: 'Ausgelassene Patienten, deren Consent-Ressource nicht auswertbar ist: {{count}}.',
    'unclear-dates':
      'Entscheidungen, die als undatiert gelten, weil ihr Datum unlesbar ist oder in der Zukunft liegt: {{count}}.',
    restricted: 'Vertrauliche Dokumente: {{count}}.',
    'outside-period':
      'Ausgelassene Texte, die undatiert sind oder außerhalb des Zeitraums der Einwilligung liegen: {{count}}.',
    'without-patient':
      'Zeilen ohne Patienten-ID, für die nur eine Entscheidung in derselben Zeile gelten kann: {{count}}.',
    superseded: 'Patienten, auf deren Ablehnung in dieser Datei eine spätere Einwilligung folgt: {{count}}.',
    returning: 'Gespeicherte Zeilen, die wieder verwendet werden: {{count}}.',
  },
  letterPlaces:
    'Jede dieser Zeilen von {{fileName}} enthält einen gespeicherten Brief eines dieser Patienten: {{rows}}.',
  lifted: 'Patienten, deren Ablehnung aufgehoben wird: {{ids}}.',
  notApplied:
    'Die Einwilligung dieser Patienten wird nicht angewendet, weil sie nicht nachweislich jünger ist als ihre Ablehnung: {{ids}}. Hat ein Patient seither wirklich eingewilligt, tragen Sie das unter „Einwilligung und Widerruf“ ein, und fügen Sie die Datei erneut hinzu.',
  doubts: {
    malformed:
      'Zeilen der Liste, die nicht wie eine Patienten-ID aussehen: {{lines}}. Die erste ist Zeile {{firstLine}}.',
    encoding:
      'Die Liste wurde als {{encoding}} gelesen, was falsch sein kann. IDs mit Umlauten oder anderen Sonderzeichen, die zu keinem Patienten passen: {{lines}}. Die erste steht in Zeile {{firstLine}}. Speichern Sie die Liste als UTF-8.',
    'matches-nobody':
      'Die Liste nennt keinen bekannten Patienten. Prüfen Sie, ob sie dieselbe Art von Patienten-ID enthält.',
    'removes-most': 'Damit würden {{patients}} der {{of}} Patienten von {{dataset}} ausgelassen.',
    'lifts-refusals':
      'Damit würden Ablehnungen von Patienten aufgehoben: {{patients}}. Prüfen Sie, ob jeder von ihnen seither eingewilligt hat.',
    'same-ids':
      'IDs ablehnender Patienten, die hier und in „{{name}}“ vorkommen: {{patients}}. Wenn es dieselben Patienten sind, geben Sie zuerst beiden Datensätzen unter „Einwilligung und Widerruf“ dieselbe ID-Art.',
    'kind-needed':
      'IDs ablehnender Patienten, die hier und in „{{name}}“ vorkommen: {{patients}}. Jener Datensatz hat die ID-Art {{idKind}}. Cloister kann nicht wissen, ob es dieselben Patienten sind.',
    'inferred-kind':
      'Das würde Datensätze betreffen, die vielleicht nichts miteinander zu tun haben, weil ihre ID-Art nur aus der Form der IDs abgeleitet wurde: {{names}}. Legen Sie für jeden die Art der Patienten-ID fest.',
    'shared-ids':
      'IDs, die zu mehreren FHIR-Patienten gehören: {{ids}}. Eine Ablehnung würde alle diese Patienten ausschließen. Um einen einzelnen zu nennen, geben Sie eine andere Kennung oder eine Referenz wie Patient/123 an.',
    'merges-many':
      'Damit würden {{ids}} Patienten-IDs zu einer Person zusammengeführt. Das lässt sich nicht rückgängig machen. Prüfen Sie die Verknüpfungen zwischen den Patienten im Export.',
    'removes-most-rows': 'Damit würden die meisten gespeicherten Zeilen nicht mehr verwendet: {{rows}}.',
    'column-missing': 'Der Datei fehlt die Einwilligungsspalte „{{column}}“, daher zeigt sie nicht, wer abgelehnt hat.',
    unreadable:
      'Unlesbare Zeilen, in denen eine Einwilligung oder eine Ablehnung stehen kann: {{lines}}. Korrigieren Sie den Export, damit keine Ablehnung übersehen wird.',
    'other-sheet':
      'Das Blatt „{{sheet}}“ wird nicht gelesen, aber „{{column}}“ enthält dort vielleicht Entscheidungen der Patienten. Übertragen Sie diese in eine Spalte des Blatts mit den Texten, oder wenden Sie sie zuerst unter „Einwilligung und Widerruf“ als Liste an. Wenn Sie das getan haben oder das Blatt etwas anderes betrifft, können Sie das Blatt mit den Texten als eigene Datei speichern und diese Datei wählen.',
    'hidden-refusals':
      'Ausgeblendete Zeilen ohne Patienten-ID, in denen eine Ablehnung stehen kann: {{lines}}. Blenden Sie diese Zeilen in der Arbeitsmappe ein, damit Cloister die betroffenen Texte findet.',
    'deleted-consents':
      'FHIR-Consent-Ressourcen, die der Export löscht, ohne ihren Patienten zu nennen: {{resources}}. Die Texte dieser Patienten würden weiter verwendet. Exportieren Sie diese Ressourcen mit dem Status inactive, oder erfassen Sie zuerst den Widerruf der Patienten.',
    'narrowed-period':
      'Gespeicherte Texte, die in diesem Export fehlen und für die die Einwilligung nun einen engeren Zeitraum nennt: {{rows}}. Cloister speichert ihr Datum nicht, daher würden alle weiter verwendet. Exportieren Sie alle Texte dieser Patienten zusammen mit ihren Consent-Ressourcen.',
    'narrowed-elsewhere':
      'Texte im Datensatz {{title}}, die außerhalb des Zeitraums liegen können, den die Einwilligung nun nennt: {{rows}}. Cloister speichert ihr Datum nicht, daher können sie dort weiter verwendet werden. Wenn Sie bestätigen, fügen Sie jenem Datensatz danach einen Export mit diesen Texten und ihren Consent-Ressourcen hinzu.',
    'outside-period':
      'Texte in dieser Datei, die kein Datum haben oder außerhalb des Zeitraums liegen, den die Einwilligung im Datensatz {{title}} nennt: {{rows}}. Sie würden verwendet. Exportieren Sie sie als FHIR, zusammen mit den Consent-Ressourcen ihrer Patienten.',
    'conditional-deletes':
      'FHIR-Löschungen ohne Ressourcen-ID, etwa bedingte Löschungen: {{requests}}. Die gemeinten Texte und Einwilligungen würden weiter verwendet. Exportieren Sie diese Ressourcen mit dem Status entered-in-error, einen widerrufenen Consent mit dem Status inactive.',
    unattributed:
      'FHIR-Consent-Ressourcen, deren Patient im Export fehlt oder ungewiss ist: {{resources}}. Eine solche Ablehnung erreicht ihren Patienten möglicherweise nicht, und eine solche Einwilligung wird nicht angewendet.',
  },
  confirm: 'Zuordnung bestätigen',
  confirmDoubts: 'Trotz der Warnung bestätigen',
  blocked: 'Bestätigen Sie, wie die Einwilligungen gelesen werden.',
  recount: 'Zahlen anzeigen',
  open: 'Quelle der Einwilligungen wählen…',
  change: 'Zuordnung ändern…',
  addColumn: 'Einwilligungsspalte hinzufügen',
  choose: 'Spalte wählen',
  ignore: 'Diese Spalte erfasst keine Einwilligung',
  ignoreResources: 'Diese Ressourcen nicht lesen',
  dateColumn: 'Spalte mit dem Datum der Entscheidung in „{{column}}“',
  noDateColumn: 'Keine',
  date: 'Stand der Entscheidungen in dieser Datei (optional)',
  dateHelp:
    'Mit einem späteren Datum hebt eine Einwilligung eine Ablehnung aus derselben Spalte auf, aber nie einen Widerruf.',
  chooseList: '{{list}}…',
  removeList: 'Entfernen: {{list}}',
  listTooLarge: 'Die Liste ist größer als 2 MB. Verwenden Sie für diese Datei und ihre Liste die Kommandozeile.',
  notStored: 'Mangels Einwilligung ausgelassen',
};

export const consentReadingNotes = {
  'consent-unconfirmed':
    '„{{column}}“ scheint die Einwilligung der Patienten zu erfassen. Ihre Entscheidungen werden nur gespeichert, wenn Sie diese Zuordnung bestätigen.',
  'only-decisions': 'Die Datei enthält keine Texte, daher werden nur die Entscheidungen ihrer Patienten gelesen.',
};
