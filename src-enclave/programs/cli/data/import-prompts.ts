// Runs an import interactively on the terminal, asking each step's questions with Cloister's suggestions as defaults. A step with an
// invalid answer is asked again. Ctrl-C exits and keeps all answers.

import { resolve } from 'node:path';
import type { ColumnUse } from '../../../common/schemas/datasets/dataset.ts';
import { canBeRecordId } from '../../../common/schemas/datasets/id-column.ts';
import {
  importAnswerSchemas,
  importSteps,
  type ImportAnswer,
  type ImportStepId,
  withFreeName,
} from '../../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { labellingTestShare, typedLabels } from '../../../common/schemas/datasets/labelling.ts';
import {
  awaitsSteward,
  consentCandidates,
  namesSource,
  seemingConsentColumns,
} from '../../../common/schemas/datasets/consent-reading.ts';
import { askConsentReading, askConsentSource, describeConsentReading } from './consent-reading-prompts.ts';
import { Failure } from '../../../common/base/failure.ts';
import { hasLabelSets, hasPair, hasTarget, specOf, supports } from '../../../common/schemas/tasks/index.ts';
import { askAfterReading } from './import-reading.ts';
import { askLabelNames, askLabelValues } from './import-label-prompts.ts';
import { readSample, reviewFindings } from './import-review.ts';
import { askHiddenRows, checkSource } from './import-source-prompts.ts';
import { describeProblem, describeReading, describeSplit, describeTraining } from './import-messages.ts';
import { askPermission } from './import-permission.ts';
import type { GivenFlags } from '../invocation.ts';
import { optionalText } from '../read-flags.ts';
import type { Prompter } from '../prompter.ts';
import { taskSchema } from '../../../common/schemas/recipe.ts';
import type { ImportSession } from './import-session.ts';
import { prompts } from '../../../common/i18n/en/prompts.ts';

/** Asks until every step has a valid answer. Returns null if the steward does not confirm how consent is read. @throws Failure cancelled. */
export async function answerOnTerminal(
  begun: ImportView,
  session: ImportSession,
  prompter: Prompter,
): Promise<ImportView | null> {
  const { imports } = session.data;
  let view =
    begun.facts.reading === null
      ? await checkSource(begun, session, prompter)
      : await askLabelValues(begun, session, prompter);
  // The steward may have corrected the file, or given other flags, before resuming.
  if (view.answers.fields !== undefined)
    view = await withFields(view, session.withConsent(view.answers).fields, session);
  view = await askConsent(view, session, prompter);
  if (awaitsSteward(view.facts.consent)) return null;
  while (view.step !== null) {
    const step = view.step;
    for (const problem of view.problems)
      if (problem.step === step && problem.code !== 'unanswered') session.say([describeProblem(problem)]);
    session.say([
      '',
      `Step ${importSteps.findIndex(({ id }) => id === step) + 1} of ${importSteps.length}: ${titles[step]}`,
    ]);
    try {
      view = await imports.answer(view.id, step, await asked(step, view, session, prompter), session.signal);
    } catch (error) {
      // The permission's prompts check their own answers, so its errors come from flags, which asking again cannot change.
      if (!(error instanceof Failure) || error.code !== 'option-invalid' || step === 'permission') throw error;
      session.say([error.message]);
      continue;
    }
    const before = view;
    view = await imports.work(view.id, session);
    if (before.facts.reading === null) {
      view = await askConsent(view, session, prompter);
      if (awaitsSteward(view.facts.consent)) return null;
      view = await imports.work((await askHiddenRows(view, session, prompter)).id, session);
      view = await askConsent(view, session, prompter);
      if (awaitsSteward(view.facts.consent)) return null;
      view = await askLabelValues(view, session, prompter);
      session.say(describeReading(view));
      view = await askSpelling(view, session, prompter);
      view = await askIdentifyingIds(view, session, prompter);
    }
    if (before.facts.split === null) session.say(describeSplit(view));
    const isToLabel = view.answers.fields?.toLabel !== undefined;
    // An invitation has its own estimate.
    if (view.facts.split !== null && view.facts.training === null && !isToLabel && session.study === null)
      view = await withEstimate(view, session);
  }
  for (const problem of view.problems) session.say([`note: ${describeProblem(problem)}`]);
  return view;
}

