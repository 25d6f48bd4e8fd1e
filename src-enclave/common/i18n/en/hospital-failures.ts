// The English error messages about a hospital’s part in a study.

export const hospitalFailures = {
  studyCancelled: 'The study office has cancelled the study. No model was trained.',
  flowerClock:
    'This computer’s clock is about {{seconds}} seconds {{direction}} the SuperLink’s. The SuperLink allows at most {{maxAhead}} seconds ahead or {{maxBehind}} seconds behind. Correct the clock that is wrong, and join again.',
  clockAhead: 'ahead of',
  clockBehind: 'behind',
  flowerNotReady: 'The SuperLink is not ready (HTTP {{status}}).',
  flowerMessageInvalid: 'The SuperLink sent an invalid {{type}}. Tell its operator.',
  flowerEnrolmentRefused:
    'The SuperLink rejected this hospital’s node: {{reason}}. If nodes are registered manually, send the SuperLink’s operator the file flower-node.pub from this study’s folder.',
  flowerReplyNotStored: 'The SuperLink repeatedly failed to store this hospital’s reply.',
  flowerObjectUnknown: 'The SuperLink requested an object that this node did not offer.',
  flowerClosed: 'The connection to the SuperLink was closed.',
  flowerRestarted: 'The study’s Flower app was restarted.',
  flowerUnreachable: 'The SuperLink at {{host}} cannot be reached: {{reason}}.',
  flowerResponseTooLarge: 'The SuperLink’s response is too large.',
  flowerNodeRejected: 'The SuperLink rejected this hospital’s node: {{reason}}',
  roundBeyondBudget:
    'The server requested round {{round}}, but the privacy budget (ε) covers only {{rounds}}. No update was sent. Tell the study office.',
  leavingRefused: '{{reason}} Tell the study office that this hospital is leaving the study.',
  evidenceCopyDamaged:
    'The saved copy of the server’s attestation evidence is damaged. A new copy will be saved at the next connection to the server.',
  hiddenStatesTooLarge:
    'The hidden states of these rows take {{size}}, but a split study accepts about {{limit}} from a hospital. Join with fewer rows.',
  disclosureBlocked:
    'The approved terms do not allow this hospital to send {{what}}, so the message was blocked. Tell the study office.',
  engineReported: '{{reason}}',
  studyFolderNewer: 'This study’s folder was written by a newer version of Cloister. Use that version.',
  studyFolderNewer_terminal:
    'This folder was written by a newer version of Cloister. Use that version, or a new folder.',
  studyIdentityDamaged: 'study.json in this study’s folder is damaged. Restore it from a backup.',
  studyIdentityDamaged_terminal: 'study.json in this folder is damaged. Restore it from a backup, or use a new folder.',
  folderOfOtherTerms:
    'This folder belongs to another study, or the terms have changed since this hospital approved them. Open the invitation again, and review its terms.',
  folderOfOtherTerms_terminal:
    'This folder belongs to another study, or the terms have changed since this hospital approved them. Use a new folder for the new terms.',
  officeKeyChanged:
    'This invitation is signed with a different key from the one that this hospital joined with. Phone the study office to confirm that the new key is theirs. If it is, ask for an invitation to a new study.',
  officeKeyChanged_terminal:
    'This invitation is signed with a different key from the one that this hospital joined with. Phone the study office to confirm that the new key is theirs. If it is, use a new folder.',
  hospitalKeyDamaged:
    'The {{kind}} key in this folder is damaged. Restore it from a backup, or ask the study office to free this hospital’s place in the study.',
  channelFailed: '{{reason}} ({{code}})',
  padNotGiven:
    'This study encrypts its traffic with one-time pads from a pad book. Choose this hospital’s pad book with $t(controls.changePad).',
  padNotGiven_terminal:
    'This study encrypts its traffic with one-time pads from a pad book. Open the invitation in the folder that the study office delivered, or pass the folder of this hospital’s pad book with --pad.',
  datasetForOtherTask: 'The dataset {{name}} is for the task {{task}}, but the study’s task is {{studyTask}}.',
  studyModelDiffers:
    'The model {{name}} on this computer differs from the model in the study’s terms. Add the study’s model with $t(controls.addModel).',
  studyModelDiffers_terminal:
    'The model {{name}} on this computer differs from the model in the study’s terms. Add the study’s model with cloister model add.',
  studyLabelsDiffer: 'The data’s labels do not match the study’s labels ({{labels}}). Check the label column.',
  trainingSetEmpty: 'The training set is empty. Check the data file and its split.',
  studyDataChanged: 'The data file has changed since this run began. Start a new run.',
  studyFileDamaged: '{{file}} in this folder is damaged. Restore it from a backup.',
  ownPrivacyNeeded:
    'This hospital started the study with its own differential privacy setting. Choose the same ε again under $t(controls.ownPrivacy).',
  ownPrivacyNeeded_terminal:
    'This hospital started the study with its own differential privacy setting. Pass the same --epsilon again.',
  ownPrivacyTooLate:
    'This hospital started the study {{before}}, and a new ε would not apply to the updates that were already sent. To continue, set $t(controls.ownPrivacy) as it was before.',
  ownPrivacyTooLate_terminal:
    'This hospital started the study {{before}}, and a new ε would not apply to the updates that were already sent. Remove --epsilon to continue as before.',
  withoutPrivacy: 'without differential privacy',
  withEpsilon: 'with ε = {{epsilon}}',
  studyEndedWithoutModel:
    'The study ended without a model, because a hospital dropped out or changed its data while the extractor was being fitted. Ask the study office for a new study.',
  sentAdapterDiffers:
    'The adapter that the server sent differs from the adapter in the study’s terms. Tell the study office.',
  ownPrivacyInSplit:
    'In split training, the server applies differential privacy as set in the terms, so a hospital cannot choose a stricter ε. Ask the study office for different terms, or turn off $t(controls.ownPrivacy).',
  ownPrivacyInSplit_terminal:
    'In split training, the server applies differential privacy as set in the terms, so a hospital cannot choose a stricter ε. Ask the study office for different terms, or remove --epsilon.',
  ownPrivacyInSteps:
    'In synchronous training, all hospitals share one differential privacy setting. This study’s terms have a weaker setting than you requested, or none. Ask the study office for a study with this ε, or turn off $t(controls.ownPrivacy).',
  ownPrivacyInSteps_terminal:
    'In synchronous training, all hospitals share one differential privacy setting. This study’s terms have a weaker setting than you requested, or none. Ask the study office for a study with this --epsilon, or remove --epsilon.',
  ownPrivacyWithLabelCounts:
    'In this study, hospitals report how many rows have each label, and differential privacy does not cover these counts. Ask the study office for a study without these counts, or turn off $t(controls.ownPrivacy).',
  ownPrivacyWithLabelCounts_terminal:
    'In this study, hospitals report how many rows have each label, and differential privacy does not cover these counts. Ask the study office for a study without --aggregate adjusted, or remove --epsilon.',
  memberKeysChanged: 'The members’ keys have changed, so this hospital reconnects.',
  labelsSeemSwapped:
    'This hospital has paused, because its labels seem to be swapped. Check them, correct them if they are wrong, and then choose $t(controls.confirmLabels).',
  labelsSeemSwapped_terminal:
    'This hospital has paused, because its labels seem to be swapped. Check them, and run the command again with --confirm-labels. If they are wrong, first correct the data or pass --map, and tell the study office.',
  membersCodeOrTrust:
    'This hospital contributes nothing until the members’ code is confirmed. If every other hospital reads you the code {{code}}, choose $t(controls.confirmCode).',
  membersCodeOrTrust_terminal:
    'This hospital contributes nothing until the members’ code is confirmed. If every other hospital reads you the same code, run the command again with --members-code "{{code}}". To trust the study office instead, pass --trust-office.',
  membersCodeNeeded:
    '{{problem}}, so this hospital has stopped. If every other hospital reads you the code {{code}}, choose $t(controls.confirmCode).',
  membersCodeNeeded_terminal:
    '{{problem}}, so this hospital has stopped. If every other hospital reads you the code {{code}}, run the command again and pass it to --members-code.',
  membersCodeUnconfirmed: 'The members’ code is not confirmed',
  membersCodeDiffers: 'The members’ code differs from the one that you confirmed',
  validatorHasNoLocalModel: 'This hospital only validates the model, so it has no local-only model to compare.',
  keptModelNotComparable:
    'The model of this study stays on the server, so it cannot be compared with a local-only model.',
  compareAfterEnd: 'The study has not ended yet. Compare the models after it ends.',
  compareWithoutTestSet: 'This hospital has no test set, so the models cannot be compared.',
  memberListDamaged: '{{file}} in this study’s folder is damaged. Restore it from a backup.',
  termsNotApproved:
    'This hospital has not approved the study’s terms. Read the terms and approve their hash: {{hash}}. No data was read or sent.',
  splitRecordDamaged:
    '{{file}} in this folder is damaged. The file records which rows are in the training, validation and test sets. Restore it from a backup.',
  splitRecordDamaged_terminal:
    '{{file}} in this folder is damaged. The file records which rows are in the training, validation and test sets. Restore it from a backup, or use a new folder.',
  serverHostsNoModel:
    'The server of this study does not host a model, because the hospitals receive the adapter. Use this hospital’s copy on the study’s page.',
  serverHostsNoModel_terminal:
    'The server of this study does not host a model, because the hospitals receive the adapter. Use your copy of the adapter with cloister generate or cloister evaluate.',
  serverReported: '{{reason}}',
  queryNeedsPair: 'This model compares two texts. Enter the second text.',
  queryNeedsPair_terminal: 'This model compares two texts. Pass the second text with --pair.',
  queryTakesOneText: 'This model takes only one text. Remove the second text.',
  queryTakesOneText_terminal: 'This model takes only one text. Remove --pair.',
  connectionFailed: '{{reason}}',
  connectionClosed: 'The connection to the server was closed.',
  serverPolicyDiffers:
    'The server reports that its attestation policy differs from the policy in this invitation. Ask the study office for a new invitation.',
  studyRetired:
    'This study was created before Cloister 0.5.0, and cannot continue. The last model that this hospital received can still be used. Ask the study office for a new study that starts from its result.',
  studyRetired_terminal:
    'This study was created before Cloister 0.5.0, and cannot continue. The last model that this hospital received still works with cloister predict. The study office can train it further in a new study, with cloister study --from.',
  serverProtocolDiffers:
    'The server reports that it uses a different protocol version. Use the same version of Cloister on this computer and the server.',
  serverFindsExpired:
    'The server reports that the invitation expired before it was used. Ask the study office for a new invitation.',
  serverRefusesEnrolment:
    'The server reports that another computer has already joined as this hospital, or that this invitation is not valid for the study. Contact the study office.',
  serverRefusesMachine:
    'The server reports that this machine failed attestation. The machine must run the image named in the attestation policy, and must be enrolled by the study office.',
  serverNeedsEvidence:
    'This study admits only hospitals that pass attestation, and this machine sent no attestation evidence. Use the measured image, or ask the study office to free this hospital’s place.',
  serverOfOtherStudy:
    'The server reports that this invitation’s secret is wrong. The server is running a different study, possibly with the same title. Ask the study office for a new invitation.',
  serverFindsCopy:
    'The server reports that another computer is connected with this hospital’s key, from a copy of the study folder such as a restored backup. Stop Cloister on one of the two computers.',
  serverDiskFull:
    'The server cannot save because its disk is full. Its operator can see the problem, and this hospital will wait until it is fixed.',
  padUnusableOnServer: 'The server reports that it has no usable pad book for this hospital. Contact the study office.',
  padEmptyOnServer: 'The server’s pad book is used up. Ask the study office for a new pad book.',
  padMissingOnServer: 'The server reports that it does not have its side of this pad book. Tell the study office.',
  padDamagedOnServer:
    'The server reports that its side of the pad book is damaged, or does not match this one. Tell the study office, and resume when it has been replaced.',
  padSidesDiffer:
    'The server reports that the two sides of the pad book differ, so one of them is damaged. Ask the study office for another pad book.',
  padOtherOnServer: 'The server has a different pad book. Use the two halves of the same pad book.',
  responseJournalDamaged:
    '{{file}} is damaged, so this hospital cannot tell which requests it has responded to. Restore the file from a backup.',
  roundRequestedTwice:
    'The server requested round {{round}} a second time. No update was sent, because a second update would exceed the privacy budget (ε). Tell the study office, and join again when the study is past round {{latest}}.',
  serverKeyWrong:
    'The server at this address does not have the key that the study’s terms name, so no data was sent. Check the address with the study office.',
  serverNotAttested:
    'The server did not pass attestation ({{code}}): {{reason}} This hospital sends no data to a server that does not pass attestation.{{clock}}',
  clockSkew_one: ' This computer’s clock is {{count}} minute {{direction}} the server’s. Correct the clock first.',
  clockSkew_other: ' This computer’s clock is {{count}} minutes {{direction}} the server’s. Correct the clock first.',
  serverFailed: 'The server reported an error. {{reason}}',
  sentTensorsDiffer:
    'The server sent an adapter whose tensors do not match the approved terms. Check that this computer and the server run the same version of Cloister.',
  serverBrokeSchedule:
    'The server {{what}}. The approved terms do not allow this, so nothing more was sent, and the study has stopped at this hospital. Tell the study office.',
  outsideHours: 'The hours in which this hospital takes part have ended.',
  attestedServerRequired:
    'This study’s server is not attested, and your IT department allows only studies with an attested server on this computer. No data was read or sent.',
  padInUseByConnection: 'Another connection is using this pad book.',
  serverAddressNotOfInvitation:
    '$t(controls.server) must be the address in the invitation, such as wss://study.example.org:7443.',
  folderWithoutInvitation: '{{path}} holds no invitation. Choose this hospital’s folder, or its invitation file.',
  folderWithInvitations: '{{path}} holds several invitations. Choose this hospital’s folder, or its invitation file.',
  processKilled: 'The {{process}} stopped unexpectedly ({{how}}). Try again to resume from the last saved step.',
  processKilled_terminal:
    'The {{process}} stopped unexpectedly ({{how}}). Run the same command again to resume from the last saved step.',
  officeProcess: 'study office’s process',
  hospitalProcess: 'hospital’s enclave process',
  exitOutOfMemory: 'out of memory',
  exitKilled: 'killed',
  exitCode: 'exit code {{code}}',
  studyStopped: 'Stopped. You can resume from the last saved step.',
  studyAcceleratorNotStarted: 'The accelerator did not start. Try again, or train without an accelerator.',
  hospitalDataUnavailable: 'This hospital’s data cannot be opened. Try again.',
  studyPartDamaged: 'The study’s file {{name}} is damaged. Restore it from a backup.',
  studyJoinedElsewhere:
    'Another program is already using this folder to take part in the study. Stop that program or its service first.',
  studyJoinedElsewhere_terminal:
    'Another program is already using this folder to take part in the study. Pause the study in the app, or stop cloister join or its service.',
  hospitalFolderInUse:
    'Another program is already using this folder to take part in the study. Close that program first.',
  studyFolderInUse: 'Another process is using this study folder. Close that process first.',
  softwareApprovalDamaged: 'This study’s {{file}} is damaged. Restore the file from a backup.',
  comparisonRunning: 'A comparison is already running for this study. Wait for it to finish, or stop it.',
  queryRunning: 'The model is still responding to another query from this hospital. Wait for it to finish, or stop it.',
  queryUnavailable: 'You can query a study’s model only if the study has finished and its server hosts the model.',
  comparisonUnavailable:
    'A comparison is possible only if the study has finished and the hospitals have received its model.',
  studyRunByCommandLine: 'This study is running on the command line or as a service. Stop it there first.',
  fileOfNewerRelease:
    'This file comes from a newer version of Cloister, and contains terms that this version does not support. Update Cloister and open the file again.',
} as const;
