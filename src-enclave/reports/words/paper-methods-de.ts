// The German translation of paper-methods-en.ts.

import type { methodsEn } from './paper-methods-en.ts';

export const methodsDe: typeof methodsEn = {
  aims: {
    trains: 'In dieser Studie wurde ein Modell für klinische Texte entwickelt und intern validiert.',
    both: 'In dieser Studie wurde ein Modell für klinische Texte entwickelt und extern validiert.',
    validates: 'In dieser Studie wurde ein vorhandenes Modell für klinische Texte extern validiert.',
  },
  quoted: (text) => `„${text}“`,
  description: (text) => `Die Zielgröße war „${text}“.`,
  question: (text) => `Für jedes Dokument beantworteten die Annotierenden die Frage „${text}“`,
  studyOutcome: (title, purpose) => `Die Studie „${title}“ hatte folgenden Zweck: ${purpose}`,
  task: (name) => `Die Aufgabe war „${name}“.`,
  labels: (labels) => `Die Labels waren ${labels}.`,
  meaning: (label, meaning) => `Das Label „${label}“ war definiert als „${meaning}“.`,
  trainers: (names) => `Die Daten für die Entwicklung stammten von ${names}.`,
  plannedTrainers: (names) => `Daten für die Entwicklung sollten von ${names} kommen.`,
  validators: (names) => `Die Daten für die externe Validierung stammten von ${names}.`,
  dataset: (title) => `Dieses Krankenhaus verwendete den Datensatz „${title}“.`,
  years: (from, to) =>
    `Seine Dokumente stammen aus ${from === to ? `dem Jahr ${from}` : `den Jahren ${from} bis ${to}`}.`,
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
  annotators: (count) => `Die Dokumente wurden von Hand annotiert (Zahl der Annotierenden: ${count}).`,
  activeLearning:
    'Ein Modell wählte einen Teil der Trainingsdokumente zur Annotation aus (Active Learning). Der Testdatensatz war eine Zufallsstichprobe.',
  kappa: (kappa, rows) => `Bei ${rows} Dokumenten, die zwei Personen unabhängig annotierten, betrug Cohens κ ${kappa}.`,
  baseModel: (name, hash) =>
    `Der Text eines Dokuments war der einzige Prädiktor. Das Basismodell war das vortrainierte Sprachmodell ${name} (SHA-256 ${hash}…).`,
  whole: (window) => `Jeder Text wurde vollständig gelesen, in Fenstern von höchstens ${window} Token.`,
  truncated: (tokens) => `Die Texte waren auf ${tokens} Token begrenzt.`,
  sites: (count, isVirtual) =>
    `${count} ${isVirtual ? 'virtuellen ' : ''}${count === '1' ? 'Krankenhaus' : 'Krankenhäusern'}`,
  atLeast: (sites) => `mindestens ${sites}`,
  asPlanned: 'Das Folgende beschreibt den Plan.',
  modes: {
    central: () => 'Das Modell wurde an einem einzigen Standort trainiert.',
    steps: (sites) =>
      `Das Modell wurde von ${sites} durch synchrones föderiertes Lernen trainiert (FedSGD; McMahan et al. 2017), bei dem ein Server die Gradienten der Krankenhäuser in jedem Schritt zusammenführt.`,
    rounds: (sites, rounds) =>
      `Das Modell wurde von ${sites} mit Federated Averaging (FedAvg; McMahan et al. 2017) in ${rounds} ${rounds === '1' ? 'Runde' : 'Runden'} trainiert.`,
    split: (sites) =>
      `Das Modell wurde mit Split Learning trainiert: Die unteren Schichten wurden von ${sites} berechnet, und ein Server trainierte die oberen Schichten mit den entstandenen Hidden States.`,
  },
  aggregation: (rule) => `Die Einstellungen der Aggregation waren „${rule}“.`,
  secure:
    'Durch sichere Aggregation (Bonawitz et al. 2017) sah der Server nur die Summe der Updates aller Krankenhäuser.',
  from: (name) => `Das Training begann mit dem früheren Adapter ${name}.`,
  linear:
    'Zuerst wurde eine klassengewichtete logistische Regression an die Text-Embeddings des eingefrorenen Modells angepasst.',
  linearWithWords:
    'Zuerst wurden klassengewichtete logistische Regressionen an die Text-Embeddings des eingefrorenen Modells, an Wörter und an Zeichen-N-Gramme angepasst; eine Kreuzvalidierung in den Trainingsdaten bestimmte ihre Mischung.',
  scopedWords: (people) =>
    `Regeln mit Signalwörtern teilten die Wörter in bejahte, verneinte oder hypothetische und auf Angehörige bezogene ein; jede Gruppe wurde getrennt gezählt. Ein Term erhielt nur dann ein Gewicht für ein Label, wenn er bei mindestens ${people} Personen mit diesem Label vorkam (ohne Patienten-ID: in ${people} Dokumenten).`,
  keyPassages:
    'Sofern die Texte lang waren und die lineare Stufe sie gut vorhersagte, las ein Trainingsschritt nur die Fenster eines Textes mit dem größten Einfluss auf den Verlust des Klassifikationskopfs sowie ein zufälliges. Texte mit hohem Verlust und alle Validierungs- und Testtexte wurden vollständig gelesen.',
  combined:
    'Für den Vergleich wurde das trainierte Modell mit etwaigen Wortmerkmalen der linearen Stufe kombiniert. Zeigte ein ausreichend großer Validierungsdatensatz keinen klaren Gewinn, wurden seine Gewichte mit denen des vorherigen Modells gemittelt.',
  epochsOpen: 'nach der linearen Stufe automatisch festgelegt',
  epochsAutomatic: 'automatisch festgelegt',
  epochsRun: (epochs, isOwn) =>
    `Nach der linearen Stufe lief das Training ${epochs} Epoche${epochs === '1' ? '' : 'n'} lang${isOwn ? ' auf den Dokumenten dieses Krankenhauses' : ''}.`,
  linearOnly: 'Nach dieser Stufe war kein Fine-Tuning vorgesehen.',
  thenTuned: (adapter) =>
    `Danach war ein Fine-Tuning vorgesehen (${adapter}); ein Vergleich mit der linearen Stufe an zurückgehaltenen Daten sollte entscheiden, welches Modell behalten wird.`,
  tuned: (adapter) => `Das Modell wurde durch parametereffizientes Fine-Tuning angepasst (${adapter}).`,
  settings: (epochs, isPerRound, settings) =>
    `Das Training war mit dem Optimierer AdamW und diesen Einstellungen geplant: Epochen${isPerRound ? ' je Runde' : ''} ${epochs}; ${settings}.`,
  noPrivacy: 'Differential Privacy war nicht vorgeschrieben.',
  privacy: (epsilon, delta, isOwn) =>
    `Das Training${isOwn ? ' dieses Krankenhauses' : ''} erfüllte Differential Privacy (DP-SGD; Abadi et al. 2016) mit ε = ${epsilon} und δ = ${delta}, je Patient, wenn die Daten eine Patienten-ID hatten, und sonst je Dokument. Diese Garantie gilt nicht für die berichteten Fallzahlen und Testergebnisse.`,
  outsideEpsilon: 'Sie gilt auch nicht für das, was der frühere Adapter gelernt hatte.',
  given: (name) => `Der vorhandene Adapter ${name} wurde ohne Training angewendet.`,
  untrained: 'Die Studie endete, bevor ein Modell trainiert wurde.',
  heldOut: 'Die Testdaten dienten weder dem Training noch der Kalibrierung.',
  folds: (folds) =>
    `Die Modellgüte wurde mit ${folds}-facher Kreuzvalidierung geschätzt, bei der jedes Dokument von einem Modell vorhergesagt wurde, das nicht mit ihm trainiert worden war.`,
  output: {
    class: 'Das Modell sagt das Label mit der höchsten Wahrscheinlichkeit vorher.',
    threshold: 'Das Modell sagt ein Label vorher, wenn dessen Wahrscheinlichkeit eine Schwelle erreicht.',
  },
  moved:
    'Die Schwelle wurde von Hand geändert, als die Testergebnisse bekannt waren. Die Ergebnisse bei dieser Schwelle können daher zu optimistisch sein.',
  decoding: 'Für die Auswertung wurden die Antworten mit Greedy Decoding erzeugt (Temperatur 0).',
  system: (prompt) => `Der vorgegebene System-Prompt lautete „${prompt}“.`,
  compute: (time, machine, threads) =>
    `Training und Auswertung dauerten ${time} auf einem Computer (${machine}; Threads: ${threads}).`,
  wilson: 'Anteile werden mit 95-%-Score-Intervallen angegeben (Wilson 1927).',
  microF1: 'Für das Intervall von Mikro-F1 wurde die effektive Fallzahl mit der Delta-Methode geschätzt.',
  binaryMeasures:
    'Die Diskrimination wurde mit der Fläche unter der ROC-Kurve gemessen (AUROC; Intervall nach DeLong et al. 1988 oder, wo diese Varianz null oder nicht gespeichert war, ein Score-Intervall), die Kalibrierung mit dem Brier-Score und in zehn gleich breiten Wahrscheinlichkeitsklassen.',
  textMeasures:
    'Die Perplexität wurde an allen Testdokumenten berechnet. Kennzahlen für generierten Text beruhen auf der in den Tabellen genannten Zahl von Antworten.',
  baseline: 'Die Baseline war eine logistische Regression auf Worthäufigkeiten (TF-IDF).',
  alone: 'Zum Vergleich wurden lokale Modelle mit den Daten je eines Krankenhauses trainiert.',
  pooling:
    'Die Testzahlen der Krankenhäuser wurden mit sicherer Aggregation addiert (Bonawitz et al. 2017). Gepoolte Kennzahlen beziehen sich auf alle Dokumente zusammen, und ihre Intervalle berücksichtigen keine Zentrumseffekte.',
  grouped: (smallest, largest) =>
    `Zum Schutz der Patienten sortierte jedes Krankenhaus seine Scores, ersetzte sie durch die Mittelwerte von Gruppen aus ${smallest} bis ${largest} Dokumenten und sendete ein Histogramm dieser Mittelwerte. Dokumente einer Gruppe zählen als Bindungen, was die AUROC tendenziell in Richtung 0,5 verschiebt. Dieser Fehler wurde als das Maximum aus ${smallest} × Krankenhäuser / (2 × Dokumente) und dem halben Anteil gebundener Paare geschätzt und zu beiden Seiten jedes AUROC-Intervalls quadratisch addiert. Die Gruppierung betrifft auch die Kalibrierungsklassen, nicht aber den Brier-Score und die Zahlen richtig und falsch positiver Dokumente.`,
  histograms: 'Die AUROC wurde aus Histogrammen der Scores berechnet; die Tabellen nennen den größten Fehler.',
  unchanged: 'Die validierenden Krankenhäuser wandten das Modell unverändert auf ihre Dokumente an.',
  software: (version) => `Dieser Bericht wurde mit Cloister ${version} erstellt.`,
  approval: (hospital, committee, reference, basis) =>
    `Für die Nutzung der Daten von ${hospital} lag ein Ethikvotum vor (${committee}, Aktenzeichen ${reference}). Rechtsgrundlage war: ${basis}.`,
  otherApprovals: 'die Ethikvoten der anderen Krankenhäuser',
  approvalsLocked:
    'die Ethikvoten. Entsperren Sie die gespeicherten Daten, um die auf diesem Computer hinterlegten einzutragen',
  protocol: (hash) =>
    `Jedes Krankenhaus stimmte vor seiner Teilnahme denselben Studienbedingungen zu (SHA-256 ${hash}).`,
  sent: 'Die Krankenhäuser sendeten eine numerische Darstellung jedes Trainingsdokuments (Hidden States) und sein Label an den Server der Studie. Aus dieser Darstellung lässt sich der Text rekonstruieren.',
  stayed: 'Die Patientendaten blieben in den Krankenhäusern, und die Studienleitung hat keine Kopie.',
};
