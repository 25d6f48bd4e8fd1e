// The German text of structured extraction.

export const forms = {
  extractor: 'linearer Extraktor',
  fields: 'Felder',
  types: { number: 'Zahl', date: 'Datum', boolean: 'ja/nein', text: 'kurzer Text' },
  field: '{{name}}: {{type}}',
  inUnit: 'Zahl in {{unit}}',
  reached: 'Das Modell hat {{right}} von {{examples}} Formularen fehlerfrei ausgefüllt ({{share}}).',
  few: 'Zu wenige Testformulare für ein verlässliches Ergebnis: {{right}} von {{examples}} fehlerfrei.',
  briefly: '{{right}} von {{examples}} Formularen richtig',
  interval: 'Das 95-%-Konfidenzintervall ist {{interval}}.',
  baseline:
    'Eine Stichwortregel, die den ersten Wert nach dem Namen jedes Felds nimmt, füllt {{share}} fehlerfrei aus.',
  linearBaseline:
    'Der lineare Extraktor, an die Trainingszeilen dieses Standorts angepasst, füllt {{share}} fehlerfrei aus.',
  linearHead: 'Linearer Extraktor',
  review: '{{toReview}} von {{values}} Werten sind zur Prüfung markiert ({{share}}).',
  unmarked: 'Falsche Werte unter den übrigen: {{wrong}} ({{share}}).',
  wholeForms: 'Ganze Formulare richtig',
  valueF1: 'F1 der angegebenen Werte',
  valueF1Note: 'über alle Felder',
  title: 'Ergebnisse je Feld',
  help: '„Richtig“ schließt ein zutreffendes „nicht angegeben“ ein. „Falsch“ ist ein anderer Wert, „Übersehen“ ist kein Wert, obwohl der Brief einen nennt, und „Erfunden“ ist das Gegenteil. Eine Zahl ist innerhalb der Toleranz nach ± richtig.',
  heads: {
    field: 'Feld',
    right: 'Richtig',
    interval: '95-%-Intervall',
    stated: 'Angegeben',
    wrong: 'Falsch',
    missed: 'Übersehen',
    invented: 'Erfunden',
    baseline: 'Stichwortregel',
  },
  table: { passage: 'Textstelle', confidence: 'Konfidenz', review: 'Prüfung', row: 'Zeile', letters: 'Briefe' },
  doubts: {
    unsure: 'geringe Konfidenz',
    range: 'Teil eines Bereichs',
    bound: 'nur eine Grenze',
    unit: 'Einheit nicht umgerechnet',
    ambiguous: 'auf zwei Arten lesbar',
    rounded: 'gerundet',
    limits: 'außerhalb der Grenzen',
    partial: 'nur teilweise gelesen',
    size: 'ungewöhnliche Größenordnung',
    context: 'ungewohnte Formulierung',
    unread: 'erwähnt, aber kein Wert gelesen',
    rival: 'der Text nennt einen zweiten Wert',
    person: 'betrifft womöglich eine andere Person',
    time: 'womöglich ein anderer Zeitpunkt oder ein Ziel',
    uncertain: 'als unsicher angegeben',
    negation: 'unklar, ob verneint',
  },
  values: { yes: 'ja', no: 'nein', notStated: 'nicht angegeben' },
  toReview: 'Zur Prüfung markierte Werte: {{count}}.',
  methods: {
    extractor:
      'Ein lineares Modell wählte den Wert jedes Felds oder „nicht angegeben“ unter den Zahlen, Datumsangaben und Wörtern eines Dokuments anhand der umgebenden Wörter. Die Felder waren {{fields, clauses}}.',
    generative:
      'Das Modell füllte die Felder mit Constrained Decoding, sodass jede Zahl, jedes Datum und jeder Text ein Zitat war. Lange Dokumente wurden in überlappenden Fenstern gelesen. Die Felder waren {{fields, clauses}}.',
    tolerance: 'Eine Zahl galt bis zur Hälfte der letzten Dezimalstelle ihres Felds als richtig.',
    linearBaseline:
      'Zum Vergleich diente ein lineares Modell, das unter denselben Kandidaten wählte und an jedem Standort allein angepasst wurde.',
    federated: 'Es wurde von {{sites}} aus Summen ihrer Gradienten mit sicherer Aggregation angepasst.',
    measures:
      'Eine Zahl galt bis zur Hälfte der letzten Dezimalstelle ihres Felds als richtig. Zum Vergleich diente eine Stichwortregel, die den ersten Wert nach dem Namen des Felds nahm.',
  },
  terms: {
    fields:
      '{{fields, clauses}}. Ihre Tabelle braucht für jedes Feld eine Spalte, in der eine leere Zelle „nicht angegeben“ bedeutet',
    trains:
      'ein linearer Extraktor, der jeden Wert unter den Zahlen, Datumsangaben und Wörtern eines Texts auswählt. Er wird an die Zeilen aller Krankenhäuser angepasst, das Sprachmodell wird nicht trainiert',
    abandoned:
      'fällt ein Krankenhaus während der Anpassung dauerhaft aus, endet die Studie ohne Modell, weil eine Wiederholung der Summen den Beitrag dieses Krankenhauses offenlegen könnte',
    dates:
      'dieses Formular hat ein Datumsfeld, daher werden die Datumsangaben in Ihren Texten vor der Schwärzung gelesen. Kein Datum wird gesendet oder im Modell gespeichert',
    datesLearned:
      'dieses Formular hat ein Datumsfeld, daher werden die Datumsangaben in Ihren Texten vor der Schwärzung gelesen. Das Modell wird mit ihnen trainiert und kann sie sich merken',
    linearBaseline: 'einen linearen Extraktor, der nur an Ihre Zeilen angepasst wird',
    wordList:
      'das entstehende Modell enthält die Wörter, die in den Texten von mindestens {{people}} Personen an derselben Position stehen, etwa vor einer Zahl, mit Gewichten, die zeigen, mit welchen Feldern sie zusammenhängen. Haben Ihre Daten keine Patienten-ID, zählt jede Zeile als eine Person',
    waitsForAll: 'keine: jede Summe wartet auf alle teilnehmenden Krankenhäuser',
    counts: 'einmal: die Zahl Ihrer Zeilen und Personen, und wie viele Zeilen jedes Feld angeben',
    countsByValue:
      'einmal: die Zahl Ihrer Zeilen und Personen, für wie viele Zeilen und Personen jedes Feld angegeben ist und wie viele Personen jede Option haben',
    wordSums:
      'für jedes Merkmal des Extraktors (ein Wort und seine Position oder die Größe einer Zahl), in den Texten wie vieler Personen es vorkommt, ohne erkannte Identifikatoren; danach etwa vierzig Summen von Verlusten und Gradienten mit jeweils bis zu {{size, bytes}}',
    wordSumsAndCues:
      'für jedes Merkmal des Extraktors (ein Wort und seine Position oder die Größe einer Zahl), in den Texten wie vieler Personen es vorkommt, ohne erkannte Identifikatoren, und bei wie vielen es den Wert eines Feldes erklärt; außerdem etwa sechzig Summen von Verlusten und Gradienten mit jeweils bis zu {{size, bytes}}',
    wordSumsAndProfile:
      '{{sums}}. Um ungewöhnliche Werte zur Prüfung zu markieren, zusätzlich für jedes Feld: bei wie vielen Personen jedes dieser Wörter und jede Einheit neben dem Wert steht, wie viele eine Zahl jeder Größe haben (in Stufen von etwa 18 %), bei wie vielen der Wert verneint oder unsicher ist oder eine frühere Zeit oder eine andere Person betrifft, und bei wie vielen jede Prüfregel anschlägt',
    wordSumsReveal:
      'Der Server sieht die Merkmale durch einen Schlüssel verschleiert, den nur die Krankenhäuser und die Studienleitung haben. Er erfährt, welche in den Texten von mindestens {{people}} Personen vorkommen. Ein Server, der vom Protokoll abweicht, könnte aus den Gradienten etwas über einzelne Zeilen erfahren, deren Inhalt zeigen kann, welches Krankenhaus sie hat',
    testCounts:
      'nach dem Training: wie viele Werte und ganze Formulare Ihres Testdatensatzes richtig, falsch, übersehen, erfunden oder zur Prüfung markiert sind, für {{models, list}}',
    validationCounts:
      'wie viele Werte und ganze Formulare aller Ihrer Zeilen richtig, falsch, übersehen, erfunden oder zur Prüfung markiert sind, für {{models, list}}',
    keywordRule: 'eine Stichwortregel',
  },
};

