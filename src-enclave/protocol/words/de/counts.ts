export const counts = {
  terms: {
    feasibility:
      'vor dem Training: wie viele Zeilen und Personen Sie haben und wie viele Zeilen je Antwort. Studienleitung und Krankenhäuser sehen die Summen, ohne Zahlen unter {{smallest}}; das Training wartet auf die Studienleitung',
    results:
      'nach dem Training: wie das Modell auf Ihren Testzeilen abschneidet, als Fallzahlen und Histogramme seiner Scores. Die Studienleitung und die beteiligten Krankenhäuser erhalten die gepoolten Kennzahlen',
    resultsToo:
      'Nach dem Training: wie das Modell auf Ihren Testzeilen abschneidet, als Fallzahlen und Histogramme seiner Scores. Sie alle erhalten die gepoolten Kennzahlen',
    baseline: 'Dasselbe für ein Vergleichsmodell',
    alone: 'Dasselbe für ein Modell, das Sie nur auf Ihren Zeilen trainieren',
    validators:
      'Diese Krankenhäuser trainieren nicht, sondern testen das Modell auf allen eigenen Zeilen: {{names, list}}; diese Zahlen werden getrennt addiert',
    mayValidate: 'Die Studienleitung kann Krankenhäuser einladen, die das Modell nur zum Testen erhalten',
    given:
      'nichts: Der Adapter {{name}} wird auf allen Ihren Zeilen getestet. Hinaus gehen Fallzahlen und Histogramme seiner Scores; Studienleitung und Krankenhäuser erhalten die gepoolten Kennzahlen',
    youValidate:
      'Sie trainieren nichts. Sie erhalten das Modell und testen es auf allen Ihren Zeilen; hinaus gehen nur Zahlen dazu',
    masked: 'Die Zahlen gehen maskiert hinaus: Der Server sieht nur die Summe von mindestens {{fewest}} Krankenhäusern',
    byHospital: 'Kennzahlen mit Ihrem Namen erhält die Studienleitung nur, wenn Sie es beim Beitritt erlauben',
    two: 'eine Summe aus zwei Krankenhäusern verbirgt wenig: Jedes der beiden kann die Zahlen des anderen errechnen',
    single:
      'es gibt keine schützende Summe: Der Server sieht die Zahlen von {{names, list}}, die Studienleitung die Kennzahlen mit Namen',
    exact: 'der Server sieht die exakten Summen der Zeilen und Labels, auch solche unter {{smallest}}',
    rounded:
      'wenn eine Ihrer Fallzahlen vor dem Training unter {{smallest}} liegt, werden sie und alle Ihre Zahlen je Label vor dem Senden zufällig auf Vielfache von {{smallest}} gerundet',
    listsRows:
      'die Histogramme haben bis zu 4.096 Klassen, sodass ihre Summe fast eine Liste der Testzeilen mit Score und Label ist. Der Server sieht diese Summe',
    grouped:
      'die Histogramme enthalten nur die mittleren Scores von Gruppen aus mindestens {{smallest}} Ihrer Testzeilen, und wie viele Zeilen jeder Gruppe das Label haben. Haben alle Zeilen einer Gruppe dasselbe Label, könnte der Server es für eine Person erfahren, von der er weiß, dass sie zur Gruppe gehört. Die gepoolten Zahlen der Fälle und Fehler sind exakt, auch wenn sie klein sind',
    named:
      'Kennzahlen mit Namen werden nur gesendet, wenn alle Krankenhäuser der Summe es erlauben oder mindestens {{fewest}} ungenannt bleiben. Ein Krankenhaus bleibt ungenannt, wenn ein Label in seinen Testzeilen vorkommt, aber seltener als {{smallest}}-mal',
    rareLabels: 'Labels mit weniger als {{smallest}} Testfällen in Ihrem Krankenhaus fehlen in Ihren Kennzahlen',
    noNoise:
      'diese Zahlen sind exakt, ε gilt für sie nicht. Modelle ohne Rauschen werden nicht mitgezählt, und ein Datensatz mit Datenschutzbudget trägt keine Zahlen bei',
  },
  titles: { feasibility: 'Ist die Studie machbar?', results: 'Wie gut ist das Modell?', validation: 'Validierung' },
  waits: {
    feasibility: 'Die Zeilen werden gezählt: Warten auf {{names, list}}.',
    results: 'Das Modell wird getestet: Warten auf {{names, list}}.',
    validation: 'Das Modell wird validiert: Warten auf {{names, list}}.',
  },
  adding: 'Die Zahlen werden addiert.',
  later: 'Das Modell wird nach dem Training getestet.',
  held: 'Das Training beginnt, sobald die Studienleitung es startet.',
  calledOff: 'Die Studienleitung hat die Studie abgesagt. Es wurde nichts trainiert.',
  tooFew: 'Keine Kennzahlen: Zu wenige Krankenhäuser haben Zahlen für eine schützende Summe beigetragen.',
  done: 'Die Zahlen sind addiert.',
  until: 'Am {{time}} geht es ohne sie weiter.',
  rows_one: '{{count}} Zeile',
  rows_other: '{{count}} Zeilen',
  enough: 'Die Fallzahl reicht: {{rows}} in {{hospitals}} Krankenhäusern, davon {{test}} zum Testen.',
  fewRows: 'Zu wenige Testzeilen, um ein Modell zu beurteilen: {{test}} in {{hospitals}} Krankenhäusern.',
  fewCases: 'Zu wenige Testfälle, um die Sensitivität zu beurteilen: {{labels}}.',
  more: '{{count}} weitere',
  needed: 'Nötig sind {{cases}} Testfälle je Antwort und {{rows}} Testzeilen.',
  margin: 'Findet das Modell 80 % von „{{label}}“, ist das 95-%-KI {{interval}}.',
  fewToLearn: 'Unter {{cases}} Fälle zum Lernen: {{labels}}.',
  rounded:
    'Zahlen unter {{smallest}} werden nicht gezeigt, die übrigen sind auf Vielfache von {{smallest}} abgerundet.',
  approximate:
    'Die Summen sind ungefähr: Krankenhäuser mit einer Zahl unter {{smallest}} haben ihre Zahlen je Label zufällig auf Vielfache von {{smallest}} gerundet.',
  rareLabels: 'In Kennzahlen mit Namen fehlen Labels mit weniger als {{smallest}} Testfällen in diesem Krankenhaus.',
  inSum: 'In der Summe: {{names, list}}.',
  on: '{{figure}}, auf {{rows}} von {{names}}.',
  hospitals: '{{count}} Krankenhäusern',
  found: '{{found}} von {{cases}} Fällen „{{label}}“ gefunden, Fehlalarme: {{alarms}}',
  fewToTell: 'Zu wenige Testzeilen oder Fälle für ein Urteil.',
  exact: 'Diese Kennzahlen haben kein Rauschen: Für die Personen in den Testzeilen gilt ε nicht.',
  intervals: 'In Klammern: 95-%-KI.',
  columns: {
    label: 'Antwort',
    training: 'Zum Trainieren',
    test: 'Zum Testen',
    all: 'Alle Zeilen',
    what: 'Modell',
    rows: 'Zeilen',
    cases: 'Fälle',
    found: 'Gefunden',
    falseAlarms: 'Fehlalarme',
    sensitivity: 'Sensitivität',
    specificity: 'Spezifität',
    ppv: 'PPV',
    accuracy: 'Genauigkeit',
    macroF1: 'Makro-F1',
    microF1: 'Mikro-F1',
    precision: 'Präzision',
    recall: 'Sensitivität',
    auroc: 'AUROC',
    rouge1: 'ROUGE-1',
    rougeL: 'ROUGE-L',
    perplexity: 'Perplexität',
    predicted: 'Mittlere Wahrscheinlichkeit',
    observed: 'Anteil der Fälle',
  },
  contenders: {
    model: 'Modell der Studie',
    tuned: 'Mit der Schwelle jedes Hauses',
    baseline: 'Worthäufigkeiten',
    untrained: 'Vor dem Training',
    alone: 'Jedes Haus allein',
    at: 'Bei {{hospital}}',
  },
} as const;
