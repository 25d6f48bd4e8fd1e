// German text for metrics, their tables and charts, and prediction results.

export const numbers = {
  of: 'von',
  to: 'bis',
  testRows_one: '{{count}} Testzeile',
  testRows_other: '{{count}} Testzeilen',
  rows_one: '{{count}} Zeile',
  rows_other: '{{count}} Zeilen',
  mix_one: '{{count}} von {{of}} mit dem Label „{{truth}}“ wurde als „{{said}}“ eingestuft.',
  mix_other: '{{count}} von {{of}} mit dem Label „{{truth}}“ wurden als „{{said}}“ eingestuft.',
};

export const cases = {
  measures: {
    accuracy: 'Genauigkeit',
    f1: 'F1 des positiven Labels',
    macroF1: 'Makro-F1',
    microF1: 'Mikro-F1',
    auroc: 'AUROC',
  },
  score: {
    auroc: 'AUROC {{score}}',
    accuracy: '{{score}} Genauigkeit',
    f1: 'F1 {{score}}',
    macroF1: 'Makro-F1 {{score}}',
    microF1: 'Mikro-F1 {{score}}',
  },
  casesFound: 'Richtig positiv',
  falseAlarms: 'Falsch positiv',
  of: 'von',
  interval: '95-%-KI',
  short_one: '{{found}} von {{cases}} Fällen gefunden, {{count}} falsch positiv',
  short_other: '{{found}} von {{cases}} Fällen gefunden, {{count}} falsch positiv',
  macroNote: 'alle Labels gleich gewichtet',
  among: 'unter {{others}} negativen Zeilen',
  title: 'Erkennung von „{{label}}“',
  columns: { figure: 'Kennzahl', model: 'Dieses Modell', words: 'Wortzählungs-Baseline', meaning: 'Bedeutung' },
  figures: {
    sensitivity: { name: 'Sensitivität', meaning: 'Anteil der positiven Zeilen, die das Modell findet' },
    specificity: { name: 'Spezifität', meaning: 'Anteil der negativen Zeilen, die als negativ eingestuft werden' },
    ppv: { name: 'PPV', meaning: 'Anteil der positiven Vorhersagen, die richtig sind' },
    npv: { name: 'NPV', meaning: 'Anteil der negativen Vorhersagen, die richtig sind' },
    f1: { name: 'F1', meaning: 'harmonisches Mittel aus Sensitivität und PPV' },
    auroc: {
      name: 'AUROC',
      meaning: 'Wahrscheinlichkeit, dass eine positive Zeile höher bewertet wird als eine negative (Zufall: 0,5)',
    },
    averagePrecision: {
      name: 'Mittlere Präzision',
      meaning: 'PPV, gemittelt über alle Schwellenwerte (Zufall: die Prävalenz)',
    },
  },
  roc: { title: 'ROC-Kurve', x: 'Falsch-positiv-Rate (%)' },
  precisionRecall: { title: 'Precision-Recall-Kurve', x: 'Sensitivität (%)' },
  threshold: 'Schwellenwert {{threshold}}',
  chance: 'Zufall',
  folded: 'kreuzvalidiert',
  onTestRows: 'Gemessen am Testdatensatz, über alle Schwellenwerte',
};

export const labels = {
  reached: 'Mikro-F1 ist {{f1}} auf {{rows}}, bei {{recall}} Sensitivität und {{precision}} Präzision.',
  expect: 'Auf ähnlichen Daten sind {{interval}} zu erwarten (95-%-KI).',
  overlap: 'Zählen teilweise überlappende Textstellen als richtig, ist F1 {{f1}}.',
  few: 'Für ein verlässliches Ergebnis gibt es zu wenige Testzeilen.',
  guessing: 'Das Modell ist nicht eindeutig besser, als immer die häufigsten Labels vorherzusagen ({{commonest}}).',
  nothing: 'Ein Lernerfolg ist nicht nachweisbar.',
  rare: 'Mit weniger als {{fewestCases}} Fällen in diesen Zeilen sind {{some}} von {{all}} Labels nicht verlässlich auswertbar ({{names}}).',
  missed: 'Das Modell hat keinen Fall dieser Labels gefunden: {{names}}.',
  microNote: 'alle Fälle gleich gewichtet',
  title: 'Nach Label',
  help: 'Labels mit * haben weniger als {{fewestCases}} Fälle, zu wenige für ein verlässliches Ergebnis.',
  heads: {
    label: 'Label',
    cases: 'Fälle',
    found: 'Richtig positiv',
    falseAlarms: 'Falsch positiv',
    f1: 'F1',
    threshold: 'Schwellenwert',
  },
};

