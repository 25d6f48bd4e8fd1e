// The German translation of ../en/hub-failures.ts.

export const hubFailures = {
  builtInNotRemovable:
    '{{name}} ist mitgeliefert und lässt sich nicht entfernen. Sie können nur Modelle entfernen, die Sie hinzugefügt haben.',
  addingCancelled: 'Das Hinzufügen des Modells wurde abgebrochen.',
  enclaveClosing: 'Der isolierte Prozess wird gerade beendet.',
  hubSeveralGgufs: '{{repo}} enthält {{files}} GGUF-Dateien. Geben Sie an, welche verwendet werden soll: {{names}}.',
  hubFileNeeded:
    'In {{repo}} fehlt {{name}}, ohne das die Gewichte nicht verwendbar sind. Wählen Sie ein Modell im transformers-Format oder eine GGUF-Datei.',
  hubIndexUnreadable:
    'Das Verzeichnis der Gewichtsdateien in {{repo}} ist nicht lesbar. Wählen Sie ein anderes Modell.',
  hubIndexIncomplete:
    'Das Verzeichnis der Gewichtsdateien in {{repo}} nennt eine Datei, die auf dem Hub fehlt. Wählen Sie ein anderes Modell oder eine andere Revision.',
  hubOnlyGgufByName:
    'Nur GGUF-Dateien lassen sich mit Namen wählen. Lassen Sie den Dateinamen weg, um das ganze Modell herunterzuladen.',
  hubNoSuchFile: '{{repo}} hat keine Datei mit diesem Namen. {{choice}}',
  hubNoGgufs: 'Es enthält keine GGUF-Dateien.',
  hubGgufs: 'Seine GGUF-Dateien sind: {{names}}.',
  hubSplitGguf:
    'GGUF-Modelle, die auf mehrere Dateien verteilt sind, werden nicht unterstützt. Wählen Sie ein Modell in einer Datei.',
  hubPickled:
    '{{repo}} hat seine Gewichte nur in einem nicht unterstützten Pickle-Format. Wählen Sie ein Modell mit safetensors, GGUF oder pytorch_model.bin (daraus liest Cloister nur die Tensoren).',
  hubNoWeights:
    '{{repo}} enthält weder model.safetensors noch eine GGUF-Datei. Wählen Sie ein Modell in einem dieser Formate.',
  hubFileTooLarge: '{{name}} ist für eine Datei dieser Art zu groß ({{size}}). Wählen Sie ein anderes Modell.',
  hubChecksumDiffers:
    '{{name}} passt nicht zur Prüfsumme des Hubs und wurde gelöscht. Versuchen Sie es erneut. Wiederholt sich das, verändert der Hub oder ein Proxy die Dateien.',
  hubSizeDiffers:
    '{{name}} hat nicht die Größe, die der Hub angibt. Versuchen Sie es erneut. Wiederholt sich das, verändert der Hub oder ein Proxy die Dateien.',
  hubDownloadLost:
    'Die Verbindung wurde beim Herunterladen von {{name}} unterbrochen. Versuchen Sie es erneut, um den Download fortzusetzen.',
  hubAlreadyDownloading:
    'Ein anderer Cloister-Prozess lädt {{repo}} bereits herunter. Warten Sie, bis er das Modell hinzugefügt hat, oder beenden Sie ihn und versuchen Sie es erneut.',
  hubTokenInvalid: 'Das Zugangstoken für den Modell-Hub enthält ungültige Zeichen. Kopieren Sie das Token erneut.',
  hubOfflineSet:
    'HF_HUB_OFFLINE ist gesetzt, und der Hub-Cache dieses Computers enthält keine vollständige Kopie von {{repo}}. Entfernen Sie HF_HUB_OFFLINE, um das Modell herunterzuladen.',
  hubRedirectsEndlessly: 'Der Modell-Hub {{host}} hat zu oft weitergeleitet. Versuchen Sie es später erneut.',
  hubResponseInvalid:
    'Der Modell-Hub {{host}} hat eine ungültige Antwort gesendet (technische Angabe: {{what}}). Prüfen Sie die Adresse des Hubs und ob ein Proxy die Anfrage abfängt.',
  hubRedirectInsecure:
    'Der Modell-Hub {{host}} hat an eine unsichere Adresse weitergeleitet. Prüfen Sie die Adresse des Hubs und ob ein Proxy die Anfrage abfängt.',
  hubProxyLogin:
    'Der Proxy verlangt Benutzernamen und Passwort. Geben Sie beide in der installierten App unter Einstellungen › Proxy ein. Wenn Cloister von der Kommandozeile gestartet wird, setzen Sie HTTPS_PROXY=http://name:passwort@proxy:port und schreiben jedes @ in Name oder Passwort als %40.',
  hubTokenTooNarrow:
    'Das Zugangstoken darf {{repo}} nicht lesen. Aktivieren Sie auf dem Hub in den Einstellungen des Tokens „read access to contents of all public gated repos you can access“, oder verwenden Sie ein Token vom Typ „read“.',
  hubUnavailable:
    'Der Modell-Hub ist vorübergehend nicht verfügbar (Status {{status}}). Versuchen Sie es später erneut, um den Download fortzusetzen.',
  hubRejected:
    'Der Modell-Hub hat die Anfrage nach {{repo}} abgelehnt (Status {{status}}). Prüfen Sie die Adresse des Hubs und den Namen des Modells.',
  hubCertificate:
    'Dem Zertifikat von {{host}} wird nicht vertraut. Wenn Ihr Netzwerk verschlüsselten Datenverkehr untersucht, installieren Sie dessen Stammzertifikat auf diesem Computer (für die Kommandozeile mit NODE_EXTRA_CA_CERTS).',
  hubLicenceNeeded:
    'Um {{repo}} herunterzuladen, müssen Sie seiner Lizenz zustimmen. Stimmen Sie ihr unter {{page}} zu{{account}}.',
  hubWithTokenOwner: ', und zwar mit dem Konto, zu dem das Zugangstoken gehört',
  hubWithNewToken: ', und hinterlegen Sie ein Zugangstoken für Ihr Konto',
  hubBlocked:
    'Der Zugriff auf {{repo}} wurde verweigert (Status 403). Möglicherweise bietet ein Mirror dieses Modell nicht an, oder ein Proxy blockiert es. Prüfen Sie {{page}} und ein etwaiges Zugangstoken, fragen Sie den Betreiber, oder fügen Sie das Modell aus einem Ordner hinzu.',
  hubDenied:
    'Der Hub hat den Zugriff auf {{repo}} verweigert. Möglicherweise ist das Zugangstoken abgelaufen oder nicht berechtigt, oder das Modell existiert nicht. Prüfen Sie das Token und {{page}}.',
  hubDeniedWithoutToken:
    'Der Hub hat den Zugriff auf {{repo}} ohne Zugangstoken verweigert. Das Modell ist privat oder existiert nicht, oder ein Mirror bietet es nicht an. Prüfen Sie den Namen und {{page}}, oder hinterlegen Sie ein Zugangstoken.',
  hubRevisionMissing:
    '{{repo}} hat auf dem Hub keine Revision {{revision}}. Geben Sie einen vorhandenen Branch, Tag oder Commit an.',
  hubFileMissing: '{{repo}} hat auf dem Hub keine Datei {{file}}. Prüfen Sie den Dateinamen auf der Seite des Modells.',
  hubModelMissing: 'Der Hub hat kein Modell {{repo}}{{orRevision}}. Prüfen Sie den Namen auf der Seite des Modells.',
  hubOrRevision: ', oder das Modell hat keine Revision {{revision}}',
  hubSilent:
    '{{host}} antwortet seit {{seconds}} Sekunden nicht. Prüfen Sie das Netzwerk, und versuchen Sie es erneut, um den Download fortzusetzen.',
  hubUnreachable:
    '{{host}} ist nicht erreichbar, oder die Verbindung wurde unterbrochen. Prüfen Sie das Netzwerk, den Proxy und die Adresse des Hubs, und versuchen Sie es erneut, um den Download fortzusetzen.',
  hubRevisionInvalid: '{{revision}} ist keine gültige Revision. Geben Sie einen Branch, Tag oder Commit an.',
  hubOtherHost:
    'Diese Adresse gehört nicht zum Modell-Hub {{hub}}. Geben Sie die Adresse einer Modellseite auf diesem Hub ein, oder den Namen des Modells als org/name.',
  hubOtherKindOfPage:
    'Diese Adresse gehört zu einer Seite der Art „{{kind}}“. Geben Sie die Adresse einer Modellseite ein.',
  hubNotModelPage: 'Diese Adresse ist keine Modellseite. Geben Sie stattdessen {{repo}} ein.',
  hubNotFilePage: 'Diese Adresse verweist auf keine Datei in {{repo}}. Geben Sie stattdessen {{repo}} ein.',
  hubAddressInvalid: 'Diese Adresse ist ungültig. Geben Sie den Namen des Modells als org/name ein.',
  hubNameInvalid:
    '{{name}} ist kein gültiger Name für ein Modell auf dem Hub. Geben Sie den Namen als org/name ein, wie er auf der Seite des Modells steht.',
  hubMirrorInvalid:
    'Die Adresse des Modell-Hubs ist ungültig. Sie muss mit https:// beginnen und darf weder Benutzernamen noch Passwort oder Parameter enthalten. http:// ist nur für diesen Computer erlaubt (127.0.0.1, localhost).',
};
