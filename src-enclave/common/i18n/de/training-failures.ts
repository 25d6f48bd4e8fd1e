// The German translation of ../en/training-failures.ts.

export const trainingFailures = {
  aggregationRefused:
    'Die Aggregationsregel passt nicht zu den übrigen Einstellungen. Ändern Sie die Zahl der Krankenhäuser, den Adapter oder das Verfahren.',
  arithmeticUnsupported:
    'Die Arithmetik {{arithmetic}} lässt sich nicht mit der verwendeten Engine ({{engine}}) kombinieren. Starten Sie auf diesem Computer einen neuen Lauf.',
  noGpu:
    'Dieser Computer hat keine unterstützte GPU, die den Selbsttest besteht. Starten Sie unter $t(controls.trust) die $t(controls.checkup), um den Grund zu sehen.',
  noEngine:
    'Auf diesem Computer besteht keine Rechen-Engine den Selbsttest. Starten Sie unter $t(controls.trust) die $t(controls.checkup), und installieren Sie Cloister neu.',
  gpuVariableInvalid: 'Auf diesem System muss CLOISTER_GPU einen dieser Werte haben: {{providers}} oder none.',
  acceleratorLost:
    'Die Verbindung zum Beschleuniger wurde unterbrochen. Starten Sie den Beschleuniger neu, und setzen Sie dann fort. Der gespeicherte Fortschritt bleibt erhalten.',
  acceleratorUnexpected:
    'Der Beschleuniger hat eine unerwartete Nachricht gesendet. Verwenden Sie einen anderen Beschleuniger.',
  acceleratorWrongResult:
    'Der Beschleuniger hat für {{names}} ein falsches Ergebnis geliefert. Es wurde nicht verwendet. Verwenden Sie einen anderen Beschleuniger.',
  shieldedDiverged:
    'Das Training ist divergiert: Eine Eingabe von {{names}} ist keine endliche Zahl. Starten Sie einen neuen Lauf mit anderen Einstellungen, etwa einer kleineren Lernrate.',
  alsoNotLogged: '{{problem}} Das Audit-Protokoll konnte nicht geschrieben werden.',
  acceleratorInexact:
    'Dieser Computer kann nicht als Beschleuniger dienen, weil seine Engine ganze Zahlen nicht exakt multipliziert. Verwenden Sie einen anderen Computer.',
  padsNotPrepared: 'Die Engine konnte die One-Time-Pads nicht vorbereiten (technische Angabe: {{reason}}).',
  padThreadStopped: 'Der Thread, der die One-Time-Pads vorbereitet, wurde unerwartet beendet.',
  tfjsMissing: 'TensorFlow.js ist nicht installiert. Installieren Sie Cloister neu.',
  linearHeadTooLarge:
    'Mit diesem Modell ist der Kopf für {{labels}} Labels zu groß, um ihn in der linearen Stufe zu senden. Wählen Sie ein kleineres Modell oder weniger Labels.',
  runStopped: 'Der Lauf wurde auf Anforderung beendet.',
  appClosing: 'Cloister wird gerade beendet. Öffnen Sie es wieder, und versuchen Sie es erneut.',
  acceleratorProblem:
    'Der Beschleuniger wurde nicht gestartet (technische Angabe: {{problem}}). Trainieren Sie ohne Abschirmung, oder versuchen Sie es erneut.',
  noTestResultYet: 'Dieser Lauf hat noch kein Testergebnis. Erstellen Sie den Bericht nach seinem Abschluss.',
  eventInvalid:
    'Zeile {{line}} von metrics.jsonl ist kein gültiges Ereignis eines Laufs. Die Datei wurde verändert oder beschädigt. Wiederholen Sie das Training.',
  eventTooLarge:
    '{{path}} enthält eine Zeile, die für das Ereignisprotokoll eines Laufs zu groß ist. Wählen Sie den Ordner eines Laufs.',
  eventsMissing: '{{path}} ist nicht vorhanden. Wählen Sie den Ordner eines Laufs.',
  eventsWithoutStart:
    'Der Bericht lässt sich nicht erstellen, weil im Ereignisprotokoll des Laufs der Start fehlt. Wiederholen Sie das Training.',
  noiseKeyDamaged:
    'Der Schlüssel für das Rauschen der Differential Privacy in {{folder}} ist beschädigt, daher lässt sich dieser Lauf nicht fortsetzen. Starten Sie einen neuen Lauf.',
  acceleratorNotStarted:
    'Der Prozess des Beschleunigers wurde nicht gestartet{{reason}}. Trainieren Sie ohne Abschirmung, oder versuchen Sie es erneut.',
  reportTextsDamaged:
    'Die Texte des Berichts ({{file}}) sind beschädigt. Stellen Sie die Datei aus einer Sicherung wieder her, oder löschen Sie sie, um neu zu beginnen.',
  shieldingUnavailable:
    'Dieser Lauf kann hier keinen Beschleuniger für abgeschirmtes Training verwenden. Starten Sie ihn auf der Kommandozeile, oder setzen Sie ihn dort fort.',
  runFolderIsFile:
    'Der Ordner {{path}} des Laufs lässt sich nicht anlegen, weil er oder ein übergeordneter Ordner eine Datei ist. Verschieben Sie diese Datei aus dem Datenordner.',
  runFolderNotEmpty: 'Der Ordner {{path}} ist nicht leer. Starten Sie einen neuen Lauf.',
  runEventsCut: 'metrics.jsonl in {{path}} ist kürzer, als das Journal des Laufs angibt. Starten Sie einen neuen Lauf.',
  runUnfinished: 'Der Lauf in {{path}} ist nicht abgeschlossen. Schließen Sie ihn zuerst mit $t(controls.resume) ab.',
  runChanged:
    'Der Lauf in {{path}} lässt sich nicht fortsetzen, weil sich {{what}} seit seinem Start geändert hat. Machen Sie die Änderung rückgängig, oder starten Sie einen neuen Lauf.',
  changedSplit: 'die Aufteilung oder der Tokenizer',
  changedModel: 'das Modell',
  changedDataFile: 'die Datendatei {{name}}',
  changedSplitOrVersion: 'die Aufteilung, der Tokenizer oder die Version von Cloister',
  runPlanDamaged: 'plan.json in {{path}} ist beschädigt. Starten Sie einen neuen Lauf.',
  noRunToResume: 'In {{path}} gibt es keinen Lauf zum Fortsetzen. Starten Sie einen neuen Lauf.',
  runOptionsDamaged: 'options.json in {{path}} ist beschädigt. Starten Sie einen neuen Lauf.',
  runOfOtherKind:
    'Der Lauf in {{path}} ist von anderer Art und lässt sich hier nicht fortsetzen. Starten Sie einen neuen Lauf.',
  noRunsToResume: 'In {{path}} gibt es keinen Lauf zum Fortsetzen. Starten Sie einen neuen Lauf.',
  runInUse:
    'Ein anderer Prozess verwendet den Lauf in {{path}}. Warten Sie, bis er fertig ist, oder beenden Sie ihn, und versuchen Sie es erneut.',
  runStateUnreadable:
    'Diese Version von Cloister kann den gespeicherten Stand des Laufs nicht lesen. Starten Sie einen neuen Lauf.',
  descriptionsMalformed:
    '$t(controls.descriptions) enthält einen Eintrag, der zu keinem Label gehört: „{{part}}“. Die Labels sind {{labels}}. Korrigieren oder entfernen Sie den Eintrag.',
  labelsUnspecified: 'nicht angegeben',
  descriptionLength:
    'Eine Beschreibung braucht mindestens ein Wort und darf höchstens {{limit, number}} Zeichen haben.',
  descriptionsUnusable:
    '$t(controls.descriptions) initialisieren einen neuen Klassifikationskopf. Sie brauchen eine Klassifikationsaufgabe, einen Encoder und eine Beschreibung des positiven Labels. Mit Differential Privacy lässt sich nur der Kopf trainieren, ohne sie sind höchstens {{limit}} Labels möglich. Entfernen Sie die Beschreibungen, oder ändern Sie diese Einstellungen.',
  questionLength: '$t(controls.question) muss 1 bis {{limit}} Zeichen haben.',
  thinkingUnsupported:
    'Die Aufgabe {{task}} kann das Reasoning eines Modells nicht trainieren. Wählen Sie eine andere Aufgabe.',
  virtualTokensTooMany:
    '$t(controls.virtualTokens) darf bei diesem Modell höchstens {{limit}} sein, damit Platz für den Text bleibt.',
  runOptionDiffers:
    'Eine Einstellung weicht von dem Wert ab, der für den Lauf in {{path}} gespeichert ist. Starten Sie einen neuen Lauf.',
  frozenLayersTooMany:
    'Von diesem Modell lassen sich höchstens {{limit}} Schichten einfrieren, damit mindestens eine trainiert wird. Wählen Sie ein größeres Modell.',
  privacyNeedsOtherAdapter:
    'Differential Privacy braucht einen Adapter, der Gradienten je Patient unterstützt. Wählen Sie unter $t(controls.adapter) einen anderen, und trainieren Sie keine Gewichte des Basismodells.',
  adapterTooLargeToSend:
    'Dieser Adapter hat {{megabytes}} MB, aber eine Studie kann höchstens 512 MiB senden. {{remedy}}',
  smallerSpf: 'Verringern Sie $t(controls.spf).',
  smallerRank: 'Wählen Sie einen kleineren $t(controls.rank) oder ein kleineres Modell.',
  noSampleForTask:
    'Für die Aufgabe {{task}} gibt es keine mitgelieferten Beispieldaten. Importieren Sie eine Datei unter $t(controls.home).',
  formerSample:
    'Dieser Lauf wurde mit den Beispieldaten {{file}} begonnen, die Cloister nicht mehr mitliefert. Starten Sie einen neuen Lauf.',
  runOfSample:
    'Dieser Lauf wurde mit mitgelieferten Beispieldaten begonnen und lässt sich nicht mit anderen Daten fortsetzen. Starten Sie einen neuen Lauf.',
  earlyStoppingNeedsValidation:
    'Early Stopping braucht einen Validierungsdatensatz. Verwenden Sie eine Aufteilung, die einen enthält.',
  predictionsRunning:
    'Für eine andere Datei laufen bereits Vorhersagen. Warten Sie, bis sie fertig sind, oder beenden Sie sie.',
  shieldedStepTooLarge:
    'Ein abgeschirmter Trainingsschritt dieser Größe braucht mehr als 4 GB Arbeitsspeicher. Wählen Sie ein kleineres Modell, oder verringern Sie $t(controls.maxTokens).',
};
