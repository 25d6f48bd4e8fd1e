// Reads a run's metrics.jsonl into events, validating each line. An incomplete last line, which a killed run can leave, is dropped. Any
// other invalid line causes a Failure with its line number.

import { createReadStream } from 'node:fs';
import { asFailure, hasCode, type Failure } from '../common/base/failure.ts';
import { failureFor } from '../common/i18n/failure-messages.ts';
import { runEventSchema, type RunEvent } from '../common/schemas/results/run-events.ts';
import { eventMigration, withCurrentPlan } from '../migrations/run-events.ts';

/** A confusion matrix of 2,000 classes takes 8 MB, and other events take far less. */
const maxLineLength = 2 ** 27;
/** Larger confusion matrices of the validation set are not loaded. Nothing shows them, and a long run has hundreds. */
const maxValidationClasses = 100;

/** Returns the event in a line, or null if the line is not a valid event. */
function parseLine(line: string): RunEvent | null {
  try {
    const parsed = runEventSchema.safeParse(withCurrentPlan(JSON.parse(line)));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}

const withoutLargeMatrix = (event: RunEvent): RunEvent =>
  event.kind === 'evaluation' &&
  event.split === 'validation' &&
  (event.confusion?.labels.length ?? 0) > maxValidationClasses
    ? { ...event, confusion: null }
    : event;

function invalidLine(number: number): Failure {
  return failureFor('run-invalid', 'eventInvalid', { line: String(number) });
}

/** Yields the parts of the file between newlines. The last one is empty unless the last line is incomplete. */
async function* linesOf(path: string): AsyncGenerator<{ readonly line: string; readonly isComplete: boolean }> {
  try {
    let rest = '';
    for await (const chunk of createReadStream(path, { encoding: 'utf8', highWaterMark: 2 ** 20 })) {
      const [first = '', ...others] = String(chunk).split('\n');
      rest += first;
      if (rest.length > maxLineLength) throw failureFor('run-invalid', 'eventTooLarge', { path });
      for (const next of others) {
        yield { line: rest, isComplete: true };
        rest = next;
      }
    }
    yield { line: rest, isComplete: false };
  } catch (error) {
    if (hasCode(error, 'ENOENT')) throw failureFor('run-missing', 'eventsMissing', { path }, { cause: error });
    throw asFailure(error, `reading ${path}`);
  }
}

/**
 * @param path The metrics.jsonl file of a run.
 * @param isWanted Selects the lines to parse; the others are skipped.
 * @throws Failure run-missing if the file does not exist, or run-invalid for an invalid line. A last line without a newline is exempt,
 * because the run was stopped while writing it.
 */
export async function readEvents(
  path: string,
  isWanted: (line: string) => boolean = () => true,
): Promise<readonly RunEvent[]> {
  const events: RunEvent[] = [];
  const migrate = eventMigration();
  let number = 0;
  for await (const { line, isComplete } of linesOf(path)) {
    number++;
    if (line.trim() === '' || !isWanted(line)) continue;
    const event = parseLine(line);
    if (event !== null) events.push(withoutLargeMatrix(migrate(event)));
    else if (isComplete) throw invalidLine(number);
  }
  return events;
}
