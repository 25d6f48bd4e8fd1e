// German text for the study terms that a hospital reads before it joins.

import { unattested } from './unattested.ts';

export const terms = {
  unattested,
  uses: {
    methods: 'Methodenforschung',
    general: 'Allgemeine Forschung',
    health: 'Gesundheitsforschung',
    disease: 'Forschung zu einer bestimmten Krankheit',
    named: 'Forschung zu {{disease}}',
    genetic: 'Genetische Forschung',
    ancestry: 'Forschung zur Abstammung',
    commercial: 'Kommerziell oder gewinnorientiert',
    nonCommercial: 'Nicht kommerziell',
  },
  topics: {
    uses: 'Nutzung',
    owner: 'Kopien',
    office: 'Studienleitung',
    server: 'Server',
    purpose: 'Zweck',
    hospitals: 'Krankenhäuser',
    model: 'Modell',
    labels: 'Labels',
    meaning: 'Bedeutung',
    texts: 'Texte',
    trains: 'Training',
    passes: 'Epochen',
    first: 'Stufe 1',
    adapter: 'Adapter',
    training: 'Einstellungen',
    leaves: 'Gesendet',
    sums: 'Summen',
    limits: 'Grenzen',
    stays: 'Nicht gesendet',
    channel: 'Kanal',
    combined: 'Aggregation',
    deadline: 'Frist',
    leaving: 'Ausfall',
    states: 'Hidden States',
    trained: 'Trainingsort',
    begins: 'Beginn',
    result: 'Ergebnis',
    counts: 'Zahlen',
    cost: 'Genauigkeit',
    declined: 'Abgewählt',
    caution: 'Vorsicht',
    people: 'Patienten',
    privacy: 'Schutz',
  },
  attested: 'jedes muss per Attestierung nachweisen, dass es das nachprüfbare System-Image ausführt',
  mayAdd: 'die Studienleitung kann weitere Krankenhäuser einladen',
  model: '{{name}}, Lizenz {{licence}}, SHA-256 {{sha256}}',
  from: 'das Training beginnt mit dem früheren Adapter {{from}}',
  labels: '{{labels}}. Ihre Zeilen müssen diese Labels verwenden, aber nicht alle enthalten',
  meaning: '„{{label}}“: {{meaning}}',
  question: 'dem Modell wird zu jedem Text diese Frage gestellt: „{{question}}“',
  patientLevel:
    'die Labels gelten für Patienten. Alle Texte eines Patienten werden zusammengefügt und zählen als eine Zeile, daher brauchen Ihre Daten Patientenkennungen',
  redactsInputs: 'jede Kopie des Modells schwärzt die Identifikatoren in neuen Texten',
  keepsIdentifiers: 'das Modell liest neue Texte mit ihren Identifikatoren',
  whole: 'jeder Text wird vollständig gelesen',
  cut: 'jeder Text wird auf {{count}} Token gekürzt',
  trains: '{{adapter}}, Aufgabe {{task}}: {{course}}',
  upTo: 'bis zu {{batch}}',
  inRounds_one: '{{count}} Runde; {{each}}',
  inRounds_other: '{{count}} Runden; {{each}}',
  roundRows: 'Batches aus {{batch}} Ihrer Zeilen; Epochen je Runde: {{epochs}}',
  inSteps: 'synchrones Training mit den anderen Krankenhäusern; {{each}}',
  stepRows: 'jeder Schritt nutzt insgesamt {{batch}} Zeilen aller Krankenhäuser; geplante Epochen: {{passes}}',
  bestRound:
    'Das Modell der letzten Runde wird behalten, sofern kein früheres auf den Validierungsdatensätzen der Krankenhäuser deutlich besser ist',
  bestRoundInTurns:
    'Krankenhäuser, die nicht gleichzeitig online sind, verbinden sich für diesen Vergleich in jeder Runde ein weiteres Mal',
  maxPasses:
    'Das Training kann bis zu {{most}} Epochen dauern, wenn alle Krankenhäuser wenige Zeilen haben oder es neu beginnt oder langsam vorankommt',
  ownPasses:
    'Ihre Zeilen werden öfter als geplant verwendet, wenn Sie weit weniger haben als die anderen Krankenhäuser oder andere offline sind. Die tatsächliche Zahl wird am Ende gemeldet',
  dpSchedule: 'insgesamt {{steps}} Schritte, jeder mit einer Zufallsstichprobe von {{sampleRate, share}} der Personen',
  dpBatches: 'Batches aus 32 bis 512 Personen; Epochen je Runde: {{epochs}}',
  headSteps:
    '{{steps}} zusätzliche Schritte trainieren nur den Klassifikationskopf, jeder mit bis zu {{rows}} Ihrer Zeilen. Alle Krankenhäuser erfahren ungefähr, wie selten jedes Label insgesamt ist',
  headStepsUnweighed:
    '{{steps}} zusätzliche Schritte trainieren nur den Klassifikationskopf, jeder mit bis zu {{rows}} Ihrer Zeilen',
  linear: {
    stage:
      'die lineare Stufe passt den Kopf des Modells, Modelle für Wörter und Zeichen-n-Gramme, deren Kalibrierung und eine TF-IDF-Baseline an die Zeilen aller Krankenhäuser an',
    headOnly:
      'die lineare Stufe passt den Kopf des Modells und seine Kalibrierung an die Zeilen aller Krankenhäuser an',
    described:
      'Ein zweiter Kopf geht von den Beschreibungen der Labels aus; eine Kreuzvalidierung wählt zwischen beiden',
    keywords:
      'Er liest auch, welche Ausdrücke der Beschreibungen ein Text enthält, und der Server erfährt, wie viele Texte jedes Labels sie enthalten',
    charBaseline: 'Die Baseline gewichtet neben allen Wörtern des Vokabulars auch alle seine Zeichen-n-Gramme',
    overlap:
      'Ein weiteres Modell vergleicht die beiden Texte eines Paars anhand des Anteils gemeinsamer Wörter und n-Gramme',
    manyLabels:
      'Bei so vielen Labels werden die Wörter für jeweils einige Labels gezählt, was mehrere Hundert weitere Summen erfordern kann. Jedes Label erhält nur für seine aussagekräftigsten Wörter Gewichte, auch in der Baseline',
    isFinal: 'Diese Stufe liefert das endgültige Modell; es folgt kein Fine-Tuning',
    course: 'nur die lineare Stufe. Wird sie abgebrochen, folgt stattdessen {{course}}',
    passes: 'das Folgende gilt nur, wenn die lineare Stufe abgebrochen wird',
    intercepts:
      'Weicht Ihre Prävalenz deutlich von der der Studie ab, trainieren Sie mit einem eigenen Achsenabschnitt, der nicht gesendet wird',
    oneWordList: 'Ändern sich die Trainingszeilen nach der ersten Runde, läuft die Studie ohne Wortmerkmale weiter',
    serverIntercepts:
      'Weicht Ihre Prävalenz deutlich von der der Studie ab, werden Ihre Zeilen mit einem eigenen Achsenabschnitt trainiert, der nicht Teil des Modells ist',
    target:
      'Der Schwellenwert wird auf eine Sensitivität von {{target}} % für „{{label}}“ an zurückgehaltenen Zeilen eingestellt',
    thenCombined:
      'Danach folgt das Fine-Tuning. Dessen Adapter wird mit etwaigen Wortmerkmalen der linearen Stufe kombiniert und behalten, sofern die Validierungsdatensätze der Krankenhäuser nicht zeigen, dass er schlechter ist',
    thenSteps:
      'Danach folgt das Fine-Tuning. Dessen Adapter wird nur behalten, wenn er auf den Validierungsdatensätzen der Krankenhäuser besser abschneidet',
    inRounds:
      'Krankenhäuser, die nicht gleichzeitig online sind, verbinden sich für diese Summen jeweils bis zu etwa 25 weitere Male. Ein Krankenhaus mit eigenem ε nimmt an ihnen nicht teil',
    serverRate: 'Der Server multipliziert das mittlere Update des Adapters mit bis zu {{rate}}',
    unclipped: 'der Server kann den Anteil eines Krankenhauses an den Summen der linearen Stufe nicht begrenzen',
    wordList:
      'das fertige Modell enthält die Wörter und Zeichen-n-Gramme, die bei {{people}} oder mehr Personen vorkommen, mit Gewichten, die zeigen, zu welchen Labels sie gehören. Geben Ihre Daten nicht an, zu wem eine Zeile gehört, zählt jede Zeile als eine Person',
  },
  stays: 'Ihre Patientendaten mit allen Spalten und Ihre Schlüssel',
  shielded:
    'abgeschirmt (Methode 1): Jedes Krankenhaus beginnt mit einem Beschleuniger, der die eingefrorenen Schichten mit verschlüsselten Werten berechnet und um ein Mehrfaches langsamer sein kann',
  staysSplit: 'Ihre Datei, alle übrigen Spalten und Ihre Schlüssel',
  channels: {
    flower: 'TLS bis zum Server von Flower (SuperLink), der das Empfangene lesen kann',
    keystream: 'verschlüsselt mit AES-256-GCM',
    pad: 'verschlüsselt mit einem vorab geteilten One-Time-Pad und zusätzlich mit AES-256-GCM; jedes Byte des Pads wird nur einmal benutzt',
  },
  waitsForPads:
    'ist ein von der Studienleitung ausgegebenes Schlüsselbuch zu klein oder aufgebraucht, wartet Ihr Computer auf ein weiteres',
  flowerApp:
    'die Flower-App {{app}} führt die Updates auf ihrem Server zusammen, der nicht attestiert ist; auf Ihrem Computer läuft kein Code der App',
  flowerSees: 'Der Betreiber des Servers sieht Ihren Adapter, der Informationen über Ihre Patienten preisgeben kann',
  waits: {
    round:
      'nach {{time, seconds}} endet eine Runde ohne die fehlenden Krankenhäuser, wenn mindestens {{minimum}} beigetragen haben',
    step: 'nach {{time, seconds}} wird ein Schritt ohne die fehlenden Krankenhäuser fortgesetzt, wenn mindestens {{minimum}} anwesend sind',
  },
  waitsForAll: {
    round: 'keine: Eine Runde endet, wenn alle Krankenhäuser beigetragen haben',
    step: 'keine: Ein Schritt wartet auf alle teilnehmenden Krankenhäuser',
  },
  states: 'werden als {{format}} gesendet',
  noisyStates: 'werden als {{format}} gesendet, mit Rauschen vom {{noise}}-Fachen ihrer Standardabweichung',
  behindCut: 'die Schichten nach Schicht {{layer}} werden auf dem Server trainiert',
  behindCutFromHead:
    'die Schichten nach Schicht {{layer}} werden auf dem Server trainiert, nachdem der Kopf angepasst wurde',
  onlyHardware: 'Daten gehen nur an einen Server, der die Hardware-Attestierung besteht',
  withdraw:
    'Der Server löscht das Gesendete am Ende der Studie oder wenn er erfährt, dass Sie oder Patienten in Ihren Daten widerrufen haben',
  beginsWithAll: 'das Training beginnt, wenn alle Krankenhäuser ihre Hidden States gesendet haben',
  beginsAt:
    'das Training beginnt, wenn alle Krankenhäuser ihre Hidden States gesendet haben, oder {{time, seconds}} nach dem ersten, wenn mindestens {{minimum}} gesendet haben; Krankenhäuser, die später senden, nehmen an späteren Runden teil',
  owner: {
    everyone: 'Jedes Krankenhaus und die Studienleitung dürfen das Modell kopieren und exportieren',
    office:
      'Nur die Studienleitung darf das Modell entnehmen. Die Krankenhäuser speichern es verschlüsselt und können es nur in Cloister nutzen. Das schützt vor normalen Benutzern und kopierten Ordnern, ohne attestierte Hardware im Krankenhaus aber nicht vor Administratoren oder einem veränderten Programm',
    server: 'Niemand darf das Modell entnehmen, es bleibt auf dem Server',
    limit:
      'Seine Wahrscheinlichkeiten werden auf ganze Prozent gerundet, und das Tageslimit für Anfragen je Krankenhaus beträgt {{limit}}',
  },
  keptModel:
    'das Modell bleibt auf dem Server, der Ihre Anfragen zu denselben Bedingungen beantwortet; kein Krankenhaus erhält den Adapter',
  sharedModel: 'jedes Krankenhaus bekommt nach jeder Runde den Adapter ({{size, bytes}})',
  finalModel: 'jedes Krankenhaus bekommt nach der letzten Runde den Adapter ({{size, bytes}})',
  officeGets: 'bekommt den gemeinsamen Adapter jeder Runde und erfährt, {{whose}} und auf wen gewartet wird',
  officeCounts: 'erfährt, {{whose}} und auf wen gewartet wird',
  allGave: 'mit wie vielen Zeilen alle Krankenhäuser zusammen trainiert haben,',
  eachGave:
    'mit wie vielen Zeilen jedes Krankenhaus trainiert hat, welchen mittleren Verlust es gegebenenfalls gesendet hat,',
  alone:
    'eine Runde kann mit dem Update eines einzigen Krankenhauses enden, das alle anderen dann unverändert erhalten',
  pair: 'eine Summe kann nur zwei Krankenhäuser umfassen, auch wenn später weitere beitreten. Sichere Aggregation verbirgt Ihr Update dann vor dem Server, aber das andere Krankenhaus kann es errechnen, indem es sein eigenes abzieht',
  wordTable:
    'die Wort-Embeddings werden trainiert: Wer den Adapter hat, kann erkennen, welche Wörter in den Texten standen',
  declined: {
    list: 'diese Studie verzichtet auf folgende Voreinstellungen: {{defaults, list}}',
    secureAggregation: 'sichere Aggregation',
    together: 'synchrones Training',
    results: 'gepoolte Testergebnisse',
    epsilon: 'Differential Privacy',
  },
  noNoise:
    'diese Studie verwendet keine Differential Privacy. Das Gesendete und das Modell können Informationen über einzelne Patienten preisgeben',
  noise:
    'Differential Privacy: Jedes Krankenhaus fügt seinen Updates vor dem Senden Rauschen hinzu. Das begrenzt, was sie über eine Person verraten, auch dem Server. Wer sie sieht und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Die Zahl der Zeilen ist exakt',
  serverNoise:
    'Differential Privacy: Der Server fügt beim Training Rauschen hinzu. Das begrenzt, was das Modell über eine Person verrät, auch anderen Krankenhäusern und der Studienleitung. Wer das Modell oder seine Antworten hat und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Vor dem Server schützt das nicht: Er erhält Ihre Hidden States und erfährt, welche zu einer Person gehören; hier verlassen Sie sich auf seine Attestierung oder, in einer simulierten Studie, auf seinen Betreiber. Die Zahl der Zeilen ist exakt',
  sharedNoise:
    'Differential Privacy: Jedes Krankenhaus fügt einen Anteil des Rauschens hinzu. Das begrenzt, was die Summen über eine Person verraten, auch dem Server. Das Rauschen reicht auch ohne einen der Anteile aus. Wer die Summen sieht und rät, ob eine bestimmte Person in den Daten war, liegt höchstens in etwa {{right}} von 100 Fällen richtig; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Das gilt auch, wenn ein Krankenhaus mit dem Server zusammenarbeitet, nicht aber bei zweien',
  unit: 'ohne Patientenkennung gilt die Garantie je Zeile, und wer mehrere Zeilen hat, ist schwächer geschützt. Wer in zwei Krankenhäusern behandelt wurde, zählt als zwei Personen: Dann ist ε etwa {{epsilon, epsilon}}',
  parentOutsideEpsilon:
    'ε deckt nur das Training dieser Studie ab und nicht, was der Adapter {{from}} zuvor gelernt hat',
  restsOnEvidence:
    'beruht auf Verschlüsselung, Isolation und Attestierung (dem signierten Nachweis, welche Software der Server ausführt)',
  restsOnOperator:
    'beruht auf Verschlüsselung und auf Vertrauen in den Betreiber des Servers: Dieser simulierte Server ist nicht attestiert, daher könnte sein Betreiber das Gesendete lesen',
  restsOnMasks:
    'beruht auf Verschlüsselung, Isolation und sicherer Aggregation (der Server sieht nur die Summe der Updates aller Krankenhäuser)',
  restsOnSummedCounts:
    'beruht auf Verschlüsselung, Isolation und sicherer Aggregation (der Server sieht nur die Summe der Zählwerte der validierenden Krankenhäuser)',
  flowerNone: 'keiner gegenüber dem Betreiber des Servers: Es gibt keine sichere Aggregation',
  flowerNoise: 'nur Differential Privacy schützt vor dem Betreiber des Servers: Es gibt keine sichere Aggregation',
};
