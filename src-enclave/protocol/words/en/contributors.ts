// The English messages about who contributes to a study's sums: cautions in its terms and warnings for a hospital
// (protocol/study/sum-cautions.ts), and the status of a study with too few hospitals (protocol/study/shortage.ts).

export const contributors = {
  office:
    'secure aggregation does not protect you against the study office together with the server. The office issues the hospitals’ keys, so it could pose as the other hospitals in a sum',
  officeAndNoise:
    'ε does not hold against the study office together with the server, and neither does secure aggregation. The office issues the hospitals’ keys, so it could pose as the other hospitals and leave out their noise. Your share of the noise relies only on the hospitals that these terms name',
  invitation:
    'secure aggregation of counts, and of adapters in rounds, does not protect you against the server together with the study office or with anybody who has an invitation. Together they could pose as the other hospitals',
  difference:
    'if a hospital is in one sum of the study and missing from another, the difference between the totals can show how many rows it has, and how many with each label',
  ownEpsilon:
    'Your own ε does not cover the counts that this study adds up, because they have no noise. It covers only the training',
  fewTrainingRows:
    'This hospital is too small to help hide the others in a sum: it has {{rows}} training rows, and that takes at least {{needed}}. It would still count as one of the {{fewest}} hospitals that a sum needs. Add rows, or tell the study office',
  fewTestRows:
    'This hospital is too small to contribute to the study’s figures: it has {{rows}} test rows and needs at least {{needed}}. {{consequence}}Add rows, or tell the study office',
  othersNeeded: 'There will be pooled figures only if {{fewest}} other hospitals contribute. ',
  shortage: {
    needs: 'The study cannot continue, because it needs {{minimum}} hospitals and has {{available}}',
    left_one: '{{names, list}} has left the study',
    left_other: '{{names, list}} have left the study',
    away_one: '{{names, list}} is away and can come back',
    away_other: '{{names, list}} are away and can come back',
    remedy: 'The study office can invite another hospital if the terms allow that, or end the study',
  },
} as const;
