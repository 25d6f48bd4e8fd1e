// The English messages for problems with an import or with one of its rows.

export const importProblems = {
  /** The reasons why a row could not be read. */
  rows: {
    ragged:
      'the number of fields differs from the header. Look for a separator or a line break in a text without quotes.',
    quote: 'a quotation mark is opened and not closed, or takes in the rows after it.',
    letter: 'the letter cannot be opened.',
    nul: 'it holds a NUL character.',
    'not-json': 'it is not valid JSON.',
    'not-an-object': 'it is not an object with named fields.',
    'too-deep': 'it is nested too deeply.',
    'too-many-columns': 'it has more columns than a table may have.',
    messages: 'its messages are not a conversation in text alone: tool calls and images are not read.',
    'repeated-id': 'its id was there before.',
    attachment: 'its attachment cannot be read.',
    reference: 'it points to something that is not there.',
    'too-long': 'it is longer than a row may be.',
    encoding: 'it is not in the chosen encoding.',
  },
  rules: {
    unanswered: 'This step is not answered yet.',
    'no-text': 'Choose the column with the text to learn from.',
    'two-texts': 'Only one column can be the text.',
    'no-pair': 'This task needs a second text.',
    'no-answer': 'Choose the column with the answer to predict.',
    'cannot-label':
      'Cloister labels whole texts. Mark passages, or write answers, in Label Studio, doccano, Prodigy or BRAT, and import the export.',
    'answer-and-labels': 'Either a column has the answer, or the rows are labelled here. Leave one of the two out.',
    'labels-wrong': 'Name two to {{most}} different labels, such as: yes, no',
    'two-uses': 'Only one column can be “{{use}}”.',
    'unknown-column': 'The file has no column “{{column}}”.',
    'pair-not-used': 'This task has no second text. Leave that column out.',
    'years-order': 'The last year is before the first.',
    'no-date-column': 'A window of years needs a column with the date.',
    'no-whole-row':
      'No row has both a text and an answer: {{withoutText}} have no text, {{withoutAnswer}} a text and no answer. Choose other columns, or export both in one row.',
    'nothing-left': 'No row is left. Widen the window, or choose other columns.',
    'answer-empty':
      'The answer column is empty in {{percent}}% of rows. Those rows cannot be used; choose another column.',
    'answer-sparse': 'The answer column is empty in many rows.',
    'one-answer': 'Every row has the same answer. There is nothing to learn.',
    'answer-lists':
      'This column holds lists of answers. Choose the task “Which of several codes or findings a text has”.',
    'too-many-answers':
      'There are more than 1,000 different answers. Is this the right column? For free answers choose “An answer in words”.',
    'answers-alike': '{{others}} of {{answers}} answers differ from another one in case only.',
    'too-few-people': '{{people}} people are in this dataset; at least {{fewest}} are needed.',
    'sample-unread':
      '{{read}} of {{wanted}} masked texts of a random sample were read. Only reading tells whether something was left.',
    'sample-left':
      'Something was left in {{texts}} of {{read}} masked texts that were read, and is masked everywhere now. Up to {{percent}}% of all texts may have had something left.',
    'language-not-covered':
      'The check covers English, French, German, Spanish and Chinese; {{percent}}% of the texts look like another language ({{language}}).',
    'language-unknown':
      'Most texts are too short to tell their language. The check covers English, French, German, Spanish and Chinese.',
    undecided: 'Not decided yet: {{classes}}',
    'override-needed': 'Keeping identifiers needs a reason and two people.',
    'override-same-person': 'The second steward must be another person.',
    'outlives-approval': 'The approval ends on {{approval}}. Choose that day or an earlier one.',
    'permission-over': '{{until}} is in the past. Choose a later day.',
    'approval-ends-before-study':
      'The approval ends before the study does ({{approval}}, {{study}}). Runs will stop on {{approval}}.',
    'permission-later': 'Studies and regular training need a consent first.',
    'no-test-rows': 'No row is left to test on. Give the test part a larger share.',
    'duplicates-across':
      'Some rows say the same on both sides of the split (pairs: {{exact}}), or nearly the same (pairs: {{near}}). Put them on one side.',
    'split-without-people': 'No column names the person, so rows of one person may be on both sides.',
    'small-group_one': '{{labels}} answer has fewer than 10 rows; its count is not shown anywhere.',
    'small-group_other': '{{labels}} answers have fewer than 10 rows; their counts are not shown anywhere.',
    'statements-unticked': 'Both statements must be agreed to.',
    'second-signature': 'Identifiers are kept, so a second steward has to sign.',
    'second-signature-same': 'The second signature must be by another person.',
  },
};
