// German descriptions of what a hospital sends in a study and who can read it.

export const disclosures = {
  presence:
    'durchgehend: der Name Ihres Krankenhauses, ob es verbunden ist, und Protokollnachrichten ohne Patientendaten',
  rowCount: 'zu Beginn: mit wie vielen Zeilen Sie trainieren',
  rowCountAndProgress: 'je Runde: mit wie vielen Zeilen Sie trainieren und wie weit Ihr Training ist',
  rowTotal: 'vor dem ersten Schritt: mit wie vielen Zeilen Sie trainieren',
  labelCounts: 'vor dem ersten Schritt: wie viele Ihrer Zeilen jedes Label haben',
  labelCountsEachRound: 'je Runde: wie viele Ihrer Zeilen jedes Label haben',
  loss: 'je Runde: der mittlere Verlust Ihres Trainings',
  adapter: 'je Runde: der von Ihnen trainierte Adapter ({{size, bytes}})',
  adapterWithRows: 'je Runde: der von Ihnen trainierte Adapter ({{size, bytes}}) und die Zahl Ihrer Zeilen',
  adapterWithLoss:
    'je Runde: der von Ihnen trainierte Adapter ({{size, bytes}}), die Zahl Ihrer Zeilen und der mittlere Verlust',
  adapterReveals: 'Ein Adapter kann Informationen über die Patienten preisgeben, mit deren Daten er trainiert wurde',
  rowsAreExact: 'Die Zahl der Zeilen ist exakt, und Differential Privacy deckt sie nicht ab',
  gradient: 'je Schritt: ein Gradient ({{size, bytes}}) aus {{rows}} oder mehr Ihrer Zeilen und ihr mittlerer Verlust',
  summedGradient:
    'je Schritt: ein Gradient ({{size, bytes}}) aus Ihrem Anteil an den Zeilen des Schritts und ihr mittlerer Verlust',
  noisyGradient: 'je Schritt: ein Gradient ({{size, bytes}}) mit Ihrem Anteil am Rauschen für Differential Privacy',
  gradientReveals:
    'Aus Gradienten weniger Zeilen lassen sich Text und Labels rekonstruieren. Die anderen Krankenhäuser können den mittleren Gradienten jedes Schritts berechnen',
  headGradient:
    'in den ersten {{steps}} Schritten: ein Gradient des Klassifikationskopfs über bis zu {{rows}} Ihrer Zeilen',
  ifAbandoned: 'das Folgende wird nur gesendet, wenn die lineare Stufe abgebrochen wird: {{content}}',
  headGradientReveals:
    'Ein Gradient des Kopfs zeigt, wie viele seiner Zeilen jedes Label haben. Hat nur eine Zeile ein Label, kann jemand, der diesen Text besitzt, sie wiedererkennen',
  validationMetrics:
    'je Runde: die Größe Ihres Validierungsdatensatzes sowie Verlust und Genauigkeit des gemeinsamen Modells darauf',
  states:
    'einmal: die Hidden States des Modells in Schicht {{layer}} für jeden Ihrer Trainings- und Validierungstexte, mit seiner Länge und seinem Label oder seiner Antwort',
  statesByPerson:
    'einmal: die Hidden States des Modells in Schicht {{layer}} für jeden Ihrer Trainingstexte, mit seiner Länge, seinem Label oder seiner Antwort und der Angabe, welche Texte zu einer Person gehören',
  statesWithFolds:
    'einmal: die Hidden States des Modells in Schicht {{layer}} für jeden Ihrer Trainings- und Validierungstexte, mit seiner Länge, seinem Label und der Angabe, welche Trainingstexte zu einer Person oder zu einem Teil der Kreuzvalidierung gehören',
  textWords:
    'zu jedem dieser Texte: seine Wörter in alphabetischer Reihenfolge, ohne die gefundenen Identifikatoren, und welche davon verneint sind oder Angehörige betreffen',
  textWordsKept: 'Der Server kann die Wörter jedes Textes lesen',
  textWordsReveal:
    'Der Server kann die Wörter jedes Textes lesen. Die Krankenhäuser und die Studienleitung erhalten das Modell und die TF-IDF-Baseline, die nur Wörter und Zeichen-n-Gramme gewichten, die bei {{people}} oder mehr Personen vorkommen',
  questionWords: 'zu jeder Frage: ihre Wörter, in derselben Form',
  statesReveal:
    'Aus Hidden States lässt sich Text wiederherstellen; sie sind daher so schutzbedürftig wie Ihre Patientendaten',
  questionStates: 'wenn Sie das Modell fragen: die Hidden States Ihrer Frage',
  linearSums:
    'in der linearen Stufe und nach jeder Runde des Fine-Tunings: einige Dutzend Summen von jeweils bis zu {{size, bytes}}, mit den Zahlen Ihrer Zeilen, Personen und Labels, dem Mittel der Vektoren des Modells, Verlusten und Gradienten',
  linearSumsReveal:
    'Ein Server, der vom Protokoll abweicht, könnte mit diesen Summen etwas über einzelne Zeilen herausfinden, deren Inhalt verraten kann, welches Krankenhaus sie hat',
  validationLoss:
    'nach jeder Runde: die Zahlen der Zeilen und Tokens Ihres Validierungsdatensatzes und der Gesamtverlust des Modells darauf',
  validationMatches:
    'nach jeder Runde: die Zahlen der Zeilen, Personen und Tokens Ihres Validierungsdatensatzes, der Gesamtverlust des Modells darauf und die Summen, aus denen sein F1-Wert und dessen Standardfehler berechnet werden',
  scoreHistograms: 'Histogramme zurückgehaltener Scores nach Label',
  scoreHistogramsReveal:
    'Eine Zeile, die allein in ihrer Klasse des Histogramms liegt, zeigt ihren Score und ihr Label, aber weder ihren Text noch ihr Krankenhaus',
  wordSums: 'bei wie vielen Personen jedes Wort und Zeichen-n-Gramm außerhalb der gefundenen Identifikatoren vorkommt',
  wordSumsReveal:
    'Der Server sieht die Wörter und n-Gramme mit einem Schlüssel verschleiert, den nur die Krankenhäuser und die Studienleitung haben. Er erfährt, welche davon bei {{people}} oder mehr Personen vorkommen und in wie vielen Zeilen je Label sie stehen',
  wordSumsRevealPeople:
    'Der Server sieht die Wörter und n-Gramme mit einem Schlüssel verschleiert, den nur die Krankenhäuser und die Studienleitung haben. Er erfährt, welche davon bei {{people}} oder mehr Personen vorkommen, und bei wie vielen Personen und Zeilen je Label, auch wenn es nur wenige sind. Verneinte und auf Angehörige bezogene Wörter werden getrennt gezählt. Die Krankenhäuser und die Studienleitung erhalten die TF-IDF-Baseline, die alle diese Wörter für jedes Label gewichtet, das {{people}} oder mehr Personen haben',
  feasibility: 'vor dem Training: wie viele Zeilen und Personen Sie haben und wie viele Zeilen jedes Label haben',
  feasibilityReveals:
    'Zahlen unter {{smallest}} werden der Studienleitung und den Krankenhäusern nicht gezeigt. Das Training beginnt erst, wenn die Studienleitung es startet',
  testCounts: 'nach dem Training: Fallzahlen und Score-Histogramme auf Ihrem Testdatensatz, für {{models, list}}',
  validationCounts: 'Fallzahlen und Score-Histogramme auf allen Ihren Zeilen, für {{models, list}}',
  withUnits: '{{content}}, mit der Zahl der Patienten und der Ähnlichkeit ihrer Zeilen untereinander',
  withOwnAuroc:
    'Ihre eigene AUROC und deren Genauigkeit, gewichtet mit Ihren Zahlen positiver und negativer Zeilen, jeweils auf ein Vielfaches von {{smallest}} aufgerundet',
  withLeakedRows:
    'die Zahl der Testzeilen, die wegen einer Überschneidung mit Ihren Trainingszeilen ausgelassen werden, oder nur, dass es weniger als {{smallest}} sind',
  withSubgroups:
    'die richtigen und falschen Vorhersagen des Studienmodells in den Subgruppen {{subgroups}}, außer wo ein Label weniger als {{smallest}} Zeilen hat',
  withTrivialResponses:
    '{{content}}, sowie die Ergebnisse für das Kopieren der Eingabe und für die häufigste Antwort mit ihren Varianzen',
  withFieldCounts:
    '{{content}}, einschließlich der Zahl gültiger JSON-Antworten und der Zahl erwarteter, erzeugter und richtiger Werte nur in diesen Feldern: {{fields}}',
  ownTestCounts: 'nur wenn Sie es beim Beitritt erlauben: dieselben Zahlen für Ihr Krankenhaus allein',
  names: {
    'row-count': 'die Zahl der Zeilen',
    'label-counts': 'Label-Häufigkeiten',
    'training-loss': 'den Trainingsverlust',
    adapter: 'Adapter',
    gradient: 'Gradienten',
    'head-gradient': 'Gradienten des Kopfs',
    'validation-metrics': 'Validierungskennzahlen',
    'hidden-states': 'Hidden States von Texten',
    'text-words': 'Wörter von Texten',
    'question-words': 'Wörter von Fragen',
    'question-states': 'Hidden States von Fragen',
    'linear-sums': 'Summen für die linearen Modelle',
    'validation-sums': 'Summen über den Validierungsdatensatz',
    'score-histograms': 'Score-Histogramme',
    'word-sums': 'Worthäufigkeiten',
    'feasibility-counts': 'Fallzahlen zur Machbarkeit',
    'test-counts': 'Testergebnisse',
    'own-test-counts': 'namentliche Testergebnisse (wenn Sie es erlauben oder allein validieren)',
    presence: 'den Verbindungsstatus',
  },
  serverView: {
    own: 'Von Ihrem Krankenhaus allein: {{names, list}}',
    totals: 'Nur als Summe mehrerer Krankenhäuser: {{names, list}}',
    covered: 'Differential Privacy deckt die {{names, list}} ab',
  },
  models: {
    study: 'das Modell der Studie',
    linear: 'dessen lineare Stufe',
    baseline: 'eine Baseline',
    localOnly: 'ein Modell, das Sie nur mit Ihren Zeilen trainieren',
  },
  readers: { server: 'der Server', office: 'die Studienleitung', hospitals: 'die anderen Krankenhäuser' },
  protections: {
    clear: 'Lesezugriff auf all das: {{readers, list}}',
    'secure-sum':
      'All das wird mit sicherer Aggregation gesendet: Der Server sieht nur die Summe von {{minimum}} oder mehr Krankenhäusern und teilt Ergebnisse mit den Mitgliedern der Studie',
    sealed:
      'Das ist für {{readers, list}} verschlüsselt; der Server kann es nicht lesen, aber aus Rechenzeiten und Summen schätzen',
  },
  covered: 'Differential Privacy (ε) deckt diese Daten ab',
  notCovered: 'Differential Privacy (ε) deckt diese Daten nicht ab',
};
