// German text for a run's main finding, its verdict and the accompanying remarks.

const ofPerplexity =
  'Weniger ist besser: Sie sagt, zwischen wie vielen Wörtern oder Wortteilen es im Mittel schwankt. Ein Intervall wird dafür nicht berechnet.';

export const finding = {
  alone: {
    each: {
      who: 'für ein Krankenhaus, das allein trainiert',
      advice: 'Sehen Sie sich die Krankenhäuser an, bevor Sie diesen Adapter benutzen.',
    },
    own: {
      who: 'für dieses Krankenhaus allein',
      advice: 'Für seine eigenen Fälle ist ein Modell besser, das es allein trainiert.',
    },
  },
  besideNoise: {
    who: ', und zwar ohne Differential Privacy',
    advice: 'Differential Privacy kostet Genauigkeit und kann der Grund sein.',
  },
  advice:
    'Prüfen Sie, ob die richtigen Spalten gewählt sind und ein Mensch die Antwort am Text erkennen könnte. Trainieren Sie dann mit mehr Zeilen, länger oder mit einem größeren Modell.',
  heldOut: ', mit denen es nicht trainiert wurde',
  chosen: ' Mit Zeilen, mit denen es trainiert wurde, sieht es besser aus, als es ist.',
  fewWritten: 'Gemessen an {{rows}}, zu wenig, um zu sagen, wie gut es ist. ',
  before: 'Vor dem Training war die Perplexität {{untrained}}. ',
  beforeOnSome:
    'Auf einem Teil dieser Zeilen war die Perplexität vor dem Training {{untrained}} und ist danach {{trained}}. ',
  few: {
    sentence: 'Zu wenige Testzeilen, um zu sagen, wie gut es ist: {{right}} richtig.',
    detail: 'Auf anderen Zeilen können {{interval}} richtig sein. Testen Sie mit mindestens 200 Zeilen.',
  },
  guessing: {
    sentence:
      'Es lernt nichts: {{right}} Testzeilen richtig ({{share}}); immer die häufigste Antwort zu geben, trifft {{commonest}}.',
    detail: '{{advice}}',
  },
  unclear: {
    sentence:
      'Ob es etwas gelernt hat, ist nicht klar: {{right}} Testzeilen richtig ({{share}}); immer die häufigste Antwort zu geben, trifft {{commonest}}.',
    detail: 'Mehr Testzeilen können es zeigen. {{advice}}',
  },
  ranked: {
    sentence:
      'Seine Antworten sind nicht eindeutig besser als die häufigste: {{right}} Testzeilen richtig ({{share}}); immer die häufigste Antwort zu geben, trifft {{commonest}}.',
    detail:
      'Gelernt hat es etwas: Von zwei Zeilen, einer mit einer Antwort und einer ohne sie, erkennt es bei {{ranked}} der Paare, welche welche ist. Richten Sie sich nach den Wahrscheinlichkeiten.',
  },
  gain: {
    sentence: 'Gemeinsames Training war besser: {{together}} gegenüber {{alone}} {{who}}.',
    detail:
      'Auf denselben {{rows}} Testzeilen. Der Unterschied beträgt {{difference}} Prozentpunkte (95-%-KI {{between}}).',
  },
  noGain: {
    sentence: 'Kein klarer Unterschied: {{together}} gemeinsam, {{alone}} {{who}}.',
    detail:
      'Auf {{rows}} Testzeilen. Der Unterschied beträgt {{difference}} Prozentpunkte und kann alles von {{between}} sein.',
  },
  worse: {
    sentence: 'Gemeinsames Training war schlechter: {{together}} gegenüber {{alone}} {{who}}.',
    detail:
      'Auf denselben {{rows}} Testzeilen. Der Unterschied beträgt {{difference}} Prozentpunkte (95-%-KI {{between}}). {{advice}}',
  },
  measured: {
    sentence: 'Richtig bei {{share}} der Testzeilen{{heldOut}}: {{right}}.',
    detail: 'Auf anderen Zeilen dieser Art sind {{interval}} zu erwarten (95-%-KI).',
  },
  unlearned: {
    sentence:
      'Es lernt nichts: Die Perplexität auf Testzeilen ist {{perplexity}} und war vor dem Training {{untrained}}.',
    detail: '{{advice}}',
  },
  worsePerplexity: {
    sentence: 'Gemeinsames Training war schlechter: Perplexität {{perplexity}} gemeinsam, {{alone}} {{who}}.',
    detail: 'Weniger ist besser. {{advice}}',
  },
  perplexity: {
    sentence: 'Es erreicht eine Perplexität von {{perplexity}} auf Testzeilen{{heldOut}}.',
    detail: ofPerplexity,
  },
  perplexityTogether: {
    sentence: 'Die Perplexität auf Testzeilen ist {{perplexity}} gemeinsam und {{alone}} {{who}}.',
    detail: ofPerplexity,
  },
};

