// The English text of a study's terms (see common/schemas/study/term-rows.ts). A topic heading has at most nine letters, which is the width of
// the terminal's column.

import { unattested } from './unattested.ts';

export const terms = {
  unattested,
  uses: {
    methods: 'Research on methods',
    general: 'General research',
    health: 'Health research',
    disease: 'Research on a specific disease',
    named: 'Research on {{disease}}',
    genetic: 'Genetic research',
    ancestry: 'Research on ancestry',
    commercial: 'Commercial or for profit',
    nonCommercial: 'Non-commercial',
  },
  topics: {
    uses: 'Use',
    owner: 'Copies',
    office: 'Office',
    server: 'Server',
    purpose: 'Purpose',
    hospitals: 'Hospitals',
    model: 'Model',
    labels: 'Labels',
    meaning: 'Meaning',
    texts: 'Texts',
    trains: 'Training',
    passes: 'Epochs',
    first: 'Stage 1',
    adapter: 'Adapter',
    training: 'Settings',
    leaves: 'Sent',
    sums: 'Sums',
    limits: 'Limits',
    stays: 'Not sent',
    channel: 'Channel',
    combined: 'Combining',
    deadline: 'Deadline',
    leaving: 'Dropouts',
    states: 'States',
    trained: 'Location',
    begins: 'Start',
    result: 'Result',
    counts: 'Counts',
    cost: 'Accuracy',
    declined: 'Declined',
    caution: 'Caution',
    people: 'Patients',
    privacy: 'Privacy',
  },
  attested: 'each must pass attestation, which shows that it runs the measured system image',
  mayAdd: 'the study office can invite more hospitals',
  model: '{{name}}, licence {{licence}}, SHA-256 {{sha256}}',
  from: 'training starts from the earlier adapter {{from}}',
  labels: '{{labels}}. Your rows must use these labels, but need not have all of them',
  meaning: '“{{label}}”: {{meaning}}',
  question: 'the model is asked this question about each text: “{{question}}”',
  patientLevel:
    'labels apply to patients. All notes of a patient are joined into one text and count as one row, so your data needs patient IDs',
  redactsInputs: 'every copy of the model redacts the identifiers in new texts',
  keepsIdentifiers: 'the model reads new texts with their identifiers',
  whole: 'each text is read in full',
  cut: 'each text is truncated to {{count}} tokens',
  trains: '{{adapter}}, task {{task}}: {{course}}',
  upTo: 'up to {{batch}}',
  inRounds_one: '{{count}} round; {{each}}',
  inRounds_other: '{{count}} rounds; {{each}}',
  roundRows: 'batches of {{batch}} of your rows; epochs per round: {{epochs}}',
  inSteps: 'synchronous training with the other hospitals; {{each}}',
  stepRows: 'each step uses {{batch}} rows in total from all hospitals; planned epochs: {{passes}}',
  bestRound:
    'The last round’s model is kept, unless an earlier one is clearly better on the hospitals’ validation sets',
  bestRoundInTurns: 'Hospitals that are not online together each connect once more in every round for this comparison',
  maxPasses:
    'Training can take up to {{most}} epochs if all hospitals have few rows, or if it restarts or progresses slowly',
  ownPasses:
    'Your rows are used more often than planned if you have far fewer than the other hospitals, or if others are offline. The actual number is reported at the end',
  dpSchedule: '{{steps}} steps in total, each on a random sample of {{sampleRate, share}} of the people',
  dpBatches: 'batches of 32 to 512 people; epochs per round: {{epochs}}',
  headSteps:
    '{{steps}} extra steps train only the classification head, each on up to {{rows}} of your rows. All hospitals learn roughly how rare each label is in the pooled rows',
  headStepsUnweighed: '{{steps}} extra steps train only the classification head, each on up to {{rows}} of your rows',
  linear: {
    stage:
      'the linear stage fits the model’s head, word and character n-gram models, their calibration and a TF-IDF baseline on the rows of all hospitals',
    headOnly: 'the linear stage fits the model’s head and its calibration on the rows of all hospitals',
    described: 'A second head starts from the descriptions of the labels, and cross-validation chooses between the two',
    keywords:
      'It also reads which phrases of the descriptions a text has, and the server learns how many texts of each label have them',
    charBaseline: 'The baseline weighs all character n-grams of the vocabulary as well as all its words',
    overlap:
      'A further model compares the two texts of a pair by the share of words and n-grams that they have in common',
    manyLabels:
      'With this many labels, words are counted for a few labels at a time, which can take several hundred more sums. Each label gets weights only for its most informative words, also in the baseline',
    isFinal: 'This stage produces the final model, and no fine-tuning follows',
    course: 'the linear stage only. If that stage is abandoned, it is replaced by {{course}}',
    passes: 'the following applies only if the linear stage is abandoned',
    intercepts:
      'If your prevalence clearly differs from the study’s, you train with an intercept of your own, which is not sent',
    oneWordList: 'If the training rows change after the first round, the study continues without word features',
    serverIntercepts:
      'If your prevalence clearly differs from the study’s, your rows are trained with an intercept of their own, which is not part of the model',
    target: 'The threshold is set for a sensitivity of {{target}}% for “{{label}}” on held-out rows',
    thenCombined:
      'Fine-tuning follows. The fine-tuned adapter is combined with any word features of the linear stage and kept, unless the hospitals’ validation sets show that it is worse',
    thenSteps:
      'Fine-tuning follows. The fine-tuned adapter is kept only if it does better on the hospitals’ validation sets',
    inRounds:
      'Hospitals that are not online together each connect up to about 25 more times for these sums. A hospital with its own ε takes no part in them',
    serverRate: 'The server multiplies the adapter’s mean update by up to {{rate}}',
    unclipped: 'the server cannot clip an individual hospital’s contribution to the sums of the linear stage',
    wordList:
      'the resulting model lists the words and character n-grams that occur in the texts of {{people}} or more people, with weights that show which labels they are associated with. If your data has no patient ID, every row counts as one person',
  },
  stays: 'your records, with all their columns, and your keys',
  shielded:
    'shielded (method 1): each hospital starts with an accelerator, which computes the frozen layers on encrypted values and can be several times slower',
  staysSplit: 'your data file, all other columns, and your keys',
  channels: {
    flower: 'TLS to Flower’s server (SuperLink), which can read what it receives',
    keystream: 'encrypted with AES-256-GCM',
    pad: 'encrypted with a pre-shared one-time pad, and again with AES-256-GCM; each byte of the pad is used only once',
  },
  waitsForPads:
    'if a pad book that the study office issued to you is too small or is used up, your computer waits for another one',
  flowerApp:
    'the Flower app {{app}} combines the updates on its server, which is not attested; none of the app’s code runs on your computer',
  flowerSees: 'The server’s operator sees your adapter, which may reveal information about your patients',
  waits: {
    round:
      'after {{time, seconds}}, a round ends without the missing hospitals, if at least {{minimum}} have contributed',
    step: 'after {{time, seconds}}, a step continues without the missing hospitals, if at least {{minimum}} are present',
  },
  waitsForAll: {
    round: 'none: a round ends when all hospitals have contributed',
    step: 'none: a step waits for all participating hospitals',
  },
  states: 'hidden states are sent as {{format}}',
  noisyStates: 'hidden states are sent as {{format}}, with added noise of {{noise}} times their standard deviation',
  behindCut: 'the layers after layer {{layer}} are trained on the server',
  behindCutFromHead: 'the layers after layer {{layer}} are trained on the server, after the head has been fitted',
  onlyHardware: 'Data is sent only to a server that passes hardware attestation',
  withdraw:
    'The server deletes what you sent when the study ends, or when it is notified that you or patients in your data have withdrawn',
  beginsWithAll: 'training starts when all hospitals have sent their hidden states',
  beginsAt:
    'training starts when all hospitals have sent their hidden states, or {{time, seconds}} after the first hospital if at least {{minimum}} have sent theirs; hospitals that send later join later rounds',
  owner: {
    everyone: 'Every hospital and the study office may copy and export the model',
    office:
      'Only the study office may take the model. Hospitals store it encrypted, and can only use it inside Cloister. This stops an ordinary user and a copied folder, but without attested hardware at the hospital it does not stop an administrator or a modified program',
    server: 'Nobody may take the model, which stays on the server',
    limit:
      'Its probabilities are rounded to whole per cent, and the daily limit of queries for each hospital is {{limit}}',
  },
  keptModel:
    'the model stays on the server, which answers your queries under the same terms; no hospital receives the adapter',
  sharedModel: 'every hospital receives the adapter after each round ({{size, bytes}})',
  finalModel: 'every hospital receives the adapter after the last round ({{size, bytes}})',
  officeGets:
    'receives the combined adapter of each round, and sees {{whose}} and which hospitals the study is waiting for',
  officeCounts: 'sees {{whose}} and which hospitals the study is waiting for',
  allGave: 'how many rows all hospitals trained on in total',
  eachGave: 'how many rows each hospital trained on, any mean loss that it sent,',
  alone: 'a round can end with only one hospital’s update, which all the others then receive unchanged',
  pair: 'a sum can have only two hospitals, even if more join later. Secure aggregation then hides your update from the server, but the other hospital can work it out by subtracting its own',
  wordTable: 'the word embeddings are trained, so anyone who has the adapter can tell which words were in the texts',
  declined: {
    list: 'this study does without these defaults: {{defaults, list}}',
    secureAggregation: 'secure aggregation',
    together: 'synchronous training',
    results: 'pooled test results',
    epsilon: 'differential privacy',
  },
  noNoise:
    'this study does not use differential privacy. What you send, and the model, may reveal information about individual patients',
  noise:
    'differential privacy: each hospital adds random noise to its updates before sending them, which limits what they reveal about any one person, even to the server. An attacker who sees them and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}, δ {{delta}}). The number of rows is exact',
  serverNoise:
    'differential privacy: the server adds random noise while it trains, which limits what the model reveals about any one person, even to other hospitals and the study office. An attacker who has the model or its responses and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}, δ {{delta}}). This does not protect against the server, which receives your hidden states and learns which belong to one person: there you rely on its attestation or, in a simulated study, on its operator. The number of rows is exact',
  sharedNoise:
    'differential privacy: each hospital adds a share of random noise, which limits what the sums reveal about any one person, even to the server. The noise is still sufficient without any one share. An attacker who sees the sums and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}, δ {{delta}}). This holds if one hospital colludes with the server, but not if two do',
  unit: 'if your data has no patient ID, the guarantee applies to each row, and a person with several rows is less protected. A patient of two hospitals counts as two people: for them ε is about {{epsilon, epsilon}}',
  parentOutsideEpsilon: 'ε covers only this study’s training, and not what the adapter {{from}} had learned before',
  restsOnEvidence:
    'relies on encryption, isolation and attestation (signed evidence of which software the server runs)',
  restsOnOperator:
    'relies on encryption and on trust in the server’s operator: this simulated server is not attested, so its operator could read what you send',
  restsOnMasks:
    'relies on encryption, isolation and secure aggregation (the server sees only the total of all hospitals’ updates)',
  restsOnSummedCounts:
    'relies on encryption, isolation and secure aggregation (the server sees only the total of the validating hospitals’ counts)',
  flowerNone: 'no protection against the server’s operator: there is no secure aggregation',
  flowerNoise: 'only differential privacy protects against the server’s operator: there is no secure aggregation',
} as const;
