// The questions about the form of labels, in the import wizard and when joining a study.

export const labelForms = {
  values: {
    title: 'What do these values mean?',
    help: 'The label columns contain values other than yes and no. An empty cell means no.',
    meaning: 'Meaning of “{{value}}”',
    meaningIn: 'Meaning of “{{value}}” in {{column}}',
    place: '{{times}} × in {{column}}',
    choose: 'Choose a meaning',
    byColumn: 'Answer separately for each column',
    meanings: {
      yes: 'Yes: the label applies',
      no: 'No: the label does not apply',
      skip: 'Leave the row out',
      label: 'The value is itself a label',
    },
  },
  names: {
    title: 'Names of the labels',
    help: 'The label column contains multi-hot vectors, with one position for each of {{positions}} labels. Without names, the labels are numbered.',
    field: 'Names in order, separated by commas',
  },
  similar: {
    text: 'These codes differ from the study’s only in punctuation or trailing zeros: {{codes}}. If you leave a code out, its cases are learned as negatives.',
    accept: 'Use the study’s spelling',
    blocked: 'Say whether the similar codes in your data are the study’s codes.',
  },
};
