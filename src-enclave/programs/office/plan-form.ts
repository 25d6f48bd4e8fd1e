// Turns the app's form into the settings of a new study, using the code of `cloister study`.

import { join } from 'node:path';
import { contextOf, hiddenOptionsOf, withHiddenOptions } from '../../common/schemas/study/hidden-options.ts';
import { flagsOfForm, optionsOfForm, type StudyForm } from '../../common/schemas/study/study-form.ts';
import type { StudyOptions } from '../../common/schemas/study/study-options.ts';
import { forQuestion } from '../../ml/model/asked-model.ts';
import { defaultCut } from '../../common/options/default-hyperparameters.ts';
import { openNamedModel } from '../../workflows/runs/run-model.ts';
import { optionsOfRun } from '../../workflows/studies/like-run.ts';
import type { GivenFlags } from '../cli/invocation.ts';
import { earlierRun, planStudy } from '../cli/study/study-choices.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { planOnSamePatients } from '../../workflows/studies/further-study.ts';

type Machine = { readonly cores: number; readonly storeRoot: string; readonly runsRoot: string };

async function defaultCutOf(form: StudyForm, storeRoot: string): Promise<number> {
  const checkpoint = forQuestion(await openNamedModel(storeRoot, form.model), optionsOfForm(form));
  checkpoint.close();
  return defaultCut(form.task, checkpoint.config.layers);
}

/** Bases the study on a run, and cancels each option of the run that has a field or that the fields rule out. */
async function likeFlags(folder: string, fields: StudyOptions, machine: Machine): Promise<GivenFlags> {
  const ofRun = optionsOfRun(await earlierRun(folder, machine), fields);
  // `likeRun` compares the models itself, by their hashes.
  const context = contextOf({ ...ofRun, model: fields.model });
  const { unfit } = withHiddenOptions(fields, { ...hiddenOptionsOf(ofRun, fields), context });
  return { ...Object.fromEntries([...Object.keys(fields), ...unfit].map((name) => [name, undefined])), like: folder };
}

/**
 * @param earlier The terms of the study that the form's `after` names.
 * @throws Failure as for `planStudy`.
 */
export async function planForm(form: StudyForm, machine: Machine, earlier?: StudyTerms) {
  const { method, like } = form;
  const options = optionsOfForm(form);
  const { labels, meanings } = options;
  const flags = {
    ...(like !== null && (await likeFlags(join(machine.runsRoot, like), options, machine))),
    ...flagsOfForm(form),
    ...(method.kind === 'split' && method.cut === null && { cut: String(await defaultCutOf(form, machine.storeRoot)) }),
  };
  const plan = async (given: GivenFlags, omitsLinearStage: boolean) =>
    await planStudy(given, machine, labels, form.extracted, omitsLinearStage);
  const planned = await planOnSamePatients(form.otherPatients === true ? undefined : earlier, flags, plan);
  return { ...planned, choices: { ...planned.choices, ...(meanings && { meanings }) } };
}
