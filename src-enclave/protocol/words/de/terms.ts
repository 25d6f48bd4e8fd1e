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
  attested: 'jedes weist nach, dass es das nachprüfbare System-Image ausführt',
  mayAdd: 'die Studienleitung kann weitere einladen',
  model: '{{name}}, Lizenz {{licence}}, SHA-256 {{sha256}}',
  labels: '{{labels}}. Ihre Zeilen brauchen diese; einige davon genügen',
  meaning: '„{{label}}“: {{meaning}}',
  whole: 'werden ganz gelesen',
  cut: 'werden bei {{count}} Token gekürzt',
  trains: '{{adapter}}, Aufgabe {{task}}: {{course}}',
  upTo: 'bis zu {{batch}}',
  inRounds_one: '{{count}} Runde; {{each}}',
  inRounds_other: '{{count}} Runden; {{each}}',
  roundRows: '{{batch}} Ihrer Zeilen auf einmal; Durchgänge durch sie je Runde: {{epochs}}',
  inSteps: 'gemeinsam mit den anderen Krankenhäusern, Schritt für Schritt; {{each}}',
  stepRows: 'ein Schritt hat {{batch}} Zeilen aller Krankenhäuser; geplante Durchgänge: {{passes}}',
  mostPasses:
    'Bis zu {{most}} Durchgänge, wenn alle wenige Zeilen haben oder das Training neu beginnt oder langsam vorankommt',
  ownPasses:
    'Ihre Zeilen werden öfter gelesen, wenn Sie weit weniger haben als die anderen oder andere fehlen. Wie oft, wird am Ende gesagt',
  dpSchedule: 'insgesamt {{steps}} Schritte, von denen jeder {{sampleRate, share}} der Personen zieht',
  dpBatches: '32 bis 512 Personen auf einmal; Durchgänge durch sie je Runde: {{epochs}}',
  headSteps:
    '{{steps}} weitere Schritte nur des Kopfes, jeder über bis zu {{rows}} Ihrer Zeilen. Alle Krankenhäuser erfahren ungefähr, wie selten jedes Label in den Zeilen aller ist',
  headStepsUnweighed: '{{steps}} weitere Schritte nur des Kopfes, jeder über bis zu {{rows}} Ihrer Zeilen',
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
  flowerApp:
    'durch die Flower-App {{app}} auf ihrem Server, der nichts über sich nachweist; hier läuft nichts von der App',
  flowerSees:
    'Wer den Server betreibt, sieht Ihren Adapter, aus dem sich etwas über Ihre Patientendaten erschließen lässt',
  waits: {
    round: 'eine Runde endet nach {{time, seconds}} ohne die Fehlenden, wenn mindestens {{minimum}} beigetragen haben',
    step: 'ein Schritt wartet {{time, seconds}} auf die Fehlenden und geht weiter, wenn mindestens {{minimum}} Krankenhäuser da sind',
  },
  waitsForAll: {
    round: 'keine: Eine Runde endet, wenn alle beigetragen haben',
    step: 'keine: Ein Schritt wartet auf alle, die an ihm teilnehmen',
  },
  states: 'werden als {{format}} gesendet',
  noisyStates: 'werden als {{format}} gesendet, mit Rauschen vom {{noise}}-Fachen ihrer eigenen Streuung',
  behindCut: 'in der Enklave des Servers, hinter Schicht {{layer}}',
  behindCutFromHead: 'in der Enklave des Servers, hinter Schicht {{layer}}, von einem zuerst angepassten Kopf aus',
  onlyHardware: 'Nur ein Server, dessen Hardware sich ausweist, bekommt etwas',
  withdraw:
    'Er löscht, was Sie gesendet haben, am Ende oder wenn er erfährt, dass Sie oder Menschen in Ihren Zeilen sich zurückgezogen haben',
  beginsWithAll: 'wenn alle Krankenhäuser gesendet haben',
  beginsAt:
    'wenn alle Krankenhäuser gesendet haben, oder {{time, seconds}} nach dem ersten mit denen, die es haben, wenn es mindestens {{minimum}} sind; wer später sendet, ist in späteren Runden dabei',
  keptModel:
    'bleibt in der Enklave des Servers, die Ihre Fragen zu denselben Bedingungen beantwortet; kein Krankenhaus bekommt den Adapter',
  sharedModel: 'jedes Krankenhaus bekommt nach jeder Runde den Adapter ({{size, bytes}})',
  officeGets: 'bekommt den gemeinsamen Adapter jeder Runde und erfährt, {{whose}} und auf wen gewartet wird',
  officeCounts: 'erfährt, {{whose}} und auf wen gewartet wird',
  allGave: 'wie viele Beispiele alle Krankenhäuser zusammen gaben',
  eachGave: 'wie viele Beispiele jedes Krankenhaus gab',
  alone:
    'eine Runde kann mit einem einzigen Krankenhaus enden: Alle anderen bekommen dann unverändert, was es allein gelernt hat',
  wordTable:
    'die Tabelle der Wörter wird trainiert: Wer den Adapter hat, kann daraus lesen, welche Wörter in den Texten standen',
  noNoise: 'kein Rauschen verbirgt einzelne Personen: Was hinausgeht, kann Spuren von ihnen tragen',
  noise:
    'jedes Krankenhaus verbirgt die Menschen in seinen Daten mit Rauschen, bevor etwas hinausgeht. Wer sieht, was es sendet, auch der Server, kann in etwa {{right}} von 100 Fällen sagen, ob eine bestimmte Person in den Daten war; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Die Zahl der Beispiele hat kein Rauschen',
  serverNoise:
    'der Server fügt beim Training einmal Rauschen hinzu. Wer das Modell oder seine Antworten bekommt, auch andere Krankenhäuser und die Studienleitung, kann in etwa {{right}} von 100 Fällen sagen, ob eine bestimmte Person in den Daten war; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Gegenüber der Enklave des Servers gilt das nicht: Sie bekommt Ihre Zustände und erfährt, welche zu einem Menschen gehören; Sie vertrauen ihrem Nachweis. Die Zahl der Beispiele hat kein Rauschen',
  sharedNoise:
    'alle Krankenhäuser verbergen die Menschen in ihren Daten gemeinsam mit einem Rauschen, das auch ohne einen der Anteile vollständig ist. Wer die Summen sieht, auch der Server, kann in etwa {{right}} von 100 Fällen sagen, ob eine bestimmte Person in den Daten war; ein Münzwurf trifft in 50 (ε {{epsilon, epsilon}}, δ {{delta}}). Das gilt auch, wenn ein Krankenhaus mit dem Server zusammenarbeitet, nicht aber bei zweien',
  unit: 'ohne Personenschlüssel gilt das je Zeile, und wer mehrere hat, ist schwächer geschützt. Wer in zwei Krankenhäusern behandelt wurde, zählt als zwei Menschen: Dann ist ε etwa {{epsilon, epsilon}}',
  parentOutsideEpsilon:
    'ε deckt nur das Training dieser Studie ab und nicht, was der Adapter {{from}} zuvor gelernt hat',
  restsOnEvidence: 'beruht auf Verschlüsselung, Isolation und dem Nachweis des Servers',
  restsOnMasks:
    'beruht auf Verschlüsselung, Isolation und Masken, von denen nur die Summe aller Krankenhäuser frei ist',
  flowerNone: 'keiner gegenüber dem Betreiber des Servers: Es gibt keine sichere Aggregation',
  flowerNoise: 'allein dieses Rauschen gegenüber dem Betreiber des Servers: Es gibt keine sichere Aggregation',
};
