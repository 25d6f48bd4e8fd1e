// The English texts of the editor for the report for a journal. The report's own text is in ../paper.ts.

export const paper = {
  open: 'Report',
  others: 'Other reports',
  own: 'Report with this hospital’s local results',
  summary: 'One-page summary ({{type}})',
  full: 'Full report ({{type}})',
  title: 'Report for a journal',
  help: 'Your text is saved as you type. Each export includes the figures as SVG files.',
  back: { run: 'Run', study: 'Study', office: 'Study' },
  export: { word: 'Export Word file', html: 'Export HTML' },
  states: { saved: 'All changes are saved.', saving: 'Saving…', unsaved: 'Some changes are not saved.' },
  retrying: '{{title}} {{todo}} Cloister keeps trying to save your text.',
  blocked: 'Export is possible once all changes are saved.',
  tooLong: 'This text is not saved, because it has more than {{most}} characters. Shorten it.',
  hint: 'TRIPOD: {{items}}',
  restore: 'Restore generated text',
  restoreIn: 'Restore generated text: {{field}}',
  restored: 'The generated text was restored.',
  undo: 'Undo',
  expires: 'This text is deleted together with the test run. Export the report to keep it.',
} as const;
