// The English texts about privacy: who can learn what about individuals, and how differential privacy limits it.

export const privacy = {
  choice: {
    title: 'Patient privacy',
    label: 'Differential privacy',
    none: 'No differential privacy',
    noneHelp:
      'Differential privacy adds random noise during training to limit what a model reveals about any one person. Without it the model is most accurate, but may reveal information about individual patients.',
    asAsked: 'As the study requires: ε {{epsilon}}',
    level: 'ε {{epsilon}}',
    description: 'Description of the label “{{label}}”',
    descriptions: 'Descriptions of the labels',
    descriptionHelp:
      'A description is optional, and helps most if there are few examples. Name the finding in each way that the texts do, such as “pleural effusion, hydrothorax”. Do not copy from a patient’s record, because the description is not protected.',
    guesses:
      'Differential privacy adds random noise during training; a smaller ε protects more. An attacker who has the model and all other records and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times. If the data has no patient ID, this applies to each row rather than each person.',
    budget:
      'This dataset has a privacy budget, and ε {{spent}} of {{budget}} has been used. Training on it requires differential privacy, and a run that would exceed the budget is refused.',
  },
  sees: {
    title: 'Who can learn what',
    help: 'about this hospital’s data',
    server: 'The server',
    operator: 'The server operator',
    others: 'The other hospitals',
    office: 'The study office',
    model: 'Anyone who has the model',
    operatorSealed:
      'only the size and timing of encrypted messages, as far as the server’s attestation can be relied on.',
    operatorAll: 'everything that the server sees, because the server is not attested.',
    operatorMemory: 'everything that the server sees, because the policy accepts a server with unprotected memory.',
    othersRounds: 'the combined model after each round.',
    othersSteps: 'the updated weights after each step, and from them the mean gradient of all participating hospitals.',
    othersSplit: 'the adapter that the server trained.',
    othersKept: 'the model’s responses to their own questions.',
    othersTwo: 'With two hospitals, each can work out the other’s update.',
    officeCounts: 'the combined model of each round, and how many rows each hospital trained on.',
    officeSums: 'the combined model of each round, and how many rows all hospitals trained on in total.',
    officeChooses: 'It also chooses the server’s software, which can recover every text.',
    officeKept: 'how many rows each hospital trained on.',
    unbounded: 'possibly information about individual patients, because differential privacy is not used.',
    bounded:
      'only what differential privacy allows (ε {{epsilon}}). An attacker who knows all other records and guesses whether a given person was in the data is right at most about {{right}} times in 100; a coin is right 50 times. If the data has no patient ID, this applies to each row rather than each person.',
  },
  run: {
    figure: 'ε {{epsilon}}',
    detail: 'guessing whether someone was in the data succeeds at most {{right}} times in 100 (chance: 50)',
    person:
      'Differential privacy: an attacker who has the model and guesses whether a given person was in the data is right at most {{right}} times in 100; a coin is right 50 times (ε {{epsilon}}).',
    row: 'Differential privacy: an attacker who has the model and guesses whether a given row was in the data is right at most {{right}} times in 100; a coin is right 50 times (ε {{epsilon}}). The data has no patient ID, so a person with several rows is less protected.',
  },
} as const;
