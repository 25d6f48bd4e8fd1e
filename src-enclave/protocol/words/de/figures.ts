// German text for metrics, their tables and charts, and prediction results.

export const numbers = {
  of: 'von',
  to: 'bis',
  testRows_one: '{{count}} Testzeile',
  testRows_other: '{{count}} Testzeilen',
  rows_one: '{{count}} Zeile',
  rows_other: '{{count}} Zeilen',
  mix_one: '{{count}} von {{of}} mit der Antwort „{{truth}}“ wurde für „{{said}}“ gehalten.',
  mix_other: '{{count}} von {{of}} mit der Antwort „{{truth}}“ wurden für „{{said}}“ gehalten.',
};

export const cases = {
  measures: { accuracy: 'Genauigkeit', f1: 'F1 des Befunds', macroF1: 'Makro-F1', microF1: 'Mikro-F1' },
  score: {
    accuracy: '{{score}} richtig',
    f1: 'F1 {{score}}',
    macroF1: 'Makro-F1 {{score}}',
    microF1: 'Mikro-F1 {{score}}',
  },
  casesFound: 'Gefundene Fälle',
  falseAlarms: 'Fehlalarme',
  of: 'von',
  interval: '95-%-KI',
  short_one: '{{found}} von {{cases}} gefunden, {{count}} Fehlalarm',
  short_other: '{{found}} von {{cases}} gefunden, {{count}} Fehlalarme',
  macroNote: 'jede Antwort zählt gleich',
  among: 'unter {{others}} anderen Zeilen',
  title: 'Befund „{{label}}“',
  columns: { figure: 'Kennzahl', model: 'Dieses Modell', words: 'Worthäufigkeiten', meaning: 'Bedeutung' },
  figures: {
    sensitivity: { name: 'Sensitivität', meaning: 'Fälle, die gefunden werden' },
    specificity: { name: 'Spezifität', meaning: 'andere Zeilen ohne Alarm' },
    ppv: { name: 'PPV', meaning: 'Alarme, die Fälle sind' },
    npv: { name: 'NPV', meaning: 'Zeilen ohne Alarm, die kein Fall sind' },
    f1: { name: 'F1', meaning: 'Sensitivität und PPV in einem' },
    auroc: { name: 'AUROC', meaning: 'ein Fall steht vor einer anderen Zeile; Zufall: 0,5' },
    averagePrecision: { name: 'Mittlere Präzision', meaning: 'PPV über alle Schwellen; Zufall: der Anteil der Fälle' },
  },
  roc: { title: 'ROC-Kurve', x: 'Fehlalarme bei 100 anderen Zeilen' },
  precisionRecall: { title: 'Precision-Recall-Kurve', x: 'gefundene Fälle von 100' },
  atThreshold: 'An der Schwelle',
  chance: 'Zufall',
  folded: 'kreuzvalidiert',
  onTestRows: 'An Testzeilen, bei jeder Schwelle',
};

export const labels = {
  reached:
    'Mikro-F1 {{f1}} auf {{rows}}: Es findet {{recall}} dessen, was vergeben war, und {{precision}} seiner Angaben stimmen.',
  expect: 'Auf anderen Zeilen dieser Art sind {{interval}} zu erwarten (95-%-KI).',
  overlap: 'Zählt auch eine Textstelle, die sich mit der richtigen überlappt, ist F1 {{f1}}.',
  few: 'Zu wenige Testzeilen, um zu sagen, wie gut es ist.',
  guessing: 'Das ist nicht eindeutig besser, als immer die häufigsten Antworten zu geben ({{commonest}}).',
  nothing: 'Ein Lernerfolg ist nicht nachweisbar.',
  rare: 'Zu selten für ein Urteil, mit weniger als {{fewestCases}} Fällen in diesen Zeilen: {{some}} von {{all}} Antworten ({{names}}).',
  missed: 'Nie gefunden: {{names}}.',
  microNote: 'jeder Fall zählt gleich',
  title: 'Nach Antwort',
  help: 'Antworten mit * haben weniger als {{fewestCases}} Fälle, zu wenige für ein Urteil.',
  heads: {
    label: 'Antwort',
    cases: 'Fälle',
    found: 'Gefunden',
    falseAlarms: 'Fehlalarme',
    f1: 'F1',
    threshold: 'Schwelle',
  },
};

