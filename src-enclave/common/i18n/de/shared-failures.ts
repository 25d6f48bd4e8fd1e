// The German translation of ../en/shared-failures.ts.

export const sharedFailures = {
  formFieldCount:
    'Ein Formular muss 1 bis {{limit}} Felder haben, dieses hat {{fields}}. Wählen Sie die Felder, die Sie brauchen.',
  fieldTwice: 'Das Feld „{{name}}“ kommt zweimal vor. Geben Sie jedem Feld einen eigenen Namen.',
  fieldUnitUnknown:
    'Das Feld „{{name}}“ hat die unbekannte Einheit „{{unit}}“. Verwenden Sie eine Einheit wie kg oder mg/dL, oder entfernen Sie die Einheit.',
  fieldInvalid: 'Das Feld „{{name}}“ ist ungültig (technische Angabe: {{issue}}). Korrigieren Sie es im Schema.',
  fieldAlwaysEmpty:
    'Das Feld „{{name}}“ ist in jeder Zeile leer, daher ist sein Typ unbekannt. Lassen Sie es weg, oder definieren Sie es in einem Schema.',
  taskWithoutSystemPrompt: 'Die Aufgabe {{task}} verwendet keine Systemanweisung. Entfernen Sie sie.',
  taskWithoutMistakes:
    'Falsch klassifizierte Zeilen lassen sich nur für Modelle auflisten, die ein Label je Zeile vorhersagen, nicht für die Aufgabe {{task}}.',
  taskWithoutFineTuning:
    'Das Modell der Aufgabe {{task}} ist ein linearer Extraktor oder ein generatives Modell mit eingeschränkter Dekodierung. Beide unterstützen das nicht. Um den Extraktor weiterzugeben, exportieren Sie seinen Adapter-Ordner.',
  coordinatorStateDamaged:
    'Der gespeicherte Stand des Koordinators ist beschädigt. Stellen Sie den Ordner des Laufs aus einer Sicherung wieder her, oder starten Sie einen neuen Lauf.',
  reconnectsWithNewKey:
    'Dieses Krankenhaus verbindet sich mit einem neuen Schlüssel für die sichere Aggregation erneut.',
  serverSentNotFinite: 'Der Server hat ungültige Zahlen gesendet (NaN oder unendlich).',
  serverMessageLost: 'Eine frühere Nachricht des Servers ist verloren gegangen.',
  planNotApproved:
    'Der Trainingsplan des Koordinators weicht von dem Plan ab, dem {{hospital}} zugestimmt hat. Mit dem nicht genehmigten Plan wurde nichts trainiert. Prüfen und genehmigen Sie zuerst den Plan des Koordinators.',
  hospitalHasLeft:
    '{{reason}} Bitten Sie die Studienleitung, den Platz dieses Krankenhauses in der Studie freizugeben, und treten Sie dann erneut bei.',
  messageRejected:
    'Der Koordinator hat eine Nachricht von {{hospital}} abgelehnt. {{reason}} Wenden Sie sich an den Serverbetreiber.',
  serverMessageInvalid:
    'Der Server hat eine ungültige Nachricht gesendet (technische Angabe: {{what}}). Prüfen Sie, ob auf diesem Computer und auf dem Server dieselbe Version von Cloister läuft.',
  tooFewRemain:
    'Andere Krankenhäuser haben die Studie verlassen: {{remaining}} bleiben, und die Studie braucht {{quorum}}. Runde {{round}} ist abgebrochen, und ihre Updates wurden nicht aggregiert. {{outcome}}',
  noModelTrained: 'Es wurde kein Modell trainiert. Fragen Sie die Studienleitung, wie es weitergeht.',
  lastAdapterKept: 'Dieses Krankenhaus behält den Adapter der letzten abgeschlossenen Runde.',
  updateNotFinite:
    'Das Training bei {{hospital}} hat in Runde {{round}} ungültige Zahlen ergeben (NaN oder unendlich). Verringern Sie die Lernrate, und beginnen Sie neu.',
  coordinatorTensorsDiffer:
    'Der Koordinator hat einen Adapter gesendet, dessen Tensoren nicht zum genehmigten Plan passen. Prüfen Sie, ob dieses Krankenhaus und der Koordinator denselben Plan verwenden.',
  requestRevealing:
    'Der Server hat eine unzulässige Anfrage gestellt (technische Angabe: {{what}}). Eine Antwort könnte den einzelnen Beitrag dieses Krankenhauses verraten, daher wurde nichts mehr gesendet. Informieren Sie die Studienleitung.',
  stepRepeated:
    'Der Server hat einen Trainingsschritt wiederholt, und dieses Krankenhaus hat ein anderes Ergebnis berechnet. Es wurde nicht gesendet, weil die sichere Aggregation zuerst neue Schlüssel braucht.',
  sentWeightsDiffer:
    'Der Server hat trainierte Gewichte gesendet, die nicht zur Prüfsumme des Adapters passen. Informieren Sie den Serverbetreiber.',
  sparseDeltasDamaged:
    'Eine Datei im Ordner sparse-deltas fehlt oder ist beschädigt. Löschen Sie diesen Ordner, und versuchen Sie es erneut.',
  serverCheckpointDamaged:
    'Eine Datei im Ordner checkpoint des Servers fehlt oder ist beschädigt. Stellen Sie den Stand des Servers aus einer Sicherung wieder her.',
  studyFileUnreadable: '{{path}} ist nicht lesbar. Legen Sie die Studie erneut an.',
  padsNeededToServe:
    'Diese Studie braucht Schlüsselbücher. Erstellen Sie sie auf der Seite der Studie, und starten Sie dann den Server erneut.',
  optimiserMemory:
    'Bei {{labels}} Labels braucht die lineare Stufe mindestens {{needed, bytes}} Arbeitsspeicher, kann aber nur {{memory, bytes}} nutzen. Wählen Sie ein kleineres Modell oder weniger Labels, oder erweitern Sie den Arbeitsspeicher. In einer Studie braucht ihn der Server.',
  engineCannotRun: 'Die Engine konnte dieses Modell nicht ausführen (technische Angabe: {{reason}}).',
  engineStopped: 'Die Engine wurde unerwartet beendet. Wählen Sie $t(controls.resume), um fortzufahren.',
  engineClosed: 'Die Engine wurde geschlossen.',
  engineDisposed: 'Die Engine ist bereits geschlossen.',
  targetsUnknown:
    'Das Modell hat keine lineare Schicht namens {{missing}}. Mögliche Zielschichten sind: {{available}}.',
  targetsMatchNothing:
    'Der Adapter passt zu keiner Schicht dieses Modells. Prüfen Sie die Zielmodule und Schichten des Adapters.',
  spfUnsupported:
    'SPF unterstützt diese Modellfamilie nicht. Wählen Sie ein anderes Modell, oder trainieren Sie keine Gewichte des Basismodells.',
  wordFeaturesNewer:
    'Die Wortmerkmale dieses Modells enthalten einen Tensor, der eine neuere Version von Cloister braucht. Aktualisieren Sie Cloister, um es zu verwenden.',
  wordFeaturesDamaged:
    'Dieser Adapter verwendet Wortmerkmale, aber {{file}} in {{folder}} fehlt oder ist beschädigt. Kopieren Sie den ganzen Ordner des Adapters, oder exportieren Sie ihn erneut.',
  questionNeedsGenerative:
    'Eine Frage braucht ein generatives Modell, und {{name}} ist ein Encoder. Wählen Sie ein generatives $t(controls.baseModel), oder entfernen Sie die Frage.',
  questionTooLong:
    'Die Frage und die Chat-Vorlage des Modells belegen {{taken}} von {{limit}} Token, sodass zu wenige für den Text bleiben. Kürzen Sie $t(controls.question), oder erhöhen Sie $t(controls.maxTokens).',
  builtInDamaged: 'Das mitgelieferte Modell {{model}} ist beschädigt. Installieren Sie Cloister neu.',
  noModelAtPath: 'Unter {{path}} gibt es kein Modell. Wählen Sie einen Modellordner oder eine .gguf-Datei.',
  notAModel: '{{name}} ist kein Modell. Wählen Sie einen Modellordner oder eine .gguf-Datei.',
  tokenizerWithoutSpecials:
    'Der Tokenizer in {{name}} fügt keine speziellen Token wie [CLS] und [SEP] hinzu und gehört daher nicht zu einem Modell vom Typ {{type}}. Verwenden Sie den Tokenizer, der mit dem Modell geliefert wurde.',
  modelInconsistent:
    'Das Modell {{model}} ist widersprüchlich: {{tensor}} hat die Form [{{found}}], aber die Konfiguration verlangt [{{required}}]. Laden oder kopieren Sie das vollständige Modell erneut.',
  modelLacksTensor:
    'Dem Modell {{model}} fehlt der Tensor {{tensor}}. Laden oder kopieren Sie das vollständige Modell erneut.',
  modelWithoutConfig:
    '{{folder}} enthält keine config.json und ist daher kein Modell. Wählen Sie einen Ordner mit config.json, model.safetensors und tokenizer.json.',
  configTooLarge: '{{name}} ist für eine Konfigurationsdatei zu groß. Laden oder kopieren Sie das Modell erneut.',
  configNotJson: '{{name}} ist kein gültiges JSON. Laden oder kopieren Sie das Modell erneut.',
  configInvalid:
    'Die Konfiguration {{name}} ist ungültig (technische Angabe: {{reason}}). Laden oder kopieren Sie das Modell erneut.',
  configUnsupported:
    'Das Modell, das {{name}} beschreibt, wird nicht unterstützt (technische Angabe: {{reason}}). Wählen Sie ein anderes Modell.',
  headOnlyNeedsClasses:
    'Nur den Kopf zu trainieren, setzt eine Klassifikationsaufgabe voraus. Wählen Sie für die Textgenerierung LoRA oder P-Tuning v2.',
  modelUnknown: 'Es gibt kein Modell {{name}}. {{known}}. {{advice}}.',
  noModelsAdded: 'Es wurden noch keine Modelle hinzugefügt',
  modelsAvailable: 'Vorhanden sind diese Modelle: {{names}}',
  addFromHub: 'Wenn das Modell auf dem Modell-Hub liegt, fügen Sie es zuerst mit $t(controls.addModel) hinzu',
  chooseAvailableModel: 'Wählen Sie ein vorhandenes Modell, einen Modellordner oder eine .gguf-Datei',
  modelNameInvalid:
    '{{name}} ist kein gültiger Modellname. Verwenden Sie Buchstaben, Ziffern, Punkte, Bindestriche und Unterstriche, am Anfang einen Buchstaben oder eine Ziffer.',
  modelNameTaken:
    'Ein Modell namens {{name}} ist schon vorhanden. Entfernen Sie es zuerst, oder fügen Sie das neue Modell unter einem anderen Namen hinzu.',
  modelIsBuiltIn: 'Dieses Modell ist mitgeliefert. Sie können es verwenden, ohne es hinzuzufügen.',
  templateRejects:
    'Die Chat-Vorlage des Modells lehnt dieses Gespräch ab (technische Angabe: {{reason}}). Ändern Sie die Beiträge oder die Systemanweisung des Gesprächs, oder wählen Sie ein anderes Modell.',
  templateUnsupported:
    'Die Chat-Vorlage des Modells wird nicht unterstützt: Sie muss einen Prompt und seine Antwort jeweils genau einmal ausgeben.',
  tokenizerConfigDamaged:
    '{{folder}}/tokenizer_config.json ist beschädigt. Verwenden Sie die Datei, die mit dem Modell geliefert wurde.',
  tokenizerFileTooLarge: '{{folder}}/{{name}} ist zu groß. Laden oder kopieren Sie das Modell erneut.',
  templateUnusable: 'Die Chat-Vorlage des Modells ist nicht verwendbar (technische Angabe: {{reason}}).',
  ggufWithoutTokenizer: '{{name}} enthält keinen verwendbaren Tokenizer. Laden oder kopieren Sie das Modell erneut.',
  tokenizerUnsupported:
    '{{name}} hat einen Tokenizer vom Typ {{type}}, aber nur Byte-Level-BPE (gpt2) und SentencePiece (llama) werden unterstützt.',
  preTokenizerUnsupported:
    '{{name}} verwendet den nicht unterstützten Pre-Tokenizer {{type}}. Unterstützt werden default, gpt-2, llama-bpe, smollm, refact, qwen2, tekken, gpt-4o, dbrx, smaug-bpe und glm4.',
  tokenizerMissing:
    'In {{folder}} gibt es keinen Tokenizer. Ergänzen Sie die tokenizer.json des Modells oder seine Vokabulardateien (vocab.txt, oder vocab.json und merges.txt).',
  tokenizerOfOtherModel:
    'Der Tokenizer {{name}} gehört nicht zu diesem Modell: Er hat die Token-ID {{id}}, aber das Modell hat nur {{size}} Embeddings. Verwenden Sie den Tokenizer, der mit dem Modell geliefert wurde.',
  tokenizerUnusable:
    'Der Tokenizer {{name}} ist nicht verwendbar (technische Angabe: {{reason}}). Verwenden Sie den Tokenizer, der mit dem Modell geliefert wurde.',
  pairNotTruncatable:
    'Ein Textpaar lässt sich nicht auf die maximale Länge kürzen, weil der zu kürzende Text zu kurz ist. Erlauben Sie mehr Token, oder kürzen Sie zuerst den längeren Text.',
  weightsNotFile: '{{name}} ist keine Datei. Wählen Sie eine Gewichtsdatei.',
  weightsDamaged:
    '{{name}} ist beschädigt oder hat das falsche Format (technische Angabe: {{reason}}). Kopieren oder laden Sie die Datei erneut.',
  weightsMissing: 'Die Datei {{path}} ist nicht vorhanden. Prüfen Sie den Pfad.',
  weightsNotFinite:
    'Die Gewichte von {{model}} sind beschädigt: {{tensor}} enthält ungültige Zahlen (NaN oder unendlich). Laden Sie das Modell erneut herunter, oder wählen Sie ein anderes.',
  matrixTooLarge:
    'Dieser Vorgang braucht eine Matrix von 2 GiB oder mehr am Stück, die die App nicht anlegen kann. Führen Sie ihn auf der Kommandozeile mit Node.js aus.',
  ggufArchitecture:
    '{{name}} enthält ein Modell mit der Architektur {{architecture}}. Unterstützte GGUF-Architekturen sind: {{supported}}.',
  ggufExperts: '{{name}} ist ein Mixture-of-Experts-Modell, was nicht unterstützt wird.',
  ggufPositions: '{{name}} hat eine Art der Positionskodierung, die nicht unterstützt wird.',
  ggufRopeInvalid: '{{name}} hat ungültige RoPE-Skalierungsfaktoren. Laden oder kopieren Sie das Modell erneut.',
  ggufTypeUnsupported:
    '{{name}}: Der Tensor {{tensor}} ist als {{type}} gespeichert, was Cloister nicht unterstützt. Verwenden Sie eine Datei in Q4_K_M, Q5_K_M, Q6_K, Q8_0 oder F16.',
  pickledObjects:
    '{{name}} enthält andere Objekte als Tensoren ({{what}}). Cloister lädt sie nicht, weil Pickle-Objekte Code ausführen können. Verwenden Sie die safetensors-Version des Modells.',
  tensorTwice:
    'Das Modell enthält den Tensor {{tensor}} zweimal unter verschiedenen Namen. Laden oder kopieren Sie das Modell erneut.',
  floatTensorMissing: '{{name}} hat keinen Gleitkomma-Tensor {{tensor}}. Prüfen Sie, ob das die richtige Datei ist.',
  tensorTypeUnsupported:
    '{{name}}: Der Tensor {{tensor}} ist als {{type}} gespeichert, was Cloister nicht unterstützt.',
  modelWithoutWeights:
    '{{folder}} enthält weder model.safetensors noch pytorch_model.bin, auch nicht in Teildateien. Wählen Sie einen Ordner mit Modellgewichten oder eine .gguf-Datei.',
  tensorMissing: 'Das Modell hat keinen Tensor {{tensor}}. Laden oder kopieren Sie das vollständige Modell erneut.',
  extractionWithEncoder:
    'Die strukturierte Extraktion kann keinen Encoder wie {{name}} trainieren. Verwenden Sie {{linear}} für den linearen Extraktor oder ein generatives Modell.',
  encoderCannotGenerate:
    'Diese Aufgabe braucht ein generatives Modell, aber das gewählte Modell ist ein Encoder. Wählen Sie ein generatives Modell, etwa SmolLM2-135M-Instruct.',
  entitiesNeedEncoder:
    'Die Entitätserkennung braucht einen Encoder, aber {{name}} ist ein generatives Modell. Wählen Sie einen Encoder, etwa das mitgelieferte Modell.',
  patientNotesTooLong:
    'Die Texte des Patienten in Zeile {{row}} überschreiten zusammen die Grenze von {{limit}} Token. Behalten Sie nur die relevanten Texte, oder kürzen Sie sie mit $t(controls.maxTokens).',
  rowTextTooLong:
    'Der Text in Zeile {{row}} überschreitet die Grenze von {{limit}} Token. Teilen oder entfernen Sie den Text, oder kürzen Sie ihn mit $t(controls.maxTokens).',
  nothingToEvaluate: 'Es gibt keine Zeilen für die Auswertung. Verwenden Sie eine Aufteilung mit Testdatensatz.',
  promptTooLong:
    'Der Prompt hat {{tokens}} Token, aber dieses Modell nimmt höchstens {{limit}} an, damit Platz für die Antwort bleibt. Kürzen Sie den Prompt, oder teilen Sie ihn auf.',
  publishedModelDiffers: 'Das Modell vom Server passt nicht zu dieser Studie. Informieren Sie die Studienleitung.',
  statisticsRequestDiffers:
    'Der Server hat Statistiken angefordert, die nicht zu dieser Studie passen. Es wurde keine Antwort gesendet.',
  outputNotFinite:
    'Die Ausgabe des Modells ist schon vor dem Training ungültig (NaN oder unendlich), seine Gewichte sind also beschädigt. Laden oder kopieren Sie das Modell erneut.',
  diverged:
    'Das Training ist in Schritt {{step}} divergiert: Der Verlust ist NaN oder unendlich. Verringern Sie die Lernrate, und beginnen Sie neu.',
  nothingToTrain: 'Es gibt keine Zeilen für das Training. Prüfen Sie die Datendatei und ihre Aufteilung.',
  trainingJournalUnreadable:
    'Diese Version von Cloister kann das Trainingsjournal nicht lesen. Beginnen Sie mit einem neuen Lauf.',
  studySecretDamaged: 'Die Datei study-secret ist beschädigt. Stellen Sie sie aus einer Sicherung wieder her.',
  invitationRefused: '{{problem}} Bitten Sie die Studienleitung, die Einladung erneut zu senden.',
  invitationIsServerFile:
    'Diese Datei ist für den Serverbetreiber bestimmt. Bitten Sie die Studienleitung um die Einladung dieses Krankenhauses, deren Name auf .cloister-study endet.',
  studyFileInvalid: 'Diese Datei ist keine gültige Studiendatei. Legen Sie die Studie erneut an.',
  invitationTooLarge: 'Diese Datei ist für eine Studieneinladung zu groß.',
  notAnInvitation: 'Diese Datei ist keine Studieneinladung, oder sie ist unvollständig.',
  invitationMalformed: 'Diese Datei ist für diese Version von Cloister keine gültige Studieneinladung.',
  invitationUnsigned: 'Diese Einladung wurde nicht von {{office}} signiert oder danach verändert.',
  invitationOfOtherKey: 'Diese Einladung wurde nicht mit dem angegebenen Schlüssel der Studienleitung signiert.',
  invitationForOutsider: 'Diese Einladung gilt für ein Krankenhaus, das nicht zur Studie gehört.',
  padNameTaken: 'Eine Datei oder ein Ordner mit diesem Namen ist schon vorhanden. Wählen Sie einen neuen Ordner.',
  padBookAbsent: 'Dieser Ordner enthält kein Schlüsselbuch. Wählen Sie den Ordner eines Schlüsselbuchs.',
  padDamaged:
    'Dieses Schlüsselbuch ist beschädigt oder unvollständig. Vernichten Sie beide Hälften und erstellen Sie ein neues.',
  padInUse: 'Ein anderes Programm verwendet dieses Schlüsselbuch. Schließen Sie zuerst dieses Programm.',
  padOfOtherHospital:
    'Dieses Schlüsselbuch wurde für das Krankenhaus {{hospital}} ausgestellt. Verwenden Sie das Buch, das mit der Einladung kam.',
  padOfOtherStudy:
    'Dieses Schlüsselbuch wurde für eine andere Studie ausgestellt. Verwenden Sie das Buch, das mit der Einladung kam.',
  padTwiceInFolder:
    '{{folder}} enthält zwei Kopien eines Schlüsselbuchs. Löschen Sie die Kopie, die nicht in Gebrauch war.',
  padNotInFolder:
    '{{folder}} enthält kein Schlüsselbuch für dieses Krankenhaus und diese Studie. Schließen Sie den Datenträger der Studienleitung an, oder bitten Sie sie um ein Buch.',
  cryptoSelfTestFailed:
    'Der kryptografische Selbsttest ist für {{algorithms}} fehlgeschlagen. Installieren Sie Cloister neu.',
  coordinatorDisconnected:
    'Die Verbindung zwischen dem Krankenhaus und dem Koordinator ist geschlossen. Um fortzufahren, wählen Sie $t(controls.resume).',
  sealedRecordsDamaged:
    'Die verschlüsselten Einträge wurden nicht verwendet, weil sie beschädigt sind oder mit einem anderen Schlüssel verschlüsselt wurden.',
  sealedNameTaken: 'Eine Datei mit diesem Namen ist schon vorhanden.',
  storedCopyMissing:
    'Die gespeicherte Kopie dieser Daten fehlt. Importieren Sie die Daten erneut, oder stellen Sie eine Sicherung wieder her.',
  storedCopyAltered:
    'Die gespeicherte Kopie dieser Daten hat die Integritätsprüfung nicht bestanden und wurde nicht verwendet. Importieren Sie die Daten erneut, oder stellen Sie eine Sicherung wieder her.',
  oneLayerOnly: 'Dieses Modell hat nur eine Schicht und lässt sich nicht teilen. Wählen Sie ein größeres Modell.',
  cutTooDeep:
    '$t(controls.cut) darf höchstens {{limit}} sein: Dieses Modell hat {{layers}} Schichten, und mindestens eine muss trainiert werden.',
  splitWithProjection: 'Ein Split-Modell kann keine Präfix-Projektion trainieren. Wählen Sie ein anderes Verfahren.',
  splitWithPromptTuning:
    'Ein Split-Modell kann kein Prompt-Tuning verwenden, weil seine erste Schicht eingefroren ist. Wählen Sie LoRA oder P-Tuning v2.',
  splitWithEmbeddings:
    'Ein Split-Modell kann die Token-Embeddings nicht trainieren, weil sie eingefroren sind. Wählen Sie ein anderes Verfahren.',
  deadlineWithoutEffect:
    'Die Studie braucht jedes teilnehmende Krankenhaus, daher hat eine Frist keine Wirkung. Warten Sie auf alle, oder beenden Sie die Studie.',
  tooFewToStart:
    'Es bleiben zu wenige Krankenhäuser, daher wurde das Training nicht gestartet. Beenden Sie die Studie, oder setzen Sie ein ausgetretenes Krankenhaus zurück.',
  englishOnly: '{{value}}',
};
