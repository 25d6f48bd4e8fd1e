// The English notes of the plausibility check (data/rows/plausibility.ts), and those on datasets whose labels or responses an earlier release
// may have misread (registry/misreadings.ts).

export const plausibilityNotes = {
  'prompts-templated':
    'In {{count}} of {{rows}} rows, the prompt already has the markup of a chat template, such as [INST]. Cloister applies the model’s own template, so the model would get both. Export the prompts and responses as plain text or as messages.',
  'context-unused': 'The chat task joins a column named instruction, prompt or question with its context.',
  'texts-numbers':
    'In {{count}} of {{rows}} rows, the text has only numbers or punctuation. Check that the right column is used as the text.',
  'labels-fragments':
    'In {{count}} of {{rows}} rows, a label is punctuation or has stray brackets or quotation marks: {{labels}}. A list of labels may have been split in the wrong places.',
  'labels-joined':
    '{{count}} of {{all}} labels consist of other labels: {{labels}}. If these are lists, separate their entries with semicolons and use multi-label classification.',
  'label-stray':
    'In line {{line}}, a label has a stray bracket or quotation mark. A list of labels may have been split in the wrong place.',
  'label-joined':
    'In line {{line}}, a label consists of other labels. If it is a list, separate its entries with semicolons in every row.',
  'labels-moved':
    'Line {{line}} does not have one field for each column, so its labels may be missing or in the wrong column. Check its delimiters.',
  'labels-one-two':
    'The labels 1 and 2 do not say which class is the finding. Sensitivity and the threshold refer to 1, unless fewer than a quarter of the rows have 2. If that is wrong, rename the labels to yes and no.',
  'spans-shifted':
    'The spans cut words in {{count}} of the first {{rows}} annotated rows, whether their offsets count characters, bytes or graphemes. Offsets must count from 0 and exclude the end, and the text must not have changed.',
  'labels-everywhere_one': 'Nearly every row has the label {{labels}}. Check that it is meant as a label.',
  'labels-everywhere_other': 'Nearly every row has the labels {{labels}}. Check that they are meant as labels.',
  'fields-ignored_one':
    'The column {{columns}} is ignored, although its name suggests that it affects the text, the label or which rows to use.',
  'fields-ignored_other':
    'The columns {{columns}} are ignored, although their names suggest that they affect the text, the label or which rows to use.',
  'misread-label-values':
    'Vectors such as [1, 0, 0, 1], or the values of yes/no columns, may have been read as the names of labels.',
  'misread-label-lists':
    'Lists of labels from doccano, Label Studio, NumPy or R may have been split in the wrong places.',
  'misread-codes': 'Codes that differ only in trailing zeros, such as 250.0 and 250.00, may have been merged.',
  'misread-choices': 'Rows with several Label Studio choices may have lost their labels.',
  'misread-conll':
    'If a CoNLL file numbered its tokens, the numbers were read as the words. If it had several columns of tags, only the last was read.',
  'misread-annotators':
    'If the folder had a file for each annotator, each text was read once per annotator, even where that annotator had left it empty.',
  'misread-offsets':
    'If the span offsets counted bytes or graphemes, or a text was changed after it was annotated, spans may cover the wrong words.',
  'misread-ratings':
    'Responses that were marked as bad or excluded from training, for example with “label: false” or “loss: false”, were imported as good responses.',
  'misread-responses': 'Responses may have lost their reasoning or their HTML markup.',
  'misread-parts':
    'If an OMOP table was exported in several files, such as note.csv and note_2.csv, only some of them may have been read. Notes or facts about their patients may be missing.',
  'misread-form-values':
    'The numbers and dates of the forms were not checked for identifiers. A record number or an age above 89 may be stored although it was redacted from the text.',
  'misread-embedded':
    'A letter that was embedded in an XML document as base64 may have been stored undecoded, so identifiers in it were not detected.',
} as const;
