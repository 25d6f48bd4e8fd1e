// The German translation of ../en/hospital-failures.ts.

export const hospitalFailures = {
  studyCancelled: 'Die Studienleitung hat die Studie abgebrochen. Es wurde kein Modell trainiert.',
  flowerClock:
    'Die Uhr dieses Computers geht gegenüber der des SuperLink etwa {{seconds}} Sekunden {{direction}}. Der SuperLink erlaubt höchstens {{maxAhead}} Sekunden Vorlauf oder {{maxBehind}} Sekunden Rückstand. Korrigieren Sie die falsch gehende Uhr, und treten Sie erneut bei.',
  clockAhead: 'vor',
  clockBehind: 'nach',
  flowerNotReady: 'Der SuperLink ist nicht bereit (HTTP {{status}}).',
  flowerMessageInvalid:
    'Der SuperLink hat eine ungültige Nachricht gesendet ({{type}}). Informieren Sie seinen Betreiber.',
  flowerEnrolmentRefused:
    'Der SuperLink hat den Knoten dieses Krankenhauses abgelehnt (technische Angabe: {{reason}}). Wenn Knoten von Hand registriert werden, senden Sie dem Betreiber des SuperLink die Datei flower-node.pub aus dem Ordner dieser Studie.',
  flowerReplyNotStored: 'Der SuperLink konnte die Antwort dieses Krankenhauses wiederholt nicht speichern.',
  flowerObjectUnknown: 'Der SuperLink hat ein Objekt angefordert, das dieser Knoten nicht angeboten hat.',
  flowerClosed: 'Die Verbindung zum SuperLink wurde geschlossen.',
  flowerRestarted: 'Die Flower-App der Studie wurde neu gestartet.',
  flowerUnreachable: 'Der SuperLink unter {{host}} ist nicht erreichbar (technische Angabe: {{reason}}).',
  flowerResponseTooLarge: 'Die Antwort des SuperLink ist zu groß.',
  flowerNodeRejected: 'Der SuperLink hat den Knoten dieses Krankenhauses abgelehnt (technische Angabe: {{reason}}).',
  roundBeyondBudget:
    'Der Server hat Runde {{round}} angefordert, aber das Privacy-Budget (ε) deckt nur {{rounds}} ab. Es wurde kein Update gesendet. Informieren Sie die Studienleitung.',
  leavingRefused: '{{reason}} Teilen Sie der Studienleitung mit, dass dieses Krankenhaus die Studie verlässt.',
  evidenceCopyDamaged:
    'Die gespeicherte Kopie des Attestierungsnachweises des Servers ist beschädigt. Bei der nächsten Verbindung zum Server wird eine neue gespeichert.',
  hiddenStatesTooLarge:
    'Die Hidden States dieser Zeilen belegen {{size}}, aber eine Split-Studie nimmt von einem Krankenhaus etwa {{limit}} an. Nehmen Sie mit weniger Zeilen teil.',
  disclosureBlocked:
    'Die genehmigten Bedingungen erlauben diesem Krankenhaus nicht, diese Nachricht zu senden, daher wurde sie blockiert (technische Angabe: {{what}}). Informieren Sie die Studienleitung.',
  engineReported: 'Die Rechen-Engine meldet einen Fehler (technische Angabe: {{reason}}).',
  studyFolderNewer:
    'Der Ordner dieser Studie wurde von einer neueren Version von Cloister geschrieben. Verwenden Sie diese Version.',
  studyIdentityDamaged:
    'study.json im Ordner dieser Studie ist beschädigt. Stellen Sie die Datei aus einer Sicherung wieder her.',
  folderOfOtherTerms:
    'Dieser Ordner gehört zu einer anderen Studie, oder die Bedingungen haben sich seit der Zustimmung dieses Krankenhauses geändert. Öffnen Sie die Einladung erneut, und prüfen Sie ihre Bedingungen.',
  officeKeyChanged:
    'Diese Einladung ist mit einem anderen Schlüssel signiert als beim Beitritt dieses Krankenhauses. Lassen Sie sich von der Studienleitung telefonisch bestätigen, dass der neue Schlüssel ihr gehört. Bitten Sie dann um eine Einladung zu einer neuen Studie.',
  hospitalKeyDamaged:
    'Ein Schlüssel ({{kind}}) in diesem Ordner ist beschädigt. Stellen Sie ihn aus einer Sicherung wieder her, oder bitten Sie die Studienleitung, den Platz dieses Krankenhauses in der Studie freizugeben.',
  channelFailed:
    'Die verschlüsselte Verbindung zum Server ist fehlgeschlagen (technische Angabe: {{reason}}, {{code}}).',
  padNotGiven:
    'Diese Studie verschlüsselt ihren Datenverkehr mit One-Time-Pads aus einem Schlüsselbuch. Wählen Sie das Schlüsselbuch dieses Krankenhauses mit $t(controls.changePad).',
  datasetForOtherTask:
    'Der Datensatz {{name}} ist für die Aufgabe {{task}} bestimmt, aber die Aufgabe der Studie ist {{studyTask}}.',
  studyModelDiffers:
    'Das Modell {{name}} auf diesem Computer weicht von dem Modell in den Bedingungen der Studie ab. Fügen Sie das Modell der Studie mit $t(controls.addModel) hinzu.',
  studyLabelsDiffer:
    'Die Labels der Daten passen nicht zu den Labels der Studie ({{labels}}). Prüfen Sie die Label-Spalte.',
  trainingSetEmpty: 'Der Trainingsdatensatz ist leer. Prüfen Sie die Datendatei und ihre Aufteilung.',
  studyDataChanged: 'Die Datendatei hat sich seit dem Beginn dieses Laufs geändert. Starten Sie einen neuen Lauf.',
  studyFileDamaged: '{{file}} in diesem Ordner ist beschädigt. Stellen Sie die Datei aus einer Sicherung wieder her.',
  ownPrivacyNeeded:
    'Dieses Krankenhaus hat die Studie mit einer eigenen Einstellung für Differential Privacy begonnen. Wählen Sie unter $t(controls.ownPrivacy) wieder dasselbe ε.',
  ownPrivacyTooLate:
    'Dieses Krankenhaus hat die Studie {{before}} begonnen, und ein neues ε würde für die schon gesendeten Updates nicht gelten. Um fortzufahren, stellen Sie $t(controls.ownPrivacy) wieder wie zuvor ein.',
  withoutPrivacy: 'ohne Differential Privacy',
  withEpsilon: 'mit ε = {{epsilon}}',
  studyEndedWithoutModel:
    'Die Studie wurde ohne Modell beendet, weil ein Krankenhaus während des Trainings des Extraktors ausgefallen ist oder seine Daten geändert hat. Bitten Sie die Studienleitung um eine neue Studie.',
  sentAdapterDiffers:
    'Der Adapter, den der Server gesendet hat, weicht von dem Adapter in den Bedingungen der Studie ab. Informieren Sie die Studienleitung.',
  ownPrivacyInSplit:
    'Beim Split-Training wendet der Server Differential Privacy nach den Bedingungen an, daher kann ein Krankenhaus kein strengeres ε wählen. Bitten Sie die Studienleitung um andere Bedingungen, oder schalten Sie $t(controls.ownPrivacy) aus.',
  ownPrivacyInSteps:
    'Beim synchronen Training gilt für alle Krankenhäuser dieselbe Einstellung für Differential Privacy. Die Bedingungen dieser Studie sehen eine schwächere vor, als Sie verlangen, oder keine. Bitten Sie die Studienleitung um eine Studie mit diesem ε, oder schalten Sie $t(controls.ownPrivacy) aus.',
  ownPrivacyWithLabelCounts:
    'In dieser Studie melden die Krankenhäuser, wie viele Zeilen jedes Label haben, und Differential Privacy schützt diese Zahlen nicht. Bitten Sie die Studienleitung um eine Studie ohne diese Zahlen, oder schalten Sie $t(controls.ownPrivacy) aus.',
  memberKeysChanged: 'Die Schlüssel der Mitglieder haben sich geändert, daher verbindet sich dieses Krankenhaus neu.',
  labelsSeemSwapped:
    'Dieses Krankenhaus hat angehalten, weil seine Labels vertauscht zu sein scheinen. Prüfen Sie die Labels, korrigieren Sie sie bei einem Fehler, und wählen Sie dann $t(controls.confirmLabels).',
  membersCodeOrTrust:
    'Dieses Krankenhaus trägt nichts bei, bis der Mitgliedercode bestätigt ist. Wenn Ihnen jedes andere Krankenhaus den Code {{code}} vorliest, wählen Sie $t(controls.confirmCode).',
  membersCodeNeeded:
    '{{problem}}, daher hat dieses Krankenhaus angehalten. Wenn Ihnen jedes andere Krankenhaus den Code {{code}} vorliest, wählen Sie $t(controls.confirmCode).',
  membersCodeUnconfirmed: 'Der Mitgliedercode ist nicht bestätigt',
  membersCodeDiffers: 'Der Mitgliedercode weicht von dem ab, den Sie bestätigt haben',
  validatorHasNoLocalModel:
    'Dieses Krankenhaus validiert das Modell nur, daher hat es kein lokal trainiertes Modell zum Vergleich.',
  keptModelNotComparable:
    'Das Modell dieser Studie bleibt auf dem Server und lässt sich daher nicht mit einem lokal trainierten Modell vergleichen.',
  compareAfterEnd: 'Die Studie ist noch nicht beendet. Vergleichen Sie die Modelle nach ihrem Ende.',
  compareWithoutTestSet:
    'Dieses Krankenhaus hat keinen Testdatensatz, daher lassen sich die Modelle nicht vergleichen.',
  memberListDamaged:
    '{{file}} im Ordner dieser Studie ist beschädigt. Stellen Sie die Datei aus einer Sicherung wieder her.',
  termsNotApproved:
    'Dieses Krankenhaus hat den Bedingungen der Studie nicht zugestimmt. Lesen Sie die Bedingungen, und stimmen Sie ihrer Prüfsumme zu: {{hash}}. Es wurden keine Daten gelesen oder gesendet.',
  splitRecordDamaged:
    '{{file}} in diesem Ordner ist beschädigt. Die Datei hält fest, welche Zeilen zum Trainings-, Validierungs- und Testdatensatz gehören. Stellen Sie sie aus einer Sicherung wieder her.',
  serverHostsNoModel:
    'Der Server dieser Studie stellt kein Modell bereit, weil die Krankenhäuser den Adapter erhalten. Verwenden Sie die Kopie dieses Krankenhauses auf der Seite der Studie.',
  serverReported: 'Der Server meldet (auf Englisch): {{reason}}',
  queryNeedsPair: 'Dieses Modell vergleicht zwei Texte. Geben Sie den zweiten Text ein.',
  queryTakesOneText: 'Dieses Modell nimmt nur einen Text an. Entfernen Sie den zweiten Text.',
  connectionFailed: 'Die Verbindung zum Server ist fehlgeschlagen (technische Angabe: {{reason}}).',
  connectionClosed: 'Die Verbindung zum Server wurde geschlossen.',
  serverPolicyDiffers:
    'Der Server meldet, dass seine Attestierungsrichtlinie von der in dieser Einladung abweicht. Bitten Sie die Studienleitung um eine neue Einladung.',
  studyRetired:
    'Diese Studie wurde vor Cloister 0.5.0 erstellt und kann nicht fortgesetzt werden. Das letzte Modell, das dieses Krankenhaus erhalten hat, bleibt nutzbar. Bitten Sie die Studienleitung um eine neue Studie, die mit ihrem Ergebnis beginnt.',
  serverProtocolDiffers:
    'Der Server meldet, dass er eine andere Protokollversion verwendet. Verwenden Sie auf diesem Computer und auf dem Server dieselbe Version von Cloister.',
  serverFindsExpired:
    'Der Server meldet, dass die Einladung vor ihrer Verwendung abgelaufen ist. Bitten Sie die Studienleitung um eine neue Einladung.',
  serverRefusesEnrolment:
    'Der Server meldet, dass schon ein anderer Computer für dieses Krankenhaus beigetreten ist oder dass diese Einladung für die Studie nicht gilt. Wenden Sie sich an die Studienleitung.',
  serverRefusesMachine:
    'Der Server meldet, dass dieser Computer die Attestierung nicht bestanden hat. Er muss das Image ausführen, das die Attestierungsrichtlinie nennt, und von der Studienleitung registriert sein.',
  serverNeedsEvidence:
    'Diese Studie lässt nur Krankenhäuser zu, die die Attestierung bestehen, und dieser Computer hat keinen Attestierungsnachweis gesendet. Verwenden Sie das gemessene Image, oder bitten Sie die Studienleitung, den Platz dieses Krankenhauses freizugeben.',
  serverOfOtherStudy:
    'Der Server meldet, dass das Geheimnis dieser Einladung falsch ist. Er führt eine andere Studie aus, möglicherweise mit demselben Titel. Bitten Sie die Studienleitung um eine neue Einladung.',
  serverFindsCopy:
    'Der Server meldet, dass ein anderer Computer mit dem Schlüssel dieses Krankenhauses verbunden ist, aus einer Kopie des Studienordners wie einer wiederhergestellten Sicherung. Beenden Sie Cloister auf einem der beiden Computer.',
  serverDiskFull:
    'Der Server kann nicht speichern, weil sein Datenträger voll ist. Sein Betreiber sieht das Problem, und dieses Krankenhaus wartet, bis es behoben ist.',
  padUnusableOnServer:
    'Der Server meldet, dass er für dieses Krankenhaus kein verwendbares Schlüsselbuch hat. Wenden Sie sich an die Studienleitung.',
  padEmptyOnServer: 'Das Schlüsselbuch des Servers ist aufgebraucht. Bitten Sie die Studienleitung um ein neues.',
  padMissingOnServer:
    'Der Server meldet, dass ihm seine Hälfte dieses Schlüsselbuchs fehlt. Informieren Sie die Studienleitung.',
  padDamagedOnServer:
    'Der Server meldet, dass seine Hälfte des Schlüsselbuchs beschädigt ist oder nicht zu dieser passt. Informieren Sie die Studienleitung, und setzen Sie fort, sobald sie ersetzt wurde.',
  padSidesDiffer:
    'Der Server meldet, dass die beiden Hälften des Schlüsselbuchs voneinander abweichen. Eine davon ist also beschädigt. Bitten Sie die Studienleitung um ein anderes Schlüsselbuch.',
  padOtherOnServer:
    'Der Server hat ein anderes Schlüsselbuch. Verwenden Sie die beiden Hälften desselben Schlüsselbuchs.',
  responseJournalDamaged:
    '{{file}} ist beschädigt, daher kann dieses Krankenhaus nicht feststellen, welche Anfragen es beantwortet hat. Stellen Sie die Datei aus einer Sicherung wieder her.',
  roundRequestedTwice:
    'Der Server hat Runde {{round}} ein zweites Mal angefordert. Es wurde kein Update gesendet, weil ein zweites das Privacy-Budget (ε) überschreiten würde. Informieren Sie die Studienleitung, und treten Sie wieder bei, wenn die Studie Runde {{latest}} hinter sich hat.',
  serverKeyWrong:
    'Der Server unter dieser Adresse hat nicht den Schlüssel, den die Bedingungen der Studie nennen, daher wurden keine Daten gesendet. Klären Sie die Adresse mit der Studienleitung.',
  serverNotAttested:
    'Der Server hat die Attestierung nicht bestanden ({{code}}; technische Angabe: {{reason}}). Dieses Krankenhaus sendet keine Daten an einen Server, der die Attestierung nicht besteht.{{clock}}',
  clockSkew_one:
    ' Die Uhr dieses Computers geht gegenüber der des Servers {{count}} Minute {{direction}}. Korrigieren Sie zuerst die Uhr.',
  clockSkew_other:
    ' Die Uhr dieses Computers geht gegenüber der des Servers {{count}} Minuten {{direction}}. Korrigieren Sie zuerst die Uhr.',
  serverFailed: 'Der Server hat einen Fehler gemeldet (auf Englisch): {{reason}}',
  sentTensorsDiffer:
    'Der Server hat einen Adapter gesendet, dessen Tensoren nicht zu den genehmigten Bedingungen passen. Prüfen Sie, ob auf diesem Computer und auf dem Server dieselbe Version von Cloister läuft.',
  serverBrokeSchedule:
    'Der Server hat etwas verlangt, das die genehmigten Bedingungen nicht erlauben (technische Angabe: {{what}}). Daher wurde nichts mehr gesendet, und die Studie ist in diesem Krankenhaus angehalten. Informieren Sie die Studienleitung.',
  outsideHours: 'Die Zeiten, in denen dieses Krankenhaus teilnimmt, sind vorbei.',
  attestedServerRequired:
    'Der Server dieser Studie ist nicht attestiert, und Ihre IT erlaubt auf diesem Computer nur Studien mit attestiertem Server. Es wurden keine Daten gelesen oder gesendet.',
  padInUseByConnection: 'Eine andere Verbindung verwendet dieses Schlüsselbuch.',
  serverAddressNotOfInvitation:
    '$t(controls.server) muss die Adresse aus der Einladung sein, etwa wss://study.example.org:7443.',
  folderWithoutInvitation:
    '{{path}} enthält keine Einladung. Wählen Sie den Ordner dieses Krankenhauses oder seine Einladungsdatei.',
  folderWithInvitations:
    '{{path}} enthält mehrere Einladungen. Wählen Sie den Ordner dieses Krankenhauses oder seine Einladungsdatei.',
  processKilled:
    'Der {{process}} wurde unerwartet beendet ({{how}}). Versuchen Sie es erneut, um beim letzten gespeicherten Schritt fortzusetzen.',
  officeProcess: 'Prozess der Studienleitung',
  hospitalProcess: 'isolierte Prozess des Krankenhauses',
  exitOutOfMemory: 'zu wenig Arbeitsspeicher',
  exitKilled: 'von außen beendet',
  exitCode: 'Exit-Code {{code}}',
  studyStopped: 'Angehalten. Sie können beim letzten gespeicherten Schritt fortsetzen.',
  studyAcceleratorNotStarted:
    'Der Beschleuniger wurde nicht gestartet. Versuchen Sie es erneut, oder trainieren Sie ohne Beschleuniger.',
  hospitalDataUnavailable: 'Die Daten dieses Krankenhauses lassen sich nicht öffnen. Versuchen Sie es erneut.',
  studyPartDamaged: 'Die Datei {{name}} der Studie ist beschädigt. Stellen Sie sie aus einer Sicherung wieder her.',
  studyJoinedElsewhere:
    'Ein anderes Programm nimmt bereits mit diesem Ordner an der Studie teil. Beenden Sie zuerst dieses Programm oder seinen Dienst.',
  hospitalFolderInUse:
    'Ein anderes Programm nimmt bereits mit diesem Ordner an der Studie teil. Schließen Sie zuerst dieses Programm.',
  studyFolderInUse: 'Ein anderer Prozess verwendet diesen Studienordner. Beenden Sie zuerst diesen Prozess.',
  softwareApprovalDamaged:
    'Die Datei {{file}} dieser Studie ist beschädigt. Stellen Sie sie aus einer Sicherung wieder her.',
  comparisonRunning:
    'Für diese Studie läuft bereits ein Vergleich. Warten Sie, bis er fertig ist, oder beenden Sie ihn.',
  queryRunning:
    'Das Modell beantwortet noch eine andere Anfrage dieses Krankenhauses. Warten Sie, bis es fertig ist, oder brechen Sie sie ab.',
  queryUnavailable:
    'Sie können das Modell einer Studie nur abfragen, wenn die Studie abgeschlossen ist und ihr Server das Modell bereitstellt.',
  comparisonUnavailable:
    'Ein Vergleich ist nur möglich, wenn die Studie abgeschlossen ist und die Krankenhäuser ihr Modell erhalten haben.',
  studyRunByCommandLine: 'Diese Studie läuft auf der Kommandozeile oder als Dienst. Beenden Sie sie zuerst dort.',
  fileOfNewerRelease:
    'Diese Datei stammt aus einer neueren Version von Cloister und enthält Bedingungen, die diese Version nicht unterstützt. Aktualisieren Sie Cloister, und öffnen Sie die Datei erneut.',
};