export const formNotes = {
  'fields-skipped':
    'Diese Felder des Data Dictionary haben einen Typ, der sich nicht extrahieren lässt, und werden weggelassen: {{names}}.',
  'values-absent_one':
    '{{count}} von {{stated}} Trainingswerten für „{{field}}“ wurde in seinem Brief nicht gefunden, daher kann das Modell nicht daraus lernen.',
  'values-absent_other':
    '{{count}} von {{stated}} Trainingswerten für „{{field}}“ wurden in ihren Briefen nicht gefunden, daher kann das Modell nicht daraus lernen.',
  'unit-missing':
    'Das Feld „{{field}}“ hat keine Einheit, aber die Briefe nennen seine Werte in {{written}}. Werte in anderen Einheiten werden nur umgerechnet, wenn das Formular eine Einheit angibt.',
  'unit-differs':
    'Das Feld „{{field}}“ hat die Einheit {{unit}}, aber die Briefe nennen seine Trainingswerte in {{written}}. Rechnen Sie die Werte in der Tabelle um, oder korrigieren Sie die Einheit im Formular.',
  'forms-empty_one':
    '{{count}} Trainingszeile hat ein leeres Formular und wird als „nichts angegeben“ gelernt. Entfernen Sie sie, wenn niemand sie ausgefüllt hat.',
  'forms-empty_other':
    '{{count}} Trainingszeilen haben ein leeres Formular und werden als „nichts angegeben“ gelernt. Entfernen Sie die, die niemand ausgefüllt hat.',
  'dates-kept':
    'Das Formular hat ein Datumsfeld, daher werden Datumsangaben nicht geschwärzt. Der lineare Extraktor speichert kein Datum, ein generatives Modell kann sich aber Datumsangaben merken.',
  'forms-unfilled_one': '{{count}} Zeile wird weggelassen, weil niemand ihr Formular ausgefüllt hat.',
  'forms-unfilled_other': '{{count}} Zeilen werden weggelassen, weil niemand ihre Formulare ausgefüllt hat.',
};