/** Asks until the reading of the patients' consent is confirmed, or the steward stops. */
async function askConsent(view: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  const { fields, task } = view.answers;
  const { consent: findings, source } = view.facts;
  if (!findings || !fields || !task || !awaitsSteward(findings)) return view;
  session.say(describeConsentReading(findings, task.dataset));
  const columns = consentCandidates(source?.columns ?? [], fields.columns);
  const answer = await askConsentReading({ dataset: task.dataset, answer: fields, findings, columns }, prompter);
  return answer === null
    ? view
    : await askConsent(await withFields(view, { ...fields, ...answer }, session), session, prompter);
}

/** Asks for the columns, and for a source of consent unless a flag names one or a heading raises the question. */
async function askColumns(view: ImportView, session: ImportSession, prompter: Prompter): Promise<unknown> {
  const chosen = await askFields({ ...view, suggestions: session.suggested(view) }, prompter);
  const { data: parsed } = importAnswerSchemas.fields.safeParse(chosen);
  const { fields } = session.withConsent({ task: view.answers.task, fields: parsed });
  const { columns: all = [], kind } = view.facts.source ?? {};
  if (fields === undefined || namesSource(fields.consent) || seemingConsentColumns(all, fields).length > 0)
    return fields ?? chosen;
  const columns = consentCandidates(all, fields.columns);
  const hasPatientIds = Object.values(fields.columns).includes('person');
  const { consent } = await askConsentSource({ columns, hasPatientIds, isFhir: kind === 'fhir-ndjson' }, prompter);
  return { ...fields, consent: { ...fields.consent, ...consent } };
}

/** Offers to leave out a record ID that has turned out to contain identifiers. */
async function askIdentifyingIds(view: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  const found = view.facts.reading?.recordIds;
  if (!found || view.answers.fields === undefined) return view;
  const { recordId, ...fields } = view.answers.fields;
  const question = `The record ID ${recordId} contains identifiers (${found.class}). Keep it? This requires a reason and a second data steward.`;
  if (await prompter.confirm(question, false)) return view;
  return await withFields(view, fields, session);
}

/** Answers the step for the columns again, and reads the source with that answer. */
async function withFields(view: ImportView, fields: unknown, session: ImportSession): Promise<ImportView> {
  const { imports } = session.data;
  await imports.answer(view.id, 'fields', fields, session.signal);
  return await imports.work(view.id, session);
}

/** Hand-typed labels often differ only in case. Asks the user whether such labels are the same. */
async function askSpelling(view: ImportView, session: ImportSession, prompter: Prompter): Promise<ImportView> {
  const alike = view.problems.find(({ code }) => code === 'answers-alike');
  if (alike === undefined || view.answers.minimise?.ignoreCase !== undefined) return view;
  const ignoreCase = await prompter.confirm(
    `${alike.args['others'] ?? ''} of ${alike.args['answers'] ?? ''} labels differ from another label only in capitalisation or a full stop. Merge them?`,
    true,
  );
  const { imports } = session.data;
  await imports.answer(view.id, 'minimise', { ...view.answers.minimise, ignoreCase }, session.signal);
  return await imports.work(view.id, session);
}

/**
 * Adds an estimate of the training cost. The estimate is only informative, so a failure is shown as a note and does not stop the import.
 */
async function withEstimate(view: ImportView, { data, say, signal, tryTraining }: ImportSession): Promise<ImportView> {
  if (view.facts.reading?.form !== undefined) return view;
  say(['Running a few training steps to estimate the training time…']);
  try {
    const measured = await data.imports.estimate(view.id, tryTraining, signal);
    say(describeTraining(measured));
    return measured;
  } catch (error) {
    if (!(error instanceof Failure) || error.code === 'cancelled') throw error;
    say([`note: ${error.message}`]);
    return view;
  }
}

