// Builds the failure for a hospital's name that cannot be used.

import type { Failure } from '../base/failure.ts';
import { maxNameLength, type NameProblem } from '../schemas/study/real-names.ts';
import { failureFor } from './failure-messages.ts';

const keys = {
  badName: 'hospitalNameInvalid',
  hiddenCharacter: 'hospitalNameHidden',
  nameTwice: 'hospitalNameTwice',
  namesAlike: 'hospitalNamesAlike',
} as const;

export function nameFailure({ code, what, other }: NameProblem): Failure {
  return failureFor('option-invalid', keys[code], { what, other, limit: maxNameLength });
}