export const written = {
  title: 'Generierter Text',
  help: 'Die Antworten des Modells ({{rows}}) im Vergleich mit den Referenzantworten',
  columns: {
    figure: 'Kennzahl',
    model: 'Dieses Modell',
    before: 'Vor dem Training',
    copy: 'Kopierte Eingabe',
    commonest: 'Häufigste Antwort',
    wanted: 'Referenzantworten',
  },
  overlap: 'Die Antworten des Modells haben {{share}} Wortüberlappung mit den Referenzen (ROUGE-1)',
  before: '{{value}} vor dem Training',
  interval: 'Das 95-%-Konfidenzintervall von ROUGE-1 ist {{between}}.',
  alone: 'Nur lokales Training erreicht {{share}}.',
  trivial: {
    notUsable: {
      copy: 'Dieses Modell ist nicht brauchbar, weil das Kopieren der Eingabe mindestens ebenso gut ist.',
      commonest: 'Dieses Modell ist nicht brauchbar, weil die häufigste Antwort mindestens ebenso gut ist.',
    },
    copy: 'Das Kopieren der Eingabe erreicht {{copy}}. Keine Referenz kommt zweimal vor, daher fehlt der Vergleich mit der häufigsten Antwort.',
    both: 'Das Kopieren der Eingabe erreicht {{copy}}, die häufigste Antwort {{commonest}}.',
    lead: 'Der Abstand des Modells zum besten Vergleichswert beträgt {{between}} Punkte (95-%-Konfidenzintervall).',
    unclear: 'Das Modell ist nicht eindeutig besser: Der Abstand beträgt {{between}} Punkte (95-%-Konfidenzintervall).',
    advice:
      'Mehr Trainingszeilen, mehr Krankenhäuser oder ein größeres Modell würden helfen. Prüfen Sie auch, ob die Antworten in das Token-Limit passen.',
    short: { copy: '{{value}} durch Kopieren der Eingabe', commonest: '{{value}} für die häufigste Antwort' },
  },
  measured:
    'Es wurden Antworten für {{rows}} generiert. Wortüberlappung zeigt nicht, dass eine Antwort richtig ist; lesen Sie eine Stichprobe.',
  unsupported: '{{some}} von {{all}} Antworten enthalten Angaben, die ihre Eingabe nicht belegt',
  redrafted:
    '{{some}} von {{all}} Antworten ersetzen einen fehlerhaften ersten Entwurf. Sie wurden wegen weniger Markierungen gewählt und sind oft selbst falsch.',
  supported: 'Keine Antwort enthält eine Zahl, eine Dosis oder einen Namen, die nicht in ihrer Eingabe stehen',
  unmarked: 'Die Prüfung fand keine unbelegte Angabe; das beweist nicht, dass die Antworten richtig sind',
  kinds: {
    numbers: 'Zahlen',
    doses: 'Dosen',
    names: 'Namen',
    findings: 'Befunde',
    sides: 'Seiten',
    denials: 'Verneinungen',
    relatives: 'Angehörige',
  },
  reasons: {
    number: 'Zahl, Datum oder Code steht so nicht in der Eingabe',
    dose: 'Dosis, Häufigkeit oder Verabreichungsweg steht so nicht in der Eingabe',
    name: 'Name oder Medikament steht nicht in der Eingabe',
    finding: 'steht nicht in der Eingabe',
    side: 'Seite weicht von der Eingabe ab',
    denial: 'die Eingabe sagt das Gegenteil',
    relative: 'Person weicht von der Eingabe ab',
  },
  wanted: '{{count}} der Referenzantworten',
  json: '{{valid}} der Antworten sind gültiges JSON, mit einem F1 von {{f1}} über alle Felder.',
  of: 'von',
  figures: {
    exactMatch: 'Exakte Übereinstimmung',
    answers: 'Antworten mit unbelegten Angaben',
    redrafted: 'Antworten, die einen fehlerhaften Entwurf ersetzen',
    numbers: 'Zahlen, die nicht in der Eingabe stehen',
    doses: 'Dosen, die nicht in der Eingabe stehen',
    names: 'Namen, die nicht in der Eingabe stehen',
    findings: 'Befunde, die nicht in der Eingabe stehen',
    sides: 'Abweichende Seiten',
    denials: 'Umgekehrte Verneinungen',
    relatives: 'Abweichende Angehörige',
    valid: 'Gültiges JSON',
    f1: 'F1 aller Felder',
  },
  field: 'F1 von „{{name}}“',
};

export const calibration = {
  few: 'Zu wenige Vorhersagen hatten mindestens {{from}} Konfidenz, um ihre Genauigkeit zu messen.',
  honest: 'Im Testdatensatz waren {{right}} Vorhersagen mit mindestens {{from}} Konfidenz richtig ({{share}}).',
  'too-sure':
    'Die Konfidenz war im Testdatensatz zu hoch: Unter den Vorhersagen mit mindestens {{from}} Konfidenz (Mittel {{mean}}) waren {{right}} richtig ({{share}}).',
  'too-shy':
    'Die Konfidenz war im Testdatensatz zu niedrig: Unter den Vorhersagen mit mindestens {{from}} Konfidenz (Mittel {{mean}}) waren {{right}} richtig ({{share}}).',
};

