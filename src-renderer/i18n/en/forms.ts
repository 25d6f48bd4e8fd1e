// The English texts of structured extraction.

import { defineTexts } from '../texts.ts';

export const forms = defineTexts({
  fields: 'Fields of the form',
  columnsHelp: 'Choose “{{use}}” for each field of the form. An empty cell means “not stated”.',
  linearExtractor: 'Linear extractor',
  extractor: 'The built-in model fits a linear extractor, which has no training settings.',
  datesRead: 'The form has a date field, so the dates in your texts are read before redaction.',
  schema: 'Form definition',
  schemaHelp: 'Choose a JSON Schema or a REDCap data dictionary.',
  schemaOptional: 'Without one, the types of the fields are inferred from their columns.',
  schemaRefused: 'This file was not used.',
  removeSchema: 'Remove definition',
  noColumns:
    'No column is a field of this form, so all forms start empty. You can fill them in a review after the import.',
  needsSchema:
    'This dataset’s form was inferred from its rows, and differential privacy does not cover it. Import the table again with a form definition.',
  published:
    'All hospitals will see these fields. Differential privacy does not cover types or options that were inferred from your rows.',
  schemaTooLarge: 'This file was not used, because it is larger than {{size}}. Remove the fields that you do not need.',
  letter: 'Text with highlighted passages',
  value: 'Value',
  confidence: 'Confidence',
  doubt: 'Reason for review',
  review: {
    title: 'Review forms',
    help: 'Check the model’s values against the letters. Saved forms become labels.',
    noDataset: 'Import a table for structured extraction on the Data page first.',
    described: 'A generative model proposes values from the fields’ descriptions alone. Saved forms become labels.',
    noModel: 'Add a generative model on the Models page, or train a model and choose “Use this model”.',
    start: 'Start review',
    filling: 'Filling the forms',
    position: 'Letter {{at}} of {{rows}}, least certain first',
    letter: 'Letter',
    confidence: '{{share}} confidence',
    differs: 'replaces another value in the dataset',
    save: 'Save and next',
    skip: 'Skip',
    previous: 'Previous letter',
    keys: 'Tab moves to the next value, and Ctrl+Enter (⌘+Enter) saves. An empty value means “not stated”.',
    invalid: {
      number: 'Enter one number, without a thousands separator.',
      date: 'Enter the date as YYYY-MM-DD.',
      text: 'Enter words that occur in the letter.',
    },
    batchEnd: 'You have reached the end of this batch of letters.',
    more: 'Review more letters',
    end: 'There are no further letters. Those that you skipped appear again in the next review.',
    keep: 'Create dataset version',
    reviewed: 'Reviewed forms in this version: {{forms}}.',
  },
});