const titles: Readonly<Record<ImportStepId, string>> = {
  source: 'source',
  task: 'task',
  fields: 'columns',
  minimise: 'data minimisation',
  identifiers: 'de-identification',
  permission: 'approval and permission',
  split: 'split and size',
  'sign-off': 'sign-off',
};

async function asked(
  step: ImportStepId,
  view: ImportView,
  session: ImportSession,
  prompter: Prompter,
): Promise<unknown> {
  switch (step) {
    case 'source':
      return view.answers.source;
    case 'task':
      return await askTask(
        { ...view, suggestions: session.suggested(view) },
        new Set(session.data.datasets.names()),
        prompter,
      );
    case 'fields':
      return await askColumns(view, session, prompter);
    case 'minimise':
      return await askMinimise(view, prompter);
    case 'identifiers':
      return await askAfterReading(view, session, prompter, async () => await askIdentifiers(view, session, prompter));
    case 'permission':
      return await askPermission(view, session, prompter);
    case 'split':
      return await askSplit(view, prompter);
    case 'sign-off':
      // A signature by flag that has left the step open is asked for.
      return (view.answers['sign-off'] ? null : signOffOfFlags(session.given)) ?? (await askSignOff(view, prompter));
  }
}

async function askTask(
  { answers, suggestions }: ImportView,
  taken: ReadonlySet<string>,
  prompter: Prompter,
): Promise<unknown> {
  const given = answers.task ?? (suggestions.task && withFreeName(suggestions.task, taken));
  const task = await prompter.select(
    'Which task should the model learn?',
    taskSchema.options.map((value) => ({ value, name: specOf(value).summary })),
    given?.task,
  );
  return {
    task,
    dataset: await prompter.input(
      'Dataset name for use in commands (lower-case letters, digits and -)',
      given?.dataset,
    ),
    title: await prompter.input('Title', given?.title),
    noun: await prompter.input('Name for rows (plural, such as letters or notes)', given?.noun ?? 'rows'),
    description: given?.description ?? '',
    licence: await prompter.input(prompts.licence, given?.licence ?? ''),
  };
}

const nobody = '';

async function askFields({ answers, suggestions, facts }: ImportView, prompter: Prompter): Promise<unknown> {
  const task = answers.task?.task ?? 'classification';
  const {
    columns: given = {},
    toLabel: named,
    isModelLabelled,
    labelValues,
    recordId: usualId,
  } = answers.fields ?? suggestions.fields ?? {};
  const columns = (facts.source?.columns ?? []).map(({ name }) => name);
  const chosen: Record<string, ColumnUse> = {};
  const ask = async (use: ColumnUse, message: string, isNeeded: boolean, none = 'none'): Promise<boolean> => {
    const free = columns.filter((name) => chosen[name] === undefined);
    const choices = free.map((name) => ({ name, value: name }));
    const before = free.find((name) => given[name] === use);
    const answer = await prompter.select(
      message,
      isNeeded ? choices : [{ name: none, value: nobody }, ...choices],
      before ?? (isNeeded ? undefined : nobody),
    );
    if (answer !== nobody) chosen[answer] = use;
    return answer !== nobody;
  };
  await ask('text', 'Column with the input text', true);
  if (hasPair(task)) await ask('pair', 'Column with the second text', true);
  const labelTable = hasLabelSets(task) ? await askLabelTable(columns, prompter) : undefined;
  const hasColumn = hasTarget(task) && labelTable === undefined;
  const isToLabel =
    hasColumn &&
    !(await ask(
      'answer',
      'Column with the label or response to predict',
      !supports(task, 'labelling'),
      'none (label the rows in the app)',
    ));
  const toLabel = isToLabel && {
    labels: typedLabels(await prompter.input('Labels to choose from', named?.labels.join('; ') ?? 'yes, no')),
  };
  let hasMore = specOf(task).target.takesSeveralColumns && hasColumn && !isToLabel;
  while (hasMore) hasMore = await ask('answer', 'Additional label column', false);
  const positions = facts.source?.columns.find(({ name }) => chosen[name] === 'answer')?.positions;
  const labelNames =
    hasLabelSets(task) && positions !== undefined ? await askLabelNames(positions, prompter) : undefined;
  await ask('person', 'Column with the patient ID (stored as a keyed hash; used for splitting and withdrawal)', false);
  await ask('date', 'Column with the date (only the year is kept)', false);
  await ask('group', 'Column with the subgroup for a fairness report', false);
  const ids = columns.filter((name) => canBeRecordId(chosen[name]));
  const recordId = await prompter.select(
    'Column with your record ID (stored encrypted; shown and exported with each row)',
    [{ name: 'none', value: nobody }, ...ids.map((name) => ({ name, value: name }))],
    ids.find((name) => name === usualId) ?? nobody,
  );
  return {
    columns: chosen,
    ...(recordId !== nobody && { recordId }),
    ...(labelTable && { labelTable }),
    ...(toLabel && { toLabel }),
    ...(labelNames && { labelNames }),
    ...(labelValues && hasLabelSets(task) && { labelValues }),
    ...(isModelLabelled === true && { isModelLabelled }),
  };
}

