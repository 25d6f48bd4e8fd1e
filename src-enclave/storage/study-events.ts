// What a hospital's folder of a study holds of all that its process has told, a line each.

import { join } from 'node:path';
import { z } from 'zod';
import { readTextIfThere } from '../base/read-if-there.ts';
import { hospitalEventSchema, type TimedEvent } from '../protocol/study/hospital-events.ts';

export const studyEventsFile = 'events.jsonl';

const timeSchema = z.looseObject({ atMs: z.number().default(0) });

/** What a hospital's processes have told of a study, as far as it is whole; of a folder that nobody need hold. */
export async function eventsOfFolder(path: string): Promise<readonly TimedEvent[]> {
  const text = (await readTextIfThere(join(path, studyEventsFile))) ?? '';
  return text.split('\n').flatMap((line) => {
    try {
      const value: unknown = JSON.parse(line);
      return [{ event: hospitalEventSchema.parse(value), atMs: timeSchema.parse(value).atMs }];
    } catch {
      // The last line of a process that was killed.
      return [];
    }
  });
}
