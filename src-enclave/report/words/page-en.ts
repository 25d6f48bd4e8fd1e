// The English text of the page for colleagues.

import { attackAccuracyPercent } from '../../protocol/dp/dp-plan.ts';
import { hasPair, specOf } from '../../protocol/tasks/index.ts';
import { adapterName } from '../adapter-name.ts';
import type { PageFacts, TakenOut } from '../colleagues/page-facts.ts';
import { toolsFor, type PageWords } from '../colleagues/page-words.ts';

const { count, tenths, day, list, or, bytes, epsilon } = toolsFor('en');
const rows = (number: number): string => `${count(number)} ${number === 1 ? 'row' : 'rows'}`;
const answers = ({ labels }: PageFacts): string => or(labels.slice(0, 12).map((label) => `“${label}”`));
const out = ({ certificate, atMs, rows: taken, rounds, isUnconfirmed }: TakenOut): string => {
  const used =
    rounds === null
      ? 'No round had used them.'
      : rounds.first === rounds.last
        ? `Round ${rounds.first} had used them; what it learned stays learned.`
        : `Rounds ${rounds.first} to ${rounds.last} had used them; what they learned stays learned.`;
  return `${rows(taken)} on ${day(atMs)} (certificate ${certificate}). ${used}${isUnconfirmed ? ' That learning from them has ended is not confirmed yet.' : ''}`;
};

export const en: PageWords = {
  kicker: 'For colleagues and the ethics board',
  made: ({ madeAtMs, finishedAtMs, version }) =>
    `${finishedAtMs === null ? 'Not finished' : `Trained until ${day(finishedAtMs)}`}. Page made on ${day(madeAtMs)} with Cloister ${version}, from what it wrote down.`,
  simulated: ({ kind }) =>
    kind === 'study'
      ? 'Simulated study: its server was not attested.'
      : 'Simulated: all hospitals were on one computer.',
  noResult: 'There is no test result yet.',
  heads: {
    learned: 'What was learned',
    data: 'On whose data',
    good: 'How good it is',
    wrong: 'Where it is wrong',
    left: 'What left',
    takenOut: 'Who was withdrawn',
    notProved: 'What is not proved',
    card: 'Facts about the model',
  },
  learned: (facts) => [
    facts.kind === 'sample'
      ? hasPair(facts.task)
        ? 'To tell whether the answer to a known medical question also answers the question of a person.'
        : 'To tell from a discharge letter whether a venous thrombosis or pulmonary embolism was found in that stay.'
      : specOf(facts.task).words.en.learned(answers(facts)),
    facts.hospitals === 0
      ? 'It was trained on one computer.'
      : `${facts.hospitals === null ? 'Hospitals' : `${count(facts.hospitals)} ${facts.kind === 'study' ? '' : 'virtual '}hospitals`} trained together in ${count(facts.rounds.done)} of ${count(facts.rounds.planned)} rounds.`,
    ...(facts.used === null
      ? []
      : [
          `Rounds that learned from this hospital’s rows: ${count(facts.used.rounds.length)}${facts.used.passes === null ? '' : `; passes over them: ${tenths(facts.used.passes)}`}.`,
        ]),
  ],
  data: ({ kind, data, hospitals }) => [
    data.train === null
      ? `${data.name}: the model was tested on ${rows(data.test)} that it never learned from. Differential privacy covers the model, but not the test results and counts on this page.`
      : `${data.name}: ${rows(data.train)} to learn from${data.validation === null ? '' : `, ${count(data.validation)} to follow the training`}, ${count(data.test)} to test with, which it never learned from.`,
    {
      sample: 'They are a sample that came with the program. No patient of a hospital is among them.',
      own: `They are a registered dataset of this hospital${hospitals === 0 ? '' : ', dealt to virtual hospitals on this computer'}.`,
      trial: 'They are a file of this hospital, tried without a study. The identifiers that were found were redacted.',
      study:
        'They are the rows of this hospital. Those of the others stayed with them, and nothing is known of them here.',
    }[kind],
  ],
  worseOff: (hospitals) =>
    `It serves ${list(hospitals)} worse than what ${hospitals.length === 1 ? 'it' : 'each'} would have trained alone.`,
  groups: 'By group, on test rows',
  groupColumns: ['Group', 'Right', '95% interval'],
  noGroups: 'The data has no column for groups of people, so nobody knows whether it is as good for each.',
  noMistakes: 'It got no test row wrong.',
  left: ({ left }) =>
    left === null
      ? 'Nothing left this computer.'
      : `${bytes(left.bytes)} left this computer, ${left.isFlower ? 'for a Flower server' : 'encrypted for the study’s server'}. No rows were sent. The approved terms allow only the following:`,
  takenOut: ({ takenOut }) =>
    takenOut === null
      ? ['The stored data was locked when this page was made, so this is not known here.']
      : takenOut.length === 0
        ? ['Nobody whose rows were used.']
        : takenOut.map(out),
  notProved: ({ isSimulated, server, kind, hiding, left }) => [
    'That it is right for patients of other places or times: it was tested on rows like those it learned from.',
    hiding === null
      ? 'That nothing about a person can be guessed from it. It was trained without differential privacy, and encryption protects only what is sent.'
      : `That nothing about a person can be guessed from it. Differential privacy (random noise added during training) limits this: an attacker who has the model and guesses whether a given ${hiding.isByPerson === false ? 'row' : 'person'} was in the data is right at most about ${count(attackAccuracyPercent(hiding))} times in 100; a coin is right 50 times (ε ${epsilon(hiding.epsilon)}).${hiding.isByPerson === undefined ? ' If the data has no person key, this applies to each row rather than each person.' : hiding.isByPerson ? '' : ' A person with several rows is less protected.'}`,
    ...(isSimulated
      ? [
          kind === 'study'
            ? 'That the server ran in a genuine enclave: its attestation was simulated.'
            : 'Anything about hardware, networks or isolation between hospitals: they were simulated.',
        ]
      : server !== null && server.class !== 'hardware'
        ? ['That the server ran in a genuine enclave: no chip attested it directly.']
        : []),
    ...(left?.isFlower === true ? ['Anything about the Flower server: it is not attested.'] : []),
    ...(kind === 'study' ? ['What the other hospitals’ rows are like.'] : []),
  ],
  terms: {
    use: 'Intended use',
    notFor: 'Not for',
    model: 'Base model',
    adapter: 'What was trained',
    data: 'Data, SHA-256',
    length: 'Longest text',
    repeat: 'To repeat it',
    version: 'Made with',
  },
  use: (facts) => specOf(facts.task).words.en.use,
  notFor: 'Decisions about the care of a patient',
  adapter: ({ adapter, trainedNumbers }) =>
    `${adapterName(adapter)}${trainedNumbers === null ? '' : `, ${count(trainedNumbers)} numbers`}; the base model stayed as it was`,
  length: (tokens) => `${count(tokens)} tokens; longer ones lose their end`,
  repeat: ({ seed }) => `seed ${seed}`,
};
