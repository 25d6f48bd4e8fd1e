// The sentences in a study's terms that say how long it waits for a hospital, and what happens if one drops out.

import { linearForm } from '../../options/reading.ts';
import { sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import { needsAllHospitals } from './contributors.ts';
import { maxSlowdown } from './lateness.ts';
import type { DecodedTerms } from './study.ts';

/** A split study has no such sentence, because it waits only before training begins. */
export function deadlineSentence(terms: DecodedTerms): Sentence {
  const { recipe, steps, flower, deadlineSeconds: time, deadlineFactor: factor, minimumHospitals: minimum } = terms;
  const each = steps ? 'step' : 'round';
  if (flower && !steps) return sentence('contributors.deadline.flower');
  if (needsAllHospitals(terms)) return sentence('contributors.deadline.needsAll');
  if (time === null) return sentence(linearForm(recipe) ? 'forms.terms.waitsForAll' : `terms.waitsForAll.${each}`);
  const start = steps?.startSeconds;
  if (linearForm(recipe)) return sentence('contributors.deadline.form', { time: start ?? time, minimum });
  const first = terms.linear ? 'linear' : 'start';
  return sentences(
    sentence(`terms.waits.${each}`, { time, minimum }),
    factor !== undefined && sentence('contributors.deadline.measured', { factor, slowdown: maxSlowdown }),
    start !== undefined &&
      sentence(`contributors.deadline.${factor ? 'unmeasured' : 'fixed'}.${first}`, { time: start }),
    sentence('contributors.deadline.skipped'),
  );
}

/** Returns null for rounds on Flower, where the Flower app decides. */
export function leavingSentence(terms: DecodedTerms): Sentence | null {
  const { steps, flower, minimumHospitals: minimum } = terms;
  if (flower && !steps) return null;
  const hasLinear = terms.mode !== 'split' && terms.linear !== undefined;
  const hasSpare = !needsAllHospitals(terms);
  return sentences(
    sentence(`contributors.leaving.${hasSpare ? 'tooFew' : 'one'}`, { minimum }),
    sentence(`contributors.leaving.noModel.${hasLinear ? 'linear' : steps ? 'step' : 'round'}`),
    hasLinear && hasSpare && sentence(`contributors.leaving.abandoned.${steps ? 'step' : 'round'}`, { minimum }),
  );
}
