// The English texts for removing a study office's study from the list, and for restoring it.

export const removedOffices = {
  title: 'Remove {{title}} from the list?',
  continues:
    'This does not end the study. You will not receive its results, and hospitals may wait for your decisions.',
  serverStops: 'The study’s server on this computer stops, so the hospitals cannot continue.',
  stays: 'The folder {{folder}} is not deleted. You can restore the study under Studies › Removed studies.',
  list: 'Removed studies',
  restore: 'Restore',
  restoreOne: 'Restore {{folder}}',
} as const;
