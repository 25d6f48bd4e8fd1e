// Tells a hospital if its texts are redacted differently from the new texts that the study's model will read.

import { defaultMaskPolicy, type Masking } from '../../common/schemas/datasets/masking.ts';
import { maskingOfStudy } from '../../common/schemas/study/model-inputs.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';

/** Returns the identifier classes that the hospital's steward treated differently. */
function differingClasses(own: Masking, ofModel: Masking): readonly string[] {
  const actions = new Map(Object.entries({ ...defaultMaskPolicy, ...ofModel.actions }));
  return Object.entries(own.actions ?? {}).flatMap(([name, action]) =>
    action === (actions.get(name) ?? 'mask') ? [] : name,
  );
}

export function otherRedactionNotes(terms: StudyTerms, own: Masking | undefined): readonly string[] {
  if (terms.redactsInputs === undefined) return [];
  const ofModel = maskingOfStudy(terms);
  if (ofModel === undefined)
    return own === undefined || Object.values(own.actions ?? {}).includes('keep')
      ? []
      : ['Your texts are redacted, but under the study’s terms the model reads new texts with their identifiers.'];
  if (own === undefined)
    return ['Your texts keep their identifiers, but under the study’s terms the model redacts new texts.'];
  const classes = differingClasses(own, ofModel).join(', ');
  return classes === ''
    ? []
    : [
        `Under the study’s terms the model applies the default redaction to new texts. Your dataset differs from it for: ${classes}.`,
      ];
}
