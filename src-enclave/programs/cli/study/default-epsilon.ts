// Gives a real study on a server that is not attested the default ε, and stops `cloister study` where that cannot work.

import { Failure } from '../../../common/base/failure.ts';
import { refusalsOf, reasonText } from '../../../common/options/combinations/refusals.ts';
import { definitionOf, type Choices } from '../../../common/options/combinations/settings.ts';
import { decliningFlags, epsilonObstacle, studyDefaults } from '../../../common/options/study-defaults.ts';
import { noisyRecipe } from '../../../common/schemas/dp/noise-costs.ts';
import { isUnattested } from '../../../common/schemas/study/unattested.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';
import type { GivenFlags } from '../invocation.ts';

const { epsilon } = studyDefaults;

export const asksForUnattested = ({ unattested, flower, simulated }: GivenFlags): boolean =>
  isUnattested({
    unattested: unattested === true || undefined,
    flower: flower ?? undefined,
    isSimulated: simulated === true,
  });

/** True if the flags leave differential privacy to the default. A validation study trains nothing that it could cover. */
export const getsDefaultEpsilon = (flags: GivenFlags): boolean =>
  asksForUnattested(flags) &&
  flags['differentialPrivacy'] !== false &&
  (flags['epsilon'] ?? flags['validate']) === undefined;

const cannotWork = (why: string, remedies: string): Failure =>
  new Failure(
    'option-invalid',
    `A study on a server that is not attested uses differential privacy (ε = ${epsilon}), because nothing else bounds what a dishonest server learns about a patient. ${why} ${remedies}, or pass ${decliningFlags.epsilon} to train without it.`,
  );

/** @throws Failure option-invalid if the choices, which are valid without differential privacy, rule out the default ε. */
export function expectEpsilonCombinable(choices: Choices): void {
  const [refusal] = refusalsOf({ ...choices, epsilon });
  if (refusal === undefined) return;
  const [setting] = refusal.settings.filter((one) => one !== 'dp').map((one) => definitionOf(one).chosenBy(choices));
  throw cannotWork(reasonText(refusal.reason), `Do without ${setting}`);
}

type Study = {
  readonly recipe: Recipe;
  readonly hospitals: readonly string[];
  readonly meanings?: Readonly<Record<string, string>> | undefined;
  readonly expected?: { readonly rows?: number | undefined } | undefined;
  readonly from?: string;
};

/**
 * @param acceptsUndescribed True for `--recommended`, with which scripts create such studies without descriptions.
 * @throws Failure option-invalid if the default ε would give a useless model.
 */
export function expectEpsilonUseful(study: Study, acceptsUndescribed: boolean): void {
  const { task } = study.recipe;
  const obstacle = epsilonObstacle(noisyRecipe(study.recipe, study.hospitals.length), {
    rows: study.expected?.rows,
    describedLabels: Object.keys(study.meanings ?? {}).length,
    isContinued: study.from !== undefined,
  });
  const anyway = `--epsilon ${epsilon} to use it anyway`;
  if (obstacle?.kind === 'task')
    throw cannotWork(`With --task ${task}, the noise is likely to leave a useless model.`, `Pass ${anyway}`);
  if (obstacle?.kind === 'fewPatients')
    throw cannotWork(
      `It needs about ${obstacle.needed} patients in all hospitals together, which is more than --expected-rows allows for.`,
      `Invite more hospitals, pass a larger --epsilon, pass ${anyway}`,
    );
  if (obstacle?.kind === 'undescribed' && !acceptsUndescribed)
    throw cannotWork(
      'Without descriptions of the labels, the noise can leave a useless model.',
      `Describe them with --meanings "LABEL=what it means;…", pass ${anyway}`,
    );
}
