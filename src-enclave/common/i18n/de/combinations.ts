// German reasons why settings cannot be combined (combinations/table.ts). The app shows them too, so they name no flags.

export const combinations = {
  linearIsFitted:
    'Der lineare Extraktor wird in einer Stufe angepasst. Fine-Tuning gibt es nur für ein generatives Modell.',
  linearIsExact:
    'Der lineare Extraktor wird mit exakten Summen angepasst. Mit Differential Privacy kann nur ein generatives Modell extrahieren.',
  linearReadsWords:
    'Der lineare Extraktor nutzt die Wortmerkmale des ganzen Textes und berechnet keine Schichten eines Sprachmodells.',
  linearNeedsSums:
    'Der lineare Extraktor wird mit vielen Summen über alle Krankenhäuser angepasst. Sie erfordern synchrones Training und würden die One-Time-Pads aufbrauchen.',
  formFromSchema:
    'Eine Studie kann das Formular eines Laufs nicht übernehmen. Geben Sie stattdessen das Schema des Formulars an.',
  noHead: 'Ein generatives Modell hat keinen Klassifikationskopf, der trainiert werden könnte.',
  foldsNeedHead: 'Kreuzvalidierung ist nur für Aufgaben implementiert, die ganze Texte klassifizieren.',
  predictionsNeedLabels:
    'Nur eine Aufgabe, die ganze Texte klassifiziert, hat eine Wahrscheinlichkeit für jede Zeile und jedes Label.',
  patientTask: 'Labels auf Patientenebene sind nur für Klassifikation und Multi-Label-Klassifikation implementiert.',
  questionNeedsLabels: 'Eine Frage kann nur bei einer Aufgabe gestellt werden, die ganzen Texten Labels zuordnet.',
  adjustedNeedsLabel:
    'Der Verlust lässt sich nur an die Label-Verteilung anpassen, wenn jede Zeile genau ein Label hat.',
  unattestedIsReal: 'Eine nicht attestierte Studie ist eine echte Studie auf Cloisters eigenem Server.',
  unattestedStates:
    'Beim Split-Training könnte ein nicht attestierter Server Texte aus ihren Hidden States rekonstruieren.',
  unattestedEmbeddings:
    'Wenn Krankenhäuser die Embeddings trainieren, zeigen die Änderungen einem nicht attestierten Server, welche Wörter die Texte enthalten.',
  unattestedWords:
    'Der lineare Extraktor braucht Worthäufigkeiten, in denen ein nicht attestierter Server einen Namen nachschlagen könnte. Wählen Sie ein generatives Modell.',
  unattestedUpdate: 'Ein nicht attestierter Server darf das Update eines einzelnen Krankenhauses nicht sehen.',
  unattestedResults: 'Ein nicht attestierter Server darf die Ergebnisse eines einzelnen Krankenhauses nicht sehen.',
  unattestedHospitals:
    'Ein nicht attestierter Server braucht mindestens drei trainierende Krankenhäuser. Bei zweien könnte jedes das Update des anderen errechnen.',
  unattestedValidators:
    'Ein nicht attestierter Server braucht mindestens drei nur validierende Krankenhäuser oder keines, damit ihre Ergebnisse in einer Summe verborgen bleiben.',
  unattestedRows:
    'Bei begrenzter Gewichtung könnte ein nicht attestierter Server erkennen, dass ein Krankenhaus seine Zeilen geändert hat.',
  evidenceNeedsServer: 'Nur ein attestierter Server kann die Attestierung der Krankenhäuser verlässlich prüfen.',
  splitSendsText:
    'Beim fortgesetzten Vortraining ist der Text selbst das Ziel. Split-Training würde ihn daher an den Server senden.',
  splitTask: 'Split-Training ist für strukturierte Extraktion nicht implementiert. Verwenden Sie föderiertes Training.',
  splitHasNoUpdates:
    'Beim Split-Training trainiert nur der Server. Die Krankenhäuser haben daher keine Updates, die aggregiert werden könnten.',
  splitFreezes: 'Bei einem geteilten Modell sind die Schichten in den Krankenhäusern bereits eingefroren.',
  belowFrozen: 'Dieser Adapter trainiert Werte, die vor der Ausgabe der letzten eingefrorenen Schicht liegen.',
  splitHours:
    'Eine Studie mit Split-Training kann keine Trainingszeiten haben, weil ein Widerruf ihren Server jederzeit erreichen muss.',
  splitShielded:
    'Die Abschirmung ist für Split-Training nicht implementiert, bei dem Krankenhäuser ihre Schichten nur einmal berechnen.',
  splitEngine: 'Die Schichten des Servers laufen nur auf der Standard-Engine mit den gespeicherten Gewichten.',
  splitEvidence: 'Die Attestierung der Krankenhäuser ist für Split-Training nicht implementiert.',
  resultsNeedModel: 'Krankenhäuser können ein Modell nur testen, wenn sie es erhalten.',
  shieldedEngine: 'Die Abschirmung ist nur für die Standard-Engine implementiert.',
  sameWeights:
    'Diese Studie trainiert Zeilen der Gewichte des Basismodells, die in jedem Krankenhaus gleich sein müssen. Abschirmung und Quantisierung runden sie.',
  faultsNeedProcesses: 'Störungen lassen sich bei einem geteilten Modell nicht simulieren.',
  secureHidesUpdates:
    'Diese Regel braucht das Update oder die Label-Anzahlen jedes Krankenhauses. Bei sicherer Aggregation sieht der Server aber nur die Summe.',
  secureNeedsHospitals:
    'Sichere Aggregation braucht drei Krankenhäuser in jeder Summe. Zwei genügen nur in einer Studie zweier Krankenhäuser auf einem attestierten Server.',
  stepsAverage:
    'Synchrones Training mittelt immer die Gradienten der Krankenhäuser. Trainieren Sie stattdessen in Runden.',
  ruleNeedsLora: 'Diese Regeln arbeiten mit den beiden Faktoren von LoRA ohne DoRA.',
  dpGradients:
    'Differential Privacy braucht Gradienten je Patient. Für DoRA, SPF, Präfix-Projektion und Embeddings sind sie nicht implementiert.',
  dpSharesNoise:
    'Beim synchronen Training braucht Differential Privacy sichere Aggregation, weil jedes Krankenhaus nur einen Teil des Rauschens hinzufügt.',
  dpSamples: 'Jeder Schritt zieht einen festen Anteil aller Patienten, deren Zahl nicht offengelegt wird.',
  dpRows: 'Die Krankenhäuser legen ihre Zeilenzahl nicht offen. Sie lässt sich daher nicht begrenzen.',
  dpLabelCounts: 'Die Krankenhäuser würden ihre Label-Anzahlen preisgeben.',
  dpFolds: 'Jeder Durchgang würde das Privacy-Budget derselben Patienten erneut verbrauchen.',
  dpStopping: 'Der Zeitpunkt des Abbruchs könnte Informationen über einzelne Patienten preisgeben.',
  dpLocalOnly:
    'Das eigene Modell eines Krankenhauses wird ohne Differential Privacy trainiert. Seine Ergebnisse könnten daher Trainingsdaten preisgeben.',
  dpThreshold:
    'Eine Studie mit Differential Privacy bestimmt keinen Schwellenwert. Entfernen Sie die Ziel-Sensitivität.',
  ownServerOnly: 'Dies ist nur auf Cloisters eigenem Server implementiert.',
  flowerAggregates:
    'Die Flower-Server-App aggregiert Runden nach ihrer eigenen Strategie. Sichere Aggregation braucht auf Flower synchrones Training.',
  flowerNeedsSums: 'Auf Flower gibt es synchrones Training nur mit sicherer Aggregation.',
  flowerTensors: 'Die Flower-App speichert die trainierten Tensoren ohne Umwandlung, und PEFT könnte sie nicht laden.',
  validationOnly: 'Eine Validierungsstudie trainiert kein Modell.',
};
