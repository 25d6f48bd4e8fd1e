// The English sentences about training hours (see common/schemas/study/training-hours.ts).

export const hours = {
  share:
    'This computer trains for {{hours}} of the week’s 168 hours, and pauses for up to {{pause, seconds}} at a time',
  allWait: 'The study cannot continue without this hospital, so all hospitals wait during these pauses',
  withinDeadline: 'The other hospitals wait for you, but a pause counts towards the deadline of {{deadline, seconds}}',
  leftOut:
    'A pause can outlast the deadline, which is at least {{deadline, seconds}}. If {{minimum}} other hospitals are online, they can then train without your data, and may finish without it',
  linearStage: 'A pause during the linear stage can make the study abandon that stage',
  together:
    'Agree on common hours with the other hospitals, because this study is very slow unless they are online together',
  validator: 'This hospital tests the model only within these hours, so its results may miss the study’s deadline',
} as const;
