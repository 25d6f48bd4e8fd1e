// German text for a run's main finding, its verdict and the accompanying remarks.

const ofPerplexity =
  'Die Perplexität gibt an, zwischen wie vielen Token das Modell im Mittel schwankt; weniger ist besser. Ein Konfidenzintervall wird nicht berechnet.';

export const finding = {
  alone: {
    each: {
      who: 'bei nur lokalem Training',
      advice: 'Prüfen Sie die Ergebnisse der einzelnen Krankenhäuser, bevor Sie diesen Adapter verwenden.',
    },
    own: {
      who: 'nur mit den Daten dieses Krankenhauses',
      advice: 'Für die Fälle dieses Krankenhauses ist ein Modell besser, das nur mit dessen Daten trainiert wurde.',
    },
  },
  besideNoise: {
    who: ' und ohne Differential Privacy',
    advice: 'Differential Privacy senkt die Genauigkeit, was dieses Ergebnis erklären kann.',
  },
  advice:
    'Prüfen Sie, ob die richtigen Spalten gewählt sind und ein Mensch die erwartete Ausgabe aus dem Text ableiten könnte. Trainieren Sie dann mit mehr Zeilen, länger oder mit einem größeren Modell. Senken Sie die Lernrate, falls der Trainingsverlust gestiegen ist.',
  heldOut: ' (nicht im Training verwendet)',
  chosen: ' Wurde das Modell mit einigen dieser Zeilen trainiert, ist das Ergebnis zu optimistisch.',
  fewWritten: 'Das Modell wurde an {{rows}} ausgewertet, zu wenig für ein verlässliches Ergebnis. ',
  before: 'Vor dem Training war die Perplexität {{untrained}}. ',
  beforeOnSome:
    'Auf einem Teil dieser Zeilen war die Perplexität vor dem Training {{untrained}} und ist danach {{trained}}. ',
  few: {
    sentence: 'Zu wenige Testzeilen für ein verlässliches Ergebnis: {{right}} richtig.',
    detail: 'Auf ähnlichen Daten kann die Genauigkeit {{interval}} betragen. Testen Sie mit mehr Zeilen.',
  },
  guessing: {
    sentence:
      'Das Modell hat nichts gelernt: {{right}} Testzeilen sind richtig ({{share}}); immer das häufigste Label vorherzusagen, erreicht {{commonest}}.',
    detail: '{{advice}}',
  },
  unclear: {
    sentence:
      'Ob das Modell etwas gelernt hat, ist unklar: {{right}} Testzeilen sind richtig ({{share}}); immer das häufigste Label vorherzusagen, erreicht {{commonest}}.',
    detail: 'Ein größerer Testdatensatz kann Klarheit schaffen. {{advice}}',
  },
  ranked: {
    sentence:
      'Das Modell ist nicht eindeutig besser, als immer das häufigste Label vorherzusagen ({{commonest}}): {{right}} Testzeilen sind richtig ({{share}}).',
    detail:
      'Das Modell hat etwas gelernt: Bei {{ranked}} der Paare bewertet es eine Zeile mit einem Label höher als eine Zeile ohne dieses Label (AUROC). Verwenden Sie die Wahrscheinlichkeiten statt der vorhergesagten Labels.',
  },
  onOwnLabels:
    'Für diesen Vergleich sind die Testzeilen so gewichtet, dass jedes Krankenhaus seine eigenen Label-Häufigkeiten hat.',
  byAuroc:
    'Der Unterschied beträgt {{difference}} (95-%-KI {{between}}). F1 wird nicht verglichen, weil schon eine stets positive Vorhersage den F1-Wert eines rein lokalen Modells übertrifft.',
  gain: {
    sentence: 'Föderiertes Training war besser: {{together}} gegenüber {{alone}} {{who}}.',
    detail:
      'Auf denselben {{rows}} Testzeilen beträgt der Unterschied {{difference}} Prozentpunkte (95-%-KI {{between}}).',
  },
  noGain: {
    sentence: 'Föderiertes Training brachte keinen klaren Unterschied: {{together}} gegenüber {{alone}} {{who}}.',
    detail: 'Auf {{rows}} Testzeilen beträgt der Unterschied {{difference}} Prozentpunkte (95-%-KI {{between}}).',
  },
  worse: {
    sentence: 'Föderiertes Training war schlechter: {{together}} gegenüber {{alone}} {{who}}.',
    detail:
      'Auf denselben {{rows}} Testzeilen beträgt der Unterschied {{difference}} Prozentpunkte (95-%-KI {{between}}). {{advice}}',
  },
  measured: {
    sentence: 'Die Genauigkeit beträgt {{share}} auf den Testzeilen{{heldOut}}: {{right}} richtig.',
    detail: 'Auf ähnlichen Daten sind {{interval}} zu erwarten (95-%-KI).',
  },
  unlearned: {
    sentence:
      'Das Modell hat nichts gelernt: Die Perplexität auf dem Testdatensatz ist {{perplexity}} und war vor dem Training {{untrained}}.',
    detail: '{{advice}}',
  },
  worsePerplexity: {
    sentence: 'Föderiertes Training war schlechter: Perplexität {{perplexity}} gegenüber {{alone}} {{who}}.',
    detail: 'Eine niedrigere Perplexität ist besser. {{advice}}',
  },
  perplexity: {
    sentence: 'Das Modell erreicht eine Perplexität von {{perplexity}} auf den Testzeilen{{heldOut}}.',
    detail: ofPerplexity,
  },
  perplexityTogether: {
    sentence:
      'Die Perplexität auf dem Testdatensatz ist {{perplexity}} bei föderiertem Training und {{alone}} {{who}}.',
    detail: ofPerplexity,
  },
};

