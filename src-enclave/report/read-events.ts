// Reads a run's metrics.jsonl into events, validating each line. An incomplete last line, which a killed run can leave, is dropped. Any
// other invalid line causes a Failure with its line number.

import { readFile, stat } from 'node:fs/promises';
import { asFailure, Failure, hasCode } from '../base/failure.ts';
import { runEventSchema, type RunEvent } from '../protocol/results/run-events.ts';

/** An event has a few hundred bytes, so a million steps stay below this limit. */
const maxFileBytes = 512 * 1024 * 1024;

/** Returns the event in a line, or null if the line is not a valid event. */
function parseLine(line: string): RunEvent | null {
  try {
    const parsed = runEventSchema.safeParse(JSON.parse(line));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}

function invalidLine(number: number): Failure {
  return new Failure(
    'run-invalid',
    `Line ${number} of metrics.jsonl is not a valid run event. The file was changed or damaged. Run the training again.`,
  );
}

async function readBounded(path: string): Promise<string> {
  try {
    const { size } = await stat(path);
    if (size > maxFileBytes)
      throw new Failure('run-invalid', `${path} is too large to be a run’s event log. Specify a run folder.`);
    return await readFile(path, 'utf8');
  } catch (error) {
    if (hasCode(error, 'ENOENT'))
      throw new Failure('run-missing', `${path} does not exist. Specify a run folder.`, { cause: error });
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
  const lines = (await readBounded(path)).split('\n');
  for (const [index, line] of lines.entries()) {
    if (line.trim() === '' || !isWanted(line)) continue;
    const event = parseLine(line);
    if (event !== null) events.push(event);
    else if (index < lines.length - 1) throw invalidLine(index + 1);
  }
  return events;
}
