// How a new run or study reads its texts, from what a person chose and what the model has room for.

import { Failure } from '../../base/failure.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { mostTextTokens, plainReading, readingOf, type Reading } from '../../protocol/options/reading.ts';
import type { Task } from '../../protocol/results/run-events.ts';
import { stepRoom, tokensWithin } from '../../training/batching/step-memory.ts';
import { expectSupport, specOf, writes } from '../../protocol/tasks/index.ts';

type Model = Pick<ModelDefinition, 'config' | 'virtualTokens'>;

type Chosen = {
  readonly task: Task;
  /** Null: nobody chose a limit. */
  readonly maxTokens: number | null;
  /** False for runs of versions that cut every text to one sequence. */
  readonly readsWhole: boolean;
  /** Memory for a step, where it is not this computer that trains. */
  readonly stepBytes?: number;
  readonly system?: string | null | undefined;
};

/**
 * Of a question with its answer: what the model's positions and the memory hold. It is only a limit, each batch is as long as its rows;
 * so it tells nothing of anybody's text, and terms can fix it beforehand.
 */
function longestWritten({ config, virtualTokens }: Model, window: number | null, stepBytes = stepRoom(config)): number {
  return Math.min(
    config.maxPositions - virtualTokens,
    tokensWithin(config, stepBytes, window !== null),
    window ?? Infinity,
  );
}

/** @throws Failure data-invalid where most rows would be cut at a length that nobody chose: the model would learn to make answers up. */
export function expectMostlyRead({ task, maxTokens }: Chosen, reading: Reading, cut: number, rows: number): void {
  if (!writes(task) || maxTokens !== null || 2 * cut <= rows) return;
  throw new Failure(
    'data-invalid',
    `Most rows have more than the ${reading.maxTokens.toLocaleString('en')} tokens that this model and this computer hold of a question with its answer. A model that learns from cut rows makes answers up. Shorten the texts, or choose a length with --max-tokens.`,
  );
}

/** @throws Failure option-invalid for a limit that the model has no room for. */
export function chooseReading({ task, maxTokens, readsWhole, stepBytes, system }: Chosen, model: Model): Reading {
  const { window } = specOf(task);
  const reading: Reading = !readsWhole
    ? { maxTokens: maxTokens ?? plainReading.maxTokens }
    : window === null || writes(task)
      ? { maxTokens: maxTokens ?? longestWritten(model, window, stepBytes), whole: true }
      : forLabels(window, maxTokens, model);
  expectRoom(model, reading);
  return withSystem(reading, task, system);
}

/** With another system prompt, where one is named. @throws Failure option-invalid for a task that has none. */
export function withSystem(reading: Reading, task: Task, system: string | null | undefined): Reading {
  if (system === null || system === undefined) return reading;
  expectSupport(task, 'system-prompt');
  return { ...reading, system };
}

/** A limit that the model has room for makes one sequence of a text. */
function forLabels(window: number, maxTokens: number | null, { config, virtualTokens }: Model): Reading {
  const room = config.maxPositions - virtualTokens;
  if (maxTokens === null) return { maxTokens: mostTextTokens, whole: true, window: Math.min(window, room) };
  return maxTokens <= room ? { maxTokens } : { maxTokens, window: Math.min(window, room) };
}

/** How a saved model is asked: as it was trained. A classifier that came with its model reads texts whole, in all the room it has. */
export function readingToAsk(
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

/** @throws Failure option-invalid when a sequence of this reading does not fit the model's positions. */
export function expectRoom({ config, virtualTokens }: Model, { maxTokens, window }: Reading): void {
  const room = config.maxPositions - virtualTokens;
  if (room < 8)
    throw new Failure(
      'option-invalid',
      `--virtual-tokens must be at most ${config.maxPositions - 8} for this model, so that room is left for text.`,
    );
  if ((window ?? maxTokens) > room)
    throw new Failure(
      'option-invalid',
      `--max-tokens must be at most ${room} for this model${virtualTokens > 0 ? ` with ${virtualTokens} virtual tokens` : ''}.`,
    );
}
