// The German translation of ../en/storage-failures.ts.

export const storageFailures = {
  diskTooSmall:
    'Dafür sind {{needed, bytes}} nötig, aber auf dem Datenträger sind nur {{free, bytes}} frei. Geben Sie mindestens {{missing, bytes}} frei, und versuchen Sie es erneut.',
  journalDamaged:
    'Das Journal {{name}} in {{folder}} ist beschädigt. Stellen Sie den Ordner aus einer Sicherung wieder her, oder beginnen Sie neu.',
  workerStopped:
    'Ein Arbeits-Thread wurde unerwartet beendet, möglicherweise aus Speichermangel. Schließen Sie andere Programme, und versuchen Sie es erneut.',
  sealedWithOtherKey:
    '{{path}} ist beschädigt oder wurde mit dem Schlüssel anderer gespeicherter Daten verschlüsselt. Verwenden Sie es auf dem Computer, auf dem es geschrieben wurde, oder stellen Sie dessen gespeicherte Daten aus einer Sicherung wieder her.',
  sealedAndLocked:
    '{{path}} ist mit dem Schlüssel der gespeicherten Daten verschlüsselt. Entsperren Sie die gespeicherten Daten auf der Startseite.',
  sealedFileDamaged:
    'Die verschlüsselte Datei {{path}} ist beschädigt. Stellen Sie sie aus einer Sicherung wieder her.',
  fileNotChosen: 'Cloister kann nur Dateien lesen, die Sie in der App gewählt haben. Wählen Sie {{name}} erneut.',
  sandboxBlocksFile:
    'Die Sandbox blockiert eine benötigte Datei oder einen Ordner, weil deren Dateisystem nicht mit Landlock funktioniert. Legen Sie Daten, Modell und Ergebnisse auf einem lokalen Linux-Datenträger ab.',
  sandboxRequired:
    'Dieser Computer darf nur in einer Sandbox des Betriebssystems trainieren, und die Sandbox ließ sich nicht einrichten. Starten Sie unter $t(controls.trust) die $t(controls.checkup), und senden Sie das Ergebnis an Ihren Helpdesk.',
  auditKeyDiffers:
    'Der Geräteschlüssel passt nicht zu dem Schlüssel, mit dem das Audit-Protokoll angelegt wurde. Stellen Sie den Schlüssel aus einer Sicherung wieder her, oder verschieben Sie das Protokoll, um ein neues zu beginnen.',
  auditPathNotFolder: '{{folder}} ist kein Ordner. Wählen Sie einen anderen Pfad.',
  auditInUse:
    'Ein anderer Prozess von Cloister auf diesem Computer schreibt in das Audit-Protokoll. Beenden Sie ihn, und versuchen Sie es erneut.',
  auditKeyMissing:
    'Der Geräteschlüssel des Audit-Protokolls fehlt. Stellen Sie ihn aus einer Sicherung wieder her, oder verschieben Sie das Protokoll, um ein neues zu beginnen.',
  auditKeyDamaged:
    'Der Geräteschlüssel des Audit-Protokolls ist beschädigt. Stellen Sie ihn aus einer Sicherung wieder her, oder verschieben Sie das Protokoll, um ein neues zu beginnen.',
  auditHeadNewer:
    'Dieser signierte Stand des Audit-Protokolls wurde von einer neueren Version von Cloister geschrieben. Verwenden Sie diese Version.',
  auditHeadInvalid:
    'Diese Datei ist kein signierter Stand des Audit-Protokolls, oder sie wurde verändert. Verwenden Sie die Datei so, wie Cloister sie geschrieben hat.',
  auditNewer:
    'Das Audit-Protokoll wurde von einer neueren Version von Cloister geschrieben. Verwenden Sie diese oder eine neuere Version.',
  auditMissing:
    'In {{folder}} gibt es kein Audit-Protokoll. Cloister legt es an, wenn es den ersten Vorgang aufzeichnet.',
  auditEntryChanged:
    'Eintrag {{entry}} des Audit-Protokolls wurde geändert oder entfernt. Stellen Sie das Protokoll aus einer Sicherung wieder her, oder verschieben Sie es, um ein neues zu beginnen.',
  auditChangedWhileRead: 'Das Audit-Protokoll hat sich während des Lesens geändert. Versuchen Sie es erneut.',
  auditDiskFull:
    'Der Datenträger ist voll. Daher lässt sich das Audit-Protokoll nicht schreiben, und protokollpflichtige Vorgänge sind gesperrt. Geben Sie Speicherplatz frei.',
  keyNotPassed:
    'Der Schlüssel der Daten ließ sich nicht zwischen den Prozessen von Cloister übergeben. Versuchen Sie es erneut.',
  backupNameTaken: '{{name}} ist schon vorhanden. Wählen Sie einen anderen Namen.',
  restoreOverStoredData:
    'Dieser Computer hat bereits gespeicherte Daten, und eine Wiederherstellung überschreibt sie nie. Wenn die gespeicherten Daten beschädigt sind, verschieben Sie zuerst den Ordner „vault“.',
  vaultBusy: 'Ein Lauf schreibt gerade in die gespeicherten Daten. Versuchen Sie es gleich erneut.',
  vaultNewer:
    'Die gespeicherten Daten wurden von einer neueren Version von Cloister geschrieben. Verwenden Sie diese Version, oder stellen Sie eine Sicherung von vor der Aktualisierung wieder her.',
  vaultDiskFull:
    'Der Datenträger mit dem Datenordner ist voll. Geben Sie Speicherplatz frei, und versuchen Sie es erneut.',
  vaultNotWritable:
    'Der Datenordner ist nicht beschreibbar. Ändern Sie seine Berechtigungen, oder wählen Sie einen anderen Ordner.',
  vaultDamaged: 'Die gespeicherten Daten sind beschädigt. Stellen Sie sie aus einer Sicherung wieder her.',
  vaultInUse:
    'Eine andere Instanz von Cloister hat die gespeicherten Daten geöffnet. Beenden Sie diese Instanz, und versuchen Sie es erneut.',
  dataFolderInUse:
    'Eine andere Instanz von Cloister verwendet diesen Datenordner. Beenden Sie diese Instanz, oder starten Sie Cloister mit einem anderen Datenordner.',
  vaultAbsent: 'Auf diesem Computer gibt es noch keine gespeicherten Daten.',
  keystoreWithoutKey:
    'Der Schlüsselspeicher dieses Computers hat den Schlüssel der gespeicherten Daten nicht herausgegeben. Melden Sie sich als die Person an, die sie eingerichtet hat, oder stellen Sie eine Sicherung wieder her.',
  vaultNeedsPassphrase: 'Die gespeicherten Daten sind gesperrt. Geben Sie ihre Passphrase ein.',
  keystoreAbsent:
    'Dieser Computer hat keinen funktionierenden Schlüsselspeicher. Wählen Sie stattdessen eine Passphrase.',
  passphraseLength: 'Die Passphrase muss {{min}} bis {{max}} Zeichen haben.',
  vaultKeyNewer:
    'Die gespeicherten Daten wurden von einer neueren Version von Cloister geschrieben. Verwenden Sie diese Version.',
  vaultKeyDamaged:
    'Die Schlüsseldatei der gespeicherten Daten ist beschädigt. Stellen Sie sie aus einer Sicherung wieder her.',
  destinationGone: 'Der Zielordner ist nicht mehr vorhanden. Wählen Sie einen anderen Ordner.',
  loginPathInvalid:
    'Der Pfad von Cloister enthält ein Steuerzeichen. Verschieben Sie Cloister in einen anderen Ordner.',
  loginNeedsInstalledApp: 'Nur die installierte App kann bei der Anmeldung starten.',
  loginRefusedByMac:
    'macOS hat den Start bei der Anmeldung nicht aktiviert. Erlauben Sie Cloister unter Systemeinstellungen › Allgemein › Anmeldeobjekte, und versuchen Sie es erneut. Die App muss signiert sein.',
  updateDuringRun:
    'Cloister lässt sich während eines Laufs nicht aktualisieren. Versuchen Sie es nach dem Ende des Laufs erneut.',
  identifierClassUnknown:
    'Der Importschritt „identifiers“ nennt die unbekannte Klasse „{{name}}“. Die Klassen sind: {{classes}}.',
  importSettingInvalid: 'Die Importeinstellung {{setting}} ist ungültig (technische Angabe: {{reason}}).',
  governanceRecordMissing:
    'Auf diesem Computer gibt es keinen Eintrag {{id}} (Art: {{kind}}). Erfassen Sie ihn zuerst auf der Seite des Datensatzes.',
  detectorUnavailable:
    'Dieser Import kann kein Sprachmodell zur Erkennung von Identifikatoren verwenden. Lassen Sie identifiers.model weg.',
  notACertificate: 'Diese Datei ist keine Widerrufsbescheinigung.',
  joinNotInApp:
    'Die App kann keine getrennte Tabelle mit Labels verknüpfen. Importieren Sie die Dateien auf der Kommandozeile.',
  schemaByPath: 'Die App liest kein Schema aus einem Pfad. Wählen Sie die Datei im Assistenten.',
  pdfNeedsDesktop:
    'Der PDF-Export braucht die Desktop-App. Exportieren Sie die Seite als HTML, und drucken Sie sie im Browser.',
  studyFolderUpload:
    'Der Ordner einer Studie lässt sich nicht hochladen, weil er den Schlüssel der Studienleitung enthält, der nicht kopiert werden darf.',
  padUpload:
    'Ein Schlüsselbuch lässt sich nicht hochladen, weil es nicht kopiert werden darf. Verschieben Sie es in den Unterordner „pads“ des Datenordners von Cloister.',
  wordListTooClose:
    'Es wurde bereits ein Modell weitergegeben, dessen Trainingsdaten sich in weniger als {{minimum}} Patienten unterscheiden. Ein Vergleich der Wortlisten beider Modelle würde die Wörter dieser Patienten verraten. Verwenden Sie Daten, die sich in mindestens {{minimum}} Trainingspatienten unterscheiden.',
  hubTokenOfDesktop:
    'Das Zugangstoken des Modell-Hubs wurde von der Desktop-App gespeichert und ist im Browser nicht lesbar. Geben Sie es in den Einstellungen erneut ein.',
  uploadNameRefused:
    'Ein Dateiname ist nicht erlaubt. Verwenden Sie darin nur Buchstaben, Ziffern, Punkte und Bindestriche, und wählen Sie die Datei erneut.',
  uploadSingleItem: 'Wählen Sie eine einzelne Datei oder einen einzelnen Ordner mit den Dateien eines Modells.',
  uploadNameTwice:
    'Zwei Dateien im Ordner haben denselben Namen. Benennen Sie eine davon um, und wählen Sie den Ordner erneut.',
  uploadsTooMany: 'Es laufen zu viele Uploads. Warten Sie, bis sie fertig sind, und versuchen Sie es erneut.',
  uploadUnexpected: 'Der Upload erwartet diese Datei nicht.',
  uploadInterrupted: 'Der Upload wurde unterbrochen. Wählen Sie die Datei oder den Ordner erneut.',
  uploadIncomplete: 'Der Upload ist unvollständig. Wählen Sie die Datei oder den Ordner erneut.',
  uploadCancelled:
    'Der Upload wurde abgebrochen oder hat zu lange gedauert. Wählen Sie die Datei oder den Ordner erneut.',
  uploadChanged: 'Eine Datei hat sich während des Uploads geändert. Wählen Sie die Datei oder den Ordner erneut.',
};