async function askLabelTable(columns: readonly string[], prompter: Prompter) {
  const path = (
    await prompter.input('Path to a separate table of labels (leave empty if this table has them)', '')
  ).trim();
  if (path === '') return undefined;
  const choices = columns.map((name) => ({ name, value: name }));
  const join = await prompter.select('ID column that both tables share', choices, undefined);
  return { path: resolve(path), join, label: await prompter.input('Label column in the table of labels', undefined) };
}

async function askMinimise({ answers, facts }: ImportView, prompter: Prompter): Promise<unknown> {
  const used = Object.keys(answers.fields?.columns ?? {}).length;
  const isLimited = await prompter.confirm(
    `${used} of ${facts.source?.columns.length ?? 0} columns are used. Also limit the rows, years or text length?`,
    false,
  );
  if (!isLimited) return {};
  const number = (text: string): number | null => (text.trim() === '' ? null : Number(text));
  const whole = (text: string): string | null => (/^\d*$/.test(text.trim()) ? null : 'Enter a whole number.');
  const from = number(await prompter.input('First year to include (optional)', '', whole));
  const to = from === null ? null : number(await prompter.input('Last year to include', undefined, whole));
  return {
    ...answers.minimise,
    mostRows: number(await prompter.input('Maximum number of rows (optional)', '', whole)),
    longestText: number(await prompter.input('Exclude texts with more characters than (optional)', '', whole)),
    years: from === null || to === null ? null : { from, to },
  };
}

async function askIdentifiers(view: ImportView, session: ImportSession, prompter: Prompter): Promise<unknown> {
  const { id, answers, facts } = view;
  const before = answers.identifiers ?? importAnswerSchemas.identifiers.parse({});
  const model = await askModel(before.model, session, prompter);
  // A different model finds different identifiers, so the scan must run again before any decision is asked for.
  if (model !== before.model) return { ...before, model };
  const decisions: Record<string, string> = {};
  for (const entry of facts.reading?.identifiers ?? []) {
    if (entry.findings === 0) continue;
    const usual = entry.class === 'date' || entry.class === 'age' ? 'generalise' : 'mask';
    decisions[entry.class] = await prompter.select(
      `${entry.class}: ${entry.findings} found in ${entry.texts} texts`,
      [
        { value: 'mask', name: 'redact' },
        ...(usual === 'generalise'
          ? [{ value: 'generalise', name: 'generalise (dates to the year, ages over 89 to 90+)' }]
          : []),
        { value: 'drop', name: 'exclude the affected rows' },
        { value: 'keep', name: 'keep (requires a reason and a second data steward)' },
      ],
      before.decisions[entry.class] ?? usual,
    );
  }
  const review = { id, classes: Object.keys(decisions), decided: before.findings };
  const findings = await reviewFindings(review, session, prompter);
  const isKept =
    Boolean(facts.reading?.recordIds) || [...Object.values(decisions), ...Object.values(findings)].includes('keep');
  const override = isKept
    ? {
        reason: await prompter.input('Reason for keeping these identifiers'),
        decidedBy: await prompter.input('Your name'),
        confirmedBy: await prompter.input('Name of the second data steward'),
      }
    : null;
  const sample = await readSample(view, session, prompter);
  return { sitePatterns: before.sitePatterns, decisions, findings, sample, model, override };
}

