// The English error messages about rows, labels, splits and forms that cannot be used.

export const rowFailures = {
  schemaTooLarge: '{{name}} expands to too many definitions. Keep only the form’s fields.',
  schemaInvalid: '{{name}} is not a valid JSON Schema of a form. It {{problem}}.',
  schemaShape: 'must be an object whose "properties" are the fields, with valid definitions and references',
  formWithLabels: 'Structured extraction does not use a list of labels. Choose the columns of the fields.',
  formWithLabels_terminal: 'Structured extraction does not use --labels. Name the fields with --label.',
  formFixed: 'The form is fixed and has the fields {{fields}}. Use these fields, without another form definition.',
  formFixed_terminal: 'The form is fixed and has the fields {{fields}}. Remove --label and --schema.',
  formNeeded: 'Structured extraction needs a form. Choose $t(controls.schema).',
  formNeeded_terminal:
    'Structured extraction needs a form. {{how}} a JSON Schema or a REDCap data dictionary with --schema.',
  schemaFile: '{{name}} is not a file of at most 16 MB. Choose a JSON Schema or a REDCap data dictionary.',
  schemaFile_terminal:
    '{{name}} is not a file of at most 16 MB. Give --schema a JSON Schema or a REDCap data dictionary.',
  schemaUnknown:
    '{{name}} is neither a JSON Schema nor a REDCap data dictionary, which has the columns "Variable / Field Name" and "Field Type", and the record ID in its first row. Choose another file.',
  schemaNotJson:
    '{{name}} is not valid JSON. Check it for comments, single quotation marks, a comma before a closing bracket, or a missing end.',
  pattern: 'The pattern "{{name}}" {{problem}}',
  patternLength: 'must have 1 to {{limit}} characters.',
  patternComplex: 'is too complex. Reduce its repetition counts.',
  patternEmpty: 'matches empty text. Make it require at least one character.',
  patternSyntax: 'is not valid RE2 syntax. Back-references and look-around are not supported.',
  patternClass: 'The pattern "{{name}}" has an unknown class. The classes are: {{classes}}.',
  unfitId: 'The column "{{column}}" cannot be the record ID, because {{why}}. Choose another column, or none.',
  idInUse: 'it has another use',
  idTooLong: 'it has more than {{limit}} characters in row {{row}}',
  peopleTooFew:
    'Each person belongs to one hospital, and {{people}} people could not be divided among {{hospitals}} hospitals. Use fewer hospitals or more data.',
  foreignLabels:
    "{{name}} has labels that this study does not use: {{foreign}}. The study's labels are: {{labels}}. Map your labels to the study's, or choose the correct column.",
  foreignLabels_terminal:
    "{{name}} has labels that this study does not use: {{foreign}}. The study's labels are: {{labels}}. Map your labels to the study's with {{map}}, or choose the correct column with --label.",
  labelListedTwice: 'The list of labels contains a duplicate. List each label once.',
  labelLists:
    'The label column of {{name}} contains lists of labels, and each list would become a separate class. Choose the task “Multi-label classification”.',
  labelLists_terminal:
    'The label column of {{name}} contains lists of labels, and each list would become a separate class. For multi-label classification, use --task multi-label. If each cell really is one class, list the classes with --labels.',
  tooManyLabels:
    '{{name}} has more than {{limit}} different labels. Check that you have chosen the correct column.{{advice}}',
  tooManyLabels_terminal:
    '{{name}} has more than {{limit}} different labels. Check that --label names the correct column.{{advice}}',
  fewerLabelSets: ' You can also shorten the codes to their categories.',
  fewerLabelSets_terminal: ' List the labels to train on with --labels, or shorten the codes to their categories.',
  labelsTooRare:
    'The label column of {{name}} has {{labels}} different labels in {{rows}} rows, which leaves too few examples of each. Choose a column with only a few different values.',
  labelsTooRare_terminal:
    'The label column of {{name}} has {{labels}} different labels in {{rows}} rows, which leaves too few examples of each. Use --label to choose a column with only a few different values.',
  namedLabel: 'the label "{{name}}", which',
  someLabel: 'a label that',
  labelNotOfAdapter:
    "Row {{row}} of {{name}} (counted from 0) has {{label}} is not among the adapter's labels{{all}}. Correct the row, or choose the correct column.",
  labelNotOfAdapter_terminal:
    "Row {{row}} of {{name}} (counted from 0) has {{label}} is not among the adapter's labels{{all}}. Correct the row, or choose the correct column with --label.",
  labelUnknown:
    'Row {{row}} of {{name}} (counted from 0, in the {{part}}) has {{label}} is not among the {{labels}} known labels{{all}}. Correct the row, or include every label in the training set.',
  labelUnknown_terminal:
    'Row {{row}} of {{name}} (counted from 0, in the {{part}}) has {{label}} is not among the {{labels}} known labels{{all}}. List every label with --labels, correct the row, or include every label in the training set.',
  trainingSet: 'training set',
  validationSet: 'validation set',
  testSet: 'test set',
  inBrackets: ' ({{text}})',
  labelsAlike:
    '{{others}} of the {{labels}} labels of {{name}} differ from another label only in capitalisation or a full stop. Give each label one spelling in the file.',
  labelsAlike_terminal:
    '{{others}} of the {{labels}} labels of {{name}} differ from another label only in capitalisation or a full stop. Pass --ignore-case to merge them, or list them all in --labels to keep them apart.',
  oneLabel:
    'All training rows of {{name}} have the same label, so there is nothing to learn. Add rows with other labels.',
  lineOf: 'Line {{line}} of {{name}}',
  openValues:
    '{{place}} has a value other than yes or no in the column "{{column}}". Import the file to say what each value means.',
  openValues_terminal:
    '{{place}} has a value other than yes or no in the column "{{column}}". Say what each value means with --label-values "{{template}}", or import the file to be asked. Replace each … with yes, no, skip (leave the row out) or label (the value is itself a label). COLUMN:VALUE=… applies to one column only.',
  scoreLists:
    'The column "{{column}}" contains lists of scores or probabilities. Convert them to 0 and 1, or to the names of the labels.',
  damagedList:
    '{{place}} has an incomplete or unsupported list in the column "{{column}}": its brackets or quotes would become part of a label. Use a list in JSON, Python, NumPy, R or Label Studio format, or separate the labels with semicolons.',
  vectorNames:
    'The column "{{column}}" contains multi-hot vectors with {{positions}} positions, but {{names}} labels are named. Name one label for each position, in order.',
  vectorLength:
    '{{place}} does not have {{positions}} positions in the column "{{column}}", as the other multi-hot vectors do. Give every row one value for each label.',
  notYesOrNo:
    '{{place}} has a value other than yes or no in the column "{{column}}". Enter 1 if the label applies, and 0 or nothing if it does not.',
  columnMissing: '{{name}} has no column "{{column}}". Its columns are: {{columns}}.',
  joinUnmatched:
    'No value of "{{theirs}}" in {{table}} matches a value of "{{ours}}" in {{name}}. Use two files that share a column with the same IDs.',
  joinUnmatched_terminal:
    'No value of "{{theirs}}" in {{table}} matches a value of "{{ours}}" in {{name}}. Use --join to choose the ID column that both files share.',
  noLabels: 'No row of {{name}} has a label in "{{columns}}". Choose the column that contains the labels.',
  sourceTooLarge: 'The source has more than 5,000,000 usable rows. Import it in parts.',
  similarCodes:
    '{{name}} has codes that differ from the {{expected}} only in punctuation or trailing zeros: {{resembling}}. {{advice}}',
  expectedLabels: 'expected labels',
  studyLabels: 'study’s labels',
  correctCodes: 'Correct the codes in the file.',
  resembles_one: '{{label}} ({{rows}} row) resembles {{candidates}}',
  resembles_other: '{{label}} ({{rows}} rows) resembles {{candidates}}',
  dirichletFailed:
    'With dirichlet:{{alpha}}, {{examples}} examples could not be divided so that each of {{hospitals}} hospitals has at least {{minimum}}. Use fewer hospitals, a larger ALPHA or more data.',
  examplesTooFew:
    '{{examples}} training examples are too few for {{hospitals}} hospitals. Use at most {{limit}} hospitals, or more data.',
  misread: '{{name}} may have been misread. {{doubts}} If the data was read correctly, {{remedy}}.',
  confirmReading: 'confirm this and start again',
  atRow: 'Row {{row}} ({{name}}, line {{line}}): {{problem}}',
  notARatio:
    'The split "{{text}}" is not a ratio. Use 80/10/10 (training, validation, test), 80/20 or 0.8, or give the path of a split file.',
  splitFile: 'The split file {{name}} {{problem}}',
  splitFileMissing: 'The split file {{name}} does not exist. Check the path, or give a ratio such as 80/10/10.',
  splitNotAFile: 'is not a regular file, or is larger than 256 MiB. Give the path of the JSON file itself.',
  splitNotJson: 'is not valid JSON. It must be {"train":[…],"val":[…],"test":[…]} with row numbers from 0.',
  splitInvalid:
    'is invalid at "{{where}}". It must be {"train":[…],"val":[…],"test":[…]} with row numbers from 0 and at least one row in "train".',
  splitRowTwice: 'lists a row twice. Each row may appear only once, in one set.',
  splitTwoHospitals: 'assigns a row to two hospitals under "{{name}}". Assign each row to one hospital.',
  splitNotTraining: 'assigns a row that is not in "train" to a hospital under "{{name}}". Use training rows only.',
  splitEmptyHospital: 'has a hospital without rows under "{{name}}". Assign rows to that hospital, or remove it.',
  onePerson:
    'According to the patient column, all rows of {{name}} belong to one person, so no rows are left for the test set. Choose the column that identifies each person, or none.',
  onePerson_terminal:
    'According to the patient column, all rows of {{name}} belong to one person, so no rows are left for the test set. Name the column that identifies each person with --person, or pass --without-person.',
  patientIdsNeeded:
    'Patient-level labels need the patient ID of every note. Use a dataset that was imported with a patient column.',
  patientIdsNeeded_terminal:
    'Patient-level labels need the patient ID of every note. Use a dataset that was imported with a patient column, or on the command line, a file with --person COLUMN.',
  patientLabelsDiffer:
    'Rows {{row}} and {{other}} of {{name}} belong to the same patient but have different labels. With patient-level labels, all rows of a patient must agree. Correct the labels, or use a model that labels each note.',
  patientSetsDiffer:
    'Rows {{row}} and {{other}} of {{name}} belong to the same patient, but the split puts them into different sets. Keep all rows of a patient in one set, or split by ratio.',
  noTrainingRows: '{{name}} has no usable training rows. Check the file, the columns and the split.',
  columnNeeded: 'The task {{task}} needs a column for “{{option}}”. Choose a column for “{{option}}”.',
  columnNeeded_terminal: 'The task {{task}} needs a column for --{{option}}. Add --{{option}} COLUMN.',
  contextNotUsed:
    'The task {{task}} does not use a second text. The chat task joins a column named context or input to the one named instruction, prompt or question.',
  contextNotUsed_terminal:
    'The task {{task}} does not use --pair. With --task chat and no other column options, a column named context or input is joined to the one named instruction, prompt or question.',
  pairNotUsed: 'The task {{task}} does not use a second text. Deselect that column, or choose the task “Text pairs”.',
  pairNotUsed_terminal: 'The task {{task}} does not use a second text. Omit --pair, or choose --task pair.',
  hospitalWithoutRows:
    'A hospital in the split file has no usable rows. Assign it rows that have both a text and a label.',
  splitBeyondRows:
    'The split file lists rows after the last row of {{name}} (row {{last}}, counted from 0). Use a split file that was made for this data.',
  theForm: 'the form',
  quoted: '"{{text}}"',
  either: '{{one}} or {{other}}',
  neverTogether:
    'text and label never occur in the same row: {{text}} is empty in {{withoutText}} rows, and {{outcome}} in the other {{withoutLabel}}',
  alwaysEmpty: '{{column}} is empty in all rows',
  noUsableRows: '{{name}} has no usable rows: {{why}}.',
  noHeader:
    'The first line of {{name}} looks like data rather than a header, so there is no column "{{column}}". Add a header row, or refer to the columns by number: column 1 to column {{last}}.',
  fieldInLine: 'The field "{{field}}" in line {{line}} of {{name}} {{problem}}{{advice}}',
  fieldInDataset: 'The field "{{field}}" in the dataset {{name}} {{problem}}',
  unfitValue: 'has a value that does not fit its type. Correct the value.',
  otherFieldType: ' A form definition (schema) can give the field another type.',
  otherFieldType_terminal: ' A schema (--schema) can give the field another type.',
  fieldNotInDataset:
    'The field "{{field}}" is not in the dataset {{name}}. Import the table again with a column of that name.',
  fieldDefinition: 'The field "{{field}}" {{problem}}. Correct the schema, or choose other fields.',
  unusableField: 'has a definition that Cloister cannot use',
  fieldAmbiguous:
    'The field "{{field}}" shares its label with another field, so its column in {{name}} is unclear. Export the table with variable names.',
  fieldWithoutColumn:
    'The field "{{field}}" has no column in {{name}}. Add the column, or choose other fields. The columns are: {{columns}}.',
  fieldWithoutColumn_terminal:
    'The field "{{field}}" has no column in {{name}}. Add the column, or choose the fields with --label. The columns are: {{columns}}.',
  fieldValue: 'The field "{{field}}" cannot have this value. Correct it, or leave it empty.',
  fieldNotImported: 'The field "{{field}}" is not in {{title}}. Import the table with a column of that name.',
} as const;
