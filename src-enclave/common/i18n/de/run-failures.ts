// The German error messages about runs, models, studies and the operating system.

export const runFailures = {
  auditChanged: 'Das Audit-Protokoll wurde nicht exportiert, weil Eintrag {{entry}} geändert oder entfernt wurde.',
  vaultLocked:
    'Die gespeicherten Daten sind gesperrt. Entsperren Sie sie auf der Startseite und versuchen Sie es erneut.',
  checkTooManyLabels: 'Wahrscheinliche Fehler lassen sich für höchstens {{limit}} verschiedene Labels suchen.',
  sampleOpen: 'Für eine andere Stichprobe werden noch Labels vergeben. Schließen Sie diese zuerst ab.',
  sameAnnotator:
    'Jede Zeile mit Label wurde unter diesem Namen bearbeitet oder gehört schon zu einer Stichprobe. Die zweiten Labels muss eine andere Person vergeben.',
  noSample: 'Es ist keine Stichprobe in Arbeit. Öffnen Sie die Seite erneut.',
  rowNotInSample: 'Diese Zeile gehört nicht mehr zur Stichprobe, daher wurde ihr Label nicht gespeichert.',
  randomOrder:
    '{{title}} wurde für die Vergabe von Labels in zufälliger Reihenfolge importiert. Um die Zeilen nach einer Beschreibung zu ordnen, importieren Sie die Daten erneut mit Vorschlägen.',
  notATestRun: 'Dieser Lauf ist kein Testlauf mit einer Datei. Importieren Sie seine Datei auf der Startseite.',
  generativeTestRun:
    'Ein generativer Testlauf hat keine virtuellen Krankenhäuser, keine Differential Privacy und keine Kreuzvalidierung. Importieren Sie für die ersten beiden die Datei und trainieren Sie mit dem Datensatz.',
  generativeTooFew:
    'Ein generativer Testlauf braucht mindestens {{minimum}} Beispiele, aber die Datei hat {{rows}}. Fügen Sie weitere Beispiele hinzu.',
  notAChatModel: 'Dieses Modell wurde nicht zum Antworten trainiert. Wählen Sie ein Chat-Modell.',
  messageInvalid: 'Geben Sie eine Nachricht ein. Sie darf keine Rollenzeile wie ⟦user⟧ enthalten.',
  nothingToReport: 'Dieser Lauf hat noch nicht begonnen, daher gibt es nichts zu berichten.',
  termsNotAgreed: 'Dieses Krankenhaus hat den Bedingungen der Studie nicht zugestimmt.',
  fillsNoForms: 'Dieses Modell füllt keine Formulare aus.',
  modelInUse:
    'Der aktuelle Lauf verwendet das Modell {{name}}. Warten Sie, bis er abgeschlossen ist, oder beenden Sie ihn.',
  modelMissing: 'Das Modell {{name}} ist nicht auf diesem Computer. Fügen Sie es zuerst hinzu.',
  predicting:
    'Das Modell erstellt gerade Vorhersagen für eine Datei. Warten Sie, bis es fertig ist, oder beenden Sie die Vorhersage.',
  otherTexts:
    'Dieses Modell wurde nicht mit den aktuellen Texten dieses Datensatzes trainiert. Trainieren Sie es erneut, oder erstellen Sie Vorhersagen für eine Datei.',
  cannotKeep: 'Nur ein abgeschlossener Testlauf mit einem Datensatz mit Labels lässt sich behalten.',
  notGenerative: '{{name}} ist kein generatives Modell und kann daher ohne Training kein Formular ausfüllen.',
  runActive:
    'Ein Lauf ist aktiv. Warten Sie, bis er abgeschlossen ist, halten Sie ihn an oder beenden Sie ihn, und versuchen Sie es dann erneut.',
  pickled:
    '{{name}} ist kein Modell im Format safetensors oder GGUF. Cloister öffnet keine Pickle-Dateien, weil sie Code ausführen können. Um eine pytorch_model.bin hinzuzufügen, wählen Sie den Ordner, der sie und ihre config.json enthält.',
  textEmpty: 'Der Text ist leer. Geben Sie einen Text ein, um eine Vorhersage zu erhalten.',
  textTooLong: 'Der Text überschreitet die Grenze des Modells von {{limit}} Tokens. Kürzen Sie ihn.',
  padListUnreadable:
    'Die Liste der Schlüsselbücher (pads.json im Datenordner) ist nicht lesbar. Verschieben Sie diese Datei und fügen Sie die Schlüsselbücher erneut hinzu.',
  padGone: 'Dieses Schlüsselbuch steht nicht mehr in der Liste. Prüfen Sie die Liste erneut.',
  padCopy:
    'Dieses Schlüsselbuch ist eine Kopie von {{name}}, das schon in der Liste steht. Eine Kopie könnte One-Time-Pads wiederverwenden. Behalten Sie daher einen Ordner und vernichten Sie den anderen.',
  padListFull:
    'Die Liste fasst höchstens {{limit}} Schlüsselbücher. Entfernen Sie zuerst ein verbrauchtes Schlüsselbuch.',
  padListed:
    'Dieses Schlüsselbuch steht automatisch in der Liste, weil es im Unterordner pads des Datenordners liegt. Um es aus der Liste zu entfernen, verschieben Sie seinen Ordner.',
  notAPadBook: 'Dieser Ordner enthält kein Schlüsselbuch. Wählen Sie den Ordner, der book.json und pad.bin enthält.',
  padEmpty: 'Dieses Schlüsselbuch ist aufgebraucht. Bitten Sie die Studienleitung um ein neues.',
  padMissing:
    'Der Ordner dieses Schlüsselbuchs wurde nicht gefunden. Schließen Sie seinen Datenträger an und prüfen Sie erneut.',
  padCloned:
    'Dieses Schlüsselbuch liegt in zwei Ordnern, daher könnten seine One-Time-Pads zweimal verwendet werden. Vernichten Sie eine Kopie und prüfen Sie erneut.',
  studyNotEnded: 'Diese Studie ist noch nicht beendet. Erstellen Sie den Bericht nach ihrem Ende.',
  generativeModelNeeded:
    'Diese Aufgabe braucht ein generatives Modell. Fügen Sie eines hinzu, etwa SmolLM2-135M-Instruct.',
  thisRunActive: 'Dieser Lauf ist aktiv. Halten Sie ihn an, oder warten Sie, bis er abgeschlossen ist.',
  runGone: 'Dieser Lauf ist nicht mehr auf diesem Computer. Wählen Sie einen anderen Lauf aus der Liste.',
  otherRunActive:
    'Ein anderer Lauf ist aktiv. Warten Sie, bis er abgeschlossen ist, halten Sie ihn an oder beenden Sie ihn.',
  measureLater:
    'Ein Lauf ist aktiv, und eine Messung würde jetzt beides verlangsamen. Messen Sie nach dem Ende des Laufs.',
  noSimulatedServer:
    'Dieser Lauf hat im Moment keinen simulierten Server. Starten Sie die Demo und versuchen Sie es erneut, während ihre Krankenhäuser verbunden sind.',
  noEvidence: 'Der Server der Studie hat noch keinen Attestierungsnachweis gesendet.',
  tooFewRows:
    'Die gewählten Daten haben zu wenige nutzbare Zeilen. Wählen Sie andere Daten, oder prüfen Sie die Spalten.',
  modelOnServer: 'Nach den Bedingungen dieser Studie bleibt das Modell auf dem Server',
  noRoundYet: 'Diese Studie hat noch keine Runde abgeschlossen',
  studyWithoutAdapter: '{{why}}, daher hat dieser Computer keinen Adapter.',
  invitationUnreadable: 'Die Einladungsdatei ist nicht lesbar. Wählen Sie sie erneut.',
  attestedHospitalsOnly:
    'Diese Studie lässt nur Krankenhäuser zu, die das gemessene System-Image von Cloister ausführen und damit die Attestierung bestehen.',
  termsChanged: 'Die Bedingungen der Studie weichen von denen ab, die Sie geprüft haben. Prüfen Sie sie erneut.',
  studyLeft: 'Dieses Krankenhaus hat die Studie verlassen. Bitten Sie die Studienleitung um eine neue Einladung.',
  invitationExpired: 'Die Einladung ist abgelaufen ({{time}}). Bitten Sie die Studienleitung um eine neue Einladung.',
  padNeeded:
    'Diese Studie verschlüsselt ihren Datenverkehr mit One-Time-Pads aus einem Schlüsselbuch. Wählen Sie das Schlüsselbuch dieses Krankenhauses.',
  stillInStudy: 'Dieses Krankenhaus nimmt noch an der Studie teil. Verlassen Sie zuerst die Studie.',
  cannotTime:
    'Die Trainingsdauer lässt sich nicht messen, weil dieser Computer kein generatives Modell hat. Fügen Sie eines hinzu, etwa SmolLM2-135M-Instruct, und messen Sie erneut.',
  membershipTooFew:
    'Der Membership-Inference-Test braucht mindestens {{training}} Trainingszeilen und {{heldOut}} Validierungs- oder Testzeilen. Verwenden Sie einen Lauf mit mehr Daten.',
  noThreshold:
    'Dieses Modell hat keinen Schwellenwert. Er wird nur für Modelle mit zwei Labels bestimmt, die ohne Differential Privacy trainiert wurden und je Label mindestens zwei zurückgehaltene Zeilen haben.',
  thresholdUnknown: 'Dieses Modell hat für diesen Schwellenwert keine Ergebnisse. Wählen Sie einen anderen.',
  noAdapterBeforeRound: 'Dieser Lauf hat noch keinen Adapter. Warten Sie, bis mindestens eine Runde abgeschlossen ist.',
  noAdapterBeforeEnd: 'Dieser Lauf hat noch keinen Adapter. Warten Sie, bis der Lauf abgeschlossen ist.',
  otherBaseModel:
    'Das Modell {{name}} weicht von dem Basismodell ab, mit dem dieser Lauf trainiert wurde. Stellen Sie das ursprüngliche Modell wieder her.',
  limitTooHigh:
    'Dieses Modell kann mit diesem Adapter höchstens {{limit}} Tokens lesen. Verringern Sie $t(controls.maxTokens).',
  rowsTooLong:
    'Die meisten Zeilen sind länger als {{limit}} Tokens, die Grenze für Prompt und Antwort mit diesem Modell auf diesem Computer. Mit gekürzten Zeilen lernt ein Modell, Antworten zu erfinden. Kürzen Sie die Texte, oder legen Sie mit $t(controls.maxTokens) eine Grenze fest.',
  formNotPrivate:
    'Differential Privacy schützt das Formular des Modells nicht, daher könnte ein aus den Zeilen abgeleitetes Formular deren Werte verraten. {{advice}}.',
  defineForm: 'Definieren Sie das Formular mit $t(controls.schema)',
  importWithSchema: 'Importieren Sie die Tabelle erneut mit einem Schema',
  labelsNotPrivate:
    'Für {{rare}} der Labels gibt es weniger als {{minimum}} Patienten. Differential Privacy schützt die Label-Liste des Modells nicht, daher würde sie verraten, dass solche Patienten in den Daten sind. Geben Sie alle möglichen Labels vor, oder entfernen Sie diese Zeilen.',
  smallerModel: 'ein kleineres Modell',
  evaluationMemory:
    'Die Auswertung von {{rows}} Zeilen braucht bei {{labels}} Labels mindestens {{needed, bytes}} Arbeitsspeicher, aber hier sind nur {{memory, bytes}} nutzbar. Wählen Sie kleinere Validierungs- und Testdatensätze oder weniger Labels.',
  patientInTwoHospitals:
    'Die Aufteilungsdatei ordnet die Zeilen eines Patienten mehreren Krankenhäusern zu, daher würde die Garantie der Differential Privacy für ihn nicht gelten. Ordnen Sie jeden Patienten einem Krankenhaus zu, oder entfernen Sie die Krankenhäuser aus der Datei.',
  trainingMemory:
    'Das Training von {{name}} braucht mindestens {{needed}} Arbeitsspeicher, davon {{weights}} für die Gewichte, {{rows}} für die Zeilen und {{text}} für den längsten Text. Hier sind nur {{memory}} nutzbar. Wählen Sie {{ways}}.',
  rowMemory:
    'Die Daten haben {{rows}} Zeilen, aber die {{memory}} Arbeitsspeicher, die ein Prozess für Zeilen nutzen kann, fassen höchstens {{limit}}. Verwenden Sie weniger Zeilen.',
  textColumnEmpty: 'Die Spalte „{{column}}“ ist in jeder Zeile von {{name}} leer. Wählen Sie eine andere Textspalte.',
  otherLabels:
    'Die Spalte „{{column}}“ enthält nicht die Labels dieses Adapters ({{labels}}). Wählen Sie für die wahren Labels eine andere Spalte oder keine.',
  adapterWithoutLabels: 'der Adapter hat keine Labels',
  excelRows:
    'Eine Excel-Arbeitsmappe fasst höchstens {{limit}} Zeilen. Speichern Sie die Vorhersagen stattdessen als CSV.',
  formWithoutTruth: 'Ein Formular hat keine einzelne Spalte mit wahren Labels. Wählen Sie keine Spalte.',
  rowWithoutId:
    'Zeile {{row}} von {{name}} hat keine Kennung und lässt sich daher keinem Patienten zuordnen. Ergänzen Sie die Kennung, oder entfernen Sie die Zeile.',
  patientColumnNeeded:
    'Dieses Modell wertet alle Texte eines Patienten gemeinsam aus. Wählen Sie die Spalte mit der Patientenkennung als Kennung.',
  patientModelInTable:
    'Dieses Modell sagt ein Label je Patient vorher, aber die Tabelle eines Datensatzes enthält eines je Text. Wenden Sie es stattdessen auf eine Datei mit den Texten und ihren Patientenkennungen an.',
  predictAgain: '{{name}} hat sich während des Lesens geändert. Starten Sie die Vorhersage erneut.',
  comparedRowsChanged:
    'Die Zeilen haben sich seit dem Start dieses Vergleichs geändert, und Ergebnisse auf verschiedenen Zeilen sind nicht vergleichbar. Setzen Sie den Vergleich fort, um alle Methoden auf den aktuellen Zeilen auszuführen.',
  localOnlyBudget:
    'Allein trainieren Krankenhäuser ohne Differential Privacy. Das erlaubt das Privacy-Budget dieses Datensatzes nicht.',
  comparisonExists:
    'Der Ordner {{folder}} ist nicht leer. Wählen Sie einen anderen, oder setzen Sie den Vergleich darin fort.',
  comparisonMissing:
    'Es wurde kein Vergleich zum Fortsetzen gefunden. Geben Sie den Ordner an, der seine comparison.json enthält.',
  comparisonDiffers:
    '{{flag}} weicht von den Einstellungen dieses Vergleichs ab. Lassen Sie die Option weg, oder starten Sie einen neuen Vergleich.',
  unknownMethod: 'Es gibt keine Methode „{{name}}“. Wählen Sie aus {{known}}.',
  foldsRefused:
    'Die Kreuzvalidierung braucht Daten mit Labels, einen neuen Klassifikationskopf und die voreingestellte Lernrate. Schalten Sie $t(controls.folds) aus, oder ändern Sie diese Einstellungen.',
  noTestForms:
    'Im Testdatensatz ist kein Formular ausgefüllt, daher lässt sich das Modell nicht auswerten. Füllen Sie weitere Formulare aus, oder prüfen Sie weitere.',
  noTestRows:
    'Die Aufteilung lässt keine Testzeilen übrig, daher lässt sich das Modell nicht auswerten. Wählen Sie eine Aufteilung mit Testdatensatz, oder fügen Sie weitere Daten hinzu.',
  unknownAdapterSetting:
    'cloister.json in {{name}} enthält die unbekannte Einstellung „{{setting}}“, die die Vorhersagen verändern könnte. Aktualisieren Sie Cloister, oder entfernen Sie die Einstellung, falls Sie sie selbst hinzugefügt haben.',
  foldsNotRandom:
    'Die Trainingszeilen von {{title}} wurden durch Active Learning ausgewählt, daher würde die Kreuzvalidierung nicht an einer Zufallsstichprobe testen. Schalten Sie sie aus, oder vergeben Sie Labels für alle Zeilen.',
  keepReimported:
    'Dieses Modell lässt sich nicht behalten, weil {{title}} nach dem Testlauf erneut importiert oder geschwärzt wurde. Trainieren Sie ein neues Modell mit der aktuellen Version.',
  keepChanged:
    'Dieses Modell lässt sich nicht behalten, weil nach dem Testlauf Briefe in {{title}} geschwärzt oder entfernt wurden. Trainieren Sie ein neues Modell mit der aktuellen Version.',
  keepWithdrawn:
    'Dieses Modell lässt sich nicht behalten, weil nach dem Testlauf Patientendaten in {{title}} widerrufen wurden. Trainieren Sie ein neues Modell. Dabei werden diese Zeilen ausgelassen.',
  keepNotPrivate:
    'Dieses Modell lässt sich nicht behalten, weil {{title}} ein Privacy-Budget hat und der Testlauf keine Differential Privacy verwendet hat. Trainieren Sie ein neues Modell mit Differential Privacy.',
  modelForOffice:
    'Nach den Bedingungen der Studie darf nur die Studienleitung dieses Modell entnehmen. Sie können damit hier vorhersagen und evaluieren, es aber nicht exportieren oder weitertrainieren. Bitten Sie die Studienleitung um eine Kopie.',
  otherSplit:
    'Der Adapter wurde mit dieser Datei trainiert, und diese Optionen würden ihn an seinen eigenen Trainingszeilen testen. Verwenden Sie die Spalten und die Aufteilung des Laufs.',
  modelUnusable: '$t(verdict.unusable) Prüfen Sie die Spalten und Labels, und trainieren Sie erneut mit mehr Zeilen.',
  testRunStays:
    '{{origin}} einem Testlauf und muss auf diesem Computer bleiben. Um ein Modell weiterzugeben, trainieren Sie es mit einem registrierten Datensatz, der für eine Studie freigegeben ist.',
  comesFrom: 'Dieser Adapter stammt aus',
  buildsOn: 'Dieser Adapter beruht auf dem Adapter aus',
  otherTask: 'Der Datensatz {{title}} ist für die Aufgabe {{task}} bestimmt, nicht für {{chosen}}.',
  unexpectedLabels:
    '{{name}} enthält andere als die erwarteten Labels ({{labels}}). Ordnen Sie sie zu, oder importieren Sie die Daten mit den erwarteten Labels.',
  notADetector:
    'Dieser Adapter kann keine Identifikatoren erkennen. Wählen Sie einen Adapter, der für die Entitätserkennung mit Labels wie NAME, PLACE oder DATE trainiert wurde.',
  studyGone: 'Diese Studie ist nicht mehr auf diesem Computer. Öffnen Sie ihre Einladung erneut.',
  notAgreedNothingSent:
    'Dieses Krankenhaus hat den Bedingungen der Studie nicht zugestimmt. Es wurden keine Daten gelesen oder gesendet.',
  softwareChanged:
    'Die Liste der zugelassenen Server-Software hat sich geändert, seit sie angezeigt wurde. Prüfen Sie die Liste erneut.',
  softwareNotApproved:
    'Die Studienleitung lässt jetzt Server-Software zu, der dieses Krankenhaus nicht zugestimmt hat. An diese Software wurde nichts gesendet. Prüfen Sie die Änderung.',
  tooLargeForExcel: '{{what}} für eine Excel-Arbeitsmappe. Exportieren Sie die Tabelle stattdessen als CSV.',
  tooManyLines: 'Es gibt zu viele Zeilen',
  cellTooLong: 'Der Text in Zeile {{row}} ist zu lang',
  textsNeedSignature:
    'Texte lassen sich exportieren, sobald eine datenverantwortliche Person den Datensatz unterschrieben hat.',
  textsNeedPermission: 'Die Texte von {{dataset}} lassen sich nicht exportieren: {{why}}',
  noConsentYet:
    'Für den Datensatz ist keine Erlaubnis erfasst. Erfassen Sie eine, oder exportieren Sie die Tabelle ohne Texte.',
  redcapWithoutTexts: 'Eine REDCap-Datei hat keine Spalte für die Texte. Exportieren Sie sie als CSV oder Excel.',
  nothingToExport: 'Noch keine Zeile hat einen Wert, der sich exportieren lässt. Prüfen Sie zuerst einige Zeilen.',
  notForRedcap: '{{why}} Exportieren Sie die Tabelle stattdessen als CSV oder Excel.',
  redcapNeedsIds: 'REDCap braucht Record-IDs, aber {{title}} wurde ohne sie importiert.',
  redcapOtherId:
    'REDCap erkennt Records an „{{wanted}}“, aber dieser Datensatz enthält „{{kept}}“, sodass Werte den falschen Patienten zugeordnet würden. Importieren Sie die Datei mit „{{wanted}}“ als Record-ID, oder exportieren Sie die Tabelle als CSV und verknüpfen Sie sie mit Ihrer Datei.',
  redcapNeedsPlaces:
    'REDCap braucht Event und Instanz jedes Werts, aber dieser Datensatz enthält keine Rohwerte von {{columns}}. Importieren Sie erneut einen Rohdatenexport aus REDCap, oder exportieren Sie die Tabelle als CSV und verknüpfen Sie sie mit Ihrer Datei.',
  redcapTwoValues:
    'REDCap speichert „{{column}}“ einmal für mehrere Briefe eines Records, aber Zeile {{row}} widerspricht einer früheren Zeile ihres Records. Korrigieren Sie eine davon, oder exportieren Sie die Tabelle als CSV.',
  redcapVariable: 'Die Spalte „{{column}}“ ergibt keinen eindeutigen REDCap-Variablennamen.',
  redcapRowWithoutId: 'Zeile {{row}} der Tabelle hat keine Record-ID, die REDCap braucht.',
  redcapSameId:
    'REDCap nimmt eine Zeile je Record an, aber die Zeilen {{first}} und {{second}} der Tabelle haben dieselbe Record-ID.',
  cannotCombine: 'Diese Einstellungen lassen sich nicht kombinieren.',
  diskFull: 'Der Datenträger ist voll. Geben Sie Speicherplatz frei und versuchen Sie es erneut.',
  accessDenied:
    'Der Zugriff wurde verweigert. Wählen Sie einen Ordner, auf den Sie zugreifen dürfen, oder ändern Sie die Berechtigungen des Ordners.',
  fileLocked:
    'Ein anderes Programm hat eine Datei gesperrt. Schließen Sie dieses Programm und versuchen Sie es erneut.',
  libraryMissing:
    'Eine Bibliothek, die Cloister braucht, lässt sich nicht laden. Installieren Sie Cloister neu, und prüfen Sie, ob Sicherheitssoftware seine Dateien blockiert.',
  libraryMissingOnWindows:
    'Eine Bibliothek, die Cloister braucht, lässt sich nicht laden. Installieren Sie die Visual-C++-Laufzeit von Microsoft (vc_redist.x64.exe, 14.44 oder neuer). Ist sie schon vorhanden, installieren Sie Cloister neu, und prüfen Sie, ob Sicherheitssoftware seine Dateien blockiert.',
  stopped: 'Auf Anforderung beendet.',
  enclaveBug:
    'Im Datenprozess von Cloister (der Enklave) ist ein interner Fehler aufgetreten. Das ist ein Programmfehler. Es wurden keine Daten gesendet.',
  both: '{{first}} {{second}}',

  terminalOnly: '{{value}}',
};
