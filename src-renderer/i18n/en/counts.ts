// The app-only English texts about counts summed across hospitals. The texts for the figures themselves are in src-enclave/protocol/words.

export const counts = {
  begin: 'Begin training',
  callOff: 'Call off…',
  callOffTitle: 'Call the study off?',
  callOffText: 'Nothing is trained, and the hospitals are told. This cannot be undone.',
  callOffConfirm: 'Call off',
  yours: 'The counts are in. Hospitals wait for your decision.',
  report: 'Save report…',
  testing: 'Testing the model on this hospital’s rows.',
  validated: 'The model was validated on this hospital’s rows.',
  validates: 'validates',
  invite: { title: 'Invite a hospital to validate', name: 'Its name', button: 'Invite to validate' },
  showsOwn: 'The study office may see this hospital’s own figures',
  agreed: 'Agreed. Rows to test with: {{rows}}.',
  seers: 'Server, office and hospitals',
  sees: 'the totals of the counts that the terms name. Differential privacy does not cover them.',
  plain: {
    validates: 'You train nothing: you test the model on all your rows. No row leaves.',
    feasibility: 'Before training, your numbers of rows and cases are added to the others’, under masks.',
    results: 'Counts of how the model does on your test rows are added to the others’, under masks.',
    both: 'Numbers of rows and cases, and how the model does on your test rows, are added to the others’ under masks.',
  },
} as const;
