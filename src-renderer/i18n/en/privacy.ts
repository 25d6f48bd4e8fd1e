// The English texts about privacy: who can learn what about individuals, and how differential privacy limits it.

import { defineTexts } from '../texts.ts';

export const privacy = defineTexts({
  choice: {
    title: 'People in the data',
    label: 'Noise that hides each person',
    none: 'No noise',
    noneHelp: 'Most accurate. Nothing bounds what the model tells about single people.',
    asAsked: 'As the study asks: ε {{epsilon}}',
    level: 'ε {{epsilon}}',
    guesses:
      'Whoever gets the model, even knowing all other records, can tell whether a given person was in the data about {{right}} times in 100. A coin is right 50 times. Where the data does not say whose a row is, that holds for a row.',
    budget:
      'This dataset has a privacy budget, and ε {{spent}} of {{budget}} is spent. Without noise nothing may learn from it; a run that would exceed the budget is refused.',
  },
  sees: {
    title: 'Who can learn what',
    help: 'about the rows of this hospital',
    server: 'The server',
    operator: 'Whoever runs the server',
    others: 'The other hospitals',
    office: 'The study office',
    model: 'Whoever gets the model',
    operatorSealed:
      'sealed messages: how large they are and when they come. That holds as far as the server’s evidence does.',
    operatorAll: 'all that the server sees: it proves nothing about itself.',
    othersRounds: 'the combined adapter after each round.',
    othersSteps: 'the new values after each step, and with them the mean gradient of all who took part.',
    othersSplit: 'the adapter that the server trained.',
    othersKept: 'the answers of the model to their questions.',
    othersTwo: 'With two hospitals, each can work out the other’s part.',
    officeCounts: 'the combined adapter of each round, and how many examples each hospital gave.',
    officeSums: 'the combined adapter of each round, and how many examples all hospitals gave together.',
    officeKept: 'how many examples each hospital gave.',
    unbounded: 'Without noise, nothing bounds what it tells about single people.',
    bounded:
      'whether a given person was in the data, about {{right}} times in 100, even knowing all other records. A coin is right 50 times (ε {{epsilon}}). Where the data does not say whose a row is, that holds for a row.',
  },
  plainSplit:
    'The server adds noise that hides each person from whoever gets the model, but not from the server itself: the best guess whether somebody was in your data is right about {{right}} times in 100, and a coin 50 times. Where the data does not say whose a row is, that holds for a row. A patient of two hospitals is hidden less.',
  plainOffice: 'This guarantee does not hold against the study office together with the server.',
  plain:
    'Noise hides each person in your data from everybody who sees what leaves, the server too: the best guess whether somebody was in it is right about {{right}} times in 100, and a coin 50 times. Where the data does not say whose a row is, that holds for a row. A patient of two hospitals is hidden less.',
  run: {
    figure: 'ε {{epsilon}}',
    detail: 'best guess who was in it: {{right}} of 100 right; a coin: 50',
    person:
      'Whoever gets the model can tell whether a given person was in the data at most {{right}} times in 100; a coin is right 50 times (ε {{epsilon}}).',
    row: 'Whoever gets the model can tell whether a given row was in the data at most {{right}} times in 100; a coin is right 50 times (ε {{epsilon}}). Nothing says whose a row is: a person with several rows is hidden less.',
  },
});
