// Decides how a run or study reads its texts (token limit, windows, system prompt), from the user's options and the model's context length.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { distilledModelOf, isClinicalClassifier, notesModel } from '../../../common/options/built-in-models.ts';
import {
  maxQuestionLength,
  maxTextTokens,
  plainReading,
  readingOf,
  type Reading,
} from '../../../common/options/reading.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import { stepMemoryBudget, tokensWithin } from '../../../ml/training/batching/step-memory.ts';
import { hasFields, hasLabelSets, specOf, supports, isGenerative } from '../../../common/schemas/tasks/index.ts';
import { expectSupport } from '../../../common/schemas/tasks/expect-support.ts';
import { isEncoder } from '../../../ml/model/config.ts';

type Model = Pick<ModelDefinition, 'config' | 'virtualTokens'>;

type Chosen = {
  readonly task: Task;
  /** The base model's name or path. */
  readonly model?: string | null;
  readonly classes?: readonly string[];
  /** The token limit that the user chose, or null if they chose none. */
  readonly maxTokens: number | null;
  /** The memory available for one step, if training happens on another computer. */
  readonly stepBytes?: number;
  readonly system?: string | null | undefined;
  readonly question?: string | null | undefined;
  readonly thinking?: boolean | undefined;
  readonly patientLevel?: boolean | undefined;
  readonly form?: Reading['form'];
};

/**
 * Returns the maximum tokens of a prompt with its response that the model's positions and the memory allow. This is only a limit, since
 * each batch is as long as its rows need. It reveals nothing about any text, so a study's terms can fix it in advance.
 */
function maxGenerativeTokens(
  { config, virtualTokens }: Model,
  window: number | null,
  stepBytes = stepMemoryBudget(config),
): number {
  return Math.min(
    config.maxPositions - virtualTokens,
    tokensWithin(config, stepBytes, window !== null),
    window ?? Infinity,
  );
}

/**
 * @throws Failure data-invalid if the default limit would truncate most rows of a generative task, which teaches the model to invent
 * responses.
 */
export function expectMostlyUntruncated(
  { task, maxTokens }: Chosen,
  reading: Reading,
  cut: number,
  rows: number,
): void {
  if (!isGenerative(task) || maxTokens !== null || 2 * cut <= rows) return;
  throw failureFor('data-invalid', 'rowsTooLong', { limit: reading.maxTokens });
}

/** The default size of a generative extractor's windows, if the model allows it. Attention makes longer ones slow. */
const maxFormTokens = 4096;

/** minilm-clinical reads a long text in passages of one or two sentences, so that a finding is not averaged with its neighbours. */
const sentenceWindow = 64;

/** A statement is cut only if it is longer than this. */
const statementWindow = 128;

/** A question is repeated in every window, so windows are long. */
export const askedWindow = 384;

export const readsStatements = (model: string, task: Task): boolean =>
  isClinicalClassifier(model, task) && distilledModelOf(model) === notesModel;

/**
 * One statement can establish a finding. A choice among several classes often rests on all statements together, such as the symptoms of a
 * disease, and the pooling of windows would follow only the strongest.
 */
const statementsFor = (task: Task, classes: readonly string[]): Reading['statements'] =>
  classes.length > 2 && !hasLabelSets(task) ? 'joined-if-short' : 'separate';

export function windowFor(model: string, task: Task): number | null {
  if (readsStatements(model, task)) return statementWindow;
  return isClinicalClassifier(model, task) ? sentenceWindow : specOf(task).window;
}

/** @throws Failure option-invalid if the token limit exceeds the model's context length. */
export function chooseReading(chosen: Chosen, model: Model): Reading {
  const { task, model: name, classes = [], maxTokens, stepBytes } = chosen;
  const { system, thinking, patientLevel, form } = chosen;
  const question = chosen.question?.trim();
  if (question === '' || (question?.length ?? 0) > maxQuestionLength)
    throw failureFor('option-invalid', 'questionLength', { limit: String(maxQuestionLength) });
  const window = question === undefined ? windowFor(name ?? '', task) : askedWindow;
  const reading: Reading =
    hasFields(task) && !isEncoder(model.config)
      ? {
          maxTokens: maxTokens ?? Math.min(maxFormTokens, maxGenerativeTokens(model, null, stepBytes)),
          whole: true,
          extractor: 'generative',
        }
      : window === null || isGenerative(task)
        ? { maxTokens: maxTokens ?? maxGenerativeTokens(model, window, stepBytes), whole: true }
        : forLabels(window, maxTokens, model);
  expectRoom(model, reading);
  if (thinking === true && !supports(task, 'system-prompt'))
    throw failureFor('option-invalid', 'thinkingUnsupported', { task });
  return withSystem(
    {
      ...reading,
      ...(reading.window !== undefined &&
        readsStatements(name ?? '', task) && { statements: statementsFor(task, classes) }),
      ...specOf(task).reading,
      ...(thinking === true && { thinking }),
      ...(patientLevel === true && { patientLevel }),
      ...(question !== undefined && { question }),
      ...(form && { form }),
    },
    task,
    system,
  );
}

/**
 * Returns the text encoding settings with this system prompt added, if one is given. @throws Failure option-invalid if the task has no
 * system prompt.
 */
export function withSystem(reading: Reading, task: Task, system: string | null | undefined): Reading {
  if (system === null || system === undefined) return reading;
  expectSupport(task, 'system-prompt');
  return { ...reading, system };
}

/**
 * Returns a classifier's text encoding settings. If the user's token limit fits the model's context, each text is one sequence; otherwise
 * texts are read in windows.
 */
function forLabels(window: number, maxTokens: number | null, { config, virtualTokens }: Model): Reading {
  const room = config.maxPositions - virtualTokens;
  if (maxTokens === null) return { maxTokens: maxTextTokens, whole: true, window: Math.min(window, room) };
  return maxTokens <= room ? { maxTokens } : { maxTokens, window: Math.min(window, room) };
}

/**
 * Returns the text encoding settings for inference, which are those that the saved model was trained with. A published classifier reads
 * whole texts, in windows of up to 512 tokens.
 */
export function readingForInference(
  {
    sidecar,
    published,
    definition,
  }: { readonly sidecar: Reading | null; readonly published: object | null; readonly definition: Model },
  maxTokens: number | null = null,
): Reading {
  const room = definition.config.maxPositions - definition.virtualTokens;
  const unsaid =
    published === null ? { maxTokens: Math.min(plainReading.maxTokens, room) } : forLabels(512, null, definition);
  const { whole, ...trained } = readingOf(sidecar ?? unsaid);
  const isCut = maxTokens !== null && trained.window !== undefined;
  const reading = { ...trained, maxTokens: maxTokens ?? trained.maxTokens, ...(whole && !isCut && { whole }) };
  expectRoom(definition, reading);
  return reading;
}

/** @throws Failure option-invalid if one sequence with these token limits would exceed the model's context length. */
export function expectRoom({ config, virtualTokens }: Model, { maxTokens, window }: Reading): void {
  const room = config.maxPositions - virtualTokens;
  if (room < 8) throw failureFor('option-invalid', 'virtualTokensTooMany', { limit: String(config.maxPositions - 8) });
  if ((window ?? maxTokens) > room) throw failureFor('option-invalid', 'limitTooHigh', { limit: room });
}
