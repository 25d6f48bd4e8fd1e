// The English titles of the sample datasets.

export const sampleTitles = {
  letters: 'Thrombosis in discharge letters',
  notes: 'Thrombosis in clinical notes',
  pairs: 'Medical question pairs',
  answers: 'Medical answers',
} as const;
