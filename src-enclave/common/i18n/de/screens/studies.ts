// The German translation of ../../en/screens/studies.ts.

import type { studies as english } from '../../en/screens/studies.ts';
import type { Translation } from '../../message.ts';
import { members } from './members.ts';
import { swapped } from './swapped.ts';
import { unattested } from './unattested.ts';

export const studies: Translation<typeof english> = {
  title: 'Studien',
  empty: {
    title: 'Noch keine Studien.',
    text: 'Öffnen Sie eine Einladung, oder legen Sie eine eigene Studie an.',
  },
  damaged: {
    title: 'Diese Studien sind nicht lesbar: {{names}}',
    text: 'Öffnen Sie die jeweilige Einladung, und stimmen Sie erneut zu. Der Trainingsfortschritt bleibt erhalten; andere Studien sind nicht betroffen.',
  },
  invitation: {
    label: 'Einladungsdatei',
    choose: 'Einladung öffnen …',
    help: 'Das Öffnen einer Einladung sendet keine Daten und verpflichtet Sie zu nichts.',
  },
  columns: {
    office: 'Studienleitung',
  },
  roundsOf: '{{done}} von {{rounds}}',
  states: {
    invited: 'Eingeladen',
    running: 'Nimmt teil',
    paused: 'Angehalten',
    failed: 'Unterbrochen',
    finished: 'Fertig',
    left: 'Ausgetreten',
  },
  tabs: {
    progress: 'Verlauf',
    ask: 'Modell fragen',
    terms: 'Bedingungen',
    hospitals: 'Krankenhäuser',
    leave: 'Widerrufen',
  },
  missing: {
    title: 'Diese Studie ist nicht auf diesem Computer.',
    back: 'Alle Studien',
  },
  simulated: {
    title: 'Simulierte Studie.',
    text: 'Ihr Server ist nicht attestiert: Nichts belegt, welche Software er ausführt. Verwenden Sie nur öffentliche oder erfundene Daten.',
  },
  ...unattested,
  members,
  swapped,
  actions: {
    trust: 'Attestierung des Servers anzeigen',
    ask: 'Modell fragen',
  },
  plain: {
    wordCounts:
      'Worthäufigkeiten werden mit sicherer Aggregation summiert. Das fertige Modell enthält die Wörter, die in den Texten von mindestens {{people}} Personen vorkommen, ohne die gefundenen Identifikatoren.',
    leavesMasked:
      'Modell-Updates werden mit sicherer Aggregation gesendet: Der Server sieht nur die Summe aller Krankenhäuser.',
    noNoise:
      'Diese Studie verwendet keine Differential Privacy (Rauschen, das begrenzt, was ein Modell über eine Person verrät). Das Modell kann Informationen über einzelne Patienten preisgeben.',
    moreMeanings: 'Die übrigen Labels sind unter „Alle Bedingungen“ erklärt.',
    asks: '{{office}} bittet Sie, ein Modell mitzutrainieren',
    invitedAs: 'Diese Einladung gilt für {{hospital}}.',
    trainedAt: 'Das Modell wird hier trainiert: {{names}}.',
    asksValidator: '{{office}} bittet Sie, ein Modell zu testen',
    patientLevel:
      'Die Labels gelten für Patienten. Alle Texte eines Patienten werden gemeinsam gelesen, daher brauchen Sie einen Datensatz mit Patientenkennungen.',
    learnsSplit: 'Der Server trainiert das Modell mit den Daten, die jedes Krankenhaus sendet.',
    learns_one:
      'Das Modell lernt auf diesem Computer aus Ihren Zeilen, gemeinsam mit {{others}} weiteren Krankenhaus. Es werden keine Zeilen gesendet.',
    learns_other:
      'Das Modell lernt auf diesem Computer aus Ihren Zeilen, gemeinsam mit {{others}} weiteren Krankenhäusern. Es werden keine Zeilen gesendet.',
    leavesRounds_one:
      'Nach der einzigen Runde wird ein verschlüsseltes Modell-Update (etwa {{size}}) gesendet. Der Server kann es lesen.',
    leavesRounds_other:
      'Nach jeder der {{rounds}} Runden wird ein verschlüsseltes Modell-Update (etwa {{size}}) gesendet. Der Server kann es lesen.',
    leavesSteps:
      'Bei jedem Trainingsschritt wird ein verschlüsseltes Modell-Update (etwa {{size}}) gesendet, berechnet aus mindestens {{rows}} Ihrer Zeilen. Der Server kann es lesen.',
    splitWords:
      'Der Server erhält außerdem die Wörter jedes Textes, ohne die gefundenen Identifikatoren. Das fertige Modell enthält die Wörter, die in den Texten von mindestens {{people}} Personen vorkommen.',
    leavesSplit:
      'Die Hidden States Ihrer Texte (ihre interne Darstellung im Modell) werden einmal verschlüsselt gesendet. Aus ihnen lässt sich Text rekonstruieren; entschlüsseln kann sie nur der Server.',
    words:
      'Die Wort-Embeddings des Modells werden trainiert. Wer das Ergebnis hat, kann daher erkennen, welche Wörter in den Texten standen.',
    twoHospitals: 'Bei zwei Krankenhäusern kann jedes aus dem Ergebnis den Beitrag des anderen errechnen.',
    proves:
      'Bevor etwas gesendet wird, muss der Server die Attestierung bestehen: Er muss signiert nachweisen, dass er die genehmigte Software ausführt.',
    leave:
      'Sie können jederzeit pausieren oder austreten. Was das Modell bis dahin gelernt hat, wird dadurch nicht rückgängig gemacht.',
    leaveValidator:
      'Sie können jederzeit pausieren oder austreten. Bereits gesendete Testergebnisse werden dadurch nicht zurückgezogen.',
  },
  change: {
    open: 'Daten ändern …',
    button: 'Diese Daten verwenden',
    text: 'Die Studie verwendet die neuen Daten ab ihrem nächsten Start. Ein Training mit den bisherigen Daten wird dadurch nicht rückgängig gemacht.',
    textValidator: 'Die Studie verwendet die neuen Daten ab ihrem nächsten Start.',
  },
  terms: {
    full: 'Signierte Bedingungen',
    details: 'Alle Bedingungen',
    fullHelp: 'der genaue Text, aus dem die Prüfsumme berechnet wird',
    copy: 'Kopieren',
    copied: 'Die Bedingungen wurden kopiert.',
    flowerPolicy:
      'keine: Ein Flower-SuperLink ist nicht attestiert. Sein Betreiber sieht Ihren Adapter, der Informationen über Ihre Patienten preisgeben kann',
    padMeaning:
      'Ein Vorrat an Zufallsbytes, der Krankenhaus und Server persönlich übergeben wurde. Jedes Byte verschlüsselt ein Byte einer Nachricht und wird dann gelöscht.',
    you: 'Dieses Krankenhaus',
    server: 'Server',
    policy: 'Attestierungsrichtlinie',
    policyHardware: 'verlangt echte Hardware; Richtlinie {{name}}, Version {{version}}, gültig bis {{until}}',
    policySimulated:
      'akzeptiert simulierte Nachweise, der Server ist also nicht attestiert; Richtlinie {{name}}, Version {{version}}, gültig bis {{until}}',
    policyUnknown: 'die Richtlinie ist nicht lesbar, daher wird kein Server akzeptiert',
    policyCounts: 'freigegebene Programme: {{programs}}, eingetragene Chips: {{chips}}',
    until: 'Einladung gültig bis',
    hash: 'Prüfsumme der Bedingungen',
    code: 'Bestätigungscode',
    key: 'Schlüssel der Studienleitung',
  },
  agree: {
    moreNoise: 'Stärkere Differential Privacy verwenden',
    noModel:
      'Diese Studie braucht das Modell {{model}} (SHA-256 {{hash}}). Fügen Sie es unter diesem Namen hinzu, und kehren Sie dann zu dieser Seite zurück.',
    title: 'Zustimmen und Daten hinzufügen',
    help: 'Ihre Zustimmung gilt für genau diese Bedingungen. Ändern sie sich, werden Sie erneut gefragt.',
    data: 'Daten für diese Studie',
    sample: 'Mitgelieferte Beispieldaten',
    sampleHelp: 'Erfundene Zeilen, für simulierte Studien.',
    'other-task': 'Dieser Datensatz ist für eine andere Aufgabe als die Studie bestimmt.',
    'other-answers': 'Die Labels dieses Datensatzes passen nicht zu denen der Studie.',
    'other-use': 'Die erlaubte Nutzung dieses Datensatzes umfasst den Zweck der Studie nicht ({{use}}).',
    noDatasets: 'Auf diesem Computer ist kein Datensatz, der zur Studie passt.',
    import: 'Datei importieren …',
    importFolder: 'Ordner importieren …',
    unlabelled: 'Dieser Datensatz hat noch keine Labels.',
    newestLabels: 'Die Studie verwendet alle Labels, die bis zu Ihrer Zustimmung vergeben sind.',
    blockedUnlabelled: 'Vergeben Sie zuerst Labels für einige Zeilen dieses Datensatzes.',
    blockedUnsigned: 'Prüfen und unterschreiben Sie zuerst diesen Datensatz.',
    notRandom:
      'Einige dieser Zeilen hat ein Modell zum Labeln vorgeschlagen; sie sind daher keine Zufallsstichprobe. Die Validierungsergebnisse können verzerrt sein.',
    titleValidator: 'Zustimmen und Validierungsdaten hinzufügen',
    dataValidator: 'Daten für die Validierung des Modells',
    buttonValidator: 'Zustimmen und validieren',
    file: 'Eigene Datei',
    fileHelp: 'Nur für simulierte Studien: CSV, TSV oder JSON Lines mit einer Zeile je Eintrag.',
    fileLabel: 'Datendatei',
    choose: 'Datei wählen …',
    columnsOf: {
      text: 'Textspalte',
      pair: 'Zweite Textspalte',
      label: 'Label-Spalte',
      answer: 'Spalte mit der erwarteten Antwort',
    },
    columnsHelp: 'Die Studie verwendet {{used}} von {{columns}} Spalten und ignoriert die übrigen.',
    pickColumn: 'Spalte wählen',
    pad: 'Schlüsselbuch',
    padHelp:
      'Diese Studie verschlüsselt Nachrichten mit einem One-Time-Pad. Vertrauen › Schlüsselbuch zeigt die Schlüsselbücher dieses Krankenhauses.',
    noPads:
      'Dieser Computer hat kein Schlüsselbuch für diese Studie. Schließen Sie das Laufwerk der Studienleitung an, und öffnen Sie die Einladung darauf.',
    keyCompared: 'Ich habe diesen Bestätigungscode mit der Studienleitung abgeglichen, etwa telefonisch.',
    mayAgree: 'Ich bin befugt, diese Erlaubnis zu erteilen. Ich kann sie jederzeit unter „Widerrufen“ zurücknehmen.',
    button: 'Zustimmen und teilnehmen',
    hash: 'Sie stimmen den Bedingungen mit dieser Prüfsumme zu:',
    answers: 'Die Studie sagt {{answers}} voraus.',
    answer: '„{{label}}“',
    labelsText: 'Einige Labels in Ihren Daten heißen in der Studie anders. Ordnen Sie jedem ein Label der Studie zu.',
    labelsMatched: 'Automatisch anhand der Schreibweise zugeordnet: {{labels}}.',
    pickLabel: 'Label der Studie wählen',
    labelsReading: 'Die Labels in Ihren Daten werden gelesen.',
    labelsHidden_one:
      '{{labels}} Label in dieser Spalte gehört nicht zur Studie und ist zu lang, um es zu zeigen. Wählen Sie eine andere Spalte, oder berichtigen Sie die Datei.',
    labelsHidden_other:
      '{{labels}} Labels in dieser Spalte gehören nicht zur Studie und sind zu lang oder zu viele, um sie zu zeigen. Wählen Sie eine andere Spalte, oder berichtigen Sie die Datei.',
    blockedLabels: 'Ordnen Sie jedem Label in Ihren Daten ein Label der Studie zu.',
    blockedChecks: 'Kreuzen Sie zuerst beide Aussagen an.',
    blockedRows: 'Wählen Sie zuerst die Daten.',
    blockedData: 'Wählen Sie zuerst die Datei und ihre Spalten.',
    blockedPad: 'Wählen Sie zuerst das Schlüsselbuch.',
    blockedExpired: 'Diese Einladung ist am {{time}} abgelaufen. Bitten Sie die Studienleitung um eine neue Einladung.',
    done: 'Zugestimmt. Die Studie verwendet {{rows}} Trainingszeilen.',
    agreed: 'Zugestimmt',
    agreedValue: '{{time}}, mit {{rows}} Trainingszeilen und {{test}} Testzeilen',
    agreedValidator: '{{time}}, mit {{test}} Testzeilen',
    agreedData: 'Daten',
    agreedSample: 'Mitgelieferte Beispieldaten',
    agreedPad: 'Schlüsselbuch',
  },
  sign: {
    under: 'Ethikvotum {{number}}, gültig bis {{until}}.',
    asBefore: '{{hospital}}; {{basis}}.',
    approval: 'Ethikvotum, das diese Studie abdeckt',
    another: 'Ein anderes Votum',
    withOthers: '{{title}}, mit anderen Krankenhäusern',
    needs: {
      approval: 'Wählen Sie das Ethikvotum, das diese Studie abdeckt.',
      until: 'Geben Sie an, bis wann die Daten verwendet werden dürfen.',
      newApproval: 'Geben Sie Kommission, Aktenzeichen und Ablaufdatum des Ethikvotums an.',
      ended: 'Dieses Ethikvotum ist abgelaufen. Geben Sie ein gültiges Votum an.',
      hospital: 'Geben Sie den Namen dieses Krankenhauses an.',
      basis: 'Wählen Sie die Rechtsgrundlage.',
      disease: 'Geben Sie die Erkrankung an.',
      use: 'Dieser Datensatz erlaubt solche Forschung nicht. Wählen Sie einen anderen.',
      name: 'Unterschreiben Sie mit Ihrem Namen.',
      secondName: 'Eine zweite datenverantwortliche Person muss ebenfalls unterschreiben.',
    },
  },
  progress: {
    accuracy: '{{measure}} nach jeder Runde',
    accuracyCaption: 'Im Validierungsdatensatz dieses Krankenhauses ({{rows}} Zeilen)',
    accuracyCaptionAll: 'In den Validierungsdatensätzen aller Krankenhäuser ({{rows}} Zeilen)',
    lossTitle: 'Verlust nach jeder Runde',
    own: 'Modell dieses Krankenhauses',
    shared: 'Gemeinsames Modell',
    roundsHelp: 'wie von diesem Krankenhaus aufgezeichnet',
    columns: {
      examples: 'Hier genutzte Zeilen (auch mehrfach)',
      received: 'Empfangen',
      hospitals: 'Beteiligte Krankenhäuser',
      at: 'Abgeschlossen um',
    },
    missed: 'verpasst',
    waiting: 'läuft',
  },
  still: {
    title: 'Es werden keine Daten gesendet.',
    sent: 'Insgesamt wurden für diese Studie {{size}} gesendet.',
    none: 'Für diese Studie wurden keine Daten gesendet.',
  },
  notPermitted: {
    who: 'Datenverantwortliche',
    title: 'Erlaubnis erneuern',
    text: 'Fügen Sie das neue Ethikvotum und eine zugehörige Erlaubnis hinzu, und versuchen Sie es erneut. Die Studie wird an derselben Stelle fortgesetzt.',
  },
  software: {
    runs: 'Serversoftware: {{software}}',
    title: 'Neue Serversoftware freigeben',
    button: 'Freigeben und fortsetzen',
  },
  withdrawn: {
    title: 'Ohne die Patienten mit Widerruf fortsetzen',
    text: 'Nach den Bedingungen dieser Studie hält ein Widerruf dieses Krankenhaus an. Die Zeilen der betroffenen Patienten werden nicht mehr gelesen; abgeschlossene Runden, die sie verwendet haben, werden nicht rückgängig gemacht.',
    button: 'Ohne diese Patienten fortsetzen',
    leaveTitle: 'Studie verlassen',
    leave: 'Die Studie verwendet die Daten dieses Krankenhauses dann nicht mehr.',
    leaveButton: 'Zu „Widerrufen“',
  },
  status: {
    waitsFor: 'Warten auf {{names}}.',
    waitsForMany: 'Warten auf {{names}} sowie {{others}} weitere.',
    waitsUntil:
      'Frist {{deadline}}: Danach läuft die Studie ohne die fehlenden Krankenhäuser weiter, wenn mindestens {{minimum}} teilnehmen.',
    needsAll: 'Die Studie braucht jedes Krankenhaus und wartet deshalb, wenn eines fehlt.',
    waitsOn: 'Es gibt keine Frist.',
    invited: 'Sie sind eingeladen. Sie haben noch nicht zugestimmt, und es wurden keine Daten gesendet.',
    invitedNext: 'Die Einladung läuft am {{until}} ab.',
    left: 'Dieses Krankenhaus hat die Studie verlassen.',
    leftSince: 'Ausgetreten am {{since}}. Es werden keine Daten mehr gesendet.',
    paused: 'Angehalten. Dieses Krankenhaus bleibt in der Studie.',
    pausedAll: 'Die Studie braucht jedes Krankenhaus und wartet, bis Sie fortsetzen.',
    pausedNext:
      'Die anderen Krankenhäuser fahren fort. Eine Runde, deren Frist abläuft, wird ohne dieses Krankenhaus abgeschlossen.',
    preparing: 'Vorbereitung: Ihre Daten werden im isolierten Prozess gelesen.',
    preparingSince: 'Seit {{since}} ({{sofar}}).',
    checking: 'Der Server wird geprüft, bevor etwas gesendet wird.',
    connecting: 'Verbindung zu {{server}} wird aufgebaut.',
    training: 'Training auf diesem Computer, Runde {{round}} von {{rounds}}: Schritt {{step}} von {{steps}}.',
    trainingStart: 'Training auf diesem Computer, Runde {{round}} von {{rounds}}.',
    trainingSince: 'Die Runde begann {{since}} (vor {{sofar}}).',
    closesAt:
      'Frist {{deadline}}: Danach endet die Runde, wenn mindestens {{minimum}} Krankenhäuser beigetragen haben.',
    measuredDeadline:
      'Jeder Schritt wartet {{time}} oder länger auf fehlende Krankenhäuser und wird dann fortgesetzt, wenn mindestens {{minimum}} teilnehmen.',
    stepDeadline:
      'Jeder Schritt wartet {{time}} auf fehlende Krankenhäuser und wird dann fortgesetzt, wenn mindestens {{minimum}} teilnehmen.',
    noStepDeadline: 'Es gibt keine Frist: Jeder Schritt wartet auf alle beteiligten Krankenhäuser.',
    noDeadline: 'Es gibt keine Frist: Die Runde endet, wenn alle Krankenhäuser beigetragen haben.',
    quiet: 'Der Trainingsprozess antwortet seit {{silent}} nicht.',
    quietNext:
      'Letzte Antwort: {{heard}}. Es geht kein Fortschritt verloren; das Training wird ab dem letzten Schritt fortgesetzt.',
    readingTexts: 'Das Modell liest Texte auf diesem Computer: Text {{done}} von {{total}}.',
    fittingLinear: 'Die linearen Modelle werden mit den anderen Krankenhäusern angepasst.',
    choosingModel: 'Die Modelle werden mit den anderen Krankenhäusern auf den Validierungsdaten verglichen.',
    validating: 'Das Modell wird auf dem Validierungsdatensatz dieses Krankenhauses ausgewertet.',
    testing: 'Das fertige Modell wird auf diesem Computer ausgewertet.',
    trainingLocalOnly: 'Zum Vergleich wird ein Modell nur mit den Daten dieses Krankenhauses trainiert und getestet.',
    computingStates: 'Die zu sendenden Hidden States werden berechnet: Teil {{step}} von {{steps}}.',
    sendingStates: 'Verschlüsselte Hidden States werden an den Server gesendet: Teil {{step}} von {{steps}}.',
    serverTraining:
      'Der Server trainiert mit den Hidden States aller Krankenhäuser, Runde {{round}} von {{rounds}}: Schritt {{step}} von {{steps}}.',
    waitingResult: 'Warten auf die anderen Krankenhäuser und den Server, Runde {{round}} von {{rounds}}.',
    waitingResultNext: 'Dieses Krankenhaus hat seinen Beitrag gesendet und wartet seit {{since}} ({{sofar}}).',
    waitingRound: 'Warten, bis der Server eine Runde startet.',
    waitingRoundNext: 'Wartet seit {{since}} ({{sofar}}); {{done}} von {{rounds}} Runden sind abgeschlossen.',
    offline:
      'Offline seit {{since}}. Dieser Computer arbeitet weiter und sendet die Ergebnisse, sobald er wieder verbunden ist.',
    proxyLogin:
      'Der Proxy des Krankenhauses verlangt Benutzername und Passwort. Geben Sie beides unter Einstellungen › Proxy ein. Dieser Computer arbeitet weiter.',
    offlineRetry: 'Nächster Versuch in {{retry}}.',
    offlineDeadline:
      'Wird die Verbindung bis {{deadline}} nicht wiederhergestellt, verpasst dieses Krankenhaus Runde {{round}} und nimmt an der nächsten wieder teil.',
    refused:
      'Abgebrochen: Cloister hat den Server abgelehnt, weil eine Sicherheitsprüfung fehlschlug. Über diese Verbindung wurden keine Daten des Krankenhauses gesendet.',
    failed: 'Abgebrochen: {{failure}}',
    locked: 'Die Studie wartet, weil die gespeicherten Daten gesperrt sind.',
    lockedNext:
      'Geben Sie die Passphrase ein, um den Datensatz zu entsperren. Die Studie wird dann automatisch fortgesetzt.',
    failedSince: 'Unterbrochen seit {{since}}. Der gespeicherte Fortschritt ist intakt.',
    restarting: 'Der Trainingsprozess wurde beendet und wird neu gestartet.',
    finished_one: 'Nach {{rounds}} Runde abgeschlossen und mit den Daten dieses Krankenhauses getestet. {{finding}}',
    finished_other: 'Nach {{rounds}} Runden abgeschlossen und mit den Daten dieses Krankenhauses getestet. {{finding}}',
    tested: 'Das Modell wurde mit den Daten dieses Krankenhauses getestet. {{finding}}',
    finishedPlain_one: 'Nach {{rounds}} Runde abgeschlossen.',
    finishedPlain_other: 'Nach {{rounds}} Runden abgeschlossen.',
    finishedNext: 'Das gemeinsam trainierte Modell ist auf diesem Computer gespeichert.',
    finishedKept: 'Das Modell bleibt auf dem Server; dort können Sie ihm Fragen stellen.',
    onTime: 'Im Zeitplan.',
    finishedDetail: '{{detail}}',
  },
  ask: {
    title: 'Das Modell dieser Studie fragen',
    button: 'Fragen',
    leaves:
      'Die ersten {{layers}} Schichten des Modells lesen Ihre Frage auf diesem Computer. Ihre Hidden States gehen verschlüsselt an die Enklave des Servers, die antwortet. Aus ihnen lässt sich Text rekonstruieren; deshalb erhält sie nur ein Server, der die Attestierungsrichtlinie der Studie erfüllt. Frage und Antwort werden nicht gespeichert.',
    notYet: 'Sie können das Modell fragen, sobald alle Runden abgeschlossen sind.',
    left: 'Dieses Krankenhaus hat die Studie verlassen. Nur teilnehmende Krankenhäuser können das Modell fragen.',
    doing: {
      checking: 'Der Server wird geprüft, bevor etwas gesendet wird',
      offline: 'Der Server ist nicht erreichbar; neuer Versuch folgt',
      reading: 'Die Frage wird verarbeitet',
      writing: 'Die Antwort wird generiert',
    },
    others_one: '{{others}} weiteres Krankenhaus fragt ebenfalls; die Antworten entstehen abwechselnd',
    others_other: '{{others}} weitere Krankenhäuser fragen ebenfalls; die Antworten entstehen abwechselnd',
    response: 'Antwort',
    share: 'Wahrscheinlichkeit',
  },
  hospitals: {
    help: 'Sie sehen die Namen der anderen Krankenhäuser, aber nicht deren Statistiken',
    numbers: 'Beitrag',
    own: 'dieses Krankenhaus',
    notShared: 'nicht offengelegt',
    ownNumbers_one: '{{rounds}} Runde, mit {{examples}} genutzten Zeilen',
    ownNumbers_other: '{{rounds}} Runden, mit {{examples}} genutzten Zeilen in der letzten',
    two: 'Bei zwei Krankenhäusern kann jedes das Update des anderen aus dem Mittelwert errechnen.',
    minimum: 'Diese Studie fasst mindestens {{minimum}} Krankenhäuser zusammen.',
  },
  leave: {
    title: 'Teilnahme dieses Krankenhauses beenden',
    now: 'Was endet',
    nowText:
      'Es werden keine Daten mehr gesendet, und spätere Runden verwenden die Zeilen dieses Krankenhauses nicht. Ein laufender Schritt wird noch abgeschlossen.',
    stays: 'Was sich nicht rückgängig machen lässt',
    staysText: 'Der Austritt macht das nicht rückgängig.',
    law: 'Frühere Verarbeitung bleibt rechtmäßig (Art. 7 Abs. 3 DSGVO).',
    server: 'Der Server wird benachrichtigt',
    serverText:
      'Der Server wartet nicht mehr auf dieses Krankenhaus und löscht, was noch in keiner Summe und keinem Modell enthalten ist.',
    told: 'Der Server wurde am {{time}} benachrichtigt und wartet nicht mehr auf dieses Krankenhaus.',
    telling: 'Cloister benachrichtigt den Server und versucht es automatisch erneut, falls er nicht erreichbar ist.',
    notTold:
      'Der Server konnte nicht benachrichtigt werden. Cloister versucht es beim nächsten Start erneut. Bis dahin wartet jede Runde möglicherweise bis zu ihrer Frist auf dieses Krankenhaus. Sie können {{office}} auch telefonisch oder per E-Mail informieren.',
    button: 'Studie verlassen …',
    confirmTitle: '{{title}} verlassen?',
    confirm: 'Studie verlassen',
    done: 'Dieses Krankenhaus hat {{title}} verlassen.',
    already: 'Dieses Krankenhaus hat die Studie am {{time}} verlassen.',
    notIn: 'Dieses Krankenhaus ist der Studie nicht beigetreten.',
    validator: {
      nowText: 'Dieses Krankenhaus beendet die Validierung, und es werden keine Ergebnisse mehr gesendet.',
      staysText: 'Bereits gesendete Ergebnisse bleiben in der Studie. Ihre Zeilen haben das Modell nicht verändert.',
      serverText: 'Der Server wartet nicht mehr auf die Validierungsergebnisse dieses Krankenhauses.',
      someText: 'Die widerrufenen Zeilen werden nicht mehr verwendet.',
      notTold:
        'Der Server konnte nicht benachrichtigt werden. Cloister versucht es beim nächsten Start erneut. Sie können {{office}} auch telefonisch oder per E-Mail informieren.',
    },
  },
};
