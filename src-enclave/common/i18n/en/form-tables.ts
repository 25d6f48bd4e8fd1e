// The English notes on data dictionaries, tables of filled forms, and files for REDCap.

export const formTableNotes = {
  'dictionary-irregular':
    'Some lines or characters of {{file}} could not be read as written. Check that the form has all its fields.',
  'fields-identifier':
    'The data dictionary flags these fields as identifiers, so they are left out: {{names}}. To confirm that the model should learn one, choose its column as a label.',
  'identifiers-learned':
    'You have chosen fields that the data dictionary flags as identifiers: {{names}}. Predictions will contain them, and a generative model may memorise them.',
  'fields-calculated': 'REDCap calculates these fields, so they are left out: {{names}}.',
  'fields-long-list':
    'These fields have more than 100 options, and are left out: {{names}}. If you choose one, its value is quoted from the letter.',
  'fields-checkbox': 'These checkboxes are left out unless you choose them: {{names}}.',
  'fields-without-column': 'No column of the table could be matched to these fields, so they are left out: {{names}}.',
  'choices-numbered':
    'These fields have choices without a code, which were numbered in their order: {{names}}. Check that REDCap uses the same codes.',
  'missing-codes_one':
    '{{count}} cell of “{{field}}” has a code for missing data ({{codes}}), and is read as “not stated”.',
  'missing-codes_other':
    '{{count}} cells of “{{field}}” have a code for missing data ({{codes}}), and are read as “not stated”.',
  'thousands-read':
    'The letters show that the cells of “{{field}}” have a thousands separator, so they are read as whole numbers.',
  'serials-read':
    'The letters show that the numbers in “{{field}}” are a spreadsheet’s serial dates, so they are read as dates.',
  'field-copied':
    '“{{field}}” was copied to other rows of its REDCap record. Leave the field out unless its value holds for the letters of all those rows.',
  'events-incomplete':
    'Some REDCap events have no values of {{names}}, so their forms count as not filled in. To learn from those events too, train a model without these fields.',
  'events-disjoint':
    'No REDCap event has values of all these fields: {{names}}. Where a field was not collected, it is learned as “not stated”, so the model will miss values. Train one model for each event’s fields.',
  'letters-ordered':
    '“First” and “last” follow the names of the files, with numbers in numerical order. If that is not the order of their dates, begin each name with YYYY-MM-DD.',
  'record-ids-kept': 'The record ID "{{column}}" contains identifiers, which are exported unredacted.',
  'record-ids-unapproved':
    'The record ID "{{column}}" contains identifiers that an earlier release stored unchecked. They are exported unredacted, so delete that column before you share the file.',
  'redcap-other-id':
    'REDCap identifies records by "{{wanted}}", but this dataset’s record ID is "{{kept}}". To export it for REDCap, import the file with "{{wanted}}" as the record ID.',
  'redcap-unknown-id':
    'The data dictionary’s record ID is "{{wanted}}", so REDCap will reject an export with "{{kept}}". Rename that column only if it has the same IDs. Otherwise, REDCap would overwrite other patients’ values.',
  'redcap-id-renamed':
    'The column "{{kept}}" is written as REDCap’s "{{wanted}}". Import the file only if these are the same IDs. Otherwise, REDCap would overwrite other patients’ values.',
  'redcap-places':
    'The REDCap file keeps the columns {{names}}, so only letters that agree in them are merged. Remove a column from the input to merge across it.',
  'redcap-events-merged':
    'The column "Event Name" has the labels of the events, but REDCap imports only their unique names, so the events are merged. Export the letters as raw data to keep them apart.',
  'redcap-instances-merged':
    'The input has REDCap’s labels as headings, so the instances of a repeating instrument are merged. Export raw data to keep them apart.',
  'redcap-without-codes':
    'The options of {{names}} have no REDCap codes, and are written as they were learned. REDCap rejects labels in a multiple-choice field.',
  'redcap-unlisted': 'A value of {{names}} that is not one of the field’s options is left empty in the REDCap file.',
  'misread-form-events': 'A value of one REDCap event may have been copied to the letters of other events.',
  'misread-form-signs': 'In a column of “+” and “-”, every “-” was read as “not stated”.',
} as const;
