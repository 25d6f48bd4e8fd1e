// The English texts about reading the patients' consent from a file, for the terminal and the app.

export const consentReading = {
  title: 'Patients’ consent',
  help: 'Letters of patients who have refused are not stored, now or from later files.',
  where: 'Where is the patients’ consent recorded?',
  sources: { none: 'Not in this file', column: 'In a column or a list of patients', fhir: 'In FHIR Consent resources' },
  sayWhere: 'Say where the patients’ consent is recorded.',
  seeming:
    'The column “{{column}}” seems to record consent. When you continue, you will be asked what its values mean.',
  headers: { value: 'Value', kind: 'Kind of Consent', count: 'Count', meaning: 'Meaning' },
  answerAll: 'Choose a meaning for each value. Cloister fills in only plain values under a plain heading.',
  resourceCount_one: '{{count}} resource',
  resourceCount_other: '{{count}} resources',
  proposed: 'Proposed reading of the patients’ consent:',
  confirmed: 'The patients’ consent is read as follows:',
  column: 'Column “{{column}}”',
  datedColumn: 'Column “{{column}}”, with the dates in “{{dateColumn}}”',
  empty: '(empty)',
  rows_one: '{{count}} row',
  rows_other: '{{count}} rows',
  meanings: { consented: 'Consented', refused: 'Refused', undecided: 'Undecided, left out', none: 'No decision' },
  unanswered: 'No answer yet',
  newValue: 'The value “{{value}}” in “{{column}}” is new, and is proposed as: {{meaning}}.',
  fhir: 'Read the FHIR Consent resources',
  securityLabels: 'Leave out documents with the security label “restricted” or “very restricted”',
  lists: { optOutList: 'List of patients who opted out', keepList: 'List of patients who may stay' },
  leaveOutUnknown: 'Leave out patients who have no recorded decision',
  leaveOutHelp: 'This is required if the legal basis is individual consent.',
  idKind: 'Kind of patient ID',
  idKindHelp: 'A decision applies to every dataset with the same kind of ID.',
  idKinds: { hospital: 'Used throughout the hospital', own: 'Given out by this project' },
  whoseIds: {
    question: 'Whom do the patient IDs in this file mean?',
    same: 'The same patients as in “{{name}}”',
    own: 'Other patients, because this project numbers its patients itself',
  },
  withoutIds: 'No patient ID is chosen, so each decision applies only to its own row.',
  statuses: {
    consented: '{{count}} consented',
    'not-recorded': '{{count}} used without a decision',
    refused: '{{count}} refused',
    expired: '{{count}} with an expired consent',
    unknown: '{{count}} unknown',
  },
  resources: 'FHIR Consent resources',
  restricted: 'Documents labelled as restricted',
  withoutDecision: 'Patients without a decision',
  handling: { 'leave-out': 'Left out', use: 'Used' },
  meaningOf: 'Meaning of “{{value}}”',
  patients: 'Patients in this file',
  leftOut: 'Rows that are left out: {{leftOut}} of {{all}}.',
  stored: 'Stored rows that go out of use: {{rows}}. Runs that have read them: {{runs}}.',
  remarks: {
    conditions: 'Patients left out because their kind of Consent is read as undecided: {{count}}.',
    'not-started': 'Patients left out because their consent has not begun yet: {{count}}.',
    'no-research-policy': 'Patients left out because their broad consent says nothing about scientific use: {{count}}.',
    void: 'Patients left out because their consent was deleted or entered in error: {{count}}.',
    unreadable: 'Patients left out because their Consent resource is not understood: {{count}}.',
    'unclear-dates': 'Decisions that count as undated because their date is unreadable or in the future: {{count}}.',
    restricted: 'Restricted documents: {{count}}.',
    'outside-period':
      'Letters left out because they are undated or outside the period that the consent covers: {{count}}.',
    'without-patient': 'Rows without a patient ID, which only a decision in the same row can reach: {{count}}.',
    superseded: 'Patients whose refusal in this file is followed by a later consent: {{count}}.',
    returning: 'Stored rows that return to use: {{count}}.',
  },
  letterPlaces: 'Each of these rows of {{fileName}} has a stored letter of one of these patients: {{rows}}.',
  lifted: 'Patients whose refusal is lifted: {{ids}}.',
  notApplied:
    'The consent of these patients is not applied, because it is not known to be later than their refusal: {{ids}}. If a patient has really agreed since, record that under “Consent and withdrawal” or with cloister consent grant, and add the file again.',
  doubts: {
    malformed: 'Lines of the list that do not look like a patient ID: {{lines}}. The first is line {{firstLine}}.',
    encoding:
      'The list was read as {{encoding}}, which may be wrong. IDs with accented or other special letters that match no patient: {{lines}}. The first is on line {{firstLine}}. Save the list as UTF-8.',
    'matches-nobody': 'The list names no known patient. Check that it has the same kind of patient ID.',
    'removes-most': 'This would leave out {{patients}} of the {{of}} patients of {{dataset}}.',
    'lifts-refusals':
      'This would lift the refusals of patients: {{patients}}. Check that each of them has agreed since.',
    'same-ids':
      'IDs of refusing patients that occur both here and in “{{name}}”: {{patients}}. If they mean the same patients, first give both datasets one kind of patient ID, under “Consent and withdrawal”.',
    'same-ids_terminal':
      'IDs of refusing patients that occur both here and in “{{name}}”: {{patients}}. If they mean the same patients, first give both datasets one kind of patient ID with cloister consent id-kind.',
    'kind-needed':
      'IDs of refusing patients that occur both here and in “{{name}}”: {{patients}}. That dataset’s kind of patient ID is {{idKind}}. Cloister cannot know whether the IDs mean the same patients.',
    'kind-needed_terminal':
      'IDs of refusing patients that occur both here and in “{{name}}”: {{patients}}. If they mean the same patients, pass --id-kind {{idKind}}. If this project numbers its patients itself, pass --id-kind own.',
    'inferred-kind':
      'This would reach datasets that may be unrelated, because their kind of patient ID was only inferred from the form of the IDs: {{names}}. Declare the kind of patient ID of each.',
    'shared-ids':
      'IDs that belong to several FHIR patients: {{ids}}. A refusal would leave out all of them. To name one patient, give another identifier or a reference such as Patient/123.',
    'merges-many':
      'This would make {{ids}} patient IDs into one person, which cannot be undone. Check the links between the patients in the export.',
    'removes-most-rows': 'This would take most stored rows out of use: {{rows}}.',
    'column-missing': 'The file lacks the consent column “{{column}}”, so it cannot show who has refused.',
    unreadable:
      'A consent or a refusal may be in lines that cannot be read: {{lines}}. Correct the export, so that no refusal is missed.',
    'other-sheet':
      'The sheet “{{sheet}}” is not read, but “{{column}}” in it may record the patients’ decisions. Put them into a column of the sheet with the letters, or first apply them as a list under “Consent and withdrawal”. If you have applied them, or the sheet is about something else, you can save the sheet with the letters as a file of its own, and choose that file.',
    'other-sheet_terminal':
      'The sheet “{{sheet}}” is not read, but “{{column}}” in it may record the patients’ decisions. Put them into a column of the sheet with the letters. If the sheet has no decisions about this use, or you have applied them as a list, add --not-consent "sheet:{{sheet}}".',
    'hidden-refusals':
      'Hidden rows that have no patient ID and may hold a refusal: {{lines}}. Show these rows in the workbook, so that Cloister can find the letters that they concern.',
    'deleted-consents':
      'FHIR Consent resources that the export deletes without showing whose they were: {{resources}}. Their patients’ letters would stay in use. Export these resources with the status inactive, or withdraw the patients first.',
    'narrowed-period':
      'Stored letters that are not in this export, and whose patient’s consent now covers a narrower period: {{rows}}. Cloister does not store their dates, so they would all stay in use. Export all letters of these patients together with their Consent resources.',
    'narrowed-elsewhere':
      'Letters in the dataset {{title}} that may be outside the period which their patient’s consent now covers: {{rows}}. Cloister does not store their dates, so they can stay in use there. If you confirm, add an export with those letters and their Consent resources to that dataset next.',
    'outside-period':
      'Letters in this file that are undated, or outside the period of their patient’s consent in the dataset {{title}}: {{rows}}. They would be used. Export them as FHIR, together with their patients’ Consent resources.',
    'conditional-deletes':
      'FHIR deletions that name no resource ID, such as conditional deletes: {{requests}}. The letters and consents that they mean would stay in use. Export these resources with the status entered-in-error, or a revoked Consent as inactive.',
    'conditional-deletes_terminal':
      'FHIR deletions that name no resource ID, such as conditional deletes: {{requests}}. The letters and consents that they mean would stay in use. Export these resources with the status entered-in-error, or a revoked Consent as inactive. To ignore these deletions in a plain file, add --not-consent DELETE.',
    unattributed:
      'FHIR Consent resources whose patient is missing from the export or uncertain: {{resources}}. Such a refusal may not reach its patient, and such a consent is not applied.',
  },
  confirm: 'Confirm this reading',
  confirmDoubts: 'Confirm despite the warning',
  blocked: 'Confirm how the patients’ consent is read.',
  recount: 'Show counts',
  open: 'Choose a source of consent…',
  change: 'Change the reading…',
  addColumn: 'Add a consent column',
  choose: 'Choose a column',
  ignore: 'This column does not record consent',
  ignoreResources: 'Do not read these resources',
  dateColumn: 'Column with the date of each decision in “{{column}}”',
  noDateColumn: 'None',
  date: 'Date of this file’s decisions (optional)',
  dateHelp: 'With a later date, a consent lifts a refusal from the same column, but never a withdrawal.',
  chooseList: '{{list}}…',
  removeList: 'Remove: {{list}}',
  listTooLarge: 'The list is larger than 2 MB. Use the command line for this file and its list.',
  notStored: 'Left out for lack of consent',
} as const;

export const consentReadingNotes = {
  'consent-unconfirmed':
    '“{{column}}” seems to record the patients’ consent. Their decisions are recorded only if you confirm that reading.',
  'only-decisions': 'The file has no letters, so only its patients’ decisions are read.',
} as const;
