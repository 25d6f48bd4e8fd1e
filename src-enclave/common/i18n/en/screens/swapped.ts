// The English texts for a hospital that has paused because its labels seem to be swapped. They are part of the texts in studies.ts.

export const swapped = {
  correct: {
    title: 'If the labels are wrong, correct them first',
    text: 'Choose corrected data or another mapping of the labels on the Terms tab, and tell the study office.',
    button: 'Open the terms',
  },
  confirm: {
    title: 'If the labels are right, confirm them',
    text: 'The study resumes, and does not pause for its labels again. The audit log records your confirmation.',
    button: 'Confirm labels',
  },
} as const;
