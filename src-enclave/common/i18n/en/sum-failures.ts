// The English error messages about sums that could be subtracted from those of another study, and about the studies that avoid them.

export const sumFailures = {
  sumOtherMembers:
    'These patients were in the sums of the study “{{study}}”, whose members differ by {{hospitals}}. Subtracting two exact sums could reveal a hospital’s contribution.',
  sumOtherRows:
    'The study “{{study}}” had the same members, and this hospital’s rows differ in only a few patients. Subtracting two exact sums could reveal those patients.',
  sumLinear:
    'This hospital therefore declines the linear stage. The study’s model may be much less accurate, and a linear extractor cannot be fitted at all.',
  sumCounts: 'This hospital therefore withholds its counts.',
  sumHalved: 'This hospital therefore counts a secret random half of its rows in this sum. Nothing needs to be done.',
  sumSampled: 'This hospital therefore trains on secret random samples of its rows. Nothing needs to be done.',
  sumMembersRemedy:
    'To get exact sums, the study office can create a study with the same members as that one, or ask for other patients.',
  sumRowsRemedy: 'The study office can repeat the study once at least {{minimum}} of the patients in this sum differ.',
  roundResampled:
    'The members of this round’s sum differ from those of another study, so this hospital trains the round again on a random sample of its rows.',
  afterNeedsLinearStage:
    'The hospitals differ from those of the earlier study, so they would refuse the linear stage over the same patients, and this study needs it. Keep the same hospitals, or state that they bring other patients.',
  afterNeedsLinearStage_terminal:
    'The hospitals differ from those of the earlier study, so they would refuse the linear stage over the same patients, and this study needs it. Keep the same hospitals, or add --other-patients if they bring other patients.',
  continueFlower: 'A study on Flower cannot be continued. Create a new study that starts from its last adapter.',
  continueSplit:
    'A split study cannot be continued in this way. Create a further study with the remaining hospitals, which send their hidden states again.',
  continueLinearOnly:
    'This study consists of exact sums, and repeating them without a hospital would reveal that hospital’s part. Create a further study on other patients.',
  continueSparse:
    'A study cannot start from a model whose base weights were changed. Create a further study with the remaining hospitals.',
  continueNobodyLeft:
    'No hospital has left this study. To train its model further, or without a hospital that is only absent, create a further study that starts from it.',
  continueNobodyLeft_terminal:
    'No hospital has left this study. To train its model further, or without a hospital that is only absent, use cloister study with --after, --from and --hospitals.',
  continueTooFew:
    'This study needs at least {{minimum}} hospitals to hide each one’s update, and has {{remaining}} left. Create a further study with another hospital.',
  continueRunning: 'This study has not ended. Let it finish with the remaining hospitals, or end it first.',
  continueNoModel: 'This study has no model to start from. Create a further study with the remaining hospitals.',
  continueNeedsStoredData:
    'This computer is also a hospital’s, and the model must be checked against its withdrawals and shared models first. Continue the study on the command line. Its folder is {{folder}}.',
  continueNeedsPads:
    'This study uses pad books, so its continuation needs new ones. Continue it on the command line. Its folder is {{folder}}.',
  continueComplete: 'This study has completed all its rounds, so its last model is the result.',
} as const;
