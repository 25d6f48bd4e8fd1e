// The app-only English texts about counts summed across hospitals. The texts for the figures themselves are in ../counts.ts.

export const counts = {
  begin: 'Start training',
  yours: 'The feasibility counts are ready. The hospitals are waiting for your decision.',
  testing: 'Testing the model on this hospital’s data.',
  validated: 'The model was validated on this hospital’s data.',
  local: 'Local result',
  pooledHelp: 'the preview is pooled over the hospitals, and the test set is local',
  localHelp: 'measured only on this hospital’s rows',
  localCurve: 'Local: this hospital’s rows only, across all thresholds',
  validates: 'validation only',
  invite: { title: 'Invite a hospital to validate', name: 'Hospital name', button: 'Invite to validate' },
  showsOwn: 'Show this hospital’s individual results to the study office',
  agreed: 'You have agreed. Rows for testing: {{rows}}.',
  seers: 'Server, office and hospitals',
  sees: 'the totals of the counts listed in the study terms. Differential privacy does not protect these totals.',
} as const;
