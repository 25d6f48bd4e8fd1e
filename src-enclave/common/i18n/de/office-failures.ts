// The German translation of ../en/office-failures.ts.

export const officeFailures = {
  officeFileMissing:
    '{{name}} fehlt in dem Ordner, der study.json enthält. Stellen Sie den Studienordner aus einer Sicherung wieder her.',
  noStudyInFolder: 'In {{path}} gibt es keine Studie. Wählen Sie den Ordner, in dem die Studie angelegt wurde.',
  serverAddressInvalid: '$t(controls.server) muss die Adresse des Servers sein, etwa wss://study.example.org.',
  policyForUnattested:
    'Der Server dieser Studie ist nicht attestiert und lässt sich daher nicht anhand einer Attestierungsrichtlinie prüfen. Um die Attestierung zu verlangen, legen Sie eine Studie mit attestiertem Server an.',
  policyExpired:
    'Diese Attestierungsrichtlinie ist abgelaufen, daher würde jedes Krankenhaus sie ablehnen. Verwenden Sie eine neuere Richtlinie.',
  policyWithoutHospitals:
    'Diese Attestierungsrichtlinie nennt keine zugelassene Software für Krankenhäuser, daher würde der Server jedes Krankenhaus ablehnen. Bitten Sie den Serverbetreiber um eine Richtlinie, die die Computer der Krankenhäuser einschließt.',
  policyWithoutServer:
    'Diese Attestierungsrichtlinie nennt keine zugelassene Software für den Server, daher würde jedes Krankenhaus den Server ablehnen. Lesen Sie in docs/security.md#attestation nach, was sie nennen muss.',
  validatorsNotAllowed:
    'Die Bedingungen dieser Studie lassen keine validierenden Krankenhäuser zu. Um ihr Ergebnis zu validieren, legen Sie eine eigene Studie an.',
  trainerCannotValidate:
    '{{hospital}} liefert Trainingsdaten für diese Studie und kann daher nicht zugleich validierendes Krankenhaus sein.',
  hospitalIdInvalid:
    '{{hospital}} ist kein gültiger Name für ein Krankenhaus. Verwenden Sie nur Kleinbuchstaben, Ziffern und Bindestriche, etwa st-anna.',
  hospitalNotInTerms:
    '{{hospital}} gehört nicht zu den Krankenhäusern der Studie ({{hospitals}}), und die vereinbarten Bedingungen erlauben keine weiteren. Legen Sie eine neue Studie an, um es aufzunehmen.',
  validatorsFileDamaged: '{{file}} in {{path}} ist beschädigt. Löschen Sie die Datei.',
  officeKeyDamaged:
    '{{file}} fehlt im Ordner der Studie oder ist beschädigt. Stellen Sie den Ordner aus einer Sicherung wieder her.',
  officeKeyLocked: 'Der Schlüssel der Studienleitung hat eine Passphrase. Geben Sie sie auf der Seite der Studie ein.',
  officePassphraseWrong: 'Die Passphrase für den Schlüssel der Studienleitung ist falsch. Geben Sie sie erneut ein.',
  officeKeyNeedsPassphrase:
    'Dieser Computer hat keinen Schlüsselspeicher, daher braucht der Schlüssel der Studienleitung eine Passphrase. Wählen Sie eine.',
  officeKeyNotInKeystore:
    'Der Schlüsselspeicher öffnet den Schlüssel der Studienleitung nicht. Entsperren Sie den Schlüsselspeicher. Wurde die Studie auf einem anderen Computer angelegt, geben Sie dem Schlüssel dort eine Passphrase und kopieren Sie den Ordner erneut.',
  minimumOfOne:
    'Eine Mindestzahl von einem Krankenhaus ist nur in simulierten Studien erlaubt. Eine Runde mit einem Krankenhaus würde dessen eigenes Update an alle anderen senden, und aus einem Update lässt sich Text rekonstruieren. Legen Sie eine Studie mit einer Mindestzahl von 2 oder mehr an.',
  secureImpossible:
    'Eine echte Studie verwendet sichere Aggregation. {{reason}} Soll der Server das Update jedes Krankenhauses sehen dürfen, schalten Sie sie aus.',
  secureContradicted:
    'Die Aggregationsregel braucht die sichere Aggregation, die ausgeschaltet ist. Ändern Sie eines von beiden.',
  studyNeedsTask:
    'Eine echte Studie braucht eine Aufgabe und deren Labels. Wählen Sie beides, oder legen Sie die Studie aus einem Lauf an.',
  likeRunMissing:
    'Der Lauf {{folder}}, auf dem diese Studie beruht, wurde nicht gefunden. Legen Sie die Studie aus einem anderen Lauf an.',
  sensitivityNeedsTwoLabels: '$t(controls.targetSensitivity) braucht einen Klassifikator mit zwei Labels.',
  sensitivityNeedsLinearStage:
    '$t(controls.targetSensitivity) braucht eine lineare Stufe, die den gemeinsamen Schwellenwert bestimmt. Eine Studie hat keine, wenn sie von einem Adapter ausgeht, ihn nur validiert, eine eigene Lernrate festlegt oder robuste Aggregation verwendet. Entfernen Sie den Zielwert.',
  hospitalNameInvalid:
    'Der Name „{{what}}“ muss einen Buchstaben oder eine Ziffer enthalten und darf höchstens {{limit}} Zeichen haben.',
  hospitalNameHidden:
    'Der Name „{{what}}“ enthält ein unsichtbares Zeichen oder ein Steuerzeichen. Geben Sie den Namen erneut ein.',
  hospitalListAmbiguous:
    'Es ist unklar, welche Kommas in „{{list}}“ Krankenhäuser trennen. Trennen Sie sie mit Semikolons, etwa „St. Marien, Köln; Nordklinik“.',
  hospitalNameTwice: 'Das Krankenhaus „{{what}}“ ist doppelt aufgeführt. Nennen Sie jedes Krankenhaus nur einmal.',
  hospitalNamesAlike:
    'Die Namen „{{other}}“ und „{{what}}“ sind zu ähnlich, um sie zu unterscheiden. Ergänzen Sie bei einem den Ort.',
  officeResponseUnexpected:
    'Der Server hat eine unerwartete Antwort gesendet. Verwenden Sie auf diesem Computer und auf dem Server dieselbe Version von Cloister.',
  officeAdapterNotSent:
    'Der Server hat den Adapter nicht gesendet. Verwenden Sie auf diesem Computer und auf dem Server dieselbe Version von Cloister.',
  studyWithoutServer: 'Diese Studie hat noch keinen Server.',
  portInUse: 'Port {{port}} ist belegt. Schließen Sie das Programm, das ihn verwendet.',
  roundHashDiffers:
    'Der Adapter, den der Server gesendet hat, passt nicht zu der Prüfsumme, die für Runde {{round}} aufgezeichnet ist.',
  resultsInUse:
    'Ein anderer Prozess speichert noch Ergebnisse in {{folder}}. Beenden Sie ihn, und versuchen Sie es erneut.',
  studyOnFlower: 'Diese Studie läuft auf einem Flower SuperLink. Prüfen Sie ihren Stand mit flwr list und flwr log.',
  inviteHospitalsFirst: 'Diese Studie hat noch keine Serveradresse. Laden Sie zuerst ihre Krankenhäuser ein.',
  officeProcessStopped: 'Der Prozess der Studienleitung wurde unerwartet beendet. Versuchen Sie es erneut.',
  studyLabelsNeeded: 'Die Studie hat keine Labels. Geben Sie sie unter $t(controls.labels) der Reihe nach an.',
  studyLabelsTooMany:
    'Eine Studie kann höchstens {{limit}} Labels haben, diese hat {{labels}}. Lassen Sie die seltensten weg, oder kürzen Sie die Codes auf ihre Kategorien.',
  unattestedRefused:
    'Diese Einstellungen sind mit einem gewöhnlichen Server nicht sicher. Wählen Sie einen attestierten Server, oder verwenden Sie im Formular sichere Aggregation mit mindestens drei Krankenhäusern und ohne Split-Training.',
  studySettingsInvalid: 'Die Einstellungen der Studie sind ungültig (technische Angabe: {{issues}}).',
  adapterWithoutTask:
    'Dieser Adapter enthält keine Angaben zu seiner Aufgabe und seinen Labels. Exportieren Sie ihn erneut aus seinem Lauf.',
  adapterLabelsNeeded:
    'Dieser Adapter hat {{labels}} Labels. Geben Sie sie unter $t(controls.labels) der Reihe nach an.',
  likeRunKeptHead:
    'Dieser Lauf hat den Klassifikator seines Modells weitertrainiert, aber eine Studie trainiert immer einen neuen. Legen Sie die Studie stattdessen aus einer Simulation an.',
  likeRunModelDiffers:
    'Das Modell {{model}} auf diesem Computer weicht von dem Modell des Laufs ab. Stellen Sie jenes Modell wieder her, oder wählen Sie ein anderes $t(controls.baseModel).',
  padsNotUsed: 'Diese Studie verwendet keine One-Time-Pads und braucht daher keine Schlüsselbücher.',
  padsBeforeInvitation: 'Diese Studie hat noch keine Serveradresse. Laden Sie zuerst ein Krankenhaus ein.',
  padFolderOfOtherStudy: '{{folder}} gehört zu einer anderen Studie mit demselben Titel. Wählen Sie ein anderes Ziel.',
  padsDoNotFit:
    'Diese Schlüsselbücher belegen {{needed}}, aber nur {{free}} sind frei. Wählen Sie eine kleinere Größe, weniger Krankenhäuser oder einen anderen Datenträger.',
  padsInStudyFolder:
    'Wählen Sie ein Ziel außerhalb des Studienordners. Dieser Ordner wird gesichert, und das Schlüsselbuch eines Krankenhauses darf nie gesichert werden.',
  adapterStudyNotLogged:
    'Eine Studie, die einen vorhandenen Adapter weitergibt, muss als Export im Audit-Protokoll stehen. Legen Sie die Studie auf der Kommandozeile an.',
  padNotNeeded: 'Dieses Krankenhaus braucht für diese Studie kein Schlüsselbuch. Wählen Sie eines aus der Liste.',
  padsNeededByServer: 'Der Server auf diesem Computer braucht diese Schlüsselbücher. Beenden Sie ihn zuerst.',
  padsNotCreated: 'Es gibt kein Schlüsselbuch zum Verschieben. Erstellen Sie zuerst eines.',
  studyFormInvalid:
    'Das Formular der Studie ist ungültig ({{problem}}). Korrigieren Sie es, und prüfen Sie die Bedingungen erneut.',
  serverNeedsOperator:
    'Der Server dieser Studie kann nicht in der App laufen. Bitten Sie seinen Betreiber, ihn wie auf der Seite der Studie beschrieben zu starten.',
  invitationFileMissing: 'Im Ordner der Studie fehlt {{file}}. Erstellen Sie eine neue Einladung.',
  notAStudyFolder: 'Dieser Ordner enthält keine Studie.',
  policyTooLarge: 'Diese Datei ist für eine Attestierungsrichtlinie zu groß.',
  officeStudyGone: 'Diese Studie steht nicht mehr in der Liste. Öffnen Sie ihren Ordner erneut.',
  serverSilent: 'Der Server der Studie antwortet nicht. Versuchen Sie es später erneut.',
  serverStopped: 'Der Server der Studie wurde unerwartet beendet. Sein gespeicherter Stand ist unversehrt.',
};
