// Reads the event log in a hospital's study folder, which holds one line for each event that its process has reported.

import { join } from 'node:path';
import { z } from 'zod';
import { readTextIfThere } from '../../common/base/read-if-exists.ts';
import { hospitalEventSchema, type TimedEvent } from '../../common/schemas/study/hospital-events.ts';

export const studyEventsFile = 'events.jsonl';

const timeSchema = z.looseObject({ atMs: z.number().default(0) });

/** Returns the valid events in a study's folder. It does not need the folder's lock. */
export async function eventsOfFolder(path: string): Promise<readonly TimedEvent[]> {
  const text = (await readTextIfThere(join(path, studyEventsFile))) ?? '';
  return text.split('\n').flatMap((line) => {
    try {
      const value: unknown = JSON.parse(line);
      return [{ event: hospitalEventSchema.parse(value), atMs: timeSchema.parse(value).atMs }];
    } catch {
      // Skip an invalid line, such as the incomplete last line of a killed process.
      return [];
    }
  });
}
