// The record of the stages that a training ran, and of the hospitals that contributed to each. It counts only sums that were completed,
// so a response that came too late is not in it. It holds names and numbers of sums, and nothing that is computed from rows.

import { z } from 'zod';
import { sumBy } from '../../base/sums.ts';

const count = z.int().nonnegative();

/**
 * - `linear`: the linear stage.
 * - `steps` and `rounds`: gradient training, counted in steps or in rounds.
 * - `selection`: the sums over validation sets that decide which model is kept.
 */
const stageSchema = z.enum(['linear', 'steps', 'rounds', 'selection']);
export type Stage = z.infer<typeof stageSchema>;

export const stageRecordSchema = z.object({
  /** The hospitals in the order of their first contribution. */
  hospitals: z.array(z.string()),
  /** One entry for each stage in each round. `byHospital` counts the sums that each of `hospitals` was in. */
  entries: z.array(z.object({ stage: stageSchema, round: count, sums: count, byHospital: z.array(count) })),
  /** Present if the linear stage was abandoned. `hospitals` are those that it lost, if they are known. */
  abandoned: z.object({ hospitals: z.array(z.string()) }).optional(),
  /** Set if the record was derived from each round's contributors, so that the sums of the linear stage are not counted. */
  isOfRounds: z.literal(true).optional(),
});
export type StageRecord = z.infer<typeof stageRecordSchema>;

export const emptyRecord: StageRecord = { hospitals: [], entries: [] };

/** The totals of a record up to a completed round. */
export const participationSchema = z.object({
  round: count,
  /** The number of hospitals whose training rows were used. It is 0 for training at a single site. */
  hospitals: count,
  stages: z.array(
    z.object({
      stage: stageSchema,
      /** Null if the sums were not counted. */
      sums: count.nullable(),
      hospitals: count,
      /** A hospital is not sent the contributors' names, but only the number of sums that it was in (`own`). */
      contributors: z.array(z.object({ hospital: z.string(), sums: count })).optional(),
      own: count.optional(),
    }),
  ),
  abandoned: stageRecordSchema.shape.abandoned,
  /** Set if the linear stage of a single site used a sample, because its rows did not fit into memory. */
  isSampled: z.literal(true).optional(),
  /** For a hospital: the first and last round of each series of rounds that used its training rows. Absent if there are too many. */
  ownRounds: z.array(z.tuple([count, count])).optional(),
});
export type Participation = z.infer<typeof participationSchema>;

/** Adds completed sums to which all `members` contributed. */
export function withSums(
  record: StageRecord,
  stage: Stage,
  round: number,
  members: readonly string[],
  sums = 1,
): StageRecord {
  if (members.length === 0 || sums === 0) return record;
  const [hospitals, present] = [[...new Set([...record.hospitals, ...members.toSorted()])], new Set(members)];
  const before = record.entries.findLast((entry) => entry.stage === stage && entry.round === round);
  const byHospital = hospitals.map((id, at) => (before?.byHospital[at] ?? 0) + (present.has(id) ? sums : 0));
  const entry = { stage, round, sums: (before?.sums ?? 0) + sums, byHospital };
  return { ...record, hospitals, entries: [...record.entries.filter((one) => one !== before), entry] };
}

/**
 * Derives the record of a simulation or a split study, which store the contributors of each round.
 * @param linear `own-round` if round 1 was only the linear stage, and `first` if training followed within that round.
 * @param isRefitted True for split training, which fits the linear stage again whenever the hospitals change.
 */
export function recordOfRounds(
  rounds: readonly { readonly round: number; readonly hospitals: readonly string[] }[],
  linear: 'own-round' | 'first' | null,
  isRefitted: boolean,
): StageRecord {
  let record: StageRecord = { ...emptyRecord, isOfRounds: true };
  for (const { round, hospitals } of rounds) {
    if (linear !== null && (round === 1 || isRefitted)) record = withSums(record, 'linear', round, hospitals);
    if (linear !== 'own-round' || round > 1) record = withSums(record, 'rounds', round, hospitals);
  }
  return record;
}

/** Returns the names of the hospitals whose training rows were used. */
export function trainersIn({ stages }: Pick<Participation, 'stages'>): readonly string[] {
  const all = stages.flatMap(({ stage, contributors = [] }) => (stage === 'selection' ? [] : contributors));
  return [...new Set(all.map(({ hospital }) => hospital))].toSorted();
}

/** Adds up the record for the model of a round. Later entries, such as those of a round that was cut short, are not in that model. */
export function participationIn(record: StageRecord, round: number): Participation {
  const { hospitals, entries, abandoned, isOfRounds } = record;
  const stages = stageSchema.options.flatMap((stage) => {
    const ran = entries.filter((entry) => entry.stage === stage && entry.round <= round);
    if (ran.length === 0) return [];
    const contributors = hospitals
      .map((hospital, at) => ({ hospital, sums: sumBy(ran, ({ byHospital }) => byHospital[at] ?? 0) }))
      .filter(({ sums }) => sums > 0);
    const sums = isOfRounds && stage === 'linear' ? null : sumBy(ran, (entry) => entry.sums);
    return { stage, sums, hospitals: contributors.length, contributors };
  });
  return { round, hospitals: trainersIn({ stages }).length, stages, ...(abandoned && { abandoned }) };
}

/** This many series of rounds fit into a note of 1,024 bytes (channel/transfers.ts). */
const maxSeries = 30;

/** Returns what one hospital is told: the totals and its own part in them, but no names. */
export function ownParticipation(record: StageRecord, all: Participation, hospital: string): Participation {
  const at = record.hospitals.indexOf(hospital);
  const ownRounds: [number, number][] = [];
  for (const { stage, round, byHospital } of record.entries) {
    if (stage === 'selection' || round > all.round || !byHospital[at]) continue;
    const last = ownRounds.at(-1);
    if (last !== undefined && round <= last[1] + 1) last[1] = round;
    else ownRounds.push([round, round]);
  }
  return {
    ...all,
    stages: all.stages.map(({ contributors, ...stage }) => ({
      ...stage,
      own: contributors?.find((one) => one.hospital === hospital)?.sums ?? 0,
    })),
    ...(all.abandoned && { abandoned: { hospitals: [] } }),
    ...(ownRounds.length <= maxSeries && { ownRounds }),
  };
}

/** Returns whether a round used this hospital's training rows, or undefined if the server has not said. */
export const wasInRound = (own: Participation | undefined, round: number): boolean | undefined =>
  own && round <= own.round ? own.ownRounds?.some(([first, last]) => first <= round && round <= last) : undefined;
