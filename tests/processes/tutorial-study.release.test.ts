// Follows docs/first-study.md with an ordinary server. tutorial-study.soak.test.ts follows it with the attested image.

import { expect, it } from 'vitest';
import { followStudyTutorial, hasPrograms } from '../support/study-tutorial.ts';

it.skipIf(!hasPrograms('awk'))(
  'runs the tutorial from the sample letters to the report of a study with consent and one-time pads',
  async () => {
    expect(await followStudyTutorial('ordinary')).toContain('It is not attested.');
  },
  1_200_000,
);
