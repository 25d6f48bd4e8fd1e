// The English text of the page for colleagues.

import { unattested } from '../../common/i18n/en/unattested.ts';
import { attackAccuracyPercent } from '../../common/schemas/dp/dp-plan.ts';
import { hasPair, specOf } from '../../common/schemas/tasks/index.ts';
import { adapterName } from '../adapter-name.ts';
import type { PageFacts, TakenOut } from '../colleagues/page-facts.ts';
import { toolsFor, type PageWords } from '../colleagues/page-words.ts';

const { count, tenths, day, list, or, bytes, epsilon } = toolsFor('en');
const rows = (number: number): string => `${count(number)} ${number === 1 ? 'row' : 'rows'}`;
const answers = ({ labels }: PageFacts): string => or(labels.slice(0, 12).map((label) => `“${label}”`));
const out = ({ certificate, atMs, rows: taken, rounds, isUnconfirmed }: TakenOut): string => {
  const used =
    rounds === null
      ? 'The rows were not used in any training round.'
      : rounds.first === rounds.last
        ? `The rows were used in round ${rounds.first}. The withdrawal does not undo that training.`
        : `The rows were used in rounds ${rounds.first} to ${rounds.last}. The withdrawal does not undo that training.`;
  return `${rows(taken)} withdrawn on ${day(atMs)} (certificate ${certificate}). ${used}${isUnconfirmed ? ' It is not yet confirmed that training on these rows has stopped.' : ''}`;
};

export const en: PageWords = {
  kicker: 'For colleagues and the ethics board',
  made: ({ madeAtMs, finishedAtMs, version }) =>
    `${finishedAtMs === null ? 'Training not finished' : `Training finished on ${day(finishedAtMs)}`}. Generated on ${day(madeAtMs)} by Cloister ${version} from the training logs.`,
  simulated: ({ kind }) =>
    kind === 'study'
      ? 'Simulated study: its server was not attested.'
      : 'Simulated: all hospitals were on one computer.',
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
  learned: (facts) => [
    facts.kind === 'sample'
      ? hasPair(facts.task)
        ? 'The model learned to tell whether the answer to a known medical question also answers a patient’s question.'
        : 'The model learned to tell from a discharge letter whether a venous thrombosis or pulmonary embolism was diagnosed during the stay.'
      : specOf(facts.task).words.en.learned(answers(facts)),
    facts.hospitals === 0
      ? 'The model was trained on a single computer.'
      : `${facts.hospitals === null ? 'The hospitals' : `${count(facts.hospitals)} ${facts.kind === 'study' ? '' : 'virtual '}hospitals`} completed ${count(facts.rounds.done)} of ${count(facts.rounds.planned)} rounds of federated training.`,
    ...(facts.used === null
      ? []
      : [
          `Rounds that used this hospital’s data: ${facts.used.isUnconfirmed ? 'at most ' : ''}${count(facts.used.rounds.length)}${facts.used.passes === null ? '' : `; epochs: ${tenths(facts.used.passes)}`}.`,
        ]),
  ],
  data: ({ kind, data, hospitals }) => [
    data.train === null
      ? `${data.name}: the model was tested on ${rows(data.test)} not used for training. Differential privacy covers the model, but not the test results and counts on this page.`
      : `${data.name}: ${rows(data.train)} in the training set${data.validation === null ? '' : `, ${count(data.validation)} in the validation set`} and ${count(data.test)} in the test set. The test set was not used for training.`,
    {
      sample: 'The data is a sample included with Cloister and contains no hospital’s patients.',
      own: `The data is a registered dataset of this hospital${hospitals === 0 ? '' : ', divided among virtual hospitals on this computer'}.`,
      trial:
        'The data is a file from this hospital, used in a test run without a study. Detected identifiers were redacted.',
      study:
        'These rows belong to this hospital. The other hospitals kept their own data, which this page does not describe.',
    }[kind],
  ],
  worseOff: (hospitals) =>
    `For ${list(hospitals)}, the federated model performs worse than a model trained only on ${hospitals.length === 1 ? 'that' : 'each'} hospital’s own data.`,
  groups: 'Test results by subgroup',
  groupColumns: ['Subgroup', 'Correct', '95% CI'],
  noGroups:
    'The data has no subgroup column, so it is unknown whether the model performs equally well for all patient groups.',
  noMistakes: 'The model classified every test row correctly.',
  left: ({ left }) =>
    left === null
      ? 'Nothing left this computer.'
      : `${bytes(left.bytes)} left this computer, ${left.isFlower ? 'for a Flower server' : 'encrypted for the study’s server'}. ${left.sendsTexts ? 'This study sends hidden states, from which the server can recover the texts.' : 'No rows were sent.'} The approved terms allow only the following:`,
  takenOut: ({ takenOut }) =>
    takenOut === null
      ? ['Withdrawals could not be checked, because the stored data was locked when this page was generated.']
      : takenOut.length === 0
        ? ['None of the data used has been withdrawn.']
        : takenOut.map(out),
  notProved: ({ isSimulated, server, kind, privacy, left }) => [
    'The model was tested only on data similar to its training data. It may perform worse for patients from other sites or periods.',
    privacy === null
      ? 'The model may reveal information about individual patients. It was trained without differential privacy, and encryption does not prevent this.'
      : `Differential privacy (random noise added during training) limits, but does not eliminate, what the model reveals about individual patients: an attacker who has the model and guesses whether a given ${privacy.isByPerson === false ? 'row' : 'person'} was in the data is right at most about ${count(attackAccuracyPercent(privacy))} times in 100; a coin is right 50 times (ε ${epsilon(privacy.epsilon)}).${privacy.isByPerson === undefined ? ' If the data has no patient ID, this applies to each row rather than each person.' : privacy.isByPerson ? '' : ' A person with several rows is less protected.'}`,
    ...(isSimulated
      ? [
          kind === 'study'
            ? 'The server’s attestation was simulated, so there is no evidence that it ran in a genuine enclave.'
            : 'The hospitals were simulated. Hardware, networking and isolation between hospitals were not tested.',
        ]
      : server?.class === 'unattested'
        ? [unattested.notice]
        : server !== null && server.class !== 'hardware'
          ? ['The server was not attested directly by hardware, so it is not proven that it ran in a genuine enclave.']
          : []),
    ...(left?.isFlower === true
      ? ['The Flower server is not attested, so its hardware and software were not verified.']
      : []),
    ...(kind === 'study' ? ['This hospital cannot check the other hospitals’ data.'] : []),
  ],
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
  use: (facts) => specOf(facts.task).words.en.use,
  notFor: 'Decisions about patient care',
  adapter: ({ adapter, trainedNumbers }) =>
    `${adapterName(adapter)}${trainedNumbers === null ? '' : `, ${count(trainedNumbers)} trained parameters`}; the base model is unchanged`,
  length: (tokens) => `${count(tokens)} tokens; longer texts are truncated`,
  repeat: ({ seed }) => `seed ${seed}`,
};