export const verdict = {
  found_one: 'Es fand {{found}} Fall mit „{{label}}“, bei {{alarms}} unter {{others}} anderen Zeilen.',
  found_other: 'Es fand {{found}} Fällen mit „{{label}}“, bei {{alarms}} unter {{others}} anderen Zeilen.',
  noAlarm: 'keinem Fehlalarm',
  alarms_one: '{{count}} Fehlalarm',
  alarms_other: '{{count}} Fehlalarmen',
  noCase:
    'Keine Testzeile hat „{{label}}“, also ist nicht bekannt, ob es das findet. Es blieb bei {{alarms}} in {{rows}}.',
  expect: 'Auf anderen Zeilen dieser Art ist zu erwarten, dass es {{found}} der Fälle findet (95-%-KI).',
  expectBoth:
    'Auf anderen Zeilen dieser Art ist zu erwarten, dass es {{found}} der Fälle findet und {{right}} seiner Alarme stimmen (95-%-KI).',
  fewCases: 'Zu wenige Fälle, um zu sagen, wie gut es ist.',
  chance: 'Das ist nicht eindeutig besser als Zufall.',
  only: 'Es sagt „{{label}}“ zu allen {{rows}}',
  baseline: {
    better: 'Es übertrifft ein Worthäufigkeitsmodell',
    worse: 'Ein Worthäufigkeitsmodell ist besser',
    ahead: 'Es übertrifft ein Worthäufigkeitsmodell nicht eindeutig',
    level: 'Es übertrifft ein Worthäufigkeitsmodell nicht',
    few: 'Zu wenige Zeilen, um zu sagen, ob es ein Worthäufigkeitsmodell übertrifft',
  },
  against:
    'Dieses Modell hat {{own}}, ein Modell aus Worthäufigkeiten {{words}} ({{points}} Prozentpunkte, 95-%-KI {{between}}).',
  folds:
    'Mit {{folds}}-facher Kreuzvalidierung: Jede Zeile wurde von einem Modell beurteilt, das nicht mit ihr trainiert wurde.',
  moved:
    'Seine Schwelle wurde verschoben, um {{find}} von 100 Fällen zu finden; Vergleiche gelten für die Schwelle aus dem Training.',
  unread: '{{share}} des Textes wurden abgeschnitten und nicht gelesen.',
  suspect:
    'Wahrscheinlichste Ursache: {{share}} des Textes wurden abgeschnitten und nicht gelesen. Trainieren Sie noch einmal mit einer höheren Grenze für die Länge der Texte oder ohne.',
};

export const remarks = {
  'steps-few': 'Über alle Runden sind es zu wenige Trainingsschritte, um viel zu lernen. Mehr Runden helfen.',
  'rounds-shortened': 'Es gab weniger Runden als geplant, damit es nicht länger dauert.',
  'begun-again': 'Das Training begann von vorn, mit kleinerer Lernrate, weil anfangs nichts gelernt wurde.',
  'learns-nothing-yet': 'Die erste Messung gab kein klares Zeichen, dass es lernt.',
  'worse-than-alone-yet':
    'Nach der ersten Runde war das gemeinsame Modell schlechter als die eigenen Modelle der Krankenhäuser.',
  'test-rows-repeated':
    'Einige Testzeilen sind Dubletten von Trainingszeilen. Auf neuen kann das Ergebnis schlechter sein.',
  'test-people-known':
    'Einige Personen kommen in Trainings- und Testdaten vor. Bei neuen Personen kann das Ergebnis schlechter sein.',
  'not-calibrated':
    'Mit Rauschen gibt es seine wahrscheinlichste Antwort und hat keine Schwelle: Eine, die an zurückgehaltenen Zeilen gewählt ist, würde etwas über sie verraten.',
  'comparisons-skipped':
    'Die Vergleiche mit lokalem und zentralem Training wurden übersprungen. Sie trainieren ohne Differential Privacy, und dieser Datensatz hat ein Datenschutzbudget.',
  'permission-ends': 'Die Erlaubnis, diesen Datensatz zu benutzen, endet bald. Dann enden auch die Läufe.',
};
