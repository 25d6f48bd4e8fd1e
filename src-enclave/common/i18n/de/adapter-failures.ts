// The German translation of ../en/adapter-failures.ts.

export const adapterFailures = {
  adapterFileTooLarge: '{{file}} in {{folder}} ist zu groß. Exportieren Sie den Adapter erneut.',
  adapterFileNotJson: '{{file}} in {{folder}} ist kein gültiges JSON. Exportieren Sie den Adapter erneut.',
  adapterNewer:
    'Der Adapter in {{folder}} braucht eine neuere Version von Cloister. Aktualisieren Sie Cloister, um ihn zu verwenden.',
  adapterSettingsInvalid:
    'cloister.json in {{folder}} enthält nicht die erwarteten Felder. Exportieren Sie den Adapter erneut.',
  adapterTensorsDiffer:
    'Der Adapter passt nicht zu diesem Basismodell: {{missing}} Tensoren fehlen, {{unknown}} sind unbekannt und {{misshapen}} haben eine andere Form ({{example}}). Verwenden Sie das Basismodell, mit dem der Adapter trainiert wurde.',
  adapterUnfit: 'Der Adapter passt nicht zu diesem Basismodell. {{problem}}',
  adapterWithoutWeights:
    'In {{folder}} fehlt adapter_model.safetensors. Wählen Sie den Ordner eines exportierten Adapters.',
  adapterWithoutExtractor:
    '{{folder}} enthält keinen trainierten Extraktor. Falls der Ordner aus einer Studie stammt, wurde diese ohne Modell beendet.',
  adapterWithoutConfig: 'In {{folder}} fehlt adapter_config.json. Wählen Sie den Ordner eines exportierten Adapters.',
  decisionDamaged:
    '{{file}} in {{folder}} ist beschädigt oder gehört zu einem anderen Adapter. Exportieren Sie den Adapter erneut.',
  adapterConfigInvalid:
    'adapter_config.json ist nicht verwendbar (technische Angabe: {{setting}}: {{reason}}). Unterstützt werden mit PEFT gespeicherte Adapter für LoRA, IA3, Prefix-Tuning und Prompt-Tuning.',
  adapterOptionUnsupported: 'Der Adapter verwendet {{option}}, was Cloister nicht unterstützt. {{remedy}}',
  convertWithPeft:
    'Die Initialisierung des Adapters hat die Basisgewichte vor dem Training verändert. Konvertieren Sie den Adapter zuerst mit PEFT (save_pretrained mit path_initial_model_for_weight_conversion).',
  saveWithoutOption: 'Speichern Sie den Adapter ohne diese Option.',
  sparseRowsUnlisted:
    '{{file}} in {{folder}} nennt nicht die Gewichtszeilen, die der Adapter ändert. Exportieren Sie den Adapter erneut.',
  sparseRowsUnknown:
    '{{file}} ändert Gewichtszeilen, die dieses Basismodell nicht hat. Verwenden Sie das Basismodell, mit dem der Adapter trainiert wurde.',
  headMissing:
    'Der Adapter dient der Klassifikation, hat aber keinen Klassifikationskopf. Exportieren Sie ihn erneut mit seinem Kopf.',
  headLabelsMissing:
    'Der Adapter klassifiziert Token, aber die Namen seiner Labels fehlen. Kopieren Sie cloister.json aus seinem Lauf in den Ordner des Adapters.',
  headOutputsDiffer:
    'Der Klassifikator des Adapters hat {{outputs}} Ausgänge, aber cloister.json nennt {{labels}} Labels. Exportieren Sie den Adapter erneut.',
  headPoolingUnsupported:
    'Der Klassifikator des Adapters verwendet das Pooling „{{pooling}}“, das dieses Basismodell nicht unterstützt. Verwenden Sie das Basismodell, mit dem der Adapter trainiert wurde.',
  headLayerMissing:
    'Der Klassifikator des Adapters braucht {{layer}}, was weder der Adapter noch sein Basismodell enthält. Trainieren Sie den Adapter erneut mit dieser Schicht in modules_to_save.',
  adapterNotFound: 'Unter {{path}} wurde kein Adapter gefunden. Wählen Sie den Ordner eines Laufs oder eines Adapters.',
  adapterFileDamaged: '{{file}} in {{folder}} ist beschädigt. Exportieren Sie den Adapter erneut.',
  baseModelUnnamed: 'Der Adapter nennt sein Basismodell nicht. Exportieren Sie ihn erneut aus seinem Lauf.',
  schemaWithAdapter:
    'Eine Formulardefinition lässt sich nur für die strukturierte Extraktion mit einem generativen Modell ohne Adapter verwenden.',
  extractionNeedsForm:
    'Ohne Adapter braucht die strukturierte Extraktion ein generatives Modell und ein Formular. Wählen Sie beides, oder trainieren Sie zuerst ein Modell.',
  modelWithoutHead:
    'Das Modell {{name}} hat keinen Klassifikationskopf. Trainieren Sie zuerst einen Adapter mit diesem Modell.',
  studyFolderWithoutAdapter:
    '{{path}} ist ein Studienordner ohne Adapter: Entweder ist noch keine Runde abgeschlossen, oder das Modell bleibt auf dem Server. Ein Modell auf dem Server kann keine Dateien verarbeiten. Fragen Sie es auf der Seite der Studie mit einzelnen Texten ab.',
  otherBaseWeights:
    'Der Adapter wurde mit anderen Gewichten als denen von {{name}} trainiert. Fügen Sie sein ursprüngliches Basismodell mit $t(controls.addModel) hinzu.',
  ia3NotTrainable:
    'Cloister kann IA3-Adapter ausführen, aber nicht trainieren. Trainieren Sie stattdessen einen neuen Adapter.',
  fromOtherWeights:
    'Das Training kann nicht von {{from}} ausgehen: Der Adapter wurde mit anderen Gewichten als denen von {{model}} trainiert. Wählen Sie unter $t(controls.baseModel) sein ursprüngliches Modell.',
  fromChangedWeights:
    'Das Training kann nicht von {{from}} ausgehen: Der Adapter verändert die Gewichte seines Basismodells. Exportieren Sie ihn als zusammengeführtes Modell, und trainieren Sie mit diesem.',
  fromOtherType:
    'Das Training kann nicht von {{from}} ausgehen: Der Adapter hat einen anderen Typ oder eine andere Skalierung. $t(failures.keepAdapterSettings)',
  fromOtherTensor:
    'Das Training kann nicht von {{from}} ausgehen: Der Tensor {{tensor}} passt nicht zum neuen Adapter. $t(failures.keepAdapterSettings)',
  keepAdapterSettings: 'Wählen Sie unter $t(controls.adapter) dieselben Einstellungen wie beim früheren Modell.',
  precisionUnsupported:
    'Das Format {{format}} unterstützt die Genauigkeit {{precision}} nicht. Wählen Sie aus {{supported}}.',
  exportIsFolder:
    'Das Format {{format}} wird als Ordner exportiert. Wählen Sie einen Namen, der nicht auf {{extension}} endet.',
  exportNeedsAdapter:
    'Das Format gguf-lora braucht einen Adapter. Wählen Sie den Ordner eines Laufs oder eines Adapters.',
  formatCannotHold:
    'Dieses Modell lässt sich nicht im Format {{format}} speichern (technische Angabe: {{what}}). {{remedy}}',
  noExportFormat:
    'Kein Exportformat unterstützt das. Laden Sie den Ordner des Adapters direkt mit PEFT (docs/output-formats.md).',
  exportInstead: 'Exportieren Sie das Modell stattdessen als {{format}}.',
  exportNotFinite:
    'Mit diesem Adapter enthält der Tensor {{name}} ungültige Zahlen (NaN oder unendlich). Trainieren Sie den Adapter erneut.',
  exportOverflows:
    'Der Tensor {{name}} hat Werte, die für {{precision}} zu groß sind. Exportieren Sie das Modell in einem anderen Format.',
  exportTemplateDiffers:
    'Das Modell lässt sich nicht exportieren, weil seine Chat-Vorlage nicht den Prompt ergibt, mit dem es trainiert wurde.',
  nameTaken: '{{name}} ist schon vorhanden. Wählen Sie einen anderen Namen.',
  destinationNotFolder: '{{name}} ist kein Ordner. Wählen Sie ein anderes Ziel.',
  exportFileTooLarge:
    'Eine Datei des Exports ist für dieses Dateisystem zu groß, daher wurde nichts gespeichert. Wählen Sie einen anderen Datenträger.',
  modelWithdrawn:
    'Dieses Modell oder ein früherer Adapter, auf dem es aufbaut, hat aus Daten gelernt, die inzwischen widerrufen wurden ({{certificates}}). Verwenden Sie ein Modell, das ohne diese Daten trainiert wurde.',
  withdrawalsNeedVault:
    'Dieses Modell muss zuerst mit den Widerrufen auf diesem Computer abgeglichen werden. Entsperren Sie die gespeicherten Daten unter $t(controls.home), und versuchen Sie es erneut.',
  releaseNeedsVault:
    'Dieses Modell enthält eine Wortliste und muss zuerst mit den früher weitergegebenen Modellen verglichen werden. Entsperren Sie die gespeicherten Daten unter $t(controls.home), und versuchen Sie es erneut.',
  sourcesUnsupported:
    'Quellen lassen sich nur für ein generatives Modell anzeigen, dessen Antworten die Eingabe wiedergeben, etwa bei Zusammenfassungen. Schalten Sie sie aus.',
  predictionsDiffer:
    'Die gespeicherten Zeilen wurden mit einer anderen Arithmetik, einem anderen Computer oder einer anderen Version vorhergesagt, und dieser Lauf ergibt für sie andere Ergebnisse. Beginnen Sie mit einem anderen Dateinamen neu.',
  responseLimitUnused:
    'Eine Grenze für die Antwortlänge braucht ein Modell, das Freitext erzeugt. Entfernen Sie die Grenze.',
  decodingUnused:
    'Die Dekodierung für Zusammenfassungen braucht ein Modell, das in Freitext antwortet und nicht auf dem Server bleibt. Entfernen Sie diese Option.',
  secondTextUnused: 'Dieser Adapter wurde mit einzelnen Texten trainiert. Entfernen Sie den zweiten Text.',
  secondTextNeeded: 'Dieser Adapter wurde mit Textpaaren trainiert. Geben Sie auch den zweiten Text an.',
  inRow: 'Zeile {{row}}: {{problem}}',
  profileDamaged:
    '{{file}} in {{folder}} ist beschädigt. Exportieren Sie den Adapter erneut, oder löschen Sie diese Datei.',
  predictionsPathInvalid: '{{path}} ist kein gültiger Dateipfad. Geben Sie einen Dateinamen für die Vorhersagen an.',
  programFormatNeeded: 'Der Name {{path}} muss auf .csv oder .jsonl enden.',
  finishedRunSavesNothing:
    'Der Lauf ist schon abgeschlossen und speichert deshalb keine Vorhersagen. Starten Sie einen neuen Lauf.',
  adapterNotRedacted:
    '{{path}} enthält keinen Adapter, der mit geschwärzten Texten trainiert wurde. Wählen Sie einen anderen Adapter.',
  predictionsExist: '{{path}} ist schon vorhanden. Wählen Sie einen anderen Dateinamen.',
  predictionsInterrupted:
    'Eine frühere Vorhersage für {{path}} wurde unterbrochen. Wählen Sie einen anderen Dateinamen.',
  predictionsDamaged: '{{folder}} ist beschädigt. Wählen Sie einen anderen Dateinamen.',
  predictionsOfOtherJob:
    'Die Vorhersage für {{path}} wurde mit anderen Zeilen, anderen Spalten oder einem anderen Adapter begonnen. Wählen Sie einen anderen Dateinamen.',
  predictionsInUse:
    'Ein anderer Prozess schreibt {{path}}. Warten Sie, bis er fertig ist, oder wählen Sie einen anderen Dateinamen.',
  formTooLong:
    'Die Felder und Beschreibungen des Formulars lassen innerhalb von {{limit}} Token keinen Platz für den Text. Verwenden Sie weniger Felder oder kürzere Beschreibungen, oder erhöhen Sie $t(controls.maxTokens).',
  promptFillsModel:
    'Ein Prompt mit {{tokens}} Token lässt diesem Modell keinen Platz für die Antwort. Teilen Sie den Text auf, oder wählen Sie ein Modell für längere Texte.',
  notTokenClassifier:
    '{{name}} ist kein Modell zur Token-Klassifikation. Wählen Sie ein Modell wie dslim/bert-base-NER.',
  fieldUnfitForRedcap:
    'Das Feld „{{name}}“ hat einen Typ, eine Einheit oder eine Option, die nicht zu seinem Feld im Data Dictionary passt. Importieren Sie die Daten mit diesem Dictionary, und trainieren Sie erneut.',
};
