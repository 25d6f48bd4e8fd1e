// The German translation of ../../en/screens/errors.ts.

import type { errors as english } from '../../en/screens/errors.ts';
import type { Translation } from '../../message.ts';

export const errors: Translation<typeof english> = {
  internal: {
    title: 'In Cloister ist ein unerwarteter Fehler aufgetreten.',
    todo: 'Kopieren Sie die Details und senden Sie sie an das Team, das Cloister betreut. Versuchen Sie es dann erneut.',
  },
  'call-unknown': {
    title: 'Dieses Fenster und das Hauptprogramm von Cloister haben verschiedene Versionen.',
    todo: 'Beenden Sie Cloister und starten Sie es neu.',
  },
  'call-invalid': {
    title: 'Cloister hat die Anfrage als ungültig abgelehnt.',
    todo: 'Prüfen Sie Ihre Eingabe und versuchen Sie es erneut. Bleibt der Fehler bestehen, senden Sie die Details an die IT.',
  },
  'call-too-large': {
    title: 'Die Eingabe ist zu lang.',
    todo: 'Kürzen Sie den Text und versuchen Sie es erneut.',
  },
  'answer-invalid': {
    title: 'Dieses Fenster hat vom Hauptprogramm eine ungültige Antwort erhalten.',
    todo: 'Beenden Sie Cloister und starten Sie es neu.',
  },
  'not-allowed': {
    title: 'Diese Aktion ist nicht erlaubt.',
    todo: 'Es wurde nichts geändert. Verwenden Sie die Schaltflächen der Seite.',
  },
  'ticket-unknown': {
    title: 'Die gewählte Datei ist nicht mehr verfügbar.',
    todo: 'Wählen Sie die Datei erneut aus.',
  },
  'option-invalid': {
    title: 'Eine Einstellung ist ungültig oder widerspricht einer anderen.',
    todo: 'Lesen Sie die Details, ändern Sie die Einstellung und versuchen Sie es erneut.',
  },
  'data-folder-in-use': {
    title: 'Eine andere Instanz von Cloister verwendet diesen Datenordner.',
    todo: 'Beenden Sie die andere Instanz oder verwenden Sie einen anderen Datenordner.',
  },
  cancelled: {
    title: 'Die Aktion wurde abgebrochen.',
    todo: 'Sie können sie jederzeit erneut starten.',
  },
  'message-invalid': {
    title: 'Eine Nachricht zwischen zwei Teilen von Cloister war nicht lesbar.',
    todo: 'Die Nachricht wurde verworfen. Setzen Sie den Lauf fort. Bleibt der Fehler bestehen, senden Sie die Details an die IT.',
  },
  'shell-disconnected': {
    title: 'Cloister antwortet nicht.',
    todo: 'Starten Sie Cloister im Terminal neu und öffnen Sie die ausgegebene Adresse. Läufe behalten ihren gespeicherten Stand.',
  },
  'enclave-stopped': {
    title: 'Der isolierte Prozess wurde beendet.',
    todo: 'Cloister startet den Prozess automatisch neu. Der Lauf kann ab dem letzten gespeicherten Schritt fortgesetzt werden.',
  },
  'enclave-unresponsive': {
    title: 'Der isolierte Prozess hat nicht geantwortet und wurde beendet.',
    todo: 'Cloister startet den Prozess automatisch neu. Falls das häufig geschieht, schließen Sie andere Programme, um Arbeitsspeicher freizugeben.',
  },
  'enclave-launch-failed': {
    title: 'Der isolierte Prozess ließ sich nicht starten.',
    todo: 'Falls der Computer stark ausgelastet ist, schließen Sie andere Programme und versuchen Sie es erneut. Starten Sie die Prüfung unter „Vertrauen“. Möglicherweise blockiert eine Sicherheitssoftware den Prozess.',
  },
  'enclave-crashing': {
    title: 'Der isolierte Prozess ist mehrfach abgestürzt und wird nicht mehr automatisch neu gestartet.',
    todo: 'Starten Sie die Prüfung unter „Vertrauen“ und wählen Sie dann „Neu starten“.',
  },
  'engine-failed': {
    title: 'Die Trainings-Engine ist ausgefallen.',
    todo: 'Setzen Sie den Lauf fort. Scheitert er erneut am selben Schritt, wählen Sie ein kleineres Modell.',
  },
  'library-missing': {
    title: 'Eine Bibliothek, die Cloister braucht, lässt sich nicht laden.',
    todo: 'Bitten Sie unter Windows die IT, die Microsoft-Visual-C++-Laufzeitbibliothek zu installieren. Installieren Sie auf anderen Systemen Cloister neu.',
  },
  'accelerator-failed': {
    title: 'Der Beschleuniger ist ausgefallen oder ließ sich nicht starten.',
    todo: 'Setzen Sie den Lauf fort. Das Training läuft ab dem letzten Schritt weiter.',
  },
  'accelerator-wrong': {
    title: 'Der Beschleuniger hat ein falsches Ergebnis geliefert. Es wurde verworfen.',
    todo: 'Verwenden Sie diesen Beschleuniger nicht mehr. Setzen Sie den Lauf mit einem anderen fort. Die betroffene Schicht steht in den Details und im Audit-Protokoll.',
  },
  'out-of-memory': {
    title: 'Der Arbeitsspeicher reichte nicht aus.',
    todo: 'Schließen Sie andere Programme oder wählen Sie ein kleineres Modell. Setzen Sie den Lauf dann fort.',
  },
  'disk-full': {
    title: 'Der Datenträger ist voll.',
    todo: 'Geben Sie Speicherplatz frei und setzen Sie den Lauf fort. Gespeicherte Daten sind unversehrt.',
  },
  'no-permission': {
    title: 'Cloister fehlt die Berechtigung, eine Datei zu lesen oder zu schreiben.',
    todo: 'Wählen Sie einen anderen Ordner oder bitten Sie die IT um Zugriff auf diesen Ordner.',
  },
  'run-missing': {
    title: 'Dieser Lauf wurde auf diesem Computer nicht gefunden.',
    todo: 'Der Lauf wurde möglicherweise gelöscht. Die vorhandenen Läufe finden Sie auf der Startseite und bei den Fragestellungen.',
  },
  'run-exists': {
    title: 'Ein Lauf mit diesem Namen existiert bereits.',
    todo: 'Starten Sie die Simulation erneut, damit sie einen neuen Namen erhält.',
  },
  'run-invalid': {
    title: 'Die Dateien dieses Laufs sind inkonsistent.',
    todo: 'Die Dateien wurden nicht verwendet. Löschen Sie den Lauf und starten Sie einen neuen.',
  },
  'run-busy': {
    title: 'Ein anderer Lauf ist aktiv.',
    todo: 'Warten Sie, bis dieser Lauf abgeschlossen ist, halten Sie ihn an oder beenden Sie ihn.',
  },
  'run-nothing-to-export': {
    title: 'Dieser Lauf hat noch kein Modell.',
    todo: 'Sie können ein Modell exportieren, sobald Runde 1 abgeschlossen ist.',
  },
  'plan-mismatch': {
    title: 'Das Modell oder die Daten haben sich seit dem Start dieses Laufs geändert.',
    todo: 'Der Lauf wurde nicht fortgesetzt. Stellen Sie das ursprüngliche Modell und die Daten wieder her oder starten Sie einen neuen Lauf.',
  },
  'contribution-refused': {
    title: 'Das Modell-Update eines Krankenhauses wurde abgelehnt und nicht aggregiert.',
    todo: 'Lesen Sie die Details. Sie können den Lauf fortsetzen.',
  },
  'too-many-hospitals': {
    title: 'Die Daten reichen für diese Anzahl von Krankenhäusern nicht aus.',
    todo: 'Wählen Sie weniger Krankenhäuser.',
  },
  'study-too-small': {
    title: 'In dieser Studie sind zu wenige Krankenhäuser übrig.',
    todo: 'Nach Austritten liegt die Studie unter der Mindestzahl ihrer Bedingungen. Sie können das Modell der letzten abgeschlossenen Runde exportieren. Fragen Sie die Studienleitung, wie es weitergeht.',
  },
  'transport-closed': {
    title: 'Die Verbindung zu einem Krankenhaus wurde vor dem Ende der Runde getrennt.',
    todo: 'Setzen Sie den Lauf fort. Die Runde läuft ab dem letzten gespeicherten Schritt weiter.',
  },
  'adapter-invalid': {
    title: 'Der Adapter ist nicht lesbar.',
    todo: 'Der Adapter wurde nicht verwendet. Exportieren Sie ihn erneut aus seinem Lauf.',
  },
  'adapter-mismatch': {
    title: 'Der Adapter wurde mit einem anderen Basismodell trainiert.',
    todo: 'Wählen Sie das Basismodell, mit dem der Adapter trainiert wurde.',
  },
  'model-corrupt': {
    title: 'Die Modelldatei ist beschädigt oder hat ein ungültiges Format.',
    todo: 'Das Modell wurde nicht hinzugefügt. Laden oder kopieren Sie es erneut von seiner Quelle.',
  },
  'model-exists': {
    title: 'Ein Modell mit diesem Namen existiert bereits.',
    todo: 'Wählen Sie einen anderen Namen.',
  },
  'model-missing': {
    title: 'Dieses Modell ist nicht auf diesem Computer.',
    todo: 'Fügen Sie das Modell in den Einstellungen hinzu und versuchen Sie es erneut.',
  },
  'model-unsupported': {
    title: 'Diese Modellarchitektur wird nicht unterstützt.',
    todo: 'Wählen Sie ein unterstütztes Modell: BERT und seine Verwandten (RoBERTa, DistilBERT, MPNet, ModernBERT, DeBERTa), Llama, SmolLM, Mistral, Qwen, Granite, Gemma 3, Phi-3 oder Phi-4, GLM oder GPT-2.',
  },
  'tokenizer-invalid': {
    title: 'Der Tokenizer dieses Modells ist nicht verwendbar.',
    todo: 'Das Modell wurde nicht hinzugefügt. Laden oder kopieren Sie es erneut mit allen Dateien.',
  },
  'model-pickled': {
    title: 'Diese Datei ist kein Modell im Format safetensors oder GGUF.',
    todo: 'Pickle-Dateien können Code enthalten. Cloister liest daher nur die Tensoren einer pytorch_model.bin in einem Modellordner. Wählen Sie diesen Ordner oder eine safetensors-Version des Modells.',
  },
  'model-in-use': {
    title: 'Ein Lauf verwendet dieses Modell.',
    todo: 'Warten Sie das Ende des Laufs ab und entfernen Sie dann das Modell.',
  },
  'hub-offline': {
    title: 'Der Modell-Hub ist nicht erreichbar.',
    todo: 'Prüfen Sie die Netzwerkverbindung und die Adresse des Hubs in den Einstellungen. Der Teil-Download bleibt erhalten.',
  },
  'hub-missing': {
    title: 'Das Modell oder die Datei wurde im Modell-Hub nicht gefunden.',
    todo: 'Prüfen Sie Namen, Revision und Dateinamen.',
  },
  'hub-forbidden': {
    title: 'Der Modell-Hub verlangt für dieses Modell ein Zugangstoken.',
    todo: 'Nehmen Sie auf der Seite des Hubs die Bedingungen an und geben Sie Ihr Token in den Einstellungen ein.',
  },
  'hub-invalid': {
    title: 'Der Modell-Hub hat eine ungültige Antwort gesendet.',
    todo: 'Prüfen Sie die Adresse des Hubs in den Einstellungen. Möglicherweise verändert ein Proxy oder eine Firewall die Antworten.',
  },
  'hub-hash-mismatch': {
    title: 'Die heruntergeladene Datei stimmt nicht mit der Prüfsumme des Hubs überein.',
    todo: 'Die Datei wurde gelöscht. Versuchen Sie es erneut. Bleibt der Fehler bestehen, melden Sie der IT, dass Downloads möglicherweise verändert werden.',
  },
  'data-empty': {
    title: 'Es gibt keine Zeilen für das Training.',
    todo: 'Prüfen Sie die Datei und die gewählten Spalten.',
  },
  'data-invalid': {
    title: 'Die Daten können nicht gelesen werden.',
    todo: 'Lesen Sie die Details, berichtigen Sie die Datei und versuchen Sie es erneut.',
  },
  'form-incomplete': {
    title: 'Dieser Brief hat noch kein Formular, und das Modell füllt nur einen Teil der Felder des Datensatzes.',
    todo: 'Überspringen Sie den Brief, oder starten Sie die Prüfung auf der Seite des Datensatzes. Dort werden alle Felder gefüllt.',
  },
  'sample-gone': {
    title: 'Der Beispieldatensatz dieses Laufs wird nicht mehr mitgeliefert.',
    todo: 'Ergebnisse und Modell des Laufs bleiben erhalten. Um weiter zu trainieren oder falsche Vorhersagen anzusehen, starten Sie eine neue Simulation.',
  },
  'data-missing': {
    title: 'Die Daten wurden verschoben oder gelöscht.',
    todo: 'Stellen Sie die Daten am ursprünglichen Ort wieder her oder starten Sie einen Lauf mit anderen Daten.',
  },
  'data-single-class': {
    title: 'Alle Zeilen haben dasselbe Label. Das Training braucht mindestens zwei verschiedene Labels.',
    todo: 'Wählen Sie eine andere Label-Spalte.',
  },
  'label-unknown': {
    title: 'Die Daten enthalten ein Label, das das Modell nicht kennt.',
    todo: 'Verwenden Sie die Labels, mit denen das Modell trainiert wurde, oder die Labels aus den Studienbedingungen.',
  },
  'dataset-missing': {
    title: 'Dieser Datensatz ist nicht auf diesem Computer.',
    todo: 'Importieren Sie den Datensatz. Die vorhandenen Datensätze finden Sie auf der Startseite.',
  },
  'dataset-exists': {
    title: 'Ein Datensatz mit diesem Namen existiert bereits.',
    todo: 'Wählen Sie einen anderen Namen oder importieren Sie die Datei als neue Version des vorhandenen Datensatzes.',
  },
  'dataset-damaged': {
    title: 'Der gespeicherte Datensatz stimmt nicht mit seiner Prüfsumme überein und wurde nicht verwendet.',
    todo: 'Importieren Sie den Datensatz erneut oder stellen Sie eine Sicherung wieder her.',
  },
  'import-missing': {
    title: 'Dieser Import ist nicht mehr auf diesem Computer.',
    todo: 'Importieren Sie die Datei erneut.',
  },
  'identifiers-refused': {
    title: 'Der Datensatz wurde abgelehnt, weil die Prüfung Identifikatoren gefunden hat.',
    todo: 'De-identifizieren Sie die Daten an der Quelle und importieren Sie sie erneut, oder schließen Sie die Spalte aus. Es wurde nichts gespeichert.',
  },
  'vault-locked': {
    title: 'Die auf diesem Computer gespeicherten Daten sind gesperrt.',
    todo: 'Geben Sie zum Entsperren die Passphrase ein.',
  },
  'office-locked': {
    title: 'Der Schlüssel der Studienleitung ist gesperrt.',
    todo: 'Geben Sie seine Passphrase auf der Seite der Studie ein.',
  },
  'passphrase-wrong': {
    title: 'Die Passphrase ist falsch.',
    todo: 'Geben Sie die Passphrase erneut ein. Ohne sie oder ein Wiederherstellungsblatt kann niemand die gespeicherten Daten lesen.',
  },
  'software-not-approved': {
    title: 'Die Studienleitung hat neue Serversoftware zugelassen, die Ihr Krankenhaus noch nicht freigegeben hat.',
    todo: 'An die neue Software wurden keine Daten gesendet. Ihr Krankenhaus setzt die Studie fort, sobald Sie die Software freigeben.',
  },
  'members-not-confirmed': {
    title: 'Der Mitgliedercode ist nicht bestätigt.',
    todo: 'Vergleichen Sie den Code mit jedem der anderen Krankenhäuser, und bestätigen Sie ihn dann.',
  },
  'labels-not-confirmed': {
    title: 'Dieses Krankenhaus hat angehalten, weil seine Labels vertauscht zu sein scheinen.',
    todo: 'Vertauschte Labels verschlechtern das gemeinsame Modell. Dieses Krankenhaus trägt daher nichts mehr bei, bis Sie die Labels geprüft haben.',
  },
  'not-confined': {
    title:
      'Dieser Computer darf nur in einem abgeschotteten Prozess (Sandbox) trainieren, aber die Abschottung ist fehlgeschlagen.',
    todo: 'Starten Sie die Prüfung unter „Vertrauen“ und senden Sie das Ergebnis an Ihre IT.',
  },
  'not-permitted': {
    title: 'Dieser Datensatz darf für diese Studie nicht verwendet werden.',
    todo: 'Die Seite des Datensatzes zeigt, welche Genehmigung fehlt oder abgelaufen ist und wie viel Privacy-Budget bleibt. Die Studie kann erst damit trainieren, wenn eine datenverantwortliche Person das behoben hat.',
  },
  'versions-too-close': {
    title: 'Ein Modell, das mit fast denselben Patienten trainiert wurde, ist bereits weitergegeben.',
    todo: 'Ein Vergleich beider Modelle würde die Wörter der wenigen Patienten offenlegen, in denen sie sich unterscheiden. Verwenden Sie Trainingsdaten, die sich in mindestens fünf Patienten unterscheiden, oder lassen Sie den Lauf oder die Studie ohne Wortmerkmale wiederholen (--no-words in der Kommandozeile).',
  },
  'model-withdrawn': {
    title: 'Dieses Modell hat aus Daten gelernt, die inzwischen widerrufen wurden.',
    todo: 'Ein Widerruf macht das Training nicht rückgängig. Trainieren Sie das Modell erneut oder lassen Sie seine Studie wiederholen, und geben Sie dann das neue Modell weiter.',
  },
  'people-withdrawn': {
    title: 'Das Training wurde gestoppt, weil Patientendaten in diesem Datensatz widerrufen wurden.',
    todo: 'Starten Sie eine neue Simulation, die deren Zeilen ausschließt. In einer Studie kann eine datenverantwortliche Person ohne diese Zeilen fortfahren oder die Studie verlassen.',
  },
  'record-missing': {
    title: 'Dieser Eintrag (etwa ein Votum oder eine Bescheinigung) ist nicht auf diesem Computer.',
    todo: 'Wählen Sie einen Eintrag aus der Liste oder legen Sie den fehlenden Eintrag an.',
  },
  'record-invalid': {
    title: 'Dieser Eintrag ist ungültig und kann nicht gespeichert werden.',
    todo: 'Beheben Sie das in den Details beschriebene Problem.',
  },
  'attestation-refused': {
    title: 'Der Server hat die Attestierung (die Prüfung seiner Hardware und Software) nicht bestanden.',
    todo: 'Es wurden keine Daten gesendet. Die Details nennen die fehlgeschlagene Prüfung. Melden Sie diese der Studienleitung.',
  },
  'attestation-required': {
    title: 'Ihre IT erlaubt auf diesem Computer nur Studien mit attestiertem Server.',
    todo: 'Bitten Sie die Studienleitung um einen attestierten Server, oder wenden Sie sich an Ihre IT.',
  },
  'server-key-wrong': {
    title: 'Der Server hat nicht den Schlüssel, den die Studienbedingungen nennen.',
    todo: 'Es wurden keine Daten gesendet. Klären Sie die Adresse des Servers mit der Studienleitung oder dem Betreiber.',
  },
  'policy-refused': {
    title: 'Die Attestierungsrichtlinie kann nicht verwendet werden.',
    todo: 'Bitten Sie die Studienleitung um eine neue Einladung. Wenn Sie die Studie leiten, wählen Sie eine gültige Richtlinie mit höherer Versionsnummer.',
  },
  'clock-wrong': {
    title: 'Die Uhr dieses Computers weicht zu weit von der des Servers ab.',
    todo: 'Stellen Sie die Uhr richtig und verbinden Sie sich erneut.',
  },
  'server-root': {
    title: 'Die Attestierung des Servers lässt sich nicht auf den Wurzelschlüssel des Chipherstellers zurückführen.',
    todo: 'Es wurden keine Daten gesendet. Wenden Sie sich an die Studienleitung. Wiederholt sich der Fehler, liegt die Ursache nicht bei Ihnen.',
  },
  'server-certificate': {
    title: 'Der Chipschlüssel des Servers hat kein gültiges Zertifikat des Herstellers.',
    todo: 'Es wurden keine Daten gesendet. Wenden Sie sich an die Studienleitung. Wiederholt sich der Fehler, liegt die Ursache nicht bei Ihnen.',
  },
  'server-report': {
    title: 'Der Attestierungsbericht des Servers wurde verändert oder nicht von dessen Chip signiert.',
    todo: 'Es wurden keine Daten gesendet. Wenden Sie sich an die Studienleitung. Wiederholt sich der Fehler, liegt die Ursache nicht bei Ihnen.',
  },
  'server-settings': {
    title:
      'Die Enklave des Servers läuft im Debug-Modus oder mit nicht freigegebenen Einstellungen. Ihr Speicher könnte daher lesbar sein.',
    todo: 'Es wurden keine Daten gesendet. Bitten Sie die Studienleitung, den Server mit den Einstellungen Ihrer Richtlinie neu starten zu lassen.',
  },
  'server-firmware': {
    title: 'Die Firmware des Servers ist älter, als Ihre Richtlinie erlaubt.',
    todo: 'Es wurden keine Daten gesendet. Bitten Sie die Studienleitung, die Firmware des Servers aktualisieren zu lassen.',
  },
  'server-software': {
    title: 'Auf dem Server läuft Software, die Ihr Krankenhaus nicht freigegeben hat.',
    todo: 'Es wurden keine Daten gesendet. Falls der Server aktualisiert wurde, bitten Sie die Studienleitung um eine neue Einladung, die die neue Software nennt.',
  },
  'server-connection': {
    title: 'Der Attestierungsbericht des Servers ist veraltet oder gehört zu einer anderen Verbindung.',
    todo: 'Es wurden keine Daten gesendet. Versuchen Sie es erneut. Bleibt der Fehler bestehen, melden Sie der IT, dass jemand die Verbindung abfangen könnte.',
  },
  'server-machine': {
    title: 'Die Attestierung des Servers stammt von einem Rechner, den Ihre Richtlinie nicht aufführt.',
    todo: 'Es wurden keine Daten gesendet. Fragen Sie die Studienleitung, ob der Server auf einen anderen Rechner umgezogen ist.',
  },
  'server-simulated': {
    title:
      'Die Attestierung des Servers ist simuliert, aber Ihre Richtlinie verlangt eine echte Hardware-Attestierung.',
    todo: 'Es wurden keine Daten gesendet. Bitten Sie die Studienleitung um einen Server mit der Hardware, die Ihre Richtlinie verlangt.',
  },
  'server-revocation-list': {
    title: 'Die Zertifikatssperrliste ist veraltet. Die Zertifikate des Servers können daher nicht geprüft werden.',
    todo: 'Es wurden keine Daten gesendet. Prüfen Sie die Uhr dieses Computers und bitten Sie die Studienleitung um aktuelle Sperrlisten auf dem Server.',
  },
  'channel-refused': {
    title: 'Es konnte keine verschlüsselte Verbindung zum Server aufgebaut werden.',
    todo: 'Es wurden keine Daten gesendet. Versuchen Sie es erneut. Bleibt der Fehler bestehen, melden Sie der IT, dass jemand die Verbindung abfangen könnte.',
  },
  'server-unreachable': {
    title: 'Der Server ist nicht erreichbar.',
    todo: 'Prüfen Sie Netzwerk und Proxy. Cloister versucht es automatisch erneut.',
  },
  'proxy-login': {
    title: 'Der Proxy des Krankenhauses verlangt Benutzername und Passwort.',
    todo: 'Tragen Sie die Anmeldedaten unter Einstellungen › Proxy ein oder bitten Sie die IT um eine Ausnahme für diesen Computer. Cloister versucht es automatisch erneut.',
  },
  'pad-unusable': {
    title: 'Das Schlüsselbuch (der Vorrat an One-Time-Pads) kann nicht verwendet werden.',
    todo: 'Bitten Sie die Studienleitung um ein neues Schlüsselbuch. Bis dahin werden keine Daten gesendet.',
  },
  'server-failed': {
    title: 'Der Server wurde wegen eines Fehlers gestoppt.',
    todo: 'Wenden Sie sich an den Betreiber des Servers. Das Serverprotokoll nennt die Ursache.',
  },
  'invitation-invalid': {
    title: 'Diese Einladung kann nicht geöffnet werden.',
    todo: 'Aktualisieren Sie Cloister, wenn die Studienleitung eine neuere Version hat. Bitten Sie sonst erneut um die Einladung.',
  },
  'invitation-expired': {
    title: 'Diese Einladung ist abgelaufen, bevor sie verwendet wurde.',
    todo: 'Bitten Sie die Studienleitung um eine neue Einladung.',
  },
  'machine-refused': {
    title: 'Die App kann an dieser Studie nicht teilnehmen.',
    todo: 'Zugelassen sind nur Krankenhäuser, die das nachprüfbare System-Image von Cloister ausführen. Geben Sie die Einladung an Ihre IT-Abteilung weiter.',
  },
  'enrolment-refused': {
    title: 'Der Server hat es abgelehnt, diesen Computer für Ihr Krankenhaus zu registrieren.',
    todo: 'Falls bereits ein anderer Computer für Ihr Krankenhaus beigetreten ist, verwenden Sie diesen. Wenden Sie sich sonst an die Studienleitung.',
  },
  'folder-copied': {
    title: 'Ein anderer Computer nimmt mit dem Schlüssel dieses Krankenhauses teil.',
    todo: 'Der Ordner der Studie wurde kopiert, möglicherweise aus einer Sicherung. Stoppen Sie einen der beiden Computer, damit der andere fortfahren kann.',
  },
  'not-approved': {
    title: 'Die Studienbedingungen wurden auf diesem Computer nicht genehmigt.',
    todo: 'Lesen und genehmigen Sie die Bedingungen. Es wurden keine Daten gelesen oder gesendet.',
  },
  'study-invalid': {
    title: 'Dies ist keine gültige Studiendatei.',
    todo: 'Aktualisieren Sie Cloister, wenn die Studienleitung eine neuere Version hat. Bitten Sie sonst erneut um die Datei.',
  },
  'state-newer': {
    title: 'Dieser Ordner wurde von einer neueren Version von Cloister geschrieben.',
    todo: 'Aktualisieren Sie Cloister oder verwenden Sie einen anderen Ordner.',
  },
};
