// The English error messages about the study office’s work.

export const officeFailures = {
  officeFileMissing:
    '{{name}} is missing from the folder that contains study.json. Restore the study folder from a backup.',
  noStudyInFolder: 'There is no study in {{path}}. Choose the folder in which the study was created.',
  noStudyInFolder_terminal: 'There is no study in {{path}}. Use the folder created by cloister study.',
  serverAddressInvalid: '$t(controls.server) must be the address of the server, such as wss://study.example.org.',
  policyForUnattested:
    'This study’s server is not attested, so it cannot be checked against an attestation policy. To require attestation, create a study with an attested server.',
  policyForUnattested_terminal:
    'This study’s server is not attested, so it cannot be checked against an attestation policy. To require attestation, create a study without --unattested.',
  policyExpired: 'This attestation policy has expired, so every hospital would reject it. Use a newer policy.',
  policyWithoutHospitals:
    'This attestation policy lists no approved software for hospitals, so the server would reject every hospital. Ask the server’s operator for a policy that includes the hospitals’ machines.',
  policyWithoutHospitals_terminal:
    'This attestation policy lists no approved software for hospitals, so the server would reject every hospital. Create the policy with cloister policy --hospital-tpm-key.',
  policyWithoutServer:
    'This attestation policy lists no approved software for the server, so every hospital would reject the server. See docs/security.md#attestation for what to list.',
  validatorsNotAllowed:
    'This study’s terms do not allow validating hospitals. To validate its result, create a separate study.',
  validatorsNotAllowed_terminal:
    'This study’s terms do not allow validating hospitals. To validate its result, create a separate study with cloister study --validate ADAPTER.',
  trainerCannotValidate:
    '{{hospital}} provides training data for this study, so it cannot also be a validating hospital.',
  hospitalIdInvalid:
    '{{hospital}} is not a valid hospital name. Use only lower-case letters, digits and hyphens, as in st-anna.',
  hospitalNotInTerms:
    '{{hospital}} is not one of the study’s hospitals ({{hospitals}}), and the agreed terms do not allow adding hospitals. Create a new study to include it.',
  validatorsFileDamaged: '{{file}} in {{path}} is damaged. Delete it.',
  officeKeyDamaged: '{{file}} is missing from the study’s folder, or damaged. Restore the folder from a backup.',
  officeKeyLocked: 'The study office’s key has a passphrase. Enter it on the study’s page.',
  officeKeyLocked_terminal:
    'The study office’s key has a passphrase. Save it in a file, and pass --office-passphrase-file FILE.',
  officePassphraseWrong: 'Incorrect passphrase for the study office’s key. Enter it again.',
  officePassphraseWrong_terminal:
    'Incorrect passphrase for the study office’s key. Save the right one in a file, and pass --office-passphrase-file FILE.',
  officeKeyNeedsPassphrase: 'This computer has no keystore, so the study office’s key needs a passphrase. Choose one.',
  officeKeyNeedsPassphrase_terminal:
    'This computer has no keystore, so the study office’s key needs a passphrase. Save one in a file that only you can read, and pass --office-passphrase-file FILE. To leave the key unprotected, pass --plain-office-key.',
  officeKeyNotInKeystore:
    'The keystore does not open the study office’s key. Unlock the keystore. If the study was created on another computer, give the key a passphrase there, and copy the folder again.',
  minimumOfOne:
    'A minimum of one hospital is allowed only in simulated studies. A round with one hospital would send that hospital’s own update to all others, and text can be reconstructed from an update. Create a study with a minimum of 2 or more.',
  minimumOfOne_terminal:
    '--minimum 1 is allowed only in simulated studies. A round with one hospital would send that hospital’s own update to all others, and text can be reconstructed from an update. Use 2 or more.',
  secureImpossible:
    'A real study uses secure aggregation. {{reason}} To let the server see each hospital’s update, turn it off.',
  secureImpossible_terminal:
    'A real study uses secure aggregation. {{reason}} To let the server see each hospital’s update, pass --no-secure-aggregation.',
  secureContradicted: 'The aggregation rule needs secure aggregation, which is turned off. Change one of the two.',
  secureContradicted_terminal: '--no-secure-aggregation contradicts --aggregate secure.',
  studyNeedsTask: 'A real study needs a task and its labels. Choose them, or create the study from a run.',
  studyNeedsTask_terminal: 'A real study needs --task and its --labels, or --like to copy both from a run.',
  likeRunMissing: 'The run {{folder}}, on which this study is based, was not found. Create the study from another run.',
  likeRunMissing_terminal: 'No run found in {{folder}}. --like must be a folder created by cloister simulate or train.',
  sensitivityNeedsTwoLabels: '$t(controls.targetSensitivity) needs a classifier with two labels.',
  sensitivityNeedsLinearStage:
    '$t(controls.targetSensitivity) needs a linear stage, which fits the shared threshold. A study has none if it starts from an adapter, only validates one, sets its own learning rate or uses robust aggregation. Remove the target.',
  sensitivityNeedsLinearStage_terminal:
    '--target-sensitivity needs a linear stage, which fits the shared threshold. A study has none with --from, --validate, a learning rate that you set, or robust aggregation.',
  hospitalNameInvalid:
    'The hospital name “{{what}}” must contain a letter or digit, and have at most {{limit}} characters.',
  hospitalNameHidden: 'The hospital name “{{what}}” contains an invisible or control character. Type the name again.',
  hospitalListAmbiguous:
    'It is unclear which commas in “{{list}}” separate hospitals. Separate them with semicolons, as in “St. Mary’s Hospital, Leeds; North Clinic”.',
  hospitalNameTwice: 'The hospital “{{what}}” is listed twice. List each hospital once.',
  hospitalNamesAlike:
    'The hospital names “{{other}}” and “{{what}}” are too similar to tell apart. Add the town to one of them.',
  officeResponseUnexpected:
    'The server sent an unexpected response. Use the same version of Cloister on this computer and the server.',
  officeAdapterNotSent:
    'The server did not send the adapter. Use the same version of Cloister on this computer and the server.',
  studyWithoutServer: 'This study has no server yet.',
  portInUse: 'Port {{port}} is in use. Close the program that is using it.',
  roundHashDiffers: 'The adapter that the server sent does not match the hash recorded for round {{round}}.',
  resultsInUse: 'Another process is still saving results in {{folder}}. Close it, and try again.',
  studyOnFlower: 'This study runs on a Flower SuperLink. Check its status with flwr list and flwr log.',
  inviteHospitalsFirst: 'This study has no server address yet. Invite its hospitals first.',
  inviteHospitalsFirst_terminal:
    'This study has no server address yet. Invite its hospitals first with cloister invite.',
  officeProcessStopped: 'The study office’s process stopped unexpectedly. Try again.',
  studyLabelsNeeded: 'The study has no labels. List them in order under $t(controls.labels).',
  studyLabelsNeeded_terminal: '--labels is required. List the study’s labels in order, separated by commas.',
  studyLabelsTooMany:
    'A study can have at most {{limit}} labels, and this one has {{labels}}. Leave out the rarest, or shorten the codes to their categories.',
  unattestedRefused:
    'These settings are not safe with an ordinary server. Choose an attested server, or go back to the form and use secure aggregation with at least three hospitals and without split training.',
  unattestedRefused_terminal: '{{problem}}',
  studySettingsInvalid: 'The study’s settings are invalid: {{issues}}.',
  adapterWithoutTask: 'This adapter does not record its task or labels. Export it again from its run.',
  adapterWithoutTask_terminal: 'This adapter does not record its task or labels. Pass --task and --labels.',
  adapterLabelsNeeded: 'This adapter has {{labels}} labels. List them in order under $t(controls.labels).',
  adapterLabelsNeeded_terminal: 'This adapter has {{labels}} labels. List them in order with --labels.',
  likeRunKeptHead:
    'This run fine-tuned the classifier that came with its model, but a study always trains a new classifier. Create the study from a simulation instead.',
  likeRunKeptHead_terminal:
    'This run fine-tuned the classifier that came with its model, but a study always trains a new classifier. Use --like with a simulation, or with a run that used --new-head.',
  likeRunModelDiffers:
    'The model {{model}} on this computer differs from the model that the run used. Restore that model, or choose another $t(controls.baseModel).',
  likeRunModelDiffers_terminal:
    'The model {{model}} on this computer differs from the model that the run used. Restore that model, or choose a model with --model.',
  padsNotUsed: 'This study does not use one-time pads, so it needs no pad books.',
  padsBeforeInvitation: 'This study has no server address yet. Invite a hospital first.',
  padsBeforeInvitation_terminal: 'This study has no server address yet. Invite a hospital first with cloister invite.',
  padFolderOfOtherStudy: '{{folder}} belongs to another study with the same title. Choose another destination.',
  padsDoNotFit:
    'These pad books take {{needed}}, but only {{free}} are free. Choose a smaller size, fewer hospitals or another drive.',
  padsInStudyFolder:
    'Choose a destination outside the study’s folder. That folder is backed up, and a hospital’s pad book must never be.',
  adapterStudyNotLogged:
    'A study that shares an existing adapter must be recorded as an export in the audit log. Create the study on the command line.',
  adapterStudyNotLogged_terminal:
    'A study that shares an existing adapter must be recorded as an export in the audit log. Create the study with cloister study.',
  padNotNeeded: 'This hospital needs no pad book for this study. Choose one from the list.',
  padsNeededByServer: 'The server on this computer needs these pad books. Stop it first.',
  padsNotCreated: 'There is no pad book to move. Create one first.',
  studyFormInvalid: 'The study form is invalid ({{problem}}). Correct the form and review the terms again.',
  serverNeedsOperator:
    'This study’s server cannot run in the app. Ask its operator to start it as the study’s page describes.',
  invitationFileMissing: 'The study’s folder does not contain {{file}}. Create a new invitation.',
  notAStudyFolder: 'This folder does not contain a study.',
  policyTooLarge: 'This file is too large to be an attestation policy.',
  officeStudyGone: 'This study is no longer in the list. Open its folder again.',
  serverSilent: 'The study’s server is not responding. Try again later.',
  serverStopped: 'The study’s server stopped unexpectedly. Its saved state is intact.',
} as const;
