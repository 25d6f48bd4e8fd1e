// Continues a study after a departure, as a further study of the remaining hospitals that starts from the last model. It has no linear
// stage and no counts, because their difference from the earlier sums would be the part of the hospital that left.

import { join } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { hospitalNameIn } from '../../common/i18n/hospital-names.ts';
import { sentence, type Sentence } from '../../common/i18n/message.ts';
import { guaranteeOf } from '../../common/schemas/results/provenance.ts';
import { accountOf } from '../../common/schemas/study/account/study-account.ts';
import { continuationOf, obstacleInTerms, type Continuation } from '../../common/schemas/study/continuation.ts';
import { joinNames } from '../../common/schemas/study/name-lists.ts';
import { finalModelName, type OfficeView } from '../../common/schemas/study/office.ts';
import { flagsOfOptions, optionsOfTerms } from '../../common/schemas/study/study-options.ts';
import { summedStageOf, type StudyTerms } from '../../common/schemas/study/study.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import { expectUsable, writeForOperator, type OfficeFolder } from '../../federation/server/office-folder.ts';
import { officeLineage } from '../runs/provenance/office-lineage.ts';
import { createOffice, type StudyChoices } from './create-study.ts';
import { countOptions, furtherChoices, serverOfConsortium } from './further-study.ts';
import type { StudyRelease } from './release-to-study.ts';
import { officeFolders } from '../../common/schemas/study/office-work.ts';
import type { Recipe } from '../../common/schemas/recipe.ts';

type Flags = Readonly<Record<string, unknown>>;

/** What the command line and the app each do in their own way. */
type Surroundings = {
  /** Returns the earlier study's state, once its results are saved in their usual folder. */
  readonly fetchView: () => Promise<OfficeView>;
  /** Calls `planStudy`. */
  readonly plan: (flags: Flags, labels: readonly string[], form?: Form) => Promise<{ readonly choices: StudyChoices }>;
  readonly release: StudyRelease;
};

type Continued = {
  readonly folder: OfficeFolder;
  /** What the office has to know about the new study. */
  readonly notes: readonly Sentence[];
};

function flagsOf(terms: StudyTerms, { hospitals, rounds }: Continuation, from: string): Flags {
  const { labels: _labels, meanings: _meanings, schema: _schema, minimum, ...same } = optionsOfTerms(terms);
  return flagsOfOptions({
    ...same,
    ...Object.fromEntries(countOptions.map((name) => [name, undefined])),
    results: 'none',
    // The threshold is fitted in the linear stage, which a study that starts from an adapter does not have.
    targetSensitivity: undefined,
    from,
    rounds,
    hospitals: joinNames(hospitals.map((hospital) => hospitalNameIn(terms, hospital))),
    minimum: minimum && Math.min(minimum, hospitals.length),
    // These defaults depend on the numbers of rounds and hospitals.
    epochs: same.epochs ?? (terms.recipe.privacy && Math.ceil(terms.recipe.epochs)),
    delta: terms.recipe.privacy?.delta,
  });
}

async function notesOn({ path, terms }: OfficeFolder, earlier: StudyTerms, left: readonly string[]) {
  const [own, total] = [terms.recipe.privacy, guaranteeOf(await officeLineage(path, terms))];
  const names = left.map((hospital) => hospitalNameIn(earlier, hospital));
  const notes: readonly (Sentence | false | undefined)[] = [
    sentence('continuation.made', { names, count: terms.recipe.federation.rounds }),
    sentence('continuation.noExactSums'),
    summedStageOf(earlier) && sentence('continuation.adapterOnly'),
    earlier.counts?.validators && sentence('continuation.noValidators'),
    own &&
      (total === null
        ? sentence('continuation.epsilonPartly', { own: String(own.epsilon) })
        : sentence('continuation.epsilon', {
            own: String(own.epsilon),
            total: String(total.epsilon),
            delta: String(total.delta),
          })),
    sentence('continuation.membersStop', { names }),
  ];
  return notes.filter((note) => typeof note === 'object');
}

/** A head that was trained with differential privacy has learned beside fixed keywords, so it must keep them. */
function withKeywordsOf<Further extends Recipe>(
  { privacy, keywords, describedLabels, dpSgd }: Recipe,
  recipe: Further,
): Further {
  if (privacy === undefined || keywords === undefined) return recipe;
  const schedule = recipe.dpSgd && { dpSgd: { ...recipe.dpSgd, fixedLabel: dpSgd?.fixedLabel } };
  return { ...recipe, keywords, describedLabels, ...schedule };
}

/**
 * Creates the further study in `path`. The caller then submits it to the earlier one's server.
 * @param earlier The unlocked folder of the study that lost a hospital.
 * @throws Failure option-invalid if the study cannot be continued, with what to do instead; those of `createOffice` and of the server.
 */
export async function continueStudy(
  earlier: OfficeFolder,
  path: string,
  { fetchView, plan, release }: Surroundings,
): Promise<Continued> {
  const { terms } = earlier;
  const known = obstacleInTerms(terms);
  if (known !== null) throw failureFor('option-invalid', known);
  const { server, policy } = serverOfConsortium(earlier, null);
  const view = await fetchView();
  const { ending, rounds } = accountOf({ party: 'office', terms, view });
  const continuation = continuationOf(terms, view, { ending, roundsDone: rounds.done });
  const { obstacle, minimum, hospitals, left } = continuation;
  if (obstacle === 'continueTooFew')
    throw failureFor('option-invalid', obstacle, { minimum, remaining: hospitals.length });
  if (obstacle !== null) throw failureFor('option-invalid', obstacle);

  const model = join(earlier.path, officeFolders.results, finalModelName(terms));
  const { choices } = await plan(flagsOf(terms, continuation, model), terms.recipe.labels, terms.recipe.form);
  // The title stays, because the hospitals' ethics approvals name it.
  const own = { id: `${terms.id.slice(0, 53)}-continued`, ...(terms.meanings && { meanings: terms.meanings }) };
  const further = furtherChoices(
    { ...choices, ...own, recipe: withKeywordsOf(terms.recipe, choices.recipe) },
    earlier,
    true,
  );
  expectUsable(further, server, policy);
  // A further study keeps the protection of the office's key, so nothing is chosen.
  const { folder } = await createOffice(path, further, {
    release,
    chooseWrapping: async () => await Promise.resolve(null),
  });
  await writeForOperator(folder, server, policy);
  return { folder, notes: await notesOn(folder, terms, left) };
}