export const predicted = {
  done: 'Vorhersagen für {{answered}} von {{rows}} Zeilen erstellt.',
  right: 'Richtig: {{right}} der {{known}} Zeilen mit bekanntem Label.',
  found: '{{right}} der {{known}} wahren Labels gefunden; insgesamt wurden {{given}} Labels vorhergesagt.',
  unknownLabels: 'Zeilen mit einem wahren Label, das das Modell nicht kennt: {{unknownLabels}}.',
  unsure: 'Vorhersagen mit einer Konfidenz unter {{sure}}: {{unsure}}. Auch die übrigen können falsch sein.',
  masked: 'Identifikatoren wurden wie im Training geschwärzt.',
  withoutText: 'Zeilen ohne Text: {{withoutText}}. Sie sind in der Ausgabe markiert.',
  tooLong:
    'Übersprungene Texte, die das Limit des Modells von {{mostTokens}} Token überschreiten: {{tooLong}}. Sie sind in der Ausgabe markiert.',
  truncated: 'Texte, die auf das Limit des Modells von {{mostTokens}} Token gekürzt wurden: {{truncated}}.',
  cutOff: 'Antworten, die am Token-Limit abgeschnitten wurden: {{cutOff}}. Sie sind in der Ausgabe markiert.',
  unsupported:
    'Antworten mit Angaben, die ihre Eingabe nicht belegt: {{unsupported}}. Sie sind in der Ausgabe markiert. Auch unmarkierte Antworten können falsch sein.',
  redrafted:
    'Antworten, die einen fehlerhaften ersten Entwurf ersetzen und oft selbst falsch sind: {{redrafted}}. Sie sind in der Ausgabe markiert.',
  looping:
    'Antworten, die wegen ständiger Wiederholung abgebrochen wurden: {{looping}}. Sie sind in der Ausgabe markiert.',
  unlikeTraining:
    'Texte, die von den Trainingstexten abweichen, sodass ihre Vorhersagen unzuverlässig sein können: {{unlikeTraining}}.',
  otherLanguage:
    'Texte in einer anderen Sprache als die Trainingstexte ({{languages, languages}}): {{otherLanguage}}. Sie sind in der Ausgabe markiert. Verlassen Sie sich nicht auf ihre Vorhersagen.',
  unredactable:
    'Texte, deren Sprache die De-Identifizierung nicht unterstützt: {{unredactable}}. Die Ausgabe zitiert sie nicht, aber eine erzeugte Antwort oder ein extrahierter Wert kann ihre Identifikatoren enthalten.',
  otherWords:
    'Diese Texte verwenden andere Wörter als die Trainingsdaten (Ähnlichkeit {{similarity}}; gleichartige Texte erreichen 0,9 bis 1). Prüfen Sie eine Stichprobe der Vorhersagen, bevor Sie sich darauf verlassen.',
  otherLength: 'Diese Texte haben je etwa {{tokens}} Token, die Trainingstexte hatten etwa {{trainedTokens}}.',
  alike: 'Die Texte ähneln den Trainingsdaten in Wortschatz und Länge.',
};

export const table = {
  row: 'Zeile',
  id: 'Kennung',
  label: 'Antwort',
  answer: 'Antwort',
  passage: 'Textstelle',
  passageRows: 'Zeilen der Textstelle',
  truth: 'wahre Antwort',
  note: 'Hinweis',
  span: { start: 'Anfang', end: 'Ende', label: 'Label', text: 'Text', probability: 'Wahrscheinlichkeit' },
  noSpan: 'nichts gefunden',
  empty: 'nicht beantwortet: kein Text',
  'too-long': 'nicht beantwortet: länger, als das Modell lesen kann',
  truncated: 'nur der Anfang wurde gelesen',
  unsupported: 'durch die Eingabe nicht belegt',
  unredactable: 'nicht zitiert, weil die De-Identifizierung diese Sprache nicht unterstützt',
  sources: 'Quellen',
  noSource: 'keine Quelle gefunden',
  unfinished: {
    limit: 'die Antwort wurde am Token-Limit abgeschnitten',
    redrafted: 'ersetzt einen fehlerhaften ersten Entwurf, daher genau prüfen',
    loop: 'die Antwort wurde wegen ständiger Wiederholung abgebrochen',
  },
  unlike: {
    shorter: 'viel kürzer als die Trainingstexte',
    longer: 'viel länger als die Trainingstexte',
    wording: 'anderer Wortschatz als in den Trainingstexten',
    language: 'andere Sprache als in den Trainingstexten',
  },
  use: 'erlaubte Nutzung',
  testRun:
    'Testlauf: nur zur Prüfung des Modells in diesem Krankenhaus. Nicht für Behandlung, Weitergabe oder Veröffentlichung.',
};
