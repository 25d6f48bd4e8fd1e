// Lists the item numbers of the TRIPOD+AI checklist by section (Collins et al., BMJ 2024;385:e078378, table 2).

export const sections = {
  front: ['1', '2'],
  introduction: ['3a', '3b', '3c', '4'],
  data: ['5a', '5b', '6a', '6b', '6c', '7', '8a', '8b', '8c', '9a', '9b', '9c', '10', '11'],
  analysis: ['12a', '12b', '12c', '12d', '12e', '12f', '12g', '13', '14', '15', '16', '17'],
  open: ['18a', '18b', '18c', '18d', '18e', '18f', '19'],
  results: ['20a', '20b', '20c', '21', '22', '23a', '23b', '24'],
  discussion: ['25', '26', '27a', '27b', '27c'],
} as const;
export type Section = keyof typeof sections;
export type Item = (typeof sections)[Section][number];

/** The items that apply only to model development, and those that apply only to model evaluation. */
export const developmentItems: readonly Item[] = ['9a', '12a', '12b', '12c', '15', '22', '27a', '27b'];
export const evaluationItems: readonly Item[] = ['12f', '12g', '20c', '24'];
