// The English text of a study's terms (see protocol/study/term-rows.ts). A topic heading has at most nine letters, which is the width of
// the terminal's column.

export const terms = {
  topics: {
    office: 'Office',
    purpose: 'Purpose',
    hospitals: 'Hospitals',
    model: 'Model',
    labels: 'Labels',
    meaning: 'Meaning',
    texts: 'Texts',
    trains: 'Trains',
    passes: 'Passes',
    first: 'First',
    adapter: 'Adapter',
    training: 'Training',
    leaves: 'Leaves',
    sums: 'Sums',
    stays: 'Stays',
    channel: 'Channel',
    combined: 'Combined',
    deadline: 'Deadline',
    states: 'States',
    trained: 'Trained',
    begins: 'Begins',
    result: 'Result',
    counts: 'Counts',
    cost: 'Cost',
    caution: 'Caution',
    people: 'People',
    privacy: 'Privacy',
  },
  attested: 'each must pass attestation, which shows that it runs the measured system image',
  mayAdd: 'the office can invite others',
  model: '{{name}}, licence {{licence}}, SHA-256 {{sha256}}',
  labels: '{{labels}}. Your rows must use these labels, but need not have all of them',
  meaning: '“{{label}}”: {{meaning}}',
  whole: 'are read whole',
  cut: 'are cut at {{count}} tokens',
  trains: '{{adapter}}, task {{task}}: {{course}}',
  upTo: 'up to {{batch}}',
  inRounds_one: '{{count}} round; {{each}}',
  inRounds_other: '{{count}} rounds; {{each}}',
  roundRows: 'batches of {{batch}} of your rows; passes over your rows in each round: {{epochs}}',
  inSteps: 'synchronous training with the other hospitals; {{each}}',
  stepRows: 'each step uses {{batch}} rows from all hospitals together; planned passes: {{passes}}',
  mostPasses: 'Up to {{most}} passes if all hospitals have few rows, or if training restarts or progresses slowly',
  ownPasses:
    'Your rows are used more often than that if you have far fewer than the others, or if others are offline. The actual number is reported at the end',
  dpSchedule: '{{steps}} steps in all, each on a random sample of {{sampleRate, share}} of the people',
  dpBatches: 'batches of 32 to 512 people; passes over them in each round: {{epochs}}',
  headSteps:
    '{{steps}} extra steps train only the classification head, each on up to {{rows}} of your rows. All hospitals learn roughly how rare each label is in the pooled rows',
  headStepsUnweighed: '{{steps}} extra steps train only the classification head, each on up to {{rows}} of your rows',
  linear: {
    stage:
      'the linear stage fits the model’s head, word and character n-gram models, their calibration and a TF-IDF baseline on the rows of all hospitals',
    headOnly: 'the linear stage fits the model’s head and its calibration on the rows of all hospitals',
    isFinal: 'Its model is the result, and no steps follow',
    thenSteps: 'The steps follow. Their adapter is kept only if it does better on the hospitals’ validation sets',
    abandoned:
      'If a hospital drops out of the stage for good, its sums are not repeated, and the head is trained in steps',
    unclipped: 'the server cannot clip one hospital’s part in the sums of the linear stage',
    wordList:
      'the resulting model lists the words and character n-grams that {{people}} or more people have, with weights that show which labels they go with. If your data does not say whose each row is, every row counts as one person',
  },
  stays: 'every record, every column, every key',
  staysSplit: 'the file, every other column, every key',
  channels: {
    flower: 'TLS up to the SuperLink, which reads what arrives',
    keystream: 'one-time keystream (computational security: as strong as AES-256)',
    pad: 'one-time pad (pre-shared): each byte is used once, then erased; inside a one-time keystream',
  },
  flowerApp: 'by the Flower app {{app}} on its server, which is not attested; none of the app’s code runs here',
  flowerSees: 'The server’s operator sees your adapter, which may reveal information about your patients',
  waits: {
    round:
      'a round ends after {{time, seconds}} without those who are missing, if at least {{minimum}} have contributed',
    step: 'a step waits {{time, seconds}} for anyone missing, and goes on if at least {{minimum}} hospitals are there',
  },
  waitsForAll: {
    round: 'none: a round ends when all have contributed',
    step: 'none: a step waits for all who take part in it',
  },
  states: 'are sent as {{format}}',
  noisyStates: 'are sent as {{format}}, with added noise of {{noise}} times their standard deviation',
  behindCut: 'in the server’s enclave, behind layer {{layer}}',
  behindCutFromHead: 'in the server’s enclave, behind layer {{layer}}, from a head that is fitted first',
  onlyHardware: 'Data is sent only to a server that passes hardware attestation',
  withdraw:
    'The server deletes what you sent when the study ends, or when it is notified that you, or people in your rows, have withdrawn',
  beginsWithAll: 'when all hospitals have sent',
  beginsAt:
    'when all hospitals have sent, or {{time, seconds}} after the first came, with those who have, if they are at least {{minimum}}; whoever sends later is part of later rounds',
  keptModel:
    'stays in the server’s enclave, which answers your questions on the same terms; no hospital gets the adapter',
  sharedModel: 'every hospital gets the adapter after each round ({{size, bytes}})',
  officeGets:
    'receives the combined adapter of each round, and sees {{whose}} and which hospitals the study is waiting for',
  officeCounts: 'sees {{whose}} and which hospitals the study is waiting for',
  allGave: 'how many rows all hospitals trained on in total',
  eachGave: 'how many rows each hospital trained on',
  alone: 'a round can end with only one hospital’s update, which all the others then receive unchanged',
  wordTable: 'the word embeddings are trained, so anyone who has the adapter can tell which words were in the texts',
  noNoise:
    'this study does not use differential privacy. What you send, and the model, may reveal information about individual patients',
  noise:
    'differential privacy: each hospital adds random noise to its updates before sending them, which limits what they reveal about any one person, even to the server. An attacker who sees them and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}, δ {{delta}}). The number of rows is exact',
  serverNoise:
    'differential privacy: the server adds random noise while it trains, which limits what the model reveals about any one person, even to other hospitals and the office. An attacker who has the model or its responses and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}, δ {{delta}}). This does not protect against the server’s enclave, which receives your hidden states and learns which belong to one person: there you rely on its attestation. The number of rows is exact',
  sharedNoise:
    'differential privacy: each hospital adds a share of random noise, which limits what the sums reveal about any one person, even to the server. The noise is still sufficient without any one share. An attacker who sees the sums and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times (ε {{epsilon, epsilon}}, δ {{delta}}). This holds if one hospital colludes with the server, but not if two do',
  unit: 'if your data has no person key, the guarantee applies to each row, and a person with several rows is less protected. A patient of two hospitals counts as two people: for them ε is about {{epsilon, epsilon}}',
  parentOutsideEpsilon: 'ε covers only this study’s training, and not what the adapter {{from}} had learned before',
  restsOnEvidence:
    'relies on encryption, isolation and attestation (signed evidence of which software the server runs)',
  restsOnMasks:
    'relies on encryption, isolation and secure aggregation (the server sees only the total of all hospitals’ updates)',
  flowerNone: 'no protection against the server’s operator: there is no secure aggregation',
  flowerNoise: 'only differential privacy protects against the server’s operator: there is no secure aggregation',
};
