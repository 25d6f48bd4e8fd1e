// German text for a study's pooled counts: feasibility, test results and validation.

export const counts = {
  terms: {
    validators:
      'Diese Krankenhäuser trainieren nicht, sondern testen das Modell auf allen eigenen Zeilen: {{names, list}}; diese Zahlen werden getrennt addiert',
    mayValidate: 'die Studienleitung kann Krankenhäuser einladen, die das Modell nur zum Testen erhalten',
    given: 'keines: Der Adapter {{name}} wird auf allen Ihren Zeilen getestet',
    youValidate: 'keines: Sie erhalten das Modell und testen es auf allen Ihren Zeilen',
    two: 'sichere Aggregation schützt bei zwei Krankenhäusern wenig: Jedes kann die Zahlen des anderen errechnen',
    single:
      'für ein einzelnes Krankenhaus ist keine sichere Aggregation möglich: Der Server sieht die Zahlen von {{names, list}}, die Studienleitung die Kennzahlen mit Namen',
    exact: 'der Server sieht die exakten Summen der Zeilen und Labels, auch solche unter {{smallest}}',
    rounded:
      'wenn eine Ihrer Fallzahlen vor dem Training unter {{smallest}} liegt, werden sie und alle Ihre Zahlen je Label vor dem Senden zufällig auf Vielfache von {{smallest}} gerundet',
    listsRows:
      'die Histogramme haben bis zu 4.096 Klassen, sodass ihre Summe fast eine Liste der Testzeilen mit Score und Label ist. Der Server sieht diese Summe',
    grouped:
      'die Histogramme enthalten nur die mittleren Scores von Gruppen aus mindestens {{smallest}} Ihrer Testzeilen, und wie viele Zeilen jeder Gruppe das Label haben. Haben alle Zeilen einer Gruppe dasselbe Label, könnte der Server es für eine Person erfahren, von der er weiß, dass sie zur Gruppe gehört. Die gepoolten Zahlen der Fälle und Fehler sind exakt, auch wenn sie klein sind',
    named:
      'Kennzahlen mit Namen werden nur gesendet, wenn alle Krankenhäuser der Summe es erlauben oder mindestens {{fewest}} ungenannt bleiben. Ein Krankenhaus bleibt ungenannt, wenn ein Label in seinen Testzeilen vorkommt, aber seltener als {{smallest}}-mal',
    weights:
      'bei wenigen Krankenhäusern könnte der Server deren gerundete Zahlen von Testfällen aus den Summen erschließen',
    rareLabels: 'Labels mit weniger als {{smallest}} Testfällen in Ihrem Krankenhaus fehlen in Ihren Kennzahlen',
    noNoise:
      'Differential Privacy (ε) gilt nicht für diese Zahlen. Ohne Differential Privacy trainierte Modelle werden nicht getestet, und ein Datensatz mit Privacy-Budget trägt keine Zahlen bei',
  },
  titles: {
    feasibility: 'Machbarkeit',
    results: 'Testergebnisse',
    pooled: 'Gepoolte Testergebnisse',
    validation: 'Externe Validierung',
  },
  waits: {
    feasibility: 'Die Zeilen werden gezählt: Warten auf {{names, list}}.',
    results: 'Das Modell wird getestet: Warten auf {{names, list}}.',
    validation: 'Das Modell wird validiert: Warten auf {{names, list}}.',
  },
  adding: 'Der Server addiert die Zahlen der Krankenhäuser.',
  later: 'Das Modell wird nach dem Training getestet.',
  held: 'Das Training beginnt, sobald die Studienleitung es startet.',
  calledOff: 'Die Studienleitung hat die Studie abgesagt. Es wurde nichts trainiert.',
  departed:
    'Keine Ergebnisse: Nach dem Austritt von {{names, list}} blieben zu wenige Krankenhäuser für die sichere Aggregation.',
  tooFew: 'Keine Ergebnisse: Für die sichere Aggregation haben zu wenige Krankenhäuser Zahlen beigetragen.',
  done: 'Der Server hat die Zahlen der Krankenhäuser addiert.',
  until: 'Am {{time}} wird die Studie ohne die fehlenden Krankenhäuser fortgesetzt.',
  untilAll: 'Die Summe braucht jedes Krankenhaus. Fehlt am {{time}} noch eines, wird keine Summe gebildet.',
  rows_one: '{{count}} Zeile',
  rows_other: '{{count}} Zeilen',
  total: 'Es gibt {{rows}} Zeilen in {{hospitals}} Krankenhäusern, davon {{test}} im Testdatensatz.',
  precision_one:
    'Mit {{cases}} Testfall von „{{label}}“ hätte eine Sensitivität von {{sensitivity}} ein 95-%-KI von {{range}}.',
  precision_other:
    'Mit {{cases}} Testfällen von „{{label}}“ hätte eine Sensitivität von {{sensitivity}} ein 95-%-KI von {{range}}.',
  aurocPrecision: 'Eine AUROC von {{auroc}} ließe sich auf ±{{margin}} genau schätzen.',
  formula: 'Dies ist das Score-Intervall nach Wilson (1927).',
  formulas: 'Diese Intervalle folgen Wilson (1927) sowie Hanley und McNeil (1982).',

  withheld:
    'Ein Krankenhaus mit weniger als {{rows}} Testzeilen sendet keine Testergebnisse, sodass ein Gesamtergebnis fehlen kann.',
  fewRows: 'Zu wenige Testzeilen, um ein Modell zu beurteilen: {{test}} in {{hospitals}} Krankenhäusern.',
  fewCases: 'Zu wenige Testfälle, um die Sensitivität zu beurteilen: {{labels}}.',
  more: '{{count}} weitere',
  needed: 'Eine verlässliche Auswertung braucht {{cases}} Testfälle je Label und {{rows}} Testzeilen.',
  fewToLearn: 'Diese Labels haben weniger als {{cases}} Trainingsfälle: {{labels}}.',
  rounded:
    'Zahlen unter {{smallest}} werden nicht gezeigt, die übrigen (≈) sind auf Vielfache von {{smallest}} abgerundet.',
  approximate:
    'Die Summen sind ungefähr (≈): Krankenhäuser mit einer Zahl unter {{smallest}} haben diese und ihre Zahlen je Label zufällig auf Vielfache von {{smallest}} gerundet.',
  rareLabels:
    'In den Ergebnissen eines einzelnen Krankenhauses fehlen Labels, die dort weniger als {{smallest}} Testfälle haben.',
  inSum: 'Einbezogene Krankenhäuser: {{names, list}}.',
  on: '{{figure}}, auf {{rows}} von {{names}}.',
  hospitals: '{{count}} Krankenhäusern',
  found: '{{found}} von {{cases}} Fällen mit „{{label}}“ gefunden (falsch positiv: {{alarms}})',
  fewToTell: 'Für ein verlässliches Ergebnis gibt es zu wenige Testzeilen oder Fälle.',
  exact: 'Diese Ergebnisse sind exakt: Differential Privacy (ε) gilt nicht für die Patienten im Testdatensatz.',
  intervals: 'In Klammern: 95-%-KI, nach außen gerundet.',
  roundedToo: 'Auch die Zahlen der Patienten und der positiven Fälle in diesen Hinweisen sind gerundet.',
  aurocWidened: 'Die AUROC beruht auf klassierten Scores; ihr Intervall ist entsprechend verbreitert.',
  aurocTooLow:
    'Sensitivität und Spezifität sind exakt und zeigen, dass die AUROC des Modells um mindestens {{shortfall}} unterschätzt wird.',
  aurocError: 'Die AUROC beruht auf klassierten Scores, mit einem geschätzten Fehler von bis zu {{error}}.',
  columns: {
    label: 'Label',
    training: 'Training und Validierung',
    test: 'Testdatensatz',
    all: 'Alle Zeilen',
    what: 'Modell',
    rows: 'Zeilen',
    sensitivity: 'Sensitivität',
    specificity: 'Spezifität',
    ppv: 'PPV',
    accuracy: 'Genauigkeit',
    macroF1: 'Makro-F1',
    forms: 'Ganze Formulare richtig',
    microF1: 'Mikro-F1',
    precision: 'Präzision',
    recall: 'Sensitivität',
    auroc: 'AUROC',
    within: 'AUROC innerhalb der Krankenhäuser',
    rouge1: 'ROUGE-1',
    rougeL: 'ROUGE-L',
    perplexity: 'Perplexität',
  },
  besideTrivial: 'ROUGE-1 wird mit der besten Antwort verglichen, die kein Modell braucht. {{lead}}',
  contenders: {
    model: 'Modell der Studie',
    tuned: 'Mit Schwellenwert je Krankenhaus',
    linear: 'Lineare Stufe',
    baseline: 'Wortzählungs-Baseline',
    untrained: 'Vor dem Training',
    alone: 'Nur lokal trainierte Modelle',
    copy: 'Kopieren der Eingabe',
    commonest: 'Häufigste Antwort je Krankenhaus',
    at: 'Bei {{hospital}}',
  },
} as const;
