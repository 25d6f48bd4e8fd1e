// A hospital's training hours. They follow the wall clock of a time zone, so a night with a clock change is an hour shorter or longer.

import { z } from 'zod';
import { sentence, sentences, type Sentence } from '../../i18n/sentence.ts';
import { needsAllHospitals } from './contributors.ts';
import { decodeTerms, summedStageOf, type StudyTerms } from './study.ts';

const [minuteMs, dayMinutes] = [60_000, 1440];

const clockOf = (timeZone: string): Intl.DateTimeFormat =>
  new Intl.DateTimeFormat('en-US', {
    timeZone,
    weekday: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  });

function isTimeZone(name: string): boolean {
  try {
    clockOf(name);
    return true;
  } catch {
    return false;
  }
}

const timeSchema = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/);

export const trainingHoursSchema = z
  .strictObject({
    from: timeSchema,
    /** A time before `from` is on the next day. */
    until: timeSchema,
    /** True to train on the whole of Saturday and Sunday as well. */
    hasWeekends: z.boolean(),
    timeZone: z.string().max(100).refine(isTimeZone),
  })
  .refine(({ from, until }) => from !== until);
export type TrainingHours = z.infer<typeof trainingHoursSchema>;

/** The code of the `offline` event with which a hospital reports that it waits for its hours. */
export const outsideHoursCode = 'outside-hours';

/** Reads times such as 7:00 in this computer's time zone. Returns null unless they are two different times of day. */
export function localHours(from: string, until: string, hasWeekends: boolean): TrainingHours | null {
  const timeOf = (text: string): string => text.trim().padStart(5, '0').replace('24:00', '00:00');
  if (![from, until].every((text) => /\d:/.test(text))) return null;
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return (
    trainingHoursSchema.safeParse({ from: timeOf(from), until: timeOf(until), hasWeekends, timeZone }).data ?? null
  );
}

/** Returns a function that says whether the hours include a moment. */
export function hoursTest({ from, until, hasWeekends, timeZone }: TrainingHours): (atMs: number) => boolean {
  const clock = clockOf(timeZone);
  return (atMs) => {
    const parts = new Map(clock.formatToParts(atMs).map(({ type, value }) => [type, value]));
    if (hasWeekends && ['Sat', 'Sun'].includes(parts.get('weekday') ?? '')) return true;
    const time = [parts.get('hour'), parts.get('minute')].join(':');
    return from < until ? time >= from && time < until : time >= from || time < until;
  };
}

/** Returns the first full minute from `nowMs` on that the hours include. */
export function nextOpeningMs(hours: TrainingHours, nowMs: number): number {
  const isOpen = hoursTest(hours);
  let atMs = Math.ceil(nowMs / minuteMs) * minuteMs;
  while (!isOpen(atMs)) atMs += minuteMs;
  return atMs;
}

/** Says what the hours mean under a study's terms, without a final full stop. */
export function hoursConsequences(hours: TrainingHours, terms: StudyTerms, validates = false): Sentence {
  const minutesOf = (time: string): number => 60 * Number(time.slice(0, 2)) + Number(time.slice(3));
  const daily = (minutesOf(hours.until) - minutesOf(hours.from) + dayMinutes) % dayMinutes;
  const weekly = hours.hasWeekends ? 5 * daily + 2 * dayMinutes : 7 * daily;
  const pause = 60 * (dayMinutes - daily);
  const { deadlineSeconds: deadline, steps, minimumHospitals: minimum } = decodeTerms(terms);
  const linear = summedStageOf(terms);
  const share = sentence('hours.share', { hours: Math.round(weekly / 6) / 10, pause });
  if (validates) return sentences(share, sentence('hours.validator'));
  const isAwaited = deadline === null || needsAllHospitals(terms) || terms.hospitals.length <= minimum;
  const linearDeadline = linear ? (steps?.startSeconds ?? deadline) : null;
  return sentences(
    share,
    isAwaited
      ? sentence('hours.allWait')
      : sentence(deadline > pause ? 'hours.withinDeadline' : 'hours.leftOut', { deadline, minimum }),
    !isAwaited && linearDeadline !== null && linearDeadline <= pause && sentence('hours.linearStage'),
    (steps ?? linear) !== undefined && sentence('hours.together'),
  );
}