/** Asks whether a model should also look for identifiers. Skipped if no token-classification model is available. */
async function askModel(
  before: string | null,
  { detectors }: ImportSession,
  prompter: Prompter,
): Promise<string | null> {
  const models = await detectors.list();
  if (models.length === 0) return before;
  const chosen = await prompter.select(
    'Also detect identifiers with a language model? This takes a few seconds per letter.',
    [{ value: '', name: 'no' }, ...models.map((name) => ({ value: name, name }))],
    before ?? '',
  );
  return chosen === '' ? null : chosen;
}

async function askSplit(view: ImportView, prompter: Prompter): Promise<unknown> {
  const given = view.answers.split ?? view.suggestions.split;
  const hasTwins = view.problems.some(({ code }) => code === 'duplicates-across');
  if (hasTwins) {
    const isMended = await prompter.confirm(
      'Keep near-duplicate rows in the same set (training, validation or test)?',
      true,
    );
    return { ...given, duplicates: isMended ? 'one-side' : 'refuse' };
  }
  if (view.problems.some(({ code, isBlocking }) => code === 'later-letters' && isBlocking)) {
    if (await prompter.confirm('Continue without these letters and corrections?', false))
      return { ...given, dropsLaterLetters: true };
    throw new Failure(
      'cancelled',
      `The dataset is unchanged. Delete this import with cloister import --cancel ${view.id}.`,
    );
  }
  const usual = view.answers.fields?.toLabel
    ? `${100 - 100 * labellingTestShare}/0/${100 * labellingTestShare}`
    : '80/10/10';
  const text = await prompter.input('Training/validation/test split, such as 80/10/10', usual, (answer) =>
    /^\d+\/\d+\/\d+$/.test(answer.trim()) ? null : 'Enter three whole numbers, such as 80/10/10.',
  );
  const [train = 0, validation = 0, test = 0] = text.split('/').map(Number);
  return { split: { kind: 'ratio', train, validation, test, seed: 1 }, duplicates: given?.duplicates ?? 'refuse' };
}

/** `--sign` makes both of the statements that `askSignOff` asks for. Returns null without that flag. */
export function signOffOfFlags(given: GivenFlags): ImportAnswer<'sign-off'> | null {
  const name = optionalText(given, 'sign');
  const statements = { noOtherIdentifiers: true, mayWithdraw: true };
  return name === null ? null : { name, statements, secondName: optionalText(given, 'secondSign') };
}

async function askSignOff(view: ImportView, prompter: Prompter): Promise<unknown> {
  const noOtherIdentifiers = await prompter.confirm(prompts.noOther, false);
  const mayWithdraw = await prompter.confirm(
    view.answers.permission?.when === 'later'
      ? 'I am authorised to register this dataset.'
      : 'I am authorised to give this permission, and I can withdraw it at any time.',
    false,
  );
  const name = await prompter.input('Type your name to sign');
  const override = view.answers.identifiers?.override ?? null;
  const secondName = override === null ? null : await prompter.input(prompts.secondSteward, override.confirmedBy);
  return { name, statements: { noOtherIdentifiers, mayWithdraw }, secondName };
}
