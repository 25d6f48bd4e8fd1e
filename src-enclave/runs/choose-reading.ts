// How a new run or study reads its texts, from what a person chose and what the model has room for.

import { Failure } from '../base/failure.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { plainReading, type Reading } from '../protocol/reading.ts';
import type { Task } from '../protocol/run-events.ts';

type Model = Pick<ModelDefinition, 'config' | 'virtualTokens'>;

type Chosen = {
  readonly task: Task;
  /** Null: nobody chose a limit. */
  readonly maxTokens: number | null;
  /** False for runs of versions that cut every text to one sequence. */
  readonly readsWhole: boolean;
};

/** @throws Failure option-invalid for a limit that the model has no room for. */
export function chooseReading({ maxTokens }: Chosen, model: Model): Reading {
  const reading = maxTokens === null ? plainReading : { maxTokens };
  expectRoom(model, reading);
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
