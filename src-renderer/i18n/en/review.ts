// The English texts of the review view, and of questions that share their letters.

import { defineTexts } from '../texts.ts';

export const review = defineTexts({
  sample: {
    checked: 'In a random check of new letters, the model was right on {{right}} of {{checked}}.',
    open_one:
      'Review the letter that is marked “Random check” to see whether the model is still right. The prediction is hidden until you decide.',
    open_other:
      'Review the {{count}} letters that are marked “Random check” to see whether the model is still right. The prediction is hidden until you decide.',
  },
  history: {
    title: 'Earlier values',
    value: 'Until {{time}}: {{value}} ({{by}}).',
    text: 'Until {{time}}, the row had another text.',
    replacedBy: '{{file}} replaced it.',
  },
  edit: {
    prefilled: 'The prediction is filled in. Check it, because saving makes it your value.',
    unanswered: 'Mark what applies, or choose “None applies”.',
    response: 'Response',
    empty: 'Enter a response.',
    words: 'Words to mark',
    mark: 'Mark next occurrence',
    unmark: 'Unmark “{{words}}”',
    notFound: 'Enter words that occur unmarked in the text.',
  },
});
