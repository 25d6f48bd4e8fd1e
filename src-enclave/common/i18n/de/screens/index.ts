// Every German text by its feature. A feature that is missing here shows its English text.

import { activity } from './activity.ts';
import { common } from './common.ts';
import { components } from './components.ts';
import { consortia } from './consortia.ts';
import { errors } from './errors.ts';
import { joining } from './joining.ts';
import { app } from './app.ts';
import { exporting } from './exporting.ts';
import { finishedStudy } from './finished-study.ts';
import { forms } from './forms.ts';
import { generate } from './generate.ts';
import { governance } from './governance.ts';
import { help } from './help.ts';
import { importing } from './importing.ts';
import { home } from './home.ts';
import { labelForms } from './label-forms.ts';
import { labelling } from './labelling.ts';
import { labels } from './labels.ts';
import { question } from './question.ts';
import { live } from './live.ts';
import { method } from './method.ts';
import { models } from './models.ts';
import { counts } from './counts.ts';
import { data } from './data.ts';
import { shielding } from './shielding.ts';
import { studies } from './studies.ts';
import { newStudy } from './new-study.ts';
import { office } from './office.ts';
import { paper } from './paper.ts';
import { privacy } from './privacy.ts';
import { removedOffices } from './removed-offices.ts';
import { results } from './results.ts';
import { review } from './review.ts';
import { runs } from './runs.ts';
import { settings } from './settings.ts';
import { trial } from './test-run.ts';
import { trust } from './trust.ts';
import { unattended } from './unattended.ts';
import { waiting } from './waiting.ts';
import { decisions } from './patient-decisions.ts';
import { withdrawal } from './withdrawal.ts';
import { catalogues } from '../../catalogues.ts';

export const de = {
  activity,
  common,
  components,
  consortia,
  errors,
  menu: catalogues.de.desktop.menu,
  app,
  exporting,
  finishedStudy,
  forms,
  generate,
  governance,
  help,
  importProblems: catalogues.de.importProblems,
  importing,
  home,
  joining,
  labelForms,
  labelling,
  labels,
  question,
  live,
  method,
  models,
  counts,
  data,
  shielding,
  studies,
  newStudy,
  office,
  paper,
  privacy,
  removedOffices,
  results,
  review,
  runs,
  settings,
  trial,
  trust,
  unattended,
  waiting,
  decisions,
  withdrawal,
};
