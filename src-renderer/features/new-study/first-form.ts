// Computes the initial values of the new-study form from a run or dataset and from earlier studies.

import {
  defaultModel,
  descriptionsOf,
  isBuiltInModel,
  isReadWhole,
  sampleOfFile,
  type DatasetCard,
  type GovernanceRecord,
  type ModelRecord,
  type OfficeRecord,
  type RunRecord,
  type StudyForm,
  type StudyTerms,
  decodeTerms,
  hospitalNameIn,
  labelMeanings,
  linearForm,
} from '../../../src-main/contract/index.ts';
import { fittingModel } from '../new-simulation/model-fit.ts';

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
  const task = plan?.data.task ?? card?.task ?? 'classification';
  const model =
    models.find(({ sha256 }) => sha256 === plan?.model.sha256)?.name ?? fittingModel(task, defaultModel(task), models);
  const labels = plan?.data.labels ?? (card?.toLabel ?? card)?.labels ?? [];
  const hospital = (consent ?? consents.at(-1))?.hospital;
  const sought = finding?.description ?? '';
  const described = new Map(Object.entries((plan && descriptionsOf(plan)) ?? {}));
  const federation = plan?.federation ?? null;
  const used = plan?.data.form ?? card?.form;
  // Differential privacy does not cover a form, so the schema's version of the dataset's form replaces the one that depends on its rows.
  const form = JSON.stringify(used) === JSON.stringify(card?.form) ? (card?.declaredForm ?? used) : used;
  // A simulated server is only for public or made-up data, so it is not proposed for the user's own.
  const isOwnData = card !== null || (plan !== null && sampleOfFile(plan.data.name) === null);
  return {
    // An extractor has no training settings to take over.
    like: federation === null || form !== undefined ? null : run,
    ...(form && { extracted: { form } }),
    title: study?.title ?? `${sought.charAt(0).toUpperCase()}${sought.slice(1)}`,
    office: study?.sponsor ?? offices.at(-1)?.study?.office ?? hospital ?? '',
    purpose: study?.purpose ?? finding?.purpose ?? '',
    task,
    ...(plan?.data.patientLevel && { patientLevel: true }),
    ...(plan?.data.question !== undefined && { question: plan.data.question }),
    labels: (labels.length === 0 ? ['', ''] : labels).map((name) => ({
      name,
      meaning: described.get(name) ?? (/^(?:yes|ja)$/i.test(name) ? sought : ''),
    })),
    model,
    licence: licenceOf(model),
    // The linear extractor is recorded as a head, which a generative extractor does not have.
    adapter: plan === null || (form !== undefined && plan.adapter.kind === 'head') ? 'lora' : plan.adapter.kind,
    method: federation?.split
      ? { kind: 'split', cut: federation.split.cut, spf: plan?.adapter.sparse?.ratio ?? null }
      : { kind: isShielded ? 'shielded' : 'federated' },
    channel: 'keystream',
    maxTokens: plan === null || form !== undefined || isReadWhole(plan.data) ? null : plan.data.maxTokens,
    hospitals: hospital === undefined ? '' : `${hospital.replaceAll(/[,;]/g, '')}\n`,
    validators: '',
    feasibility: true,
    results: 'pooled',
    compareAlone: false,
    together: federation === null || federation.split ? 'steps' : (federation.together ?? 'rounds'),
    hasMasks: true,
    epsilon: federation === null ? null : (plan?.privacy?.epsilon ?? null),
    serving: isOwnData ? 'attested' : 'here',
    server: isOwnData ? '' : addressHere(offices),
    policy: null,
  };
}

/** Returns the form from which these terms would be created again. It does not copy the server. */
export function repeatedForm(first: StudyForm, terms: StudyTerms, offices: Known['offices']): StudyForm {
  const { mode, recipe, split, privacy, isSecure, modelFor } = decodeTerms(terms);
  const { title, office, purpose, model, channel, counts } = terms;
  const meanings = labelMeanings(terms);
  const names = (ids: readonly string[] = []): string => ids.map((id) => hospitalNameIn(terms, id)).join('\n');
  return {
    ...first,
    title,
    office,
    purpose,
    channel,
    modelFor,
    task: recipe.task,
    labels: recipe.labels.map((name) => ({
      name,
      meaning: meanings.find(({ label }) => label === name)?.meaning ?? '',
    })),
    extracted: recipe.form && { form: recipe.form },
    patientLevel: recipe.patientLevel,
    question: recipe.question,
    model: model.name,
    licence: isBuiltInModel(model.name) ? null : model.licence,
    adapter: linearForm(recipe) ? 'lora' : recipe.adapter,
    method: split
      ? { kind: 'split', cut: split.cut, spf: recipe.sparse?.ratio ?? null }
      : { kind: terms.shielded ? 'shielded' : 'federated' },
    hospitals: names(terms.hospitals),
    validators: names(counts?.validators),
    feasibility: counts?.feasibility === true,
    results: counts?.results ?? 'none',
    compareAlone: counts?.alone === true,
    jsonFields: counts?.jsonFields?.join(', '),
    subgroups: counts?.subgroups?.map((values) => values.join('|')).join(', '),
    targetSensitivity: recipe.targetSensitivity,
    together: mode === 'rounds' ? 'rounds' : 'steps',
    hasMasks: isSecure || mode === 'split',
    queryLimit: terms.queriesPerDay,
    epsilon: privacy?.epsilon ?? null,
    serving: terms.isSimulated ? 'here' : terms.unattested ? 'unattested' : 'attested',
    server: terms.isSimulated ? addressHere(offices) : '',
  };
}
