// Computes the initial values of the new-study form from a run or dataset and from earlier studies.

import {
  defaultModel,
  descriptionsOf,
  isBuiltInModel,
  formOfOptions,
  optionsOfRecipe,
  optionsOfTerms,
  sampleOfFile,
  slugOf,
  studyFormSchema,
  modeOf,
  readingOf,
  withFormDefaults,
  type DatasetCard,
  type GovernanceRecord,
  type ModelRecord,
  type OfficeRecord,
  type RunRecord,
  type StudyForm,
  type StudyTerms,
} from '../../../src-main/contract/index.ts';
import { hospitalNameOf, type StudyRoles } from '../../app/study-roles.ts';
import { fittingModel } from '../new-simulation/model-fit.ts';
import { hasConsortium } from '../office/office-status.ts';

export type Known = {
  /** The ID of the run that the form is based on, or null. `plan` is that run's plan. */
  readonly run: string | null;
  readonly plan: RunRecord['plan'];
  readonly isShielded?: boolean;
  readonly card: DatasetCard | null;
  /** What the user looked for when labelling the dataset, such as “pleural effusion”, and a purpose that is worded from it. */
  readonly finding: { readonly description: string; readonly purpose: string } | null;
  readonly records: readonly GovernanceRecord[];
  readonly offices: readonly OfficeRecord[];
  readonly models: readonly ModelRecord[];
};

const usualPort = 7443;

/** Returns a loopback address with a port that none of this computer's other studies uses. */
export function addressHere(offices: Known['offices']): string {
  const taken = new Set(offices.map(({ study }) => (study === null ? '' : new URL(study.server).port)));
  let port = usualPort;
  while (taken.has(String(port))) port++;
  return `ws://127.0.0.1:${port}`;
}

export const licenceOf = (model: string): string | null => (isBuiltInModel(model) ? null : '');

export function firstForm({ run, plan, isShielded, card, finding, records, offices, models }: Known): StudyForm {
  const consents = records.filter((record) => record.kind === 'consent');
  const consent = consents.findLast(({ dataset }) => dataset === card?.dataset);
  const study = records.filter((record) => record.kind === 'study').find(({ id }) => id === consent?.study);
  const task = plan?.recipe.task ?? card?.task ?? 'classification';
  const model =
    models.find(({ sha256 }) => sha256 === plan?.model.sha256)?.name ?? fittingModel(task, defaultModel(task), models);
  const labels = plan?.recipe.labels ?? (card?.toLabel ?? card)?.labels ?? [];
  const hospital = (consent ?? consents.at(-1))?.hospital;
  const sought = finding?.description ?? '';
  const described = new Map(Object.entries((plan && descriptionsOf(plan)) ?? {}));
  const federation = plan?.federation ?? null;
  const used = plan?.recipe.form ?? card?.form;
  // Differential privacy does not cover a form, so the schema's version of the dataset's form replaces the one that depends on its rows.
  const form = JSON.stringify(used) === JSON.stringify(card?.form) ? (card?.declaredForm ?? used) : used;
  // A simulated server is only for public or made-up data, so it is not proposed for the user's own.
  const isOwnData = card !== null || (plan !== null && sampleOfFile(plan.data.name) === null);
  const ofRun =
    plan &&
    optionsOfRecipe({
      task: plan.recipe.task,
      ...readingOf(plan.recipe),
      adapter: plan.recipe.adapter,
      sparse: plan.recipe.sparse,
      ...(federation && { split: plan.recipe.split, privacy: plan.privacy }),
    });
  const filled = formOfOptions({
    ...ofRun,
    title: study?.title ?? `${sought.charAt(0).toUpperCase()}${sought.slice(1)}`,
    office: study?.sponsor ?? offices.at(-1)?.study?.office ?? hospital,
    purpose: study?.purpose ?? finding?.purpose,
    task,
    labels,
    meanings: Object.fromEntries(
      labels.map((name) => [name, described.get(name) ?? (/^(?:yes|ja)$/i.test(name) ? sought : '')]),
    ),
    schema: form,
    model,
    shielded: isShielded,
    together: plan && modeOf(plan) === 'rounds' ? 'rounds' : undefined,
    simulated: !isOwnData,
  });
  return {
    ...filled,
    // The run's folder supplies the options without a field. An extractor has none to take over.
    like: federation === null || form !== undefined ? null : run,
    hidden: undefined,
    // The next name belongs on a new line.
    hospitals: hospital ? `${hospital}\n` : '',
    server: isOwnData ? '' : addressHere(offices),
  };
}

