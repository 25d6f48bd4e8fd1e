// German text for the study terms that a hospital reads before it joins.

export const terms = {
  topics: {
    office: 'Studienleitung',
    purpose: 'Zweck',
    hospitals: 'Krankenhäuser',
    model: 'Modell',
    labels: 'Antworten',
    meaning: 'Bedeutung',
    texts: 'Texte',
    trains: 'Trainiert',
    passes: 'Dauer',
    first: 'Zuerst',
    adapter: 'Adapter',
    training: 'Training',
    leaves: 'Geht hinaus',
    sums: 'Summen',
    stays: 'Bleibt hier',
    channel: 'Kanal',
    combined: 'Zusammengeführt',
    deadline: 'Frist',
    states: 'Zustände',
    trained: 'Trainiert wird',
    begins: 'Beginn',
    result: 'Ergebnis',
    counts: 'Zahlen',
    cost: 'Einbußen',
    caution: 'Vorsicht',
    people: 'Personen',
    privacy: 'Schutz',
  },
  attested: 'jedes muss per Attestierung nachweisen, dass es das nachprüfbare System-Image ausführt',
  mayAdd: 'die Studienleitung kann weitere einladen',
  model: '{{name}}, Lizenz {{licence}}, SHA-256 {{sha256}}',
  labels: '{{labels}}. Ihre Zeilen müssen diese Labels verwenden, aber nicht alle enthalten',
  meaning: '„{{label}}“: {{meaning}}',
  whole: 'werden ganz gelesen',
  cut: 'werden bei {{count}} Token gekürzt',
  trains: '{{adapter}}, Aufgabe {{task}}: {{course}}',
  upTo: 'bis zu {{batch}}',
  inRounds_one: '{{count}} Runde; {{each}}',
  inRounds_other: '{{count}} Runden; {{each}}',
  roundRows: 'Batches aus {{batch}} Ihrer Zeilen; Durchgänge durch Ihre Zeilen je Runde: {{epochs}}',
  inSteps: 'synchrones Training mit den anderen Krankenhäusern; {{each}}',
  stepRows: 'jeder Schritt nutzt {{batch}} Zeilen aller Krankenhäuser zusammen; geplante Durchgänge: {{passes}}',
  mostPasses:
    'Bis zu {{most}} Durchgänge, wenn alle wenige Zeilen haben oder das Training neu beginnt oder langsam vorankommt',
  ownPasses:
    'Ihre Zeilen werden öfter verwendet, wenn Sie weit weniger haben als die anderen oder andere offline sind. Die tatsächliche Zahl wird am Ende gemeldet',
  dpSchedule: 'insgesamt {{steps}} Schritte, jeder mit einer Zufallsstichprobe von {{sampleRate, share}} der Personen',
  dpBatches: 'Batches aus 32 bis 512 Personen; Durchgänge je Runde: {{epochs}}',
  headSteps:
    '{{steps}} zusätzliche Schritte trainieren nur den Klassifikationskopf, jeder mit bis zu {{rows}} Ihrer Zeilen. Alle Krankenhäuser erfahren ungefähr, wie selten jedes Label insgesamt ist',
  headStepsUnweighed:
    '{{steps}} zusätzliche Schritte trainieren nur den Klassifikationskopf, jeder mit bis zu {{rows}} Ihrer Zeilen',
  linear: {
    stage:
      'die lineare Stufe passt den Kopf des Modells, Modelle für Wörter und Zeichen-n-Gramme, deren Kalibrierung und eine TF-IDF-Baseline an die Zeilen aller Krankenhäuser an',
    headOnly:
      'die lineare Stufe passt den Kopf des Modells und seine Kalibrierung an die Zeilen aller Krankenhäuser an',
    isFinal: 'Ihr Modell ist das Ergebnis; es folgen keine Schritte',
    thenSteps:
      'Danach folgen die Schritte. Ihr Adapter wird nur behalten, wenn er auf den Validierungsdatensätzen der Krankenhäuser besser abschneidet',
    abandoned:
      'Fällt ein Krankenhaus in dieser Stufe endgültig aus, werden die Summen nicht wiederholt, und der Kopf wird in Schritten trainiert',
    unclipped: 'der Server kann den Anteil eines Krankenhauses an den Summen der linearen Stufe nicht begrenzen',
    wordList:
      'das fertige Modell enthält die Wörter und Zeichen-n-Gramme, die bei {{people}} oder mehr Personen vorkommen, mit Gewichten, die zeigen, zu welchen Labels sie gehören. Geben Ihre Daten nicht an, zu wem eine Zeile gehört, zählt jede Zeile als eine Person',
  },
  stays: 'jede Zeile, jede Spalte, jeder Schlüssel',
  staysSplit: 'die Datei, jede andere Spalte, jeder Schlüssel',
  channels: {
    flower: 'TLS bis zum SuperLink, der liest, was ankommt',
    keystream: 'Einmal-Schlüsselstrom (rechnerische Sicherheit: so stark wie AES-256)',
    pad: 'One-Time-Pad (vorab geteilt): jedes Byte wird einmal benutzt und dann gelöscht; in einem Einmal-Schlüsselstrom',
  },
  flowerApp: 'durch die Flower-App {{app}} auf ihrem Server, der nicht attestiert ist; hier läuft kein Code der App',
  flowerSees: 'Der Betreiber des Servers sieht Ihren Adapter, der Informationen über Ihre Patienten preisgeben kann',
  waits: {
    round: 'eine Runde endet nach {{time, seconds}} ohne die Fehlenden, wenn mindestens {{minimum}} beigetragen haben',
    step: 'ein Schritt wartet {{time, seconds}} auf die Fehlenden und geht weiter, wenn mindestens {{minimum}} Krankenhäuser da sind',
  },
  waitsForAll: {
    round: 'keine: Eine Runde endet, wenn alle beigetragen haben',
    step: 'keine: Ein Schritt wartet auf alle, die an ihm teilnehmen',
  },
  states: 'werden als {{format}} gesendet',
  noisyStates: 'werden als {{format}} gesendet, mit Rauschen vom {{noise}}-Fachen ihrer Standardabweichung',
  behindCut: 'in der Enklave des Servers, hinter Schicht {{layer}}',
  behindCutFromHead: 'in der Enklave des Servers, hinter Schicht {{layer}}, von einem zuerst angepassten Kopf aus',
  onlyHardware: 'Daten gehen nur an einen Server, der die Hardware-Attestierung besteht',
  withdraw:
    'Der Server löscht das Gesendete am Ende der Studie oder wenn er erfährt, dass Sie oder Personen in Ihren Zeilen widerrufen haben',
  beginsWithAll: 'wenn alle Krankenhäuser gesendet haben',
  beginsAt:
    'wenn alle Krankenhäuser gesendet haben, oder {{time, seconds}} nach dem ersten mit denen, die es haben, wenn es mindestens {{minimum}} sind; wer später sendet, ist in späteren Runden dabei',
  keptModel:
    'bleibt in der Enklave des Servers, die Ihre Fragen zu denselben Bedingungen beantwortet; kein Krankenhaus bekommt den Adapter',
  sharedModel: 'jedes Krankenhaus bekommt nach jeder Runde den Adapter ({{size, bytes}})',
  officeGets: 'bekommt den gemeinsamen Adapter jeder Runde und erfährt, {{whose}} und auf wen gewartet wird',
  officeCounts: 'erfährt, {{whose}} und auf wen gewartet wird',
  allGave: 'mit wie vielen Zeilen alle Krankenhäuser zusammen trainiert haben,',
  eachGave: 'mit wie vielen Zeilen jedes Krankenhaus trainiert hat,',
  alone:
    'eine Runde kann mit dem Update eines einzigen Krankenhauses enden, das alle anderen dann unverändert erhalten',
  wordTable:
    'die Wort-Embeddings werden trainiert: Wer den Adapter hat, kann erkennen, welche Wörter in den Texten standen',
  noNoise:
    'diese Studie verwendet keine Differential Privacy. Das Gesendete und das Modell können Informationen über einzelne Patienten preisgeben',
  noise:
    'Differential Privacy: Jedes Krankenhaus fügt seinen Updates vor dem Senden Rauschen hinzu. Das begrenzt, was sie über eine Person verraten, auch dem Server. Wer sie sieht und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Die Zahl der Zeilen ist exakt',
  serverNoise:
    'Differential Privacy: Der Server fügt beim Training Rauschen hinzu. Das begrenzt, was das Modell über eine Person verrät, auch anderen Krankenhäusern und der Studienleitung. Wer das Modell oder seine Antworten hat und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Vor der Enklave des Servers schützt das nicht: Sie erhält Ihre Hidden States und erfährt, welche zu einer Person gehören; hier verlassen Sie sich auf ihre Attestierung. Die Zahl der Zeilen ist exakt',
  sharedNoise:
    'Differential Privacy: Jedes Krankenhaus fügt einen Anteil des Rauschens hinzu. Das begrenzt, was die Summen über eine Person verraten, auch dem Server. Das Rauschen reicht auch ohne einen der Anteile aus. Wer die Summen sieht und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Das gilt auch, wenn ein Krankenhaus mit dem Server zusammenarbeitet, nicht aber bei zweien',
  unit: 'ohne Personenschlüssel gilt die Garantie je Zeile, und wer mehrere Zeilen hat, ist schwächer geschützt. Wer in zwei Krankenhäusern behandelt wurde, zählt als zwei Personen: Dann ist ε etwa {{epsilon, epsilon}}',
  parentOutsideEpsilon:
    'ε deckt nur das Training dieser Studie ab und nicht, was der Adapter {{from}} zuvor gelernt hat',
  restsOnEvidence:
    'beruht auf Verschlüsselung, Isolation und Attestierung (dem signierten Nachweis, welche Software der Server ausführt)',
  restsOnMasks:
    'beruht auf Verschlüsselung, Isolation und sicherer Aggregation (der Server sieht nur die Summe der Updates aller Krankenhäuser)',
  flowerNone: 'keiner gegenüber dem Betreiber des Servers: Es gibt keine sichere Aggregation',
  flowerNoise: 'nur Differential Privacy schützt vor dem Betreiber des Servers: Es gibt keine sichere Aggregation',
};