export const verdict = {
  found_one: 'Das Modell fand {{found}} Fall mit „{{label}}“, bei {{alarms}} unter {{others}} negativen Zeilen.',
  found_other: 'Das Modell fand {{found}} Fällen mit „{{label}}“, bei {{alarms}} unter {{others}} negativen Zeilen.',
  noAlarm: 'keinem falsch positiven Ergebnis',
  alarms_one: '{{count}} falsch positiven Ergebnis',
  alarms_other: '{{count}} falsch positiven Ergebnissen',
  noCase:
    'Keine Testzeile hat das Label „{{label}}“, daher ist die Sensitivität nicht messbar. Es kam zu {{alarms}} in {{rows}}.',
  expect: 'Auf ähnlichen Daten ist eine Sensitivität von {{found}} zu erwarten (95-%-KI).',
  expectBoth:
    'Auf ähnlichen Daten sind eine Sensitivität von {{found}} und ein positiver Vorhersagewert von {{right}} zu erwarten (95-%-KI).',
  fewCases: 'Für ein verlässliches Ergebnis gibt es zu wenige positive Fälle.',
  chance: 'Dieses Ergebnis ist nicht eindeutig besser als der Zufall.',
  uncalibrated:
    'Mit Differential Privacy sagt das Modell das wahrscheinlichste Label vorher, und seine Wahrscheinlichkeiten sind nicht kalibriert.',
  unusable:
    'Dieses Modell ist nicht verwendbar. Sein Test zeigt, dass es für jeden Text dasselbe vorhersagt oder nicht besser ist als ein Verfahren ohne Training.',
  only: 'Das Modell sagt „{{label}}“ für alle {{rows}} vorher',
  baseline: {
    better: 'Das Modell übertrifft die Wortzählungs-Baseline (TF-IDF)',
    chance: 'Das Modell liegt über der Wortzählungs-Baseline (TF-IDF), aber nicht eindeutig über dem Zufallsniveau',
    worse: 'Die Wortzählungs-Baseline (TF-IDF) übertrifft das Modell',
    ahead: 'Das Modell übertrifft die Wortzählungs-Baseline (TF-IDF) nicht eindeutig',
    level: 'Das Modell übertrifft die Wortzählungs-Baseline (TF-IDF) nicht',
    few: 'Für einen verlässlichen Vergleich mit der Wortzählungs-Baseline (TF-IDF) gibt es zu wenige Zeilen',
  },
  keywordSearch: {
    better: 'Das Modell übertrifft die Stichwortsuche',
    worse: 'Die Stichwortsuche übertrifft das Modell',
    level: 'Das Modell und die Stichwortsuche unterscheiden sich nicht eindeutig',
  },
  against: 'Das Modell erreicht {{own}}, die Baseline {{words}} ({{points}} Prozentpunkte, 95-%-KI {{between}}).',
  againstAuroc:
    'Die Wortzählungs-Baseline (TF-IDF) hat einen niedrigeren F1-Wert als eine stets positive Vorhersage; F1 wird daher nicht verglichen. Das Modell erreicht {{own}}, die Baseline {{words}} ({{points}}, 95-%-KI {{between}}).',
  trivial:
    'Die Wortzählungs-Baseline (TF-IDF) erreicht mit {{words}} weniger als eine konstante Vorhersage und eignet sich daher nicht zum Vergleich.',
  folds:
    'Die Ergebnisse stammen aus {{folds}}-facher Kreuzvalidierung: Jede Zeile wurde von einem Modell beurteilt, das nicht mit ihr trainiert wurde.',
  moved:
    'Der Schwellenwert wurde auf eine Zielsensitivität von {{find}} % eingestellt. Vergleiche verwenden den Schwellenwert aus dem Training.',
  movedTo:
    'Der Schwellenwert wurde auf {{threshold}} verschoben. Vergleiche verwenden den Schwellenwert aus dem Training.',
  unread: '{{share}} des Textes wurden abgeschnitten und nicht gelesen.',
  suspect:
    'Wahrscheinliche Ursache: {{share}} des Textes wurden abgeschnitten und nicht gelesen. Erhöhen oder entfernen Sie das Limit für die Textlänge, und trainieren Sie erneut.',
};

