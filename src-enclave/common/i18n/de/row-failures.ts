// The German error messages about rows, labels, splits and forms that cannot be used.

export const rowFailures = {
  schemaTooLarge: '{{name}} ergibt aufgelöst zu viele Definitionen. Behalten Sie nur die Felder des Formulars.',
  schemaInvalid: '{{name}} ist kein gültiges JSON Schema eines Formulars. Es {{problem}}.',
  schemaShape:
    'muss ein Objekt sein, dessen „properties“ die Felder sind und dessen Definitionen und Verweise gültig sind',
  formWithLabels: 'Die strukturierte Extraktion verwendet keine Liste von Labels. Wählen Sie die Spalten der Felder.',
  formFixed:
    'Das Formular steht fest und hat die Felder {{fields}}. Verwenden Sie diese Felder, ohne eine andere Formulardefinition.',
  formNeeded: 'Die strukturierte Extraktion braucht ein Formular. Wählen Sie $t(controls.schema).',
  schemaFile:
    '{{name}} ist keine Datei von höchstens 16 MB. Wählen Sie ein JSON Schema oder ein REDCap Data Dictionary.',
  schemaUnknown:
    '{{name}} ist weder ein JSON Schema noch ein REDCap Data Dictionary. Dieses hat die Spalten „Variable / Field Name“ und „Field Type“ und in der ersten Zeile die Record-ID. Wählen Sie eine andere Datei.',
  schemaNotJson:
    '{{name}} ist kein gültiges JSON. Suchen Sie nach Kommentaren, einfachen Anführungszeichen, einem Komma vor einer schließenden Klammer oder einem fehlenden Ende.',
  pattern: 'Das Muster „{{name}}“ {{problem}}',
  patternLength: 'muss 1 bis {{limit}} Zeichen haben.',
  patternComplex: 'ist zu komplex. Verringern Sie die Zahl der Wiederholungen.',
  patternEmpty: 'passt auf leeren Text. Es muss mindestens ein Zeichen verlangen.',
  patternSyntax: 'ist keine gültige RE2-Syntax. Rückverweise und Lookarounds werden nicht unterstützt.',
  patternClass: 'Das Muster „{{name}}“ hat eine unbekannte Klasse. Die Klassen sind: {{classes}}.',
  unfitId:
    'Die Spalte „{{column}}“ kann nicht die Kennung der Zeilen sein, weil {{why}}. Wählen Sie eine andere Spalte oder keine.',
  idInUse: 'sie schon anders verwendet wird',
  idTooLong: 'sie in Zeile {{row}} mehr als {{limit}} Zeichen hat',
  peopleTooFew:
    'Jede Person gehört zu genau einem Krankenhaus, und {{people}} Personen ließen sich nicht auf {{hospitals}} Krankenhäuser verteilen. Wählen Sie weniger Krankenhäuser oder mehr Daten.',
  foreignLabels:
    '{{name}} hat Labels, die diese Studie nicht verwendet: {{foreign}}. Die Labels der Studie sind: {{labels}}. Ordnen Sie Ihre Labels denen der Studie zu, oder wählen Sie die richtige Spalte.',
  labelListedTwice: 'Die Liste der Labels enthält einen Eintrag doppelt. Nennen Sie jedes Label einmal.',
  labelLists:
    'Die Label-Spalte von {{name}} enthält Listen von Labels, und jede Liste würde eine eigene Klasse. Wählen Sie die Aufgabe „Multi-Label-Klassifikation“.',
  tooManyLabels:
    '{{name}} hat mehr als {{limit}} verschiedene Labels. Prüfen Sie, ob Sie die richtige Spalte gewählt haben.{{advice}}',
  fewerLabelSets: ' Sie können die Codes auch auf ihre Kategorien kürzen.',
  labelsTooRare:
    'Die Label-Spalte von {{name}} hat {{labels}} verschiedene Labels in {{rows}} Zeilen, sodass es für jedes zu wenige Beispiele gibt. Wählen Sie eine Spalte mit nur wenigen verschiedenen Werten.',
  namedLabel: 'das Label „{{name}}“, das',
  someLabel: 'ein Label, das',
  labelNotOfAdapter:
    'Zeile {{row}} von {{name}} (ab 0 gezählt) hat {{label}} nicht zu den Labels des Adapters gehört{{all}}. Korrigieren Sie die Zeile, oder wählen Sie die richtige Spalte.',
  labelUnknown:
    'Zeile {{row}} von {{name}} (ab 0 gezählt, im {{part}}) hat {{label}} nicht zu den {{labels}} bekannten Labels gehört{{all}}. Korrigieren Sie die Zeile, oder nehmen Sie jedes Label in den Trainingsdatensatz auf.',
  trainingSet: 'Trainingsdatensatz',
  validationSet: 'Validierungsdatensatz',
  testSet: 'Testdatensatz',
  inBrackets: ' ({{text}})',
  labelsAlike:
    '{{others}} der {{labels}} Labels von {{name}} unterscheiden sich von einem anderen nur durch Groß- und Kleinschreibung oder einen Punkt. Geben Sie jedem Label in der Datei eine einzige Schreibweise.',
  oneLabel:
    'Alle Trainingszeilen von {{name}} haben dasselbe Label, daher kann das Modell nichts lernen. Fügen Sie Zeilen mit anderen Labels hinzu.',
  lineOf: 'Zeile {{line}} von {{name}}',
  openValues:
    '{{place}} hat in der Spalte „{{column}}“ einen anderen Wert als ja oder nein. Importieren Sie die Datei, um anzugeben, was jeder Wert bedeutet.',
  scoreLists:
    'Die Spalte „{{column}}“ enthält Listen von Scores oder Wahrscheinlichkeiten. Wandeln Sie sie in 0 und 1 oder in die Namen der Labels um.',
  damagedList:
    '{{place}} hat in der Spalte „{{column}}“ eine unvollständige oder nicht unterstützte Liste: Ihre Klammern oder Anführungszeichen würden Teil eines Labels. Verwenden Sie eine Liste im Format von JSON, Python, NumPy, R oder Label Studio, oder trennen Sie die Labels mit Semikolons.',
  vectorNames:
    'Die Spalte „{{column}}“ enthält Multi-Hot-Vektoren mit {{positions}} Positionen, aber es sind {{names}} Labels genannt. Nennen Sie der Reihe nach ein Label je Position.',
  vectorLength:
    '{{place}} hat in der Spalte „{{column}}“ nicht {{positions}} Positionen wie die anderen Multi-Hot-Vektoren. Geben Sie jeder Zeile einen Wert je Label.',
  notYesOrNo:
    '{{place}} hat in der Spalte „{{column}}“ einen anderen Wert als ja oder nein. Tragen Sie 1 ein, wenn das Label zutrifft, und sonst 0 oder nichts.',
  columnMissing: '{{name}} hat keine Spalte „{{column}}“. Die Spalten heißen: {{columns}}.',
  joinUnmatched:
    'Kein Wert von „{{theirs}}“ in {{table}} passt zu einem Wert von „{{ours}}“ in {{name}}. Verwenden Sie zwei Dateien, die eine Spalte mit denselben Kennungen haben.',
  noLabels: 'Keine Zeile von {{name}} hat ein Label in „{{columns}}“. Wählen Sie die Spalte, die die Labels enthält.',
  sourceTooLarge: 'Die Quelle hat mehr als 5.000.000 nutzbare Zeilen. Importieren Sie sie in Teilen.',
  similarCodes:
    '{{name}} hat Codes, die sich von den {{expected}} nur durch Satzzeichen oder Nullen am Ende unterscheiden: {{resembling}}. {{advice}}',
  expectedLabels: 'erwarteten Labels',
  studyLabels: 'Labels der Studie',
  correctCodes: 'Korrigieren Sie die Codes in der Datei.',
  resembles_one: '{{label}} ({{rows}} Zeile) ähnelt {{candidates}}',
  resembles_other: '{{label}} ({{rows}} Zeilen) ähnelt {{candidates}}',
  dirichletFailed:
    'Mit dirichlet:{{alpha}} ließen sich {{examples}} Beispiele nicht so verteilen, dass jedes der {{hospitals}} Krankenhäuser mindestens {{minimum}} hat. Wählen Sie weniger Krankenhäuser, ein größeres Alpha oder mehr Daten.',
  examplesTooFew:
    '{{examples}} Trainingsbeispiele sind zu wenige für {{hospitals}} Krankenhäuser. Wählen Sie höchstens {{limit}} Krankenhäuser oder mehr Daten.',
  misread:
    '{{name}} wurde möglicherweise falsch gelesen. {{doubts}} Wenn die Daten richtig gelesen wurden, {{remedy}}.',
  confirmReading: 'bestätigen Sie das und starten Sie erneut',
  atRow: 'Zeile {{row}} ({{name}}, Dateizeile {{line}}): {{problem}}',
  notARatio:
    'Die Aufteilung „{{text}}“ ist kein Verhältnis. Verwenden Sie 80/10/10 (Training, Validierung, Test), 80/20 oder 0.8, oder wählen Sie eine Aufteilungsdatei.',
  splitFile: 'Die Aufteilungsdatei {{name}} {{problem}}',
  splitFileMissing:
    'Die Aufteilungsdatei {{name}} existiert nicht. Prüfen Sie den Pfad, oder geben Sie ein Verhältnis wie 80/10/10 an.',
  splitNotAFile: 'ist keine gewöhnliche Datei oder größer als 256 MiB. Wählen Sie die JSON-Datei selbst.',
  splitNotJson:
    'ist kein gültiges JSON. Sie muss die Form {"train":[…],"val":[…],"test":[…]} haben, mit Zeilennummern ab 0.',
  splitInvalid:
    'ist bei „{{where}}“ ungültig. Sie muss die Form {"train":[…],"val":[…],"test":[…]} haben, mit Zeilennummern ab 0 und mindestens einer Zeile in „train“.',
  splitRowTwice: 'nennt eine Zeile zweimal. Jede Zeile darf nur einmal und nur in einem Teil vorkommen.',
  splitTwoHospitals:
    'ordnet unter „{{name}}“ eine Zeile zwei Krankenhäusern zu. Ordnen Sie jede Zeile einem Krankenhaus zu.',
  splitNotTraining:
    'ordnet unter „{{name}}“ einem Krankenhaus eine Zeile zu, die nicht in „train“ steht. Verwenden Sie nur Trainingszeilen.',
  splitEmptyHospital:
    'hat unter „{{name}}“ ein Krankenhaus ohne Zeilen. Ordnen Sie ihm Zeilen zu, oder entfernen Sie es.',
  onePerson:
    'Laut der Patientenspalte gehören alle Zeilen von {{name}} zu einer Person, daher bleiben keine Zeilen für den Testdatensatz. Wählen Sie die Spalte, die jede Person kennzeichnet, oder keine.',
  patientIdsNeeded:
    'Labels auf Patientenebene brauchen zu jedem Text die Patientenkennung. Verwenden Sie einen Datensatz, der mit einer Patientenspalte importiert wurde.',
  patientLabelsDiffer:
    'Die Zeilen {{row}} und {{other}} von {{name}} gehören zum selben Patienten, haben aber verschiedene Labels. Bei Labels auf Patientenebene müssen alle Zeilen eines Patienten übereinstimmen. Korrigieren Sie die Labels, oder verwenden Sie ein Modell, das jeden Text einzeln klassifiziert.',
  patientSetsDiffer:
    'Die Zeilen {{row}} und {{other}} von {{name}} gehören zum selben Patienten, liegen aber in verschiedenen Teilen der Aufteilung. Ordnen Sie alle Zeilen eines Patienten demselben Teil zu, oder teilen Sie nach Anteilen auf.',
  noTrainingRows: '{{name}} hat keine nutzbaren Trainingszeilen. Prüfen Sie die Datei, die Spalten und die Aufteilung.',
  columnNeeded: 'Die Aufgabe {{task}} braucht die Angabe „{{option}}“. Wählen Sie für „{{option}}“ eine Spalte.',
  contextNotUsed:
    'Die Aufgabe {{task}} verwendet keinen zweiten Text. Die Aufgabe Chat verbindet eine Spalte namens context oder input mit der Spalte instruction, prompt oder question.',
  pairNotUsed:
    'Die Aufgabe {{task}} verwendet keinen zweiten Text. Wählen Sie die Spalte ab, oder wählen Sie die Aufgabe „Textpaare“.',
  hospitalWithoutRows:
    'Ein Krankenhaus in der Aufteilungsdatei hat keine nutzbaren Zeilen. Ordnen Sie ihm Zeilen zu, die einen Text und ein Label haben.',
  splitBeyondRows:
    'Die Aufteilungsdatei nennt Zeilen nach der letzten Zeile von {{name}} (Zeile {{last}}, ab 0 gezählt). Verwenden Sie eine Aufteilungsdatei, die für diese Daten erstellt wurde.',
  theForm: 'das Formular',
  quoted: '„{{text}}“',
  either: '{{one}} oder {{other}}',
  neverTogether:
    'Text und Label stehen nie in derselben Zeile: {{text}} ist in {{withoutText}} Zeilen leer und {{outcome}} in den übrigen {{withoutLabel}}',
  alwaysEmpty: '{{column}} ist in allen Zeilen leer',
  noUsableRows: '{{name}} hat keine nutzbaren Zeilen: {{why}}.',
  noHeader:
    'Die erste Zeile von {{name}} sieht nach Daten statt nach einer Kopfzeile aus, daher gibt es keine Spalte „{{column}}“. Fügen Sie eine Kopfzeile hinzu, oder wählen Sie die Spalten nach ihrer Nummer: „column 1“ bis „column {{last}}“.',
  fieldInLine: 'Das Feld „{{field}}“ in Zeile {{line}} von {{name}} {{problem}}{{advice}}',
  fieldInDataset: 'Das Feld „{{field}}“ im Datensatz {{name}} {{problem}}',
  unfitValue: 'hat einen Wert, der nicht zu seiner Definition passt. Korrigieren Sie den Wert.',
  otherFieldType: ' Mit einem Schema können Sie dem Feld einen anderen Typ geben.',
  fieldNotInDataset:
    'Das Feld „{{field}}“ fehlt im Datensatz {{name}}. Importieren Sie die Tabelle erneut mit einer Spalte dieses Namens.',
  fieldDefinition: 'Das Feld „{{field}}“ {{problem}}. Korrigieren Sie das Schema, oder wählen Sie andere Felder.',
  unusableField: 'hat eine Definition, die Cloister nicht verwenden kann',
  fieldAmbiguous:
    'Das Feld „{{field}}“ hat dieselbe Beschriftung wie ein anderes Feld, daher ist seine Spalte in {{name}} nicht eindeutig. Exportieren Sie die Tabelle mit Variablennamen.',
  fieldWithoutColumn:
    'Das Feld „{{field}}“ hat keine Spalte in {{name}}. Fügen Sie die Spalte hinzu, oder wählen Sie andere Felder. Die Spalten heißen: {{columns}}.',
  fieldValue: 'Das Feld „{{field}}“ kann diesen Wert nicht haben. Korrigieren Sie ihn, oder lassen Sie das Feld leer.',
  fieldNotImported:
    'Das Feld „{{field}}“ fehlt in {{title}}. Importieren Sie die Tabelle mit einer Spalte dieses Namens.',
};
