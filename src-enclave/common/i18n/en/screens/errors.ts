// The English title and advice for each error code in src-main/contract/error-codes.ts; a test checks that none is missing. The texts must
// not apologise, assign blame or include record content or paths.

export const errors = {
  internal: {
    title: 'Cloister ran into an unexpected error.',
    todo: 'Copy the details and send them to the team that supports Cloister. Then try again.',
  },
  'call-unknown': {
    title: 'This window and Cloister’s main program have different versions.',
    todo: 'Quit Cloister and start it again.',
  },
  'call-invalid': {
    title: 'Cloister rejected the request as invalid.',
    todo: 'Check your input and try again. If the error persists, send the details to IT.',
  },
  'call-too-large': {
    title: 'The input is too long.',
    todo: 'Shorten the text and try again.',
  },
  'answer-invalid': {
    title: 'This window received an invalid response from Cloister’s main program.',
    todo: 'Quit Cloister and start it again.',
  },
  'not-allowed': {
    title: 'This action is not allowed.',
    todo: 'Nothing was changed. Use the controls on the page.',
  },
  'ticket-unknown': {
    title: 'The selected file is no longer available.',
    todo: 'Choose the file again.',
  },
  'option-invalid': {
    title: 'A setting is invalid or conflicts with another setting.',
    todo: 'Read the details, change the setting and try again.',
  },
  'data-folder-in-use': {
    title: 'Another instance of Cloister is using this data folder.',
    todo: 'Quit the other instance, or use a different data folder.',
  },
  cancelled: {
    title: 'The action was cancelled.',
    todo: 'You can start it again at any time.',
  },
  'message-invalid': {
    title: 'A message between two parts of Cloister could not be read.',
    todo: 'The message was discarded. Resume the run. If the error persists, send the details to IT.',
  },
  'shell-disconnected': {
    title: 'Cloister is not responding.',
    todo: 'Restart Cloister in the terminal and open the address that it prints. Runs keep their saved progress.',
  },
  'enclave-stopped': {
    title: 'The isolated process stopped.',
    todo: 'Cloister restarts the process automatically. The run can resume from its last saved step.',
  },
  'enclave-unresponsive': {
    title: 'The isolated process stopped responding and was shut down.',
    todo: 'Cloister restarts the process automatically. If this happens often, close other programs to free memory.',
  },
  'enclave-launch-failed': {
    title: 'The isolated process could not be started.',
    todo: 'If the computer is very busy, close other programs and try again. Run the check-up under Trust. Security software may be blocking the process.',
  },
  'enclave-crashing': {
    title: 'The isolated process crashed repeatedly and is no longer restarted automatically.',
    todo: 'Run the check-up under Trust, then press “Restart”.',
  },
  'engine-failed': {
    title: 'The training engine stopped.',
    todo: 'Resume the run. If it fails again at the same step, choose a smaller model.',
  },
  'library-missing': {
    title: 'A library that Cloister needs cannot be loaded.',
    todo: 'On Windows, ask IT to install the Microsoft Visual C++ runtime. On other systems, reinstall Cloister.',
  },
  'accelerator-failed': {
    title: 'The accelerator stopped or could not be started.',
    todo: 'Resume the run. Training continues from the last step.',
  },
  'accelerator-wrong': {
    title: 'The accelerator returned a wrong result, which was discarded.',
    todo: 'Do not use this accelerator again. Resume the run with another one. The details and the audit log name the affected layer.',
  },
  'out-of-memory': {
    title: 'There was not enough memory.',
    todo: 'Close other programs or choose a smaller model, then resume.',
  },
  'disk-full': {
    title: 'The disk is full.',
    todo: 'Free some space, then resume. Saved work is intact.',
  },
  'no-permission': {
    title: 'Cloister has no permission to read or write a file.',
    todo: 'Choose another folder, or ask IT for access to this folder.',
  },
  'run-missing': {
    title: 'This run was not found on this computer.',
    todo: 'The run may have been deleted. Home and the questions’ pages list the available runs.',
  },
  'run-exists': {
    title: 'A run with this name already exists.',
    todo: 'Start the simulation again to give it a new name.',
  },
  'run-invalid': {
    title: 'This run’s files are inconsistent.',
    todo: 'The files were not used. Delete the run and start a new one.',
  },
  'run-busy': {
    title: 'Another run is in progress.',
    todo: 'Wait for that run to finish, or pause or stop it.',
  },
  'run-nothing-to-export': {
    title: 'This run has no model yet.',
    todo: 'You can export a model after round 1 has finished.',
  },
  'plan-mismatch': {
    title: 'The model or the data has changed since this run started.',
    todo: 'The run was not resumed. Restore the original model and data, or start a new run.',
  },
  'contribution-refused': {
    title: 'A hospital’s model update was rejected and was not aggregated.',
    todo: 'Read the details. You can resume the run.',
  },
  'too-many-hospitals': {
    title: 'There is not enough data for this number of hospitals.',
    todo: 'Choose fewer hospitals.',
  },
  'study-too-small': {
    title: 'Too few hospitals remain in this study.',
    todo: 'Hospitals have left, and the study is now below the minimum in its terms. You can export the model of the last completed round. Ask the study office how to proceed.',
  },
  'transport-closed': {
    title: 'A hospital disconnected before the round ended.',
    todo: 'Resume the run. The round continues from its last saved step.',
  },
  'adapter-invalid': {
    title: 'The adapter cannot be read.',
    todo: 'The adapter was not used. Export it again from its run.',
  },
  'adapter-mismatch': {
    title: 'The adapter was trained on a different base model.',
    todo: 'Choose the base model that the adapter was trained on.',
  },
  'model-corrupt': {
    title: 'The model file is damaged or has an invalid format.',
    todo: 'The model was not added. Download or copy it again from its source.',
  },
  'model-exists': {
    title: 'A model with this name already exists.',
    todo: 'Choose a different name.',
  },
  'model-missing': {
    title: 'This model is not on this computer.',
    todo: 'Add the model in Settings, then try again.',
  },
  'model-unsupported': {
    title: 'This model architecture is not supported.',
    todo: 'Choose a supported model: BERT and its relatives (RoBERTa, DistilBERT, MPNet, ModernBERT, DeBERTa), Llama, SmolLM, Mistral, Qwen, Granite, Gemma 3, Phi-3 or Phi-4, GLM or GPT-2.',
  },
  'tokenizer-invalid': {
    title: 'This model’s tokenizer cannot be used.',
    todo: 'The model was not added. Download or copy it again with all its files.',
  },
  'model-pickled': {
    title: 'This file is not a safetensors or GGUF model.',
    todo: 'Pickle files can contain code, so Cloister reads only the tensors of a pytorch_model.bin in a model folder. Choose that folder, or a safetensors version of the model.',
  },
  'model-in-use': {
    title: 'A run is using this model.',
    todo: 'Wait until the run ends, then remove the model.',
  },
  'hub-offline': {
    title: 'The model hub cannot be reached.',
    todo: 'Check the network connection and the hub’s address in Settings. The partial download is kept.',
  },
  'hub-missing': {
    title: 'The model or file was not found on the model hub.',
    todo: 'Check the name, the revision and the file name.',
  },
  'hub-forbidden': {
    title: 'The model hub requires an access token for this model.',
    todo: 'Accept the model’s terms on the hub’s page and enter your token in Settings.',
  },
  'hub-invalid': {
    title: 'The model hub sent an invalid response.',
    todo: 'Check the hub’s address in Settings. A proxy or firewall may be altering the responses.',
  },
  'hub-hash-mismatch': {
    title: 'The downloaded file does not match the hub’s checksum.',
    todo: 'The file was deleted. Try again. If the error persists, tell IT that something may be altering downloads.',
  },
  'data-empty': {
    title: 'There are no rows to train on.',
    todo: 'Check the file and the selected columns.',
  },
  'data-invalid': {
    title: 'The data cannot be read.',
    todo: 'Read the details, correct the file and try again.',
  },
  'form-incomplete': {
    title: 'This letter has no form yet, and the model fills only some of the dataset’s fields.',
    todo: 'Skip the letter, or start the review on the dataset’s page, which fills all fields.',
  },
  'sample-gone': {
    title: 'This run’s sample dataset is no longer included in Cloister.',
    todo: 'The run’s results and model are kept. To train further or review wrong predictions, start a new simulation.',
  },
  'data-missing': {
    title: 'The data was moved or deleted.',
    todo: 'Restore the data to its original location, or start a run on other data.',
  },
  'data-single-class': {
    title: 'All rows have the same label. Training needs at least two different labels.',
    todo: 'Choose a different label column.',
  },
  'label-unknown': {
    title: 'The data contains a label that the model does not know.',
    todo: 'Use the labels that the model was trained with, or those listed in the study’s terms.',
  },
  'dataset-missing': {
    title: 'This dataset is not on this computer.',
    todo: 'Import the dataset, or open Home to see the available datasets.',
  },
  'dataset-exists': {
    title: 'A dataset with this name already exists.',
    todo: 'Choose another name, or import the file as a new version of the existing dataset.',
  },
  'dataset-damaged': {
    title: 'The stored dataset does not match its checksum and was not used.',
    todo: 'Import the dataset again, or restore a backup.',
  },
  'import-missing': {
    title: 'This import is no longer on this computer.',
    todo: 'Import the file again.',
  },
  'identifiers-refused': {
    title: 'The dataset was rejected because the check found identifiers.',
    todo: 'De-identify the data at its source and import it again, or exclude the column. Nothing was stored.',
  },
  'vault-locked': {
    title: 'The data stored on this computer is locked.',
    todo: 'Enter the passphrase to unlock it.',
  },
  'office-locked': {
    title: 'The study office’s key is locked.',
    todo: 'Enter its passphrase on the study’s page.',
  },
  'passphrase-wrong': {
    title: 'The passphrase is incorrect.',
    todo: 'Enter the passphrase again. Without it or a recovery sheet, nobody can read the stored data.',
  },
  'software-not-approved': {
    title: 'The study office has allowed new server software that your hospital has not approved.',
    todo: 'No data was sent to the new software. Your hospital resumes the study once you approve it.',
  },
  'members-not-confirmed': {
    title: 'The members’ code is not confirmed.',
    todo: 'Compare the code with each of the other hospitals, and then confirm it.',
  },
  'labels-not-confirmed': {
    title: 'This hospital has paused, because its labels seem to be swapped.',
    todo: 'Swapped labels spoil the shared model, so this hospital contributes nothing more until you have checked them.',
  },
  'not-confined': {
    title: 'This computer requires training to run in a confined (sandboxed) process, but confinement failed.',
    todo: 'Run the check-up under Trust and send the result to your help desk.',
  },
  'not-permitted': {
    title: 'This dataset may not be used for this study.',
    todo: 'The dataset’s page shows which approval is missing or expired, and the remaining privacy budget. The study cannot train on the dataset until a data steward resolves this.',
  },
  'versions-too-close': {
    title: 'A model that was trained on nearly the same patients has already been shared.',
    todo: 'Comparing the two models would reveal the words of the few patients in whom they differ. Use data that differs in at least five training patients, or have the run or study repeated without word features (--no-words on the command line).',
  },
  'model-withdrawn': {
    title: 'This model learned from data that has since been withdrawn.',
    todo: 'A withdrawal does not undo training. Train the model again, or have its study repeated, and share that model instead.',
  },
  'people-withdrawn': {
    title: 'Training stopped because patients were withdrawn from the dataset.',
    todo: 'Start a new simulation, which will exclude their rows. In a study, a data steward can continue without their rows or leave the study.',
  },
  'record-missing': {
    title: 'This record (such as an approval or certificate) is not on this computer.',
    todo: 'Choose a record from the list, or add the missing record.',
  },
  'record-invalid': {
    title: 'This record is invalid and cannot be saved.',
    todo: 'Correct the problem described in the details.',
  },
  'attestation-refused': {
    title: 'The server failed attestation (the check of its hardware and software).',
    todo: 'No data was sent. The details show which check failed. Report it to the study office.',
  },
  'attestation-required': {
    title: 'Your IT department allows only studies with an attested server on this computer.',
    todo: 'Ask the study office for an attested server, or contact your IT department.',
  },
  'server-key-wrong': {
    title: 'The server does not have the key that the study’s terms name.',
    todo: 'No data was sent. Check the server’s address with the study office or the operator.',
  },
  'policy-refused': {
    title: 'The attestation policy cannot be used.',
    todo: 'Ask the study office for a new invitation. If you are the study office, choose a valid policy with a higher version number.',
  },
  'clock-wrong': {
    title: 'This computer’s clock differs too much from the server’s.',
    todo: 'Correct the clock, then connect again.',
  },
  'server-root': {
    title: 'The server’s attestation cannot be traced to the chip manufacturer’s root key.',
    todo: 'No data was sent. Contact the study office. If the error repeats, the fault is not on your side.',
  },
  'server-certificate': {
    title: 'The server’s chip key has no valid certificate from the manufacturer.',
    todo: 'No data was sent. Contact the study office. If the error repeats, the fault is not on your side.',
  },
  'server-report': {
    title: 'The server’s attestation report was altered or was not signed by its chip.',
    todo: 'No data was sent. Contact the study office. If the error repeats, the fault is not on your side.',
  },
  'server-settings': {
    title: 'The server’s enclave runs in debug mode or with unapproved settings, so its memory may be readable.',
    todo: 'No data was sent. Ask the study office to have the server restarted with the settings that your policy requires.',
  },
  'server-firmware': {
    title: 'The server’s firmware is older than your policy allows.',
    todo: 'No data was sent. Ask the study office to have the server’s firmware updated.',
  },
  'server-software': {
    title: 'The server is running software your hospital has not approved.',
    todo: 'No data was sent. If the server was updated, ask the study office for a new invitation that lists the new software.',
  },
  'server-connection': {
    title: 'The server’s attestation report is out of date or belongs to another connection.',
    todo: 'No data was sent. Try again. If the error persists, tell IT that someone may be intercepting the connection.',
  },
  'server-machine': {
    title: 'The server’s attestation comes from a machine that your policy does not list.',
    todo: 'No data was sent. Ask the study office whether the server has moved to another machine.',
  },
  'server-simulated': {
    title: 'The server’s attestation is simulated, but your policy requires real hardware attestation.',
    todo: 'No data was sent. Ask the study office for a server on the hardware that your policy requires.',
  },
  'server-revocation-list': {
    title: 'The certificate revocation list is out of date, so the server’s certificates cannot be verified.',
    todo: 'No data was sent. Check this computer’s clock, and ask the study office to have the server send current revocation lists.',
  },
  'channel-refused': {
    title: 'An encrypted connection to the server could not be established.',
    todo: 'No data was sent. Try again. If the error persists, tell IT that someone may be intercepting the connection.',
  },
  'server-unreachable': {
    title: 'The server cannot be reached.',
    todo: 'Check the network and the proxy. Cloister retries automatically.',
  },
  'proxy-login': {
    title: 'The hospital’s proxy requires a user name and password.',
    todo: 'Enter the login under Settings › Proxy, or ask IT to exempt this computer. Cloister retries automatically.',
  },
  'pad-unusable': {
    title: 'The pad book (the supply of pre-shared one-time pads) cannot be used.',
    todo: 'Ask the study office for a new pad book. No data is sent until you have one.',
  },
  'server-failed': {
    title: 'The server stopped because of an error.',
    todo: 'Contact the server’s operator. The server’s log shows the cause.',
  },
  'invitation-invalid': {
    title: 'This invitation cannot be opened.',
    todo: 'Update Cloister if the study office has a newer version. Otherwise, ask it to send the invitation again.',
  },
  'invitation-expired': {
    title: 'This invitation expired before it was used.',
    todo: 'Ask the study office for a new invitation.',
  },
  'machine-refused': {
    title: 'The app cannot join this study.',
    todo: 'The study admits only hospitals that run Cloister’s measured system image, which the server can verify. Give the invitation to your IT department.',
  },
  'enrolment-refused': {
    title: 'The server refused to enrol this computer for your hospital.',
    todo: 'If another computer has already joined for your hospital, use that computer. Otherwise, contact the study office.',
  },
  'folder-copied': {
    title: 'Another computer is taking part with this hospital’s key.',
    todo: 'The study’s folder was copied, perhaps from a backup. Stop one of the two computers so that the other can continue.',
  },
  'not-approved': {
    title: 'The study’s terms have not been approved on this computer.',
    todo: 'Read and approve the terms. No data was read or sent.',
  },
  'study-invalid': {
    title: 'This is not a valid study file.',
    todo: 'Update Cloister if the study office has a newer version. Otherwise, ask it to send the file again.',
  },
  'state-newer': {
    title: 'This folder was written by a newer version of Cloister.',
    todo: 'Update Cloister, or use another folder.',
  },
} as const;
