// Shows what determined the results: the approved plan, warnings, the machine and software versions. This is enough to repeat the run.

import { integerBits, shownRecipe, areEpochsOpen, type Arithmetic } from '../../common/schemas/results/run-plan.ts';
import { renderWarning } from '../../common/i18n/warning-messages.ts';
import { isReadWhole } from '../../common/options/reading.ts';
import { adapterName } from '../adapter-name.ts';
import { group, paragraphs, section, strong, type Block, type Definition, type Text } from '../render/blocks.ts';
import { combinedBy, nameOf, type RunView } from './run-view.ts';
import { describeSplit } from '../report-messages.ts';
import { optionRows } from '../../common/options/recorded.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';
import { specOf, isGenerative } from '../../common/schemas/tasks/index.ts';
import { typeSentence, formMessages } from '../../common/i18n/form-messages.ts';
import { sayStages, stageMessages } from '../../common/i18n/stage-messages.ts';
import { linearStageOf } from '../../common/schemas/recipe.ts';

type Rows = readonly Definition[];

const termsUnder = (heading: string, rows: Rows): Block =>
  section({ heading, blocks: [{ kind: 'definitions', rows }] });

const hash = (full: string, { numbers }: RunView): Text => ({ kind: 'code', text: numbers.hash(full), full });

function modelGroup(view: RunView): Block {
  const { plan, numbers } = view;
  const { plan: say } = view.say;
  const precision = (arithmetic: Arithmetic = 'float32'): string =>
    arithmetic === 'float32' ? arithmetic : say.integers({ bits: integerBits[arithmetic] });
  return termsUnder(say.model, [
    [say.name, plan.model.name],
    [say.family, plan.model.modelType],
    [say.weights, plan.model.weights],
    [say.arithmetic, precision(plan.arithmetic)],
    ...(plan.inferenceArithmetic ? [[say.inferenceArithmetic, precision(plan.inferenceArithmetic)] as const] : []),
    [say.parameters, numbers.count(plan.model.parameters)],
    ['SHA-256', hash(plan.model.sha256, view)],
  ]);
}

function dataGroup(view: RunView): Block {
  const { data, recipe } = view.plan;
  const { numbers } = view;
  const { plan: say } = view.say;
  const texts = data.truncated === 0 ? say.noTexts : say.texts({ count: data.truncated });
  return termsUnder(say.data, [
    [say.name, data.name],
    [say.task, specOf(recipe.task).words[view.language].name],
    [
      say.columns,
      Object.entries(data.fields)
        .map(([role, column]) => `${role}: ${column}`)
        .join(', '),
    ],
    [say.trainRows, numbers.count(data.train)],
    [say.validationRows, numbers.count(data.validation)],
    [say.testRows, numbers.count(data.test)],
    [say.leftOut, data.leftOut ? numbers.count(data.leftOut.refused + data.leftOut.withdrawn) : null],
    [say.labels, recipe.labels.length === 0 || recipe.form ? null : recipe.labels.join(', ')],
    [say.longest, isReadWhole(recipe) ? say.whole : say.tokens({ tokens: recipe.maxTokens, texts })],
    ['SHA-256', hash(data.sha256, view)],
  ]);
}

function optionsOf({ language }: RunView, ...of: Parameters<typeof optionRows>): Rows {
  return optionRows(...of).map(([name, value]) => [
    renderMessage(name, language),
    renderMessage(value ?? { code: 'values.yes' }, language),
  ]);
}

function adapterGroup(view: RunView): Block {
  const { plan, numbers, say: words } = view;
  const { adapter } = plan;
  const { plan: say } = words;
  const share =
    plan.model.parameters > 0 ? ` (${numbers.percent(adapter.trainableParameters / plan.model.parameters)})` : '';
  return termsUnder(say.adapter, [
    [say.kind, adapterName(plan.recipe, view.language)],
    ...optionsOf(view, 'adapter', shownRecipe(plan)),
    [say.trained, `${numbers.count(adapter.trainableParameters)}${share}`],
  ]);
}

function epochsRow({ plan, epochsRun, numbers, say: { plan: say } }: RunView): Rows[number] {
  const { recipe } = plan;
  const linear = linearStageOf(recipe);
  if (epochsRun !== undefined) return [linear ? say.epochsRun : say.epochsInAll, numbers.significant(epochsRun)];
  if (areEpochsOpen(plan)) return [say.epochs, say.epochsOpen];
  const { federation, epochs } = recipe;
  return [
    federation === null ? say.epochs : say.epochsPerRound,
    `${numbers.significant(epochs)}${federation?.steps?.fitted.includes('epochs') ? say.openLength : ''}`,
  ];
}

