// The English error messages about starting, training and resuming a run.

export const trainingFailures = {
  aggregationRefused:
    'The aggregation rule does not fit the other settings. Change the number of hospitals, the adapter or the method.',
  aggregationRefused_terminal: '--aggregate {{problem}}.',
  arithmeticUnsupported:
    'The arithmetic {{arithmetic}} cannot be combined with the engine in use ({{engine}}). Start a new run on this computer.',
  arithmeticUnsupported_terminal:
    '--arithmetic {{arithmetic}} cannot be combined with the engine in use ({{engine}}). Omit --arithmetic.',
  noGpu:
    'This computer has no supported GPU that passes the self-test. Run the $t(controls.checkup) under $t(controls.trust) to see why.',
  noGpu_terminal:
    'This computer has no supported GPU that passes the self-test. Run cloister doctor to see why, or omit --engine to use the CPU.',
  noEngine:
    'No compute engine passes the self-test on this computer. Run the $t(controls.checkup) under $t(controls.trust), and reinstall Cloister.',
  noEngine_terminal:
    'No compute engine passes the self-test on this computer. Run cloister doctor, and reinstall Cloister with its optional packages.',
  gpuVariableInvalid: 'On this system, CLOISTER_GPU must be {{providers}} or none.',
  acceleratorLost:
    'The connection to the accelerator was lost. Restart the accelerator, then resume. No saved progress is lost.',
  acceleratorUnexpected: 'The accelerator sent an unexpected message. Use another accelerator.',
  acceleratorWrongResult:
    'The accelerator returned a wrong result for {{names}}. The result was not used. Use another accelerator.',
  shieldedDiverged:
    'Training diverged: an input of {{names}} is not a finite number. Start a new run with other settings, such as a smaller learning rate.',
  shieldedDiverged_terminal:
    'Training diverged: an input of {{names}} is not a finite number. Choose a smaller --learning-rate.',
  alsoNotLogged: '{{problem}} The audit log could not be written.',
  acceleratorInexact:
    'This computer cannot serve as an accelerator, because its engine does not multiply integers exactly. Use another computer.',
  padsNotPrepared: 'The engine could not prepare the one-time pads: {{reason}}',
  padThreadStopped: 'The thread that prepares the one-time pads stopped unexpectedly.',
  tfjsMissing: 'TensorFlow.js is not installed. Reinstall Cloister.',
  tfjsMissing_terminal:
    'TensorFlow.js is not installed. Run npm install with optional packages, or cloister tfjs-node install.',
  linearHeadTooLarge:
    'With this model, the head for {{labels}} labels is too large to send in the linear stage. Choose a smaller model or fewer labels.',
  runStopped: 'The run was stopped on request.',
  appClosing: 'Cloister is closing. Reopen it and try again.',
  acceleratorProblem: '{{problem}}',
  noTestResultYet: 'This run has no test result yet. Write the report when it has finished.',
  eventInvalid:
    'Line {{line}} of metrics.jsonl is not a valid run event. The file was changed or damaged. Run the training again.',
  eventTooLarge: '{{path}} has a line that is too large for a run’s event log. Specify a run folder.',
  eventsMissing: '{{path}} does not exist. Specify a run folder.',
  eventsWithoutStart:
    'The report cannot be created, because the run’s event log has no start event. Run the training again.',
  noiseKeyDamaged:
    'The differential privacy noise key in {{folder}} is damaged, so this run cannot resume. Start a new run.',
  acceleratorNotStarted: 'The accelerator process did not start{{reason}}. Train without shielding, or try again.',
  reportTextsDamaged:
    'The report’s texts ({{file}}) are damaged. Restore the file from a backup, or delete it to start again.',
  shieldingUnavailable:
    'This run cannot use an accelerator for shielded training here. Start or resume it on the command line.',
  shieldingUnavailable_terminal:
    'This process cannot use an accelerator for shielded training. Start or resume the run on the command line, with cloister train or cloister simulate.',
  runFolderIsFile:
    'The run folder {{path}} cannot be created, because it or one of its parents is a file. Move that file out of the data folder.',
  runFolderIsFile_terminal:
    'The run folder {{path}} cannot be created, because it or one of its parents is a file. Choose another folder with --out.',
  runFolderNotEmpty: 'The folder {{path}} is not empty. Start a new run.',
  runFolderNotEmpty_terminal: 'The folder {{path}} is not empty. Choose another folder with --out{{other}}.',
  runEventsCut: "metrics.jsonl in {{path}} is shorter than recorded in the run's journal. Start a new run.",
  runEventsCut_terminal:
    "metrics.jsonl in {{path}} is shorter than recorded in the run's journal. Start a new run with a different --out.",
  runUnfinished: 'The run in {{path}} has not finished. Finish it with $t(controls.resume) first.',
  runUnfinished_terminal: 'The run in {{path}} has not finished. Finish it with --resume first.',
  runChanged:
    'The run in {{path}} cannot be resumed, because {{what}} has changed since the run started. Undo the change, or start a new run.',
  runChanged_terminal:
    'The run in {{path}} cannot be resumed, because {{what}} has changed since the run started. Undo the change, or start a new run with a different --out.',
  changedSplit: 'the split or the tokenizer',
  changedModel: 'the model',
  changedDataFile: 'the data file {{name}}',
  changedSplitOrVersion: 'the split, the tokenizer or the Cloister version',
  runPlanDamaged: 'plan.json in {{path}} is damaged. Start a new run.',
  runPlanDamaged_terminal: 'plan.json in {{path}} is damaged. Start a new run with a different --out.',
  noRunToResume: 'There is no run to resume in {{path}}. Start a new run.',
  noRunToResume_terminal:
    'There is no run to resume in {{path}}. Specify a run folder, or remove --resume to start a new run.',
  runOptionsDamaged: 'options.json in {{path}} is damaged. Start a new run.',
  runOptionsDamaged_terminal: 'options.json in {{path}} is damaged. Start a new run with a different --out.',
  runOfOtherKind: 'The run in {{path}} is of another kind and cannot be resumed here. Start a new run.',
  runOfOtherKind_terminal:
    'The run in {{path}} was created by cloister {{command}}. Resume it with cloister {{command}} --resume {{path}}.',
  noRunsToResume: 'There is no run to resume in {{path}}. Start a new run.',
  noRunsToResume_terminal: 'There is no run to resume in {{path}}. Remove --resume to start a new run.',
  runInUse: 'Another process is using the run in {{path}}. Wait for that process to finish or stop it, then try again.',
  runStateUnreadable: 'This version of Cloister cannot read the run’s saved state. Start a new run.',
  runStateUnreadable_terminal:
    'This version of Cloister cannot read the run’s saved state. Start the run again in a new folder.',
  descriptionsMalformed:
    '$t(controls.descriptions) has an entry that belongs to no label: “{{part}}”. The labels are {{labels}}. Correct or remove the entry.',
  descriptionsMalformed_terminal:
    '--meanings must be LABEL=DESCRIPTION pairs separated by semicolons, not “{{part}}”. The labels are {{labels}}.',
  labelsUnspecified: 'not specified',
  descriptionLength: 'A description needs at least one word, and can have at most {{limit, number}} characters.',
  descriptionsUnusable:
    '$t(controls.descriptions) initialise a new classification head. They need a classification task, an encoder, and a description of the positive label. With differential privacy, only the head can be trained. Without it, they are limited to {{limit}} labels. Remove the descriptions, or change those settings.',
  descriptionsUnusable_terminal:
    '--meanings initialises a new classification head. It needs --task classification or multi-label, an encoder, and a description of the positive label. With --epsilon it needs --adapter head, which is then the default. Without --epsilon, it is limited to {{limit}} labels.',
  questionLength: '$t(controls.question) must have 1 to {{limit}} characters.',
  thinkingUnsupported: 'The task {{task}} cannot train a model’s reasoning. Choose another task.',
  thinkingUnsupported_terminal: 'The task {{task}} does not support --thinking. Remove that option.',
  virtualTokensTooMany:
    '$t(controls.virtualTokens) must be at most {{limit}} for this model, to leave room for the text.',
  runOptionDiffers: 'A setting differs from the value saved for the run in {{path}}. Start a new run.',
  runOptionDiffers_terminal:
    '{{flag}} differs from the value saved for the run in {{path}}. Remove the option to resume that run, or start a new run.',
  frozenLayersTooMany:
    'At most {{limit}} layers of this model can be frozen, so that at least one layer is trained. Choose a larger model.',
  frozenLayersTooMany_terminal:
    '--frozen-layers must be at most {{limit}} for this model, so that at least one layer is trained.',
  privacyNeedsOtherAdapter:
    'Differential privacy needs an adapter that supports per-patient gradients. Choose another $t(controls.adapter), and train no weights of the base model.',
  privacyNeedsOtherAdapter_terminal:
    '--epsilon needs an adapter that supports per-patient gradients. Use --adapter lora, prefix, prompt or head, without --dora, --projection, --spf or --targets embeddings.',
  adapterTooLargeToSend: 'This adapter is {{megabytes}} MB, but a study can send at most 512 MiB. {{remedy}}',
  smallerSpf: 'Choose a smaller $t(controls.spf).',
  smallerSpf_terminal: 'Choose a smaller --spf, or start a split study or simulation on the command line.',
  smallerRank: 'Choose a smaller $t(controls.rank) or a smaller model.',
  smallerRank_terminal: 'Choose a smaller --rank or fewer --targets.',
  noSampleForTask: 'There is no built-in sample for the task {{task}}. Import a file on $t(controls.home).',
  noSampleForTask_terminal: 'There is no built-in sample for the task {{task}}. Specify a file with --data.',
  formerSample: 'This run was started on {{file}}, a sample that is no longer included with Cloister. Start a new run.',
  formerSample_terminal:
    'This run was started on {{file}}, a sample that is no longer included with Cloister. To resume, pass that file with --data (it is in assets/data of the earlier version, and its split file must be next to it), or start a new run.',
  runOfSample: 'This run was started on a built-in sample, so it cannot resume on other data. Start a new run.',
  runOfSample_terminal: 'This run was started on a built-in sample. Remove --data to resume it.',
  earlyStoppingNeedsValidation: 'Early stopping needs a validation set. Use a split that has one.',
  earlyStoppingNeedsValidation_terminal:
    '--patience needs a validation set. Use a split that has one, such as --split 80/10/10.',
  predictionsRunning: 'Predictions are already running for another file. Wait for them to finish, or stop them.',
  shieldedStepTooLarge:
    'A shielded training step of this size needs more than 4 GB of memory. Choose a smaller model, or lower $t(controls.maxTokens).',
} as const;
