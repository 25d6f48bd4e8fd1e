// The German error messages about stored datasets, their records and their permissions.

export const registryFailures = {
  consentUnsignedData:
    'Die Erlaubnis lässt sich nicht speichern, weil keine datenverantwortliche Person Version {{version}} von {{dataset}} unterschrieben hat. Unterschreiben Sie den Datensatz auf seiner Seite und verwenden Sie seine neueste Version.',
  consentWithoutPatientIds:
    'Die Erlaubnis kann sich nicht auf die Einwilligung der Patienten stützen, weil {{title}} Briefe ohne Patienten-ID enthält, die vielleicht ohne Entscheidung gespeichert wurden. Importieren Sie die Datei erneut mit dieser Rechtsgrundlage.',
  changePending:
    'Der Datenträger ist voll. Die Änderung steht im Audit-Protokoll, ist aber noch nicht wirksam. Geben Sie Speicherplatz frei und starten Sie Cloister neu, um sie abzuschließen.',
  withdrawalMissing:
    'Das Audit-Protokoll enthält einen Widerruf oder eine Löschung, die in den gespeicherten Daten fehlt ({{record}}). Erfassen Sie den Vorgang erneut und markieren Sie ihn dann auf der Widerrufsseite als geklärt.',
  nothingToSettle:
    'In den gespeicherten Daten fehlt kein Widerruf und keine Löschung mit der ID {{id}}. Prüfen Sie die ID.',
  mergesUnapplied:
    '{{title}} enthält einen Patienten unter zwei IDs, die zusammengeführt wurden. Er könnte daher im Trainings- und im Testdatensatz vorkommen. Fügen Sie dem Datensatz eine Datei hinzu, um das zu korrigieren. Eine bereits enthaltene Datei genügt.',
  resumeWithdrawn:
    'Dieser Lauf lässt sich nicht fortsetzen, weil seit seinem Start Patientendaten in {{dataset}} widerrufen wurden oder Patienten erneut eingewilligt haben. Starten Sie einen neuen Lauf. Er verwendet die erlaubten Zeilen.',
  withdrawn: 'Patientendaten in {{dataset}} widerrufen wurden ({{certificate}})',
  runWithdrawn: 'Dieser Lauf wurde beendet, weil {{why}}. Starten Sie einen neuen Lauf. Er lässt diese Zeilen aus.',
  studyWithdrawn:
    'Dieses Krankenhaus hat das Training angehalten, wie es die Studie verlangt, weil {{why}}. Um ohne diese Zeilen fortzufahren, wählen Sie $t(controls.withoutWithdrawn).',
  consentOtherTerms:
    'Die Erlaubnis von {{dataset}} für die Studie {{study}} deckt die Bedingungen dieser Einladung nicht ab. Bitten Sie eine datenverantwortliche Person, mit $t(controls.signAndJoin) eine Erlaubnis für diese Bedingungen zu unterschreiben.',
  versionExists: 'Version {{version}} von {{dataset}} existiert bereits. Starten Sie den Import erneut.',
  datasetMissing:
    'Auf diesem Computer gibt es keinen Datensatz {{dataset}}{{version}}. Öffnen Sie $t(controls.home), um die vorhandenen Datensätze zu sehen.',
  inVersion: ' in Version {{version}}',
  tooManyIds:
    'Die Liste hat mehr als 2.000.000 Zeilen. Beschränken Sie sie auf die Patienten dieses Krankenhauses, oder teilen Sie sie auf.',
  consentEnded: 'die Einwilligung von Patienten in {{dataset}} geendet hat',
  otherIdKind:
    '{{dataset}} hat Patienten-IDs der Art {{idKind}}. Behalten Sie diese Art bei, oder importieren Sie die Datei unter einem anderen Namen.',
  severalIdKinds:
    'Dieselbe ID kommt in mehreren Arten von Patienten-IDs vor und kann verschiedene Patienten bezeichnen: {{idKinds}}. Es wurde nichts geändert. Wählen Sie die Art oder den Datensatz, für den die Entscheidung gilt.',
  idKindNeeded:
    'Eine ID passt zu keinem gespeicherten Patienten, daher ist ihre Art unbekannt. Es wurde nichts geändert. Prüfen Sie die ID, oder wählen Sie die Art oder den Datensatz, für den die Entscheidung gilt.',
  narrowNeedsScope: 'Wählen Sie die Art der Patienten-ID oder den Datensatz, für den die Ablehnung weiter gilt.',
  unknownIdKind: 'Kein Datensatz hat Patienten-IDs der Art {{idKind}}. Es gibt diese Arten: {{idKinds}}.',
  keepNeedsDataset:
    'Eine Liste der Patienten, die bleiben dürfen, gehört zu einem Datensatz. Wählen Sie diesen Datensatz.',
  decisionDate:
    'Das Datum einer Entscheidung muss wie 2026-12-31 geschrieben sein und darf nicht in der Zukunft liegen.',
  listNotText:
    'Diese Liste ist weder eine Textdatei noch eine Arbeitsmappe (.xlsx, .ods). Speichern Sie sie als CSV oder als Text mit einer Patienten-ID je Zeile.',
  idListTooLarge: 'Diese Liste ist größer als {{megabytes}} MB. Speichern Sie nur die Spalte mit den Patienten-IDs.',
  idListGone: 'Die Liste ist nicht mehr geladen. Wählen Sie die Datei erneut.',
  changeUnconfirmed:
    'Es wurde nichts geändert, weil Sie eine Warnung zu dieser Änderung nicht bestätigt haben. Zeigen Sie die Auswirkung erneut an.',
  listLineTooLong:
    'Zeile {{line}} der Liste ist länger als 64 kB. Speichern Sie die Liste mit einer Patienten-ID je Zeile.',
  listPartlyShown:
    'Diese Arbeitsmappe hat mehrere Blätter oder ausgeblendete Zeilen. Daher ist unklar, welche IDs gemeint sind. Kopieren Sie sie in eine eigene Datei.',
  listColumn: 'Die Liste ist keine Tabelle mit der Spalte {{column}}.',
  noIds: 'Es wurden keine Patientenkennungen angegeben. Geben Sie eine Kennung je Zeile ein.',
  labelsUnsaved:
    '{{dataset}} hat Labels, die noch in keiner Version des Datensatzes gespeichert sind. Schließen Sie zuerst die Vergabe der Labels ab, oder wählen Sie einen anderen Namen für diesen Import.',
  withdrawnUnknown:
    'Version {{version}} von {{title}} lässt sich nicht exportieren, weil ihr die Spalte mit den Patientenkennungen fehlt, für die Widerrufe vorliegen. Übernehmen Sie ihre Werte in die neueste Version, und exportieren Sie diese.',
  importMissing: 'Dieser Import existiert auf diesem Computer nicht mehr. Importieren Sie die Datei erneut.',
  alreadySigned: '{{title}} ist bereits unterschrieben.',
  cannotSign: '{{title}} lässt sich nicht unterschreiben, weil der Datensatz den Status „{{state}}“ hat.',
  'state-ready': 'bereit',
  'state-awaiting-signature': 'wartet auf Unterschrift',
  'state-damaged': 'beschädigt',
  'state-removed': 'entfernt',
  signAgain: '{{title}} hat eine neue Version. Unterschreiben Sie erneut.',
  notReadYet: 'Die Daten wurden noch nicht gelesen. Schließen Sie die vorherigen Schritte ab.',
  stepIncomplete:
    'Der Importschritt {{step}} ist unvollständig ({{code}}). Schließen Sie ihn ab und unterschreiben Sie dann.',
  cannotReview: '{{title}} lässt sich nicht prüfen, weil der Datensatz den Status „{{state}}“ hat.',
  checkOtherTask: 'Labels lassen sich bei Klassifikationsaufgaben prüfen, nicht bei der Aufgabe {{task}}.',
  rowWithoutLabel:
    'Diese Zeile hat kein Label, oder die Daten ihres Patienten wurden widerrufen. Öffnen Sie die Seite erneut.',
  labelsInvalid: 'Die gewählten Labels sind für {{title}} nicht gültig. Öffnen Sie die Seite erneut.',
  labelsImported:
    'Eine zweite Person kann nur mit Labels verglichen werden, die in Cloister vergeben wurden. Die von {{title}} wurden importiert.',
  addUnknownRedaction:
    '{{title}} wurde von einer früheren Version mit eigenen Mustern oder einem Sprachmodell importiert, die nicht gespeichert wurden. Importieren Sie einmal eine neue Version. Diese lässt sich dann ergänzen.',
  addColumnMissing:
    'Der Datei fehlt die Spalte „{{column}}“, die {{title}} verwendet. Ergänzen Sie die Spalte oder benennen Sie sie um. Es wurde nichts geändert.',
  addPatientZeros:
    'Die Patienten-ID in Zeile {{row}} unterscheidet sich von einer bekannten nur durch führende Nullen oder ihr Format, wie nach dem Bearbeiten in einer Tabellenkalkulation. Exportieren Sie die Datei erneut mit den IDs als Text. Es wurde nichts geändert.',
  addWithdrawnLetter:
    'Zeile {{row}} enthält den Text eines Patienten, der widerrufen hat, mit einer anderen oder ohne Patienten-ID. Hat der Patient eine neue ID, erfassen Sie den Widerruf auch für diese. Entfernen Sie andernfalls die Zeile. Es wurde nichts geändert.',
  addRenumbered:
    '{{rows}} Zeilen enthalten gespeicherte Texte unter anderen Patienten-IDs. Sie würden doppelt gespeichert, und Widerrufe würden für sie nicht gelten. Exportieren Sie die Datei mit den früheren IDs. Es wurde nichts geändert.',
  addIdZeros:
    '„{{column}}“ in Zeile {{row}} weicht durch führende Nullen oder das Format von den gespeicherten IDs ab, wie nach dem Bearbeiten in einer Tabellenkalkulation. Exportieren Sie die Datei erneut mit den IDs als Text. Es wurde nichts geändert.',
  addRepeatedRecord:
    'Die Zeilen {{first}} und {{second}} haben dieselbe Datensatz-ID oder denselben Text, unterscheiden sich aber sonst. Entfernen oder korrigieren Sie eine davon. Es wurde nichts geändert.',
  addOtherPatient:
    'Die ID in Zeile {{row}} gehört im Datensatz zu einem anderen Patienten. Möglicherweise nummeriert jeder Export seine Zeilen neu. Verwenden Sie gleichbleibende IDs. Es wurde nichts geändert.',
  addPatientEmpty:
    'In Zeile {{row}} fehlt die Patienten-ID, obwohl der gespeicherte Brief eine hat. Ergänzen Sie die Patienten-ID. Es wurde nichts geändert.',
  addMergeOrMove:
    'Gespeicherte Briefe haben eine andere Patienten-ID, zuerst in Zeile {{row}}. Bestätigen Sie, ob die Patienten zusammengeführt oder die Briefe falsch zugeordnet wurden. Es wurde nichts geändert.',
  addCopiedLetters:
    'Gespeicherte Briefe haben eine andere Patienten-ID, zuerst in Zeile {{row}}. Bestätigen Sie, ob die Patienten zusammengeführt wurden, die Briefe falsch zugeordnet waren oder ob es verschiedene Briefe sind. Es wurde nichts geändert.',
  addSimilarLetters:
    'Diese Zeilen gleichen fast gespeicherten Briefen ihrer Patienten: {{rows}}. Bestätigen Sie, ob sie diese Briefe ersetzen. Es wurde nichts geändert.',
  addMisfiled:
    'Gespeicherte Briefe haben eine andere Patienten-ID, zuerst in Zeile {{row}}. Eine Zusammenführung erklärt das nicht, weil die übrigen Briefe des Patienten nicht mitwechseln. Es wurde nichts geändert. Wenn sie falsch zugeordnet waren, wählen Sie $t(controls.moveLetters)',
  fileUnknown: '{{title}} hat keine solche Datei. Wählen Sie eine aus der Liste der Dateien.',
  fileAmbiguous: 'Mehrere Dateien von {{title}} haben diesen Namen. Geben Sie eine dieser Nummern an: {{numbers}}.',
  fileAlreadyRemoved: 'Diese Datei wurde bereits aus {{title}} entfernt.',
  letterUnknown: 'Der Datensatz verwendet keinen solchen Brief. Prüfen Sie seine ID oder seine Zeile und Datei.',
  letterAmbiguous: 'Mehrere Briefe passen zu dieser Angabe ({{rows}}). Geben Sie die Zeile und die Datei an.',
  eraseNotWithdrawn:
    'Es wurde nichts gelöscht, weil diese Patienten nicht widerrufen haben. Erfassen Sie zuerst ihren Widerruf.',
  erasureIncomplete:
    'Die Briefe werden nicht mehr verwendet, aber eine beschädigte Datei verhindert ihre Löschung in: {{datasets}}. Stellen Sie eine Sicherung wieder her oder löschen Sie den Datensatz.',
  fileIsLast:
    'Dies ist die einzige Datei von {{title}}. Fügen Sie zuerst die richtige Datei hinzu oder löschen Sie den Datensatz.',
  addOtherTexts:
    'Die meisten bekannten IDs in dieser Datei haben einen anderen Text ({{rows}}). Möglicherweise nummeriert jeder Export seine Zeilen neu. Es wurde nichts geändert. Wenn es korrigierte Texte sind, kreuzen Sie $t(controls.replaceTexts) an.',
  addSpansMoved:
    'Zeile {{row}} ändert einen Text, dessen Markierungen dabei verloren gingen. Entfernen Sie die Zeile oder geben Sie ihr eine neue ID. Es wurde nichts geändert.',
  addLabelUnknown:
    'Zeile {{row}} hat ein Label, das {{title}} nicht verwendet ({{labels}}). Korrigieren Sie es oder lassen Sie es leer. Es wurde nichts geändert.',
  addLabelValues:
    'Die Label-Spalten enthalten Werte, deren Bedeutung beim ersten Import nicht festgelegt wurde. Verwenden Sie dieselben Werte oder importieren Sie eine neue Version. Es wurde nichts geändert.',
  addTooManyLabels: 'Der Datensatz hätte mehr als {{limit}} Labels. Entfernen Sie die neuen Labels aus der Datei.',
  addIdentifyingIds:
    'Die Spalte „{{column}}“ enthält jetzt Identifikatoren, die niemand freigegeben hat. Korrigieren Sie die Spalte oder importieren Sie eine neue Version. Es wurde nichts geändert.',
  addLanguage:
    'Viele Texte sind in einer Sprache, in der Identifikatoren nicht erkannt werden. Entfernen Sie sie aus der Datei. Es wurde nichts geändert.',
  addTooLarge:
    'Die Datei enthält mehr als 250 Millionen Zeichen Text. Teilen Sie sie auf, und fügen Sie die Teile nacheinander hinzu.',

  correctAgain: '{{title}} hat sich gerade geändert. Korrigieren Sie das Label erneut.',
  importedWithLabels:
    '{{title}} wurde mit Labels importiert. Um die Labels selbst zu vergeben, importieren Sie die Daten ohne Label-Spalte.',
  cannotLabel: 'Für {{title}} lassen sich keine Labels vergeben, weil der Datensatz den Status „{{state}}“ hat.',
  twoLabelsNeeded: '{{title}} braucht mindestens zwei verschiedene Labels. Vergeben Sie Labels für weitere Zeilen.',
  notUsable: '{{dataset}} kann nicht verwendet werden: {{why}}',
  sealedModelNeedsDataset:
    'In dieser Studie speichern die Krankenhäuser das Modell verschlüsselt mit dem Schlüssel ihrer gespeicherten Daten. Importieren Sie zuerst die Daten, und nehmen Sie mit diesem Datensatz teil.',
  studyNeedsDataset:
    'Diese Studie akzeptiert nur registrierte Datensätze. Importieren Sie die Datei mit Ethikvotum und Erlaubnis und treten Sie dann mit dem Datensatz bei. Es wurden keine Daten gelesen oder gesendet.',
  onDay: ' am {{day}}',
  laterDate: 'einem späteren Tag',
  datasetUnknown: 'Der Datensatz ist nicht auf diesem Computer. Importieren Sie ihn zuerst.',
  datasetRemoved: 'Die Zeilen wurden entfernt. Importieren Sie eine neue Version.',
  copyDamaged:
    'Die gespeicherte Kopie passt nicht zu ihrer Prüfsumme. Importieren Sie den Datensatz erneut, oder stellen Sie eine Sicherung wieder her.',
  datasetUnsigned:
    'Dieser Version fehlt die Unterschrift einer datenverantwortlichen Person. Unterschreiben Sie den Datensatz auf seiner Seite und verwenden Sie seine neueste Version.',
  signOffOverdue:
    'Die Frist, den Datensatz ohne Unterschrift einer datenverantwortlichen Person zu nutzen, ist{{on}} abgelaufen. Zeilen und Labels bleiben erhalten. Unterschreiben oder löschen Sie den Datensatz auf seiner Seite.',
  datasetUnlabelled: 'Die Zeilen haben noch keine Labels. Vergeben Sie sie auf der Seite des Datensatzes.',
  projectUnknown: 'Das Projekt {{record}} ist nicht registriert. Legen Sie es mit $t(controls.newProject) an.',
  projectNotStarted: 'Das Projekt {{record}} läuft erst ab {{firstDay}}.',
  projectEnded: 'Das Projekt {{record}} wurde{{on}} beendet.',
  consentMissing:
    'Diese Version ist für das Projekt {{record}} nicht freigegeben. Eine datenverantwortliche Person kann eine Erlaubnis hinzufügen.',
  consentUnsigned: 'Der Erlaubnis {{record}} fehlt die Unterschrift einer zweiten datenverantwortlichen Person.',
  consentWithdrawn: 'Die Erlaubnis {{record}} wurde widerrufen und erlaubt keine Nutzung mehr.',
  consentExpired:
    'Die Erlaubnis {{record}} gilt noch nicht oder ist abgelaufen (sie endet{{on}}). Eine datenverantwortliche Person kann eine neue Erlaubnis hinzufügen.',
  approvalMissing: 'Das Ethikvotum {{record}} ist nicht registriert. Erfassen Sie es mit $t(controls.newApproval).',
  approvalNotYet: 'Das Ethikvotum {{record}} gilt erst ab {{firstDay}}.',
  approvalExpired:
    'Das Ethikvotum {{record}} ist{{on}} abgelaufen. Fügen Sie das neue Votum und eine Erlaubnis hinzu, die darauf verweist.',
  agreementExpired:
    'Die Datennutzungsvereinbarung {{record}} {{problem}}. Fügen Sie eine gültige Vereinbarung und eine Erlaubnis hinzu, die darauf verweist.',
  notRegistered: 'ist nicht registriert',
  expired: 'ist{{on}} abgelaufen',
  useConflict: 'Der Projektzweck ist für diesen Datensatz nicht erlaubt ({{record}}).',
  budgetExceeded:
    'Dieses Training würde das Privacy-Budget von {{dataset}} überschreiten: ε {{spent}} von {{budget}} ist verbraucht, und die Summe stiege auf {{total}}. Das Training wurde nicht zugelassen. Wählen Sie ein kleineres ε (mehr Rauschen), oder trainieren Sie nicht weiter auf diesem Datensatz.',
  sharesPatients: '{{dataset}} (mit gemeinsamen Patienten in {{others}})',
  privacyRequired:
    '{{dataset}} hat ein Privacy-Budget (ε {{epsilon}}), daher braucht das Training Differential Privacy. Schalten Sie $t(controls.privacy) ein, oder trainieren Sie in einer Studie, die es verwendet.',
  recordExists: 'Es gibt bereits einen Eintrag mit der Kennung {{id}}. Wählen Sie eine andere Kennung',
  studyOrder: 'Das Projekt endet vor seinem Beginn',
  diseaseNeeded: 'Für ein krankheitsspezifisches Projekt muss die Krankheit angegeben sein',
  approvalOrder: 'Das Votum endet vor seinem Beginn',
  agreementOrder: 'Die Vereinbarung endet vor ihrer Unterzeichnung',
  consentOrder: 'Die Erlaubnis endet vor ihrem Beginn',
  approvalOtherStudy: 'Das Votum {{approval}} gilt nicht für das Projekt {{study}}',
  consentOutlives:
    'Eine Erlaubnis kann nicht länger gelten als ihr Votum: {{approval}} endet am {{until}}. Wählen Sie diesen Tag oder einen früheren',
  agreementOtherStudy: 'Die Vereinbarung {{agreement}} gilt nicht für das Projekt {{study}}',
  approvalNeeded: 'Nur öffentliche Daten können ohne Ethikvotum verwendet werden',
  sameSigner: 'Die beiden Unterschriften müssen von verschiedenen Personen stammen',
  signedTwice: 'Die Erlaubnis hat bereits zwei Unterschriften',
  recordInvalid: 'Der Eintrag lässt sich nicht speichern: {{problem}}.',
  onlyRegistered:
    'Ihre IT erlaubt Training und Auswertung auf diesem Computer nur mit registrierten Datensätzen. Importieren Sie die Datei zuerst unter $t(controls.home).',
  notForForms: '{{title}} wurde nicht für die strukturierte Extraktion importiert.',
  reviewAgain: '{{title}} hat eine neue Version. Beginnen Sie die Prüfung erneut.',
  letterGone: 'Dieser Brief ist nicht mehr im Datensatz. Überspringen Sie ihn.',
  formIncomplete:
    'Dieser Brief hat noch kein Formular, und in der Prüfung fehlt das Feld „{{field}}“, das als „nicht angegeben“ gespeichert würde. Füllen Sie das ganze Formular aus.',
  formJustSaved: 'Ein Formular von {{title}} wurde gerade gespeichert. Versuchen Sie es erneut.',
  datasetDamaged:
    'Der gespeicherte Datensatz passt nicht zu seiner Prüfsumme und wurde nicht verwendet. Importieren Sie ihn erneut, oder stellen Sie eine Sicherung wieder her.',
  noFilledForms: 'Keine Trainingszeile von {{title}} hat ein ausgefülltes Formular. Prüfen Sie zuerst die Formulare.',
  noRowsLeft: '{{title}} hat keine Trainingszeilen mehr. Importieren Sie eine Version mit mehr Zeilen.',
  datasetChanged:
    '{{title}} hat eine neue Version, oder es wurden gerade Patientendaten darin widerrufen. Versuchen Sie es erneut.',
  rowGone: 'Diese Zeile ist nicht mehr im Datensatz. Öffnen Sie die Seite erneut.',
  nothingToRetrain:
    'Die Bescheinigung {{id}} nennt keinen passenden Lauf, den dieser Computer neu trainieren kann. Eine föderierte Studie muss ihre Studienleitung neu trainieren.',
  certificateMissing: 'Auf diesem Computer gibt es keine Bescheinigung {{id}}.',
};