function trainingGroup(view: RunView): Block {
  const { plan, numbers } = view;
  const { plan: say, hospitals } = view.say;
  const { recipe, federation } = plan;
  const { split, frozenLayers } = recipe;
  return termsUnder(say.training, [
    [hospitals.title, federation === null ? null : numbers.count(federation.hospitals.length)],
    [hospitals.rounds, recipe.federation && numbers.count(recipe.federation.rounds)],
    [say.partition, federation?.partition ?? null],
    [say.aggregation, combinedBy(view)],
    [say.split, split === undefined ? null : describeSplit(split, view.language)],
    epochsRow(view),
    [say.maxEpochsRun, view.maxEpochsRun === undefined ? null : numbers.significant(view.maxEpochsRun)],
    [say.frozen, frozenLayers === 0 ? null : say.frozenValue({ layers: frozenLayers })],
    ...optionsOf(view, 'training', {
      ...shownRecipe(plan),
      // DP-SGD samples people instead of using a fixed batch size, and the privacy card shows those numbers.
      ...(plan.privacy && { batch: null }),
      // A generative model has no separate head.
      ...(isGenerative(plan.recipe.task) && { headLearningRate: null }),
    }),
    [say.norm, say.atMost({ value: numbers.significant(plan.maxGradientNorm) })],
    [say.shielded, plan.shielding === undefined ? null : say.masks[plan.shielding]],
  ]);
}

export function stagesCard({ outcome, language }: RunView): Block | null {
  const lines = sayStages(outcome, language);
  if (lines.length === 0) return null;
  return section({ id: 'stages', heading: stageMessages[language].title, blocks: paragraphs(lines) });
}

export function planCard(view: RunView): Block {
  const { form } = view.plan.recipe;
  // The linear extractor uses neither the language model nor the training settings.
  const fields = form?.fields.map((field) => [field.name, renderMessage(typeSentence(field), view.language)] as const);
  const columns = fields
    ? [dataGroup(view), termsUnder(formMessages[view.language].fields, fields)]
    : [group('stack', [modelGroup(view), adapterGroup(view)]), dataGroup(view), trainingGroup(view)];
  return section({
    id: 'plan',
    heading: view.say.plan.title,
    help: view.say.plan.help,
    blocks: [group('columns', columns)],
  });
}

/** Shows the machine, versions, time and memory. Returns null if the run has not finished. */
export function machineCard({ result, numbers, say: { machine: say, figures }, isResumed }: RunView): Block | null {
  if (result === null) return null;
  const { environment, seconds, peakMemoryBytes } = result;
  const rows: Rows = [
    [say.computer, environment.machine],
    [say.cores, say.coresValue({ cores: environment.cores, count: environment.threads })],
    [say.platform, environment.platform],
    ['Cloister', environment.cloister],
    [say.engine, environment.engine],
    ['Node', environment.node],
    [figures.time, numbers.preciseDuration(seconds * 1000)],
    [say.memory, numbers.bytes(peakMemoryBytes)],
    [say.resumed, isResumed ? say.yes : say.no],
  ];
  return section({ id: 'machine', heading: say.title, blocks: [{ kind: 'definitions', rows }] });
}

/** The codes of warnings whose stored message described an intermediate state while the run was in progress. */
const interimWarningCodes = new Set(['learns-nothing-yet', 'worse-than-alone-yet']);

/** Shows the run's warnings. They are stored as English sentences, which the catalogue translates for the codes that it knows. */
export function warningNotes({ warnings: all, plan, language, say: { page } }: RunView): Block | null {
  // A report is shared with others and states ε. This warning gives a rare label's exact number of patients, so it is shown only on screen.
  const warnings = all.filter(({ code }) => code !== 'positives-few');
  if (warnings.length === 0) return null;
  const named = (text: string): string => text.replaceAll(/\bhospital-\d+\b/gu, (id) => nameOf(id, language));
  const items = warnings.map(({ code, message, note }): Text => {
    const isStored = language === 'en' && !interimWarningCodes.has(code);
    const own = isStored ? null : renderWarning({ code, note }, language, plan);
    return [strong(page.note), ' ', own === null ? { kind: 'english', text: named(message) } : named(own)];
  });
  return { kind: 'warnings', label: page.warnings, items };
}
