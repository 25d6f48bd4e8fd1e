// The German sentences from which a report's outcome definition and methods are generated.

export const methods = {
  aims: {
    trains: 'In dieser Studie wurde ein Modell für klinische Texte entwickelt und intern validiert.',
    both: 'In dieser Studie wurde ein Modell für klinische Texte entwickelt und extern validiert.',
    validates: 'In dieser Studie wurde ein vorhandenes Modell für klinische Texte extern validiert.',
  },
  description: 'Die Zielgröße war „{{text}}“.',
  question: 'Für jedes Dokument beantworteten die Annotierenden die Frage „{{text}}“',
  studyOutcome: 'Die Studie „{{title}}“ hatte folgenden Zweck: {{purpose}}',
  task: 'Die Aufgabe war „{{name}}“.',
  labels: 'Die Labels waren {{labels}}.',
  meaning: 'Das Label „{{label}}“ war definiert als „{{meaning}}“.',
  trainers: 'Die Daten für die Entwicklung stammten von {{names}}.',
  plannedTrainers: 'Daten für die Entwicklung sollten von {{names}} kommen.',
  validators: 'Die Daten für die externe Validierung stammten von {{names}}.',
  dataset: 'Dieses Krankenhaus verwendete den Datensatz „{{title}}“.',
  years_one: 'Seine Dokumente stammen aus dem Jahr {{from}}.',
  years_other: 'Seine Dokumente stammen aus den Jahren {{from}} bis {{to}}.',
  redacted: 'Die Texte wurden beim Import automatisch auf Identifikatoren geprüft.',
  split: {
    patient:
      'Der Datensatz wurde nach Patienten aufgeteilt, sodass alle Dokumente eines Patienten im selben Teil liegen.',
    row: 'Der Datensatz hat keine Patienten-ID, sodass Dokumente desselben Patienten in verschiedenen Teilen liegen können.',
    overlap:
      'Der Datensatz wurde nach den Vorgaben einer Datei aufgeteilt. Einige Patienten haben Dokumente in mehreren Teilen, sodass die Ergebnisse die Leistung bei neuen Patienten überschätzen können.',
    unchecked:
      'Der Datensatz wurde nach den Vorgaben einer Datei aufgeteilt, sodass Dokumente desselben Patienten in verschiedenen Teilen liegen können.',
  },
  modelLabelled: 'Die Labels wurden von einem Modell erzeugt.',
  annotators: 'Die Dokumente wurden von Hand annotiert (Zahl der Annotierenden: {{count}}).',
  activeLearning:
    'Ein Modell wählte einen Teil der Trainingsdokumente zur Annotation aus (Active Learning). Der Testdatensatz war eine Zufallsstichprobe.',
  kappa: 'Bei {{rows}} Dokumenten, die zwei Personen unabhängig annotierten, betrug Cohens κ {{kappa}}.',
  baseModel:
    'Der Text eines Dokuments war der einzige Prädiktor. Das Basismodell war das vortrainierte Sprachmodell {{name}} (SHA-256 {{hash}}…).',
  patientLevel:
    'Die Labels galten für Patienten. Alle Texte eines Patienten wurden zu einem Dokument zusammengefügt, daher beziehen sich die Zahlen ausgewerteter Dokumente und alle Kennzahlen auf Patienten.',
  statements: 'Regeln zerlegten jeden Text in Aussagen, die jeweils ihre Überschrift behielten.',
  whole: 'Jeder Text wurde vollständig gelesen, in Fenstern von höchstens {{window}} Token.',
  truncated: 'Die Texte waren auf {{tokens}} Token begrenzt.',
  sites_one: '{{count}} Krankenhaus',
  sites_other: '{{count}} Krankenhäusern',
  virtualSites_one: '{{count}} virtuellen Krankenhaus',
  virtualSites_other: '{{count}} virtuellen Krankenhäusern',
  atLeast: 'mindestens {{sites}}',
  asPlanned: 'Das Folgende beschreibt den Plan.',
  modes: {
    central: 'Das Modell wurde an einem einzigen Standort trainiert.',
    linear:
      'Das Modell wurde von {{sites}} mit L-BFGS angepasst; Verluste und Gradienten wurden dazu mit sicherer Aggregation addiert (Bonawitz et al. 2017).',
    steps:
      'Das Modell wurde von {{sites}} durch synchrones föderiertes Lernen trainiert (FedSGD; McMahan et al. 2017), bei dem ein Server die Gradienten der Krankenhäuser in jedem Schritt zusammenführt.',
    rounds_one:
      'Das Modell wurde von {{sites}} mit Federated Averaging (FedAvg; McMahan et al. 2017) in {{count}} Runde trainiert.',
    rounds_other:
      'Das Modell wurde von {{sites}} mit Federated Averaging (FedAvg; McMahan et al. 2017) in {{count}} Runden trainiert.',
    split:
      'Das Modell wurde mit Split-Training trainiert: Die unteren Schichten wurden von {{sites}} berechnet, und ein Server trainierte die oberen Schichten mit den entstandenen Hidden States.',
  },
  aggregation: 'Die Einstellungen der Aggregation waren „{{rule}}“.',
  secure:
    'Durch sichere Aggregation (Bonawitz et al. 2017) sah der Server nur die Summe der Updates aller Krankenhäuser.',
  securePair: 'Jedes der beiden Krankenhäuser konnte aus dieser Summe das Update des anderen errechnen.',
  from: 'Das Training begann mit dem früheren Adapter {{name}}.',
  linear:
    'Zuerst wurde eine klassengewichtete logistische Regression an die Text-Embeddings des eingefrorenen Modells angepasst.',
  linearWithWords:
    'Zuerst wurden klassengewichtete logistische Regressionen an die Text-Embeddings des eingefrorenen Modells, an Wörter und an Zeichen-N-Gramme angepasst; eine Kreuzvalidierung in den Trainingsdaten bestimmte ihre Mischung.',
  described: 'Der Klassifikationskopf wurde mit einer kurzen Beschreibung dieser Labels initialisiert: {{labels}}.',
  keywords:
    'Das Modell las außerdem, ob ein Text die Ausdrücke dieser Beschreibungen bejahte, bezweifelte oder verneinte.',
  describedHead:
    'Der Kopf wurde mit und ohne die Beschreibungen angepasst; eine Kreuzvalidierung wählte zwischen beiden.',
  overlap:
    'Eine weitere Regression nutzte die Anteile der Wörter und n-Gramme, die beide Texte eines Paars gemeinsam hatten.',
  scopedWords:
    'Regeln mit Signalwörtern teilten die Wörter in bejahte, verneinte oder hypothetische und auf Angehörige bezogene ein; jede Gruppe wurde getrennt gezählt. Ein Term erhielt nur dann ein Gewicht für ein Label, wenn er bei mindestens {{people}} Personen mit diesem Label vorkam (ohne Patienten-ID: in {{people}} Dokumenten).',
  keyPassages:
    'Sofern die Texte lang waren und die lineare Stufe sie gut vorhersagte, las ein Trainingsschritt nur die Fenster eines Textes mit dem größten Einfluss auf den Verlust des Klassifikationskopfs sowie ein zufälliges. Texte mit hohem Verlust und alle Validierungs- und Testtexte wurden vollständig gelesen.',
  combined: 'Für den Vergleich wurde das trainierte Modell mit etwaigen Wortmerkmalen der linearen Stufe kombiniert.',
  averaged:
    'Zeigte ein ausreichend großer Validierungsdatensatz keinen klaren Gewinn, wurden seine Gewichte mit denen des vorherigen Modells gemittelt.',
  intercepts:
    'Ein Krankenhaus, dessen Prävalenz deutlich von der der Studie abwich, erhielt bei Training und Modellwahl einen eigenen Achsenabschnitt. Diese Achsenabschnitte sind nicht Teil des Modells.',
  trainingSize: 'Das Training nutzte insgesamt {{rows}} Dokumente.',
  partition: 'Die Trainingsdaten wurden nach der Aufteilung „{{partition}}“ auf die virtuellen Krankenhäuser verteilt.',
  epochsOpen: 'nach der linearen Stufe automatisch festgelegt',
  epochsAutomatic: 'automatisch festgelegt',
  epochsRun_one: 'Nach der linearen Stufe lief das Training {{epochs}} Epoche lang{{where}}.',
  epochsRun_other: 'Nach der linearen Stufe lief das Training {{epochs}} Epochen lang{{where}}.',
  epochsInAll_one: 'Das Training lief {{epochs}} Epoche lang{{where}}.',
  epochsInAll_other: 'Das Training lief {{epochs}} Epochen lang{{where}}.',
  onAverage: ' (im Mittel; in einem einzelnen Krankenhaus bis zu {{epochs}})',
  onOwnDocuments: ' auf den Dokumenten dieses Krankenhauses',
  linearOnly: 'Nach dieser Stufe war kein Fine-Tuning vorgesehen.',
  thenTuned:
    'Danach war ein Fine-Tuning vorgesehen ({{adapter}}); ein Vergleich mit der linearen Stufe an zurückgehaltenen Daten sollte entscheiden, welches Modell behalten wird.',
  tuned: 'Das Modell wurde durch parametereffizientes Fine-Tuning angepasst ({{adapter}}).',
  settings: 'Das Training war mit dem Optimierer AdamW und diesen Einstellungen geplant: {{length}}; {{settings}}.',
  ownSampling:
    'Jeder Schritt nutzte eine Zufallsstichprobe der Patienten, deren Anteil sich aus der Größe des Krankenhauses ergab.',
  fitted:
    'Die Werte dieser Einstellungen gelten für große Datensätze und wurden an die tatsächliche Größe angepasst: {{names, list}}.',
  server: {
    attested: 'Jedes Krankenhaus prüfte den Server durch Remote-Attestierung, bevor es etwas sendete.',
    simulated: 'Die Attestierung des Servers war simuliert.',
    unattested: 'Der Server war nicht attestiert.',
  },
  pads: 'Die Verbindungen zum Server waren mit vorab geteilten One-Time-Pads verschlüsselt.',
  epochs: 'Epochen',
  epochsPerRound: 'Epochen je Runde',
  noPrivacy: 'Differential Privacy war nicht vorgeschrieben.',
  ownEpsilon: 'Dieses Krankenhaus wählte für seine eigenen Patienten das strengere ε = {{epsilon}}.',
  privacy:
    '{{training}} erfüllte Differential Privacy (DP-SGD; Abadi et al. 2016) mit ε = {{epsilon}} und δ = {{delta}}, je Patient, wenn die Daten eine Patienten-ID hatten, und sonst je Dokument. Diese Garantie gilt nicht für die berichteten Fallzahlen und Testergebnisse.',
  training: 'Das Training',
  ownTraining: 'Das Training dieses Krankenhauses',
  outsideEpsilon: 'Sie gilt auch nicht für das, was der frühere Adapter gelernt hatte.',
  given: 'Der vorhandene Adapter {{name}} wurde ohne Training angewendet.',
  untrained: 'Die Studie endete, bevor ein Modell trainiert wurde.',
  heldOut: 'Die Testdaten dienten weder dem Training noch der Kalibrierung.',
  overlapping: 'Die Testdaten wurden zurückgehalten, teilen aber einige Patienten oder Texte mit den Trainingsdaten.',
  overlapRemoved:
    'Jedes Krankenhaus ließ die Testdokumente aus, deren Patient oder Text auch in seinen Trainingsdaten vorkam.',
  overlapUnknown:
    'Die Testdaten wurden zurückgehalten. Dieser Bericht kann nicht ausschließen, dass sie Patienten oder Texte mit den Trainingsdaten teilen.',
  calibration: {
    none: 'Wahrscheinlichkeiten und Schwelle wurden nicht angepasst, weil Differential Privacy das nicht abdecken würde.',
    notHere: 'Dieses Krankenhaus kalibrierte nichts, weil seine Differential Privacy das nicht abdecken würde.',
    locally:
      'Das Modell der Studie wurde nicht kalibriert; das Folgende gilt nur für die Kopie des jeweiligen Krankenhauses.',
    onValidation: 'Die Kalibrierung nutzte den Validierungsdatensatz, sofern er mindestens zehn Dokumente hatte.',
    onFolds:
      'Die Kalibrierung nutzte für die lineare Stufe kreuzvalidierte Vorhersagen und nach einem Fine-Tuning den Validierungsdatensatz, sofern mindestens zehn Dokumente vorlagen.',
    binary:
      'Waren weniger als 40 % dieser Dokumente positiv, wurde Platt-Skalierung verwendet (Platt 1999), sonst Temperaturskalierung.',
    classes: 'Verwendet wurde Temperaturskalierung.',
    labels:
      'Jedes Label erhielt eine eigene logistische Kalibrierung; die Schwellen wurden nach dem F1-Wert dieser Dokumente gewählt.',
    bestF1:
      'Bei Platt-Skalierung und einer AUROC über 0,5 maximierte die Schwelle einen geglätteten F1-Wert an zurückgehaltenen Dokumenten; sonst lag sie bei 50 %.',
    target:
      'Gemäß den Studienbedingungen wurde die Schwelle so gewählt, dass sie an diesen Dokumenten eine Sensitivität von {{target}} % erreichte.',
  },
  folds:
    'Die Modellgüte wurde mit {{folds}}-facher Kreuzvalidierung geschätzt, bei der jedes Dokument von einem Modell vorhergesagt wurde, das nicht mit ihm trainiert worden war.',
  output: {
    class: 'Das Modell sagt das Label mit der höchsten Wahrscheinlichkeit vorher.',
    threshold: 'Das Modell sagt ein Label vorher, wenn dessen Wahrscheinlichkeit eine Schwelle erreicht.',
  },
  moved:
    'Die Schwelle wurde von Hand geändert, als die Testergebnisse bekannt waren. Die Ergebnisse bei dieser Schwelle können daher zu optimistisch sein.',
  decoding: {
    plain: 'Für die Auswertung wurden die Antworten mit Greedy Decoding erzeugt (Temperatur 0).',
    summary:
      'Für die Auswertung wurden die Antworten mit Greedy Decoding erzeugt (Temperatur 0), mit einem Logit-Bias für die Tokens der Eingabe und einer Häufigkeitsstrafe für wiederholte Wörter.',
    drafts:
      'Für die Auswertung wurden die Antworten mit Greedy Decoding erzeugt (Temperatur 0) und wiederholte Aussagen entfernt. Gab eine Antwort eine lange Eingabe in Prosa wieder, kamen ein Logit-Bias für die Tokens der Eingabe und eine Häufigkeitsstrafe für wiederholte Wörter hinzu. Hatte eine solche Antwort höchstens 128 Tokens und wiederholte sie sich oder enthielt sie Wörter, für die die automatische Prüfung keinen Beleg fand, wurden mit festen Seeds fünf weitere gezogen (Temperatur 0,6, Top-p 0,9). Behalten wurde die Antwort mit der größten Übereinstimmung mit den anderen, abzüglich einer Strafe für unbelegte Wörter. Die berichteten Zahlen unbelegter Wörter unterschätzen daher die Fehler.',
    auto: 'Für die Auswertung wurden die Antworten mit Greedy Decoding erzeugt (Temperatur 0). Gab eine Antwort eine lange Eingabe in Prosa wieder, kamen ein Logit-Bias für die Tokens der Eingabe und eine Häufigkeitsstrafe für wiederholte Wörter hinzu.',
    byHospital:
      'Für die Auswertung wurden die Antworten mit Greedy Decoding erzeugt (Temperatur 0). Ein Krankenhaus, dessen Referenzen Zusammenfassungen waren, verwendete dabei einen Logit-Bias für die Tokens der Eingabe und eine Häufigkeitsstrafe für wiederholte Wörter.',
  },
  asked:
    'Auf jeden Text folgte die Frage „{{question}}“. Der Klassifikationskopf las den Beginn der Antwort nach zwei Dritteln der Schichten des Modells.',
  corrupted:
    'Fasste eine Referenz ihre Eingabe zusammen, so bevorzugte ein dreifach gewichteter kontrastiver Verlust zusätzlich ihre Tokens gegenüber solchen, die eine Zahl, eine Verneinung, einen Verwandten, eine Seite, das Geschlecht oder eine Zeiteinheit ändern würden.',
  system: 'Der vorgegebene System-Prompt lautete „{{prompt}}“.',
  compute: 'Training und Auswertung dauerten {{time}} auf einem Computer ({{machine}}; Threads: {{threads}}).',
  wilson: 'Anteile werden mit 95-%-Score-Intervallen angegeben (Wilson 1927).',
  microF1: 'Für das Intervall von Mikro-F1 wurde die effektive Fallzahl mit der Delta-Methode geschätzt.',
  binaryMeasures:
    'Die Diskrimination wurde mit der Fläche unter der ROC-Kurve gemessen (AUROC), die Kalibrierung mit dem Brier-Score und in zehn gleich breiten Wahrscheinlichkeitsklassen.',
  aurocInterval:
    'Die AUROC hat ein Score-Intervall (Newcombe 2006), dessen Varianz an die beobachtete (DeLong et al. 1988) angenähert wurde, soweit diese gespeichert war.',
  earlierAurocInterval:
    'Eine gepoolte AUROC aus Version 0.3.0 oder früher hat stattdessen das symmetrische Intervall nach DeLong.',
  byPatient:
    'Stichprobeneinheit war der Patient: Die Intervalle berücksichtigen mehrere Dokumente eines Patienten durch Designeffekte (Korn und Graubard 1998; Obuchowski 1997).',
  byDocument: 'Wo Patienten-IDs fehlten oder nicht ausgewertet wurden, galt jedes Dokument als unabhängig.',
  within:
    'Die AUROC innerhalb der Krankenhäuser (van Klaveren et al. 2014) ist das Mittel ihrer exakten AUROCs, gewichtet mit Positiven × Negativen, jeweils auf ein Vielfaches von {{step}} aufgerundet. Etwaige Differenzen darin sind gepaart (Zou und Donner 2008).',
  tunedBaseline:
    'Die Baseline war eine logistische Regression auf Worthäufigkeiten (TF-IDF). Eine Kreuzvalidierung wählte zwischen einfachem TF-IDF und einer Mischung der Wortmodelle der linearen Stufe.',
  textMeasures:
    'Die Perplexität wurde an allen Testdokumenten berechnet. Kennzahlen für generierten Text beruhen auf der in den Tabellen genannten Zahl von Antworten.',
  keywordBaseline:
    'Die Stichwortsuche gab einem Text jedes Label, dessen Beschreibung er erwähnte, sofern Regeln nach Art von ConText die Erwähnung nicht als verneint, hypothetisch oder auf Angehörige bezogen einstuften.',
  baseline: 'Die Baseline war eine logistische Regression auf Worthäufigkeiten (TF-IDF).',
  alone: 'Zum Vergleich wurden lokale Modelle mit den Daten je eines Krankenhauses trainiert.',
  pooling:
    'Die Testzahlen der Krankenhäuser wurden mit sicherer Aggregation addiert (Bonawitz et al. 2017). Gepoolte Kennzahlen beziehen sich auf alle Dokumente zusammen. Ihre Intervalle gelten für neue Patienten dieser Krankenhäuser, nicht für ein neues Krankenhaus.',
  grouped:
    'Zum Schutz der Patienten sortierte jedes Krankenhaus seine Scores, ersetzte sie durch die Mittelwerte von Gruppen aus {{smallest}} bis {{largest}} Dokumenten und sendete ein Histogramm dieser Mittelwerte. Dokumente einer Gruppe zählen als Bindungen, was die AUROC tendenziell in Richtung 0,5 verschiebt. Dieser Fehler wurde als das Maximum aus {{smallest}} × Krankenhäuser / (2 × Dokumente) und dem halben Anteil gebundener Paare geschätzt und zu beiden Seiten des Intervalls der gepoolten AUROC quadratisch addiert. Nach oben betrug er mindestens so viel, wie die AUROC unter Sensitivität × Spezifität lag. Die Gruppierung betrifft auch die Kalibrierungsklassen, nicht aber den Brier-Score und die Zahlen richtig und falsch positiver Dokumente.',
  histograms: 'Die AUROC wurde aus Histogrammen der Scores berechnet; die Tabellen nennen den größten Fehler.',
  unchanged: 'Die validierenden Krankenhäuser wandten das Modell unverändert auf ihre Dokumente an.',
  software: 'Dieser Bericht wurde mit Cloister {{version}} erstellt.',
  approval:
    'Für die Nutzung der Daten von {{hospital}} lag ein Ethikvotum vor ({{committee}}, Aktenzeichen {{reference}}). Rechtsgrundlage war: {{basis}}.',
  otherApprovals: 'die Ethikvoten der anderen Krankenhäuser',
  approvalsLocked:
    'die Ethikvoten. Entsperren Sie die gespeicherten Daten, um die auf diesem Computer hinterlegten einzutragen',
  protocol: 'Jedes Krankenhaus stimmte vor seiner Teilnahme denselben Studienbedingungen zu (SHA-256 {{hash}}).',
  sent: 'Die Krankenhäuser sendeten eine numerische Darstellung jedes Trainingsdokuments (Hidden States) und sein Label an den Server der Studie. Aus dieser Darstellung lässt sich der Text rekonstruieren.',
  stayed: 'Die Patientendaten blieben in den Krankenhäusern, und die Studienleitung hat keine Kopie.',
};
