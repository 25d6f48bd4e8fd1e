// The English text of the page for colleagues, which is brief and written for people who know medicine but not this program.

import { unattested } from './unattested.ts';

export const colleaguesPage = {
  kicker: 'For colleagues and the ethics board',
  finished: 'Training finished on {{day}}',
  unfinished: 'Training not finished',
  made: '{{state}}. Generated on {{day}} by Cloister {{version}} from the training logs.',
  simulatedStudy: 'Simulated study: its server was not attested.',
  simulation: 'Simulated: all hospitals were on one computer.',
  noResult: 'There is no test result yet.',
  heads: {
    learned: 'Task',
    data: 'Data',
    good: 'Performance',
    local: 'Local result, on this hospital’s test rows',
    localWrong: 'Common errors at this hospital',
    wrong: 'Common errors',
    left: 'Data sent',
    takenOut: 'Withdrawals',
    notProved: 'Limitations',
    card: 'Model details',
  },
  learned: {
    samplePairs:
      'The model learned to tell whether the answer to a known medical question also answers a patient’s question.',
    sampleLetters:
      'The model learned to tell from a discharge letter whether a venous thrombosis or pulmonary embolism was diagnosed during the stay.',
    central: 'The model was trained on a single computer.',
    federated: '{{hospitals}} completed {{done}} of {{planned}} rounds of federated training.',
    uncounted: 'The hospitals',
    hospitals: '{{count}} hospitals',
    virtual: '{{count}} virtual hospitals',
    used: 'Rounds that used this hospital’s data: {{rounds}}{{epochs}}.',
    atMost: 'at most {{count}}',
    epochs: '; epochs: {{epochs}}',
  },
  data: {
    testOnly:
      '{{name}}: the model was tested on {{test}} not used for training. Differential privacy covers the model, but not the test results and counts on this page.',
    sets: '{{name}}: {{train}} in the training set{{validation}} and {{test}} in the test set. The test set was not used for training.',
    validation: ', {{count}} in the validation set',
    sample: 'The data is a sample included with Cloister and contains no hospital’s patients.',
    own: 'The data is a registered dataset of this hospital.',
    divided: 'The data is a registered dataset of this hospital, divided among virtual hospitals on this computer.',
    trial:
      'The data is a file from this hospital, used in a test run without a study. Detected identifiers were redacted.',
    study:
      'These rows belong to this hospital. The other hospitals kept their own data, which this page does not describe.',
  },
  worseOff_one:
    'For {{hospitals, list}}, the federated model performs worse than a model trained only on that hospital’s own data.',
  worseOff_other:
    'For {{hospitals, list}}, the federated model performs worse than a model trained only on each hospital’s own data.',
  noGroups:
    'The data has no subgroup column, so it is unknown whether the model performs equally well for all patient groups.',
  noMistakes: 'The model classified every test row correctly.',
  left: {
    nothing: 'Nothing left this computer.',
    sent: '{{bytes, bytes}} left this computer, {{where}}. {{what}} The approved terms allow only the following:',
    flower: 'for a Flower server',
    server: 'encrypted for the study’s server',
    states: 'This study sends hidden states, from which the server can recover the texts.',
    noRows: 'No rows were sent.',
  },
  takenOut: {
    locked: 'Withdrawals could not be checked, because the stored data was locked when this page was generated.',
    none: 'None of the data used has been withdrawn.',
    withdrawn: '{{rows}} withdrawn on {{day}} (certificate {{certificate}}).',
    fewPatients: 'Rows of fewer than {{min}} patients',
    unused: 'The rows were not used in any training round.',
    used_one: 'The rows were used in round {{first}}. The withdrawal does not undo that training.',
    used_other: 'The rows were used in rounds {{first}} to {{last}}. The withdrawal does not undo that training.',
    unconfirmed: 'It is not yet confirmed that training on these rows has stopped.',
  },
  limits: {
    similarData:
      'The model was tested only on data similar to its training data. It may perform worse for patients from other sites or periods.',
    noPrivacy:
      'The model may reveal information about individual patients. It was trained without differential privacy, and encryption does not prevent this.',
    privacy:
      'Differential privacy (random noise added during training) limits, but does not eliminate, what the model reveals about individual patients: an attacker who has the model and guesses whether {{whom}} was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}).',
    maybeRows: 'If the data has no patient ID, this applies to each row rather than each person.',
    onlyRows: 'A person with several rows is less protected.',
    simulatedStudy: 'The server’s attestation was simulated, so there is no evidence that it ran in a genuine enclave.',
    simulation: 'The hospitals were simulated. Hardware, networking and isolation between hospitals were not tested.',
    noHardware:
      'The server was not attested directly by hardware, so it is not proven that it ran in a genuine enclave.',
    unattested: unattested.notice,
    flower: 'The Flower server is not attested, so its hardware and software were not verified.',
    othersData: 'This hospital cannot check the other hospitals’ data.',
  },
  terms: {
    use: 'Intended use',
    notFor: 'Not intended for',
    model: 'Base model',
    adapter: 'Adapter',
    data: 'Data, SHA-256',
    length: 'Maximum text length',
    repeat: 'Reproducibility',
    version: 'Created with',
  },
  notFor: 'Decisions about patient care',
  adapter: '{{adapter}}; the base model is unchanged',
  parameters: '{{count}} trained parameters',
  length: '{{tokens}} tokens; longer texts are truncated',
} as const;