export const remarks = {
  'steps-few':
    'Die Krankenhäuser machen insgesamt zu wenige Trainingsschritte, um viel zu lernen. Wählen Sie mehr Runden.',
  'rounds-shortened': 'Die Zahl der Runden wurde verringert, um die Trainingsdauer zu begrenzen.',
  'begun-again':
    'Das Training wurde mit kleinerer Lernrate neu gestartet, weil das Modell nichts lernte oder divergierte.',
  'learns-nothing-yet': 'Die erste Auswertung zeigte keinen klaren Lernfortschritt.',
  'worse-than-alone-yet':
    'Nach der ersten Runde war das föderierte Modell schlechter als die nur lokal trainierten Modelle.',
  'test-rows-repeated':
    'Einige Testzeilen gleichen Trainingszeilen ganz oder fast. Auf neuen Daten kann das Ergebnis schlechter sein.',
  'test-people-known':
    'Einige Patienten kommen im Trainings- und im Testdatensatz vor. Bei neuen Patienten kann das Ergebnis schlechter sein.',
  'labels-swapped':
    'Die Labels dieses Krankenhauses sind womöglich vertauscht: Ein gemeinsames Modell ordnet seine Texte umgekehrt ein. Prüfen Sie die Kodierung und Zuordnung der Labels. Halten Sie bei einem Fehler an und informieren Sie die Studienleitung, denn falsche Labels verschlechtern das Modell. Die Prüfung sendet nichts.',
  'english-encoder':
    'Das Basismodell hat nur Englisch gelernt, aber Trainingstexte sind in einer anderen Sprache verfasst.',
  'delta-large':
    'Der Parameter δ, die Wahrscheinlichkeit, dass die Datenschutzgarantie versagt, ist für so viele Patienten groß. Bitten Sie die Studienleitung um Bedingungen mit kleinerem δ.',
  'not-calibrated':
    'Mit Differential Privacy sagt das Modell das wahrscheinlichste Label vorher, und seine Wahrscheinlichkeiten sind nicht kalibriert. Eine am Validierungsdatensatz angepasste Schwelle wäre nicht durch Differential Privacy geschützt.',
  'earlier-adapter':
    'Epsilon gilt nur für dieses Training. Der neue Adapter kann auch verraten, was der frühere Adapter über einzelne Patienten gelernt hat.',
  'text-truncated_one': '{{count}} von {{all}} Texten ist länger als {{maxTokens}} Token und wurde gekürzt.',
  'text-truncated_other': '{{count}} von {{all}} Texten sind länger als {{maxTokens}} Token und wurden gekürzt.',
  'engine-fallback':
    'Die GPU oder die bevorzugte Rechen-Engine ist ausgefallen, daher hat eine langsamere Engine auf der CPU übernommen.',
  'long-run': 'Die geschätzte Trainingsdauer lag über einer halben Stunde.',
  'comparisons-skipped':
    'Die Vergleiche mit lokalem und zentralem Training wurden übersprungen. Sie trainieren ohne Differential Privacy, und dieser Datensatz hat ein Privacy-Budget.',
  'permission-ends': 'Die Erlaubnis zur Nutzung dieses Datensatzes läuft bald ab. Läufe werden dann beendet.',
  'people-few':
    'Die Daten enthalten für dieses ε zu wenige Patienten, daher lernt das Modell möglicherweise wenig oder nichts. Verwenden Sie mehr Daten oder ein größeres ε.',
  'positives-few':
    'Ein Label hat für dieses ε wenige positive Fälle, daher lernt das Modell darüber möglicherweise wenig.',
  'cases-few':
    'Der Testdatensatz enthält zu wenige Fälle des seltenen Labels, um die Sensitivität verlässlich zu messen.',
  'shielding-slower': 'Abgeschirmtes Training ist hier langsamer als Training ohne Beschleuniger.',
  'budget-ignored':
    'Das Zeitbudget bleibt unberücksichtigt, weil das Rauschen der Differential Privacy auf die volle Zahl der Schritte abgestimmt ist.',
  'masked-anew':
    'Die De-Identifizierung wurde seit dem Start dieses Laufs aktualisiert und schwärzt manche Wörter nun anders. Der Lauf wird mit denselben Zeilen und derselben Art der Schwärzung fortgesetzt, aber seine Ergebnisse können leicht abweichen.',
  'recipe-retired':
    'Dieser Lauf begann vor Cloister 0.5.0. Er wird ab seinem Checkpoint mit dem heutigen Trainingscode fortgesetzt. Seine Zahlen können daher von denen eines ununterbrochenen Laufs abweichen.',
  'recipe-retired-private':
    '$t(remarks.recipe-retired) Die restlichen Schritte verbrauchen weiteres Privacy-Budget, bis zum geplanten ε.',
  'linear-sample':
    'Der lineare Extraktor verwendet eine Stichprobe der Texte, weil nicht mehr in den Arbeitsspeicher passen.',
  'linear-stage-abandoned':
    'Die lineare Stufe wurde aufgegeben, weil ein Krankenhaus ausgefallen ist, abgelehnt hat, seine Daten geändert oder ungültige Zahlen gesendet hat. Das Training läuft ohne Wortmerkmale weiter, und das Modell kann ungenauer sein.',
  'local-only-restarted':
    'Das Training nur mit den Daten dieses Krankenhauses wurde mit kleinerer Lernrate neu gestartet, weil das Modell anfangs nichts lernte.',
  'contribution-stands-out':
    'Das Update eines Krankenhauses war ein Ausreißer. Prüfen Sie die Daten und Labels dieses Krankenhauses.',
  late: 'Ein Update kam zu spät an, daher wurde seine Runde ohne es fortgesetzt.',
  duplicate:
    'Ein Update wurde nicht verwendet, weil für seine Runde schon ein anderes desselben Krankenhauses gezählt war.',
  'message-refused': 'Der Server hat die Nachricht eines Krankenhauses abgelehnt und nicht verwendet.',
  'counts-withheld':
    'Dieses Krankenhaus hat der Studie seine Zahlen oder seine eigenen Ergebnisse nicht gesendet, weil sie zu viel verraten könnten.',
  'sum-not-exact':
    'Dieses Krankenhaus hat zu einer Summe keine exakten Werte beigetragen, weil sich die Summe einer anderen Studie über dieselben Patienten davon abziehen ließe.',
  'consent-refused':
    'Laut den Daten haben einige der enthaltenen Patienten die Einwilligung verweigert. Klären Sie das mit Ihrer datenverantwortlichen Person.',
  'rows-restricted':
    'Die Daten kennzeichnen einige ihrer Zeilen als vertraulich. Klären Sie das mit Ihrer datenverantwortlichen Person.',
  'flower-refused':
    'Dieses Krankenhaus hat eine Nachricht des Flower SuperLink abgelehnt, weil sie nicht zur Studie passte. Wiederholt sich das, informieren Sie die Studienleitung.',
  'pad-book-small':
    'Das Schlüsselbuch dieses Krankenhauses reicht vielleicht nicht für die ganze Studie. Bitten Sie die Studienleitung rechtzeitig um ein weiteres.',
  'pad-restored':
    'Dieses Schlüsselbuch wurde kopiert oder aus einer Sicherung wiederhergestellt. Die Teile, die der Server schon verwendet hatte, wurden übersprungen und werden nicht erneut verwendet.',
  'pad-skipped':
    'Ein Teil des Schlüsselbuchs wurde nach einem Absturz übersprungen, damit kein Byte zweimal verwendet wird.',
};
