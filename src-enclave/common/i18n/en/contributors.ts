// The English messages about who contributes to a study's sums: cautions in its terms and warnings for a hospital
// (common/schemas/study/sum-cautions.ts), deadlines and dropouts (dropout-sentences.ts, lateness.ts), and too few hospitals (shortage.ts).

export const contributors = {
  office:
    'You are trusting the study office, which issues the hospitals’ keys in this study. It could pose as the other hospitals in a sum and read your contribution by itself, and your computer cannot detect this',
  ownKeys:
    'each hospital makes its own keys, and sees one code over all of them once enough hospitals have joined. Unless all hospitals compare and confirm that code with each other, the study office could pose as the other hospitals in a sum and read your contribution by itself',
  laterKeys:
    'the study can begin before every hospital has joined. Each later hospital changes the code, and waits until an earlier one is online. If you have confirmed the code, your hospital stops until you confirm the new one',
  noise:
    'whoever poses as the other hospitals can also leave out their noise, and differential privacy (ε) then does not hold. Your share of the noise relies only on the hospitals that these terms name',
  member:
    'secure aggregation of counts, and of adapters when training in rounds, may not protect you if the server colludes with one of the hospitals. Together they could give the others conflicting lists of who has dropped out',
  invitation:
    'secure aggregation of counts, and of adapters when training in rounds, does not protect you if the server colludes with anyone who has an invitation. Together they could pose as the other hospitals',
  difference:
    'if a hospital is in one sum of the study and missing from another, the difference between the totals can show how many rows it has, and how many with each label',
  ownEpsilon:
    'Your own differential privacy setting (ε) covers only the training. The counts that this study adds up have no noise and are not covered',
  fewTrainingRows:
    'This hospital is too small to help protect the others in secure aggregation: it has {{rows}} training rows and needs at least {{needed}}. It would still count as one of the {{fewest}} hospitals that a sum needs. Add rows, or tell the study office',
  fewTestRows:
    'This hospital is too small to contribute to the study’s results: it has {{rows}} test rows and needs at least {{needed}}. {{consequence}}Add rows, or tell the study office',
  othersNeeded: 'There will be pooled results only if {{fewest}} other hospitals contribute. ',
  othersTooFew: 'Pooled results need {{fewest}} hospitals, so without this one there will be none. ',
  deadline: {
    flower: 'the Flower app decides how long a round waits, and whether training continues without a hospital',
    needsAll: 'none: every sum needs all hospitals, so the study waits for a missing one',
    form: 'after {{time, seconds}}, the server treats a missing hospital as having dropped out, if at least {{minimum}} others remain',
    measured:
      'This limit grows to {{factor}} times the measured time of the slowest hospital, ignoring any that is over {{slowdown}} times slower than the median',
    fixed: {
      start: 'For hospitals to join, the server waits up to {{time, seconds}} instead',
      linear: 'For hospitals to join and in the linear stage, the server waits up to {{time, seconds}} instead',
    },
    unmeasured: {
      start: 'For the first step of each round, the server waits up to {{time, seconds}} instead',
      linear:
        'In the linear stage, for model selection and for the first step of each round, the server waits up to {{time, seconds}} instead',
    },
    skipped: 'The study office sees who is late, and a hospital that is repeatedly too slow is awaited less often',
  },
  leaving: {
    one: 'if a hospital leaves, training ends, and the others keep and test the best model so far',
    tooFew:
      'if hospitals leave and fewer than {{minimum}} remain, training ends, and the others keep and test the best model so far',
    noModel: {
      linear: 'There is no model before the linear stage is complete',
      step: 'There is no model before the first step is complete',
      round: 'There is no model before the first round is complete',
    },
    abandoned: {
      step: 'If a hospital drops out of that stage and at least {{minimum}} remain, the stage’s sums are not repeated, and the head is trained in synchronous steps instead',
      round:
        'If a hospital drops out of that stage and at least {{minimum}} remain, the rounds begin without a linear stage',
    },
  },
  late: {
    deadlines_one: '{{count}} deadline',
    deadlines_other: '{{count}} deadlines',
    missed: 'This hospital has missed {{deadlines}}, and the study continued without its data',
    own: {
      missing: 'To contribute, it must be online and respond within {{limitMs, ms}}',
      slow: 'It is too slow to contribute: it needed {{tookMs, ms}}, and the limit is {{limitMs, ms}}. Use more threads, a faster computer or a faster connection, or tell the study office',
      back: 'It is contributing again',
    },
    other: {
      missing: 'missed {{deadlines}}',
      slow: 'too slow, missed {{deadlines}}',
      back: 'back after missing {{deadlines}}',
    },
  },
  shortage: {
    needs: 'The study cannot continue, because it needs {{minimum}} hospitals and has {{available}}',
    left_one: '{{names, list}} has left the study',
    left_other: '{{names, list}} have left the study',
    away_one: '{{names, list}} is offline and can reconnect',
    away_other: '{{names, list}} are offline and can reconnect',
    remedy: 'The study office can invite another hospital if the terms allow that, or end the study',
    inviteOrEnd: 'The study office can invite another hospital, or end the study',
    end: 'The terms allow no other hospital, but the study office can end the study',
  },
} as const;
