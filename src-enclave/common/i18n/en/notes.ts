// The English text of the notes that arise from reading a hospital's data, by note code (see ../note-messages.ts).

import { plausibilityNotes } from './plausibility.ts';

export const notes = {
  ...plausibilityNotes,
  'hidden-sheets_one': 'The sheet {{sheets}} is hidden and is not read.',
  'hidden-sheets_other': 'These sheets are hidden and are not read: {{sheets}}.',
  'hidden-rows_one': '{{count}} row is hidden in the sheet, by a filter or by hand, and is left out.',
  'hidden-rows_other': '{{count}} rows are hidden in the sheet, by a filter or by hand, and are left out.',
  'hidden-rows-read_one': '{{count}} row is hidden in the sheet and is read, as you chose.',
  'hidden-rows-read_other': '{{count}} rows are hidden in the sheet and are read, as you chose.',
  'lines-joined_one': '{{count}} text spans several numbered rows, which are joined.',
  'lines-joined_other': '{{count}} texts span several numbered rows, which are joined.',
  'lines-apart':
    'The rows look like numbered parts of longer texts, but they differ in {{column}}, so they are not joined.',
  'lines-missing_one': '{{count}} joined text is missing one of its numbered rows. Check that the export is complete.',
  'lines-missing_other':
    '{{count}} joined texts are missing some of their numbered rows. Check that the export is complete.',
  escapes_one: '{{count}} text contains escape sequences such as \\n. They are converted to line breaks or tabs.',
  escapes_other: '{{count}} texts contain escape sequences such as \\n. They are converted to line breaks or tabs.',
  decoded_one: '{{count}} text is encoded in base64 or hexadecimal, and is decoded.',
  decoded_other: '{{count}} texts are encoded in base64 or hexadecimal, and are decoded.',
  'blobs-left-out_one':
    '{{count}} cell contains a non-text file (PDF, Word, image) in base64 or hexadecimal. It is treated as empty.',
  'blobs-left-out_other':
    '{{count}} cells contain non-text files (PDF, Word, images) in base64 or hexadecimal. They are treated as empty.',
  'repeating-forms_one':
    '{{count}} row of a repeating REDCap form or event was filled in with the non-repeating fields of its record.',
  'repeating-forms_other':
    '{{count}} rows of repeating REDCap forms or events were filled in with the non-repeating fields of their record.',
  'files-not-read_one': '{{count}} file in the folder is not read: {{files}}.',
  'files-not-read_other': '{{count}} files in the folder are not read: {{files}}.',
  'empty-parts_one': '{{count}} file in the folder is empty.',
  'empty-parts_other': '{{count}} files in the folder are empty.',
  'parts-without-names_one':
    '{{count}} file in the folder has no header row, so the first file’s column names are used.',
  'parts-without-names_other':
    '{{count}} files in the folder have no header row, so the first file’s column names are used.',
  'not-accepted_one':
    '{{count}} row was rejected, skipped or not yet annotated in the annotation tool and is left out.',
  'not-accepted_other':
    '{{count}} rows were rejected, skipped or not yet annotated in the annotation tool and are left out.',
  'spans-rejected_one': '{{count}} span was rejected in the annotation tool and is not used for training.',
  'spans-rejected_other': '{{count}} spans were rejected in the annotation tool and are not used for training.',
  'several-annotations_one':
    '{{count}} text was annotated more than once. The ground-truth annotation is used, or the newest if there is none.',
  'several-annotations_other':
    '{{count}} texts were annotated more than once. The ground-truth annotation is used, or the newest if there is none.',
  'annotations-left-out_one':
    '{{count}} annotation is neither a label nor a span, such as a relation, and is left out.',
  'annotations-left-out_other':
    '{{count}} annotations are neither labels nor spans, such as relations, and are left out.',
  'spans-in-parts_one': '{{count}} span is discontinuous. Each of its parts is read as a separate span.',
  'spans-in-parts_other': '{{count}} spans are discontinuous. Each of their parts is read as a separate span.',
  'spans-unlabelled_one': '{{count}} marked region has no label and is left out.',
  'spans-unlabelled_other': '{{count}} marked regions have no label and are left out.',
  'other-layers_one': '{{count}} annotation belongs to another layer and is left out.',
  'other-layers_other': '{{count}} annotations belong to other layers and are left out.',
  'features-left-out_one': '{{count}} attribute of a span, such as a negation or a comment, is left out.',
  'features-left-out_other': '{{count}} attributes of spans, such as negations or comments, are left out.',
  'span-columns':
    'The column “spans” takes its labels from: {{layers}}. To learn a single layer, choose one of these columns: {{columns}}.',
  'tags-unnamed_one':
    'The tags of {{count}} row are numbers without names. Export the dataset as Parquet, or choose a folder that also contains its dataset_info.json.',
  'tags-unnamed_other':
    'The tags of {{count}} rows are numbers without names. Export the dataset as Parquet, or choose a folder that also contains its dataset_info.json.',
  'offsets-bytes_one': 'The span offsets count UTF-8 bytes. They are converted in {{count}} row.',
  'offsets-bytes_other': 'The span offsets count UTF-8 bytes. They are converted in {{count}} rows.',
  'offsets-graphemes_one':
    'The span offsets count graphemes (visible characters). They are converted in {{count}} row.',
  'offsets-graphemes_other':
    'The span offsets count graphemes (visible characters). They are converted in {{count}} rows.',
  'annotators-agree_one': '{{count}} text is in several files with the same annotations, and is read once.',
  'annotators-agree_other': '{{count}} texts are in several files with the same annotations, and are read once.',
  'annotators-one_one':
    '{{count}} text is annotated in one annotator’s file and has no annotations in another. The annotated copy is used.',
  'annotators-one_other':
    '{{count}} texts are annotated in one annotator’s file and have no annotations in another. The annotated copies are used.',
  'annotators-differ_one':
    'The annotators disagree on {{count}} text, which is left out. Resolve the differences in the annotation tool, or choose one annotator’s files.',
  'annotators-differ_other':
    'The annotators disagree on {{count}} texts, which are left out. Resolve the differences in the annotation tool, or choose one annotator’s files.',
  'annotators-curated_one': '{{count}} annotator’s file is left out, because its document has a curated version.',
  'annotators-curated_other':
    '{{count}} annotators’ files are left out, because their documents have curated versions.',
  'spans-differ_one':
    'Row {{rows}} repeats an earlier text with different spans. Both rows are used. Check whether annotators disagree.',
  'spans-differ_other':
    '{{count}} rows repeat an earlier text with different spans ({{rows}}). All are used. Check whether annotators disagree.',
  'spans-overlap_one':
    'Spans overlap in row {{rows}}. A word can belong to only one span, so the longest span is kept.',
  'spans-overlap_other':
    'Spans overlap in {{count}} rows ({{rows}}). A word can belong to only one span, so the longest span is kept.',
  'spans-within-words_one': 'In row {{rows}}, a span begins or ends within a word. It is widened to the whole word.',
  'spans-within-words_other':
    'In {{count}} rows, spans begin or end within a word ({{rows}}). They are widened to whole words.',
  'spans-masked':
    'Identifiers are redacted in {{count}} of the {{all}} training spans, so the model learns the placeholders. To train a model that finds identifiers, keep them in the texts.',
  'hidden-text_one':
    '{{count}} text has comments, or words that are hidden, deleted or struck out. These are left out.',
  'hidden-text_other':
    '{{count}} texts have comments, or words that are hidden, deleted or struck out. These are left out.',
  'unknown-signs_one':
    '{{count}} text has unreadable characters, shown as \uFFFD. Check whether a unit or a tick mark was lost.',
  'unknown-signs_other':
    '{{count}} texts have unreadable characters, shown as \uFFFD. Check whether a unit or a tick mark was lost.',
  'parts-left-out_one':
    '{{count}} text has a part that could not be read, such as a chart, a formula or an embedded file. That part is left out.',
  'parts-left-out_other':
    '{{count}} texts have parts that could not be read, such as charts, formulas or embedded files. Those parts are left out.',
  pictures_one: '{{count}} text contains images. Text in images is not read.',
  pictures_other: '{{count}} texts contain images. Text in images is not read.',
  'page-heads_one': '{{count}} document has a header or footer, which is left out.',
  'page-heads_other': '{{count}} documents have headers or footers, which are left out.',
  'text-cut_one':
    '{{count}} text is truncated, and only the available part is read. Check whether the export limits the text length.',
  'text-cut_other':
    '{{count}} texts are truncated, and only the available part is read. Check whether the export limits the text length.',
  'other-files_one': '{{count}} file in the folder has an unsupported type and is left out: {{endings}}.',
  'other-files_other': '{{count}} files in the folder have unsupported types and are left out: {{endings}}.',
  misread:
    'The dataset {{dataset}} was imported by an older version of Cloister, which misread some files without warning. For details, open the dataset in the app. Import the dataset again.',
  misread_terminal:
    'The dataset {{dataset}} was imported by an older version of Cloister, which misread some files without warning. For details, open the dataset in the app or run cloister dataset show. Import the dataset again.',
  'misread-documents':
    'In documents, µg may have become mg, 10⁹ may have become 109, and a dose corrected from 40 to 20 mg may read “4020 mg”. Hidden words may be included. Check boxes, form fields, footnotes and Chinese text in PDFs may be missing.',
  'misread-attachments':
    'Text from CDA attachments may contain the patient’s name and address unredacted. If a document had several attachments, only the first was read.',
  'misread-markup':
    'In formatted, RTF or HTML texts, µg may have become mg and 10⁹ may have become 109. Words after “<” may be missing, and names with accents may be unredacted.',
  'misread-cells':
    'Imported cells may differ from what the workbook shows: IDs may have lost leading zeros or become dates, dates may be four years early, and 45% may be 0.45.',
  'misread-hidden-rows':
    'Rows hidden by a filter, such as patients without consent, were imported too. A hidden sheet may have been read.',
  'misread-numbers': 'Numbers with more than 15 digits were rounded, so two patients may share one ID.',
  'misread-exports':
    'Texts that span numbered rows were imported as separate pieces. Identifiers may be unredacted in texts with line breaks written as \\n, or encoded in base64 or hexadecimal.',
  'encoding-guessed': 'The file is not UTF-8 and does not declare its encoding. It appears to be {{encoding}}.',
  'no-header': 'The first row looks like data, not a header. The columns are named 1, 2, 3…',
  'title-rows': 'The table begins on line {{line}}. The lines above it are left out.',
  'columns-renamed_one': '{{count}} column has an empty or duplicate name and was renamed.',
  'columns-renamed_other': '{{count}} columns have empty or duplicate names and were renamed.',
  'short-rows_one': '{{count}} row has too few cells. The missing cells are treated as empty.',
  'short-rows_other': '{{count}} rows have too few cells. The missing cells are treated as empty.',
  'footer-rows_one': '{{count}} footer line below the table is left out.',
  'footer-rows_other': '{{count}} footer lines below the table are left out.',
  'header-again_one': '{{count}} row repeats the header and is left out.',
  'header-again_other': '{{count}} rows repeat the header and are left out.',
  'page-rows_one': '{{count}} line between the rows, such as a total or a page number, is left out.',
  'page-rows_other': '{{count}} lines between the rows, such as totals and page numbers, are left out.',
  'quotes-over-lines_one':
    '{{count}} quoted text spans lines that look like separate rows. Check for a missing quotation mark.',
  'quotes-over-lines_other':
    '{{count}} quoted texts span lines that look like separate rows. Check for missing quotation marks.',
  'wrong-letters_one': '{{count}} character is invalid in the file’s encoding and appears as \uFFFD in the text.',
  'wrong-letters_other': '{{count}} characters are invalid in the file’s encoding and appear as \uFFFD in the text.',
  'saved-twice_one':
    '{{count}} text was encoded twice as UTF-8, so that ä became Ã¤. The original characters are restored.',
  'saved-twice_other':
    '{{count}} texts were encoded twice as UTF-8, so that ä became Ã¤. The original characters are restored.',
  'marked-up_one': '{{count}} text is in RTF or HTML. Only the visible text is read.',
  'marked-up_other': '{{count}} texts are in RTF or HTML. Only the visible text is read.',
  'no-value_one': '{{count}} cell contains NULL, NaN or an Excel error. It is treated as empty.',
  'no-value_other': '{{count}} cells contain NULL, NaN or an Excel error. They are treated as empty.',
  'cut-short': 'The file ends in the middle of a row. Check that it was exported and copied completely.',
  sheet: 'The workbook has several sheets. Only “{{sheet}}” is read.',
  'scanned-pages_one':
    '{{count}} document seems to have scanned pages, whose words are not read. Run text recognition (OCR) on it first.',
  'scanned-pages_other':
    '{{count}} documents seem to have scanned pages, whose words are not read. Run text recognition (OCR) on them first.',
  scans_one:
    '{{count}} PDF is a scan without text, apart from any stamp, and is left out. Run text recognition (OCR) on it first.',
  scans_other:
    '{{count}} PDFs are scans without text, apart from any stamp, and are left out. Run text recognition (OCR) on them first.',
  'file-table': '{{file}} lists the documents by file name. Its other columns are added to the matching documents.',
  'entered-in-error_one': '{{count}} entry is marked as entered in error and is left out.',
  'entered-in-error_other': '{{count}} entries are marked as entered in error and are left out.',
  'older-versions_one': '{{count}} older version of an entry is left out. Only the newest version is read.',
  'older-versions_other': '{{count}} older versions of entries are left out. Only the newest versions are read.',
  deleted_one: '{{count}} entry was deleted on the server and is left out.',
  deleted_other: '{{count}} entries were deleted on the server and are left out.',
  superseded_one: '{{count}} document is marked as superseded, but is still read.',
  superseded_other: '{{count}} documents are marked as superseded, but are still read.',
  extension: 'The extension of {{file}} does not match its content. Detected format: {{kind}}.',
  'several-kinds': 'The folder also contains data in other formats, which is left out: {{kinds}}.',
  'links-left-out_one': '{{count}} symbolic link in the folder is skipped.',
  'links-left-out_other': '{{count}} symbolic links in the folder are skipped.',
  'formula-cells_one': '{{count}} cell begins with = or @. It is treated as text and never run as a formula.',
  'formula-cells_other': '{{count}} cells begin with = or @. They are treated as text and never run as formulas.',
  'more-pages':
    '{{file}} is only one page of the server’s search results. Save the other pages in the same folder, and import that folder.',
  'conversations-flattened_one':
    '{{count}} conversation has a system prompt or several turns, which the column “prompt” merges into one prompt. Choose the chat task to keep the turns.',
  'conversations-flattened_other':
    '{{count}} conversations have a system prompt or several turns, which the column “prompt” merges into one prompt each. Choose the chat task to keep the turns.',
  'rows-excluded_one': '{{count}} row is marked as a bad response, for example with “label: false”, and is left out.',
  'rows-excluded_other':
    '{{count}} rows are marked as bad responses, for example with “label: false”, and are left out.',
  'earlier-reading_one':
    'This run began with Cloister 0.3.0 or earlier, and still reads {{count}} row as that release did: it leaves out the column “context”, exchanges with other column names, and responses that are JSON objects. Start a new run to include them.',
  'earlier-reading_other':
    'This run began with Cloister 0.3.0 or earlier, and still reads {{count}} rows as that release did: it leaves out the column “context”, exchanges with other column names, and responses that are JSON objects. Start a new run to include them.',
  'responses-excluded_one': '{{count}} response is excluded from training, for example with “loss: false”.',
  'responses-excluded_other': '{{count}} responses are excluded from training, for example with “loss: false”.',
  'reasoning-left-out_one': 'The reasoning of {{count}} training response is left out.',
  'reasoning-left-out_other': 'The reasoning of {{count}} training responses is left out.',
  'reasoning-earlier-turns_one':
    '{{count}} response with reasoning is not the last of its conversation, so it serves only as context. To train on it, add a row that ends with it.',
  'reasoning-earlier-turns_other':
    '{{count}} responses with reasoning are not the last of their conversation, so they serve only as context. To train on them, add rows that end with them.',
  'entity-across-items_one':
    '{{count}} training row has an entity that continues into another list item or paragraph. The model finds each part as a separate entity.',
  'entity-across-items_other':
    '{{count}} training rows have an entity that continues into another list item or paragraph. The model finds each part as a separate entity.',
  'system-not-saved_one':
    '{{count}} training conversation has its own system prompt, which is not saved with the model. Send it with each request.',
  'system-not-saved_other':
    '{{count}} training conversations have their own system prompt, which is not saved with the model. Send it with each request.',
  'nested-left-out_one': '{{count}} nested list is left out. To train on its contents, export one row for each entry.',
  'nested-left-out_other':
    '{{count}} nested lists are left out. To train on their contents, export one row for each entry.',
  'without-text_one': '{{count}} entry has no text and is left out.',
  'without-text_other': '{{count}} entries have no text and are left out.',
  'without-person_one': '{{count}} entry does not match anyone in the patient list.',
  'without-person_other': '{{count}} entries do not match anyone in the patient list.',
  'attachments-left-out_one': '{{count}} attachment is empty or not text (PDF, image), and is left out.',
  'attachments-left-out_other': '{{count}} attachments are empty or not text (PDF, images), and are left out.',
  'outside-references_one':
    '{{count}} attachment is stored externally and was not downloaded. Export the data with attachments embedded.',
  'outside-references_other':
    '{{count}} attachments are stored externally and were not downloaded. Export the data with attachments embedded.',
  'ids-unchecked_one': 'The last row was not checked for a duplicate ID, because there are too many rows.',
  'ids-unchecked_other': 'The last {{count}} rows were not checked for duplicate IDs, because there are too many rows.',
  'row-errors_one': '{{count}} row cannot be read and is left out.',
  'row-errors_other': '{{count}} rows cannot be read and are left out.',
  'rows-incomplete':
    '{{left}} of {{rows}} rows are left out: {{withoutText}} without text, {{withoutAnswer}} without a label or response.',
  'rows-on-disk': 'To save memory, the linear stage uses about {{gigabytes}} GB of encrypted temporary files.',
  'patients-withdrawn':
    'Patients in this file whose IDs were withdrawn, in this or another spelling: {{patients}}. Their rows will not be used.',
  'refusals-outweighed':
    'Patients who stay in use because they consented after the date of this refusal: {{patients}}. If that date is wrong, withdraw them.',
  'retraction-without-id':
    'This export deletes or replaces resources without giving their IDs, so stored letters may stay in use. Export those letters with the status entered-in-error.',
  'letters-withdrawn':
    'Patients who were withdrawn from {{title}} and have the same letters in this file: {{patients}}. Their rows will not be used.',
  'ids-withdrawn-elsewhere':
    'Patient IDs in this file that were withdrawn only from {{title}}: {{patients}}. Their rows will be used here. If they are the same patients, withdraw them from all datasets.',
  'consent-refused':
    'According to “{{column}}”, some patients have not consented, but their rows are used: {{rows}}. Remove these patients from the file, unless the column means something else.',
  'consent-unclear':
    'Rows in which “{{column}}” is empty or says neither yes nor no: {{rows}}. They are not left out, so check that these patients have consented.',
  'rows-restricted':
    'Documents that are used although their security label is “restricted” or “very restricted”: {{rows}}. Remove them from the export, unless your permission covers them.',
  'patients-recognised': 'The column “{{column}}” identifies the patients, so each patient’s rows stay together.',
  'rows-without-consent': 'Rows left out because the file records a refusal, a restriction or no consent: {{rows}}.',
  'rows-withdrawn': 'Rows left out because this computer has recorded their patients’ refusal or withdrawal: {{rows}}.',
  'rows-unredactable':
    'Rows left out because redaction does not support their language: {{rows}}, of which the first is row {{first}}.',
  'rows-drawn': '{{drawn}} of {{rows}} rows were sampled at random.',
  'notes-joined':
    'The notes of each patient were joined into one text (rows: {{rows}}, patients: {{patients}}). In the results, a row is a patient.',
  'labels-of-patients':
    'All rows of each patient have the same label. If the label describes the patient and not every note states it, train with patient-level labels.',
  'answers-alike':
    '{{others}} of {{answers}} labels differ from another label only in capitalisation or a full stop, and are treated as separate labels.',
  'one-answer':
    'All training rows have the label {{answer}}. This hospital can still take part, because other hospitals can supply the other labels.',
  'text-is-answer':
    'In {{same}} of {{rows}} rows, the text is the same as the label or response, so the result says nothing about other texts.',
  'cases-few_one':
    'The test set has {{count}} case of “{{label}}”, too few to measure sensitivity. Cross-validation would test on all {{all}} cases.',
  'cases-few_other':
    'The test set has {{count}} cases of “{{label}}”, too few to measure sensitivity. Cross-validation would test on all {{all}} cases.',
  'cases-few-labelled': 'The test set has too few cases of “{{label}}” to measure sensitivity. Label more rows.',
  'positives-few':
    'The label “{{label}}” has too few positives for ε {{epsilon, epsilon}}: the training data has {{positives}}, and about {{needed}} are needed. The model may learn little or nothing about it.',
  'positives-few-undescribed':
    'The label “{{label}}” has too few positives for ε {{epsilon, epsilon}}: the training data has {{positives}}, and about {{needed}} are needed. The model may learn little or nothing about it. Describe the finding in a few words with $t(controls.descriptions), which uses no privacy budget.',
  'positives-few-described':
    'The label “{{label}}” has few positives for ε {{epsilon, epsilon}}: the training data has {{positives}}, and about {{needed}} are needed to learn from them. The model will rely mostly on the description, so it may also flag texts that deny the finding.',
  'labels-commas':
    'Commas in “{{column}}” are treated as label separators. If a label contains a comma, separate the labels with semicolons.',
  'labels-vectors':
    '“{{column}}” contains multi-hot vectors. Their {{positions}} positions are read as these labels, in order: {{labels}}.',
  'labels-zeros': 'These labels differ only in zeros, and are treated as different codes: {{labels}}.',
  'labels-punctuation': 'These codes were matched although their punctuation differs: {{labels}}.',
  'labels-none_one': '{{count}} row has no label, and is treated as negative for every label.',
  'labels-none_other': '{{count}} rows have no label, and are treated as negative for every label.',
  'labels-unjoined_one': '{{count}} ID in {{file}} does not match any text. Its labels are left out.',
  'labels-unjoined_other': '{{count}} IDs in {{file}} do not match any text. Their labels are left out.',
  'labels-others_one': '{{count}} label is not among the selected labels and is left out.',
  'labels-others_other': '{{count}} labels are not among the selected labels and are left out.',
  'labels-rare_one':
    '{{count}} of {{all}} labels has fewer than {{fewest}} training rows and may be learned poorly: {{labels}}.',
  'labels-rare_other':
    '{{count}} of {{all}} labels have fewer than {{fewest}} training rows and may be learned poorly: {{labels}}.',
  'labels-outside-noise':
    'The list of labels was taken from the data, and differential privacy does not cover it: the model reveals that each label occurs in the data.',
  'labels-proposed':
    'A model suggested which training rows to label, and differential privacy (ε) does not cover that selection. The test rows were sampled at random.',
  'model-labelled': 'The rows were labelled by another model, so the metrics show only how well the two models agree.',
  'last-layer-left-out':
    'The base model’s last layer is not a text classification head. It is replaced with a new head.',
  'pooling-ignored':
    'Cloister does not support or cannot read these parts of the model’s sentence-transformers configuration: {{parts}}. It ignores them, so the model may be less accurate than published.',
  'classifier-left-out':
    'The base model has a classification head for other labels ({{answers}}). It is replaced with a new head.',
} as const;