/** Returns the fields that put a study on the server of an earlier one. */
export function inConsortiumOf({ id, study }: OfficeRecord): Partial<StudyForm> {
  if (study === null) return {};
  const serving = study.isSimulated ? 'simulated' : study.terms.unattested ? 'unattested' : 'attested';
  return { after: id, serving, server: study.server, policy: null };
}

/** Returns an empty form with the office, the hospitals and the server of an earlier study. */
export function furtherForm(terms: StudyTerms, earlier: OfficeRecord, models: Known['models']): StudyForm {
  const { office, hospitals, attestedHospitals } = optionsOfTerms(terms);
  const model = fittingModel('classification', defaultModel('classification'), models);
  const form = formOfOptions({ office, hospitals, attestedHospitals, model });
  // A server that is not attested brings its defaults, as it does when the user chooses it.
  return { ...form, ...withFormDefaults(form, inConsortiumOf(earlier), () => true) };
}

type Repetition = Pick<Known, 'offices' | 'models'> & {
  readonly studies: readonly Pick<StudyRoles, 'title'>[];
  /** The date as YYYY-MM-DD. */
  readonly today: string;
};

/** Matches the date that `datedTitle` added to an earlier title. */
const addedDate = /^\(\d{4}-\d\d-\d\d(?:, \d+)?\) | \(\d{4}-\d\d-\d\d(?:, \d+)?\)$/;

/** Returns a title whose slug no known study has, because the slug names a study's files and pad folders. */
function datedTitle(earlier: string, { studies, today }: Repetition): string {
  const plain = earlier.replace(addedDate, '');
  const taken = new Set(studies.map(({ title }) => slugOf(title)));
  for (let number = 1; ; number++) {
    const date = number === 1 ? `(${today})` : `(${today}, ${number})`;
    // A slug keeps only the beginning of a long title.
    const title = slugOf(`${plain} ${date}`).endsWith(slugOf(date)) ? `${plain} ${date}` : `${date} ${plain}`;
    if (!taken.has(slugOf(title))) return title.slice(0, studyFormSchema.shape.title.maxLength ?? undefined);
  }
}

/**
 * Returns the form from which these terms would be created again, with this computer as the study office. The study stays on the earlier
 * one's server if this computer was its office too, unless it needs pad books.
 */
export function repeatedForm(terms: StudyTerms, roles: StudyRoles, known: Repetition): StudyForm {
  const { offices, models } = known;
  // An invited hospital must not sign invitations in the name of the earlier office.
  const office = roles.office === null && roles.study ? hospitalNameOf(roles, roles.study.hospital) : terms.office;
  // The terms may name the model by a path on another computer.
  const copies = models.filter(({ sha256 }) => sha256 === terms.model.sha256);
  const { name: model } = copies.find(({ name }) => name === terms.model.name) ?? copies[0] ?? terms.model;
  // Two hospitals could not have secure aggregation up to release 0.5.0, so its absence may not have been a choice.
  const ofPair = terms.hospitals.length === 2 && { secureAggregation: undefined };
  return {
    ...formOfOptions({ ...optionsOfTerms(terms), ...ofPair, model, office, title: datedTitle(terms.title, known) }),
    server: terms.isSimulated ? addressHere(offices) : '',
    ...(roles.office && hasConsortium(roles.office) && terms.channel !== 'pad' && inConsortiumOf(roles.office)),
  };
}