export const written = {
  title: 'Was es schreibt',
  help: 'Seine Antworten ({{rows}}) neben den gewünschten',
  columns: { figure: 'Kennzahl', model: 'Dieses Modell', before: 'Vor dem Training', wanted: 'Gewünschte Antworten' },
  overlap: 'Seine Antworten teilen {{share}} ihrer Wörter mit den gewünschten (ROUGE-1)',
  before: '{{value}} vor dem Training',
  alone: 'Allein trainiert: {{share}}.',
  measured: 'Geschrieben für {{rows}}. Gleiche Wörter machen eine Antwort nicht wahr: Lesen Sie einige.',
  unsupported: '{{some}} von {{all}} Antworten enthalten etwas, das nicht in ihrer Eingabe steht',
  supported: 'Keine Antwort enthält eine Zahl, eine Dosis oder einen Namen, die nicht in ihrer Eingabe stehen',
  counts: 'Zahlen {{numbers}}, Dosen {{doses}}, Namen {{names}}',
  wanted: '{{count}} der gewünschten Antworten',
  json: '{{valid}} seiner Antworten sind gültiges JSON, mit einem F1 von {{f1}} über alle Felder.',
  of: 'von',
  figures: {
    exactMatch: 'Genau wie gewünscht',
    answers: 'Antworten mit Zusätzen',
    numbers: 'Zahlen, die nicht in der Eingabe stehen',
    doses: 'Dosen, die nicht in der Eingabe stehen',
    names: 'Namen, die nicht in der Eingabe stehen',
    valid: 'Gültiges JSON',
    f1: 'F1 aller Felder',
  },
  field: 'F1 von „{{name}}“',
};

export const calibration = {
  few: 'Es war selten zu mindestens {{from}} sicher, zu selten, um zu sagen, wie zuverlässig es dann ist.',
  honest:
    'Wenn es zu mindestens {{from}} sicher ist, trifft das zu: {{right}} solche Antworten waren richtig ({{share}}).',
  'too-sure':
    'Das Modell überschätzt sich: Von den Antworten, bei denen es zu mindestens {{from}} sicher war, im Mittel zu {{mean}}, waren {{right}} richtig ({{share}}).',
  'too-shy':
    'Das Modell unterschätzt sich: Von den Antworten, bei denen es zu mindestens {{from}} sicher war, im Mittel zu {{mean}}, waren {{right}} richtig ({{share}}).',
};

export const predicted = {
  done: '{{answered}} von {{rows}} Zeilen beantwortet.',
  right: 'Richtig: {{right}} der {{known}} mit bekannter Antwort.',
  found: 'Gefunden: {{right}} der {{known}} richtigen Antworten; insgesamt wurden {{given}} gegeben.',
  unknownLabels: 'Zeilen mit einer richtigen Antwort, die das Modell nicht kennt: {{unknownLabels}}.',
  unsure: 'Weniger als {{sure}} sicher und einen Blick wert: {{unsure}}.',
  masked: 'Identifizierende Angaben wurden maskiert, wie im Training.',
  withoutText: 'Zeilen ohne Text: {{withoutText}}. Die Tabelle vermerkt es.',
  tooLong:
    'Abgelehnte Texte, länger als die {{mostTokens}} Token, die das Modell lesen kann: {{tooLong}}. Die Tabelle vermerkt es.',
  truncated: 'Texte, von denen nur der Anfang gelesen wurde: {{truncated}}. Dieses Modell liest {{mostTokens}} Token.',
  otherWords:
    'Diese Texte verwenden andere Wörter als die, mit denen das Modell trainiert wurde (Ähnlichkeit {{similarity}}; Texte einer Art haben 0,9 bis 1). Prüfen Sie eine Stichprobe der Antworten, bevor Sie sich darauf verlassen.',
  otherLength: 'Diese Texte haben etwa {{tokens}} Token; die des Trainings hatten etwa {{trainedTokens}}.',
  alike: 'In Wörtern und Länge gleichen die Texte denen des Trainings.',
};

export const table = {
  row: 'Zeile',
  id: 'Kennung',
  label: 'Antwort',
  answer: 'Antwort',
  passage: 'Textstelle',
  truth: 'wahre Antwort',
  note: 'Hinweis',
  span: { start: 'Anfang', end: 'Ende', label: 'Label', text: 'Text', probability: 'Wahrscheinlichkeit' },
  noSpan: 'nichts gefunden',
  empty: 'nicht beantwortet: kein Text',
  'too-long': 'nicht beantwortet: länger, als das Modell lesen kann',
  truncated: 'nur der Anfang wurde gelesen',
};
