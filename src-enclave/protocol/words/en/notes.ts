// The English text of the notes that arise from reading a hospital's data, by note code (see ../note-words.ts).

export const notes = {
  'hidden-sheets_one': 'The sheet {{sheets}} is hidden and is not read.',
  'hidden-sheets_other': 'These sheets are hidden and are not read: {{sheets}}.',
  'hidden-rows_one': '{{count}} row is hidden in the sheet, by a filter or by hand, and is left out.',
  'hidden-rows_other': '{{count}} rows are hidden in the sheet, by a filter or by hand, and are left out.',
  'hidden-rows-read_one': '{{count}} row is hidden in the sheet and is read, as you chose.',
  'hidden-rows-read_other': '{{count}} rows are hidden in the sheet and are read, as you chose.',
  'lines-joined_one': '{{count}} text spans several numbered rows, which are joined.',
  'lines-joined_other': '{{count}} texts span several numbered rows, which are joined.',
  'lines-apart': 'The rows look like numbered pieces of texts, but differ in {{column}}. They are not joined.',
  'lines-missing_one': '{{count}} joined text lacks one of its numbered rows. Was the export complete?',
  'lines-missing_other': '{{count}} joined texts lack some of their numbered rows. Was the export complete?',
  escapes_one: '{{count}} text has line breaks or tabs written out, as \\n. They are read as such.',
  escapes_other: '{{count}} texts have line breaks or tabs written out, as \\n. They are read as such.',
  decoded_one: '{{count}} text is written in base64 or hexadecimal, and is decoded.',
  decoded_other: '{{count}} texts are written in base64 or hexadecimal, and are decoded.',
  'blobs-left-out_one':
    '{{count}} cell holds a file in base64 or hexadecimal that is not text (PDF, Word, image). It is taken as empty.',
  'blobs-left-out_other':
    '{{count}} cells hold files in base64 or hexadecimal that are not text (PDF, Word, images). They are taken as empty.',
  'repeating-forms_one': '{{count}} row of a REDCap form or event got what was asked once of its record.',
  'repeating-forms_other': '{{count}} rows of REDCap forms or events got what was asked once of their record.',
  'empty-parts_one': '{{count}} file of the folder is empty.',
  'empty-parts_other': '{{count}} files of the folder are empty.',
  'parts-without-names_one': '{{count}} file of the folder has no names above its columns and gets those of the first.',
  'parts-without-names_other':
    '{{count}} files of the folder have no names above their columns and get those of the first.',
  'not-accepted_one':
    '{{count}} row was rejected, skipped or not yet annotated in the annotation tool and is left out.',
  'not-accepted_other':
    '{{count}} rows were rejected, skipped or not yet annotated in the annotation tool and are left out.',
  'spans-rejected_one': '{{count}} span was rejected in the annotation tool and is not learned.',
  'spans-rejected_other': '{{count}} spans were rejected in the annotation tool and are not learned.',
  'several-annotations_one':
    '{{count}} text was annotated more than once. Its ground truth is read, or else its newest annotation.',
  'several-annotations_other':
    '{{count}} texts were annotated more than once. Their ground truth is read, or else their newest annotation.',
  'annotations-left-out_one':
    '{{count}} annotation is neither a label nor a span, such as a relation, and is left out.',
  'annotations-left-out_other':
    '{{count}} annotations are neither labels nor spans, such as relations, and are left out.',
  'spans-in-parts_one': '{{count}} span has gaps. Each of its parts is read as a span.',
  'spans-in-parts_other': '{{count}} spans have gaps. Each of their parts is read as a span.',
  'spans-overlap_one': 'In row {{rows}}, spans overlap. A word can be in one span only: the longest is kept.',
  'spans-overlap_other':
    'In {{count}} rows, spans overlap ({{rows}}). A word can be in one span only: the longest is kept.',
  'spans-within-words_one': 'In row {{rows}}, a span begins or ends within a word. It is widened to the whole word.',
  'spans-within-words_other':
    'In {{count}} rows, spans begin or end within a word ({{rows}}). They are widened to whole words.',
  'spans-masked':
    'Identifiers are masked in {{count}} of the {{all}} spans to train on, so the model learns their masks. To teach it to find identifiers, keep them in the texts.',
  'hidden-text_one':
    '{{count}} text has comments, or words that are hidden, deleted or struck out. These are left out.',
  'hidden-text_other':
    '{{count}} texts have comments, or words that are hidden, deleted or struck out. These are left out.',
  'unknown-signs_one':
    '{{count}} text has characters that could not be read. They appear as \uFFFD: check whether a unit or a tick is among them.',
  'unknown-signs_other':
    '{{count}} texts have characters that could not be read. They appear as \uFFFD: check whether a unit or a tick is among them.',
  'parts-left-out_one':
    '{{count}} text has a part that could not be read, such as a chart, a formula or an embedded file. It is left out.',
  'parts-left-out_other':
    '{{count}} texts have parts that could not be read, such as charts, formulas or embedded files. These are left out.',
  pictures_one: '{{count}} text has pictures. Words in them are not read.',
  pictures_other: '{{count}} texts have pictures. Words in them are not read.',
  'page-heads_one': '{{count}} letter has a header or footer, which is left out.',
  'page-heads_other': '{{count}} letters have headers or footers, which are left out.',
  'text-cut_one': '{{count}} text breaks off before its end and is read that far. Does the export limit the length?',
  'text-cut_other':
    '{{count}} texts break off before their end and are read that far. Does the export limit the length?',
  'other-files_one': '{{count}} file in the folder is of a kind that is not read, and is left out: {{endings}}.',
  'other-files_other': '{{count}} files in the folder are of kinds that are not read, and are left out: {{endings}}.',
  misread:
    'The dataset {{dataset}} was imported by an older Cloister, which misread some files without saying so. Its page in the app, or cloister dataset show, says what may be wrong. Import it again.',
  'misread-documents':
    'In letters, µg may have become mg, 10⁹ have become 109, and a corrected dose “4020 mg”. Hidden words may be in the texts; check boxes, answers in forms, footnotes and Chinese in PDFs may be missing.',
  'misread-attachments':
    'Of attachments in CDA, the name and address of the patient may be in the text unmasked. Of several attachments only the first was read.',
  'misread-markup':
    'Where texts were formatted, or kept as RTF or HTML, µg may have become mg and 10⁹ have become 109. Words after “<” may be missing, and names with accents unmasked.',
  'misread-cells':
    'Cells of workbooks may differ from what they show: keys without their leading zeros or as dates, dates four years early, 45% as 0.45.',
  'misread-hidden-rows':
    'If a filter hid rows, such as those without consent, they were imported too. A hidden sheet may have been read.',
  'misread-numbers': 'Numbers of more than 15 digits were rounded, so that two people may have one key.',
  'misread-exports':
    'A text over numbered rows was kept as pieces. Where line breaks were written as \\n, or texts in base64 or hexadecimal, identifiers may be unmasked.',
  'encoding-guessed': 'The file is not UTF-8 and does not say what it is. It looks like {{encoding}}.',
  'no-header': 'The first row looks like data, not names. The columns are called 1, 2, 3…',
  'title-rows': 'The table begins in line {{line}}; what is above is left out.',
  'columns-renamed_one': '{{count}} column has no name of its own and got one.',
  'columns-renamed_other': '{{count}} columns have no name of their own and got one.',
  'short-rows_one': '{{count}} row ends early. Its last cells are taken as empty.',
  'short-rows_other': '{{count}} rows end early. Their last cells are taken as empty.',
  'footer-rows_one': '{{count}} line below the table is not a row and is left out.',
  'footer-rows_other': '{{count}} lines below the table are not rows and are left out.',
  'header-again_one': 'The names of the columns come again in {{count}} row, which is left out.',
  'header-again_other': 'The names of the columns come again in {{count}} rows, which are left out.',
  'page-rows_one': '{{count}} line between the rows, such as a total or the number of a page, is left out.',
  'page-rows_other': '{{count}} lines between the rows, such as totals and numbers of pages, are left out.',
  'quotes-over-lines_one':
    '{{count}} text in quotation marks goes over lines that could be rows. Check whether a mark is missing.',
  'quotes-over-lines_other':
    '{{count}} texts in quotation marks go over lines that could be rows. Check whether a mark is missing.',
  'wrong-letters_one': '{{count}} letter is not in the encoding of the file and appears as \uFFFD in the text.',
  'wrong-letters_other': '{{count}} letters are not in the encoding of the file and appear as \uFFFD in the text.',
  'saved-twice_one': '{{count}} text was saved twice as UTF-8, so that ä became Ã¤. It is read as it was.',
  'saved-twice_other': '{{count}} texts were saved twice as UTF-8, so that ä became Ã¤. They are read as they were.',
  'marked-up_one': '{{count}} text is written as RTF or HTML. Its visible text is read.',
  'marked-up_other': '{{count}} texts are written as RTF or HTML. Their visible text is read.',
  'no-value_one': '{{count}} cell holds NULL, NaN or an Excel error. It is taken as empty.',
  'no-value_other': '{{count}} cells hold NULL, NaN or an Excel error. They are taken as empty.',
  'cut-short': 'The file ends in the middle of a row. Was it exported and copied as a whole?',
  sheet: 'The workbook has several sheets. “{{sheet}}” is read.',
  scans_one: '{{count}} PDF is a scan without text and is left out. Have its text recognised first.',
  scans_other: '{{count}} PDFs are scans without text and are left out. Have their text recognised first.',
  'file-table': '{{file}} names the letters. Its other columns belong to them.',
  'entered-in-error_one': '{{count}} entry was made in error and is left out.',
  'entered-in-error_other': '{{count}} entries were made in error and are left out.',
  'older-versions_one': '{{count}} older version is left out: the newest is read.',
  'older-versions_other': '{{count}} older versions are left out: the newest are read.',
  deleted_one: '{{count}} entry was deleted on the server and is left out.',
  deleted_other: '{{count}} entries were deleted on the server and are left out.',
  superseded_one: '{{count}} document is marked as superseded and is read.',
  superseded_other: '{{count}} documents are marked as superseded and are read.',
  extension: 'The name {{file}} does not say so, but it holds: {{kind}}.',
  'several-kinds': 'The folder also holds other kinds of data, which are left out: {{kinds}}.',
  'links-left-out_one': '{{count}} link in the folder is not followed.',
  'links-left-out_other': '{{count}} links in the folder are not followed.',
  'formula-cells_one': '{{count}} cell begins with = or @. It is treated as text and never run.',
  'formula-cells_other': '{{count}} cells begin with = or @. They are treated as text and never run.',
  'more-pages':
    '{{file}} is one page of what the server found. Save the next ones into the same folder, and choose that.',
  'conversations-flattened_one':
    '{{count}} conversation has a system prompt or several turns, and the column “prompt” makes one question of it. The task for conversations keeps it as it is.',
  'conversations-flattened_other':
    '{{count}} conversations have a system prompt or several turns, and the column “prompt” makes one question of each. The task for conversations keeps them as they are.',
  'nested-left-out_one':
    '{{count}} list within a row is left out. To learn from what it holds, export a row for each entry.',
  'nested-left-out_other':
    '{{count}} lists within rows are left out. To learn from what they hold, export a row for each entry.',
  'without-text_one': '{{count}} entry holds no text and is left out.',
  'without-text_other': '{{count}} entries hold no text and are left out.',
  'without-person_one': '{{count}} entry belongs to nobody in the list of patients.',
  'without-person_other': '{{count}} entries belong to nobody in the list of patients.',
  'attachments-left-out_one': '{{count}} attachment is not text (PDF, image) or empty and is left out.',
  'attachments-left-out_other': '{{count}} attachments are not text (PDF, images) or empty and are left out.',
  'outside-references_one':
    '{{count}} attachment is kept elsewhere and was not fetched. Export with attachments inside.',
  'outside-references_other':
    '{{count}} attachments are kept elsewhere and were not fetched. Export with attachments inside.',
  'ids-unchecked_one': 'The last row was not checked for an id that comes twice: there are too many.',
  'ids-unchecked_other': 'The last {{count}} rows were not checked for ids that come twice: there are too many.',
  'row-errors_one': '{{count}} row cannot be read and is set aside.',
  'row-errors_other': '{{count}} rows cannot be read and are set aside.',
  'rows-incomplete':
    '{{left}} of {{rows}} rows are left out: {{withoutText}} without text, {{withoutAnswer}} without an answer.',
  'rows-drawn': '{{drawn}} of {{rows}} rows were drawn at random.',
  'answers-alike':
    '{{others}} of {{answers}} answers differ from another one in case only, and are learned as answers of their own.',
  'one-answer':
    'All rows to train on have the answer {{answer}}. Other hospitals have the others, so this one can take part.',
  'text-is-answer':
    'In {{same}} of {{rows}} rows the text is the answer itself, so the result says nothing about other texts.',
  'cases-few_one':
    'The test rows have {{count}} case of “{{label}}”, too few to say how well it is found. Cross-validation tests on all {{all}}.',
  'cases-few_other':
    'The test rows have {{count}} cases of “{{label}}”, too few to say how well it is found. Cross-validation tests on all {{all}}.',
  'cases-few-labelled': 'The test rows have too few cases of “{{label}}” to say how well it is found. Label more rows.',
  'positives-few':
    'The label “{{label}}” has too few positives for ε {{epsilon, epsilon}}: the training data has {{positives}}, and about {{needed}} are needed. The model may learn little or nothing about it.',
  'positives-few-undescribed':
    'The label “{{label}}” has too few positives for ε {{epsilon, epsilon}}: the training data has {{positives}}, and about {{needed}} are needed. The model may learn little or nothing about it. Describe the finding in a few words with --meanings, which costs no privacy.',
  'positives-few-described':
    'The label “{{label}}” has few positives for ε {{epsilon, epsilon}}: the training data has {{positives}}, and about {{needed}} are needed to learn from them. The model will rely mostly on the description, so it may also flag texts that deny the finding.',
  'labels-commas':
    'Commas in “{{column}}” are taken to separate labels. If a label contains one, separate them with semicolons.',
  'labels-none_one': '{{count}} row has no label, and is taken to have none.',
  'labels-none_other': '{{count}} rows have no label, and are taken to have none.',
  'labels-unjoined_one': '{{count}} id of {{file}} belongs to no text. Its labels are left out.',
  'labels-unjoined_other': '{{count}} ids of {{file}} belong to no text. Their labels are left out.',
  'labels-others_one': '{{count}} label is not among those asked for, and is left out.',
  'labels-others_other': '{{count}} labels are not among those asked for, and are left out.',
  'labels-rare_one':
    '{{count}} of {{all}} labels has fewer than {{fewest}} training rows, few to learn from: {{labels}}.',
  'labels-rare_other':
    '{{count}} of {{all}} labels have fewer than {{fewest}} training rows, few to learn from: {{labels}}.',
  'labels-outside-noise':
    'The list of answers was read from the rows and has no noise: the model tells that each of them occurs.',
  'labels-proposed':
    'A model proposed which training rows to label. The test rows were drawn at random. An ε does not cover that choice of rows.',
  'model-labelled': 'The rows are model-labelled: the figures say how well this model agrees with that one.',
  'last-layer-left-out':
    'The model came with a last layer that does not sort texts into classes. It is left out, and a new one begins.',
  'pooling-ignored':
    'Cloister does not support or cannot read these parts of the model’s sentence-transformers configuration: {{parts}}. It ignores them, so the model may be less accurate than published.',
  'classifier-left-out':
    'The model came with a classifier for other answers ({{answers}}). It is left out, and a new one begins.',
};
